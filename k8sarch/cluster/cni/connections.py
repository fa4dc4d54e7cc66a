"""Connections from a container to a Service, a node port, or a pod, and from outside to a node port.

`connect` applies the packet rules of the source node, and returns the pod that the packets reach. It does not
check whether a program listens there.

Simplified: a connection that would time out fails at once. Containers of one pod, and pods with
`hostNetwork`, can listen on the same port.
"""

from typing import NamedTuple

from ..kernel.component import Component
from ..kernel.cost import charge
from .address_plan import NODE_PREFIX, POD_PREFIX, machine_of, node_address
from .dataplane import Dataplane
from .routes import cause_of_missing_route, cause_of_no_forwarding, is_silent
from .traces import Trace

REFUSED = "Connection refused"
TIMED_OUT = "Connection timed out"


class Connection(NamedTuple):
    """The address and port of the pod that the packets reach, or the `error` of the connection."""

    ip: str = ""
    port: int = 0
    error: str = ""


def connect(component: Component, source: str, address: str, port: int, protocol: str = "TCP") -> Connection:
    """Open a connection from the address `source`, on the machine of `component`.

    `address` is an IPv4 address; see `names.resolve`.
    """
    return connection_of(follow(component, source, address, port, protocol))


def connection_of(trace: Trace) -> Connection:
    """Return the outcome of a path as the client sees it."""
    if trace.fault:
        return Connection(error=REFUSED if trace.fault in ("no_endpoint", "refused") else TIMED_OUT)
    return Connection(trace.ip, trace.port)


def follow(component: Component, source: str, address: str, port: int, protocol: str = "TCP") -> Trace:
    """Like `connect`, but return the path of the packets."""
    # There is no dataplane outside the cluster.
    own = rules = component.world.process_as(f"{component.machine.name}/dataplane", Dataplane)
    node = component.machine.name
    if address.startswith(NODE_PREFIX):
        node = machine_of(address)
        if is_silent(component, node):
            return Trace(fault="no_entry", node=node)
        rules = component.world.machines[node].component("dataplane", Dataplane)
        reached = through_service(rules, source, address, port, protocol) or to_host_port(
            rules, port, protocol
        )
    elif rules is None:
        rules = announcer_of(component, source, address)
        if rules is None:
            return Trace(fault="no_entry")
        reached = through_service(rules, source, address, port, protocol) or Trace(
            fault="no_rule", node=rules.machine.name
        )
        reached = reached._replace(balancer=address)
    elif address.startswith(POD_PREFIX):
        reached = Trace(node=node, ip=address, port=port)
    else:
        reached = through_service(rules, source, address, port, protocol) or Trace(fault="no_rule", node=node)
    if reached.fault:
        return reached
    if not reached.ip.startswith((POD_PREFIX, NODE_PREFIX)) or is_silent(rules, machine_of(reached.ip)):
        return reached._replace(fault="no_route")
    if rules is not own:
        if reached.ip.startswith(POD_PREFIX) and cause_of_no_forwarding(rules, rules.machine.name):
            return reached._replace(fault="no_route")
        if not keeps_source(rules, reached.service):
            source = node_address(rules.machine.name)  # SNAT
        reached = reached._replace(seen_as=source if reached.service else "")
    if cause_of_missing_route(rules, reached.ip, is_from_pod=source.startswith(POD_PREFIX)):
        return reached._replace(fault="no_route")
    policies = rules.policies
    if policies and policies.cause_of_refusal(source, reached.ip, reached.port, protocol) is not None:
        return reached._replace(fault="policy")
    return reached


def keeps_source(rules: Dataplane, service: str) -> bool:
    """Whether the externalTrafficPolicy of a Service is Local."""
    rule = rules.rules.get(service)
    return rule is not None and rule.policy is not None and rule.policy.is_local_outside


def announcer_of(component: Component, client: str, address: str) -> Dataplane | None:
    """Return the node that takes the packets for an external address: the first worker that knows it, and
    passes the health check of a Service with the policy Local."""
    for name, machine in component.world.machines.items():
        rules = component.world.process_as(f"{name}/dataplane", Dataplane)
        if rules is not None and machine.role == "worker" and not is_silent(component, name):
            charge(len(rules.services))
            key = next((key for key, each in rules.services.items() if each.takes(address, client)), "")
            if key and (not keeps_source(rules, key) or rules.accepts(rules.rules[key])):
                return rules
    return None


def through_service(rules: Dataplane, client: str, address: str, port: int, protocol: str) -> Trace | None:
    """Apply the rules of a node to a cluster IP, an external IP, or the node's own address.

    Returns None if no rule matches.
    """
    is_node = address.startswith(NODE_PREFIX)
    for key, service in rules.services.items():
        is_inside = address == service.cluster_ip
        is_own = is_inside or service.takes(address, client)
        for each in service.ports() if is_own or is_node else ():
            is_port = (is_own and each["port"] == port) or (is_node and each.get("nodePort") == port)
            if is_port and each.get("protocol", "TCP") == protocol:
                return to_endpoint(rules, key, service.targets(each), client, not is_inside)
    return None


def to_host_port(rules: Dataplane, port: int, protocol: str) -> Trace:
    """Follow a port of a node to the pod that has it as a `hostPort`, or else to the node itself."""
    node = rules.machine.name
    ip, inner = rules.host_ports.get((protocol, port), (node_address(node), port))
    return Trace(node=node, ip=ip, port=inner)


def to_endpoint(
    rules: Dataplane, service: str, targets: dict[str, int], client: str, is_outside: bool
) -> Trace:
    """Choose an endpoint of a Service. `targets`: address → port."""
    rule = rules.rules.get(service)
    endpoints = tuple(each for each in rule.endpoints if each.ip in targets) if rule is not None else ()
    node = rules.machine.name
    if rule is None or not endpoints:
        return Trace(fault="no_endpoint", node=node, service=service)
    chosen = rules.choose(service, endpoints, rule.policy, client, is_outside)
    if chosen is None:
        return Trace(fault="no_rule", node=node, service=service)
    rules.counts[service][chosen.ip] += 1
    return Trace(node=node, service=service, endpoints=endpoints, ip=chosen.ip, port=targets[chosen.ip])
