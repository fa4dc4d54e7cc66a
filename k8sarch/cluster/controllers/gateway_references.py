"""Resolves the references between the objects of the Gateway API: which listeners take a route, and whether
its backends may be used.

Source: gateway-api.sigs.k8s.io, "API Reference" (ParentReference, AllowedRoutes, ReferenceGrant, and the
reasons of the conditions).
"""

from typing import NamedTuple

from ..api.document import Document, get
from ..api.gateway_definitions import CLASSES, GATEWAYS, GRANTS, GROUP, schema_of
from ..api.selectors import document_selects
from ..api.structural import problems_in, with_defaults
from ..cni.http_routes import covers
from ..kernel.cost import charge
from .controller import Cache

CONTROLLER_NAMES = (
    "example.com/gateway-controller",  # as in the documentation of Kubernetes
    "gateway.envoyproxy.io/gatewayclass-controller",
    "gateway.nginx.org/nginx-gateway-controller",
    "io.cilium/gateway-controller",
    "istio.io/gateway-controller",
    "traefik.io/gateway-controller",
)
HTTP_ROUTE = {"group": GROUP, "kind": "HTTPRoute"}
PROTOCOLS = ("HTTP", "HTTPS")


class Problem(NamedTuple):
    """Why a condition is False."""

    reason: str
    message: str


def keys_of(resource: str, cache: Cache) -> list[str]:
    """The keys of the objects of a kind, which may not be defined."""
    return list(cache.all(resource)) if resource in cache.informers else []


def hostnames(listener: Document, route: Document) -> list[str]:
    """The hostnames of a route that a listener serves. An empty one stands for all."""
    own, wanted = listener.get("hostname", ""), route["spec"].get("hostnames") or [""]
    charge(len(wanted))
    return [each for each in wanted if covers(own, each) or covers(each, own)]


def takes_http(listener: Document) -> bool:
    return listener["protocol"] in PROTOCOLS and HTTP_ROUTE in (
        listener["allowedRoutes"].get("kinds") or [HTTP_ROUTE]
    )


def target_of(reference: Document, source: Document) -> str:
    """The key of the object to which `source` refers."""
    return f"{reference.get('namespace', source['metadata']['namespace'])}/{reference['name']}"


class References:
    """The objects of the Gateway API during one reconciliation."""

    def __init__(self, cache: Cache) -> None:
        self.cache = cache
        self.known: dict[tuple[str, str], Document | None] = {}

    def find(self, resource: str, key: str) -> Document | None:
        """Return an object with its defaults. Anybody can define these kinds with another schema, so an
        object that does not fit ours counts as absent."""
        charge(2)
        if (resource, key) not in self.known:
            schema = schema_of(resource)
            found = with_defaults(schema, self.cache.find(resource, key))
            is_valid = found and ("/" in key) != (resource == CLASSES) and not any(problems_in(schema, found))
            self.known[resource, key] = found if is_valid else None
        return self.known[resource, key]

    def all(self, resource: str) -> list[Document]:
        return [found for key in keys_of(resource, self.cache) if (found := self.find(resource, key))]

    def controller_name(self, gateway: Document) -> str:
        """The controller of a Gateway; empty if it is not ours."""
        name = get(self.find(CLASSES, gateway["spec"]["gatewayClassName"]) or {}, "spec.controllerName")
        return name if name in CONTROLLER_NAMES else ""

    def parent(self, route: Document, reference: Document) -> Document | None:
        is_gateway = (reference["group"], reference["kind"]) == (GROUP, "Gateway")
        return self.find(GATEWAYS, target_of(reference, route)) if is_gateway else None

    def attach(
        self, route: Document, reference: Document, gateway: Document
    ) -> tuple[list[str], Problem | None]:
        """Return the names of the listeners that take a route, and why there is none."""
        charge(2 * len(gateway["spec"]["listeners"]))
        named = [
            each
            for each in gateway["spec"]["listeners"]
            if reference.get("sectionName") in (None, each["name"])
            and reference.get("port") in (None, each["port"])
        ]
        if not named:
            return [], Problem("NoMatchingParent", "No listener has this sectionName and port")
        allowing = [each for each in named if takes_http(each) and self.allows(gateway, each, route)]
        if not allowing:
            return [], Problem("NotAllowedByListeners", "No listener allows HTTPRoutes of this namespace")
        if names := [each["name"] for each in allowing if hostnames(each, route)]:
            return names, None
        return [], Problem("NoMatchingListenerHostname", "No listener serves a hostname of this route")

    def allows(self, gateway: Document, listener: Document, route: Document) -> bool:
        allowed, namespace = listener["allowedRoutes"]["namespaces"], route["metadata"]["namespace"]
        if allowed["from"] == "Selector":
            labels = get(self.cache.find("namespaces", namespace) or {}, "metadata.labels")
            return document_selects(allowed.get("selector"), labels)
        return bool(allowed["from"] == "All" or namespace == gateway["metadata"]["namespace"])

    def denial(self, source: Document, reference: Document) -> Problem | None:
        """Check that a reference stays in its namespace, or has a ReferenceGrant."""
        own, kind = source["metadata"]["namespace"], reference["kind"]
        namespace = reference.get("namespace", own)
        if namespace == own:
            return None
        target = {"group": "", "kind": kind}
        for grant in self.all(GRANTS):
            spec = grant["spec"]
            if (
                grant["metadata"]["namespace"] == namespace
                and {"group": GROUP, "kind": source["kind"], "namespace": own} in spec["from"]
                and (target in spec["to"] or {**target, "name": reference["name"]} in spec["to"])
            ):
                return None
        return Problem("RefNotPermitted", f"No ReferenceGrant allows {kind} {target_of(reference, source)}")

    def backend_problem(self, route: Document, backend: Document) -> Problem | None:
        if (backend["group"], backend["kind"]) != ("", "Service"):
            return Problem("InvalidKind", "A backend must be a Service")
        if denial := self.denial(route, backend):
            return denial
        key = target_of(backend, route)
        service = self.cache.find("services", key)
        if service is None:
            return Problem("BackendNotFound", f"Service {key} does not exist")
        ports = get(service, "spec.ports", ())
        charge(2 + len(ports) // 5)
        if all(each["port"] != backend.get("port") for each in ports):
            return Problem("BackendNotFound", f"Service {key} has no port {backend.get('port')}")
        return None

    def certificate_problem(self, gateway: Document, listener: Document) -> Problem | None:
        references = get(listener, "tls.certificateRefs", ())
        if listener["protocol"] == "HTTPS" and not references:
            return Problem("InvalidCertificateRef", "An HTTPS listener needs tls.certificateRefs")
        for reference in references:
            key = target_of(reference, gateway)
            if denial := self.denial(gateway, reference):
                return denial
            if get(self.cache.find("secrets", key) or {}, "type") != "kubernetes.io/tls":
                return Problem("InvalidCertificateRef", f"There is no TLS Secret {key}")
        return None

    def rules_of(self, route: Document) -> list[Document]:
        """The rules of a route as its proxy needs them; see cni/http_routes.py."""

        def resolved(backend: Document) -> Document:
            known = {"name": backend["name"], "weight": backend["weight"]}
            if self.backend_problem(route, backend):
                return known
            return known | {"namespace": target_of(backend, route).partition("/")[0], "port": backend["port"]}

        return [
            {**rule, "backendRefs": [resolved(each) for each in rule.get("backendRefs", ())]}
            for rule in route["spec"]["rules"]
        ]
