"""The rows of the projection, as a page receives them.

Instants and durations are microseconds. `change` is the number of the change that last gave a row its state.
"""

from collections.abc import Mapping
from typing import Literal, NotRequired, TypedDict

RowPatch = tuple[str, str, Mapping[str, object] | None]  # table, key, and fields or None for a removed row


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
