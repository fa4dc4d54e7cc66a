"""The packet rules in a machine's kernel. They stay in force when kube-proxy stops, and are lost with the
power.

kube-proxy writes the rules with `install`, as iptables-restore does. For every connection to a Service that
starts on this machine, or arrives at its node port, the dataplane chooses an endpoint at random. With session
affinity, a client keeps its endpoint.

Simplified: there is no connection tracking; a connection is a single request, and its endpoint is chosen
once. kindnet restores a deleted route after exactly 10 s, not at its next periodic check. IP forwarding stays
off until you turn it on; the real CNI plugin ptp turns it on for each new pod.
"""

from typing import NamedTuple

from ..api.document import Document
from ..kernel.clock import Duration, Instant, seconds
from ..kernel.component import Component, ConnectionClosed, ConnectionRefused
from ..kernel.journal import Causes
from ..kernel.machine import FIRST_CHANGE, Machine
from ..kernel.proc import FORWARDING, read_value
from .address_plan import machine_of, node_address
from .facts import RouteChanged
from .packets import Endpoint, HealthAnswer, HealthCheck, Question
from .policies import Policies
from .routes import CONNECT_TIMEOUT, refuse, send_request
from .services import KnownService

ROUTES_PERIOD = seconds(10)  # kindnetd checks the routes this often
CLIENTS_MAX = 1000  # maximum number of clients whose endpoints are remembered


class Policy(NamedTuple):
    """Restricts the choice of an endpoint.

    `keeps`: the timeout of session affinity; 0 without affinity. `is_local_inside`, `is_local_outside`:
    whether internalTrafficPolicy and externalTrafficPolicy are Local. `preferred`: the addresses to which
    the hints of trafficDistribution lead this node.
    """

    keeps: Duration = 0
    is_local_inside: bool = False
    is_local_outside: bool = False
    preferred: tuple[str, ...] = ()


class Rule(NamedTuple):
    """The endpoints of a Service. `change`: the number of the change that installed the rule. `policy`: None
    if it has no restrictions."""

    endpoints: tuple[Endpoint, ...]
    change: int
    policy: Policy | None = None


class Dataplane(Component):
    """Holds the rules by Service, and chooses an endpoint for each connection."""

    def __init__(self, machine: Machine, name: str) -> None:
        super().__init__(machine, name)
        self.rules: dict[str, Rule] = {}
        # Service → address → number of connections sent there; "" counts refused connections
        self.counts: dict[str, dict[str, int]] = {}
        self.services: dict[str, KnownService] = {}  # including those without a rule
        self.host_ports: dict[tuple[str, int], tuple[str, int]] = {}  # (protocol, port) → (pod address, port)
        self.ingresses: dict[str, Document] = {}
        self.ingress_classes: dict[str, Document] = {}
        self.policies: Policies | None = None  # None if there has been no NetworkPolicy
        # (Service, client) → its last endpoint, and when it was used
        self.clients: dict[tuple[str, str], tuple[Endpoint, Instant]] = {}

    def start(self) -> None:
        self.file_changed(FORWARDING)
        for node, target in self.world.links.missing_routes:
            if node == self.machine.name:
                self.arm(f"route to {target}", ROUTES_PERIOD, self.restore_route, target)

    def file_changed(self, path: str) -> None:
        if path != FORWARDING:
            return
        machine, nodes = self.machine, self.world.links.not_forwarding
        if read_value(machine.files, FORWARDING) == "0":
            nodes[machine.name] = machine.last_file_change(FORWARDING) or FIRST_CHANGE
        else:
            nodes.pop(machine.name, None)

    def delete_route(self, target: str) -> None:
        """Delete the route to the pods of the node `target`."""
        node = self.machine.name
        change = self.record(RouteChanged(node, target, "deleted", "ip"))
        self.world.links.missing_routes[node, target] = change
        self.arm(f"route to {target}", ROUTES_PERIOD, self.restore_route, target)

    def add_route(self, target: str, by: str = "ip") -> None:
        node = self.machine.name
        if deleted := self.world.links.missing_routes.pop((node, target), 0):
            self.disarm(f"route to {target}")
            self.record(RouteChanged(node, target, "added", by), self.world.because or (deleted,))

    def restore_route(self, target: str) -> None:
        """Let the network plugin add a missing route, as soon as it runs."""
        if self.world.is_down(f"{self.machine.name}/network-plugin"):
            self.arm(f"route to {target}", ROUTES_PERIOD, self.restore_route, target)
        else:
            self.add_route(target, "kindnet")

    def install(
        self, service: str, endpoints: tuple[Endpoint, ...], change: int, policy: Policy | None = None
    ) -> None:
        """Set the rule of `service`. Without endpoints, its packets are refused."""
        self.rules[service] = Rule(endpoints, change, policy)
        old_counts = self.counts.get(service, {})
        self.counts[service] = {
            ip: old_counts.get(ip, 0) for ip in ("", *(endpoint.ip for endpoint in endpoints))
        }

    def remove(self, service: str) -> None:
        """Remove the rule of a Service."""
        self.rules.pop(service, None)
        self.counts.pop(service, None)

    def map_ports(self, ip: str, ports: tuple[tuple[str, int, int], ...]) -> None:
        """Set the ports of the node that lead to the pod with the address `ip`, as the CNI plugin portmap."""
        self.host_ports = {port: target for port, target in self.host_ports.items() if target[0] != ip}
        self.host_ports |= {(protocol, outer): (ip, inner) for protocol, outer, inner in ports}

    def assign_endpoint(self, question: Question) -> Question | None:
        """Return the request with an endpoint chosen by the rules, or None if there is none."""
        rule = self.rules.get(question.service)
        if rule is None or not rule.endpoints:
            if rule is not None:
                self.counts[question.service][""] += 1
            return None
        request, service, _, way, entry, _, _ = question
        is_outside = len(way) == 1
        endpoint = self.choose(
            service, rule.endpoints, rule.policy, way[-1].ip or way[-1].address, is_outside
        )
        if endpoint is None:
            return None
        self.counts[service][endpoint.ip] += 1
        return Question(request, service, endpoint, way, entry, self.machine.name, rule.change)

    def choose(
        self,
        service: str,
        endpoints: tuple[Endpoint, ...],
        policy: Policy | None,
        client: str,
        is_outside: bool,
    ) -> Endpoint | None:
        """Choose one of `endpoints` for a connection of `client`, or None if the policy allows none."""
        if policy is None:
            return self.rng.pick(endpoints)
        if policy.is_local_outside if is_outside else policy.is_local_inside:
            node = self.machine.name
            endpoints = tuple(endpoint for endpoint in endpoints if machine_of(endpoint.ip) == node)
            if not endpoints:
                return None
        elif policy.preferred:
            preferred = frozenset(policy.preferred)
            endpoints = tuple(endpoint for endpoint in endpoints if endpoint.ip in preferred) or endpoints
        if not policy.keeps:
            return self.rng.pick(endpoints)
        endpoint, last_used = self.clients.pop((service, client), (None, 0))
        if endpoint not in endpoints or last_used + policy.keeps < self.now:
            endpoint = self.rng.pick(endpoints)
        if len(self.clients) >= CLIENTS_MAX:
            del self.clients[next(iter(self.clients))]
        self.clients[service, client] = endpoint, self.now
        return endpoint

    def pass_on(self, component: Component, question: Question) -> None:
        """Send a request from `component` on this machine to an endpoint, or refuse it immediately."""
        chosen = self.assign_endpoint(question)
        if chosen is not None:
            refusal = None if self.policies is None else self.cause_of_refusal(self.policies, chosen)
            if refusal is None:
                send_request(component, chosen)
            else:
                component.after(CONNECT_TIMEOUT, report_policy_drop, (component, chosen), refusal)
            return
        rule = self.rules.get(question.service)
        service = question.service
        if rule is None:
            because = self.silence_causes(0, of=self.machine.name)
            refuse(component, question, f"{self.machine.name} has no rule for {service}", because, "no_rule")
        elif not rule.endpoints:
            refuse(
                component,
                question,
                f"refused: {service} has no ready endpoint",
                (rule.change,),
                "no_endpoint",
            )
        else:
            component.after(CONNECT_TIMEOUT, report_no_local_endpoint, (component, question), (rule.change,))

    def cause_of_refusal(self, policies: Policies, question: Question) -> Causes | None:
        """Return the causes of the NetworkPolicies that drop a request, or None if it is allowed."""
        service, ip = self.services.get(question.service), question.endpoint.ip
        port = service.targets(service.ports()[0]).get(ip, 0) if service and service.ports() else 0
        source = question.way[-1].ip or node_address(self.machine.name)
        return policies.cause_of_refusal(source, ip, port, "TCP")

    def accepts(self, rule: Rule) -> bool:
        """Return whether connections from outside the cluster reach an endpoint."""
        if rule.policy is None or not rule.policy.is_local_outside:
            return bool(rule.endpoints)
        return any(machine_of(endpoint.ip) == self.machine.name for endpoint in rule.endpoints)

    def receive(self, message: object, sender: str) -> None:
        match message:
            case Question():
                self.pass_on(self, message)
            case HealthCheck():
                rule = self.rules.get(message.service)
                because = (rule.change,) if rule is not None else ()
                self.send(sender, HealthAnswer(rule is not None and self.accepts(rule)), because)
            case ConnectionRefused(message=Question()):
                refuse(self, message.message, "refused: no containers run there", self.world.because)
            case ConnectionRefused() | ConnectionClosed():
                pass
            case _:
                raise AssertionError(f"{self.address} cannot be sent {message!r}")


def report_no_local_endpoint(entry: tuple[Component, Question]) -> None:
    """Report a connection whose packets were dropped because of the Service's traffic policy."""
    component, question = entry
    why = f"timed out: {question.service} has no endpoint on {component.machine.name}"
    refuse(component, question, why, component.world.because, "no_rule")


def report_policy_drop(entry: tuple[Component, Question]) -> None:
    """Report a connection whose packets a NetworkPolicy drops."""
    component, question = entry
    refuse(
        component, question, "timed out: a NetworkPolicy does not allow it", component.world.because, "policy"
    )


def dataplane_of(component: Component) -> Dataplane:
    """Return the dataplane of the machine on which `component` runs."""
    return component.machine.component("dataplane", Dataplane)
