"""Finds the pod for `…/services/NAME:PORT/proxy` and `…/pods/NAME:PORT/proxy`.

Source: `pkg/registry/core/service/storage/storage.go` and `pkg/registry/core/pod/strategy.go`
(ResourceLocation), apimachinery `pkg/util/net/util.go` (SplitSchemeNamePort).
"""

import re
from collections.abc import Callable, Iterable

from ..api.document import Document, get
from ..api.errors import BadRequest, NotFound, ServiceUnavailable
from ..api.resources.endpointslice import SERVICE_NAME
from ..kernel.rng import Rng
from .admission.attempt import Objects
from .messages import Request
from .watch_cache import WatchCache

USUAL_PORT = 80
# the part for the API server, and the path for the program
PROXY_PATH = re.compile(r"(/api/v1/namespaces/[^/]+/(?:pods|services)/[^/]+/proxy)(/.*)?")


def backend_of(request: Request, cache: WatchCache, rng: Rng) -> tuple[Document, int]:
    """The pod and port to which a request goes; for a Service, a random ready pod. Raises StatusError."""
    named = (request.name or "").split(":")
    scheme, name, port = named if len(named) == 3 else ("", named[0], named[1] if len(named) == 2 else "")
    if len(named) > 3 or scheme not in ("", "http", "https"):
        raise BadRequest(f'invalid {request.resource.removesuffix("s")} request "{request.name}"')
    key = f"{request.namespace}/{name}"
    if request.resource == "pods":
        pod = cache.find("pods", key)
        if pod is None:
            raise NotFound("pods", name)
        return pod, number_of(port) if port else first_port(pod)
    service = cache.find("services", key)
    if service is None:
        raise NotFound("services", name)
    if port_of(service, port) is None:
        raise ServiceUnavailable(f'no service port "{port}" found for service "{name}"')
    found = pod_behind(service, port, cache, rng.below)
    if found is None:
        raise ServiceUnavailable(f'no endpoints available for service "{name}"')
    return found


def port_of(service: Document, port: str) -> Document | None:
    """The port of a Service with this number or name; the first one if `port` is empty."""
    ports = get(service, "spec.ports") or []
    return next((each for each in ports if port in ("", str(each["port"]), each.get("name"))), None)


def pod_behind(
    service: Document, port: str, objects: Objects | WatchCache, below: Callable[[int], int]
) -> tuple[Document, int] | None:
    """A random ready pod behind a port of a Service, with the pod's own port; None if there is none.
    `below(count)` returns a random number below `count`."""
    metadata, wanted = service["metadata"], port_of(service, port)
    if wanted is None:
        return None
    found = [
        (get(endpoint, "targetRef.name"), own["port"])
        for each in objects.all("endpointslices")
        if each["metadata"].get("namespace") == metadata["namespace"]
        and get(each, ("metadata", "labels", SERVICE_NAME)) == metadata["name"]
        for own in first_named(each.get("ports") or (), wanted.get("name") or "")
        for endpoint in each.get("endpoints") or ()
        if get(endpoint, "conditions.ready") and get(endpoint, "targetRef.kind") == "Pod"
    ]
    if not found:
        return None
    name, number = found[below(len(found))]
    pod = objects.find("pods", f"{metadata['namespace']}/{name}")
    return None if pod is None else (pod, number)


def first_named(ports: Iterable[Document], name: str) -> list[Document]:
    """The first port of an EndpointSlice with this name and a number, if there is one."""
    return [port for port in ports if (port.get("name") or "") == name and port.get("port")][:1]


def number_of(port: str) -> int:
    """Parse the number of a port. Raises BadRequest."""
    if not port.isascii() or not port.isdigit() or len(port) > 5 or not 0 < int(port) < 65_536:
        raise BadRequest(f'"{port[:40]}" is not a port')
    return int(port)


def first_port(pod: Document) -> int:
    """The first port that a pod declares."""
    ports = [port["containerPort"] for each in pod["spec"]["containers"] for port in each.get("ports") or ()]
    return ports[0] if ports else USUAL_PORT
