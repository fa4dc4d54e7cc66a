"""The requests of a page as typed values. `web/protocol.py` creates them from messages."""

import json
from dataclasses import dataclass
from typing import Any

import orjson

from k8sarch.cluster import Command

APPLY = "kubectl apply -f - ["  # how the command of a manifest begins; a JSON array follows
FAULT_SETTINGS = ("machine", "process", "controller")


class RequestError(ValueError):
    """The message is not valid, or the request cannot be carried out. The text is for the person who sent
    it."""


class LimitReached(RequestError):
    """A command exceeds a limit of its sandbox or its owner, so repeating it does not help."""


@dataclass(frozen=True, slots=True)
class Hello:
    """A page connects. If it reconnects, `since` is the last change it showed, of `stream`, and `printed` the
    number of the last kubectl output."""

    since: int | None
    stream: str | None = None
    printed: int | None = None


@dataclass(frozen=True, slots=True)
class Seen:
    """The page has received that many messages on this socket."""

    number: int


@dataclass(frozen=True, slots=True)
class Attend:
    """Set the level of detail of the stream: closer, map, hidden."""

    level: str


@dataclass(frozen=True, slots=True)
class Act:
    """Carry out a command. The output of kubectl carries `id`."""

    command: Command
    id: str = ""


@dataclass(frozen=True, slots=True)
class AddWorker:
    """Add a worker. Its number is one higher than any before."""

    zone: str


@dataclass(frozen=True, slots=True)
class Pace:
    """Set the speed (cluster seconds a second), or pause."""

    speed: float | None = None
    paused: bool | None = None


@dataclass(frozen=True, slots=True)
class Go:
    """Show the instant `at` (microseconds) of the branch."""

    at: int


@dataclass(frozen=True, slots=True)
class Undo:
    """Continue from just before the instant `at` (microseconds), in a new branch."""

    at: int


@dataclass(frozen=True, slots=True)
class Step:
    """Go to the next cause or event, or back to the one before."""

    what: str
    back: bool


@dataclass(frozen=True, slots=True)
class RunUntil:
    """Run as fast as possible until a condition holds, an instant is reached or a timer ends."""

    what: str
    at: int | None = None
    of: str = ""


@dataclass(frozen=True, slots=True)
class Approach:
    """Run to the next turning point, in `seconds` real seconds, and show the last second before it slowly, or
    `is_slower`."""

    seconds: float
    is_slower: bool = False


@dataclass(frozen=True, slots=True)
class Live:
    """Go to the end of the branch."""


@dataclass(frozen=True, slots=True)
class ToBranch:
    letter: str


@dataclass(frozen=True, slots=True)
class DropBranch:
    """Remove a branch."""

    letter: str


@dataclass(frozen=True, slots=True)
class Compare:
    """Show another branch beside the current one; None ends the comparison."""

    letter: str | None


@dataclass(frozen=True, slots=True)
class Why:
    """Explain the state of something. `unasked`: the page asks by itself, not its user."""

    of: str
    unasked: bool = False


@dataclass(frozen=True, slots=True)
class Caused:
    """Ask what a change has caused."""

    of: str


@dataclass(frozen=True, slots=True)
class ComponentView:
    """Open a component view: one of LEVELS, and a reference to its subject. "map" closes the view."""

    level: str
    of: str = ""
    between: tuple[str, ...] = ()  # for messages: the chosen lifelines; empty: the usual ones for `of`
    kinds: tuple[str, ...] = ()  # for messages: the kinds to show; empty: all


@dataclass(frozen=True, slots=True)
class ShowScene:
    """Send the rows of a scene from now on. An empty name unsubscribes. `system`: with the system pods."""

    name: str
    focus: str = ""
    system: bool = False


@dataclass(frozen=True, slots=True)
class KeepMoment:
    """Save the instant that is shown as a moment, for a link. `of`: what is selected, or None. `picture`:
    a JPEG file of the scene in Base64, or empty."""

    of: str | None
    scene: ShowScene = ShowScene("cluster")
    picture: str = ""


@dataclass(frozen=True, slots=True)
class StartOver:
    """Restart with the same machines and seed."""


@dataclass(frozen=True, slots=True)
class Read:
    """Read a part `what` (document, revisions, watch, raft, timers) of the record of `of`. `before` asks for
    the part before the newest window."""

    what: str
    of: str
    before: int = 0


@dataclass(frozen=True, slots=True)
class Complete:
    """Ask for completions of the last word of a command line."""

    line: str


@dataclass(frozen=True, slots=True)
class Fields:
    """Ask which fields or values can come next in an unfinished manifest."""

    text: str


@dataclass(frozen=True, slots=True)
class Check:
    """Ask what is wrong with a manifest, without applying it."""

    text: str


@dataclass(frozen=True, slots=True)
class Other:
    """A request that the sandbox does not know. The consumer of a page may handle it."""

    do: str
    content: dict[str, Any]


Travel = Go | Step | RunUntil | Approach | Live | ToBranch | DropBranch | Compare
# requests that move the clock or stop it
Clock = Pace | Undo | Go | Step | RunUntil | Approach | Live | ToBranch
Request = (
    Hello
    | Seen
    | Attend
    | Act
    | AddWorker
    | Pace
    | Undo
    | Travel
    | Why
    | Caused
    | ComponentView
    | ShowScene
    | Read
    | KeepMoment
    | Complete
    | Fields
    | Check
    | StartOver
    | Other
)


def encoded(answer: dict[str, Any]) -> str:
    try:
        return orjson.dumps(answer).decode()
    except orjson.JSONEncodeError:  # a number beyond 64 bits, such as a user's seconds in microseconds
        return json.dumps(answer, separators=(",", ":"))
