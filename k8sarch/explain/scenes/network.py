"""The rows of the Network scene: one request, and the rules, EndpointSlice and DNS servers on its path.

Successful requests of visitors are omitted, or the rows would change constantly.
The focus is a Service, or the machine whose rules are shown.
"""

from contextlib import suppress
from fnmatch import fnmatchcase
from typing import Literal, TypedDict

from k8sarch.cluster.api.document import Document, get, key_of
from k8sarch.cluster.cluster import Cluster
from k8sarch.cluster.cni.address_plan import DNS_SERVER, NODE_PREFIX, POD_PREFIX, machine_of, node_address
from k8sarch.cluster.cni.dataplane import Dataplane
from k8sarch.cluster.cni.names import DNS_SERVICE, DOMAIN
from k8sarch.cluster.cni.packets import Endpoint
from k8sarch.cluster.cni.routes import cause_of_missing_route, is_silent
from k8sarch.cluster.cni.traces import Fault, Trace
from k8sarch.cluster.kernel.clock import seconds
from k8sarch.cluster.kernel.cost import TooExpensive, budget, unmetered
from k8sarch.cluster.proxy.rules import endpoints_of, has_rules, services_of
from k8sarch.cluster.runtime.containers import DNS_TTL, Containers
from k8sarch.explain.scenes import routes
from k8sarch.explain.view import ClusterView

ENDPOINTS_SHOWN = 4
SERVICES_SHOWN = 24
TYPED_PRECEDENCE = seconds(15)  # how long a typed request takes precedence over a visitor's failed request
TYPED_MAX_AGE = seconds(60)
FAILURE_SHOWN = seconds(1)  # after its cause has gone
POLICY_COST_MAX = 10_000
NO_CLIENT = Trace()

# A person's curl, a visitor's failed request, or the path that a request would take now.
Origin = Literal["typed", "visitor", "example"]


class UnreachedService(TypedDict):
    """The Service that a client named in a DNS lookup that got no answer."""

    service: str
    pods: list[str]  # the first ready ones
    ready_count: int
    unready_count: int


class PathRow(TypedDict):
    """One request, and the state of what it passes."""

    origin: Origin
    # As in `Trace` (cluster/cni/traces.py):
    at: int
    fault: Fault
    status: int
    seen_as: str
    client: str
    name: str
    ingress: str
    route: str
    tried: list[str]
    node: str
    service: str
    ip: str
    target_port: int
    # The Service:
    balancer: str | None  # the address of its load balancer; "" while that is pending
    is_local: bool  # its externalTrafficPolicy is Local
    cluster_ip: str
    port: int
    node_port: int
    is_entrance: bool  # visitors come to it through the load balancer, with or without a node port
    # Its rule on the node:
    rule: list[tuple[str, str, str, bool]]  # a few endpoints: address, pod, node, whether the slice lists it
    rule_size: int
    is_stale: bool  # it differs from the slice
    is_assumed: bool  # the cluster hides it, so it is taken from the slice
    # Its EndpointSlice:
    slice: str
    ready: list[tuple[str, str, str, bool]]  # a few endpoints: address, pod, node, whether the rule has it
    ready_count: int
    unready_count: int
    # The rest of the picture:
    has_dns_pods: bool
    policies: list[str]  # the keys of the first NetworkPolicies that deny the request
    is_egress: bool  # they deny it at the sender
    unreached: UnreachedService | None
    services: list[str]  # the keys of the first Services, to choose from


class NetworkTables(TypedDict, total=False):
    path: dict[str, PathRow]  # one row, "shown"
    routes: dict[str, routes.RoutesRow]  # by node; replaces `path` if it is the focus


def build_tables(cluster: Cluster, focus: str, *, hides: bool) -> NetworkTables:
    if focus == routes.FOCUS and not hides and (route_rows := routes.build_route_rows(cluster)):
        return {"routes": route_rows}
    with unmetered():
        network = Network(cluster, hides=hides)
        origin, trace = network.choose_request(focus)
        return {"path": {"shown": network.build_row(origin, trace)} if trace.node else {}}


class Network:
    """Reads Services, slices and the kernels of the nodes. With `hides`, the rules are taken to be what the
    slices say, and no policy is named."""

    def __init__(self, cluster: Cluster, *, hides: bool) -> None:
        self.world, self.hides = cluster.world, hides
        view = ClusterView(cluster)
        self.scope = view.scope
        self.services = {
            key_of(service): service for service in view.objects("services") if has_rules(service)
        }
        self.slices: dict[str, list[Document]] = {}
        for endpoint_slice in view.objects("endpointslices"):
            for service in services_of(endpoint_slice):
                self.slices.setdefault(service, []).append(endpoint_slice)
        self.nodes = [name for name, machine in self.world.machines.items() if machine.role == "worker"]
        used = {
            pod["spec"].get("nodeName")
            for pod in view.shown("pods")
            if pod["metadata"]["namespace"] != "kube-system"
        }
        self.nodes += [name for name in self.world.machines if name in used and name not in self.nodes]
        self.visited = cluster.visited_service
        # Visitors reach this Service even if it has no node port.
        self.entrance = "" if cluster.spec.is_shop(self.visited) else self.visited

    def kernel(self, node: str) -> Dataplane | None:
        return None if self.hides else self.world.process_as(f"{node}/dataplane", Dataplane)

    def listed_endpoints(self, service: str) -> tuple[Endpoint, ...]:
        return endpoints_of(self.slices.get(service, ()))

    def rule_endpoints(self, node: str, service: str) -> tuple[Endpoint, ...]:
        if self.hides:
            return self.listed_endpoints(service)
        kernel = self.kernel(node)
        return kernel.rules[service].endpoints if kernel and service in kernel.rules else ()

    def choose_request(self, focus: str) -> tuple[Origin, Trace]:
        """Choose the request: a person's, then a failed one, then an example."""
        table, _, name = focus.partition("/")
        services = [key for key in self.services if table == "services" and fnmatchcase(key, name)]
        node = name if table == "machines" and name in self.nodes else ""

        def is_in_focus(trace: Trace) -> bool:
            return (not services or trace.service in services) and node in ("", trace.node)

        now, typed = self.world.now, self.world.traces.typed
        failed = [
            trace
            for trace in self.world.traces.failed
            if trace.node in self.nodes and is_in_focus(trace) and self.is_current(trace)
        ]
        if typed and typed.node in self.nodes and is_in_focus(typed):
            is_outdated = bool(failed) and failed[-1].at > typed.at + TYPED_PRECEDENCE
            is_last = self.world.traces.command == 0 or self.last_command_at() <= typed.at
            if not is_outdated and is_last and now - typed.at < TYPED_MAX_AGE:
                return "typed", typed
        if failed:
            # Always choose the same one of several failures, so that the picture does not flicker.
            alike = [trace for trace in failed if trace.fault == failed[-1].fault]
            return "visitor", min(reversed(alike), key=lambda trace: (trace.node, trace.ip))
        if not services and not node and (call := self.trace_call_by_name()):
            return "example", call
        candidates = [key for key in self.services if not key.startswith("kube-system/")]
        # Prefer the entrance of an app.
        candidates.sort(key=lambda key: (not self.node_port(key), -len(self.listed_endpoints(key))))
        visited = [self.visited] if self.visited in self.services else []
        service = next(iter(services or visited or candidates), "")
        return "example", self.trace_example(service, node) if service and self.nodes else Trace()

    def trace_call_by_name(self) -> Trace | None:
        """If the DNS servers are shown, return the path from a visited pod to the Service that it calls."""
        if self.hides or DNS_SERVICE not in self.services or self.scope.omits_object(DNS_SERVICE):
            return None
        for ip, pod in self.listed_endpoints(self.visited)[:1]:
            containers = self.world.process_as(f"{host_of(ip)}/containers", Containers)
            sandbox = containers.sandbox_of(ip, pod) if containers else None
            process = sandbox.server() if sandbox else None
            name, namespace = process.image.calls if process else "", pod.partition("/")[0]
            if process and f"{namespace}/{name}" in self.services:
                client = Trace(client=pod, source=ip, name=name, node=host_of(ip))
                lookup = client._replace(fault="no_dns")
                if self.is_dns_silent(lookup):  # the program then uses its cached address
                    if self.world.now - process.looked_up_at > DNS_TTL:
                        return lookup
                else:
                    client = client._replace(tried=(f"{name}.{namespace}.svc.{DOMAIN}",))
                return self.trace_example(f"{namespace}/{name}", client.node, client)
        return None

    def is_dns_silent(self, lookup: Trace) -> bool:
        is_empty = DNS_SERVICE in self.services and not self.rule_endpoints(lookup.node, DNS_SERVICE)
        return is_empty or self.is_denied(lookup)

    def last_command_at(self) -> int:
        change = self.world.journal.find(self.world.traces.command)
        return change.at if change else 0

    def is_current(self, trace: Trace) -> bool:
        """Whether a failure has just happened, or would happen again."""
        age = self.world.now - trace.at
        if self.hides or trace.fault in ("no_entry", "refused", "no_answer"):
            return age < 3 * FAILURE_SHOWN
        if trace.fault == "no_dns":
            return age < FAILURE_SHOWN or self.is_dns_silent(trace)
        is_in_rule = not trace.ip or any(
            endpoint.ip == trace.ip for endpoint in self.rule_endpoints(trace.node, trace.service)
        )
        if trace.fault == "no_endpoint":
            return not self.rule_endpoints(trace.node, trace.service)
        return (
            age == 0
            or (is_in_rule and self.predict_fault(trace) == trace.fault)
            or (is_in_rule and age < FAILURE_SHOWN)
        )

    def trace_example(self, service: str, node: str, client: Trace = NO_CLIENT) -> Trace:
        """Return a path to a Service. It prefers outdated rules, and an endpoint that does not answer."""
        in_slices = self.listed_endpoints(service)
        running = [name for name in self.nodes if self.hides or self.kernel(name)] or self.nodes
        outdated = [name for name in running if self.rule_endpoints(name, service) != in_slices]
        remote = [name for name in running if any(host_of(endpoint.ip) != name for endpoint in in_slices)]
        if not client.client and self.is_local(service):
            remote = [name for name in running if any(host_of(endpoint.ip) == name for endpoint in in_slices)]
        node = node or (outdated or remote or running)[0]
        paths = [
            client._replace(node=node, service=service, ip=endpoint.ip)
            for endpoint in self.rule_endpoints(node, service)[:20]
        ]
        if not client.client and self.is_local(service):
            paths = [path for path in paths if host_of(path.ip) == node]
        paths = [path._replace(fault=self.predict_fault(path)) for path in paths]
        empty = client._replace(
            fault="no_endpoint" if self.hides or self.kernel(node) else "no_entry", node=node, service=service
        )
        return max(paths, key=lambda path: (bool(path.fault), host_of(path.ip) != node), default=empty)

    def predict_fault(self, trace: Trace) -> Fault:
        """Return where a connection to the address of a trace would fail now."""
        kernel = self.kernel(trace.node)
        if kernel is None or not trace.ip:
            return ""
        if not host_of(trace.ip) or is_silent(kernel, host_of(trace.ip)):
            return "no_route"
        if cause_of_missing_route(kernel, trace.ip, is_from_pod=bool(trace.client)):
            return "no_route"
        has_sender = trace.client or self.node_port(trace.service) or trace.service == self.entrance
        if has_sender and self.is_denied(trace):
            return "policy"
        containers = self.world.process_as(f"{host_of(trace.ip)}/containers", Containers)
        sandbox = containers.sandbox_at(trace.ip, self.target_port(trace)) if containers else None
        return "no_pod" if sandbox is None else "" if sandbox.server() else "refused"

    def find_denying_policies(self, trace: Trace) -> tuple[str, list[str]]:
        """Return the direction in which NetworkPolicies deny a request, and the keys of these policies."""
        kernel, source = self.kernel(trace.node), trace.source or node_address(trace.node)
        if kernel and kernel.policies:
            is_lookup = trace.fault == "no_dns"
            target = (DNS_SERVER, 53, "UDP") if is_lookup else (trace.ip, self.target_port(trace), "TCP")
            with suppress(TooExpensive), budget(POLICY_COST_MAX):
                return kernel.policies.blocking(source, *target)
        return "", []

    def is_denied(self, trace: Trace) -> bool:
        direction, _ = self.find_denying_policies(trace)
        return bool(direction)

    def unready_count(self, service: str) -> int:
        total = sum(
            len(endpoint_slice.get("endpoints") or ()) for endpoint_slice in self.slices.get(service, ())
        )
        return max(total - len(self.listed_endpoints(service)), 0)

    def describe_unreached(self, trace: Trace) -> UnreachedService | None:
        """If a DNS lookup got no answer, return the Service that it named, with its ready pods."""
        host = trace.name.removesuffix(".").removesuffix(f".{DOMAIN}").removesuffix(".svc")
        name, _, namespace = host.partition(".")
        service = f"{namespace or trace.client.partition('/')[0]}/{name}"
        if trace.fault != "no_dns" or service not in self.services:
            return None
        ready = self.listed_endpoints(service)
        return {
            "service": service,
            "pods": [endpoint.pod for endpoint in ready[:ENDPOINTS_SHOWN]],
            "ready_count": len(ready),
            "unready_count": self.unready_count(service),
        }

    def is_local(self, service: str) -> bool:
        return bool(get(self.services.get(service, {}), "spec.externalTrafficPolicy") == "Local")

    def balancer_address(self, origin: Origin, trace: Trace) -> str | None:
        """Return the address of the load balancer on a path, "" while it is pending, or None without one."""
        service = self.services.get(trace.service, {})
        is_example = origin == "example" and not trace.client and trace.service != self.visited
        if not is_example or get(service, "spec.type") != "LoadBalancer":
            return trace.balancer or None
        return next(
            (ingress.get("ip") or "" for ingress in get(service, "status.loadBalancer.ingress", ())), ""
        )

    def first_port(self, service: str) -> Document:
        return next(iter(self.services.get(service, {}).get("spec", {}).get("ports") or ()), {})

    def node_port(self, service: str) -> int:
        return self.first_port(service).get("nodePort", 0)

    def target_port(self, trace: Trace) -> int:
        ports = (
            port
            for endpoint_slice in self.slices.get(trace.service, ())
            for port in endpoint_slice.get("ports") or ()
        )
        return trace.port or next((port.get("port") or 0 for port in ports), 0)

    def build_row(self, origin: Origin, trace: Trace) -> PathRow:
        service, fault = trace.service, trace.fault
        if (
            fault == "no_dns"
            and DNS_SERVICE in self.services
            and not self.rule_endpoints(trace.node, DNS_SERVICE)
        ):
            service = DNS_SERVICE  # its empty rule is the cause
        in_slices, rule = self.listed_endpoints(service), self.rule_endpoints(trace.node, service)
        if self.hides and fault in ("policy", "no_route", "no_pod"):
            fault = "no_answer"  # the client cannot tell them apart
        endpoints = tuple(dict.fromkeys((*trace.endpoints, *(() if origin == "typed" else rule))))
        shown = sorted(sorted(endpoints, key=lambda endpoint: endpoint.ip != trace.ip)[:ENDPOINTS_SHOWN])
        name = trace.name or (service.partition("/")[2] if trace.client and origin == "visitor" else "")
        slices = self.slices.get(service, ())
        direction, policies = (
            self.find_denying_policies(trace) if trace.fault in ("policy", "no_dns") else ("", [])
        )
        return {
            "origin": origin,
            "at": trace.at,
            "fault": fault,
            "status": trace.status,
            "balancer": self.balancer_address(origin, trace),
            "is_local": self.is_local(service),
            "seen_as": trace.seen_as,
            "client": trace.client,
            "name": name,
            "ingress": trace.ingress,
            "route": trace.route,
            "tried": list(trace.tried[:ENDPOINTS_SHOWN]),
            # Ready DNS pods that the scope leaves out must not look as if they were missing.
            "has_dns_pods": DNS_SERVICE in self.services
            and not (self.scope.omits_object(DNS_SERVICE) and self.listed_endpoints(DNS_SERVICE)),
            "node": trace.node,
            "service": service,
            "cluster_ip": self.services.get(service, {}).get("spec", {}).get("clusterIP", ""),
            "port": self.first_port(service).get("port", 0),
            "node_port": self.node_port(service),
            "is_entrance": origin != "typed" and service == self.entrance,
            "ip": trace.ip,
            "target_port": self.target_port(trace),
            "rule": [
                (endpoint.ip, endpoint.pod, host_of(endpoint.ip), endpoint in in_slices) for endpoint in shown
            ],
            "rule_size": len(endpoints),
            "is_stale": self.kernel(trace.node) is not None and rule != in_slices,
            "is_assumed": self.hides,
            "slice": slices[0]["metadata"]["name"] if slices else "",
            "ready": [
                (endpoint.ip, endpoint.pod, host_of(endpoint.ip), endpoint in rule)
                for endpoint in in_slices[:ENDPOINTS_SHOWN]
            ],
            "ready_count": len(in_slices),
            "unready_count": self.unready_count(service),
            "policies": policies[:2],
            "is_egress": direction == "Egress",
            "unreached": self.describe_unreached(trace),
            "services": [key for key in self.services if key != DNS_SERVICE][:SERVICES_SHOWN],
        }


def host_of(ip: str) -> str:
    return machine_of(ip) if ip.startswith((POD_PREFIX, NODE_PREFIX)) else ""
