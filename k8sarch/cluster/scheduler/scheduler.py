"""The kube-scheduler process. While it is the leader, it takes pods from the queue, chooses a node for each,
and binds them. For a pod that fits nowhere, it may delete pods of lower priority.

Pods are scheduled one at a time. The snapshot of the nodes already includes earlier decisions, so bindings
can run in parallel. The scheduler writes only bindings (pods/binding), conditions of pods, and events.

Source: pkg/scheduler/schedule_one.go, eventhandlers.go (v1.34).

Simplified: a scheduler starts to watch the cluster only when it becomes the leader. Each decision takes one
millisecond. A pod with so many rules that its decision is too slow to simulate stays Pending, and says so.
"""

from typing import NamedTuple

from ..api.conditions import find_condition, with_condition
from ..api.document import Document, get, key_of, replaced, split_key
from ..api.errors import shortened
from ..api.pod_state import is_finished
from ..api.times import timestamp
from ..api.volumes import claim_names
from ..client.client import Client, Reply
from ..client.event_recorder import EventRecorder
from ..client.informer import Event, Informer
from ..client.leader_election import ElectionSettings, LeaderElection
from ..kernel.clock import minutes, ms, seconds
from ..kernel.component import Component
from ..kernel.cost import EVENT_COST_MAX, TooExpensive, budget, meter
from ..kernel.journal import Causes, merge
from ..kernel.machine import Machine
from .facts import BindingFailed, PodScheduledTo, PodsPreempted, PodUnschedulable
from .framework import Choice, Cycle, Framework, NoFit, Verdict
from .plugins import PLUGINS
from .plugins.dynamic_resources import DEVICE_CLAIMS, DEVICE_CLASSES, device_claims
from .preemption import WAITING, find_candidate
from .queue import QueuedPod, SchedulingQueue
from .snapshot import NodeInfo, PodInfo, Snapshot
from .volumes import (
    CLAIMS,
    CLASSES,
    CSI_CAPACITIES,
    CSI_DRIVERS,
    CSI_NODES,
    VOLUMES,
    Decision,
    Volumes,
    is_bound,
)

LEASE = "kube-scheduler"
NAME = "default-scheduler"
# roughly the time of one decision of the upstream scheduler in a small cluster
CYCLE_TIME = ms(1)
FLUSH_PERIOD = seconds(30)
TOO_EXPENSIVE = "Finding a node for this pod takes too long to simulate."
REASONS_MAX = 500  # characters that are recorded for each node
HINTS_COST_MAX = 10_000  # for one event; the pods that are left are retried without a hint
THEN_FLUSH = "Then pods that were unschedulable for five minutes are tried again."
WATCHED = ("nodes", "pods", "services", "replicasets")
BUDGETS = "poddisruptionbudgets"
VOLUMES_TIMEOUT = minutes(10)  # bindTimeoutSeconds of the plugin VolumeBinding


class AssumedPod(NamedTuple):
    """A pod whose node is chosen."""

    pod: PodInfo
    queued: QueuedPod
    node: str
    because: Causes


class Scheduler(Component):
    """One scheduler process. Only the holder of the Lease schedules pods."""

    health_checks = {
        "/healthz": ("leaderElection",),
        "/livez": ("ping",),
        "/readyz": ("leaderElection", "shutdown", "sched-handler-sync"),
    }

    def __init__(self, machine: Machine, name: str, election: ElectionSettings | None = None) -> None:
        super().__init__(machine, name)
        self.client = Client(self, "system:kube-scheduler")
        self.election = LeaderElection(self.client, LEASE, self.start_leading, election, releases=True)
        self.framework = Framework(tuple(plugin() for plugin in PLUGINS), self.rng)
        self.retry_on = {plugin.name: plugin.retry_on for plugin in self.framework.filters}
        self.events = EventRecorder(self.client, NAME, instance=f"{NAME}-{machine.name}")
        self.informers: dict[str, Informer] = {}
        self.snapshot = Snapshot()
        self.volumes = Volumes(self.informers)
        # pods whose claims must be bound before they are bound to their node
        self.waiting_for_claims: dict[str, AssumedPod] = {}
        self.queue = SchedulingQueue()
        # pods for which others were deleted, and the nodes where this makes room
        self.nominated: dict[str, tuple[PodInfo, str]] = {}
        self.unschedulable: dict[str, PodInfo] = {}  # the unschedulable pods, for the queueing hints
        self.gated: dict[str, bool] = {}  # pods that enter the queue when their ResourceClaims exist
        self.is_busy = False  # whether a scheduling cycle is planned or running
        self.is_manual = False  # a learner chooses the nodes; see roles/
        self.elected_by: tuple[int, ...] = ()  # the change that made this process the leader

    def start(self) -> None:
        self.client.start()
        self.election.start()

    def terminate(self) -> None:
        """Release the Lease (ReleaseOnCancel in cmd/kube-scheduler/app/options/options.go)."""
        self.election.release()

    def receive(self, message: object, sender: str) -> None:
        is_handled = self.client.handle(message, sender)
        assert is_handled, f"{self.address} cannot be sent {message!r}"

    def failed_checks(self) -> tuple[str, ...]:
        """A scheduler is ready when it has read the cluster, which a real standby does, too."""
        has_read = self.election.leads or self.election.record is not None
        return () if has_read else ("sched-handler-sync",)

    # Leading

    def start_leading(self) -> None:
        """Start to lead: create the informers."""
        self.elected_by = self.world.because
        handlers = {"nodes": self.on_node_event, "pods": self.on_pod_event}
        for resource in WATCHED:
            self.informers[resource] = Informer(
                self.client, resource, then=handlers.get(resource), then_synced=self.on_synced
            )
        claims = self.informers[CLAIMS] = Informer(
            self.client,
            CLAIMS,
            then=self.on_claim_event,
            then_synced=self.on_synced,
            woken_by=self.informers["nodes"],
        )
        for resource, handler in ((VOLUMES, self.on_volume_event), (CLASSES, self.on_class_event)):
            self.informers[resource] = Informer(
                self.client, resource, then=handler, then_synced=self.on_synced, begins_with=claims
            )
        self.volumes = Volumes(self.informers)
        rare_kinds = {
            BUDGETS: None,
            **dict.fromkeys((CSI_NODES, CSI_DRIVERS, CSI_CAPACITIES), self.on_class_event),
            **dict.fromkeys((DEVICE_CLAIMS, DEVICE_CLASSES), self.on_device_event),
        }
        for resource, then in rare_kinds.items():
            self.informers[resource] = Informer(
                self.client, resource, then=then, then_synced=self.on_synced, woken_by=self.informers["nodes"]
            )

    def watch_namespaces_for(self, pod: PodInfo) -> None:
        """Start to watch the namespaces when the first pod selects them by their labels."""
        if pod.terms is not None and pod.terms.need_namespaces and "namespaces" not in self.informers:
            self.informers["namespaces"] = Informer(self.client, "namespaces", then_synced=self.on_synced)

    def on_synced(self, informer: Informer) -> None:
        """Called when an informer has its first complete list. Scheduling starts with the last of them."""
        self.start_cycle()

    def is_ready(self) -> bool:
        """Return whether this process leads and all its informers have synced."""
        return bool(self.informers) and all(informer.synced for informer in self.informers.values())

    # Informer events

    def on_node_event(self, event: Event) -> None:
        """Update the snapshot, and retry pods that the change may help."""
        self.snapshot.update(event.key, event.new)
        node = self.snapshot.nodes.get(event.key)
        if event.new is None:
            self.retry_pods("node left", event.because)
        elif event.old is None:
            self.retry_pods("node added", event.because)
        else:
            old, new = event.old, event.new
            if old.get("spec") != new.get("spec"):
                self.retry_pods("node taints changed", event.because, node)
            if old["metadata"].get("labels") != new["metadata"].get("labels"):
                self.retry_pods("node labels changed", event.because, node)
            if get(old, "status.allocatable") != get(new, "status.allocatable"):
                self.retry_pods("node room changed", event.because, node)

    def on_pod_event(self, event: Event) -> None:
        """Count a pod that has a node on that node; queue the others."""
        pod = event.new
        was_gated = self.gated.pop(event.key, False)
        if pod is None or pod["spec"].get("nodeName"):
            self.unschedulable.pop(event.key, None)
        if pod is None or is_finished(pod):
            self.queue.remove(event.key)
            self.waiting_for_claims.pop(event.key, None)
            placed = self.snapshot.find(event.key)
            if self.snapshot.remove(event.key):
                self.retry_pods("pod left", event.because, placed)
        elif pod["spec"].get("nodeName"):
            self.queue.remove(event.key)
            self.on_bound_pod_event(event.key, pod, event)
        elif self.is_responsible_for(pod) and (
            event.old is None or was_gated or differs_for_scheduling(event.old, pod)
        ):
            if event.old is None or not self.stays_refused(event.old, pod):
                self.enqueue(pod, event.because)
        elif pod["metadata"].get("deletionTimestamp"):
            self.queue.remove(event.key)

    def enqueue(self, pod: Document, because: Causes) -> None:
        """Add a pod to the queue, unless it must wait for its ResourceClaims."""
        key, spec = key_of(pod), pod["spec"]
        if spec.get("resourceClaims") and device_claims(pod, self.informers[DEVICE_CLAIMS].cache) is None:
            self.gated[key] = True
            return
        if spec.get("affinity"):
            self.watch_namespaces_for(PodInfo(pod))
        if key not in self.nominated and (node := get(pod, "status.nominatedNodeName")):
            self.nominated[key] = PodInfo(pod), node  # by an earlier leader
        self.queue.add(key, pod["metadata"]["uid"], spec.get("priority") or 0, self.world.now, because)
        self.start_cycle()

    def stays_refused(self, old: Document, new: Document) -> bool:
        """Return whether an unschedulable pod changed only in ways that do not matter to the plugins that
        refused it."""
        key = key_of(new)
        if self.queue.states.get(key) != "unschedulable" or old["metadata"]["uid"] != new["metadata"]["uid"]:
            return False
        before, after = self.unschedulable[key], PodInfo(new)
        self.unschedulable[key] = after
        is_equivalent_to = {  # the event to which a change of the pod amounts
            "node taints changed": before.tolerations != after.tolerations,
            "node room changed": before.requests != after.requests,
            "pod labels changed": before.labels != after.labels,
        }
        plugins = self.queue.pods[key].refused_by
        return not any(is_equivalent_to.get(event) for plugin in plugins for event in self.retry_on[plugin])

    def on_device_event(self, event: Event) -> None:
        """Retry the pods that wait for a ResourceClaim or a DeviceClass."""
        gated, self.gated = self.gated, {}
        for key in gated:
            self.enqueue(self.informers["pods"].cache[key], event.because)
        self.retry_pods("devices changed", event.because)

    def on_claim_event(self, event: Event) -> None:
        """Bind the pods whose claims are now all bound, and retry others."""
        for assumed in list(self.waiting_for_claims.values()):
            self.bind_if_claims_are_bound(assumed)
        self.retry_pods("claim changed", event.because)

    def on_volume_event(self, event: Event) -> None:
        """Retry the pods that can now get a volume."""
        if event.new is None or get(event.new, "spec.claimRef"):
            self.volumes.chosen.pop(event.key, None)
        self.retry_pods("volume changed", event.because)

    def on_class_event(self, event: Event) -> None:
        """Retry the pods that a StorageClass, or what its driver reports, may help."""
        self.retry_pods("class changed", event.because)

    def on_bound_pod_event(self, key: str, pod: Document, event: Event) -> None:
        """Handle a new or changed pod that has a node."""
        snapshot, node = self.snapshot, pod["spec"]["nodeName"]
        is_new = snapshot.placed.get(key) != node or key in snapshot.assumed
        if not is_new and event.old is not None and not differs_for_scheduling(event.old, pod):
            snapshot.nodes[node].pods[key].document = pod  # only the status changed
            return
        before, placed = snapshot.find(key), PodInfo(pod)
        self.watch_namespaces_for(placed)
        snapshot.place(placed, node)
        self.retry_pods("pod came" if is_new else "pod labels changed", event.because, placed)
        if before is not None and before.labels != placed.labels:
            self.retry_pods("pod labels changed", event.because, before)
        if before is not None and before.requests != placed.requests:
            self.retry_pods("pod left", event.because, before)  # it was resized

    def is_responsible_for(self, pod: Document) -> bool:
        """Return whether this scheduler is responsible for finding a node for the pod."""
        spec = pod["spec"]
        return (
            spec.get("schedulerName", NAME) == NAME
            and not spec.get("schedulingGates")
            and not pod["metadata"].get("deletionTimestamp")
            and pod["metadata"].get("uid") is not None
            and self.snapshot.placed.get(key_of(pod)) is None
        )

    def retry_pods(self, event: str, because: Causes, changed: NodeInfo | PodInfo | None = None) -> None:
        """Retry the pods that `event` may have made schedulable. `changed`: its node or pod."""
        if not self.queue.states:
            return
        cycle, limit = self.new_cycle(), meter.spent + HINTS_COST_MAX

        def may_help(key: str, plugin: str) -> bool:
            if changed is None or key not in self.unschedulable or meter.spent > limit:
                return True
            try:
                with budget(HINTS_COST_MAX):
                    return self.framework.may_help(plugin, self.unschedulable[key], changed, cycle)
            except TooExpensive:
                return True

        if self.queue.retry_pods(event, self.retry_on, self.world.now, because, may_help):
            self.start_cycle()

    def new_cycle(self) -> Cycle:
        services, replica_sets = self.volumes.cached("services"), self.volumes.cached("replicasets")
        return Cycle(self.snapshot, self.snapshot.known_nodes(), services, replica_sets, self.volumes)

    # Scheduling one pod

    def start_cycle(self) -> None:
        """Start the next scheduling cycle, unless one is planned or nothing is queued."""
        if not self.is_busy and not self.is_manual and self.queue.states and self.is_ready():
            self.is_busy = True
            self.after(CYCLE_TIME, self.schedule_one, None, ())

    def schedule_one(self, _: None) -> None:
        """Schedule the next pod of the queue."""
        self.is_busy = False
        queued = self.queue.pop() if self.is_ready() else None
        if queued is None:
            return
        document = self.informers["pods"].cache.get(queued.key)
        if document is not None and document["metadata"]["uid"] == queued.uid:
            pod = PodInfo(document)
            cycle = self.new_cycle()
            reserved = self.reserve_nominated(pod) if self.nominated else []
            placements = self.find_placements(pod)
            nominated = placements[0] if placements else self.nominated.get(pod.key, (pod, ""))[1]
            try:
                with budget(EVENT_COST_MAX):
                    outcome = self.framework.choose(pod, cycle, nominated)
            except TooExpensive:
                outcome = NoFit(TOO_EXPENSIVE, ())
            preemption_message = (
                "" if isinstance(outcome, Choice) else self.preempt(pod, queued, outcome, cycle)
            )
            for key in reserved:
                self.snapshot.remove(key)
            if isinstance(outcome, Choice):
                self.nominated.pop(pod.key, None)
                self.assume(pod, queued, outcome, cycle.prepared.get("claims", []))
            else:
                self.mark_unschedulable(pod, queued, outcome, preemption_message)
        self.start_cycle()

    def find_placements(self, pod: PodInfo) -> list[str]:
        """Return the nodes on which the pod, or the other first pods of its workload, ran before an import.
        They count as nominated."""
        placements = self.world.placements
        if not placements:
            return []
        metadata = pod.document["metadata"]
        suffix = get(metadata, ("labels", "pod-template-hash"), "")
        workload = metadata.get("generateName", "").removesuffix("-").removesuffix(f"-{suffix}")
        return placements.get(pod.key) or placements.get(f"{metadata['namespace']}/{workload}", [])

    def assume(self, pod: PodInfo, queued: QueuedPod, choice: Choice, claims: list[Document]) -> None:
        """Count the pod on its node, and bind it when its claims are bound."""
        # A pod that is older than the election was waiting for a leader, so that is a cause as well.
        active_since = max(self.elected_by, self.changed_since(0, self.address))  # or it was resumed
        wait_causes = active_since if active_since > queued.because[:1] else ()
        refusals = summarize_verdicts(choice.verdicts)
        placements = self.find_placements(pod)
        is_placed = choice.node in placements
        if placements:
            placements.remove(choice.node if is_placed else placements[0])
        fact = PodScheduledTo(
            pod.key, choice.node, choice.table, refusals, self.address, queued.attempts, is_placed
        )
        number = self.record(fact, merge(queued.because, wait_causes))
        decisions = self.volumes.decide(claims, self.snapshot.nodes[choice.node]) if claims else None
        self.snapshot.place(pod, choice.node, is_assumed=True)
        assumed = AssumedPod(pod, queued, choice.node, (number,))
        if decisions:
            self.bind_claims(assumed, decisions)
        else:
            self.bind(assumed)

    def bind_claims(self, assumed: AssumedPod, decisions: list[Decision]) -> None:
        """Reserve volumes for the claims of a pod, or request their provisioning on its node."""
        self.waiting_for_claims[assumed.pod.key] = assumed
        for decision in decisions:
            resource, document, changes = self.volumes.changes(decision, assumed.node)
            self.client.patch(
                resource,
                document["metadata"]["name"],
                document["metadata"].get("namespace"),
                changes,
                then=self.on_claim_reply,
                argument=assumed,
                because=assumed.because,
            )
        self.arm(
            f"volumes: {assumed.pod.key}",
            VOLUMES_TIMEOUT,
            self.on_volumes_timeout,
            assumed,
            assumed.because,
            f"Then it stops waiting for the volumes of {assumed.pod.key}.",
        )

    def on_claim_reply(self, reply: Reply, assumed: AssumedPod) -> None:
        """Handle the reply to a decision about a claim."""
        if not reply.ok and self.waiting_for_claims.pop(assumed.pod.key, None) is not None:
            self.disarm(f"volumes: {assumed.pod.key}")
            self.volumes.forget(assumed.pod)
            self.fail_binding(assumed, reply.message or reply.reason)

    def on_volumes_timeout(self, assumed: AssumedPod) -> None:
        """Give up on a pod whose claims were not bound in time."""
        if self.waiting_for_claims.pop(assumed.pod.key, None) is not None:
            self.volumes.forget(assumed.pod)
            self.fail_binding(assumed, "binding volumes: context deadline exceeded")

    def bind_if_claims_are_bound(self, assumed: AssumedPod) -> None:
        """Bind a pod if all its claims are bound."""
        claims = self.volumes.cached(CLAIMS)
        keys = [f"{assumed.pod.namespace}/{name}" for name in claim_names(assumed.pod.document)]
        if all(key in claims and is_bound(claims[key]) for key in keys):
            del self.waiting_for_claims[assumed.pod.key]
            self.disarm(f"volumes: {assumed.pod.key}")
            self.bind(assumed)

    def bind(self, assumed: AssumedPod) -> None:
        """Send the binding of a pod to the API server."""
        pod = assumed.pod
        namespace, name = split_key(pod.key)
        binding = {
            "apiVersion": "v1",
            "kind": "Binding",
            "metadata": {"name": name, "namespace": namespace, "uid": pod.uid},
            "target": {"apiVersion": "v1", "kind": "Node", "name": assumed.node},
        }
        self.client.create(
            "pods",
            binding,
            namespace,
            name,
            "binding",
            then=self.on_binding_reply,
            argument=assumed,
            because=assumed.because,
        )

    def on_binding_reply(self, reply: Reply, assumed: AssumedPod) -> None:
        """Handle the reply to a binding."""
        pod, _, node, because = assumed
        if reply.ok:
            self.events.record(
                with_kind(pod.document),
                "Normal",
                "Scheduled",
                f"Successfully assigned {pod.key} to {node}",
                merge(reply.because, because),
            )
        else:
            self.fail_binding(assumed, reply.message or reply.reason)

    def fail_binding(self, assumed: AssumedPod, why: str) -> None:
        """Remove a pod from its node, and schedule it again after a back-off."""
        pod, queued, node, because = assumed
        if pod.key not in self.snapshot.assumed:
            # meanwhile the informer saw the binding or the deletion of the pod
            return
        number = self.record(BindingFailed(pod.key, node, why), because)
        self.snapshot.remove(pod.key)
        self.retry_pods("pod left", (number,))
        current = self.informers["pods"].cache.get(pod.key)
        metadata = {} if current is None else current["metadata"]
        if metadata.get("uid") != pod.uid or metadata.get("deletionTimestamp"):
            return
        delay = self.queue.add_failed(
            queued._replace(because=merge(queued.because, (number,))), self.world.now
        )
        then = f"Then it tries again to place {pod.key}."
        self.arm(f"back-off: {pod.key}", delay, self.end_back_off, pod.key, because=(number,), then=then)

    def end_back_off(self, key: str) -> None:
        """End the back-off after a failed binding."""
        if self.queue.recover(key):
            self.start_cycle()

    def reserve_nominated(self, pod: PodInfo) -> list[str]:
        """Count nominated pods on their nodes, so that `pod` does not take their room, except those of lower
        priority. Returns their keys."""
        reserved = []
        for key, (other, node) in list(self.nominated.items()):
            if key not in self.informers["pods"].cache or key in self.snapshot.placed:
                del self.nominated[key]
            elif key != pod.key and other.priority >= pod.priority and node in self.snapshot.nodes:
                self.snapshot.forget_counts()
                self.snapshot.place(other, node)
                reserved.append(key)
        return reserved

    def preempt(self, pod: PodInfo, queued: QueuedPod, outcome: NoFit, cycle: Cycle) -> str:
        """Delete pods of lower priority if this makes room for `pod`. Otherwise return the reason, which is
        added to the message of the unschedulable pod."""
        if not outcome.verdicts:
            return ""
        pods = self.informers["pods"].cache
        if pod.key in self.nominated:
            node = self.snapshot.nodes.get(self.nominated[pod.key][1])
            neighbours = node.pods.values() if node is not None else ()
            if any(other.is_terminating and other.priority < pod.priority for other in neighbours):
                return f" preemption: {WAITING}"
            del self.nominated[pod.key]
        budgets = list(self.informers[BUDGETS].cache.values())
        candidate = find_candidate(self.framework, pod, cycle, outcome.verdicts, budgets)
        if isinstance(candidate, str):
            return f" preemption: {candidate}"
        self.nominated[pod.key] = pod, candidate.node
        victims = tuple(victim.key for victim in candidate.victims)
        number = self.record(PodsPreempted(pod.key, candidate.node, victims), queued.because)
        for key in victims:
            if key in pods:
                self.evict(pods[key], f"Preempted by pod {pod.uid} on node {candidate.node}", number)
        return ""

    def evict(self, victim: Document, why: str, cause: int) -> None:
        """Delete a pod to make room."""
        namespace, name = split_key(key_of(victim))
        condition = {
            "type": "DisruptionTarget",
            "status": "True",
            "reason": "PreemptionByScheduler",
            "observedGeneration": victim["metadata"].get("generation", 1),
            "message": f"{NAME}: preempting to accommodate a higher priority pod",
            "lastProbeTime": None,
            "lastTransitionTime": timestamp(self.clock),
        }
        changes = {"status": {"conditions": with_condition(victim, condition)}}
        self.client.patch("pods", name, namespace, changes, "status", because=(cause,))
        options = {"preconditions": {"uid": victim["metadata"]["uid"]}}
        self.client.delete("pods", name, namespace, options, because=(cause,))
        self.events.record(with_kind(victim), "Normal", "Preempted", why, (cause,))

    def mark_unschedulable(
        self, pod: PodInfo, queued: QueuedPod, outcome: NoFit, preemption_message: str
    ) -> None:
        """Put an unschedulable pod back into the queue and write the reason into its status.

        `preemption_message`: the message of preemption, if it is not possible.
        """
        message = outcome.message + preemption_message
        _, nominated = self.nominated.get(pod.key, (pod, None))
        plugins = tuple(dict.fromkeys(verdict.plugin for verdict in outcome.verdicts)) or tuple(self.retry_on)
        self.unschedulable[pod.key] = pod
        self.queue.add_unschedulable(queued, plugins, self.world.now)
        if self.due("scheduler: flush") is None:
            self.arm("scheduler: flush", FLUSH_PERIOD, self.flush, then=THEN_FLUSH)
        current = find_condition(pod.document, "PodScheduled") or {}
        generation = get(pod.document, "metadata.generation")
        was_unschedulable = current.get("status") == "False"
        if (
            was_unschedulable
            and (current.get("message"), current.get("observedGeneration")) == (message, generation)
            and nominated == pod.document["status"].get("nominatedNodeName")
        ):
            return
        refusals = summarize_verdicts(outcome.verdicts)
        fact = PodUnschedulable(pod.key, outcome.message, refusals, self.address, queued.attempts)
        number = self.record(fact, queued.because)
        self.events.record(with_kind(pod.document), "Warning", "FailedScheduling", message, (number,))
        now = timestamp(self.clock)
        condition = {
            "type": "PodScheduled",
            "status": "False",
            "reason": "Unschedulable",
            "observedGeneration": generation,
            "message": message,
            "lastProbeTime": None,
            "lastTransitionTime": current.get("lastTransitionTime", now) if was_unschedulable else now,
        }
        changes: Document = {"conditions": with_condition(pod.document, condition)}
        if nominated != pod.document["status"].get("nominatedNodeName"):
            changes["nominatedNodeName"] = nominated
        namespace, name = split_key(pod.key)
        self.client.patch("pods", name, namespace, {"status": changes}, "status", because=(number,))

    def flush(self, _: None) -> None:
        """Retry the pods that have been unschedulable for five minutes."""
        if self.queue.flush(self.world.now):
            self.start_cycle()
        if self.queue.has_unschedulable():
            self.arm("scheduler: flush", FLUSH_PERIOD, self.flush, then=THEN_FLUSH)


def summarize_verdicts(verdicts: tuple[Verdict, ...]) -> tuple[tuple[str, str, str], ...]:
    """Return (node, plugin, reasons) for each verdict, as the facts store them."""
    return tuple(
        (verdict.node, verdict.plugin, shortened(", ".join(verdict.reasons), REASONS_MAX))
        for verdict in verdicts
    )


def differs_for_scheduling(old: Document, new: Document) -> bool:
    """Return whether two versions of a pod differ in a field that the scheduler reads."""
    if old["metadata"]["uid"] != new["metadata"]["uid"]:
        return True
    if old["metadata"].get("deletionTimestamp") != new["metadata"].get("deletionTimestamp"):
        return True
    return (old["spec"] is not new["spec"] and old["spec"] != new["spec"]) or (
        old["metadata"].get("labels") != new["metadata"].get("labels")
    )


def with_kind(pod: Document) -> Document:
    """Return the pod with apiVersion and kind, which items of a list lack and events need."""
    return pod if "kind" in pod else replaced({**pod, "apiVersion": "v1"}, "kind", "Pod")
