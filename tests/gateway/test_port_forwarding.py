"""`kubectl port-forward`, called with the frames that kubectl sends."""

import asyncio
import zlib

import pytest

from k8sarch.gateway import spdy
from k8sarch.gateway.port_forwarding import Forwarding, PlainForwarding, is_complete, parse_ports
from k8sarch.sandbox.limits import TUNNEL_FRAMES_BURST, TUNNEL_FRAMES_PER_SECOND


class Client:
    """Makes the frames of kubectl, and reads the responses."""

    def __init__(self) -> None:
        self.deflater = zlib.compressobj(zdict=spdy.DICTIONARY)

    def opening(self, stream: int, **headers: str) -> bytes:
        """The frame that opens a stream."""
        texts = [text for pair in headers.items() for text in pair]
        plain = len(headers).to_bytes(4, "big") + b"".join(map(spdy.with_length, texts))
        packed = self.deflater.compress(plain) + self.deflater.flush(zlib.Z_SYNC_FLUSH)
        return spdy.Writer().control(spdy.SYN_STREAM, stream.to_bytes(4, "big") + bytes(6) + packed)


async def answers(received: list[bytes], result: dict, ports: tuple[int, ...] = ()) -> list[bytes]:
    """What a forwarding sends for these messages, if the pod answers with `result`. `ports`: those that a
    client library names."""
    messages = [{"type": "websocket.receive", "bytes": each} for each in received]
    sent: list[bytes] = []

    async def receive() -> dict:
        return messages.pop(0) if messages else {"type": "websocket.disconnect"}

    async def send(message: dict) -> None:
        sent.append(message.get("bytes", b"closed"))

    async def ask(method: str, path: str, body: dict) -> tuple[int, dict]:
        assert body == {"port": "80", "request": "GET / HTTP/1.1\r\n\r\n"}
        return 200, result

    if ports:
        await PlainForwarding("/portforward", list(ports), receive, send, ask).serve()
    else:
        await Forwarding("/portforward", receive, send, ask).serve()
    return sent


def connection(request: bytes) -> list[bytes]:
    """The frames of one connection to port 80, in messages that end in the middle of a frame."""
    client = Client()
    frames = [
        client.opening(1, streamtype="error", port="80", requestid="0"),
        client.opening(3, streamtype="data", port="80", requestid="0"),
        spdy.Writer().data(3, request, is_last=False),
    ]
    whole = b"".join(frames)
    return [whole[:20], whole[20:]]


async def test_request_is_forwarded_to_the_pod_and_answered():
    sent = await answers(connection(b"GET / HTTP/1.1\r\n\r\n"), {"response": "HTTP/1.1 200 OK\r\n\r\nhello"})
    replies, data = sent[:2], spdy.Reader().frames(b"".join(sent[2:]))

    assert [reply[3] for reply in replies] == [spdy.SYN_REPLY] * 2
    assert [(frame.stream, frame.content, frame.is_last) for frame in data] == [
        (3, b"HTTP/1.1 200 OK\r\n\r\nhello", True),
        (1, b"", True),
    ]


async def test_errors_go_to_the_error_stream():
    sent = await answers(connection(b"GET / HTTP/1.1\r\n\r\n"), {"text": "connection refused"})

    assert spdy.Reader().frames(sent[-1])[0][:3] == (spdy.DATA, 1, b"connection refused")


async def test_plain_websocket_has_two_channels_per_port():
    assert parse_ports(b"ports=8080,80&x=1") == [8080, 80]
    assert parse_ports(b"ports=80,no") == parse_ports(b"ports=70000") == parse_ports(b"") == []

    parts = [b"\x02GET / HTTP/1.1\r\n", b"\x02\r\n"]
    openings = [b"\x00\x90\x1f", b"\x01\x90\x1f", b"\x02\x50\x00", b"\x03\x50\x00"]

    assert await answers(parts, {"response": "hello"}, (8080, 80)) == [*openings, b"\x02hello", b"closed"]
    assert await answers(parts, {"text": "refused"}, (8080, 80)) == [*openings, b"\x03refused", b"closed"]


async def test_ping_is_answered_and_invalid_frames_close_the_connection():
    ping = spdy.Writer().control(spdy.PING, (7).to_bytes(4, "big"))

    assert await answers([ping], {}) == [ping]
    assert await answers([b"\x80\x03\x00\x01\x00\x00\x00\x0c" + b"x" * 12], {}) == [b"closed"]
    assert await answers([b"\x80\x03\x00\x01\x00\xff\xff\xff"], {}) == [b"closed"]


@pytest.mark.parametrize(
    "request_, whole",
    [
        (b"GET / HTTP/1.1\r\n", False),
        (b"GET / HTTP/1.1\r\n\r\n", True),
        (b"POST / HTTP/1.1\r\nContent-Length: 3\r\n\r\nab", False),
        (b"POST / HTTP/1.1\r\nContent-Length: 3\r\n\r\nabc", True),
    ],
)
def test_request_is_complete_only_with_its_body(request_, whole):
    assert is_complete(request_) is whole


async def test_frame_flood_yields_to_other_tasks():
    """One message can have 10,000 frames."""
    ping = spdy.Writer().control(spdy.PING, bytes(4))
    neighbour = asyncio.create_task(asyncio.sleep(0))
    frames = TUNNEL_FRAMES_BURST + 2 * TUNNEL_FRAMES_PER_SECOND  # the bucket refills while the test runs
    sent = await answers([ping * frames], {})

    assert len(sent) == frames
    assert neighbour.done()
