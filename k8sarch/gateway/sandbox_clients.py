"""The Kubernetes API of a learner's sandbox, for the real kubectl of its owner. See also authentication.py.

A request that only reads is answered by a copy of the cluster (sandbox/engine/actions/reads.py). Writes,
watches, followed logs and `exec` are commands on the tape, like those of the page, with the same limits.

The sandbox is served while somebody has its page open: the page shows what happens, and runs the clock. A
paused clock runs just until the response to a command.
"""

import asyncio
import re
import time
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from datetime import UTC, datetime
from itertools import count
from typing import Any

from k8sarch.cluster import (
    EPOCH,
    ApiCall,
    BadRequest,
    Command,
    CommandError,
    Forbidden,
    HangUp,
    InternalError,
    RequestEntityTooLarge,
    ServiceUnavailable,
    StatusError,
    parse_command,
)
from k8sarch.gateway.authentication import authenticate
from k8sarch.gateway.kubernetes_api import Gateway, Response, respond
from k8sarch.sandbox import api as sandboxes
from k8sarch.sandbox.limits import (
    CLIENT_BODY_BYTES_MAX,
    CLIENT_CALLS_MAX,
    CLIENT_KEY_HOURS,
    CLIENT_LINE_MAX,
    CLIENT_NODES_MAX,
    CLIENT_SOCKETS_MAX,
    CLIENT_WATCH_MAX,
    CLIENT_WATCHES_MAX,
    COMMANDS_BURST,
    COMMANDS_PER_SECOND,
    MANIFEST_LINE_MAX,
    PAUSED_READ_TIMEOUT,
    create_questions_budget,
)
from k8sarch.sandbox.protocol.requests import LimitReached, RequestError
from k8sarch.site.asgi_types import Receive, Scope, Send
from k8sarch.site.limits import Bucket

WATCH_CHECK_PERIOD = 1.0  # real seconds between two checks whether a watch has to end

FOLLOWS = re.compile(r"[?&](watch|follow)=(?!false|0)", re.IGNORECASE)
READ_METHODS = ("GET", "HEAD")
DRIFT_MAX = 5  # seconds by which the ages that a client sees may be wrong
# Numbers of calls. A tape may have some of an earlier process, so they continue from the real clock.
CALL_NUMBERS = count(time.time_ns() // 1_000_000)
NO_SERVER = "No server is available to handle this request"  # the words of HAProxy
NO_PAGE = "this sandbox is not open: open its page, which runs its clock, and try again"
PAUSED = "the clock of this sandbox is paused, and no API server answered at once; let the clock run"
UNDONE = "the server could not finish the last command of this sandbox, so it was undone"
MOVED = "the sandbox has moved to another history; try again"


class SandboxGateway(Gateway):
    """The HTTP interface of one sandbox."""

    calls_max, watches_max, sockets_max = CLIENT_CALLS_MAX, CLIENT_WATCHES_MAX, CLIENT_SOCKETS_MAX
    nodes_max, yaml_bytes_max = CLIENT_NODES_MAX, MANIFEST_LINE_MAX

    def __init__(self, sandbox: sandboxes.Sandbox) -> None:
        super().__init__(sandbox.cluster, 1)
        self.sandbox = sandbox
        self.commands = Bucket(COMMANDS_PER_SECOND, COMMANDS_BURST)
        self.reading = create_questions_budget()
        self._computing = asyncio.Lock()
        self.ends: dict[int, asyncio.Task[None]] = {}  # number of a watch → the task that ends it in time
        self._socket_limits: set[asyncio.Timeout] = set()  # the time limits of open WebSockets

    def begin(self) -> None:
        """Follow the page to the cluster that it shows. The host runs its clock."""
        self.cluster = self.sandbox.cluster
        ahead = round((datetime.now(UTC) - EPOCH).total_seconds()) - self.cluster.now // 1_000_000
        # It changes rarely, because clients send back the timestamps that they got.
        if abs(ahead - self.ahead) > DRIFT_MAX:
            self.ahead = ahead

    async def serve_socket(self, scope: Scope, path: str, receive: Receive, send: Send) -> None:
        """Serve a WebSocket until `disconnect`, and no longer than a key works."""
        limit = asyncio.timeout(CLIENT_KEY_HOURS * 3600)
        self._socket_limits.add(limit)
        try:
            async with limit:
                await super().serve_socket(scope, path, receive, send)
        except TimeoutError:
            await send({"type": "websocket.close"})
        finally:
            self._socket_limits.discard(limit)

    async def parsed(self, body: bytes, method: str, kind: str) -> Any:
        """Parse a body that fits on a tape. Parsing blocks the server, so its time counts against the budget
        for reading. Raises StatusError."""
        if len(body) > CLIENT_BODY_BYTES_MAX:
            raise RequestEntityTooLarge(f"limit is {CLIENT_BODY_BYTES_MAX}")
        async with self.computing():
            return await super().parsed(body, method, kind)

    @asynccontextmanager
    async def computing(self) -> AsyncIterator[None]:
        """Count the block against the budget for reading, and against the sandbox's share of the CPU."""
        async with self._computing:
            await asyncio.sleep(0)  # lets other tasks run between two queued requests
            await self._wait_for_read_budget()
            async with sandboxes.take_turn(self.sandbox):
                started = time.thread_time()
                try:
                    yield
                finally:
                    self.reading.spend(time.thread_time() - started)

    async def _wait_for_read_budget(self) -> None:
        """Wait until the budget for reading allows more."""
        while not self.reading.has_room(time.monotonic()):
            await asyncio.sleep(sandboxes.FRAME_PERIOD)

    @asynccontextmanager
    async def call(
        self, method: str, target: str, kind: str, document: Any
    ) -> AsyncIterator[tuple[int, asyncio.Future[Response]]]:
        """Send a request to the cluster, and yield its number and its response. Raises StatusError."""
        self.check_waiting()
        call = ApiCall(next(CALL_NUMBERS), method, target, document, kind)
        started = time.thread_time()
        _check_line(call)
        self.reading.spend(time.thread_time() - started)
        number = call.call
        future = self.answers[number] = asyncio.get_running_loop().create_future()
        self.streams[number] = asyncio.Queue()
        follows = FOLLOWS.search(target) is not None
        try:
            if method in READ_METHODS and document is None and not follows:
                await self.read(call)
            else:
                await self.command(call, future)
            if follows:
                self.ends[number] = asyncio.create_task(self._expire_watch(number))
            yield number, future
        except LimitReached as error:
            raise Forbidden("request", "", str(error)) from error
        except RequestError as error:
            raise ServiceUnavailable(str(error)) from error
        except asyncio.CancelledError:  # the client has disconnected
            if follows:
                self.give(HangUp(number))
            raise
        finally:
            if number in self.ends:
                self.ends.pop(number).cancel()
            self.answers.pop(number, None)
            self.streams.pop(number, None)

    async def read(self, call: ApiCall) -> None:
        """Let a copy of the cluster answer. Raises RequestError and ServiceUnavailable."""
        await self._wait_for_read_budget()
        answer = await sandboxes.read(self.sandbox, call, self.reading)
        if answer is None:
            raise ServiceUnavailable(NO_SERVER)
        self.take(answer)

    async def command(self, call: ApiCall, answer: asyncio.Future[Response]) -> None:
        """Write the call on the tape, carry it out, and wait for its response. Raises RequestError and
        ServiceUnavailable."""
        while not self.commands.takes(time.monotonic()):
            await asyncio.sleep(sandboxes.FRAME_PERIOD)
        sandbox = self.sandbox
        try:
            await sandboxes.execute(sandbox.id, call)
        except RequestError:
            await self._check_not_undone()
            raise
        branch, playback = sandbox.branch, sandbox.playback
        deadline = sandbox.now + PAUSED_READ_TIMEOUT
        while not answer.done():
            await self._check_not_undone()
            if not sandboxes.is_open(sandbox) or sandbox.branch is not branch or sandbox.stopped:
                raise ServiceUnavailable(MOVED)
            if not sandbox.viewers:
                raise ServiceUnavailable(NO_PAGE)
            if playback.is_paused and playback.search is None:
                if sandbox.now >= deadline:
                    raise ServiceUnavailable(PAUSED)
                playback.let_answer(sandbox.now)
            await asyncio.wait((answer,), timeout=sandboxes.FRAME_PERIOD)

    async def _check_not_undone(self) -> None:
        """Raise InternalError if the last command has failed, as soon as the next request can be served."""
        if self.sandbox.failed_at is not None:
            await sandboxes.wait_for_undo(self.sandbox.id)
            raise InternalError(UNDONE)

    async def _expire_watch(self, number: int) -> None:
        """End a watch when the sandbox starts over or continues in another branch, or after
        CLIENT_WATCH_MAX. The client then lists and watches again."""
        sandbox, branch, deadline = self.sandbox, self.sandbox.branch, time.monotonic() + CLIENT_WATCH_MAX
        while sandboxes.is_open(sandbox) and sandbox.branch is branch and time.monotonic() < deadline:
            await asyncio.sleep(WATCH_CHECK_PERIOD)
        self.streams[number].put_nowait(None)
        if sandbox.branch is branch:
            self.give(HangUp(number))

    def give(self, command: Command) -> None:
        """End a watch, in a task of its own: the client has gone."""
        if sandboxes.is_open(self.sandbox):
            sandboxes.execute_in_background(self.sandbox.id, command)

    def disconnect(self) -> None:
        """End all watches and WebSockets."""
        for number in self.ends:
            self.streams[number].put_nowait(None)
            self.give(HangUp(number))
        for limit in self._socket_limits:
            if not limit.expired():
                limit.reschedule(0)


async def serve_client(scope: Scope, receive: Receive, send: Send) -> None:
    """Serve a request or a WebSocket of an API client."""
    try:
        sandbox_id, scope = await authenticate(scope)
        sandbox = sandboxes.get_watched_sandbox(sandbox_id)
        if sandbox is None:
            raise ServiceUnavailable(NO_PAGE)
    except StatusError as error:
        if scope["type"] == "websocket":
            await receive()
            await send({"type": "websocket.close"})
        else:
            await respond(send, error.code, error.status())
        return
    if sandbox.client_api is None:
        sandbox.client_api = SandboxGateway(sandbox)
    await sandbox.client_api(scope, receive, send)


def _check_line(command: ApiCall) -> None:
    """Check that the command fits on a tape, and is read from there as it is. Raises StatusError."""
    line = command.line()
    if len(line) > CLIENT_LINE_MAX:
        raise RequestEntityTooLarge(f"limit is {CLIENT_LINE_MAX} characters")
    try:
        is_same = parse_command(line) == command
    except CommandError:
        is_same = False
    if not is_same:
        raise BadRequest("the address or the type of the request has characters that a tape cannot hold")
