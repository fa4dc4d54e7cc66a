"""The ASGI application that Daphne serves: pages, static files and WebSockets.

A WebSocket must come from a page of an allowed host, and of this site.
"""

import os
from urllib.parse import urlsplit

import django
from django.conf import settings

os.environ.setdefault("DJANGO_SETTINGS_MODULE", "k8sarch.settings")
django.setup(set_prefix=False)

# These imports need the apps, which django.setup() has loaded.
from channels.auth import AuthMiddlewareStack  # noqa: E402
from channels.routing import ProtocolTypeRouter, URLRouter  # noqa: E402
from channels.security.websocket import AllowedHostsOriginValidator, WebsocketDenier  # noqa: E402

import courses.routing  # noqa: E402
import k8sarch.sandbox.routing  # noqa: E402
from courses.identity.priorities import load_client  # noqa: E402
from k8sarch.gateway.kubernetes_api import too_large_status  # noqa: E402
from k8sarch.gateway.sandbox_clients import serve_client  # noqa: E402
from k8sarch.sandbox.limits import CLIENT_BODY_BYTES_MAX  # noqa: E402
from k8sarch.sandbox.web.heartbeat import with_early_heartbeat, with_heartbeat  # noqa: E402
from k8sarch.sandbox.web.open_sockets import track_sockets  # noqa: E402
from k8sarch.sharding.lookup import Lookup, with_ping  # noqa: E402
from k8sarch.sharding.process import process  # noqa: E402
from k8sarch.sharding.router import Router  # noqa: E402
from k8sarch.site.asgi_types import Application, Receive, Scope, Send  # noqa: E402
from k8sarch.site.entrance import Entrance, limit_held_bodies, limit_sockets  # noqa: E402
from k8sarch.site.handlers import Pages, StaticFiles  # noqa: E402
from k8sarch.site.limits import IMPORT_BODY_BYTES_MAX, IMPORT_PATH, WEB_BODY_BYTES_MAX  # noqa: E402
from k8sarch.site.monitoring import with_monitoring  # noqa: E402
from k8sarch.site.socket_language import with_language  # noqa: E402

NOT_FOUND = 4404
CLIENTS = "/clusters/"  # the Kubernetes API of the sandboxes

django_application, static_files = Pages(), StaticFiles()


def body_refusal(path: str) -> tuple[str, bytes]:
    """The content type and text of the response to a body over the limit, which web_server.py sends."""
    if path.startswith(CLIENTS):
        return "application/json", too_large_status(CLIENT_BODY_BYTES_MAX)
    why = f"a form has {WEB_BODY_BYTES_MAX // 1024} KiB at most"
    if path == IMPORT_PATH:
        why = f"an import has {IMPORT_BODY_BYTES_MAX >> 20} MB at most, so export fewer namespaces"
    return "text/plain; charset=utf-8", f"This request cannot be read: {why}. Nothing was changed.\n".encode()


async def _close_unknown_socket(scope: Scope, receive: Receive, send: Send) -> None:
    """Close a socket with an unknown path. Accepts it first, because otherwise the page does not get the
    close code."""
    await receive()
    await send({"type": "websocket.accept"})
    await send({"type": "websocket.close", "code": NOT_FOUND})


async def _http_application(scope: Scope, receive: Receive, send: Send) -> None:
    """Serve static files directly, and everything else with Django."""
    if static_files.has(scope["path"]):
        await static_files(scope, receive, send)
        return
    await django_application(scope, receive, send)


def _only_from_this_site(application: Application) -> Application:
    """Refuse a WebSocket whose page has another port, because the ports of a host share their cookies."""

    async def guarded(scope: Scope, receive: Receive, send: Send) -> None:
        headers = dict(scope["headers"])
        origin = urlsplit(headers.get(b"origin", b"").decode("latin1")).netloc
        host = headers.get(b"host", b"").decode("latin1")
        chosen = application if not host or host == origin else WebsocketDenier()
        await chosen(scope, receive, send)

    return guarded


def _is_known_socket(scope: Scope) -> bool:
    return any(route.pattern.match(scope["path"].removeprefix("/")) for route in websocket_routes)


def _only_known_paths(application: Application) -> Application:
    """Use `application` only for known paths, so that other sockets cost no query."""

    async def routed(scope: Scope, receive: Receive, send: Send) -> None:
        await (application if _is_known_socket(scope) else _close_unknown_socket)(scope, receive, send)

    return routed


def _needs_session(scope: Scope) -> bool:
    return _is_known_socket(scope) if scope["type"] == "websocket" else not static_files.has(scope["path"])


websocket_routes = [
    *k8sarch.sandbox.routing.websocket_urlpatterns,
    *courses.routing.websocket_urlpatterns,
]
websocket_application = AllowedHostsOriginValidator(
    _only_known_paths(limit_sockets(AuthMiddlewareStack(track_sockets(URLRouter(websocket_routes)))))
)

site = ProtocolTypeRouter(
    {
        "http": _http_application,
        "websocket": _only_from_this_site(with_heartbeat(with_language(websocket_application))),
    }
)


async def _serve_locally(scope: Scope, receive: Receive, send: Send) -> None:
    """Serve the site, or the Kubernetes API of a sandbox."""
    await (serve_client if scope.get("path", "").startswith(CLIENTS) else site)(scope, receive, send)


# Only a server has an address. Tests and other commands that use PostgreSQL need no router.
router = (
    Router(_serve_locally, static_files.has) if settings.IS_SHARDED and settings.PROCESS_ADDRESS else None
)
monitored = with_monitoring(
    limit_held_bodies(router or _serve_locally), is_ready=lambda: not process.is_leaving
)
if router is None:
    admitted: Application = Entrance(monitored, load_client, _needs_session)
else:
    admitted = with_ping(Entrance(Lookup(monitored, static_files.has), load_client, _needs_session))
application = with_early_heartbeat(admitted)
