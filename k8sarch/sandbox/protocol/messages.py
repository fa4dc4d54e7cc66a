"""The messages that a sandbox sends to a page. Instants and durations are microseconds."""

from typing import Any, Literal, NotRequired, TypedDict

from k8sarch.sandbox.protocol.rows import Tables, TurningPointRow


class Fault(TypedDict):
    name: str
    label: str
    preview: str
    needs: list[str]
    hidden: bool


class PartState(TypedDict):
    state: Literal["todo", "working", "done", "missed"]
    message: str
    at: int | None
    restart: bool


class Verdict(TypedDict):
    passed: bool
    parts: list[PartState]
    measured: dict[str, Any]
    begun: int | None
    undecided: int
    explained: bool
    scene: NotRequired[tuple[str, str]]


Resumed = TypedDict("Resumed", {"changes": int, "from": int})


class Patch(TypedDict):
    rows: list[tuple[str, str, dict[str, Any] | None]]
    at: int
    number: int


class BranchPatch(Patch):
    branch: str


class Branch(TypedDict):
    letter: str
    parent: str | None
    forked_at: int
    end: int
    first: str
    bands: dict[str, Any]
    instructors: bool
    turning_points: NotRequired[dict[str, TurningPointRow]]


class ChangeSummary(TypedDict):
    number: int
    at: int
    message: str
    detail: str
    glyph: str
    fact: str


class ChainLink(ChangeSummary):
    decided: dict[str, int] | None
    beside: list[ChangeSummary]
    evidence: list[dict[str, Any]]


class ManifestField(TypedDict):
    name: str
    type: str
    help: str
    needed: bool


class Difference(TypedDict):
    branch: str
    after: int
    by: int | None


class ClockState(TypedDict, total=False):
    speed: float
    paused: bool
    searching: bool
    approaching: bool
    over: bool
    past: bool
    held: bool
    read_only: bool
    undone: str
    stopped: str


# Messages of the server. `k8sarch/sandbox/web/messages.py` describes their keys.


class ProjectionMessage(ClockState):
    kind: Literal["projection"]
    tables: Tables
    at: int
    number: int
    spec: dict[str, Any]
    faults: list[Fault]
    reading: list[str]
    digest: str
    differs: Difference | None
    verdict: Verdict | None
    end: int
    branch: str
    jumped: NotRequired[bool]
    rights: NotRequired[Literal["drive", "travel", "watch"]]
    sandbox: NotRequired[str]
    server: NotRequired[str]
    resumed: NotRequired[Resumed | None]
    stream: NotRequired[str]
    print: NotRequired[int]


class FrameMessage(Patch, ClockState):
    kind: Literal["frame"]
    after: int
    messages: NotRequired[list[tuple[str, str, str, int, int, str, str]]]
    verdict: NotRequired[Verdict]
    beside: NotRequired[BranchPatch]
    sent: float
    resumed: NotRequired[Resumed]


class BranchesMessage(TypedDict):
    kind: Literal["branches"]
    current: str
    branches: list[Branch]


class BesideMessage(TypedDict):
    kind: Literal["beside"]
    branch: str | None
    tables: NotRequired[Tables]
    at: NotRequired[int]
    number: NotRequired[int]


class SeekMessage(TypedDict):
    kind: Literal["seek"]
    at: int


class PrintedMessage(TypedDict):
    kind: Literal["printed"]
    id: str
    line: str
    text: str
    more: NotRequired[bool]
    failed: NotRequired[bool]
    directory: NotRequired[str]
    print: int


class BecauseMessage(TypedDict):
    kind: Literal["because"]
    of: str
    title: str
    message: str
    tables: list[dict[str, Any]]
    waits: list[dict[str, Any]]
    absent: list[Any]
    links: list[ChainLink]
    missing: str | None
    kept_from: int | None
    command: int


class CausedMessage(TypedDict):
    kind: Literal["caused"]
    of: str
    title: str
    message: str
    total: int
    counts: list[tuple[str, int]]
    tree: dict[str, Any] | None
    missing: str | None


class SceneMessage(TypedDict):
    kind: Literal["scene"]
    name: str
    focus: str
    rows: list[tuple[str, str, dict[str, Any] | None]]
    whole: bool
    tables: NotRequired[list[str] | None]


class ComponentViewMessage(TypedDict):
    kind: Literal["component_view"]
    level: Literal["map", "messages", "bytes"]
    of: str
    at: int
    view: dict[str, Any]


class ReadMessage(TypedDict):
    kind: Literal["read"]
    what: str
    of: str
    before: int
    at: int
    view: dict[str, Any]


class CompletionsMessage(TypedDict):
    kind: Literal["completions"]
    line: str
    words: list[str]


class FieldsMessage(TypedDict):
    kind: Literal["fields"]
    place: str
    fields: list[ManifestField]
    is_value: bool
    about: ManifestField | None


class ManifestProblem(TypedDict):
    start: int
    message: str


class ProblemsMessage(TypedDict):
    kind: Literal["problems"]
    problems: list[ManifestProblem]


class MomentMessage(TypedDict):
    kind: Literal["moment"]
    url: str
    embed: str
    tape: str
    at: int


class QueueMessage(TypedDict):
    kind: Literal["queue"]
    place: int


class StoppedMessage(TypedDict):
    kind: Literal["stopped"]
    message: str


class ErrorMessage(TypedDict):
    kind: Literal["error"]
    message: str
    id: NotRequired[str]


class BeatMessage(TypedDict):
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
    | ErrorMessage
    | BeatMessage
)
