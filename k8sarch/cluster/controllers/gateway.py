"""Implements the Gateway API. Each Gateway gets a Deployment of a proxy, and a Service of the type
LoadBalancer. The controller configures the proxy with the HTTPRoutes, and writes the status of all objects.

Source: gateway-api.sigs.k8s.io, "Implementer's Guide"; GEP-1364 (conditions), GEP-1762 (deployments in the
cluster).

Simplified: the Gateway controller needs no installation. It runs in the controller manager, and serves the
GatewayClasses of example.com/gateway-controller, Cilium, Envoy Gateway, Istio, NGINX and Traefik alike. It
assigns the external address itself, and ignores `addresses` and `infrastructure`. The proxy gets its routes
through an annotation of its Service, so changes reach it only while kube-proxy runs.
"""

import json
import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from hashlib import blake2b

from ..api.document import Document, get, key_of
from ..api.gateway_definitions import CLASSES, GATEWAYS, GROUP, ROUTES, SPECS
from ..api.sizes import charge_document
from ..client.informer import Event
from ..cni.address_plan import external_address
from ..cni.http_routes import CONFIGURATION, PROXY_IMAGE
from ..kernel.clock import Instant, seconds
from .controller import Cache, Controller, Watch, controller_of, transition_time
from .gateway_references import (
    CONTROLLER_NAMES,
    HTTP_ROUTE,
    PROTOCOLS,
    Problem,
    References,
    hostnames,
    keys_of,
    takes_http,
)
from .plan import Create, Delete, Patch, Requeue, Step, Why

LABEL = f"{GROUP}/gateway-name"
PLAIN_NAME = re.compile("[a-z][-a-z0-9]{0,40}")
PARTS = ("services", "deployments")


@dataclass(frozen=True, slots=True)
class Affected:
    """The keys that a change of `resource` can affect."""

    resource: str

    def __call__(self, event: Event, cache: Cache) -> Iterable[str]:
        if self.resource == "deployments":
            owner = controller_of(event.document, "Gateway")
            return (f"{GATEWAYS} {owner}",) if owner else ()
        own = [f"{self.resource} {event.key}"] if self.resource in SPECS else []
        if own and event.old and event.new and event.old.get("spec") == event.new.get("spec"):
            return own
        others = [each for each in (GATEWAYS, ROUTES) if each != self.resource]
        return own + [f"{resource} {key}" for resource in others for key in keys_of(resource, cache)]


class GatewayController(Controller):
    """A key is `resource key` of a GatewayClass, a Gateway or an HTTPRoute."""

    name = "gateway"
    source = "gateway-controller"
    watches = tuple(Watch(each, Affected(each)) for each in (*PARTS, "secrets", "namespaces"))

    def watch_of(self, resource: str) -> Watch | None:
        return Watch(resource, Affected(resource)) if resource in SPECS else None

    def reconcile(self, key: str, cache: Cache) -> Iterator[Step]:
        if not all(cache.informers[each].synced for each in SPECS if each in cache.informers):
            yield Requeue(seconds(1), keeps_causes=True)
            return
        resource, _, key = key.partition(" ")
        references = References(cache)
        document = references.find(resource, key)
        if document is None or "deletionTimestamp" in document["metadata"]:
            return
        if resource == GATEWAYS:
            yield from reconcile_gateway(document, references)
        elif resource == ROUTES:
            yield from reconcile_route(document, references)
        elif resource == CLASSES and document["spec"]["controllerName"] in CONTROLLER_NAMES:
            status = {"conditions": conditions(document, document["status"], cache.now, Accepted=None)}
            yield from write_status(CLASSES, document, status, "is accepted")


def conditions(document: Document, old: Document, now: Instant, **problems: Problem | None) -> list[Document]:
    """Return one condition for each keyword. `old`: the part of the status that has the previous ones."""
    known = {each["type"]: each for each in old.get("conditions", ())}
    return [
        {
            "lastTransitionTime": transition_time(known.get(type_, {}), str(not problem), now),
            "message": problem.message if problem else "",
            "observedGeneration": document["metadata"]["generation"],
            "reason": problem.reason if problem else type_,
            "status": str(not problem),
            "type": type_,
        }
        for type_, problem in problems.items()
    ]


def write_status(resource: str, document: Document, status: Document, verdict: str) -> Iterator[Step]:
    if any(get(document, ("status", field), []) != value for field, value in status.items()):
        yield Why(f"{document['kind']} {key_of(document)} {verdict}")
        yield Patch(resource, key_of(document), {"status": status}, "status")


def reconcile_route(route: Document, references: References) -> Iterator[Step]:
    """Write what each of our Gateways makes of a route. The entries of other controllers stay."""
    old = get(route, "status.parents", [])
    parents = [each for each in old if each["controllerName"] not in CONTROLLER_NAMES]
    backends = (each for rule in route["spec"]["rules"] for each in rule.get("backendRefs", ()))
    unresolved = next(filter(None, (references.backend_problem(route, each) for each in backends)), None)
    verdict = "has no Gateway"
    for reference in route["spec"].get("parentRefs", ()):
        gateway = references.parent(route, reference)
        if gateway and (name := references.controller_name(gateway)):
            _, refusal = references.attach(route, reference, gateway)
            known: Document = next((each for each in old if each["parentRef"] == reference), {})
            found = conditions(route, known, references.cache.now, Accepted=refusal, ResolvedRefs=unresolved)
            parents.append({"conditions": found, "controllerName": name, "parentRef": reference})
            problem = refusal or unresolved
            verdict = (
                f"has a problem. {problem.message}"
                if problem
                else f"is attached to Gateway {key_of(gateway)}"
            )
    yield from write_status(ROUTES, route, {"parents": parents}, verdict)


def reconcile_gateway(gateway: Document, references: References) -> Iterator[Step]:
    cache, key = references.cache, key_of(gateway)
    owned = {each: list(cache.group(each, "owners", gateway["metadata"]["uid"]).values()) for each in PARTS}
    is_ours = bool(references.controller_name(gateway))
    statuses, served = listeners_of(gateway, references) if is_ours else ([], [])
    service, deployment = (owned[each][0] if owned[each] else {} for each in PARTS)
    address = external_address(get(service, "spec.clusterIP", "")) if served else ""
    refusal = waiting = None
    if not served:
        refusal = Problem("ListenersNotValid", "No listener is valid")
        waiting = refusal._replace(reason="Invalid")
    elif not address:
        waiting = Problem("AddressNotAssigned", f"Waiting for its own Service {proxy_name(gateway)}")
    elif not get(deployment, "status.availableReplicas"):
        waiting = Problem("NoResources", f"Deployment {proxy_name(gateway)} has no available pod")
    if is_ours:
        status = {
            "addresses": [{"type": "IPAddress", "value": address}] if address else [],
            "conditions": conditions(
                gateway, gateway["status"], cache.now, Accepted=refusal, Programmed=waiting
            ),
            "listeners": statuses,
        }
        verdict = f"is not programmed. {waiting.message}" if waiting else f"is programmed at {address}"
        yield from write_status(GATEWAYS, gateway, status, verdict)
    if served:
        yield from provide_proxy(gateway, served, service, deployment, address)
        return
    for resource, part in zip(PARTS, (service, deployment), strict=True):
        if get(part, "metadata.name") == proxy_name(gateway) and not get(part, "metadata.deletionTimestamp"):
            yield Why(f"Gateway {key} no longer needs its {part['kind']}")
            yield Delete(resource, part)


def listeners_of(gateway: Document, references: References) -> tuple[list[Document], list[Document]]:
    """Return the status of each listener, and the proxy's configuration for the valid ones."""
    attached: dict[str, dict[str, Document]] = {}
    by_age = sorted(
        references.all(ROUTES), key=lambda each: (each["metadata"]["creationTimestamp"], key_of(each))
    )
    for route in by_age:
        for reference in route["spec"].get("parentRefs", ()):
            if references.parent(route, reference) is gateway:
                for name in references.attach(route, reference, gateway)[0]:
                    attached.setdefault(name, {})[key_of(route)] = route
    old = {each["name"]: each for each in gateway["status"].get("listeners", ())}
    statuses, served = [], []
    for listener in gateway["spec"]["listeners"]:
        name, routes = listener["name"], attached.get(listener["name"], {})
        refusal, unresolved = (
            listener_problem(gateway, listener),
            references.certificate_problem(gateway, listener),
        )
        if not refusal and not takes_http(listener):
            unresolved = Problem("InvalidRouteKinds", "Only HTTPRoutes are supported")
        invalid = Problem("Invalid", "The listener is not valid") if refusal or unresolved else None
        problems = {"Accepted": refusal, "Programmed": invalid, "ResolvedRefs": unresolved}
        statuses.append(
            {
                "attachedRoutes": len(routes),
                "conditions": conditions(gateway, old.get(name, {}), references.cache.now, **problems),
                "name": name,
                "supportedKinds": [HTTP_ROUTE] if takes_http(listener) else [],
            }
        )
        if not invalid:
            entry = {field: listener.get(field, "") for field in ("port", "protocol", "hostname")}
            entry["routes"] = [
                {"name": key, "hostnames": hostnames(listener, route), "rules": references.rules_of(route)}
                for key, route in routes.items()
            ]
            charge_document(entry)
            served.append(entry)
    return statuses, served


def listener_problem(gateway: Document, listener: Document) -> Problem | None:
    if listener["protocol"] not in PROTOCOLS:
        return Problem("UnsupportedProtocol", "Only HTTP and HTTPS are supported")
    for other in gateway["spec"]["listeners"]:
        is_distinct = other["protocol"] == listener["protocol"] and other.get("hostname") != listener.get(
            "hostname"
        )
        if other is not listener and other["port"] == listener["port"] and not is_distinct:
            return Problem("PortUnavailable", f"It conflicts with the listener {other['name']}")
    return None


def short_name(gateway: Document) -> str:
    """The name of a Gateway, or a hash if it does not suit a label and a Service."""
    name: str = gateway["metadata"]["name"]
    return name if PLAIN_NAME.fullmatch(name) else f"g{blake2b(name.encode(), digest_size=5).hexdigest()}"


def proxy_name(gateway: Document) -> str:
    return f"{short_name(gateway)}-proxy"


def provide_proxy(
    gateway: Document, served: list[Document], service: Document, deployment: Document, address: str
) -> Iterator[Step]:
    """Create the Service and the Deployment of a Gateway, or update the configuration."""
    key, own, name, labels = (
        key_of(gateway),
        gateway["metadata"],
        proxy_name(gateway),
        {LABEL: short_name(gateway)},
    )
    owner = {"apiVersion": gateway["apiVersion"], "kind": "Gateway", "name": own["name"], "uid": own["uid"]}
    metadata = {
        "name": name,
        "namespace": own["namespace"],
        "labels": labels,
        "ownerReferences": [{**owner, "controller": True}],
    }
    numbers = list(dict.fromkeys(each["port"] for each in served))
    ports = [{"name": f"port-{number}", "port": number} for number in numbers]
    configuration = json.dumps(served, sort_keys=True, separators=(",", ":"))
    annotated = {"annotations": {CONFIGURATION: configuration}}
    spec: Document
    if not service:
        spec = {"type": "LoadBalancer", "selector": labels, "ports": ports}
        yield Why(f"Gateway {key} needs a Service")
        yield Create(
            "services",
            {"apiVersion": "v1", "kind": "Service", "metadata": metadata | annotated, "spec": spec},
        )
    else:
        has_ports = [each["port"] for each in get(service, "spec.ports", ())] == numbers
        if not has_ports or get(service, ("metadata", "annotations", CONFIGURATION)) != configuration:
            yield Why(f"The proxy of Gateway {key} needs a new configuration")
            yield Patch(
                "services",
                key_of(service),
                {"metadata": annotated, "spec": {} if has_ports else {"ports": ports}},
            )
        if (
            address
            and service["spec"]["type"] == "LoadBalancer"
            and not get(service, "status.loadBalancer.ingress")
        ):
            yield Why(f"Gateway {key} gets the address {address}")
            yield Patch(
                "services",
                key_of(service),
                {"status": {"loadBalancer": {"ingress": [{"ip": address}]}}},
                "status",
            )
    if not deployment:
        container = {
            "name": "proxy",
            "image": f"{PROXY_IMAGE}:1",
            "env": [{"name": "SERVICE", "value": name}],
        }
        template = {"metadata": {"labels": labels}, "spec": {"containers": [container]}}
        spec = {"selector": {"matchLabels": labels}, "template": template}
        yield Why(f"Gateway {key} needs a proxy")
        yield Create(
            "deployments", {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": metadata, "spec": spec}
        )
