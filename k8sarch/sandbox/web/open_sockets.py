"""Finds open sockets by session, account or owner, so that a sign-out, a new password or a lost right closes
them at once.

Every WebSocket of the site passes `track_sockets`, which registers it under the names of its session and
account; consumers add further names. Sockets are closed with TRY_AGAIN, so the page reconnects and is
identified again. The functions can be called from any thread.
"""

import asyncio
from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass, field
from urllib.parse import parse_qs
from uuid import uuid4

from django.contrib.sessions.backends.base import SessionBase

from k8sarch.sandbox.web.identity import known_owner
from k8sarch.sharding import broadcast
from k8sarch.site.asgi_types import Application, Receive, Scope, Send
from k8sarch.site.background import spawn
from k8sarch.site.limits import TRY_AGAIN

SESSION = "session"  # the key for a value that no other session has, even of the same account


@dataclass(eq=False, slots=True)
class OpenSocket:
    """An open socket, with the names that it is registered under."""

    loop: asyncio.AbstractEventLoop
    send: Send
    names: set[str] = field(default_factory=set)
    is_closed: bool = False
    is_forgotten: bool = False  # must not be registered any more

    def end(self) -> None:
        """Close the socket soon. Can be called from any thread."""
        if not self.loop.is_closed():
            self.loop.call_soon_threadsafe(lambda: spawn(self._close()))

    async def _close(self) -> None:
        if not self.is_closed:
            await self.send({"type": "websocket.close", "code": TRY_AGAIN})


sockets_by_name: dict[str, set[OpenSocket]] = defaultdict(set)


def session_name(session: SessionBase) -> str:
    """Return the name for a session: its own if somebody signed in, else its browser's; "" if it has none."""
    session_id = session.get(SESSION) or known_owner(session)
    return browser_name(session_id) if session_id else ""


def browser_name(owner: str) -> str:
    """Return the name for the sockets of browsers that are `owner` without being signed in."""
    return f"session/{owner}"


def account_name(user_id: object) -> str:
    """Return the name for all sockets of an account."""
    return f"account/{user_id}"


def watching_name(owner: str) -> str:
    """Return the name for the sockets of other people who watch sandboxes of `owner`."""
    return f"watching/{owner}"


def clusters_name(session: SessionBase) -> str:
    """Return the name for the sockets on which one person has clusters open."""
    return owner_clusters_name(known_owner(session) or session.session_key)


def owner_clusters_name(owner: str | None) -> str:
    """Return the same name, from the ID of the owner."""
    return f"clusters/{owner}"


def give_own_name(session: SessionBase) -> None:
    """Give the session of a signed-in user a name of its own."""
    session[SESSION] = uuid4().hex


def register(scope: Scope, name: str) -> None:
    """Register the socket of `scope` under another name, until it closes."""
    socket: OpenSocket | None = scope.get("open_socket")
    if socket is not None and name and not socket.is_forgotten:
        socket.names.add(name)
        sockets_by_name[name].add(socket)


def _forget(socket: OpenSocket) -> None:
    """Remove the socket from all names."""
    socket.is_forgotten = True
    names, socket.names = socket.names, set()
    for name in names:
        sockets_by_name[name].discard(socket)
        if not sockets_by_name[name]:
            del sockets_by_name[name]


def _replace_earlier(scope: Scope) -> None:
    """Close the earlier socket of the same page. The page reconnects when it notices that its connection
    broke. The server may not have noticed yet, and would count both sockets."""
    query = parse_qs(scope["query_string"].decode("latin1"))
    page = query.get("page", [""])[0][:40]
    if not page:
        return
    name = f"page/{session_name(scope['session'])}/{page}{scope['path']}"
    for earlier in list(sockets_by_name.get(name, ())):
        earlier.end()
        _forget(earlier)
    register(scope, name)


def count(name: str) -> int:
    """Count the sockets that are registered under `name`."""
    return len(sockets_by_name[name]) if name in sockets_by_name else 0


def end(names: Iterable[str]) -> None:
    """Close every socket that is registered under one of `names`, in all processes."""
    names = list(names)
    _end_here(names)
    broadcast.send("end_sockets", names)


def _end_here(names: list[str]) -> None:
    for name in names:
        for socket in list(sockets_by_name.get(name, ())):
            socket.end()


broadcast.on("end_sockets", _end_here)


def track_sockets(application: Application) -> Application:
    """Wrap `application` so that its sockets are registered under their session and account."""

    async def tracked_application(scope: Scope, receive: Receive, send: Send) -> None:
        socket = OpenSocket(asyncio.get_running_loop(), send)
        scope = {**scope, "open_socket": socket}
        register(scope, session_name(scope["session"]))
        if scope["user"].is_authenticated:
            register(scope, account_name(scope["user"].pk))
        _replace_earlier(scope)
        try:
            await application(scope, receive, send)
        finally:
            socket.is_closed = True
            _forget(socket)

    return tracked_application
