"""Limits the memory used by the bodies of pending requests.

A request can stay pending for seconds, even after its client disconnects. Bodies that are still arriving are
limited in web_server.py.
"""

from collections import Counter, deque

from k8sarch.site.asgi_types import Application, Message, Receive, Scope, Send
from k8sarch.site.limits import HELD_BYTES_A_NETWORK, HELD_BYTES_MAX, SMALL_BODY_BYTES
from k8sarch.site.proxies import network_in

BUSY = b"The server is busy with other large requests. Nothing was changed. Try again in a moment.\n"
BUSY_HEADERS = [(b"content-type", b"text/plain; charset=utf-8"), (b"retry-after", b"1")]


def limit_held_bodies(application: Application) -> Application:
    """Wrap `application` so that a large body gets the status 503 while too many others are in memory."""
    held: Counter[str] = Counter()  # bytes, by network

    async def limited(scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] != "http":
            await application(scope, receive, send)
            return
        messages = deque([await receive()])
        while messages[-1].get("more_body"):
            messages.append(await receive())
        size = sum(len(message.get("body", b"")) for message in messages)

        async def receive_again() -> Message:
            return messages.popleft() if messages else await receive()

        if size <= SMALL_BODY_BYTES:
            await application(scope, receive_again, send)
            return
        network = network_in(scope)
        if held[network] + size > HELD_BYTES_A_NETWORK or held.total() + size > HELD_BYTES_MAX:
            await send({"type": "http.response.start", "status": 503, "headers": BUSY_HEADERS})
            await send({"type": "http.response.body", "body": BUSY})
            return
        held[network] += size
        try:
            await application(scope, receive_again, send)
        finally:
            held[network] -= size
            if not held[network]:
                del held[network]

    return limited
