"""Monitors the heartbeats of the nodes, updates their conditions and taints, and limits how fast nodes are
tainted for eviction.

Every five seconds the controller checks whether each node renewed its Lease or posted its status since the
last check. It measures silence by its own clock. After 50 s without a heartbeat (60 s if the kubelet never
posted a status) it sets the conditions to Unknown. If the node was ready before, it also marks the node's
pods as not ready. Pods of a node that was not ready keep their status (kubernetes issue 112733).

NoSchedule taints follow the conditions immediately. NoExecute taints are added at the next check, to one node
per zone every ten seconds. Flags change these numbers.

Source: pkg/controller/nodelifecycle/node_lifecycle_controller.go, scheduler/rate_limited_queue.go (v1.34).
Before it gives a node up, it reads the Lease from the API server (NodeControllerLeaseCircuitBreaker, v1.37).
"""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from typing import NamedTuple

from ..api.conditions import condition_status
from ..api.document import Document, get, replaced
from ..api.pod_state import is_ready
from ..api.resources import Node
from ..api.times import instant_of, timestamp
from ..client.informer import Event
from ..kernel.clock import Duration, Instant, seconds
from ..kernel.journal import Causes, merge
from .controller import Cache, Controller, Watch
from .facts import EvictionsHalted, NodeHeardAgain, NodeSilent, ZoneStateChanged
from .plan import (
    InParallel,
    Patch,
    Record,
    Requeue,
    StartTimer,
    Step,
    StopTimer,
    Update,
    VerifyCurrent,
    Why,
    WriteEvent,
)

MONITOR_PERIOD = seconds(5)  # --node-monitor-period
MONITOR_GRACE_PERIOD = seconds(50)  # --node-monitor-grace-period
# a zone counts as disrupted only if at least this many nodes fail
UNHEALTHY_NODES_MIN = 3
EXCLUDE_DISRUPTION_LABEL = (
    "node.kubernetes.io/exclude-disruption"  # a label: the node does not count for its zone
)
ZONES_KEY = ":zones"  # not a valid node name

NOT_READY = "node.kubernetes.io/not-ready"
UNREACHABLE = "node.kubernetes.io/unreachable"
# status of the Ready condition → key of the NoSchedule and NoExecute taints
TAINT_BY_READY_STATUS = {"False": NOT_READY, "Unknown": UNREACHABLE}
CONDITIONS = ("Ready", "MemoryPressure", "DiskPressure", "PIDPressure")
PRESSURE_TAINTS = {
    "MemoryPressure": "node.kubernetes.io/memory-pressure",
    "DiskPressure": "node.kubernetes.io/disk-pressure",
    "PIDPressure": "node.kubernetes.io/pid-pressure",
    "NetworkUnavailable": "node.kubernetes.io/network-unavailable",
}
UNSCHEDULABLE = "node.kubernetes.io/unschedulable"
MANAGED_TAINTS = (NOT_READY, UNREACHABLE, UNSCHEDULABLE, *PRESSURE_TAINTS.values())

ZoneKey = tuple[str, str]  # region and zone
NORMAL, PARTIAL, FULL = "Normal", "PartialDisruption", "FullDisruption"


class LifecycleSettings(NamedTuple):
    """The flags of this controller. A pause is the inverse of an eviction rate, and None for a rate of 0.
    In a disrupted zone with at most `large_zone` nodes, no more nodes are tainted."""

    monitor_period: Duration = MONITOR_PERIOD
    grace_period: Duration = MONITOR_GRACE_PERIOD
    startup_grace_period: Duration = seconds(60)
    eviction_pause: Duration | None = seconds(10)
    secondary_eviction_pause: Duration | None = seconds(100)
    large_zone: int = 50
    unhealthy_threshold: float = 0.55


DEFAULTS = LifecycleSettings()


@dataclass(slots=True)
class Health:
    """What the controller remembers about one node."""

    reference: Document  # what an event needs to refer to the node
    last_heard: Instant  # time of the check that found the last heartbeat
    heartbeat: str = ""  # last known lastHeartbeatTime of the Ready condition
    renewed: str = ""  # last known renewTime of the Lease
    change: int = 0  # number of the change that carried the last heartbeat
    heard: str = "its registration"
    # status of Ready at the last check: True, False or Unknown; empty if there was no condition
    ready: str = ""
    # whether the node was not ready at that check, or its grace period had ended
    is_failing: bool = False
    is_registered: bool = False  # whether the event RegisteredNode was written
    has_posted: bool = False  # whether the kubelet has posted a Ready condition
    # the value of `last_heard` for which NodeSilent was recorded
    announced: Instant = -1
    must_mark_pods: bool = False  # whether pods must still be marked as not ready
    status: str = ""  # status of Ready at the last `reconcile`
    ready_causes: Causes = ()  # the causes of that status


@dataclass(slots=True)
class Zone:
    """A zone: its state, and the nodes that wait for a NoExecute taint."""

    state: str = NORMAL
    size: int = 0
    not_ready: int = 0
    waiting: dict[str, bool] = field(default_factory=dict)
    next_taint_at: Instant = 0  # when the next node may be tainted


@dataclass(slots=True)
class Memory:
    """The state of the controller. A new leader starts without it."""

    nodes: dict[str, Health] = field(default_factory=dict)
    zones: dict[ZoneKey, Zone] = field(default_factory=dict)
    is_halted: bool = False  # all nodes of all zones fail, so evictions are halted
    # zones whose change of state must still be recorded
    changed_zones: list[ZoneKey] = field(default_factory=list)
    must_record_halt: bool = False


def keys_for_node_event(event: Event, cache: Cache) -> Iterable[str]:
    """Return the node if it is new, gone, or if its spec or the status of a condition changed."""
    old, new = event.old, event.new
    if old is None or new is None or old.get("spec") != new.get("spec") or statuses(old) != statuses(new):
        return (event.key,)
    return ()


def statuses(node: Document) -> list[tuple[str, str]]:
    """Return (type, status) of each condition."""
    return [(condition["type"], condition["status"]) for condition in get(node, "status.conditions", ())]


def zone_of(node: Document) -> ZoneKey:
    """Return the region and the zone from the labels. The deprecated labels take precedence."""
    labels = node["metadata"].get("labels") or {}
    region, zone = (
        labels.get(
            f"failure-domain.beta.kubernetes.io/{name}", labels.get(f"topology.kubernetes.io/{name}", "")
        )
        for name in ("region", "zone")
    )
    return region, zone


def node_event(reference: Document, reason: str, message: str) -> WriteEvent:
    return WriteEvent(reference, "Normal", reason, f"Node {reference['metadata']['name']} event: {message}")


def zone_state(not_ready: int, size: int, threshold: float = DEFAULTS.unhealthy_threshold) -> str:
    """Return the state of a zone: NORMAL, PARTIAL or FULL."""
    if not_ready and not_ready == size:
        return FULL
    if not_ready >= UNHEALTHY_NODES_MIN and not_ready / size >= threshold:
        return PARTIAL
    return NORMAL


def eviction_pause(zone: Zone, settings: LifecycleSettings) -> Duration | None:
    """Return the time between two NoExecute taints in this zone, or None if no node may be tainted."""
    if zone.state != PARTIAL:
        return settings.eviction_pause
    return settings.secondary_eviction_pause if zone.size > settings.large_zone else None


class NodeLifecycleController(Controller):
    """The keys are nodes. The key `:zones` records changes of the zones' states."""

    name = "node-lifecycle"
    source = "node-controller"
    workers = 8  # UpdateWorkerSize
    watches = (Watch("nodes", keys_for_node_event),)

    def __init__(self, settings: LifecycleSettings = DEFAULTS) -> None:
        self.settings, self.tick = settings, settings.monitor_period
        self.memory = Memory()

    # The check every five seconds

    def due_keys(self, cache: Cache) -> Iterable[str]:
        """Check all nodes, and return those that need a decision."""
        memory, now = self.memory, cache.monotonic
        nodes = cache.all("nodes")
        due = []
        for name in [name for name in memory.nodes if name not in nodes]:
            due.append(name)
        for name, node in nodes.items():
            is_heard = self.update_health(name, node, cache)
            health = memory.nodes[name]
            ready = Node(node).condition("Ready")
            health.ready = "" if ready is None else ready["status"]
            health.is_failing = health.ready != "True" or now >= health.last_heard + self.grace(health)
            if is_heard or health.is_failing or has_no_execute(node):
                due.append(name)
        self.update_zones(nodes, now)
        if memory.changed_zones or memory.must_record_halt:
            due.append(ZONES_KEY)
        return due

    def update_health(self, name: str, node: Document, cache: Cache) -> bool:
        """Update the health of a node. Returns whether there was a heartbeat since the last call."""
        now = cache.monotonic
        ready = Node(node).condition("Ready")
        lease = cache.find("leases", f"kube-node-lease/{name}")
        heartbeat = "" if ready is None else ready.get("lastHeartbeatTime", "")
        renewed = "" if lease is None else lease["spec"].get("renewTime", "")
        health = self.memory.nodes.get(name)
        is_heard = False
        if health is None:
            created = instant_of(node["metadata"].get("creationTimestamp")) or cache.now
            metadata = {"name": name, "uid": node["metadata"]["uid"]}
            health = self.memory.nodes[name] = Health(
                {"apiVersion": "v1", "kind": "Node", "metadata": metadata},
                last_heard=now - (cache.now - created) if ready is None else now,
                change=main_cause(cache.because("nodes", name)),
            )
            is_heard = True
        elif heartbeat != health.heartbeat:
            is_heard, health.last_heard, health.heard = True, now, "its status"
            health.change = main_cause(cache.because("nodes", name)) or health.change
        if renewed > health.renewed:
            is_heard, health.last_heard, health.heard = True, now, "the renewal of its lease"
            health.change = main_cause(cache.because("leases", f"kube-node-lease/{name}")) or health.change
        health.heartbeat, health.renewed, health.has_posted = heartbeat, renewed, ready is not None
        return is_heard

    def grace(self, health: Health) -> Duration:
        """Return how long the node may be silent."""
        return self.settings.grace_period if health.has_posted else self.settings.startup_grace_period

    def update_zones(self, nodes: dict[str, Document], now: Instant) -> None:
        """Count the failing nodes of each zone, and halt evictions if all nodes fail."""
        memory = self.memory
        halted_zones = [
            zone
            for zone in memory.zones.values()
            if memory.is_halted or eviction_pause(zone, self.settings) is None
        ]
        for zone in memory.zones.values():
            zone.size = zone.not_ready = 0
        for name, node in nodes.items():
            if EXCLUDE_DISRUPTION_LABEL not in (node["metadata"].get("labels") or {}):
                zone = memory.zones.setdefault(zone_of(node), Zone())
                zone.size += 1
                zone.not_ready += memory.nodes[name].is_failing
        zones_in_use = {zone_of(node) for node in nodes.values()}
        memory.zones = {key: zone for key, zone in memory.zones.items() if key in zones_in_use}
        for key, zone in memory.zones.items():
            state = zone_state(zone.not_ready, zone.size, self.settings.unhealthy_threshold)
            if state != zone.state:
                zone.state = state
                memory.changed_zones.append(key)
        for zone in halted_zones:  # wait one interval before the first taint after a halt
            pause = eviction_pause(zone, self.settings) or self.settings.eviction_pause or 0
            zone.next_taint_at = max(zone.next_taint_at, now + pause)
        was_halted = memory.is_halted
        states = [zone.state for zone in memory.zones.values() if zone.size]
        memory.is_halted = bool(states) and all(state == FULL for state in states)
        if memory.is_halted and not was_halted:
            memory.must_record_halt = True
            for zone in memory.zones.values():
                zone.waiting.clear()
        if was_halted and not memory.is_halted:
            # no heartbeat could arrive meanwhile, so restart all grace periods
            for health in memory.nodes.values():
                health.last_heard = now

    # One node

    def reconcile(self, key: str, cache: Cache) -> Iterator[Step]:
        if key == ZONES_KEY:
            yield from self.record_zone_changes(cache)
            return
        node = cache.find("nodes", key)
        health = self.memory.nodes.get(key)
        if node is None:
            if health is not None:
                del self.memory.nodes[key]
                yield StopTimer(timer_of(key))
                yield node_event(health.reference, "RemovingNode", f"Removing Node {key} from Controller")
            return
        if health is not None:
            if not health.is_registered:
                health.is_registered = True
                yield node_event(health.reference, "RegisteredNode", f"Registered Node {key} in Controller")
            if ready_status(node) != health.status:
                if health.status == "Unknown" and health.ready and ready_status(node) == "True":
                    yield Record(NodeHeardAgain(key), cache.because("nodes", key))
                health.status, health.ready_causes = ready_status(node), cache.because("nodes", key)
            silent_for = cache.monotonic - health.last_heard
            if silent_for >= self.grace(health) and self.update_health(key, node, cache):
                silent_for = 0
            if silent_for >= self.grace(health):
                if ready_status(node) != "Unknown" or not health.has_posted:
                    yield from self.mark_unknown(key, node, health, cache)
                    return
            elif ready_status(node) != "Unknown":
                yield StartTimer(
                    timer_of(key),
                    self.grace(health) - silent_for,
                    f"Then, with no news, {key} becomes Unknown.",
                    None,
                    (),
                )
            yield from self.mark_pods_not_ready(key, node, health, cache)
        yield from self.update_taints(key, node, health, cache)

    def mark_unknown(self, name: str, node: Document, health: Health, cache: Cache) -> Iterator[Step]:
        """Set the conditions of a node to Unknown after its grace period."""
        now = timestamp(cache.now)
        if health.announced != health.last_heard:
            health.announced = health.last_heard
            yield Record(
                NodeSilent(name, health.last_heard, health.heard, self.grace(health)),
                cache.silence_causes(health.change, name),
            )
        conditions = {condition["type"]: condition for condition in get(node, "status.conditions", ())}
        for type_ in CONDITIONS:
            condition = conditions.get(type_)
            if condition is None:
                conditions[type_] = {
                    "type": type_,
                    "status": "Unknown",
                    "reason": "NodeStatusNeverUpdated",
                    "message": "Kubelet never posted node status.",
                    "lastHeartbeatTime": node["metadata"]["creationTimestamp"],
                    "lastTransitionTime": now,
                }
            elif condition["status"] != "Unknown":
                conditions[type_] = {
                    **condition,
                    "status": "Unknown",
                    "reason": "NodeStatusUnknown",
                    "message": "Kubelet stopped posting node status.",
                    "lastTransitionTime": now,
                }
        health.has_posted = True
        if (lease := cache.find("leases", f"kube-node-lease/{name}")) is not None:
            yield VerifyCurrent("leases", lease)
        yield Update("nodes", replaced(node, "status.conditions", list(conditions.values())), "status")
        if ready_status(node) == "True":
            health.must_mark_pods = True
            yield WriteEvent(node, "Normal", "NodeNotReady", f"Node {name} status is now: NodeNotReady")

    def mark_pods_not_ready(self, name: str, node: Document, health: Health, cache: Cache) -> Iterator[Step]:
        """Mark the pods of an Unknown node as not ready, and repeat this until all are marked.

        If the kubelet itself reports that its node is not ready, the pods keep their status and receive
        traffic.
        """
        if health.must_mark_pods and ready_status(node) != "True":
            because = health.ready_causes or cache.because("nodes", name)
            steps = tuple(self.not_ready_steps(name, cache, because))
            health.must_mark_pods = bool(steps)
            yield from steps
        else:
            health.must_mark_pods = False

    def not_ready_steps(self, name: str, cache: Cache, because: Causes) -> Iterator[Step]:
        """Set the Ready condition to False on each pod of the node that is still ready."""
        patches, marked = [], []
        now = timestamp(cache.now)
        for key, pod in cache.group("pods", "node", name).items():
            if is_ready(pod):
                changed = [
                    {**condition, "status": "False", "lastTransitionTime": now}
                    if condition["type"] == "Ready"
                    else condition
                    for condition in pod["status"]["conditions"]
                ]
                patches.append(
                    Patch(
                        "pods",
                        key,
                        {"metadata": {"uid": pod["metadata"]["uid"]}, "status": {"conditions": changed}},
                        "status",
                    )
                )
                marked.append(pod)
        if patches:
            pods_text = (
                f"its {len(patches)} pods are marked not ready and get"
                if len(patches) > 1
                else ("its pod is marked not ready and gets")
            )
            yield Why(f"{name} is not ready, so {pods_text} no traffic", because)
            yield InParallel(tuple(patches))
            for pod in marked:
                yield WriteEvent(pod, "Warning", "NodeNotReady", "Node is not ready")

    # Taints

    def update_taints(self, name: str, node: Document, health: Health | None, cache: Cache) -> Iterator[Step]:
        """Update the taints: NoSchedule taints from the conditions, NoExecute taints from the last check
        and at a limited rate."""
        taints = list(get(node, "spec.taints", ()))
        new_taints = [taint for taint in taints if not is_managed(taint)]
        missing_keys = dict.fromkeys(self.no_schedule_taints(node), True)
        for taint in taints:
            if taint["effect"] == "NoSchedule" and taint["key"] in missing_keys:
                new_taints.append(taint)
                del missing_keys[taint["key"]]
        new_taints.extend(
            {"key": key, "effect": "NoSchedule", "timeAdded": timestamp(cache.now)} for key in missing_keys
        )
        no_execute = [taint for taint in taints if is_no_execute(taint)]
        wanted = None if health is None or self.memory.is_halted else TAINT_BY_READY_STATUS.get(health.ready)
        if ready_status(node) == "True" and not no_execute:
            wanted = None  # the node recovered before it was tainted
        if health is None:
            new_taints.extend(no_execute)
        elif wanted is None:
            self.zone(node).waiting.pop(name, None)
        elif [taint["key"] for taint in no_execute] == [wanted]:
            new_taints.extend(no_execute)
        else:
            wait = 0 if no_execute else self.claim_taint_slot(name, self.zone(node), cache.monotonic)
            if wait == 0:
                new_taints.append({"key": wanted, "effect": "NoExecute", "timeAdded": timestamp(cache.now)})
            elif wait is not None:
                new_taints.extend(no_execute)
                yield Requeue(wait)
        if sorted(map(identity, new_taints)) != sorted(map(identity, taints)):
            changed = {key for key, _ in set(map(identity, taints)) ^ set(map(identity, new_taints))}
            because: Causes = ()
            if health is not None and changed & {NOT_READY, UNREACHABLE}:
                because = health.ready_causes
            elif changed & set(PRESSURE_TAINTS.values()):
                because = cache.because("nodes", name)
            yield Why(
                describe_taint_change(name, taints, new_taints),
                because or cache.because_of_spec("nodes", name),
            )
            yield Update(
                "nodes",
                replaced(node, "spec.taints", new_taints)
                if new_taints
                else replaced(
                    node, "spec", {key: value for key, value in node["spec"].items() if key != "taints"}
                ),
            )

    def no_schedule_taints(self, node: Document) -> Iterator[str]:
        """Yield the keys of the NoSchedule taints that match the conditions."""
        view = Node(node)
        ready = view.condition("Ready")
        if ready is None:
            # admission added this taint; keep it until the kubelet posts a status
            yield NOT_READY
        elif ready["status"] in TAINT_BY_READY_STATUS:
            yield TAINT_BY_READY_STATUS[ready["status"]]
        for type_, key in PRESSURE_TAINTS.items():
            if view.is_true(type_):
                yield key
        if view.unschedulable:
            yield UNSCHEDULABLE

    def zone(self, node: Document) -> Zone:
        """Return the zone of a node."""
        return self.memory.zones.setdefault(zone_of(node), Zone())

    def claim_taint_slot(self, name: str, zone: Zone, now: Instant) -> Duration | None:
        """Return how long the node must wait for its NoExecute taint, or None if its zone is halted. 0
        means now, and starts the next interval."""
        pause = eviction_pause(zone, self.settings)
        zone.waiting.setdefault(name, True)
        if pause is None:
            return None
        position = list(zone.waiting).index(name)
        due = zone.next_taint_at + position * pause
        if due > now or position:
            return max(due - now, self.tick)
        del zone.waiting[name]
        zone.next_taint_at = now + pause
        return 0

    # Zones

    def record_zone_changes(self, cache: Cache) -> Iterator[Step]:
        """Record the changes of the zones' states."""
        changed_zones, self.memory.changed_zones = self.memory.changed_zones, []
        failing = [
            cache.because("nodes", name)
            if health.ready != "True"
            else cache.silence_causes(health.change, name)
            for name, health in self.memory.nodes.items()
            if health.is_failing
        ]
        for key in changed_zones:
            if (zone := self.memory.zones.get(key)) is not None:
                changed = ZoneStateChanged(key[1], zone.state, zone.not_ready, zone.size)
                yield Record(changed, merge(*failing) or self.latest_ready_causes())
        if self.memory.must_record_halt:
            self.memory.must_record_halt = False
            yield Record(EvictionsHalted(), merge(*failing))

    def latest_ready_causes(self) -> tuple[int, ...]:
        """Return the causes of the most recent change of any node's Ready condition."""
        return max((health.ready_causes for health in self.memory.nodes.values()), default=())


def main_cause(causes: Causes) -> int:
    """Return the main cause, or 0 if there is none."""
    return causes[0] if causes else 0


def timer_of(node: str) -> str:
    """Return the name of the timer for a node's grace period."""
    return f"silence of {node}"


def ready_status(node: Document) -> str:
    """Return the status of the Ready condition, or Unknown if there is none."""
    return condition_status(node, "Ready") or "Unknown"


def is_managed(taint: Document) -> bool:
    """Return whether this controller adds and removes the taint."""
    return (taint["effect"] == "NoSchedule" and taint["key"] in MANAGED_TAINTS) or is_no_execute(taint)


def is_no_execute(taint: Document) -> bool:
    """Return whether it is one of the two NoExecute taints that this controller manages."""
    return taint["effect"] == "NoExecute" and taint["key"] in (NOT_READY, UNREACHABLE)


def has_no_execute(node: Document) -> bool:
    """Return whether the node has one of the managed NoExecute taints."""
    return any(is_no_execute(taint) for taint in get(node, "spec.taints", ()))


def identity(taint: Document) -> tuple[str, str]:
    """Return the fields that identify a taint."""
    return taint["key"], taint["effect"]


def describe_taint_change(name: str, before: list[Document], after: list[Document]) -> str:
    """Describe the change of the taints in a sentence."""
    old, new = [identity(taint) for taint in before], [identity(taint) for taint in after]
    added = [f"{key.rpartition('/')[2]}:{effect}" for key, effect in new if (key, effect) not in old]
    removed = [f"{key.rpartition('/')[2]}:{effect}" for key, effect in old if (key, effect) not in new]
    phrases = ([f"taints {name} {' and '.join(added)}"] if added else []) + (
        [f"takes {' and '.join(removed)} off {name}"] if removed else []
    )
    return f"The node controller {' and '.join(phrases)}"
