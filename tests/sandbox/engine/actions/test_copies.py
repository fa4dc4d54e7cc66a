"""Copies in which an instructor replays a stored tape."""

from dataclasses import replace

import pytest
from asgiref.sync import sync_to_async

from k8sarch.sandbox import api as sandboxes
from k8sarch.sandbox import limits
from k8sarch.sandbox.engine.host.host import host
from k8sarch.sandbox.models import SandboxRecord, TapeLine
from k8sarch.sandbox.policy import get_policy
from k8sarch.sandbox.storage import store
from tests.support.sandboxes import SECOND, Viewer, cookie_of, sandbox_after

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True), pytest.mark.asyncio]
CUT = "fault power_off machine=worker-2"


async def open_copy(record: SandboxRecord, owner: str = "user-1"):
    """Copy the sandbox from its tape, and open the copy."""
    tape = await sync_to_async(store.load_tape)(record.id, 1, "A")
    found = []

    def on_created(sandbox_id):
        found.append(sandbox_id)
        return "/there/"

    job = await sandboxes.copy_tape(
        replace(tape, end=host.worker.sandboxes[record.id].now),
        owner=owner,
        browser=f"browser of {owner}",
        name="Copy",
        on_created=on_created,
    )
    assert job.result.url == "/there/"
    return await host.open(found[0])


def lines_of(sandbox_id) -> list[str]:
    return list(
        TapeLine.objects.filter(branch__sandbox=sandbox_id)
        .order_by("branch", "index")
        .values_list("line", flat=True)
    )


async def test_copy_is_identical_and_paused():
    record = await sandbox_after((40, CUT), until=110)
    source = host.worker.sandboxes[record.id]

    copy = await open_copy(record)

    assert copy.cluster.now == source.cluster.now == 110 * SECOND
    assert copy.cluster.digest == source.cluster.digest
    assert copy.projection.tables == source.projection.tables
    assert copy.playback.is_paused and not copy.is_past
    assert (
        host.worker.explain_state(copy, "machines/worker-2")["links"]
        == (host.worker.explain_state(source, "machines/worker-2")["links"])
    )


async def test_oldest_copy_is_deleted_above_the_limit_per_person():
    record = await sandbox_after(until=40)
    made = [(await open_copy(record)).id for _number in range(limits.COPIES_PER_PERSON)]
    of_other = await open_copy(record, owner="user-2")

    newest = await open_copy(record)

    remaining = {copy.id async for copy in SandboxRecord.objects.filter(kind=SandboxRecord.HELP)}
    assert remaining == {*made[1:], newest.id, of_other.id}
    assert made[0] not in host.worker.sandboxes


async def test_travel_right_allows_seeking_but_no_commands(monkeypatch):
    monkeypatch.setattr(get_policy(), "right_in_copy", a_traveller)
    record = await sandbox_after((40, CUT), until=60)
    copy = await open_copy(record)
    async with Viewer(f"/ws/sandboxes/{copy.id}/", await cookie_of("whoever")) as viewer:
        await viewer.send({"do": "hello"})
        projection = await viewer.receive("projection")
        refusals = []
        for content in (
            {"do": "inject", "fault": "power_off", "machine": "worker-1"},
            {"do": "start_over"},
            {"do": "add_worker", "zone": "a"},
            {"do": "kubectl", "line": "get pods"},
            {"do": "drop_branch", "branch": "A"},
            {"do": "moment", "of": None},
        ):
            await viewer.send(content)
            refusals.append((await viewer.receive("error"))["message"])
        await viewer.send({"do": "go", "at": 41 * SECOND})
        jumped = await viewer.receive("projection")

    assert projection["rights"] == "travel" and jumped["at"] == 41 * SECOND and jumped["past"]
    assert all("read-only" in message for message in refusals)
    assert await sync_to_async(lines_of)(copy.id) == [CUT]


def a_traveller(*, user, sandbox_id):
    """Who opened a copy to look at it."""
    return "travel"


async def test_copy_is_refused_without_a_right():
    record = await sandbox_after(until=40)
    copy = await open_copy(record)
    async with Viewer(f"/ws/sandboxes/{copy.id}/", await cookie_of("user-2")) as viewer:
        assert "do not have access" in (await viewer.receive("error"))["message"]
