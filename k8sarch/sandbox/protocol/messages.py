"""The messages that a sandbox sends to a page. Instants and durations are microseconds.

The docstrings and the comments of the fields become `docs/reference/protocol.md`.
"""

import json
from typing import Literal, NotRequired, TypedDict, get_args, get_type_hints

import orjson

from k8sarch.explain.replies import (
    AbsentView,
    Consequences,
    Explanation,
    ManifestProblem,
    ManifestSuggestions,
    Record,
    SequenceView,
)
from k8sarch.sandbox.protocol.requests import Right, ViewLevel
from k8sarch.sandbox.protocol.rows import BandRow, RowPatch, Tables, TimerRow, TurningPointRow

Progress = Literal["todo", "working", "done", "missed"]
ShownMessage = tuple[str, str, str, int, int, str, str]  # shape, from, to, sent, arrives, outcome, label
# What a page that reconnects has missed: so many changes, after the one with the number `from`.
Resumed = TypedDict("Resumed", {"changes": int, "from": int})


# Parts of messages


class Fault(TypedDict):
    """A fault in the menus."""

    name: str
    label: str
    preview: str
    needs: list[str]  # its settings; a fault without `machine` affects all machines
    hidden: bool  # whether the menu must not tell if a machine has the fault


class PartState(TypedDict):
    """Where one part of a lesson's task stands."""

    state: Progress
    message: str
    at: int | None  # when it was done, or else the instant to go back to
    restart: bool  # whether that instant is the start of the part, and not a command
    wrong: bool  # whether the learner has given a wrong answer, and may try again


class Measurement(TypedDict):
    """The result against which a prediction is scored."""

    value: float | str | bool  # seconds, a reference, or whether the right choice is what happened
    begun: int
    at: int
    message: str


class NextCommand(TypedDict):
    """The command that the main button of a lesson gives next."""

    position: int  # among the commands of the open part
    line: str  # what to type, or else the line of a fault or a repair
    is_typed: bool
    at: int  # the instant from which it is due


class Verdict(TypedDict):
    """The state of a lesson's task."""

    passed: bool
    parts: list[PartState]  # those that are done, and the next one
    measured: dict[str, Measurement]  # by the kind of question: number, shape or choice
    begun: int | None  # the instant from which the predicted number counts
    undecided: int  # the instant of the last turning point at which that number was not decided
    explained: bool  # whether the question about causes can be asked
    next: NotRequired[NextCommand]
    expects_stop: NotRequired[bool]  # whether a turning point of the parts that are done is still to come


class Patch(TypedDict):
    """Changes of a projection."""

    rows: list[RowPatch]  # table, key, and the changed fields or null for a removed row
    at: int  # the instant that is shown
    number: int  # of the last change


class BranchPatch(Patch):
    """Changes of the compared branch."""

    branch: str


class VisitorsBand(TypedDict):
    segments: list[tuple[int, int, int, int]]  # start, end, served, failed


class Branch(TypedDict):
    """A line of history."""

    letter: str
    parent: str | None
    forked_at: int
    end: int
    first: str  # its first command, in words
    bands: dict[str, BandRow | VisitorsBand]  # the tracks of the timeline, up to `end`
    turning_points: NotRequired[dict[str, TurningPointRow]]  # only of the shown branch, in its past


class Difference(TypedDict):
    """How a history differs from the one that another release saved."""

    branch: str
    after: int  # the history is the same up to this instant
    by: int | None  # it differs at this instant; null if no later digest was saved


class ClockState(TypedDict, total=False):
    """The state of a sandbox's clock."""

    speed: float  # cluster seconds per real second
    paused: bool
    searching: bool  # whether the cluster runs as fast as possible until a condition holds
    approaching: bool  # whether it runs to the next turning point
    judging: bool  # whether a new verdict on the steps of a lesson follows
    over: bool  # whether it is paused because no turning point follows
    past: bool  # whether the instant is before the end of the branch
    undone: str  # a sentence if a command was undone because the server could not finish it, else empty
    stopped: str  # a sentence if the cluster has stopped because of an error


class TimersRecord(TypedDict):
    """The routine timers, soonest first."""

    title: str
    timers: list[TimerRow]


# Messages


class ProjectionMessage(ClockState):
    """The whole projection. It is sent after `hello`, after every jump in time, and to a page that was too
    slow and has caught up."""

    kind: Literal["projection"]
    tables: Tables
    at: int  # the instant that is shown
    number: int  # of the last change
    spec: dict[str, object]  # `hidden` and `warm_up`; `system_pods` and `start` unless they are hidden
    faults: list[Fault]
    reading: list[str]  # the ways in which a line of kubectl that changes nothing can begin
    digest: str  # equal histories have equal digests; empty while something is hidden
    differs: Difference | None
    verdict: Verdict | None
    end: int  # of the branch
    branch: str  # its letter
    jumped: NotRequired[bool]  # true after a jump in time
    rights: NotRequired[Right]  # only after `hello`, like the next three
    sandbox: NotRequired[str]  # its ID
    server: NotRequired[str]  # the name of the process that has it; empty if the site has only one
    resumed: NotRequired[Resumed | None]  # what a page that reconnects has missed
    stream: NotRequired[str]  # the stream that the next frames belong to
    print: NotRequired[int]  # the number of the last `printed`


class FrameMessage(ClockState):
    """What has changed since the last frame or projection. `speed` to `stopped` are missing if unchanged."""

    kind: Literal["frame"]
    rows: list[RowPatch]  # table, key, and the changed fields or null for a removed row
    at: int  # the instant that is shown
    number: int  # of the last change
    after: int  # the number that the page must have reached before it applies the frame
    messages: NotRequired[list[ShownMessage]]  # shape, from, to, sent, arrives, outcome, label
    verdict: NotRequired[Verdict]
    beside: NotRequired[BranchPatch]
    sent: float  # real milliseconds since the stream began; from it the page computes its delay
    resumed: NotRequired[Resumed]  # what a page that reconnects has missed


class BranchesMessage(TypedDict):
    """All branches, after every jump and whenever they change."""

    kind: Literal["branches"]
    current: str  # the letter of the branch that is shown
    branches: list[Branch]


class BesideMessage(TypedDict):
    """The whole branch that is compared."""

    kind: Literal["beside"]
    branch: str | None  # its letter; null if none is compared, and then the other keys are missing
    tables: NotRequired[Tables]
    at: NotRequired[int]
    number: NotRequired[int]


class SeekMessage(TypedDict):
    """The server has started to compute another instant. No frame follows until the `projection` of it."""

    kind: Literal["seek"]
    at: int


class PrintedMessage(TypedDict):
    """The output of a line in the terminal, or what it has printed so far."""

    kind: Literal["printed"]
    id: str  # of the request, or empty
    line: str
    text: str  # the whole output; with `more`, only what is new
    more: NotRequired[bool]  # whether the line still runs
    failed: NotRequired[bool]  # whether the line failed and changed nothing; missing while it runs
    directory: NotRequired[str]  # the current one of an ssh session; empty if the connection is lost
    print: int  # numbers the outputs of this sandbox


class BecauseMessage(Explanation):
    """The answer to `why`."""

    definition: NotRequired[str]  # the sentence of the glossary for the term of the subject


class CausedMessage(Consequences):
    """The answer to `caused`."""


class SceneMessage(TypedDict):
    """The rows of a scene, from `explain/scenes/`: all of them after the request, then those that change."""

    kind: Literal["scene"]
    name: str
    focus: str
    rows: list[RowPatch]  # table, key, and the whole row or null for a removed one
    whole: bool  # whether these are all rows
    tables: NotRequired[list[str] | None]  # with `whole`, all names; null if the rows could not be computed


class ComponentViewMessage(TypedDict):
    """A view of messages. It is sent whole whenever it has changed."""

    kind: Literal["component_view"]
    level: ViewLevel
    of: str
    at: int  # the instant that is shown
    view: SequenceView | AbsentView


class ReadMessage(TypedDict):
    """The answer to `read`."""

    kind: Literal["read"]
    what: str
    of: str
    before: int
    at: int  # the instant that is shown
    view: Record | TimersRecord


class CompletionsMessage(TypedDict):
    """The answer to `complete`."""

    kind: Literal["completions"]
    line: str
    words: list[str]


class FieldsMessage(ManifestSuggestions):
    """The answer to `fields`."""

    kind: Literal["fields"]


class ProblemsMessage(TypedDict):
    """The answer to `check`."""

    kind: Literal["problems"]
    problems: list[ManifestProblem]


class MomentMessage(TypedDict):
    """The link that `moment` created."""

    kind: Literal["moment"]
    url: str  # the page of the moment
    embed: str  # the same page, for a frame in another page
    tape: str  # the tape as a text file
    at: int


class QueueMessage(TypedDict):
    """The server is full, and the page waits for a place."""

    kind: Literal["queue"]
    place: int  # in the queue; 0 asks the page to send `hello` again


class StoppedMessage(TypedDict):
    """The sandbox was deleted."""

    kind: Literal["stopped"]
    message: str


class DoneMessage(TypedDict):
    """A request with an `id` was carried out, also if it changed nothing. It follows the replies to a
    question. After a move in time it follows the `projection`, unless a later move has replaced this one."""

    kind: Literal["done"]
    id: str


class ErrorMessage(TypedDict):
    """A request was refused, and nothing was changed."""

    kind: Literal["error"]
    message: str  # the reason
    id: NotRequired[str]  # of the request


class BeatMessage(TypedDict):
    """Sent after a few seconds of silence if the address of the socket has `?beat=1`. A longer silence means
    that the connection is lost."""

    kind: Literal["beat"]


ServerMessage = (
    ProjectionMessage
    | FrameMessage
    | BranchesMessage
    | BesideMessage
    | SeekMessage
    | PrintedMessage
    | BecauseMessage
    | CausedMessage
    | SceneMessage
    | ComponentViewMessage
    | ReadMessage
    | CompletionsMessage
    | FieldsMessage
    | ProblemsMessage
    | MomentMessage
    | QueueMessage
    | StoppedMessage
    | DoneMessage
    | ErrorMessage
    | BeatMessage
)
# These are sent to all viewers, after the next frame.
Notice = BranchesMessage | BesideMessage | PrintedMessage | ErrorMessage
MESSAGE_TYPES = {get_args(get_type_hints(message)["kind"])[0]: message for message in get_args(ServerMessage)}


def encode(data: object) -> str:
    """Return a message, or other plain data, as JSON."""
    try:
        return orjson.dumps(data).decode()
    except orjson.JSONEncodeError:  # a number beyond 64 bits, such as a user's seconds in microseconds
        return json.dumps(data, separators=(",", ":"))
