"""The programs that pass HTTP requests on to Services: ingress controllers, and the proxies of Gateways.

Source: gateway-api.sigs.k8s.io, "API Reference" (the status codes in HTTPRouteRule).

Simplified: the backend of an Ingress or an HTTPRoute cannot be another ingress controller or Gateway.
"""

from ..api.document import Document
from ..api.ingress_controllers import IngressController
from ..cni.connections import REFUSED, follow
from ..cni.dataplane import dataplane_of
from ..cni.http_routes import choose, listeners_in
from ..cni.ingresses import route_for
from ..kernel.cost import TooExpensive, budget
from ..shell.commands.network import HttpRequest, HttpResponse
from .surroundings import NAME_MAX, Surroundings, with_reply

PASSED_ON = "passed on"  # replaces the host in the requests of a proxy, which prevents a loop
UNAVAILABLE = HttpResponse(503, "503 Service Temporarily Unavailable")
BAD_GATEWAY = HttpResponse(502, "502 Bad Gateway")
ROUTING_COST_MAX = 20_000  # for all Ingresses or HTTPRoutes, in one request


def serve_ingress(proxy: Surroundings, controller: IngressController, host: str, path: str) -> HttpResponse:
    """Respond as an ingress controller."""
    node = dataplane_of(proxy.containers)
    ingresses = (
        ingress for ingress in node.ingresses.values() if controller.serves(ingress, node.ingress_classes)
    )
    try:
        with budget(ROUTING_COST_MAX):  # a probe or a hook has no budget of its own
            route = None if host == PASSED_ON else route_for(ingresses, host, path, controller.rewrites)
    except TooExpensive:
        return HttpResponse(500, "The patterns of the Ingresses take too long to simulate.\n")
    if route is None or "service" not in route.backend:
        is_traefik = proxy.process.image.name == "traefik"
        return HttpResponse(404, "404 page not found" if is_traefik else "default backend - 404")
    target = route.backend["service"]
    return pass_on(proxy, f"{route.namespace}/{target['name']}", target["port"], route.path, f"{host}{path}")


def serve_gateway(proxy: Surroundings, request: HttpRequest) -> HttpResponse:
    """Respond as the proxy of a Gateway."""
    namespace, name = proxy.sandbox.pod.partition("/")[0], dict(proxy.process.config.env).get("SERVICE")
    service = dataplane_of(proxy.containers).services.get(f"{namespace}/{name}")
    host, path = request.host.lower(), request.path
    try:
        with budget(ROUTING_COST_MAX):
            listeners = [
                listener
                for listener in listeners_in(service.document if service else {})
                if listener["port"] == request.port
            ]
            chosen = choose(listeners, host, path, request.method, dict(request.headers))
    except TooExpensive:
        return HttpResponse(500, "The routes of the Gateway take too long to simulate.\n")
    if not listeners:
        return HttpResponse(error=REFUSED)
    if chosen is None or request.host == PASSED_ON:
        reply = HttpResponse(404, "404 Not Found\n")
    elif (redirect := chosen.filter("requestRedirect")) is not None:
        reply = HttpResponse(redirect["statusCode"], location=chosen.location(redirect, host, path))
    elif backend := chosen.backend(proxy.containers.rng):
        key, port = f"{backend['namespace']}/{backend['name']}", {"number": backend.get("port", 80)}
        new_path = chosen.new_path(chosen.filter("urlRewrite"), path)
        reply = pass_on(proxy, key, port, new_path, f"{host}{path}", chosen.route)
    else:
        reply = HttpResponse(500, "500 Internal Server Error\n")
    line = f'{host} "{request.method} {path}" {reply.status} route={chosen.route if chosen else "-"}\n'
    proxy.log.write(proxy.containers.now, line)
    return reply


def pass_on(
    proxy: Surroundings, key: str, wanted: Document, path: str, asked: str, route: str = ""
) -> HttpResponse:
    """Send a request to the port `wanted` of the Service `key`. `asked` and `route` are for its trace."""
    containers, ip = proxy.containers, proxy.ip
    service = dataplane_of(containers).services.get(key)
    if service is not None and not service.cluster_ip:
        name = service.document["spec"]["externalName"]
        reply = proxy.fetch(HttpRequest(name, wanted.get("number", 80), path, named=PASSED_ON))
        return BAD_GATEWAY if reply.error else reply
    port = None if service is None else service.port(wanted)
    if service is None or port is None:
        return UNAVAILABLE
    trace = follow(containers, ip, service.cluster_ip, port)._replace(
        at=containers.now,
        client=proxy.sandbox.pod,
        source=ip,
        ingress=asked[:NAME_MAX],
        route=route[:NAME_MAX],
    )
    if trace.fault:
        return UNAVAILABLE._replace(onward=trace)
    reply = containers.programs.ask_pod(trace.ip, trace.port, ip, path, PASSED_ON)
    return (BAD_GATEWAY if reply.error else reply)._replace(onward=with_reply(trace, reply))
