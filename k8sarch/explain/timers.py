"""Lists the timers of a cluster: their owners, names, ends and consequences.

Besides the timers of components, the list has the leases of nodes, and those of leaders that are no longer
renewed. These are data that expire; no process wakes up at that moment.
"""

from typing import Any, NamedTuple, cast

from k8sarch.cluster.api.document import Document
from k8sarch.cluster.api.resources.lease import Lease, holder_address
from k8sarch.cluster.api.times import instant_of
from k8sarch.cluster.client.leader_election import Candidate, holder_of
from k8sarch.cluster.cluster import Cluster
from k8sarch.cluster.controllers.manager import ControllerManager
from k8sarch.cluster.etcd.member import EtcdMember
from k8sarch.cluster.kernel.clock import Instant, seconds
from k8sarch.cluster.kernel.component import RUNNING, ArmedTimer, Component
from k8sarch.cluster.kernel.journal import Causes
from k8sarch.cluster.kernel.world import World

from .scope import Scope
from .view import ClusterView

# The kinds of timers: a periodic one, one that people wait for, or the grace period of a node, which is
# always shown.
ROUTINE, WAIT, WATCH = "routine", "wait", "watch"

LABELS = {  # name, or the part before its colon → (label, kind)
    "election": ("election time-out", ROUTINE),
    "heartbeat": ("next heartbeat", ROUTINE),
    "read index": ("question to the leader", ROUTINE),
    "first list": ("CoreDNS waits for the list of Services", WAIT),
    "requests": ("oldest request", ROUTINE),
    "client: dial": ("asks for a connection", WAIT),
    "client: health": ("API server silent", ROUTINE),
    "client: calls": ("oldest call", ROUTINE),
    "lease: attempt": ("next check of the lease", ROUTINE),
    "lease: renew deadline": ("its leadership, unless renewed", ROUTINE),
    "etcd keepalive": ("next check of etcd", ROUTINE),
    "tick": ("next periodic check", ROUTINE),
    "runtime check": ("next check of the runtime", ROUTINE),
    "node status": ("next check of its node", ROUTINE),
    "lease": ("next renewal", ROUTINE),
    "manifests": ("reads its manifests", ROUTINE),
    "registration": ("registers again", WAIT),
    "pod status": ("writes a status again", WAIT),
    "bookmarks": ("next bookmarks", ROUTINE),
    "housekeeping": ("next routine check", ROUTINE),
    "etcd": ("reads etcd again", WAIT),
    "rules": ("next sync", WAIT),
    "image pull": ("pull time-out", WAIT),
    "health checks": ("next health check", ROUTINE),
    "scheduler: flush": ("retry of unschedulable pods", WAIT),
    "informer": ("watches again", WAIT),
    "attachment": ("a disk is attached or detached", WAIT),
    "forced detachment": ("a disk is detached by force", WAIT),
}
OVER_A_CONNECTION = ("client: dial", "client: health", "client: calls")
# Periodic timers that wait for a sign of another process. Only these can be affected by a fault.
AWAITING = frozenset((*OVER_A_CONNECTION, "lease: renew deadline", "election"))
PERIODIC = frozenset(name for name, (_, kind) in LABELS.items() if kind == ROUTINE)
NODE_LEASES = "/registry/leases/kube-node-lease/"
LEASE_MESSAGE = "Then nothing happens until the grace period ends."


class Timer(NamedTuple):
    """`owner`: an address, or "" for the lease of a node. `kind`: one of the three above. `about`: a
    reference of the projection. `waits_on`: the machine or process whose sign the timer waits for, or "".
    `is_touched`: whether a fault affects that machine or process."""

    key: str
    owner: str
    what: str
    kind: str
    about: str
    due: Instant
    since: Instant
    then: str
    because: Causes
    waits_on: str
    is_touched: bool


def list_timers(cluster: Cluster) -> list[Timer]:
    """Return all running timers of all processes, and the leases."""
    world = cluster.world
    timers = [
        describe_timer(component, name, armed)
        for machine in world.machines.values()
        for component in machine.components.values()
        for name, armed in component.armed.items()
    ]
    scope = Scope(cluster.spec.shown_system_pods)
    return [*filter_by_scope(scope, timers), *node_lease_timers(cluster), *leader_lease_timers(cluster)]


def filter_by_scope(scope: Scope, timers: list[Timer]) -> list[Timer]:
    """Return the timers that are not only about things that are left out."""

    def is_omitted(timer: Timer) -> bool:
        table, _, key = timer.about.partition("/")
        if table == "components":  # the name of a queue's timer ends with the key of its object
            return scope.omits_process(key) or scope.omits_object(timer.key.rpartition(" ")[2])
        return scope.omits_object(key) or scope.omits_node(key)

    return [timer for timer in timers if not is_omitted(timer)]


class TimerWatcher:
    """Finds the timers that are not just periodic, again and again. Which components can have any, and
    whether a fault affects anything, is computed only after a change of state."""

    def __init__(self, cluster: Cluster) -> None:
        self.cluster = cluster
        self.newest_state_change = -1
        self.components: list[Component] = []
        self.armed: list[dict[str, ArmedTimer]] = []  # of each component
        self.counted = PERIODIC
        self.scope = Scope(cluster.spec.shown_system_pods)
        self.omitted: list[bool] = []  # of each component

    def collect(self) -> tuple[list[Timer], int]:
        """Return the timers of `list_timers` that people wait for or that a fault affects, and the number of
        all timers. Nine of ten are only counted."""
        world = self.cluster.world
        if world.newest_state_change != self.newest_state_change:
            self.newest_state_change = world.newest_state_change
            self.components = [
                component for machine in world.machines.values() for component in machine.components.values()
            ]
            self.armed = [component.armed for component in self.components]
            self.omitted = [self.scope.omits_process(component.address) for component in self.components]
            self.counted = PERIODIC - AWAITING if is_anything_down(world) else PERIODIC
        timers, count, counted = [], 0, self.counted
        down: dict[str, bool] = {}
        for index, armed in enumerate(self.armed):
            component, is_shown = self.components[index], not self.omitted[index]
            for name in armed:
                if name in counted or (name in PERIODIC and not is_touched(component, name, down)):
                    count += is_shown
                elif name not in PERIODIC and is_routine(component, name):
                    count += is_shown and not self.scope.omits_object(name.rpartition(" ")[2])
                else:
                    timers.append(describe_timer(component, name, armed[name]))
        timers = [
            *filter_by_scope(self.scope, timers),
            *node_lease_timers(self.cluster),
            *leader_lease_timers(self.cluster),
        ]
        return timers, count + len(timers)


def is_routine(component: Component, name: str) -> bool:
    """Whether a timer with that name is periodic. Must agree with `describe_timer`."""
    label = LABELS.get(name) or LABELS.get(name.partition(":")[0])
    if label is not None:
        return label[1] == ROUTINE
    if name.startswith("queue: "):
        return not count_failures(component, name)
    return name.startswith("check ")


def is_touched(component: Component, name: str, down: dict[str, bool]) -> bool:
    """Whether a fault affects what the timer waits for. `down` caches the results."""
    names = (awaited_target(component, name), component.machine.name if name in OVER_A_CONNECTION else "")
    for target in names:
        if target not in down:
            down[target] = is_affected(component.world, target)
    return down[names[0]] or down[names[1]]


def describe_timer(component: Component, name: str, armed: ArmedTimer) -> Timer:
    """Convert one timer of a component."""
    world, address = component.world, component.address
    label = LABELS.get(name) or LABELS.get(name.partition(":")[0])
    about, waits_on = f"components/{address}", ""
    if label is not None:
        what, kind = label
        waits_on = awaited_target(component, name)
    elif name.startswith("silence of "):
        node = name.removeprefix("silence of ")
        what, kind, about, waits_on = f"Grace period for {node}", WATCH, f"nodes/{node}", node
    elif name.startswith("eviction of "):
        pod = name.removeprefix("eviction of ")
        what, kind, about = f"{pod}: tolerates the taint of its node", WAIT, f"pods/{pod}"
    elif name.startswith("queue: "):
        what, kind = describe_queue_timer(component, name)
    else:
        what, kind, about = describe_pod_timer(component, name, armed.argument)
    if name in OVER_A_CONNECTION and not is_affected(world, waits_on):
        waits_on = component.machine.name if is_affected(world, component.machine.name) else waits_on
    touched = is_affected(world, waits_on)
    return Timer(
        key=f"{address} {name}",
        owner=address,
        what=what,
        kind=kind,
        about=about,
        due=armed.due,
        since=armed.since,
        then=armed.then,
        because=armed.because,
        waits_on=waits_on,
        is_touched=touched,
    )


def awaited_target(component: Component, name: str) -> str:
    """Return the machine or process whose sign a timer with that name waits for, or ""."""
    if name not in AWAITING:
        return ""
    if name == "election":
        return cast(EtcdMember, component).state.leader or ""
    return server_of(component)


def describe_queue_timer(component: Component, name: str) -> tuple[str, str]:
    """Describe a timer of a controller's queue: a back-off after a failure, or another check."""
    controller, _, key = name.removeprefix("queue: ").partition(" ")
    if count_failures(component, name):
        return f"{controller} controller: back-off for {key}", WAIT
    return f"{controller} controller: looks at {key} again", ROUTINE


def count_failures(component: Component, name: str) -> int:
    """Return how often a key in a controller's queue has failed in a row."""
    controller, _, key = name.removeprefix("queue: ").partition(" ")
    runner = cast(ControllerManager, component).runners.get(controller)
    return 0 if runner is None else runner.queue.failures.get(key, 0)


def describe_pod_timer(component: Component, name: str, argument: Any) -> tuple[str, str, str]:
    """Describe a timer whose name contains a pod: its key for the scheduler, its uid for a kubelet or a
    machine."""
    head, _, tail = name.partition(": ")
    if head == "back-off":
        return f"back-off for {tail}", WAIT, f"pods/{tail}"
    if head.startswith("check "):
        return f"next check of {head.removeprefix('check ')}", ROUTINE, f"components/{component.address}"
    workers = getattr(component, "pods", None)
    if workers is not None:
        uid, _, _ = head.partition(" ")
        worker = workers.workers.get(uid)
        if worker is not None:
            return f"{worker.key}: {tail}", WAIT, f"pods/{worker.key}"
    sandboxes = getattr(component, "sandboxes", None)
    if sandboxes is not None and argument[0] in sandboxes:
        pod = sandboxes[argument[0]].pod
        return f"{pod}: grace period", WAIT, f"pods/{pod}"
    return name, WAIT, f"components/{component.address}"


def server_of(component: Component) -> str:
    """Return the address of the API server that a client uses, or used last."""
    client = getattr(component, "client", None)
    return "" if client is None else client.server or client.previous_server


def is_anything_down(world: World) -> bool:
    """Whether `is_affected` can be true for anything."""
    if world.links.cuts:
        return True
    for machine in world.machines.values():
        if not machine.power or not machine.programs.keys() <= machine.components.keys():
            return True
        for component in machine.components.values():
            if component.alive != RUNNING:
                return True
    return False


def is_affected(world: World, name: str) -> bool:
    """Whether a fault affects a machine, or a process by its address: the machine, its kubelet or the process
    is down."""
    machine_name, _, process = name.partition("/")
    machine = world.machines.get(machine_name)
    if machine is None:
        return False
    if not process and "kubelet" in machine.programs:
        process = "kubelet"
    return world.is_down(machine_name) or bool(process) and world.is_down(f"{machine_name}/{process}")


def node_lease_timers(cluster: Cluster) -> list[Timer]:
    """Return the Lease of each node, from the etcd member that has applied the most."""
    view = ClusterView(cluster)
    store = view.store()
    if store is None:
        return []
    timers = []
    for key in store.keys_between(NODE_LEASES, NODE_LEASES + "~"):
        spec = store.live[key].value["spec"]
        node, duration = key.removeprefix(NODE_LEASES), seconds(spec.get("leaseDurationSeconds") or 40)
        renewed = instant_of(spec.get("renewTime"))
        if renewed is not None and not view.scope.omits_node(node):
            if node in cluster.world.machines:
                renewed = min(renewed - cluster.world.machines[node].clock_skew, cluster.now)
            touched = is_affected(cluster.world, node)
            timers.append(
                Timer(
                    f"lease/{node}",
                    "",
                    f"Lease of {node}",
                    WATCH,
                    f"nodes/{node}",
                    renewed + duration,
                    renewed,
                    LEASE_MESSAGE,
                    (),
                    node,
                    touched,
                )
            )
    return timers


def leader_lease_timers(cluster: Cluster) -> list[Timer]:
    """Return when each waiting process may take a Lease that its holder no longer renews, by what the process
    itself has seen. A restarted holder has a new identity and waits, too."""
    timers = []
    for name in ("scheduler", "controller-manager"):
        for component in ClusterView(cluster).processes(name):
            election = component.election
            if election.leads or election.record is None or is_renewed(cluster.world, election.record):
                continue
            timers.append(
                Timer(
                    f"{component.address} leader lease",
                    component.address,
                    "old lease",
                    ROUTINE,
                    f"components/{component.address}",
                    election.record_changed + election.lease_validity,
                    election.record_changed,
                    f"Then it may take the lease {election.lease}: "
                    f"nobody has renewed it for {election.lease_validity // 1_000_000} s.",
                    (),
                    holder_address(election.record),
                    True,
                )
            )
    return timers


def is_renewed(world: World, lease: Document) -> bool:
    """Whether the holder of a leader's Lease is there to renew it, or nobody holds it."""
    process = cast("Candidate | None", holder_of(world, lease))
    is_leading = process is not None and process.election.leads and not is_affected(world, process.address)
    return is_leading or not Lease.holder.of(lease)
