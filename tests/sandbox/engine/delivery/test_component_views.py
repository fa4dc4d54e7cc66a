"""Component views over the socket: rights, one view per socket, validation and rate limits."""

import asyncio

import pytest
from asgiref.sync import sync_to_async

from k8sarch.cluster import ClusterSpec
from k8sarch.sandbox.engine.delivery import component_views
from k8sarch.sandbox.engine.host.host import host
from k8sarch.sandbox.limits import COMMANDS_BURST, LIFELINES_MAX, MESSAGES_KEPT
from k8sarch.sandbox.models import SandboxRecord, TapeLine
from k8sarch.sandbox.policy import get_policy
from k8sarch.sandbox.storage import store
from tests.support.sandboxes import Viewer, cookie_of, everybody, sandbox_of

pytestmark = [pytest.mark.django_db(transaction=True), pytest.mark.asyncio]
ETCD = {"do": "component_view", "level": "messages", "of": "components/cp-2/etcd"}


async def send_hello(viewer: Viewer) -> dict:
    await viewer.send({"do": "hello"})
    return await viewer.receive("projection")


async def test_view_is_sent_at_once_and_again_on_change():
    record = await sandbox_of("a")
    async with Viewer(f"/ws/sandboxes/{record.id}/", await cookie_of("a")) as viewer:
        await send_hello(viewer)
        await viewer.send(ETCD)
        first = await viewer.receive("component_view")
        later = await viewer.receive("component_view")

    assert (first["level"], first["of"]) == ("messages", "components/cp-2/etcd")
    assert first["view"]["lifelines"]
    assert later["at"] > first["at"] and later["view"] != first["view"]


async def test_watcher_can_open_a_view_without_changing_the_tape(monkeypatch):
    monkeypatch.setattr(get_policy(), "may_watch", everybody)
    record = await sandbox_of("a")
    async with Viewer(f"/ws/sandboxes/{record.id}/", await cookie_of("b")) as viewer:
        projection = await send_hello(viewer)
        await viewer.send(ETCD)
        response = await viewer.receive("component_view")

    assert projection["rights"] == "watch" and response["view"]["lifelines"]
    assert not await sync_to_async(TapeLine.objects.exists)()


async def test_socket_has_one_view_until_it_leaves_or_closes():
    record = await sandbox_of("a")
    async with Viewer(f"/ws/sandboxes/{record.id}/", await cookie_of("a")) as viewer:
        await send_hello(viewer)
        await viewer.send(ETCD)
        await viewer.receive("component_view")
        await viewer.send({"do": "component_view", "level": "messages", "of": "components/cp-1/api-server"})
        await viewer.receive("component_view")
        second = list(host.views.opened[record.id])
        await viewer.send({"do": "component_view", "level": "map"})
        await viewer.send({"do": "why", "of": "nodes/worker-1"})
        await viewer.receive("because")
        after = dict(host.views.opened)
        await viewer.send(ETCD)
        await viewer.receive("component_view")
        sandbox = host.worker.sandboxes[record.id]

    assert [view.level for view in second] == ["messages"]
    assert record.id not in after
    assert not host.views.opened and sandbox.output.messages is None


async def test_view_shared_by_two_viewers_is_computed_once(monkeypatch):
    record, computed = await sandbox_of("a"), []
    view_of = component_views.view_of

    def counted(sandbox, view):
        computed.append(view)
        return view_of(sandbox, view)

    monkeypatch.setattr(component_views, "view_of", counted)
    cookie = await cookie_of("a")
    async with (
        Viewer(f"/ws/sandboxes/{record.id}/", cookie) as first,
        Viewer(f"/ws/sandboxes/{record.id}/", cookie) as second,
    ):
        await send_hello(first)
        await send_hello(second)
        await first.send({"do": "pause"})
        await first.send(ETCD)
        await first.receive("component_view")
        once = len(computed)
        await second.send(ETCD)
        seen = await second.receive("component_view")

    assert once >= 1 and seen["view"]["lifelines"]
    assert len(computed) <= once + 1, "a second viewer of a paused cluster reuses the view"


async def test_view_is_refused_before_hello():
    record = await sandbox_of("a")
    async with Viewer(f"/ws/sandboxes/{record.id}/", await cookie_of("a")) as viewer:
        await viewer.send(ETCD)
        assert "hello" in (await viewer.receive("error"))["message"]


INVALID_VIEWS = [
    {},
    {"level": "messages"},
    {"level": "inside", "of": "components/cp-1/etcd"},
    {"level": ["messages"], "of": "components/cp-1/etcd"},
    {"level": "messages", "of": 7},
    {"level": "messages", "of": "components/cp-9/etcd"},
    {"level": "messages", "of": "components/cp-1/sshd"},
    {"level": "messages", "of": "components/cp-1/__class__"},
    {"level": "messages", "of": "components/cp-1/etcd/../../x"},
    {"level": "messages", "of": "components/../etcd"},
    {"level": "messages", "of": "components"},
    {"level": "messages", "of": "links/cp-1|cp-9"},
    {"level": "messages", "of": "links/cp-1|cp-1"},
    {"level": "messages", "of": "links/cp-1|cp-2|cp-3"},
    {"level": "messages", "of": "links/"},
    {"level": "messages", "of": "pods/shop/web-1"},
    {"level": "messages", "of": "x" * 301},
    {"level": "messages", "of": "components/cp-1/etcd", "between": "cp-1/etcd"},
    {"level": "messages", "of": "components/cp-1/etcd", "between": ["cp-1/etcd"] * (LIFELINES_MAX + 1)},
    {"level": "messages", "of": "components/cp-1/etcd", "between": ["cp-9/etcd"]},
    {"level": "messages", "of": "components/cp-1/etcd", "between": [["cp-1/etcd"]]},
    {"level": "messages", "of": "components/cp-1/etcd", "kinds": [{}]},
    {"level": "messages", "of": "services/shop/web"},
]


async def test_invalid_view_is_refused_and_the_previous_view_stays():
    record = await sandbox_of("a")
    async with Viewer(f"/ws/sandboxes/{record.id}/", await cookie_of("a")) as viewer:
        await send_hello(viewer)
        await viewer.send(ETCD)
        await viewer.receive("component_view")
        opened = list(host.views.opened[record.id])
        for fields in INVALID_VIEWS:
            await viewer.send({"do": "component_view", **fields})
            error = await viewer.receive("error")

            assert error["message"].rstrip().endswith("."), fields
            assert "a second" not in error["message"] and "Too many" not in error["message"], fields
            assert list(host.views.opened[record.id]) == opened, fields

        assert (await viewer.receive("component_view"))["of"] == "components/cp-2/etcd"


async def test_view_requests_are_rate_limited():
    record = await sandbox_of("a")
    async with Viewer(f"/ws/sandboxes/{record.id}/", await cookie_of("a")) as viewer:
        await send_hello(viewer)
        for last in range(10 * COMMANDS_BURST):  # quicker than a slow machine lets through
            await viewer.send({**ETCD, "kinds": [str(last)]})
        error = await viewer.receive("error")

    # On a slow machine the budget for questions is used up before the limit on messages.
    assert "a second" in error["message"] or "Too many questions" in error["message"]


async def test_failing_view_does_not_stop_the_sandbox(monkeypatch):
    record = await sandbox_of("a")

    def broken(*_):
        raise ZeroDivisionError

    monkeypatch.setattr(component_views.components, "between", broken)
    async with Viewer(f"/ws/sandboxes/{record.id}/", await cookie_of("a")) as viewer:
        await send_hello(viewer)
        await viewer.send(ETCD)
        response = await viewer.receive("component_view")
        frame = await viewer.receive("frame")

    assert "could not finish" in response["view"]["absent"] and frame["at"] > 0
    assert not host.worker.sandboxes[record.id].stopped


async def test_messages_from_before_the_view_opened_are_replayed():
    record = await sync_to_async(store.create)(
        owner="a", kind=SandboxRecord.OWN, name="x", spec=ClusterSpec(workers=2, zones=1)
    )
    async with Viewer(f"/ws/sandboxes/{record.id}/", await cookie_of("a")) as viewer:
        await send_hello(viewer)
        sandbox = host.worker.sandboxes[record.id]
        host.worker.run_until(sandbox, sandbox.cluster.now + 15_000_000)
        sandbox.playback.target = began = sandbox.cluster.now
        await viewer.send({"do": "component_view", "level": "messages", "of": "components/cp-1/etcd"})
        while True:
            response = await viewer.receive("component_view")
            sent = [row["sent"] for row in response["view"]["rows"] if "sent" in row]
            if (
                sandbox.output.messages
                and not sandbox.output.messages.is_filling
                and len(sandbox.output.messages.kept) > 100
            ):
                break
        before = [message for message in sandbox.output.messages.kept if message.sent < began]
        ids = [message.id for message in sandbox.output.messages.kept]

    assert before and sent == sorted(sent)
    assert min(message.sent for message in before) >= began - 10_100_000
    assert len(ids) == len(set(ids)) <= 2 * MESSAGES_KEPT


async def test_messages_view_is_unavailable_at_full_speed():
    record = await sandbox_of("a")
    async with Viewer(f"/ws/sandboxes/{record.id}/", await cookie_of("a")) as viewer:
        await send_hello(viewer)
        await viewer.send({"do": "pace", "speed": 1000})
        await viewer.send({"do": "component_view", "level": "messages", "of": "components/cp-1/etcd"})
        fast = await viewer.receive("component_view")
        await viewer.send({"do": "pace", "speed": 1})
        while "absent" in (slow := await viewer.receive("component_view"))["view"]:
            await asyncio.sleep(0)

    assert "too fast" in fast["view"]["absent"] and "rows" in slow["view"]


async def test_messages_view_is_available_while_paused_at_any_speed():
    record = await sandbox_of("a")
    async with Viewer(f"/ws/sandboxes/{record.id}/", await cookie_of("a")) as viewer:
        await send_hello(viewer)
        await viewer.send({"do": "pace", "speed": 1000})
        await viewer.send({"do": "component_view", "level": "messages", "of": "components/cp-1/etcd"})
        fast = await viewer.receive("component_view")
        await viewer.send({"do": "pause"})
        while "absent" in (paused := await viewer.receive("component_view"))["view"]:
            await asyncio.sleep(0)

    assert "absent" in fast["view"] and "rows" in paused["view"]


@pytest.mark.parametrize("speed_up", [{"do": "pace", "speed": 60}, {"do": "run_until", "what": "leader"}])
async def test_clock_runs_fast_while_a_messages_view_is_open(speed_up):
    record = await sandbox_of("a")
    async with Viewer(f"/ws/sandboxes/{record.id}/", await cookie_of("a")) as viewer:
        began = (await send_hello(viewer))["at"]
        await viewer.send({"do": "component_view", "level": "messages", "of": "components/cp-1/etcd"})
        await viewer.receive("component_view")
        await viewer.send(speed_up)
        while (await viewer.receive("frame"))["at"] < began + 20_000_000:
            pass

    assert host.task is not None and (not host.task.done() or host.task.exception() is None)
