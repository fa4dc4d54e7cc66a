"""Hostile input: malformed socket messages, odd requests and guessed codes. The server must keep working.

The server is real. Requests are written by hand, so that no client library corrects them.
"""

import http.client
import logging
import re
import socket as plain
from collections.abc import Iterator
from contextlib import ExitStack, suppress

import orjson
import pytest
from django.conf import settings
from django.contrib.auth import get_user_model
from django.test import Client
from django.urls import URLPattern, URLResolver, get_resolver
from websockets.exceptions import ConnectionClosed, InvalidStatus
from websockets.sync.client import ClientConnection

from courses.limits import JOIN_TRIES_MAX
from k8sarch.sandbox.limits import COMMANDS_BURST, COMMANDS_PER_SECOND, MESSAGE_BYTES_MAX
from k8sarch.site import log_filter
from k8sarch.site.limits import (
    BODIES_AT_ONCE_MAX,
    CHUNK_BYTES_MIN,
    CHUNKS_UNCHECKED,
    FORM_PARTS_MAX,
    IDLE_CONNECTIONS_MAX,
    IMPORT_BODY_BYTES_MAX,
    IMPORT_PATH,
    LOG_LINES_BURST,
    MESSAGE_BYTES_READ_MAX,
    MESSAGES_WAITING_MAX,
    OPEN_FILES,
    WEB_BODY_BYTES_MAX,
)
from k8sarch.site.open_files import allow_open_files
from tests.support.sampling import sample
from tests.support.servers import Server, answer_to
from tests.support.timeouts import TIMEOUT
from tests.system.visitors import Visitor

LESSON = "a-worker-dies/node-failure-and-eviction"
DEEP = 50_000
HUGE = 8 * 1024 * 1024
CSRF_COOKIE = f"{settings.CSRF_COOKIE_NAME}={'a' * 32}"  # without it, no form is read

GARBAGE: list[str | bytes] = [
    b"",
    b"\x00\xff\xfe",
    b"x" * 1000,
    "",
    "{",
    "null",
    "true",
    "[]",
    '"hello"',
    "1e999",
    "\x00",
    "\ufeff{}",
    "{}",
    '{"do": 1}',
    '{"do": null}',
    '{"do": ["hello"]}',
    '{"do": "' + "x" * 1000 + '"}',
    '{"do": "no-such-thing"}',
    '{"do": "__class__"}',
    "[" * DEEP,
    '{"do":' * (DEEP // 6),
    '{"do": "hello", "since": ' + "[" * DEEP + "}",
    "x" * (MESSAGE_BYTES_MAX + 1),
    '{"do": "hello", "since": -1}',
    '{"do": "hello", "since": 1e308}',
    '{"do": "hello", "since": true}',
    '{"do": "hello", "since": "1"}',
    '{"do": "pace"}',
    '{"do": "pace", "speed": 0}',
    '{"do": "pace", "speed": -60}',
    '{"do": "pace", "speed": true}',
    '{"do": "pace", "speed": 1e9}',
    '{"do": "pace", "speed": [1]}',
    '{"do": "inject"}',
    '{"do": "inject", "fault": "power_off"}',
    '{"do": "inject", "fault": "power_off", "machine": 2}',
    '{"do": "inject", "fault": "power_off", "machine": "worker-99"}',
    '{"do": "inject", "fault": "../../x", "machine": "worker-1"}',
    '{"do": "inject", "fault": "kill_process", "machine": "worker-1", "process": "init"}',
    '{"do": "inject", "fault": "power_off machine=worker-1 machine", "machine": "worker-1"}',
    '{"do": "heal", "fault": {}, "machine": []}',
    '{"do": "add_worker", "zone": "zz"}',
    '{"do": "add_worker", "zone": "\\u0000"}',
    '{"do": "remove_worker", "machine": "cp-1"}',
    '{"do": "remove_worker", "machine": "users"}',
    '{"do": "why", "of": "change/-1"}',
    '{"do": "why", "of": "change/99999999999999999999"}',
    '{"do": "why", "of": "pods/../../etc"}',
    '{"do": "why", "of": "' + "x" * 301 + '"}',
    '{"do": "kubectl", "line": ""}',
    '{"do": "kubectl", "line": "get pods\\nget nodes"}',
    '{"do": "kubectl", "line": "' + "x" * 2001 + '"}',
    '{"do": "kubectl", "line": "apply -f /etc/passwd"}',
    '{"do": "predict", "number": "many"}',
    '{"do": "predict", "choice": {"a": 1}}',
]


@pytest.fixture(scope="module")
def server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Server]:
    started = Server(tmp_path_factory.mktemp("attacked")).start()
    yield started
    assert started.process.poll() is None, "the server is still there at the end"
    started.stop()


@pytest.fixture(scope="module")
def visitor(server: Server) -> Visitor:
    """Somebody with a sandbox, a lesson begun, and the demo class to teach."""
    one = Visitor(server)
    one.get("/sign-in/")
    name, password = server.login()
    one.post("/sign-in/", {"username": name, "password": password})
    one.get(f"/lessons/{LESSON}/")
    return one


@pytest.fixture(scope="module")
def sockets(visitor: Visitor) -> dict[str, str]:
    """Every kind of socket that there is, by name."""
    visitor.get("/sandboxes/")
    _status, _text, address = visitor.post(
        "/sandboxes/",
        {"name": "Target", "control_planes": 3, "workers": 2, "zones": 1, "shop": "on", "seed": 1},
    )
    class_id = re.search(r"/teach/classes/(\d+)/", visitor.get("/teach/"))[1]
    return {
        "home": "/ws/home/",
        "sandbox": f"/ws/sandboxes/{address.rstrip('/').rsplit('/', 1)[1]}/",
        "lesson": f"/ws/lessons/{LESSON}/",
        "class": f"/ws/classes/{class_id}/",
        "projector": f"/ws/classes/{class_id}/projector/",
    }


def until(socket: ClientConnection, kind: str) -> dict:
    """The next message of that kind."""
    while True:
        message = orjson.loads(socket.recv(timeout=TIMEOUT))
        if message["kind"] == kind:
            return message


def ask(socket: ClientConnection, **action: object) -> None:
    socket.send(orjson.dumps(action).decode())


def is_alive(socket: ClientConnection) -> bool:
    """The sandbox answers, and its time passes."""
    ask(socket, do="hello", since=None)
    projection = until(socket, "projection")
    ask(socket, do="play")
    while until(socket, "frame")["at"] <= projection["at"]:
        pass
    return True


# Sockets


@pytest.mark.parametrize("name", sample(["home", "sandbox", "lesson"], every=3))
def test_malformed_messages_get_errors_and_the_sandbox_keeps_running(name, visitor, sockets):
    with visitor.connect(sockets[name]) as socket:
        assert is_alive(socket)
        for start in range(0, len(GARBAGE), COMMANDS_BURST // 2):
            for frame in GARBAGE[start : start + COMMANDS_BURST // 2]:
                socket.send(frame)
        ask(socket, do="no-more")
        message = ""
        while "no-more" not in message:
            message = until(socket, "error")["message"]
            assert message.endswith(".") and len(message) < 600
    with visitor.connect(sockets[name]) as socket:
        assert is_alive(socket)


@pytest.mark.parametrize("name", ["class", "projector"])
def test_console_sockets_ignore_incoming_messages(name, visitor, sockets):
    with visitor.connect(sockets[name]) as socket:
        for frame in GARBAGE:
            socket.send(frame)
        assert "<" in socket.recv(timeout=TIMEOUT), "and goes on showing the class"


def test_huge_message_affects_only_its_socket(visitor, sockets):
    with visitor.connect(sockets["sandbox"]) as socket, suppress(ConnectionClosed):
        socket.send("x" * HUGE)
        assert "at most" in until(socket, "error")["message"]
    with visitor.connect(sockets["sandbox"]) as socket:
        assert is_alive(socket)


def test_oversized_fragmented_message_closes_its_socket(server, visitor, sockets):
    """Thousands of sockets could hold one each."""
    with visitor.connect(sockets["home"]) as socket, pytest.raises(ConnectionClosed) as closed:
        socket.send("x" * (MESSAGE_BYTES_READ_MAX // 2) for _ in range(3))  # in fragments
        while True:
            socket.recv(timeout=TIMEOUT)
    assert closed.value.rcvd is None or closed.value.rcvd.code == 1009


def test_only_cluster_sockets_are_compressed(visitor, sockets):
    compressed = set()
    for name, path in sockets.items():
        with visitor.connect(path) as socket:
            if "permessage-deflate" in socket.response.headers.get("Sec-WebSocket-Extensions", ""):
                compressed.add(name)

    assert compressed == {"home", "sandbox", "lesson"}


def test_compression_bomb_closes_its_socket(visitor, sockets):
    with visitor.connect(sockets["home"]) as socket, pytest.raises(ConnectionClosed) as closed:
        socket.send("x" * (MESSAGE_BYTES_READ_MAX + 1))  # some hundred bytes when compressed
        socket.recv(timeout=TIMEOUT)
    assert closed.value.rcvd is None or closed.value.rcvd.code == 1009


@pytest.mark.django_db
def test_refused_requests_are_not_logged():
    """A loop of them would fill the disk."""
    logged: list[logging.LogRecord] = []
    handler = logging.Handler()
    handler.emit = logged.append
    logging.getLogger("django").addHandler(handler)
    try:
        responses = [
            Client().get("/no/such/page"),
            Client().post("/join/", {"code": "x" * 192 * 1024}),
            Client(enforce_csrf_checks=True).post("/join/", {}),
        ]
    finally:
        logging.getLogger("django").removeHandler(handler)

    assert [response.status_code for response in responses] == [404, 400, 403]
    assert logged == []


def test_logging_of_unknown_hosts_is_rate_limited(monkeypatch):
    monkeypatch.setattr(log_filter, "LOG_LINES_A_SECOND", 0)
    logged: list[logging.LogRecord] = []
    handler = logging.Handler()
    handler.emit = logged.append
    handler.addFilter(log_filter.LimitRepeats())
    logging.getLogger("k8sarch.urls").addHandler(handler)
    try:
        for _ in range(2 * LOG_LINES_BURST):
            assert Client().get("/", headers={"Host": "evil.example"}).status_code == 400
    finally:
        logging.getLogger("k8sarch.urls").removeHandler(handler)

    assert len(logged) == LOG_LINES_BURST
    assert settings.LOGGING["handlers"]["console"]["filters"] == ["limit_repeats"]


def test_message_flood_is_dropped_without_blocking_other_sockets(visitor, sockets):
    with visitor.connect(sockets["sandbox"]) as flooder, visitor.connect(sockets["home"]) as neighbour:
        for number in range(20 * COMMANDS_BURST):
            ask(flooder, do="why", of=f"change/{number}")
        assert is_alive(neighbour)
        while str(COMMANDS_PER_SECOND) not in (message := until(flooder, "error")["message"]):
            pass
        assert "dropped" in message


def test_ping_flood_does_not_block_requests(server):
    """A page or a test would time out: each packet holds 10,000 frames."""
    pings = b"\x89\x80\x00\x00\x00\x00" * 10_000
    with ExitStack() as opened:
        for _ in range(20):
            socket = opened.enter_context(Visitor(server).connect("/ws/home/"))
            opened.callback(socket.socket.shutdown, plain.SHUT_RDWR)  # a polite end would wait for its turn
            with suppress(BlockingIOError):
                while True:  # as much as the system takes at once
                    socket.socket.send(pings, plain.MSG_DONTWAIT)

        assert status_of(server, "GET", "/healthz") == 200


def test_server_stops_reading_when_too_many_messages_wait(visitor, sockets):
    """The server stops reading, and the rest waits in the buffers of the system."""
    message = b"\x81\xff" + MESSAGE_BYTES_READ_MAX.to_bytes(8) + bytes(4) + b"x" * MESSAGE_BYTES_READ_MAX
    with visitor.connect(sockets["home"]) as socket:
        assert is_alive(socket)
        for _ in range(COMMANDS_BURST // 2):
            ask(socket, do="start_over")
        raw = socket.socket.dup()
        raw.settimeout(3)
        sent = 0
        with suppress(TimeoutError):
            while sent < 4 * MESSAGES_WAITING_MAX * MESSAGE_BYTES_READ_MAX:
                sent += raw.send(message[sent % len(message) :])
        raw.close()

    assert sent < 3 * MESSAGES_WAITING_MAX * MESSAGE_BYTES_READ_MAX


def test_invalid_frames_affect_only_their_socket(server, visitor, sockets):
    cookies = "; ".join(f"{cookie.name}={cookie.value}" for cookie in visitor.jar)
    handshake = (
        f"GET {sockets['home']} HTTP/1.1\r\nHost: 127.0.0.1:{server.port}\r\nOrigin: {server.address}\r\nCookie: {cookies}\r\n"
        "Upgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Version: 13\r\nSec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n\r\n"
    )
    for frame in (
        b"\x81\x05hello",
        b"\xff\xff\xff\xff",
        b"\x81\xff" + b"\xff" * 8,
        b"\x8f\x80\x00\x00\x00\x00",
        b"\x81\x82\x00\x00\x00\x00\xff\xff",
    ):
        with plain.create_connection(("127.0.0.1", server.port), timeout=TIMEOUT) as raw:
            raw.sendall(handshake.encode())
            assert b" 101 " in raw.recv(4096)
            raw.sendall(frame)
            with suppress(OSError):  # the server may have ended it before we do
                raw.shutdown(plain.SHUT_WR)
                while raw.recv(65536):
                    pass
    with visitor.connect(sockets["home"]) as socket:
        assert is_alive(socket)


@pytest.mark.parametrize(
    "path",
    [
        "/ws/",
        "/ws/sandboxes/",
        "/ws/sandboxes/1/",
        "/ws/sandboxes/00000000-0000-0000-0000-000000000000/",
        "/ws/classes/999999/",
        "/ws/classes/0/projector/",
        "/ws/lessons/no/such/",
        "/",
        "/ws/%00/",
        "/ws/home/../home/",
        "/" + "x" * 4000,
    ],
)
def test_unknown_socket_path_is_closed_with_4404(path, server):
    with Visitor(server).connect(path) as socket, pytest.raises(ConnectionClosed) as closed:
        while True:
            socket.recv(timeout=TIMEOUT)
    assert closed.value.rcvd.code == 4404


@pytest.mark.parametrize("origin", ["http://evil.example", "http://127.0.0.1:1", "null", "file://"])
def test_cross_origin_socket_is_refused(origin, visitor, sockets):
    for path in sockets.values():
        with pytest.raises(InvalidStatus) as refused, visitor.connect(path, origin):
            pass
        assert refused.value.response.status_code == 403


def test_stranger_cannot_open_sandbox_or_class_sockets(server, sockets):
    stranger = Visitor(server)
    stranger.get("/")
    for name in ("sandbox", "class", "projector"):
        with stranger.connect(sockets[name]) as socket, pytest.raises(ConnectionClosed) as closed:
            while True:
                assert orjson.loads(socket.recv(timeout=TIMEOUT))["kind"] == "error"
        assert closed.value.rcvd.code == 4404


# Pages


def status_of(server: Server, method: str, path: str, body: bytes = b"", **headers: str) -> int:
    """The status of a request that is sent as it is written."""
    connection = http.client.HTTPConnection("127.0.0.1", server.port, timeout=TIMEOUT)
    connection.putrequest(method, path, skip_accept_encoding=True)
    for name, value in {"Content-Length": str(len(body)), **headers}.items():
        connection.putheader(name.replace("_", "-"), value)
    connection.endheaders(body)
    status = connection.getresponse().status
    connection.close()
    return status


@pytest.mark.parametrize(
    "path",
    [
        "/%00",
        "/%ff%fe/",
        "/lessons/%2e%2e/%2e%2e/",
        "/static/../manage.py",
        "/static/%2e%2e/manage.py",
        "//evil.example/",
        "/sandboxes/x/",
        "/teach/classes/99999999999999999999999/",
        "/?" + "a=1&" * 2000,
        "/" + "a" * 6000,
        "/sign-in/?next=//evil.example",
        "/lessons/%e9/",
    ],
)
def test_odd_urls_cause_no_server_error(path, server):
    assert status_of(server, "GET", path) < 500


@pytest.mark.parametrize(
    "headers",
    [
        {"Cookie": "sessionid=../../x; csrftoken=\x01"},
        {"Cookie": "=" * 4000},
        {"Host": "evil.example"},
        {"X_Forwarded_Host": "evil.example"},
        {"Accept_Language": "x" * 4000},
        {"Content_Type": "multipart/form-data"},
        {"Content_Type": "text/x; charset=no-such"},
        {"Content_Type": "text/x; name*=no-such''%41"},
        {"Content_Type": "application/x-www-form-urlencoded; charset=utf-16", "Cookie": CSRF_COOKIE},
        {"Daphne_Root_Path": "\xff"},
    ],
)
def test_odd_headers_cause_no_server_error(headers, server):
    for path in ("/", "/join/", "/sandboxes/"):
        assert status_of(server, "GET", path, **headers) < 500
        assert status_of(server, "POST", path, b"a=1", **headers) < 500


@pytest.mark.parametrize("header", ["Daphne-Root-Path: /other", "Sec-WebSocket-Protocol: é"])
def test_odd_headers_of_a_socket_are_ignored(header, server):
    handshake = (
        f"GET /ws/class/ HTTP/1.1\r\nHost: 127.0.0.1:{server.port}\r\nOrigin: {server.address}\r\n"
        "Upgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Version: 13\r\n"
        f"Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n{header}\r\n\r\n"
    )
    with plain.create_connection(("127.0.0.1", server.port), timeout=TIMEOUT) as connection:
        connection.sendall(handshake.encode())

        assert connection.recv(1024).startswith(b"HTTP/1.1 101 ")


def test_connection_is_closed_after_an_invalid_header(server):
    invalid = "GET / HTTP/1.1\r\nHost: 127.0.0.1\r\nName: a\x1cb\r\n"

    response = answer_to(server.port, f"{invalid}\r\n{invalid}Connection: close\r\n")

    assert response.count(b"HTTP/1.1 400 ") == 1


def multipart(*fields: tuple[str, str]) -> bytes:
    part = '--B\r\nContent-Disposition: form-data; name="{}"\r\n\r\n{}\r\n'
    return "".join([*(part.format(*field) for field in fields), "--B--\r\n"]).encode()


def test_form_is_read_as_utf_8_whatever_charset_it_names(visitor):
    visitor.get("/sign-in/")
    kind = {"Content-Type": "multipart/form-data; charset=unicode_escape; boundary=B"}

    status, text, _ = visitor.post("/sign-in/", multipart(("username", r"\ud800"), ("password", "x")), **kind)

    assert status == 400 and r"\ud800" in text


@pytest.mark.parametrize("parts", [FORM_PARTS_MAX, FORM_PARTS_MAX + 1])
def test_form_with_too_many_parts_is_refused(parts, visitor):
    visitor.get("/join/")
    kind = {"Content-Type": 'multipart/form-data; boundary="B"'}

    _, text, _ = visitor.post("/join/", multipart(*[("code", "x")] * parts), **kind)

    assert (f"{FORM_PARTS_MAX} parts at most" in text) == (parts > FORM_PARTS_MAX)


FORMS = ("/join/", "/sandboxes/", f"/lessons/{LESSON}/predict/")


@pytest.mark.parametrize("path", ["/join/", "/static/css/site.css", "/healthz", "/no/such/page", "/ws/home/"])
@pytest.mark.parametrize("method", ["POST", "GET"])
def test_oversized_body_is_refused_before_it_is_read(method, path, server):
    head = f"{method} {path} HTTP/1.1\r\nHost: 127.0.0.1:{server.port}\r\n"
    chunk = b"%x\r\n" % WEB_BODY_BYTES_MAX + bytes(WEB_BODY_BYTES_MAX) + b"\r\n"

    announced = answer_to(server.port, f"{head}Content-Length: 10000000000\r\n")
    in_chunks = answer_to(server.port, f"{head}Transfer-Encoding: chunked\r\n", chunk + b"1\r\n")

    for response in (announced, in_chunks):  # although neither body is complete
        assert response.startswith(b"HTTP/1.1 413 ") and b"1088 KiB" in response


def test_only_an_import_may_be_larger(server):
    head = f"POST {IMPORT_PATH} HTTP/1.1\r\nHost: 127.0.0.1\r\nConnection: close\r\nContent-Length: "

    largest = answer_to(server.port, f"{head}{IMPORT_BODY_BYTES_MAX}\r\n", bytes(IMPORT_BODY_BYTES_MAX))
    too_large = answer_to(server.port, f"{head}{IMPORT_BODY_BYTES_MAX + 1}\r\n")

    assert largest.startswith(b"HTTP/1.1 403 ")  # Django has read it, and misses the CSRF token
    assert too_large.startswith(b"HTTP/1.1 413 ") and b"5 MB" in too_large


def test_large_body_for_a_cluster_is_refused_with_a_status(server):
    head = "POST /clusters/any/api/v1/namespaces HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Length: 2000000\r\n"

    response = answer_to(server.port, head)

    assert response.startswith(b"HTTP/1.1 413 ") and b"application/json" in response
    assert b'"reason":"RequestEntityTooLarge"' in response


def test_body_in_tiny_chunks_is_refused_early(server):
    head = f"POST /join/ HTTP/1.1\r\nHost: 127.0.0.1:{server.port}\r\nTransfer-Encoding: chunked\r\n"
    large = b"%x\r\n" % (2 * CHUNK_BYTES_MIN) + bytes(2 * CHUNK_BYTES_MIN) + b"\r\n"

    tiny = answer_to(server.port, head, b"1\r\nx\r\n" * (CHUNKS_UNCHECKED + 1))
    usual = answer_to(
        server.port, f"{head}Connection: close\r\n", large * 2 * CHUNKS_UNCHECKED + b"0\r\n\r\n"
    )

    assert tiny.startswith(b"HTTP/1.1 400 ") and b"256 bytes" in tiny  # although the body is not complete
    assert usual.startswith(b"HTTP/1.1 403 "), "it is read, but has no token"


@pytest.mark.parametrize(
    "most, sent",
    [
        (IDLE_CONNECTIONS_MAX, ""),
        (BODIES_AT_ONCE_MAX, "POST /join/ HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Length: 9000\r\n\r\nx"),
    ],
    ids=["silent", "half a body"],
)
def test_unfinished_requests_do_not_block_new_connections(most, sent, server):
    allow_open_files(OPEN_FILES)
    with ExitStack() as opened:
        connections = []
        for _ in range(most + 1):
            connection = plain.create_connection(("127.0.0.1", server.port), timeout=TIMEOUT)
            connections.append(opened.enter_context(connection))
            connection.sendall(sent.encode())

        assert Visitor(server).get("/healthz") == "ok\n"
        with suppress(ConnectionResetError):
            assert connections[0].recv(1) == b"", "the oldest was ended"


def test_oversized_form_shows_an_error(visitor):
    visitor.get("/join/")
    for path in FORMS:
        for body in (b"code=" + b"x" * HUGE, "&".join(f"a{number}=1" for number in range(5000)).encode()):
            status, text, _address = visitor.post(path, body)
            assert status in (400, 413)
            assert "This request cannot be read" in text


@pytest.mark.parametrize(
    "kind", ["application/json", "multipart/form-data; boundary=x", "text/plain", "\xff"]
)
def test_body_that_is_not_a_form_changes_nothing(kind, visitor):
    before = visitor.get("/sandboxes/").count("row-name")
    for path in FORMS:
        status, _text, _address = visitor.post(path, b"name=x&" + b"x" * HUGE, **{"Content-Type": kind})
        assert status < 500
    assert visitor.get("/sandboxes/").count("row-name") == before


def test_cross_site_form_is_refused(visitor):
    visitor.get("/join/")

    assert visitor.post("/sandboxes/", {"name": "x"}, Origin="http://evil.example")[0] == 403
    assert visitor.post("/sandboxes/", {"name": "x"}, **{"X-CSRFToken": "wrong"})[0] == 403


def test_fault_injection_still_works_after_the_attacks(visitor, sockets):
    with visitor.connect(sockets["sandbox"]) as socket:
        assert is_alive(socket)
        ask(socket, do="inject", fault="power_off", machine="worker-2")
        while not any(
            table == "machines" and key == "worker-2" and row.get("power") is False
            for table, key, row in until(socket, "frame")["rows"]
        ):
            pass
    assert visitor.get("/healthz") == "ok\n"


def test_join_code_guesses_are_rate_limited(server):
    guesser = Visitor(server)
    guesser.get("/join/")
    guesses = [
        guesser.post("/join/", {"code": f"AAAA-AA{number:02d}", "nickname": "x"})[0]
        for number in range(JOIN_TRIES_MAX)
    ]

    assert guesses == [400] * JOIN_TRIES_MAX
    status, text, _address = guesser.post("/join/", {"code": server.join_code(), "nickname": "x"})
    assert status == 429 and "try again in 10 minutes" in text
    assert guesser.get("/healthz") == "ok\n"


# Every URL with every method

FILLINGS = {
    "uuid": "00000000-0000-0000-0000-000000000000",
    "int": "1",
    "slug": "x",
    "path": "1",
    "str": "x",
    "moved": "etcd/electing-a-leader/",
}
VERBS = ("GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS", "TRACE", "PROPFIND", "\u00c4")


def urls(resolver: URLResolver, prefix: str = "/") -> Iterator[str]:
    """Yield every URL of the site, with sample values for its parameters."""
    for pattern in resolver.url_patterns:
        route = prefix + re.sub(
            r"<(?:(\w+):)?\w+>",
            lambda gap: FILLINGS[gap[1] or "str"],
            str(pattern.pattern).replace("^", "").replace("$", ""),
        )
        if isinstance(pattern, URLPattern):
            yield route
        else:
            yield from urls(pattern, route)


@pytest.mark.django_db
@pytest.mark.parametrize("who", ["nobody", "instructor"])
@pytest.mark.parametrize("verb", sample(VERBS, every=4))
def test_no_method_on_any_url_causes_a_server_error(who, verb):
    client = Client()
    if who == "instructor":
        client.force_login(
            get_user_model().objects.create_user("ines", password="a long enough password", is_staff=True)
        )
    statuses = {path: client.generic(verb, path).status_code for path in urls(get_resolver())}

    assert len(statuses) > 100
    assert [path for path, status in statuses.items() if status >= 500] == []
