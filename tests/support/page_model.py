"""A page that shows a cluster, without a browser. It keeps what static/js/sandbox/connection/ keeps."""

import asyncio
from itertools import count
from typing import Any

import orjson
from channels.auth import AuthMiddlewareStack
from channels.routing import URLRouter

from k8sarch.asgi import websocket_routes
from k8sarch.sandbox.protocol.messages import ClockState
from k8sarch.sandbox.web.open_sockets import track_sockets

Content = dict[str, Any]
Tables = dict[str, dict[str, Content]]
LINE_REQUESTS = ("kubectl", "apply")  # their answer is the output, which comes only while the clock runs
CANCELLED_AFTER = 0.3  # seconds; Daphne cancels the task of a closed socket, though only after ten
request_numbers = count()
# Without the site's entrance, whose queues would keep times of a virtual clock for later tests.
application = AuthMiddlewareStack(track_sockets(URLRouter(websocket_routes)))


def apply_rows(tables: Tables, rows: list[Any]) -> None:
    """Apply the row patches of a frame."""
    for name, key, fields in rows:
        table = tables.setdefault(name, {})
        if fields is None:
            table.pop(key, None)
        else:
            table[key] = {**table.get(key, {}), **fields}


class PageModel:
    """One page with its socket. `defects` lists the messages that broke the protocol."""

    def __init__(self, path: str, cookie: str) -> None:
        self.path, self.cookie = path, cookie
        self.projection: Content = {}  # the last one, with all frames since
        self.branches: list[Content] = []
        self.compared: Content = {"branch": None}
        self.scene_request: Content = {"do": "scene", "name": "cluster"}
        self.scene: Tables = {}
        self.is_seeking = False
        self.waiting: dict[str, Content] = {}  # requests by ID
        self.answers: dict[str, Content] = {}
        self.defects: list[str] = []
        self.is_ready = False  # this socket has brought the page up to date
        self.delayed: list[Content] | None = None  # what the server has sent while the network is stalled
        self.last_print: int | None = None
        self._to_server: asyncio.Queue[Content] | None = None
        self._received_count = 0
        self._task: asyncio.Task[None] | None = None

    @property
    def is_connected(self) -> bool:
        return self._to_server is not None

    def connect(self) -> None:
        """Open a socket, and ask for what the page has missed."""
        to_server = self._to_server = asyncio.Queue()
        self._received_count = 0

        async def on_event(event: Content) -> None:
            if to_server is not self._to_server:
                return
            if event["type"] == "websocket.close":
                self.disconnect()
            elif event["type"] == "websocket.send":
                receive = self._receive if self.delayed is None else self.delayed.append
                receive(orjson.loads(event["text"]))

        headers = [(b"cookie", self.cookie.encode())]
        scope = {"type": "websocket", "path": self.path, "query_string": b"", "headers": headers}
        self._task = asyncio.create_task(application(scope, to_server.get, on_event))
        to_server.put_nowait({"type": "websocket.connect"})
        since, stream = self.projection.get("number"), self.projection.get("stream")
        self._send({"do": "hello", "since": since, "stream": stream, "printed": self.last_print})

    def disconnect(self) -> None:
        """Lose the socket, and stop waiting for answers."""
        if self._to_server is not None:
            self._to_server.put_nowait({"type": "websocket.disconnect", "code": 1006})
            self._task.get_loop().call_later(CANCELLED_AFTER, self._task.cancel)
        self._to_server, self.delayed, self.is_ready = None, None, False
        self.waiting.clear()

    def stall(self) -> None:
        """Receive nothing until `unstall`. If the socket is lost first, so are these messages."""
        if self.delayed is None:
            self.delayed = []

    def unstall(self) -> None:
        delayed, self.delayed = self.delayed or [], None
        for message in delayed:
            self._receive(message)

    def request(self, content: Content) -> str:
        """Send a request, wait for its answer from now on, and return its ID."""
        request_id = f"r{next(request_numbers)}"
        if content["do"] == "scene":
            self.scene_request = content
        if self.is_ready:
            self.waiting[request_id] = content
            self._send({"do": content["do"], "id": request_id, **content})
        return request_id

    def list_waiting(self, *, with_lines: bool) -> list[Content]:
        return [each for each in self.waiting.values() if with_lines or each["do"] not in LINE_REQUESTS]

    def _send(self, content: Content) -> None:
        if self._to_server is not None:
            self._to_server.put_nowait({"type": "websocket.receive", "text": orjson.dumps(content).decode()})

    def _receive(self, message: Content) -> None:
        self._received_count += 1
        if self._received_count % 16 == 0 or message["kind"] != "frame":
            self._send({"do": "seen", "number": self._received_count})
        match message["kind"]:
            case "projection":
                self._receive_projection(message)
            case "frame":
                self._receive_frame(message)
            case "seek":
                self.is_seeking = True
            case "branches":
                self.branches = message["branches"]
            case "beside":
                self.compared = message
            case "scene":
                self._receive_scene(message)
            case "printed":
                self.last_print = message["print"]
                if not message.get("more"):
                    self._receive_answer(message)
            case "done" | "error":
                self._receive_answer(message)

    def _receive_projection(self, message: Content) -> None:
        self.projection, self.is_seeking = {**self.projection, **message}, False
        self.last_print = message.get("print", self.last_print)
        if "rights" in message:
            self._adopt_socket()

    def _receive_frame(self, frame: Content) -> None:
        shown = self.projection
        if not shown or frame["number"] < shown["number"]:
            return
        if frame["after"] > shown["number"]:
            self._send({"do": "hello"})
            return
        if "resumed" in frame:
            self._adopt_socket()
        apply_rows(shown["tables"], frame["rows"])
        shown |= {
            key: frame[key]
            for key in ("at", "number", "verdict", *ClockState.__annotations__)
            if key in frame
        }
        beside = frame.get("beside")
        if (
            beside
            and beside["branch"] == self.compared["branch"]
            and beside["number"] >= self.compared["number"]
        ):
            apply_rows(self.compared["tables"], beside["rows"])
            self.compared |= {"at": beside["at"], "number": beside["number"]}

    def _adopt_socket(self) -> None:
        self.is_ready, self.is_seeking = True, False
        self.waiting.clear()
        self._send(self.scene_request)

    def _receive_scene(self, message: Content) -> None:
        if message["whole"]:
            self.scene = {name: {} for name in message["tables"] or ()}
        for name, key, row in message["rows"]:
            apply_rows(self.scene, [(name, key, None), (name, key, row)])

    def _receive_answer(self, message: Content) -> None:
        request_id = message.get("id")
        if request_id in self.answers:
            self.defects.append(f"a second answer: {message} after {self.answers[request_id]}")
        elif self.waiting.pop(request_id, None) is not None:
            self.answers[request_id] = message
