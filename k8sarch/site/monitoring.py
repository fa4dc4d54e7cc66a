"""The endpoints for probes and metrics: `/healthz`, `/readyz` and `/metrics`.

The event loop serves them itself, for any host name, and never asks the database. Otherwise a restart of the
database would make Kubernetes restart every server.
"""

import asyncio
import faulthandler
import time
from collections.abc import Callable

from django.conf import settings
from django.utils.crypto import constant_time_compare
from prometheus_client import CONTENT_TYPE_PLAIN_0_0_4, Counter, Histogram, generate_latest

from k8sarch.site.asgi_types import Application, Message, Receive, Scope, Send

TEXT = "text/plain; charset=utf-8"
RESPONSES = Counter("k8sarch_http_responses", "Responses to HTTP requests, by status", ["status"])
LATENCY = Histogram("k8sarch_http_response_seconds", "Time until a response begins")


def with_monitoring(application: Application, is_ready: Callable[[], bool]) -> Application:
    """Wrap `application` with the three endpoints, and measure its other HTTP requests."""

    async def monitored(scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] != "http":
            await application(scope, receive, send)
        elif scope["path"] == "/healthz":
            await send_text(send, 200, b"ok\n")
        elif scope["path"] == "/readyz":
            await (send_text(send, 200, b"ok\n") if is_ready() else send_text(send, 503, b"leaving\n"))
        elif scope["path"] == "/metrics" and settings.METRICS_TOKEN:
            await _send_metrics(scope, send)
        else:
            await application(scope, receive, _with_metrics(send))

    return monitored


def exit_if_blocked(loop: asyncio.AbstractEventLoop, seconds: float) -> None:
    """End the process with status 1 and the stacks of its threads if the event loop stands still for up to
    `seconds`. This is for supervisors that have no liveness probe. The timer of `faulthandler` needs no
    interpreter lock, so it also ends a call into a C library."""
    faulthandler.dump_traceback_later(seconds, exit=True)
    loop.call_later(seconds / 10, exit_if_blocked, loop, seconds)


def _with_metrics(send: Send) -> Send:
    begun = time.monotonic()

    async def measured_send(message: Message) -> None:
        if message["type"] == "http.response.start":
            RESPONSES.labels(message["status"]).inc()
            LATENCY.observe(time.monotonic() - begun)
        await send(message)

    return measured_send


async def _send_metrics(scope: Scope, send: Send) -> None:
    given = dict(scope["headers"]).get(b"authorization", b"")
    if constant_time_compare(given, f"Bearer {settings.METRICS_TOKEN}"):
        await send_text(send, 200, generate_latest(), content_type=CONTENT_TYPE_PLAIN_0_0_4)
    else:
        await send_text(send, 403, b"Send the header 'Authorization: Bearer' with K8SARCH_METRICS_TOKEN.\n")


async def send_text(
    send: Send, status: int, body: bytes, *headers: tuple[bytes, bytes], content_type: str = TEXT
) -> None:
    """Send a whole HTTP response."""
    content = [(b"content-type", content_type.encode()), (b"content-length", b"%d" % len(body))]
    await send({"type": "http.response.start", "status": status, "headers": [*content, *headers]})
    await send({"type": "http.response.body", "body": body})
