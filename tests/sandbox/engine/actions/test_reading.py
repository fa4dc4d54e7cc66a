"""The `read` requests of the drawer: validation, rights and rate limit."""

import pytest

from k8sarch.sandbox.limits import READS_BURST
from k8sarch.sandbox.protocol.requests import Read, RequestError
from tests.support.protocol import parse_content
from tests.support.sandboxes import Viewer, cookie_of, sandbox_of
from tests.support.timeouts import TIMEOUT

INVALID = [
    {"do": "read", "what": "document"},
    {"do": "read", "of": "pods/shop/x"},
    {"do": "read", "what": "document", "of": ["pods"]},
    {"do": "read", "what": "document", "of": "pods/shop/x", "before": -1},
    {"do": "read", "what": "document", "of": "pods/shop/x", "before": True},
    {"do": "read", "what": "document", "of": "pods/shop/x", "before": 2**53},
    {"do": "read", "what": "document", "of": "pods/shop/x", "before": "12"},
    {"do": "read", "what": "document", "of": "p" * 301},
    {"do": "read", "what": "w" * 41, "of": "pods/shop/x"},
    {"do": "read", "what": "document", "of": "pods/shop/a b"},
    {"do": "inject", "fault": "switch_off", "process": ""},
    {"do": "inject", "fault": "switch_off_controller", "controller": 7},
]


@pytest.mark.parametrize("content", INVALID)
def test_invalid_read_and_switch_requests_are_refused(content):
    with pytest.raises(RequestError, match=r"\.$"):
        parse_content(content)


def test_read_request_is_parsed():
    assert parse_content({"do": "read", "what": "revisions", "of": "nodes/worker-1", "before": 40}) == Read(
        "revisions", "nodes/worker-1", 40
    )


@pytest.mark.django_db(transaction=True)
@pytest.mark.asyncio
async def test_read_returns_documents_and_timers_and_refuses_unknown_ones():
    record = await sandbox_of("a")
    async with Viewer(f"/ws/sandboxes/{record.id}/", await cookie_of("a")) as viewer:
        await viewer.send({"do": "hello"})
        await viewer.receive("projection")
        await viewer.send({"do": "read", "what": "document", "of": "nodes/worker-1"})
        response = await viewer.receive("read")
        assert response["view"]["text"].startswith("apiVersion: v1\nkind: Node\n")
        assert (response["what"], response["of"], response["before"]) == ("document", "nodes/worker-1", 0)
        await viewer.send({"do": "read", "what": "timers", "of": "all"})
        timers = (await viewer.receive("read"))["view"]["timers"]
        assert all(row["then"].startswith("Then ") for row in timers)
        for what, of in (
            ("document", "object/unicorns/x/y"),
            ("secrets", "nodes/worker-1"),
        ):
            await viewer.send({"do": "read", "what": what, "of": of})
            assert (await viewer.receive("error"))["message"].endswith(".")


@pytest.mark.django_db(transaction=True)
@pytest.mark.asyncio
async def test_reads_have_their_own_rate_limit():
    record = await sandbox_of("a")
    async with Viewer(f"/ws/sandboxes/{record.id}/", await cookie_of("a")) as viewer:
        await viewer.send({"do": "hello"})
        await viewer.receive("projection")
        for _ in range(READS_BURST + 6):
            await viewer.send({"do": "read", "what": "document", "of": "nodes/worker-1"})
        assert "faster than" in (await viewer.receive("error"))["message"]
        await viewer.send({"do": "pause"})
        while not (await viewer.receive("frame"))["paused"]:
            pass


@pytest.mark.django_db(transaction=True)
@pytest.mark.asyncio
async def test_sandbox_of_another_owner_cannot_be_read():
    record = await sandbox_of("a")
    async with Viewer(f"/ws/sandboxes/{record.id}/", await cookie_of("b")) as viewer:
        assert "do not have access" in (await viewer.receive("error"))["message"]
        await viewer.send({"do": "read", "what": "document", "of": "nodes/worker-1"})
        assert (await viewer.socket.receive_output(timeout=TIMEOUT))["type"] == "websocket.close"
