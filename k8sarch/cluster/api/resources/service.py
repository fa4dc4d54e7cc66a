"""Service: a stable address for a changing set of pods."""

from collections.abc import Iterator, Sequence

from ...kernel.clock import Instant
from ..document import Document, get
from ..errors import Problem, duplicate, forbidden, invalid, required
from ..resource import AGE, NAME, Column, Field, Resource
from ..selectors import format_selector, from_map
from ..validation import name_problem

OUTSIDE = ("NodePort", "LoadBalancer")  # types that clients outside the cluster can reach
AFFINITY_TIMEOUT = 10_800  # seconds; default of sessionAffinityConfig.clientIP.timeoutSeconds
ADDRESS_CLAIMS, PORT_CLAIMS = "/registry/ipaddresses/", "/registry/ranges/servicenodeports/"
API_ADDRESS, API_PORT = "10.96.0.1", 6443  # the cluster IP of the Service `kubernetes`, and its target port


def api_server_address(number: int) -> str:
    """The address of an API server, counted from 1."""
    return f"192.168.1.{number}"


def external_cell(service: "Service", now: Instant) -> str:
    spec = service.document["spec"]
    if service.type == "ExternalName":
        return spec.get("externalName", "<none>")
    ingress = get(service.document, "status.loadBalancer.ingress") or ()
    addresses = [each.get("ip") or each.get("hostname", "") for each in ingress]
    addresses += spec.get("externalIPs") or ()
    return ",".join(addresses) or ("<pending>" if service.type == "LoadBalancer" else "<none>")


def ports_cell(service: "Service", now: Instant) -> str:
    written_ports = (
        f"{port['port']}:{port['nodePort']}/{port.get('protocol', 'TCP')}"
        if port.get("nodePort")
        else f"{port['port']}/{port.get('protocol', 'TCP')}"
        for port in service.ports
    )
    return ",".join(written_ports) or "<none>"


class Service(Resource):
    """A stable address for the pods that its selector matches."""

    __slots__ = ()
    api_version, kind, plural, singular, short = "v1", "Service", "services", "service", ("svc",)
    subresources = ("status", "proxy")
    name_rule = "label"
    stored_as = "services/specs"
    categories = ("all",)
    needs_addresses = True
    values_max = 2_000  # every node applies it to the connections of pods
    returns_deleted = True
    selectable = ("spec.clusterIP", "spec.type")

    selector = Field("spec.selector", dict, default={})
    cluster_ip = Field("spec.clusterIP", str, default="")
    ports = Field("spec.ports", list, default=())
    type = Field("spec.type", str, default="ClusterIP")

    columns = (
        NAME,
        Column("Type", lambda service, now: service.type),
        Column("Cluster-IP", lambda service, now: service.cluster_ip or "<none>"),
        Column("External-IP", external_cell),
        Column("Port(s)", ports_cell),
        AGE,
        Column(
            "Selector",
            lambda service, now: (
                format_selector(from_map(service.selector)) if service.selector else "<none>"
            ),
            wide=True,
        ),
    )

    @classmethod
    def claims(cls, document: Document) -> tuple[str, ...]:
        """The keys of its cluster IP and node ports."""
        spec = document["spec"]
        address = spec.get("clusterIP")
        claims = [ADDRESS_CLAIMS + address] if address and address != "None" else []
        numbers = [port.get("nodePort") for port in spec.get("ports") or ()]
        numbers.append(spec.get("healthCheckNodePort"))
        # TCP and UDP may share a number
        return (*claims, *dict.fromkeys(f"{PORT_CLAIMS}{number}" for number in numbers if number))

    @classmethod
    def defaulted(cls, document: Document) -> Document:
        spec = document.get("spec") or {}
        filled = {"type": "ClusterIP", "sessionAffinity": "None", **spec}
        if filled["type"] != "ExternalName":
            is_dual = is_headless_without_selector(filled)
            filled = {
                "internalTrafficPolicy": "Cluster",
                "ipFamilyPolicy": "RequireDualStack" if is_dual else "SingleStack",
                "ipFamilies": ["IPv4", "IPv6"] if is_dual else ["IPv4"],
                **filled,
            }
        if is_reached_from_outside(filled):
            filled.setdefault("externalTrafficPolicy", "Cluster")
        if filled["type"] == "LoadBalancer":
            filled.setdefault("allocateLoadBalancerNodePorts", True)
        if filled["sessionAffinity"] == "ClientIP":
            timeout = get(spec, "sessionAffinityConfig.clientIP.timeoutSeconds", AFFINITY_TIMEOUT)
            filled["sessionAffinityConfig"] = {"clientIP": {"timeoutSeconds": timeout}}
        else:
            filled.pop("sessionAffinityConfig", None)
        if spec.get("ports"):
            filled["ports"] = [
                {"protocol": "TCP", "targetPort": port.get("port"), **port} for port in spec["ports"]
            ]
        status = document.get("status") or {"loadBalancer": {}}
        return (
            document
            if filled == spec and status is document.get("status")
            else {**document, "spec": filled, "status": status}
        )

    @classmethod
    def prepare_for_update(cls, document: Document, current: Document) -> Document:
        """Keep the addresses and ports that the cluster assigned, as far as the new type needs them."""
        new, old = document.get("spec") or {}, current["spec"]
        if new is old:
            return document
        spec, type_ = dict(new), new.get("type", "ClusterIP")
        has_address = type_ != "ExternalName"
        assigned = {  # field → whether the new type needs it
            "clusterIP": has_address,
            "clusterIPs": has_address,
            "ipFamilies": has_address,
            "ipFamilyPolicy": has_address,
            "internalTrafficPolicy": has_address,
            "externalTrafficPolicy": is_reached_from_outside(new),
            "allocateLoadBalancerNodePorts": type_ == "LoadBalancer",
            "loadBalancerClass": type_ == "LoadBalancer",
            "healthCheckNodePort": type_ == "LoadBalancer" and new.get("externalTrafficPolicy") == "Local",
        }
        for field, is_needed in assigned.items():
            if is_needed and field not in spec and field in old:
                spec[field] = old[field]
            elif not is_needed and spec.get(field) == old.get(field):
                spec.pop(field, None)
        numbers = {port.get("name", ""): port.get("nodePort") for port in old.get("ports") or ()}
        asked = frozenset(port.get("nodePort") for port in new.get("ports") or ())
        ports = []
        for port in new.get("ports") or ():
            number = numbers.get(port.get("name", ""))
            if type_ in OUTSIDE and number and number not in asked and not port.get("nodePort"):
                port = {**port, "nodePort": number}
            elif type_ not in OUTSIDE and number and port.get("nodePort") == number:
                port = {key: value for key, value in port.items() if key != "nodePort"}
            ports.append(port)
        if ports:
            spec["ports"] = ports
        return document if spec == new else {**document, "spec": spec}

    def problems(self) -> Iterator[Problem]:
        addresses = get(self.document, "spec.clusterIPs")
        if addresses and not self.cluster_ip:
            yield invalid("spec.clusterIPs", addresses, "must be empty when `clusterIP` is not specified")
            return
        if not self.ports and self.cluster_ip != "None" and self.type != "ExternalName":
            yield required("spec.ports")
        if self.type == "ExternalName":
            name = (self.document["spec"].get("externalName") or "").removesuffix(".")
            if not name:
                yield required("spec.externalName")
            elif wrong := name_problem(name, "subdomain", "spec.externalName"):
                yield wrong
        if self.type in OUTSIDE and self.cluster_ip == "None":
            yield invalid("spec.clusterIPs[0]", "None", f"may not be set to 'None' for {self.type} services")
        yield from duplicate_ports(self.ports)
        yield from family_problems(self.document["spec"])
        policy = self.document["spec"].get("externalTrafficPolicy")
        if policy and not is_reached_from_outside(self.document["spec"]):
            yield invalid(
                "spec.externalTrafficPolicy", policy, "may only be set for externally-accessible services"
            )
        for number, port in enumerate(self.ports):
            if len(self.ports) > 1 and not port.get("name"):
                yield required(f"spec.ports[{number}].name")
            if port.get("nodePort") and self.type not in OUTSIDE:
                yield forbidden(
                    f"spec.ports[{number}].nodePort", f"may not be used when `type` is '{self.type}'"
                )

    def warnings(self) -> Iterator[str]:
        """Source: `pkg/api/service/warnings.go`."""
        spec = self.document["spec"]
        if self.cluster_ip == "None":
            for field in ("loadBalancerIP", "externalIPs"):
                if spec.get(field):
                    yield f"spec.{field} is ignored for headless services"
            if spec["sessionAffinity"] != "None":
                yield "spec.SessionAffinity is ignored for headless services"
        if self.type == "ExternalName" and spec.get("externalIPs"):
            yield 'spec.externalIPs is ignored when spec.type is "ExternalName"'
        if self.type != "ExternalName" and spec.get("externalName"):
            yield 'spec.externalName is ignored when spec.type is not "ExternalName"'

    def problems_of_update(self, old: "Service") -> Iterator[Problem]:
        if (
            old.cluster_ip
            and old.type != "ExternalName"
            and self.type != "ExternalName"
            and self.cluster_ip != old.cluster_ip
        ):
            yield invalid(
                "spec.clusterIPs[0]", [self.cluster_ip] if self.cluster_ip else [], "may not change once set"
            )
        spec, before = self.document["spec"], old.document["spec"]
        balancer, port = spec.get("loadBalancerClass"), spec.get("healthCheckNodePort")
        if self.type == old.type == "LoadBalancer" and balancer != before.get("loadBalancerClass"):
            yield invalid("spec.loadBalancerClass", balancer, "may not change once set")
        if port and before.get("healthCheckNodePort") not in (None, port):
            yield forbidden("spec.healthCheckNodePort", "field is immutable")


def is_headless_without_selector(spec: Document) -> bool:
    """Whether the Service is headless and has no selector. Such a Service may have any IP family."""
    return spec.get("clusterIP") == "None" and not spec.get("selector")


def is_reached_from_outside(spec: Document) -> bool:
    type_ = spec.get("type", "ClusterIP")
    return type_ in OUTSIDE or (type_ == "ClusterIP" and bool(spec.get("externalIPs")))


def family_problems(spec: Document) -> Iterator[Problem]:
    """Validate the IP families: the cluster has only IPv4."""
    if spec.get("type") == "ExternalName" or is_headless_without_selector(spec):
        return
    if spec.get("ipFamilyPolicy") == "RequireDualStack":
        detail = "this cluster is not configured for dual-stack services"
        yield invalid("spec.ipFamilyPolicy", "RequireDualStack", detail)
    for number, family in enumerate(spec.get("ipFamilies") or ()):
        if family != "IPv4":
            yield invalid(f"spec.ipFamilies[{number}]", family, "not configured on this cluster")


def duplicate_ports(ports: Sequence[Document]) -> Iterator[Problem]:
    """Validate that each port is used once for a protocol. The allocation checks the node ports."""
    seen: dict[tuple[str, int], bool] = {}
    for number, port in enumerate(ports):
        key = port.get("protocol", "TCP"), port.get("port", 0)
        if key in seen:
            shown = {"Name": "", "Protocol": key[0], "AppProtocol": None, "Port": key[1]}
            yield duplicate(f"spec.ports[{number}]", {**shown, "TargetPort": 0, "NodePort": 0})
        seen[key] = True
