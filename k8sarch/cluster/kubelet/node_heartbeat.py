"""Registers the node, renews its Lease, and writes its status.

The pods of the node do not depend on any of this: they continue to run while the API server is unreachable.

Source: component-helpers apimachinery/lease/controller.go: renewal every 10 s with up to five attempts, and
five more after reading the Lease again. Reading is retried with a back-off from 100 ms to 7 s.
pkg/kubelet/kubelet_node_status.go: the status is checked every 10 s, with 4 % jitter, and written if it
changed or after 5 min. After a change or a restart, the next interval is 2.5 to 7.5 min instead
(delayAfterNodeStatusChange).
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from ..api.document import Document, get, merged
from ..api.schema import RELEASE
from ..client.client import Reply
from ..client.informer import Event
from ..kernel.clock import Duration, Instant, ms, seconds
from ..kernel.journal import Causes, merge
from ..kernel.rng import Rng
from .facts import NodeReadinessReported, NodeRegistered
from .node_status import (
    RUNTIME_VERSION,
    UNKNOWN_RUNTIME,
    conditions_of,
    extended_changes,
    lease_document,
    micro_timestamp,
    node_document,
    owned_by,
    readiness,
    transitions,
)

if TYPE_CHECKING:
    from .kubelet import Kubelet


LEASE_PERIOD = seconds(10)
TRIES_MAX = 5
BACK_OFF_FIRST = ms(100)
BACK_OFF_MAX = seconds(7)
LEASES = "kube-node-lease"


class NodeHeartbeat:
    """The part of the kubelet that maintains the Node and its Lease."""

    def __init__(self, kubelet: Kubelet) -> None:
        self.kubelet = kubelet
        self.name: str = kubelet.machine.name
        invocation = kubelet.machine.invocations.get(kubelet.name)
        self.version = invocation.version if invocation else RELEASE
        self.because: Causes = ()  # the causes of this kubelet's start
        self.node: Document | None = None  # the newest known version
        self.verdict: tuple[str, str, str] | None = None  # the last recorded readiness
        self.verdict_because: Causes = ()
        self.reported: Instant | None = None  # when the status was last written successfully
        self.report_period = kubelet.settings.report_period
        self.rng = Rng(kubelet.world.seed, f"{kubelet.address} reports")
        self.is_reporting = False
        self.written = 0  # the change that last wrote the status
        self.has_failed_write = False  # whether a write has failed since then
        self.status_tries = 0
        self.registration_delay: Duration = BACK_OFF_FIRST
        self.lease: Document | None = None
        self.lease_tries = 0
        self.lease_delay: Duration = BACK_OFF_FIRST

    def start(self) -> None:
        """Register the node and start to renew the Lease."""
        if self.kubelet.settings.other_name:
            self.register_as_other(None)
            return
        self.register(None)
        self.renew(None)

    def register_as_other(self, _: None) -> None:
        """Try to register under a name that is not that of the machine. The API server refuses that."""
        kubelet = self.kubelet
        document = {"apiVersion": "v1", "kind": "Node", "metadata": {"name": kubelet.settings.other_name}}
        kubelet.client.create("nodes", document, then=self.on_other_reply, because=self.because)

    def on_other_reply(self, reply: Reply, _: None) -> None:
        kubelet = self.kubelet
        if reply.ok or reply.reason == "AlreadyExists":
            text = "[simulated] A node works only under the name of its machine.\n"
            kubelet.machine.write_log(kubelet.name, text)
        then = "Then it registers its Node again."
        kubelet.arm("registration", BACK_OFF_MAX, self.register_as_other, then=then)

    # The Node object

    def register(self, _: None) -> None:
        """Create the Node object. An existing one is kept."""
        kubelet = self.kubelet
        settings = kubelet.settings
        if not settings.registers_node:
            self.update_status(None)
            return
        verdict = readiness(kubelet.runtime_heard, kubelet.now, kubelet.has_network)
        document = node_document(self.name, kubelet.machine.zone, verdict, kubelet.clock, self.version)
        document["metadata"]["labels"].update(settings.labels)
        if settings.taints:
            document["spec"]["taints"] = list(settings.taints)
        document["status"] = merged(document["status"], self.capacity_changes(document))
        kubelet.client.create("nodes", document, then=self.registered, because=self.because)

    def capacity_changes(self, node: Document) -> Document:
        """Return the status patch that gives a node the size of its machine, maxPods and the reserved
        resources."""
        settings, capacity = self.kubelet.settings, self.kubelet.machine.capacity
        pods = str(settings.max_pods)
        allocatable = {**capacity, **dict(settings.allocatable), "pods": pods}
        present = get(node, "status.allocatable") or {}
        if get(node, "status.capacity.pods") == pods and allocatable.items() <= present.items():
            return {}
        return {"capacity": {**capacity, "pods": pods}, "allocatable": allocatable}

    def registered(self, reply: Reply, _: None) -> None:
        """Handle the reply to the registration, and retry it if necessary."""
        kubelet = self.kubelet
        if reply.ok:
            self.node = reply.body
            kubelet.record(NodeRegistered(self.name), reply.because or self.because)
        elif reply.reason != "AlreadyExists":
            kubelet.arm(
                "registration",
                self.registration_delay,
                self.register,
                then="Then it registers its Node again.",
            )
            self.registration_delay = min(self.registration_delay * 2, BACK_OFF_MAX)
            return
        self.update_status(None)

    def node_changed(self, event: Event) -> None:
        """Handle a new version of the Node from the informer."""
        self.node = event.new
        self.kubelet.disks.node_changed(event)
        if event.old is None:
            self.kubelet.static_pods.sync_mirrors()
        if self.reported is None and self.node is not None:
            self.update_status(None)

    def update_status(self, _: None) -> None:
        """Check the node's conditions periodically."""
        kubelet = self.kubelet
        if kubelet.settings.is_standalone:
            return
        jitter = kubelet.rng.below(kubelet.settings.status_period * 4 // 100)
        kubelet.arm(
            "node status",
            kubelet.settings.status_period + jitter,
            self.update_status,
            then="Then it checks the conditions of its node.",
        )
        self.status_tries = 0
        self.report()

    def report(self) -> None:
        """Write the node status if it changed or is older than the report period."""
        kubelet = self.kubelet
        verdict = readiness(
            kubelet.runtime_heard, kubelet.now, kubelet.has_network, not kubelet.runtime_error
        )
        if self.verdict is None or verdict[0] != self.verdict[0]:
            # After a freeze, the runtime only seems to have been silent. The cause is the freeze.
            thawed = kubelet.changed_since(max(self.because, default=0), kubelet.address)
            because = kubelet.runtime_because or thawed or self.because
            self.verdict_because = (kubelet.record(NodeReadinessReported(self.name, *verdict), because),)
        self.verdict = verdict
        if self.node is None or self.is_reporting:
            return
        present = (self.node.get("status") or {}).get("conditions") or []
        pressures = kubelet.eviction.conditions
        conditions, changed = conditions_of(verdict, present, kubelet.clock, pressures)
        is_old = self.reported is None or kubelet.world.now - self.reported >= self.report_period
        in_use = kubelet.disks.in_use()
        status: Document = {"conditions": conditions}
        because = merge(self.verdict_because, kubelet.eviction.because) if changed else ()
        if in_use != kubelet.disks.reported:
            status["volumesInUse"] = in_use or None
            because = merge(because, kubelet.disks.because)
            changed = True
        if extended := extended_changes(self.node):
            status["allocatable"] = extended
            changed = True
        if is_old and get(self.node, "status.nodeInfo.kubeletVersion") != self.version:
            status["nodeInfo"], because = {"kubeletVersion": self.version}, merge(self.because, because)
        if capacity := self.capacity_changes(self.node):
            status, because, changed = merged(status, capacity), merge(because, self.because), True
        runtime = (
            UNKNOWN_RUNTIME if kubelet.runtime_because and not kubelet.runtime_answers else RUNTIME_VERSION
        )
        if changed and get(self.node, "status.nodeInfo.containerRuntimeVersion") != runtime:
            status = merged(status, {"nodeInfo": {"containerRuntimeVersion": runtime}})
        if changed or is_old:
            self.is_reporting = True
            self.report_period = kubelet.settings.report_period
            if changed or self.reported is None:
                self.report_period = self.report_period // 2 + self.rng.below(self.report_period)
            kubelet.client.patch(
                "nodes",
                self.name,
                None,
                {"status": status},
                "status",
                then=self.status_written,
                argument=transitions(present, conditions) if self.reported or kubelet.was_restarted else [],
                because=merge(self.unblocking_causes(present), because),
            )

    def record_event(self, type_: str, reason: str, message: str, because: Causes) -> None:
        """Write an event about the node."""
        if self.node is not None:
            self.kubelet.events.record(self.node, type_, reason, message, because)

    def unblocking_causes(self, conditions: list[Document]) -> tuple[int, ...]:
        """Return why a status can be written now that could not be written before.

        This is the last event on this machine. If a write has failed, or the node became Unknown although
        nothing happened here, it is the last event on any component between here and etcd.
        """
        if not self.written:
            return ()
        kubelet = self.kubelet
        here = kubelet.changed_since(self.written, self.name, kubelet.address)
        is_unknown = any(condition["status"] == "Unknown" for condition in conditions)
        if self.has_failed_write or (is_unknown and not here):
            return kubelet.client.path_change(self.written)
        return here

    def status_written(self, reply: Reply, reasons: list[str]) -> None:
        """Handle the reply to a status write. A failed write is retried immediately, up to five times.
        `reasons`: those of the events about the changed conditions."""
        self.is_reporting = False
        if reply.ok:
            self.node, self.reported = reply.body, self.kubelet.world.now
            self.written = reply.because[0] if reply.because else self.written
            self.has_failed_write = False
            for reason in reasons:
                self.record_event(
                    "Normal", reason, f"Node {self.name} status is now: {reason}", reply.because
                )
            self.kubelet.disks.written()
            return
        self.has_failed_write = True
        self.status_tries += 1
        if self.status_tries < TRIES_MAX:
            self.report()

    # The Lease

    def renew(self, _: None) -> None:
        """Renew the Lease, based on its last known version."""
        self.lease_tries = 0
        self.send_renewal()

    def send_renewal(self) -> None:
        """Send one request to read or renew the Lease."""
        kubelet = self.kubelet
        if self.lease is None:
            kubelet.client.get("leases", self.name, LEASES, then=self.lease_read, because=())
            return
        spec = {**self.lease["spec"], "renewTime": micro_timestamp(kubelet.clock)}
        lease = owned_by({**self.lease, "spec": spec}, self.node)
        kubelet.client.update("leases", lease, then=self.renewed, because=())

    def renewed(self, reply: Reply, _: None) -> None:
        """Schedule the next renewal, or retry after a failure."""
        if reply.ok:
            self.lease = reply.body
            self.wait_for_next()
            return
        self.lease_tries += 1
        if self.lease_tries == 2 * TRIES_MAX:
            self.wait_for_next()
            return
        if reply.reason in ("Conflict", "NotFound") or self.lease_tries == TRIES_MAX:
            self.lease = None
        self.send_renewal()

    def lease_read(self, reply: Reply, _: None) -> None:
        """Renew the Lease that was read. Create it if it does not exist."""
        if reply.ok:
            self.lease, self.lease_delay = reply.body, BACK_OFF_FIRST
            self.send_renewal()
        elif reply.reason == "NotFound":
            document = owned_by(lease_document(self.name, self.kubelet.clock), self.node)
            self.kubelet.client.create("leases", document, then=self.lease_created, because=self.because)
        else:
            self.back_off()

    def lease_created(self, reply: Reply, _: None) -> None:
        """Handle the reply to the creation of the Lease. A new Lease needs no renewal yet."""
        if reply.ok:
            self.lease, self.lease_delay = reply.body, BACK_OFF_FIRST
            self.wait_for_next()
        else:
            self.back_off()

    def back_off(self) -> None:
        """Retry after a back-off that doubles each time."""
        self.kubelet.arm(
            "lease", self.lease_delay, self.renew, then="Then it tries to renew its lease again."
        )
        self.lease_delay = min(self.lease_delay * 2, BACK_OFF_MAX)

    def wait_for_next(self) -> None:
        """Schedule the next renewal."""
        jitter = self.kubelet.rng.below(LEASE_PERIOD * 4 // 100)
        self.kubelet.arm(
            "lease", LEASE_PERIOD + jitter, self.renew, then="Then it renews the lease of its node."
        )
