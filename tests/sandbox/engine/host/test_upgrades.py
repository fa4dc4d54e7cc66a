"""After an upgrade, a page says from which instant on the history of its cluster differs. Marks stay."""

from dataclasses import replace

import pytest
from asgiref.sync import sync_to_async
from django.test import Client

from courses import catalogue
from courses.learning import progress, reports
from courses.models import TaskPass
from k8sarch.cluster import Cluster, parse_command, parse_tape, release, seconds
from k8sarch.sandbox import api as sandboxes
from k8sarch.sandbox.engine.core.frames import build_projection
from k8sarch.sandbox.engine.host.host import host
from k8sarch.sandbox.models import BranchRecord, SandboxRecord, TapeLine
from k8sarch.sandbox.storage import checkpoints, store
from k8sarch.sandbox.timeline import digests
from tests.courses.sockets import open_lesson
from tests.support.sandboxes import CORDON, SCALE, execute_at, saved_sandbox, travel_to
from tests.support.workers import SMALL
from tests.tapes.record import FOLDER

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]


async def upgrade(record: SandboxRecord, *, changes: str = "") -> None:
    """Let another release have saved the sandbox. With `changes`, that command now has another effect."""
    await host.lifecycle.unload(record.id)
    await sync_to_async(checkpoints.remove)([record.id])
    await SandboxRecord.objects.filter(id=record.id).aupdate(release="0123456789abcdef")
    await TapeLine.objects.filter(line=changes).aupdate(line="kubectl cordon worker-2")


async def shown_difference(record: SandboxRecord) -> dict | None:
    return build_projection(await host.open(record.id))["differs"]


@pytest.mark.parametrize("is_past", [False, True])
async def test_nothing_is_said_if_the_history_is_the_same(is_past):
    record = await saved_sandbox()
    if is_past:
        await travel_to(record, 37)
    await upgrade(record)

    assert await shown_difference(record) is None
    assert (await SandboxRecord.objects.aget()).release == release()


async def test_the_first_difference_is_told_until_the_next_command():
    record = await saved_sandbox()
    await upgrade(record, changes=CORDON)
    expected = {"branch": "A", "after": seconds(40), "by": seconds(50)}

    assert await shown_difference(record) == expected
    await host.lifecycle.unload(record.id)
    assert await shown_difference(record) == expected
    await execute_at(record, {55: "kubectl get nodes"})
    assert await shown_difference(record) is None
    await upgrade(record)  # the next release is compared with what the learner has seen since
    assert await shown_difference(record) is None


async def test_a_difference_in_a_branch_that_is_not_shown_is_told():
    record = await saved_sandbox()
    await travel_to(record, 45)
    await host.execute(record.id, parse_command("kubectl get nodes"))
    await upgrade(record, changes=SCALE)

    assert await shown_difference(record) == {"branch": "A", "after": seconds(50), "by": seconds(50)}


async def test_a_sandbox_without_digests_is_told_that_it_may_differ():
    tape = parse_tape((FOLDER / "1.0.0" / "pods-by-name.tape.txt").read_text(encoding="utf-8"))
    record = await sync_to_async(store.create_from_tape)(owner="a", name="Old", tape=tape, position=tape.end)
    await BranchRecord.objects.aupdate(digest=tape.digest)
    await SandboxRecord.objects.aupdate(release=tape.release)

    assert await shown_difference(record) == {"branch": "A", "after": 0, "by": None}


async def test_a_command_that_this_release_refuses_is_undone():
    record = await saved_sandbox()
    await upgrade(record)
    await TapeLine.objects.filter(line=SCALE).aupdate(line="fault of_the_past machine=worker-1")

    projection = build_projection(await host.open(record.id))

    assert (projection["undone"], projection["at"]) == ("fault of_the_past machine=worker-1", seconds(50))


async def test_marks_stay_when_the_new_history_no_longer_passes_the_task():
    client, lesson = Client(), catalogue.current().numbered("6.1")
    await sync_to_async(client.get)(lesson.url)
    owner = await sync_to_async(lambda: client.session["owner"])()
    spec = dict(catalogue.current().clusters[lesson.cluster])
    record = await sync_to_async(sandboxes.get_or_create_for_lesson)(owner, lesson.number, "Mine", spec)
    await execute_at(record, {40: "fault power_off machine=worker-2"})
    await sync_to_async(progress.pass_task)(owner=owner, lesson=lesson, task=lesson.task.name)
    earned = sync_to_async(lambda: (reports.marks_of(owner), reports.steps_of(owner), TaskPass.objects.get()))
    before = await earned()
    await upgrade(record, changes="fault power_off machine=worker-2")

    socket, projection = await open_lesson(client, lesson)
    await socket.disconnect()

    assert projection["differs"]["after"] == seconds(40) and not projection["verdict"]["passed"]
    assert "checked" in before[0][lesson.number] and await earned() == before


@pytest.mark.parametrize("number", ["3.1", "8.1"])
def test_lesson_whose_prepared_cluster_changed_gets_a_new_sandbox(number):
    spec = dict(catalogue.current().clusters[catalogue.current().numbered(number).cluster])
    old = sandboxes.get_or_create_for_lesson("amara", number, "Mine", SMALL.plain())

    new = sandboxes.get_or_create_for_lesson("amara", number, "Mine", spec)

    assert new != old and store.list_own_sandboxes("amara") == [old]
    assert sandboxes.get_or_create_for_lesson("amara", number, "Mine", spec) == new


async def test_a_sandbox_opens_if_the_branch_of_its_saved_position_was_dropped():
    record = await saved_sandbox()
    await travel_to(record, 45)
    await host.execute(record.id, parse_command("kubectl get nodes"))
    await sync_to_async(store.drop_branch)(record.id, "B")

    saved = await sync_to_async(store.load)(record.id)

    assert (saved.letter, saved.position) == ("A", seconds(50))


def test_digests_are_spread_over_the_whole_history():
    cluster, packed = Cluster(replace(SMALL, app="none")), b""
    for second in range(1, 201):
        cluster.run(seconds(second))
        packed = digests.append_digest(packed, cluster)

    instants = [each.at for each in digests.unpack(packed)]

    assert len(instants) == digests.DIGESTS_MAX and (instants[0], instants[-1]) == (seconds(1), seconds(200))
    assert max(b - a for a, b in zip(instants, instants[1:], strict=False)) <= seconds(16)
