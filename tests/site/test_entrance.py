"""Who sends a request, and what they get if there is no room for it."""

import pytest
from asgiref.testing import ApplicationCommunicator
from django.conf import settings

from k8sarch.site import limits
from k8sarch.site.admission import current_client, exam_writers
from k8sarch.site.entrance import SOCKETS_CONNECTING, Entrance, limit_held_bodies, limit_sockets
from tests.support.clients import MEMBER
from tests.support.timeouts import TIMEOUT


async def accept_and_wait(scope, receive, send):
    await receive()
    await send({"status": 200})
    await receive()


@pytest.fixture
async def start():
    """Return a function that sends a request, and leaves it open."""
    requests = []

    async def start_request(application, kind="http", cookie="", size=0, path="/"):
        headers = [
            (b"cookie", f"{settings.SESSION_COOKIE_NAME}={cookie}".encode()),
            (b"accept", b"text/html"),
        ]
        scope = {"type": kind, "path": path, "client": ("192.0.2.1", 1), "headers": headers}
        request = ApplicationCommunicator(application, scope)
        requests.append(request)
        await request.send_input({"body": bytes(size)})
        return request, await request.receive_output(TIMEOUT)

    yield start_request
    for request in requests:
        request.stop()


def wrap(application):
    return Entrance(application, {"member": MEMBER}.get, needs_session=lambda scope: True)


async def test_large_bodies_of_a_network_keep_out_only_its_visitors(start):
    application = wrap(limit_held_bodies(accept_and_wait))
    large = limits.SMALL_BODY_BYTES + 1
    first, _ = await start(application, size=limits.HELD_BYTES_MAX // 4)

    refused, head = await start(application, cookie="forged", size=large)

    assert head["status"] == 429
    assert b"<h1>The server is busy" in (await refused.receive_output(TIMEOUT))["body"]
    assert (await start(application, size=limits.SMALL_BODY_BYTES))[1]["status"] == 200
    assert (await start(application, cookie="member", size=large))[1]["status"] == 200
    await first.send_input({})
    await first.wait(TIMEOUT)
    assert (await start(application, size=large))[1]["status"] == 200


async def test_open_sockets_of_a_network_keep_out_only_its_visitors(start, monkeypatch):
    monkeypatch.setattr(limits, "SOCKETS_PER_CLIENT", 2 * SOCKETS_CONNECTING)
    application = wrap(limit_sockets(accept_and_wait))
    for _ in range(limits.SOCKETS_PER_CLIENT):
        assert (await start(application, "websocket"))[1]["status"] == 200

    refused, _ = await start(application, "websocket")

    assert (await refused.receive_output(TIMEOUT))["code"] == limits.TRY_AGAIN
    assert (await start(application, "websocket", cookie="member"))[1]["status"] == 200


async def test_only_the_first_pending_request_of_a_client_has_its_arrival(start):
    async def report_arrival(scope, receive, send):
        await receive()
        await send({"has_arrival": "arrived_at" in scope})
        await receive()

    application = wrap(report_arrival)

    answers = [(await start(application, cookie=cookie))[1] for cookie in ("member", "member", "")]

    assert [answer["has_arrival"] for answer in answers] == [True, False, True]


async def test_member_at_the_entrance_of_an_exam_counts_as_a_writer(start):
    async def report_priority(scope, receive, send):
        await send({"priority": current_client.get().priority.name})

    application = wrap(report_priority)
    requests = (("member", "/exams/1/"), ("member", "/"), ("", "/exams/1/"))

    answers = [(await start(application, cookie=cookie, path=path))[1] for cookie, path in requests]
    exam_writers.clear()

    assert [answer["priority"] for answer in answers] == ["EXAM", "MEMBER", "VISITOR"]
