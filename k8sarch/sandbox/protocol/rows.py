"""The rows of the projection, as the folds write them and as a page receives them.

Instants and durations are microseconds. `change` is the number of the change that last gave a row its state.
"""

from collections.abc import Mapping
from typing import Any, Literal, NotRequired, TypedDict, get_origin, get_type_hints

RowPatch = tuple[str, str, Mapping[str, object] | None]  # table, key, and fields or None for a removed row
Segment = tuple[int, int | None, str, str]  # start, end or None while it lasts, state, text
MachineRole = Literal["control-plane", "worker", "outside"]
EndingOutcome = Literal["well", "waiting", "stuck"]
# Why a component does not run; see projection/folds/processes.py.
StopReason = Literal["", "stopped", "starting", "failed", "gone", "invalid", "image", "exited", "unhealthy"]
# The states of components and pods. Pages show these values as they are.
EtcdRole = Literal["leader", "follower", "no leader"]
ComponentStatus = (
    Literal["", "starting", "running", "frozen", "stopped", "off", "leads", "stands by", "in step"]
    | Literal["serving", "no etcd", "unhealthy", "no writes"]
    | EtcdRole
)
PodStatus = (
    Literal["Pending", "starting", "Running", "not ready", "back-off", "ErrImagePull"]
    | Literal["Terminating", "Completed", "Failed", "Unknown"]
)


def complete_when_sent(row_type: Any) -> Any:
    """Promise a page all fields of a row, except those that are marked `NotRequired`.

    A fold sets a few fields at a time, so for mypy such a row needs `total=False`.
    """
    fields = get_type_hints(row_type, include_extras=True)
    required = [name for name, field_type in fields.items() if get_origin(field_type) is not NotRequired]
    row_type.__required_keys__ = frozenset(required)
    return row_type


@complete_when_sent
class MachineRow(TypedDict, total=False):
    role: MachineRole
    zone: str
    power: bool
    cable: bool
    slow: bool
    impairments: NotRequired[list[str]]
    since: int  # when its power or its cable last changed
    change: int


@complete_when_sent
class ComponentRow(TypedDict, total=False):
    machine: str
    program: str
    running: bool
    frozen: bool
    leads: bool
    term: int | None  # only of an etcd member
    word: ComponentStatus  # empty before its first start
    change: int
    left_out: NotRequired[bool]  # whether the load balancer has stopped using this API server
    why: NotRequired[StopReason]
    error: NotRequired[str]


@complete_when_sent
class NodeRow(TypedDict, total=False):
    ready: Literal["True", "False", "Unknown"]
    taints: list[str]  # each as key:effect
    unschedulable: bool
    revision: int
    since: int  # when `ready` last changed
    change: int
    renewed: NotRequired[int | None]  # when its Lease was last renewed
    lease_change: NotRequired[int]


@complete_when_sent
class PodRow(TypedDict, total=False):
    app: str
    shape: int  # 1 to 8, by application
    version: str  # the tag of its image
    hue: int  # 1 to 8, by application and version
    node: str
    phase: str
    ready: bool
    word: PodStatus
    deleting: int | None  # when it was marked for deletion
    restarts: int
    ip: str
    created: int
    bound: int | None  # when it got its node
    owner: str  # kind and name
    replaces: str | None  # the key of a pod that was being deleted when this one was created
    stopped: bool  # no container of it runs, although it is past Pending or its machine has no power
    uid: str
    revision: int
    change: int
    born: int  # the number of the change that created it
    grace: NotRequired[int]  # the grace period of its deletion
    replaced: NotRequired[str]  # the key of the pod that replaces it
    # The addresses of the clients that created it, gave it its node, and asked for its deletion.
    created_by: NotRequired[str]
    bound_by: NotRequired[str]
    deleted_by: NotRequired[str]


@complete_when_sent
class ContainersRow(TypedDict, total=False):
    """The containers that the runtime of a machine has for one pod, whatever etcd stores about that pod.

    Its key is that of the pod after the name of the machine: "worker-1/shop/web-x". If the machine also
    has an earlier pod of that name, the key of the earlier one ends with a further "/" and a number.
    """

    node: str
    pod: str  # its key; the pod may be gone from etcd
    app: str
    version: str
    hue: int
    born: int  # as in the row of the pod
    running: int  # the number of containers that run
    has_run: bool  # whether one has ever started


class StoredPod(TypedDict):
    app: str
    hue: int
    node: str
    is_deleting: bool


@complete_when_sent
class CopyRow(TypedDict, total=False):
    """What one member of etcd stores. Its key is the address of the member."""

    pods: dict[str, StoredPod] | None  # None while they are those of the table `pods`


@complete_when_sent
class WorkloadRow(TypedDict, total=False):
    kind: str
    desired: int
    ready: int
    updated: int
    available: int
    change: int


@complete_when_sent
class ServiceRow(TypedDict, total=False):
    cluster_ip: str
    ready: list[str]  # the keys of pods
    not_ready: list[str]
    change: int


@complete_when_sent
class ProxyRow(TypedDict, total=False):
    rules: dict[str, list[str]]  # the endpoints of each Service
    change: int


class PodTraffic(TypedDict):
    rate: float  # answered requests per second
    failed: NotRequired[float]  # failed ones per second


class TrafficRow(TypedDict):
    rate: float
    per_pod: dict[str, PodTraffic]
    failed_on: NotRequired[list[str]]  # the machines on which requests failed before a pod was chosen


class MetricsRow(TypedDict, total=False):
    hides: bool  # whether the true state of the machines is hidden; see projection/known.py
    writable: bool  # whether the control plane accepts writes
    full: bool  # whether etcd has run out of space
    servers: int  # API servers that respond
    voters: int  # etcd members that respond
    members: int
    service: str | None  # that visitors call, "" without visitors; None or missing in the shop
    desired: int  # pods of the application
    ready: int
    success: int | None  # per cent of the requests of the last ten seconds
    low: int | None  # the lowest `success` since the last command
    answered: int
    failed: int
    latency: int | None  # 95th percentile
    last_failure: int  # the number of its change
    act: int  # the instant of the last command


class EventRow(TypedDict):
    number: int
    at: int
    text: str
    kind: str
    subject: str  # a reference
    type: Literal["Normal", "Warning"]


@complete_when_sent
class BandRow(TypedDict, total=False):
    """A track of the timeline."""

    segments: list[Segment]


class TallyRow(TypedDict):
    """See projection/tally.py."""

    up: int
    desired: int
    stood: int | None
    below: int
    below_since: int | None
    anew: int
    refused: int


class SwitchRow(TypedDict):
    """A program, or a controller of it, that is switched off."""

    process: str
    part: str
    change: int


@complete_when_sent
class VisitorsRow(TypedDict, total=False):
    """See projection/visitors.py."""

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


class StopPicture(TypedDict, total=False):
    """What a page shows at a turning point."""

    scene: str
    focus: str
    names: list[str]  # references of what its caption is about


class EndingWait(TypedDict):
    duration: int
    text: str  # follows the duration: "until worker-3 was tainted"


class Ending(TypedDict):
    """How the story of a fault ended; see projection/endings/."""

    outcome: EndingOutcome
    commands: list[str]  # the last ones of the story, as sentences
    requests: int  # of visitors, in the whole story
    failed: int
    slow: int
    outage: int  # for how long requests failed
    served_meanwhile: int  # requests that were answered in that time
    waits: list[EndingWait]
    reasons: list[str]
    remedies: list[str]
    lesson: str  # its number


class TurningPointRow(StopPicture):
    at: int
    event: str
    of: str
    after: int
    message: str
    line: NotRequired[str]
    sender: NotRequired[str]  # of a command: learner or instructor
    stop: NotRequired[int]  # its position among the turning points that the lesson names
    wait: NotRequired[str]
    pod: NotRequired[str]
    ending: NotRequired[Ending]


class Tables(TypedDict, total=False):
    machines: dict[str, MachineRow]
    components: dict[str, ComponentRow]
    nodes: dict[str, NodeRow]
    pods: dict[str, PodRow]
    containers: dict[str, ContainersRow]
    copies: dict[str, CopyRow]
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
