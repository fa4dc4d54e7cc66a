"""The rows of scenes over the socket: whole at first, then only what changes."""

import pytest

from k8sarch.cluster import seconds
from k8sarch.explain.scenes import SCENES
from k8sarch.sandbox.engine.host.host import host
from tests.support.sandboxes import Viewer, cookie_of, sandbox_of

pytestmark = [pytest.mark.django_db(transaction=True), pytest.mark.asyncio]
CLOCK = {"do": "scene", "name": "clock", "focus": "pods/shop/*"}


@pytest.fixture(autouse=True)
def clock_scene(monkeypatch):
    """A scene with one row that stays, and one for the present instant."""

    def tables(cluster, focus, *, hides):
        if focus == "broken":
            raise KeyError(focus)
        return {"focus": {focus: {"hides": hides}}, "instants": {str(cluster.now): {}}, "empty": {}}

    monkeypatch.setitem(SCENES, "clock", tables)


async def paused(viewer: Viewer) -> None:
    await viewer.send({"do": "hello"})
    await viewer.receive("projection")
    await viewer.send({"do": "pause"})


async def test_scene_is_sent_whole_and_after_a_jump_only_its_changed_rows():
    record = await sandbox_of("a")
    async with Viewer(f"/ws/sandboxes/{record.id}/", await cookie_of("a")) as viewer:
        await paused(viewer)
        await viewer.send(CLOCK)
        first = await viewer.receive("scene")
        await viewer.send({"do": "go", "at": seconds(2)})
        second = await viewer.receive("scene")

    instant = first["rows"][1][1]
    assert first["whole"] and first["tables"] == ["focus", "instants", "empty"]
    assert first["rows"] == [["focus", "pods/shop/*", {"hides": False}], ["instants", instant, {}]]
    assert not second["whole"]
    assert second["rows"] == [["instants", instant, None], ["instants", str(seconds(2)), {}]]
    assert not host.views.opened


async def test_second_viewer_shares_the_view_and_gets_all_rows():
    record, cookie = await sandbox_of("a"), await cookie_of("a")
    path = f"/ws/sandboxes/{record.id}/"
    async with Viewer(path, cookie) as first, Viewer(path, cookie) as second:
        answers = []
        for viewer in (first, second):
            await paused(viewer)
            await viewer.send(CLOCK)
            answers.append(await viewer.receive("scene"))

        assert answers[0] == answers[1]
        assert [len(view.connections) for view in host.views.opened[record.id].values()] == [2]


async def test_scene_that_fails_has_no_tables_and_an_invalid_one_is_refused():
    record = await sandbox_of("a")
    async with Viewer(f"/ws/sandboxes/{record.id}/", await cookie_of("a")) as viewer:
        await paused(viewer)
        await viewer.send({**CLOCK, "focus": "broken"})
        assert (await viewer.receive("scene"))["tables"] is None
        for wrong in ({"name": "map"}, {"name": ["node"]}, {"focus": 1}, {"focus": "x" * 10_000}):
            await viewer.send({**CLOCK, **wrong})
            await viewer.receive("error")
        await viewer.send({"do": "scene", "name": ""})
        await viewer.send({"do": "why", "of": "nodes/worker-1"})
        await viewer.receive("because")

        assert not host.views.opened
