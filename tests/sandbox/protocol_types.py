"""The types of the projection's rows and of the messages between page and server.

`test_protocol_types.py` compares them with what a sandbox really sends, and generates the TypeScript
declarations against which the JavaScript is checked. Instants and durations are microseconds.
"""

from collections.abc import Iterator
from types import NoneType, UnionType
from typing import (
    Any,
    Literal,
    NotRequired,
    TypedDict,
    Union,
    get_args,
    get_origin,
    get_type_hints,
    is_typeddict,
)

# Rows. `change` is the number of the change that last gave a row its state.


class MachineRow(TypedDict):
    role: Literal["control-plane", "worker", "outside"]
    zone: str
    power: bool
    cable: bool
    slow: bool
    impairments: NotRequired[list[str]]
    since: int
    change: int


class ComponentRow(TypedDict):
    machine: str
    program: str
    running: bool
    frozen: bool
    leads: bool
    term: int | None
    word: str
    change: int
    left_out: NotRequired[bool]
    why: NotRequired[
        Literal["", "stopped", "starting", "failed", "gone", "invalid", "image", "exited", "unhealthy"]
    ]
    error: NotRequired[str]


class NodeRow(TypedDict):
    ready: Literal["True", "False", "Unknown"]
    taints: list[str]
    unschedulable: bool
    revision: int
    since: int
    change: int
    renewed: NotRequired[int | None]
    lease_change: NotRequired[int]


class PodRow(TypedDict):
    app: str
    shape: int
    version: str
    hue: int
    node: str
    phase: str
    ready: bool
    word: str
    deleting: int | None
    restarts: int
    ip: str
    created: int
    bound: int | None
    owner: str
    replaces: str | None
    stopped: bool
    uid: str
    revision: int
    change: int
    born: int
    grace: NotRequired[int]
    replaced: NotRequired[str]


class WorkloadRow(TypedDict):
    kind: str
    desired: int
    ready: int
    updated: int
    available: int
    change: int


class ServiceRow(TypedDict):
    cluster_ip: str
    ready: list[str]
    not_ready: list[str]
    change: int


class ProxyRow(TypedDict):
    rules: dict[str, list[str]]
    change: int


class PodTraffic(TypedDict):
    rate: float
    failed: NotRequired[float]


class TrafficRow(TypedDict):
    rate: float
    per_pod: dict[str, PodTraffic]


class MetricsRow(TypedDict, total=False):
    writable: bool
    full: bool
    servers: int
    voters: int
    members: int
    desired: int
    ready: int
    success: int | None
    low: int | None
    answered: int
    failed: int
    latency: int | None
    last_failure: int
    act: int
    did: str
    before: tuple[int, int]


class EventRow(TypedDict):
    number: int
    at: int
    text: str
    kind: str
    subject: str
    type: Literal["Normal", "Warning"]


class BandRow(TypedDict):
    segments: list[tuple[int, int | None, str, str]]


class TallyRow(TypedDict):
    up: int
    desired: int
    stood: int | None
    below: int
    below_since: int | None
    anew: int
    refused: int


class SwitchRow(TypedDict):
    process: str
    part: str
    change: int


class VisitorsRow(TypedDict):
    start: int
    end: int
    served: int
    failed: int


class TimerRow(TypedDict, total=False):
    """The row with the key "routine" has only `count`."""

    owner: str
    text: str
    armed: int
    due: int
    then: str
    tied: bool
    kind: str
    about: str
    change: int | None
    members: int
    count: int


class TurningPointRow(TypedDict):
    at: int
    event: str
    of: str
    after: int
    message: str
    line: NotRequired[str]
    wait: NotRequired[str]
    scene: NotRequired[str]
    focus: NotRequired[str]
    names: NotRequired[list[str]]
    pod: NotRequired[str]


class Tables(TypedDict, total=False):
    machines: dict[str, MachineRow]
    components: dict[str, ComponentRow]
    nodes: dict[str, NodeRow]
    pods: dict[str, PodRow]
    workloads: dict[str, WorkloadRow]
    services: dict[str, ServiceRow]
    proxies: dict[str, ProxyRow]
    traffic: dict[str, TrafficRow]
    metrics: dict[str, MetricsRow]
    events: dict[str, EventRow]
    bands: dict[str, BandRow]
    tally: dict[str, TallyRow]
    switches: dict[str, SwitchRow]
    visitors: dict[str, VisitorsRow]
    timers: dict[str, TimerRow]
    turning_points: dict[str, TurningPointRow]


# Parts of messages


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


DECLARED = [each for each in list(globals().values()) if is_typeddict(each)]
SERVER_MESSAGES = {
    get_args(get_type_hints(each)["kind"])[0]: each for each in DECLARED if each.__name__.endswith("Message")
}

# Requests of the page: the other keys, by the value of `do`.

_FAULT = {"fault": str} | dict.fromkeys(("machine", "process", "controller"), NotRequired[str])
_REQUEST_KEYS: dict[str, dict[str, Any]] = {
    "hello": {"since": int | None, "stream": NotRequired[str | None], "printed": NotRequired[int | None]},
    "seen": {"number": int},
    "attend": {"level": Literal["closer", "map", "hidden"]},
    "inject": _FAULT,
    "heal": _FAULT,
    "kubectl": {"id": str, "line": str},
    "apply": {"id": str, "manifest": str},
    "interrupt": {"line": str},
    "say": {"line": str},
    "move": {"line": str},
    "add_worker": {"zone": str},
    "remove_worker": {"machine": str},
    "start_over": {},
    "play": {},
    "pause": {},
    "pace": {"speed": float},
    "go": {"at": int},
    "undo": {"at": int},
    "live": {},
    "step": {"what": Literal["cause", "event"], "back": bool},
    "run_until": {"what": str, "at": NotRequired[int], "of": NotRequired[str]},
    "approach": {"seconds": int, "slower": bool},
    "branch": {"branch": str},
    "compare": {"with": str | None},
    "drop_branch": {"branch": str},
    "why": {"of": str, "unasked": NotRequired[bool]},
    "caused": {"of": str},
    "scene": {"name": str, "focus": str, "system": NotRequired[bool]},
    "component_view": {
        "level": Literal["map", "messages", "bytes"],
        "of": str,
        "between": NotRequired[list[str]],
        "kinds": NotRequired[list[str]],
    },
    "read": {"what": str, "of": str, "before": NotRequired[int]},
    "complete": {"line": str},
    "fields": {"text": str},
    "check": {"text": str},
    "moment": {
        "of": str | None,
        "scene": NotRequired[str],
        "system": NotRequired[bool],
        "focus": NotRequired[str],
        "picture": NotRequired[str | None],
    },
    "predict": {"number": NotRequired[float], "choice": NotRequired[str], "shape": NotRequired[str]},
    "looked": {"of": str},
}
PAGE_REQUESTS = {do: TypedDict(do, {"do": Literal[do], **keys}) for do, keys in _REQUEST_KEYS.items()}


def mismatches(value: Any, expected: Any, path: str = "") -> Iterator[str]:
    """Yield a line for each place where a value that was read from JSON does not have the expected type."""
    origin, arguments = get_origin(expected), get_args(expected)
    if is_typeddict(expected) and isinstance(value, dict):
        fields = get_type_hints(expected)
        yield from (f"{path}.{key} is missing" for key in sorted(expected.__required_keys__ - value.keys()))
        yield from (f"{path}.{key} is not declared" for key in sorted(value.keys() - fields.keys()))
        for key in fields.keys() & value.keys():
            yield from mismatches(value[key], fields[key], f"{path}.{key}")
    elif origin in (Union, UnionType):
        yield from min((list(mismatches(value, each, path)) for each in arguments), key=len)
    elif origin is dict and isinstance(value, dict):
        for each in value.values():
            yield from mismatches(each, arguments[1], f"{path}.*")
    elif origin is list and isinstance(value, list):
        for each in value:
            yield from mismatches(each, arguments[0], f"{path}[]")
    elif origin is tuple and isinstance(value, list) and len(value) == len(arguments):
        for index, each in enumerate(value):
            yield from mismatches(each, arguments[index], f"{path}[{index}]")
    elif not (
        expected in (Any, type(value))
        or (expected is float and type(value) is int)
        or (origin is Literal and value in arguments)
    ):
        yield f"{path} is {value!r:.40}, not {typescript(expected)}"


def typescript(declared: Any) -> str:
    """Return a type in the syntax of TypeScript."""
    origin, arguments = get_origin(declared), get_args(declared)
    if is_typeddict(declared):
        return declared.__name__
    if origin is Literal:
        return " | ".join(map(repr, arguments))
    if origin in (Union, UnionType):
        return " | ".join(map(typescript, arguments))
    if origin is dict:
        return f"Record<string, {typescript(arguments[1])}>"
    if origin is list:
        return f"{typescript(arguments[0])}[]"
    if origin is tuple:
        return f"[{', '.join(map(typescript, arguments))}]"
    return {str: "string", int: "number", float: "number", bool: "boolean", NoneType: "null", Any: "any"}[
        declared
    ]
