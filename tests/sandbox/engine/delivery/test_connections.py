"""Back pressure: limits on unacknowledged messages, catching up, and isolation of slow clients."""

import asyncio

import orjson
import pytest
from autobahn.twisted.websocket import WebSocketServerProtocol
from hypothesis import given
from hypothesis import strategies as st

from k8sarch.sandbox.engine.delivery.connection import Connection
from k8sarch.sandbox.engine.host.host import host
from k8sarch.sandbox.limits import SEEN_WAIT_MAX, UNSEEN_BYTES_MAX, UNSEEN_MAX
from k8sarch.sandbox.requests import RequestError
from k8sarch.sandbox.web.consumers import is_seen
from k8sarch.sandbox.web.protocol import request_from
from k8sarch.site.limits import TRY_AGAIN
from tests.support.sandboxes import Viewer as Page
from tests.support.sandboxes import cookie_of, sandbox_of
from tests.support.timeouts import TIMEOUT


async def no_op(*_: object) -> None:
    """Stand in for `send` and `close`."""


def new_connection() -> Connection:
    return Connection(no_op, no_op)


# Limits of one connection


def test_connection_is_behind_above_the_message_limit():
    connection = new_connection()
    for _ in range(UNSEEN_MAX):
        connection.count_sent(10, 0.0)
    assert not connection.is_behind
    connection.count_sent(10, 0.0)

    assert connection.is_behind


def test_connection_is_behind_above_the_byte_limit():
    connection = new_connection()
    connection.count_sent(UNSEEN_BYTES_MAX, 0.0)
    assert not connection.is_behind
    connection.count_sent(1, 0.0)

    assert connection.is_behind


def test_connection_catches_up_only_when_all_is_acknowledged():
    connection = new_connection()
    for _ in range(UNSEEN_MAX + 1):
        connection.count_sent(10, 0.0)

    assert not connection.acknowledge(UNSEEN_MAX) and connection.is_behind
    assert connection.acknowledge(UNSEEN_MAX + 1) and not connection.is_behind
    assert not connection.acknowledge(UNSEEN_MAX + 1), "a fresh projection comes once"


@given(st.lists(st.integers(-3, 40) | st.just(2**52), max_size=30))
def test_any_acknowledgement_keeps_the_counts_consistent(counts):
    connection = new_connection()
    for count in counts:
        connection.count_sent(3, 0.0)
        connection.acknowledge(count)

        assert connection.seen + len(connection.unseen) == connection.sent
        assert connection.unseen_bytes == 3 * len(connection.unseen)


def test_silence_counts_from_the_oldest_unacknowledged_message():
    connection = new_connection()
    assert not connection.is_silent(1e9), "there is nothing to acknowledge yet"
    connection.count_sent(1, 100.0)
    connection.count_sent(1, 100.0 + SEEN_WAIT_MAX)

    assert not connection.is_silent(100.0 + SEEN_WAIT_MAX)
    assert connection.is_silent(100.1 + SEEN_WAIT_MAX)
    connection.acknowledge(1)
    assert not connection.is_silent(100.1 + SEEN_WAIT_MAX)


def test_connection_awaiting_a_response_is_not_silent():
    """Its acknowledgements are queued behind the request."""
    connection = new_connection()
    connection.count_sent(1, 0.0)

    with connection.answering():
        assert not connection.is_silent(1e9)
    assert connection.is_silent(1e9)


@pytest.mark.parametrize(
    "content",
    [
        {"do": "seen"},
        {"do": "seen", "number": -1},
        {"do": "seen", "number": True},
        {"do": "seen", "number": 2**53},
        {"do": "seen", "number": "9"},
        {"do": "attend"},
        {"do": "attend", "level": "everything"},
        {"do": "attend", "level": ["map"]},
    ],
)
def test_invalid_seen_and_attend_requests_are_refused(content):
    with pytest.raises(RequestError):
        request_from(content)


@pytest.mark.parametrize(
    "content",
    [
        {"since": -1, "stream": 7, "printed": "x"},
        {"since": 1.5, "stream": "x" * 41, "printed": True},
        {},
    ],
)
def test_hello_ignores_invalid_resume_fields(content):
    hello = request_from({"do": "hello", **content})

    assert (hello.since, hello.stream, hello.printed) == (None, None, None)


def test_only_short_acknowledgements_bypass_the_rate_limit():
    assert is_seen('{"do":"seen","number":12}')
    assert not is_seen('{"do":"seen","number":1' + " " * 60_000 + "}")
    assert not is_seen('{"do":"inject"}') and not is_seen(None)


# Through the host

live = pytest.mark.django_db(transaction=True)


@live
async def test_lagging_viewer_gets_a_projection_after_catching_up():
    record = await sandbox_of("a")
    cookie = await cookie_of("a")
    async with (
        Page(f"/ws/sandboxes/{record.id}/", cookie) as slow,
        Page(f"/ws/sandboxes/{record.id}/", cookie) as quick,
    ):
        for page in (slow, quick):
            await page.send({"do": "hello"})
            await page.receive("projection")
        sockets = list(host.connections.of(record.id))
        behind = sockets[0]
        while not behind.is_behind:
            behind.count_sent(64 * 1024, 0.0)  # as if it had been sent that much and had seen nothing
        sent = behind.sent
        await quick.send({"do": "inject", "fault": "power_off", "machine": "worker-2"})
        while ["machines", "worker-2"] not in [row[:2] for row in (await quick.receive("frame"))["rows"]]:
            pass
        assert behind.sent == sent and not sockets[1].is_behind

        await slow.send({"do": "seen", "number": sent})
        projection = await slow.receive("projection")
        assert not projection["tables"]["machines"]["worker-2"]["power"] and not behind.is_behind


@live
async def test_lagging_viewer_gets_missed_kubectl_output():
    record = await sandbox_of("a")
    async with Page(f"/ws/sandboxes/{record.id}/", await cookie_of("a")) as page:
        await page.send({"do": "hello"})
        await page.receive("projection")
        [socket_] = host.connections.of(record.id)
        socket_.is_behind = True
        await page.send({"do": "kubectl", "line": "kubectl get nodes"})
        streams = host.connections.streams[record.id]
        while not streams.printed:
            await asyncio.sleep(0)
        await page.send({"do": "seen", "number": socket_.sent})

        assert (await page.receive("printed"))["line"] == "kubectl get nodes"


@live
async def test_reconnect_gets_the_gap_only_for_the_same_stream():
    record = await sandbox_of("a")
    cookie = await cookie_of("a")
    async with Page(f"/ws/sandboxes/{record.id}/", cookie) as stays:
        await stays.send({"do": "hello"})
        async with Page(f"/ws/sandboxes/{record.id}/", cookie) as goes:
            await goes.send({"do": "hello"})
            projection = await goes.receive("projection")
        await stays.send({"do": "inject", "fault": "power_off", "machine": "worker-2"})
        while ["machines", "worker-2"] not in [
            row[:2] for row in (await stays.receive("frame")).get("rows", [])
        ]:
            pass
        hello = {"do": "hello", "since": projection["number"], "stream": projection["stream"]}
        async with Page(f"/ws/sandboxes/{record.id}/", cookie) as back:
            await back.send(hello)
            gap = orjson.loads(await back.socket.receive_from(timeout=TIMEOUT))
        async with Page(f"/ws/sandboxes/{record.id}/", cookie) as stranger:
            await stranger.send({**hello, "stream": "another"})
            whole = orjson.loads(await stranger.socket.receive_from(timeout=TIMEOUT))

    assert gap["kind"] == "frame" and gap["after"] <= projection["number"] < gap["number"]
    assert ["machines", "worker-2"] in [row[:2] for row in gap["rows"]]
    assert gap["resumed"]["from"] == projection["number"] and gap["paused"] is False
    assert whole["kind"] == "projection" and whole["resumed"]["from"] == projection["number"]


@live
async def test_closer_level_receives_raft_messages():
    record = await sandbox_of("a")
    async with Page(f"/ws/sandboxes/{record.id}/", await cookie_of("a")) as page:
        await page.send({"do": "hello"})
        await page.receive("projection")
        await page.send({"do": "attend", "level": "closer"})
        while True:
            kinds = {message[0] for message in (await page.receive("frame")).get("messages", [])}
            if "raft" in kinds:
                break


@live
async def test_effect_of_a_command_is_sent_before_the_next_tick():
    record = await sandbox_of("a")
    async with Page(f"/ws/sandboxes/{record.id}/", await cookie_of("a")) as page:
        await page.send({"do": "hello"})
        await page.receive("projection")
        host.task.cancel()  # no more ticks
        await page.send({"do": "inject", "fault": "power_off", "machine": "worker-2"})
        while ["machines", "worker-2"] not in [
            row[:2] for row in (await page.receive("frame")).get("rows", [])
        ]:
            pass


async def test_try_again_close_code_is_valid_and_allows_reconnecting():
    sent = []
    protocol = WebSocketServerProtocol()
    protocol.state = WebSocketServerProtocol.STATE_OPEN
    protocol.sendCloseFrame = lambda **frame: sent.append(frame["code"])

    protocol.sendClose(code=TRY_AGAIN)  # raises for most codes, which would stop the clock of all clusters

    assert sent == [TRY_AGAIN]
    assert TRY_AGAIN < 4400  # from there on static/js/sandbox/connection/socket.js takes it for a refusal
