"""Serves static files and Django's pages over ASGI with few threads.

Django's own ASGI handler creates a thread and a database connection for each request, another thread to end
it, and switches threads for every middleware. While a class logged in, that was half of all computing
(measured). Here the middleware and the view of a page run in one thread of a small pool, whose connection
stays open. If all threads are busy, requests wait by the rule of `admission.py`. WhiteNoise serves static
files without Django.
"""

import re
from collections.abc import AsyncIterator, Awaitable, Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import AsyncExitStack, asynccontextmanager
from pathlib import Path
from typing import IO, Any

from asgiref.sync import ThreadSensitiveContext, iscoroutinefunction, sync_to_async
from django.conf import settings
from django.core.handlers.asgi import ASGIHandler
from django.core.handlers.base import BaseHandler
from django.db import connection, connections
from django.http import HttpRequest, HttpResponseBadRequest
from django.http.response import HttpResponseBase
from django.urls import Resolver404, resolve
from whitenoise.middleware import WhiteNoiseMiddleware

from k8sarch.site.admission import FairQueue, slot_releaser
from k8sarch.site.asgi_types import Message, Receive, Scope, Send
from k8sarch.site.limits import (
    FORM_PARTS_MAX,
    IMPORT_PARTS_MAX,
    IMPORT_PATH,
    SIGN_IN_TIMEOUT,
    VISITOR_TIMEOUT,
)

PAGES_AT_ONCE = 4  # threads; more would only wait for Python's interpreter lock and for each other's writes
# A learner on a new device is a visitor until these pages know them. So they have their own threads.
SIGN_IN_PAGES = ("/join/", "/sign-in/", "/invitations/", "/lti/")
MAIL_FORM = "/password/forgotten/"  # it waits for the mail server
PASSWORD_FORMS = ("/sign-in/", "/password/", "/admin/login/", "/invitations/")
PASSWORDS_AT_ONCE = 2  # each takes about 0.3 s of a core
# These pages send requests to an LMS. If that is slow, only they wait.
WAITS_FOR_LMS = re.compile(r"/lti/(launch/|register/.*)|/teach/classes/[0-9]+/lms/refresh/")
LMS_PAGES_AT_ONCE = 4
EXPORT = "/me/export/"  # exports can be tens of megabytes, so they are built one at a time
SIGN_INS_AT_ONCE = 4  # for each identity provider, so that a slow one delays only its own sign-ins
GRADES_EXPORT = re.compile(r"/teach/classes/[0-9]+/gradebook[a-z-]*\.(csv|xlsx)")
# An async view gives up its slot before it waits for a cluster or a job, but the middleware keeps its thread.
ASYNC_VIEWS_MAX = 512
ASYNC_VIEWS_PER_CLIENT = 16
CONNECTED_THREADS_MAX = 16  # of a pool; further ones disconnect from the database while they wait

BOUNDARY = re.compile(rb'; *boundary="?([\w\'()+,./:=?-]{1,70})', re.IGNORECASE)  # RFC 2046
CONDITIONAL_HEADERS = (b"if-none-match", b"if-modified-since")

SECURITY_HEADERS = (
    (b"x-content-type-options", b"nosniff"),
    (b"referrer-policy", settings.SECURE_REFERRER_POLICY.encode()),
    (b"cross-origin-opener-policy", settings.SECURE_CROSS_ORIGIN_OPENER_POLICY.encode()),
)


class Threads:
    """A pool of threads, each of which handles one request at a time. See `FairQueue` for `is_public`."""

    def __init__(self, name: str, slots: int, *, is_public: bool = False) -> None:
        self.name = name
        timeout = SIGN_IN_TIMEOUT if is_public else VISITOR_TIMEOUT
        self.queue = FairQueue(slots, timeout=timeout, is_public=is_public)
        self.idle: list[ThreadPoolExecutor] = []
        self._busy_count = 0

    @asynccontextmanager
    async def use(self) -> AsyncIterator[Callable[[], Awaitable[None]]]:
        """Wait for a slot, and run the synchronous code of the block in one thread. Yields a function that
        gives up the slot, and keeps the thread. Raises Overloaded."""
        is_released = False

        async def release() -> None:
            nonlocal is_released
            if not is_released:
                is_released = True
                await slot.aclose()
                if self._busy_count > CONNECTED_THREADS_MAX:
                    await sync_to_async(_disconnect_unless_in_transaction)()

        async with AsyncExitStack() as slot:
            await slot.enter_async_context(self.queue.acquire())
            thread = self.idle.pop() if self.idle else ThreadPoolExecutor(1, self.name)
            self._busy_count += 1
            try:
                async with ThreadSensitiveContext(executor=thread):
                    yield release
            finally:
                is_released = True
                self._busy_count -= 1
                self._keep_or_end(thread)

    def _keep_or_end(self, thread: ThreadPoolExecutor) -> None:
        if len(self.idle) < 2 * self.queue.quota.total:
            self.idle.append(thread)
        else:
            thread.submit(connections.close_all)
            thread.shutdown(wait=False)


def _disconnect_unless_in_transaction() -> None:
    if not connection.in_atomic_block:
        connection.close()


def _is_async(path: str) -> bool:
    """Whether an async view handles requests for that path."""
    try:
        return iscoroutinefunction(resolve(path).func)
    except Resolver404:
        return False


class Pages(ASGIHandler):
    """Django's handler, with its own threads for middleware and views. Async views run in the event loop."""

    def __init__(self) -> None:
        BaseHandler.__init__(self)
        self.load_middleware(is_async=False)
        self.pages = Threads("pages", PAGES_AT_ONCE)
        self.sign_ins = Threads("sign-ins", PAGES_AT_ONCE, is_public=True)
        self.passwords = Threads("passwords", PASSWORDS_AT_ONCE, is_public=True)
        self.mails = Threads("mails", PAGES_AT_ONCE)
        self.lms = Threads("lms", LMS_PAGES_AT_ONCE, is_public=True)
        self.exports = Threads("exports", 1)
        self.providers = {
            f"/accounts/oidc/{app['provider_id']}/": Threads("oidc", SIGN_INS_AT_ONCE, is_public=True)
            for app in settings.SOCIALACCOUNT_PROVIDERS["openid_connect"]["APPS"]
        }
        self.async_views = FairQueue(
            ASYNC_VIEWS_MAX, per_client=ASYNC_VIEWS_PER_CLIENT, timeout=VISITOR_TIMEOUT
        )

    async def __call__(self, scope: Any, receive: Any, send: Any) -> None:
        threads = self.threads_for(scope)
        if _is_async(scope["path"]):
            async with self.async_views.acquire(), threads.use() as release:
                slot_releaser.set(release)
                await self.handle(scope, receive, send)
        else:
            async with threads.use():
                await self.handle(scope, receive, send)

    def threads_for(self, scope: Scope) -> Threads:
        if scope["method"] == "POST" and scope["path"].startswith(PASSWORD_FORMS):
            return self.mails if scope["path"] == MAIL_FORM else self.passwords
        if WAITS_FOR_LMS.fullmatch(scope["path"]):
            return self.lms
        if scope["path"] == EXPORT or GRADES_EXPORT.fullmatch(scope["path"]):
            return self.exports
        for prefix, threads in self.providers.items():
            if scope["path"].startswith(prefix):
                return threads
        return self.sign_ins if scope["path"].startswith(SIGN_IN_PAGES) else self.pages

    def create_request(self, scope: Any, body_file: IO[bytes]) -> Any:
        """Return (request, None), or (None, response) for a form with too many parts.

        Of the parameters of `Content-Type`, only the boundary is kept. Django would decode the request with
        any codec that `charset` names, and some of them produce text that cannot be saved or sent.
        """
        headers = [(name, value) for name, value in scope["headers"] if name != b"content-type"]
        if named := dict(scope["headers"]).get(b"content-type"):
            content_type = named.partition(b";")[0]
            if boundary := BOUNDARY.search(named):
                content_type += b'; boundary="%b"' % boundary[1]
                parts = body_file.read().count(b"--" + boundary[1]) - 1
                body_file.seek(0)
                parts_max = IMPORT_PARTS_MAX if scope["path"] == IMPORT_PATH else FORM_PARTS_MAX
                if parts > parts_max:
                    why = f"A form has {parts_max} parts at most. Nothing was changed.\n"
                    return None, HttpResponseBadRequest(why, content_type="text/plain; charset=utf-8")
            headers.append((b"content-type", content_type))
        return super().create_request({**scope, "headers": headers}, body_file)

    async def run_get_response(self, request: HttpRequest) -> HttpResponseBase:
        response = await sync_to_async(self.get_response)(request)
        response._handler_class = self.__class__  # type: ignore[attr-defined]  # as Django does
        return response


class StaticFiles:
    """Serves the collected static files."""

    def __init__(self) -> None:
        is_collected = not settings.DEBUG and Path(settings.STATIC_ROOT).is_dir()
        self.files = WhiteNoiseMiddleware(lambda request: None).files if is_collected else {}
        self.whole: dict[tuple[str, str], tuple[Message, Message]] = {}

    def has(self, path: str) -> bool:
        return path in self.files

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        for message in self.respond(scope["method"], scope["path"], dict(scope["headers"])):
            await send(message)

    def respond(self, method: str, path: str, headers: dict[bytes, bytes]) -> tuple[Message, Message]:
        """Return the start and the body of the response. Whole files are kept in memory for each encoding:
        they are few and small, and a class requests all of them at once."""
        accepted = headers.get(b"accept-encoding", b"")
        encodings = ", ".join(name for name in ("br", "gzip") if name.encode() in accepted)
        if method != "GET" or any(name in headers for name in CONDITIONAL_HEADERS):
            return self.read(method, path, {**headers, b"accept-encoding": encodings.encode()})
        if (path, encodings) not in self.whole:
            self.whole[path, encodings] = self.read(method, path, {b"accept-encoding": encodings.encode()})
        return self.whole[path, encodings]

    def read(self, method: str, path: str, headers: dict[bytes, bytes]) -> tuple[Message, Message]:
        """Get the response from WhiteNoise. It does not get the Range header, because it refuses ranges of
        one byte, and HTTP allows the whole file as the response."""
        environ = {
            f"HTTP_{name.decode('latin1').upper().replace('-', '_')}": value.decode("latin1")
            for name, value in headers.items()
            if name != b"range"
        }
        found = self.files[path].get_response(method, environ)
        body = b""
        if found.file is not None:
            with found.file:
                body = found.file.read()
        response_headers = [
            (name.lower().encode("latin1"), str(value).encode("latin1")) for name, value in found.headers
        ]
        start = {
            "type": "http.response.start",
            "status": found.status.value,
            "headers": [*response_headers, *SECURITY_HEADERS],
        }
        return start, {"type": "http.response.body", "body": body}
