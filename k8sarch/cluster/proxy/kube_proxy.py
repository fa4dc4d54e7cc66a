"""kube-proxy: watches Services and EndpointSlices and writes packet rules into the kernel of its node.

Packets do not pass through kube-proxy. The rules belong to the node's dataplane. They stay in force, but
become outdated, while kube-proxy is frozen, dead, or disconnected from the API server. After a start,
kube-proxy writes nothing until it has received all Services and slices. Then it updates all rules.

Source: pkg/proxy/iptables. minSyncPeriod is 1 s (Kubernetes 1.34): the first change is applied immediately,
further changes within the next second are applied together.

Upstream also rewrites all rules every 30 s. That would change nothing here, where nobody else writes rules.
"""

from ..api.document import Document, get
from ..client.client import Client
from ..client.informer import Event, Informer
from ..cni.dataplane import dataplane_of
from ..cni.services import KnownService
from ..kernel.clock import Duration, Instant, seconds
from ..kernel.component import Component, ConnectionClosed, ConnectionRefused
from ..kernel.cost import meter
from ..kernel.journal import Causes, merge
from ..kernel.machine import Machine
from .facts import CachesSynced, RulesRemoved, RulesSynced
from .ingress_agent import IngressAgent
from .rules import endpoints_of, has_rules, hinted_endpoints, policy_of, preferred_addresses, services_of

SYNC_PERIOD_MIN = seconds(1)
SYNC_COST_MAX = 20_000
ZONE = ("metadata", "labels", "topology.kubernetes.io/zone")
BY_SERVICE = "by service"


class KubeProxy(Component):
    """Keeps the rules of its node in line with the API."""

    def __init__(self, machine: Machine, name: str, sync_period: Duration = SYNC_PERIOD_MIN) -> None:
        super().__init__(machine, name)
        self.sync_period = sync_period
        self.client = Client(self, user="system:kube-proxy")
        self.services = Informer(self.client, "services", then=self.service_changed, then_synced=self.synced)
        self.slices = Informer(
            self.client, "endpointslices", then=self.slice_changed, then_synced=self.synced
        )
        self.by_service = self.slices.index(BY_SERVICE, services_of)
        self.due_services: dict[str, tuple[int, ...]] = {}  # Services to update → causes
        self.node: Informer | None = None  # of its own Node; it starts with the first hints
        self.synced_at: Instant = -self.sync_period

    def start(self) -> None:
        dataplane = dataplane_of(self)
        dataplane.ingresses, dataplane.ingress_classes = {}, {}
        self.ingress_agent = IngressAgent(self, self.client, dataplane, self.services)
        self.client.start()

    def receive(self, message: object, sender: str) -> None:
        if self.client.handle(message, sender) or isinstance(message, (ConnectionClosed, ConnectionRefused)):
            return
        raise AssertionError(f"{self.address} cannot be sent {message!r}")

    def synced(self, _: Informer) -> None:
        """Called when an informer has its first complete list. After the second, rules of deleted Services
        are checked too."""
        if self.services.synced and self.slices.synced:
            self.note(CachesSynced())
            for service in dataplane_of(self).services:
                self.due_services.setdefault(service, ())
            self.plan_sync()

    def service_changed(self, event: Event) -> None:
        self.mark_due(event.key, event.because)

    def slice_changed(self, event: Event) -> None:
        """Update the rules of the Service of a changed slice."""
        for service in services_of(event.document):
            self.mark_due(service, event.because)

    def node_changed(self, event: Event) -> None:
        """Update all rules when the zone of the node has changed."""
        if get(event.old or {}, ZONE) != get(event.new or {}, ZONE):
            for service in dataplane_of(self).rules:
                self.mark_due(service, event.because)

    def preferred(self, slices: tuple[Document, ...]) -> tuple[str, ...]:
        """Return the addresses to which the hints in the slices of a Service lead this node."""
        hinted, name = hinted_endpoints(slices), self.machine.name
        if not hinted:
            return ()
        if self.node is None:
            self.node = Informer(self.client, "nodes", None, f"metadata.name={name}", then=self.node_changed)
        return preferred_addresses(hinted, name, get(self.node.cache.get(name) or {}, ZONE))

    def mark_due(self, service: str, because: Causes) -> None:
        """Include `service` in the next sync."""
        self.due_services[service] = merge(because, self.due_services.get(service, ()))
        if self.services.synced and self.slices.synced:
            self.plan_sync()

    def plan_sync(self) -> None:
        """Schedule the next sync, at least one second after the last one."""
        if self.due("rules") is None:
            self.arm(
                "rules",
                max(self.synced_at + self.sync_period - self.world.now, 0),
                self.sync,
                then="Then it updates the rules of its node.",
            )

    def sync(self, _: None) -> None:
        """Update the rules of the Services that are due. If that is much work, some wait for the next
        time."""
        self.synced_at = self.world.now
        dataplane, node, spent_before = dataplane_of(self), self.machine.name, meter.spent
        for key in list(self.due_services):
            if meter.spent - spent_before > SYNC_COST_MAX:
                self.plan_sync()
                return
            because = self.due_services.pop(key)
            service, rule = self.services.cache.get(key), dataplane.rules.get(key)
            slices = tuple(
                endpoint_slice
                for endpoint_slice in self.by_service.get(key).values()
                if endpoint_slice["addressType"] == "IPv4"
            )
            if service is None:
                dataplane.services.pop(key, None)
            else:
                dataplane.services[key] = KnownService(service, slices)
            if service is None or not has_rules(service):
                if rule is not None:
                    dataplane.remove(key)
                    self.record(RulesRemoved(node, key), because)
                continue
            endpoints = endpoints_of(slices)
            policy = policy_of(service, self.preferred(slices))
            if rule is None or rule.endpoints != endpoints or rule.policy != policy:
                change = self.record(
                    RulesSynced(node, key, tuple(endpoint.ip for endpoint in endpoints)), because
                )
                dataplane.install(key, endpoints, change, policy)
