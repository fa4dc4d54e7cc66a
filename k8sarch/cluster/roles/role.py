"""What a role must provide. In its texts, `code` stands in backticks."""

from typing import ClassVar, NamedTuple

from ..kernel.clock import Duration, seconds
from ..kernel.world import World

# The component would have made the same move; another one, but this does no harm; never this one.
SAME, ALLOWED, WRONG = "same", "allowed", "wrong"


class Option(NamedTuple):
    """A possible move, such as "bind worker-2". A click on the thing `target` makes it, too."""

    move: str
    label: str
    target: str = ""


class Item(NamedTuple):
    """What the component knows about the thing `of`, and the moves that concern only this thing."""

    title: str
    lines: tuple[str, ...]
    of: str = ""
    options: tuple[Option, ...] = ()


class Turn(NamedTuple):
    """A decision that is due. `subject` is marked, and can be dragged to the target of an option."""

    ask: str
    options: tuple[Option, ...]
    items: tuple[Item, ...] = ()
    subject: str = ""

    @property
    def moves(self) -> list[str]:
        of_items = (option for item in self.items for option in item.options)
        return [option.move for option in (*self.options, *of_items)]


class Judgement(NamedTuple):
    """`request`: what the move sent, if anything. `reason`: one sentence for the learner, and the better move
    if there is one."""

    grade: str
    request: str
    reason: str


class Role:
    """The work of one component. `of` names its machine or its object, if the role needs one.

    Apart from `take_over`, the methods are called only while `is_held`.
    """

    name: ClassVar[str]
    title: ClassVar[str]  # follows "You are"
    program: ClassVar[str]
    sentences: ClassVar[dict[str, str]]  # verb of a move → what the learner did
    settles: ClassVar[Duration] = seconds(1)  # until a move has had its effect, at least

    def __init__(self, world: World, of: str) -> None:
        self.world = world
        self.of = of
        self.last_verb = ""  # in this round

    def is_available(self) -> bool:
        """Whether there is a process to take over."""
        raise NotImplementedError

    def take_over(self) -> dict[str, str]:
        """Stop the decisions of the component for a round. Returns the placeholders of its commands."""
        raise NotImplementedError

    def is_held(self) -> bool:
        """Whether the process that was taken over still runs."""
        raise NotImplementedError

    def hand_back(self) -> None:
        raise NotImplementedError

    def turn(self) -> Turn | None:
        """Return the decision that is due, if any. Changes nothing."""
        raise NotImplementedError

    def expected(self) -> str:
        """Return the move that the component would make in this turn."""
        raise NotImplementedError

    def make(self, verb: str, name: str) -> Judgement:
        """Send the request for a move of this turn."""
        raise NotImplementedError

    def effect(self) -> str:
        """Return what has become of the last move. The learner reads it after a wrong one."""
        raise NotImplementedError

    def is_done(self) -> bool:
        """Whether the round is over, after at least one move."""
        raise NotImplementedError
