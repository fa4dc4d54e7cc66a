"""The requests that a page sends to its sandbox. `parsing.py` validates messages against these classes.

To add a request, write a class with a new `do`, and a case in `SandboxConsumer.handle`, or in `build_command`
if it gives a command. Docstrings and the comments of the fields become `docs/reference/protocol.md`.
"""

import re
from collections.abc import Collection
from dataclasses import dataclass, field
from string import ascii_uppercase
from typing import Annotated, ClassVar, Literal, get_args

from django.utils.translation import gettext as _
from pydantic import (
    AfterValidator,
    Field,
    ValidationError,
    ValidationInfo,
    ValidatorFunctionWrapHandler,
    WrapValidator,
)

from k8sarch.explain import OF_MAX
from k8sarch.explain.scenes import SCENES
from k8sarch.sandbox.limits import ACTION_LENGTH_MAX, LIFELINES_MAX, LINE_LENGTH_MAX, MANIFEST_LENGTH_MAX

SPEEDS = (0.1, 0.5, 1, 10, 60, 300, 1000)  # cluster seconds per real second
# Turning points: the cluster runs to the next one in this many real seconds, and shows the last microseconds
# before it at less than normal speed. With 0 it jumps there, for people who want to see little motion.
APPROACH_SECONDS = (4, 2, 0)
BRANCH_LETTERS = tuple(ascii_uppercase)

Right = Literal["watch", "travel", "drive"]  # each includes those before it
DetailLevel = Literal["closer", "map", "crowd", "hidden"]
ViewLevel = Literal["map", "messages"]

FAULT_SETTINGS = ("machine", "process", "controller")
REQUEST_ID_PATTERN = "[a-z0-9]{1,20}"
REQUEST_TYPES: dict[str, type["Request"]] = {}  # by `do`


class RequestError(ValueError):
    """A request is not valid, or cannot be carried out. The text is for the person who sent it."""


class LimitReached(RequestError):
    """A command exceeds a limit of its sandbox or its owner, so repeating it does not help."""


# The types of fields


def allow_only(choices: Collection[object]) -> AfterValidator:
    """Return a validator that refuses any other value, and names the choices."""

    def check_choice(value: object, info: ValidationInfo) -> object:
        if value not in choices:
            names = ", ".join(map(repr, choices))
            raise RequestError(_("{key} must be one of: {names}.").format(key=info.field_name, names=names))
        return value

    return AfterValidator(check_choice)


def fall_back_to(default: object) -> WrapValidator:
    """Return a validator that replaces an invalid value by `default`."""

    def validate_or_replace(value: object, validate: ValidatorFunctionWrapHandler) -> object:
        try:
            return validate(value)
        except ValidationError:
            return default

    return WrapValidator(validate_or_replace)


def check_word(text: str) -> str:
    if " " in text or not text.isprintable():
        raise ValueError("not a single word")
    return text


def check_typed_line(line: str) -> str:
    """Check what was typed into the terminal. Several lines may be longer, as they can hold a manifest."""
    length_max = MANIFEST_LENGTH_MAX if "\n" in line else LINE_LENGTH_MAX
    is_printable = re.sub(r"[\n\t]", "", line).isprintable()
    if not line.strip() or len(line) > length_max or not is_printable:
        message = _("A command has 1 to {letters} printable characters. Nothing was changed.")
        raise RequestError(message.format(letters=length_max))
    return line


def remove_duplicates(names: tuple[str, ...]) -> tuple[str, ...]:
    return tuple(dict.fromkeys(names))


WORD = AfterValidator(check_word)
Count = Annotated[int, Field(ge=0, lt=2**53)]  # JavaScript has no larger integers
Name = Annotated[str, Field(min_length=1, max_length=80), WORD]
Names = Annotated[tuple[Name, ...], Field(max_length=LIFELINES_MAX), AfterValidator(remove_duplicates)]
Reference = Annotated[str, Field(min_length=1, max_length=OF_MAX), WORD]  # see explain/causes/references.py
Focus = Annotated[str, Field(max_length=OF_MAX), WORD]  # a reference that may contain `*`, or empty
Subject = Annotated[str, Field(max_length=300), WORD]  # a reference to a row of the projection
SceneName = Annotated[str, allow_only(("", *SCENES))]
BranchLetter = Annotated[str, allow_only(BRANCH_LETTERS)]
TypedLine = Annotated[str, AfterValidator(check_typed_line)]
ManifestText = Annotated[str, Field(max_length=MANIFEST_LENGTH_MAX)]
RequestId = Annotated[str, Field(pattern=f"^{REQUEST_ID_PATTERN}$"), fall_back_to("")]
ApproachSeconds = Annotated[int, allow_only(APPROACH_SECONDS)]


# Base classes


@dataclass(frozen=True, kw_only=True)
class Envelope:
    """What every request can have. It is no part of what is asked, so equal requests can differ in it."""

    id: RequestId = field(default="", compare=False, repr=False)  # the answer names it


class Request(Envelope):
    """A request of a page. Subclasses are frozen dataclasses, and are validated only when they are parsed."""

    do: str
    right: ClassVar[Right] = "drive"  # the least right that it needs
    needs_hello: ClassVar[bool] = True  # only `hello` gets the sandbox a place on the server

    def __init_subclass__(cls) -> None:
        if "do" in vars(cls):
            REQUEST_TYPES[cls.do] = cls

    def is_allowed(self, right: Right) -> bool:
        rights = get_args(Right)
        return rights.index(right) >= rights.index(self.right)


class ConnectionRequest(Request):
    """A request about the socket itself."""

    right = "watch"
    needs_hello = False


@dataclass(frozen=True, kw_only=True)
class CommandRequest(Request):
    """A request that gives the cluster a command. `commands.py` builds that."""

    approach: ApproachSeconds | None = None  # if given, an `approach` with these seconds follows


class LineRequest(CommandRequest):
    """A command for the terminal. Its answer is the last `printed`, instead of `done`."""


class PlaybackRequest(Request):
    """A request that changes how fast time passes."""

    right = "travel"


class TravelRequest(Request):
    """A request that moves in time or between branches. `engine/host/travel_requests.py` carries it out."""

    right: ClassVar[Right] = "travel"


class ReadRequest(Request):
    """A request that only reads. A page may send only a few of these a second."""


# The connection


@dataclass(frozen=True)
class Hello(ConnectionRequest):
    """Ask for the cluster. A page that reconnects says what it received last. It gets one frame with
    everything that it missed if the server still has that, and else a `projection`."""

    since: Annotated[Count | None, fall_back_to(None)] = None  # the number of the last change
    stream: Annotated[str | None, Field(max_length=40), fall_back_to(None)] = None  # that it came from
    printed: Annotated[Count | None, fall_back_to(None)] = None  # the last `print` number
    do: Literal["hello"] = "hello"


@dataclass(frozen=True)
class Seen(ConnectionRequest):
    """Acknowledge that so many messages have arrived on this socket."""

    number: Count
    do: Literal["seen"] = "seen"


@dataclass(frozen=True)
class Attend(ConnectionRequest):
    """Choose how much to receive: `closer` (everything), `map` (no routine messages), `crowd` (the same
    in at most a few frames a second), or `hidden` (a frame every few seconds)."""

    level: DetailLevel
    do: Literal["attend"] = "attend"


# Commands


@dataclass(frozen=True)
class FaultRequest(CommandRequest):
    """A request that names a fault and its settings."""

    fault: Name
    machine: Name | None = None
    process: Name | None = None
    controller: Name | None = None


@dataclass(frozen=True)
class Inject(FaultRequest):
    """Start a fault, such as `power_off`. The other keys are its settings."""

    do: Literal["inject"] = "inject"


@dataclass(frozen=True)
class Heal(FaultRequest):
    """End a fault."""

    do: Literal["heal"] = "heal"


@dataclass(frozen=True)
class RunLine(LineRequest):
    """Run a line in the terminal: kubectl, where this word can be left out, or a script for the shell.
    The answer is `printed`, or `error` if the line is refused or the sandbox leaves its branch."""

    line: TypedLine
    # What the user did, if the page wrote the line: "edited Deployment api: spec.replicas"
    action: Annotated[str, Field(max_length=ACTION_LENGTH_MAX)] = ""
    do: Literal["kubectl"] = "kubectl"


@dataclass(frozen=True)
class Apply(LineRequest):
    """Apply a manifest. It is answered like `kubectl`."""

    manifest: ManifestText  # YAML, with one or more documents
    do: Literal["apply"] = "apply"


@dataclass(frozen=True)
class InterruptLine(CommandRequest):
    """Interrupt a line that is running, like Ctrl-C."""

    line: TypedLine
    do: Literal["interrupt"] = "interrupt"


@dataclass(frozen=True)
class SayCause(CommandRequest):
    """Answer the question of a lesson for the cause of a problem. Nothing changes in the cluster."""

    line: TypedLine
    do: Literal["say"] = "say"


@dataclass(frozen=True)
class MakeMove(CommandRequest):
    """Make a move in a cluster with a role. The clock then runs to the next turn, and pauses."""

    line: TypedLine  # such as `bind worker-2`
    do: Literal["move"] = "move"


@dataclass(frozen=True)
class RemoveWorker(CommandRequest):
    """Remove a worker."""

    machine: Name
    do: Literal["remove_worker"] = "remove_worker"


@dataclass(frozen=True)
class SendVisitors(CommandRequest):
    """Send the visitors to a Service with a cluster IP. Refused in lessons and exercises."""

    service: Subject  # namespace/name
    do: Literal["send_visitors"] = "send_visitors"


@dataclass(frozen=True)
class AddWorker(Request):
    """Add a worker. Its number is one higher than any before."""

    zone: Annotated[str, Field(min_length=1, max_length=63), WORD]
    do: Literal["add_worker"] = "add_worker"


@dataclass(frozen=True)
class StartOver(Request):
    """Start a new attempt: the same machines and seed, without any command."""

    do: Literal["start_over"] = "start_over"


# Time and branches


@dataclass(frozen=True)
class Play(PlaybackRequest):
    """Let time pass."""

    do: Literal["play"] = "play"


@dataclass(frozen=True)
class Pause(PlaybackRequest):
    """Stop time."""

    do: Literal["pause"] = "pause"


@dataclass(frozen=True)
class Pace(PlaybackRequest):
    """Set the speed."""

    speed: Annotated[float, allow_only(SPEEDS)]  # cluster seconds per real second: one of `SPEEDS`
    do: Literal["pace"] = "pace"


@dataclass(frozen=True)
class Undo(Request):
    """Undo everything from an instant on. The cluster continues from just before it, in a new branch."""

    at: Count
    do: Literal["undo"] = "undo"


@dataclass(frozen=True)
class Go(TravelRequest):
    """Show an instant of the branch, or its end if it is shorter. It replaces a seek that is in progress."""

    at: Count
    do: Literal["go"] = "go"


@dataclass(frozen=True)
class Live(TravelRequest):
    """Go to the end of the branch, and play."""

    do: Literal["live"] = "live"


@dataclass(frozen=True)
class Step(TravelRequest):
    """Go to the next or previous `cause` (anything but routine) or `event` (a change of a node, a pod or a
    leader)."""

    what: Literal["cause", "event"]
    back: bool
    do: Literal["step"] = "step"


@dataclass(frozen=True)
class RunUntil(TravelRequest):
    """Run as fast as possible until a condition holds, an instant is reached, or a timer ends."""

    what: Name  # a condition of `projection/conditions.py`, `instant` or `timer`
    at: Count | None = None  # the instant
    of: Subject = ""  # the key of the timer
    do: Literal["run_until"] = "run_until"


@dataclass(frozen=True)
class Approach(TravelRequest):
    """Run to the next turning point, show the last second before it slowly, and stop there."""

    seconds: ApproachSeconds  # real seconds for the way: 4, 2, or 0 for a jump
    slower: bool = False  # whether the last second is shown even more slowly
    do: Literal["approach"] = "approach"


@dataclass(frozen=True)
class ToBranch(TravelRequest):
    """Show another branch, at the same instant if it is that long."""

    branch: BranchLetter
    do: Literal["branch"] = "branch"


@dataclass(frozen=True)
class Compare(TravelRequest):
    """Show a second branch beside the current one."""

    branch: BranchLetter | None = field(default=None, metadata={"alias": "with"})  # null ends the comparison
    do: Literal["compare"] = "compare"


@dataclass(frozen=True)
class DropBranch(TravelRequest):
    """Delete a branch."""

    right = "drive"

    branch: BranchLetter
    do: Literal["drop_branch"] = "drop_branch"


# Questions


@dataclass(frozen=True)
class Why(Request):
    """Ask for the causes of the state of something. `because` follows."""

    right = "watch"

    of: Reference  # `explain/causes/references.py` lists what it can name
    unasked: bool = False  # whether the page asks by itself, to keep its panel up to date
    do: Literal["why"] = "why"


@dataclass(frozen=True)
class Caused(Request):
    """Ask for everything that a change has caused."""

    right = "watch"

    of: Reference  # such as `change/812`
    do: Literal["caused"] = "caused"


@dataclass(frozen=True)
class ShowScene(Request):
    """Ask for the rows of a scene, now and whenever they change. It replaces the socket's earlier scene."""

    right = "watch"

    name: SceneName  # empty for no scene
    focus: Focus = ""  # a reference that may contain `*`
    system: bool = False  # whether tables such as `system_pods` add the rows that the projection omits
    do: Literal["scene"] = "scene"


@dataclass(frozen=True)
class ComponentView(Request):
    """Ask for the messages of a component, now and whenever they change."""

    right = "watch"

    level: ViewLevel  # `map` closes the view
    of: Subject = ""  # such as `components/cp-1/etcd`
    between: Names = ()  # the programs to show; empty for the usual ones
    kinds: Names = ()  # the kinds of messages to show; empty for all
    do: Literal["component_view"] = "component_view"


@dataclass(frozen=True)
class Read(ReadRequest):
    """Read a record once."""

    right = "watch"

    what: Annotated[str, Field(min_length=1, max_length=40), WORD]  # document, revisions or timers
    of: Annotated[Subject, Field(min_length=1)]
    before: Count = 0  # a revision, to ask for older ones
    do: Literal["read"] = "read"


@dataclass(frozen=True)
class Complete(ReadRequest):
    """Ask for completions of the last word of a line. `completions` follows."""

    line: Annotated[str, Field(max_length=LINE_LENGTH_MAX)]
    do: Literal["complete"] = "complete"


@dataclass(frozen=True)
class SuggestFields(ReadRequest):
    """Ask which fields or values can come next in an unfinished manifest."""

    text: ManifestText
    do: Literal["fields"] = "fields"


@dataclass(frozen=True)
class CheckManifest(ReadRequest):
    """Ask what is wrong with a manifest, without applying it. `problems` follows."""

    text: ManifestText
    do: Literal["check"] = "check"


@dataclass(frozen=True)
class KeepMoment(Request):
    """Create a link to the instant and the scene that are shown."""

    of: Annotated[Subject, Field(min_length=1)] | None = None  # what is selected
    scene: SceneName = ""  # empty for the whole cluster
    focus: Focus = ""
    system: bool = False
    picture: str | None = None  # for the preview; it is left out unless `web/preview_picture.py` accepts it
    do: Literal["moment"] = "moment"


# Lessons. `courses/learning/consumers.py` handles these.


@dataclass(frozen=True)
class Predict(Request):
    """Commit the prediction, with the answers that the lesson asks for. Only for the socket of a lesson."""

    needs_hello = False

    number: float | None = None
    choice: str | None = None
    shape: str | None = None
    do: Literal["predict"] = "predict"


@dataclass(frozen=True)
class Looked(Request):
    """Note what the learner looked at, for the hints. Only for the socket of a lesson."""

    needs_hello = False

    of: Annotated[str, Field(max_length=120, pattern=r"^(part:)?[A-Za-z0-9][A-Za-z0-9./_-]*$")]
    do: Literal["looked"] = "looked"
