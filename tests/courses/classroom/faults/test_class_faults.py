"""The fault for the whole class: its clusters, and undoing it."""

from collections.abc import AsyncIterator
from uuid import UUID

import pytest
from asgiref.sync import sync_to_async
from django.test import Client

from courses import catalogue
from courses.classroom import live
from courses.classroom.class_bar.state import class_bar_of, part_of
from courses.classroom.faults import class_faults
from courses.classroom.faults.forms import ClassFaultForm, build_fault, suggest_fault
from courses.learning import progress
from courses.models import ClassFault, FaultOutcome, LessonProgress, Mark, TaskPass
from k8sarch.cluster import ClusterSpec, parse_command
from k8sarch.explain import ClusterView
from k8sarch.sandbox import api as sandboxes
from k8sarch.sandbox.engine.host.host import host
from k8sarch.sandbox.models import TapeLine
from k8sarch.sandbox.protocol.requests import Go
from tests.courses.classroom.class_state import POWER_CUT, SECOND, as_view, control, read_page, until
from tests.courses.sockets import open_lesson

pytestmark = pytest.mark.django_db(transaction=True)
OWN_FAULT = parse_command("fault power_off machine=cp-1")


class WorkingClass:
    """A class that works alone, and its instructor's console. `owners` is by nickname."""

    def __init__(self, room, console: Client, join) -> None:
        self.room, self.console, self.join = room, console, join
        self.sockets: list = []
        self.owners: dict[str, str] = {}

    async def go_to(self, lesson) -> None:
        self.lesson = lesson
        await as_view(live.teach, classroom=self.room, lesson=lesson, is_lecture=False)

    async def add_learner(self, nickname: str = "Amara", spec: ClusterSpec | None = None) -> UUID:
        """Let a learner join and open the lesson. Returns their sandbox."""
        client = await sync_to_async(self.join)(self.room, nickname)
        owner = self.owners[nickname] = (await self.room.memberships.aget(nickname=nickname)).learner_id
        if spec is not None:
            create = sync_to_async(sandboxes.get_or_create_for_lesson)
            await create(owner, self.lesson.number, "x", spec.plain())
        socket, projection = await open_lesson(client, self.lesson)
        self.sockets.append(socket)
        return UUID(projection["sandbox"])

    async def break_all(self, **settings: str) -> str:
        return await as_view(control, self.console, self.room, "faults/", **POWER_CUT | settings)

    async def undo(self) -> str:
        class_fault = await ClassFault.objects.alatest("pk")
        return await as_view(control, self.console, self.room, f"faults/{class_fault.pk}/undo/")

    async def read(self, path: str) -> str:
        return await sync_to_async(read_page)(self.console, self.room, path)

    @sync_to_async
    def read_notice(self, nickname: str = "Amara") -> str:
        return part_of("fault", class_bar_of(self.owners[nickname]))


@pytest.fixture
async def alone(room, number_lesson, signed_in, join) -> AsyncIterator[WorkingClass]:
    working = WorkingClass(room, signed_in, join)
    await working.go_to(number_lesson)
    yield working
    for socket in working.sockets:
        await socket.disconnect()


async def list_commands() -> list[str]:
    return [line async for line in TapeLine.objects.order_by("pk").values_list("line", flat=True)]


async def test_fault_reaches_each_open_cluster_of_the_live_group_once(alone):
    for nickname in ("Amara", "Birk", "Other group", "Left"):
        await alone.add_learner(nickname)
    await alone.sockets.pop().disconnect()
    await alone.room.memberships.filter(nickname="Other group").aupdate(group="B")
    alone.room.live_group = "A"
    await alone.room.asave()

    assert await alone.break_all() == ""
    assert "already has this fault" in await alone.break_all()

    assert await list_commands() == ["instructor fault power_off machine=worker-2"] * 2
    assert await LessonProgress.objects.filter(acted=True).acount() == 2
    assert "worker-2 lost its power" in await alone.read_notice("Birk")
    assert "In 2 of 2 clusters." in await alone.read("live/")


async def test_latecomer_gets_the_fault_once_and_not_after_the_undo(alone, choice_lesson):
    await alone.go_to(choice_lesson)
    await alone.break_all()
    await alone.add_learner()
    await until(FaultOutcome.objects.filter(state=FaultOutcome.DONE).exists)
    await class_faults.include_latecomer(owner=alone.owners["Amara"], lesson=alone.lesson)  # a second page
    await alone.undo()
    await alone.add_learner("Birk")
    await class_faults.include_latecomer(owner=alone.owners["Birk"], lesson=alone.lesson)

    assert len(await list_commands()) == 1


async def test_learner_and_instructor_are_told_when_the_fault_is_impossible(alone):
    await alone.add_learner(spec=ClusterSpec(control_planes=1, workers=1, zones=1, app="none"))

    await alone.break_all()

    assert "did not reach your cluster" in await alone.read_notice()
    console = await alone.read("live/")
    assert "In 0 of 1 clusters." in console and "<b>Amara:</b>" in console
    assert await list_commands() == []


def test_learner_is_told_nothing_while_the_fault_is_on_its_way(room, join, number_lesson):
    owner = join(room, "Amara").session["owner"]
    class_fault = room.class_faults.create(lesson=number_lesson.number, lines=[])
    class_fault.outcomes.create(membership=room.memberships.get(), sandbox=UUID(int=1))

    assert not class_bar_of(owner).has("fault")


async def test_zone_and_leader_are_resolved_in_each_cluster(alone):
    sandbox_id = await alone.add_learner(spec=ClusterSpec(control_planes=3, workers=2, zones=1, app="none"))
    leader = ClusterView((await host.open(sandbox_id)).cluster).word("etcd-leader")

    await alone.break_all(fault="slow_link", where="etcd-leader")
    await alone.break_all(where="zone:a")

    first, *others = await list_commands()
    assert first.startswith(f"instructor fault slow_link machine={leader}")
    assert {line.rpartition("=")[2] for line in others} == {"cp-1", "cp-2", "cp-3", "worker-1", "worker-2"}
    assert await TapeLine.objects.filter(line__in=others).values("at").distinct().acount() == 1
    assert (await ClassFault.objects.alatest("pk")).label == "zone A lost its power"


def test_fault_needs_valid_settings_and_a_class_that_works_alone(room, signed_in, choice_lesson):
    assert "Only a class that works alone" in control(signed_in, room, "faults/", **POWER_CUT)
    live.teach(classroom=room, lesson=choice_lesson, is_lecture=True)
    assert "Only a class that works alone" in control(signed_in, room, "faults/", **POWER_CUT)
    live.teach(classroom=room, lesson=choice_lesson, is_lecture=False)

    for invalid in (
        {},
        {"fault": "power_off"},
        {"fault": "power_off", "where": "worker-99"},
        {"fault": "kill_process", "where": "cp-1"},
        {"fault": "kubectl delete all", "where": "worker-1"},
    ):
        assert control(signed_in, room, "faults/", **invalid)
    assert not ClassFault.objects.exists()


def test_suggested_fault_is_that_of_the_lesson(settings):
    del settings.LESSON_CONTENT  # the real course
    labels = {}
    for lesson in catalogue.current().lessons:
        if suggested := suggest_fault(lesson):
            assert ClassFaultForm(suggested, lesson=lesson).is_valid(), lesson.number
            labels[lesson.number] = build_fault(suggested).label

    assert "0.1" not in labels
    assert labels["2.2"] == "the etcd leader lost its power"
    assert labels["5.7"] == "kube-proxy on worker-1 froze"
    assert labels["6.1"] == "worker-2 lost its power"


# Progress


async def test_fault_itself_leaves_the_prediction_open(alone):
    await alone.add_learner()
    birks = await alone.add_learner("Birk")
    await alone.break_all()
    await host.execute(birks, OWN_FAULT)
    amara, birk = ({"owner": owner, "lesson": alone.lesson} for owner in alone.owners.values())

    await sync_to_async(progress.commit_prediction)(**amara, number=300)

    assert await Mark.objects.filter(learner=amara["owner"], kind="predicted").aexists()
    with pytest.raises(progress.PredictionClosed):
        await sync_to_async(progress.commit_prediction)(**birk, number=300)


async def test_fault_passes_the_task_and_the_gradebook_says_so(alone, choice_lesson):
    await alone.go_to(choice_lesson)
    await alone.add_learner()

    await alone.break_all(where="worker-1")
    await until(TaskPass.objects.filter(with_class=True).exists)

    assert "It was done with the class" in await alone.read("gradebook-details.csv")


# Undoing


async def test_one_button_undoes_a_fault_for_everybody(alone):
    idle, busy = await alone.add_learner(), await alone.add_learner("Birk")
    await alone.break_all()
    await host.execute(busy, OWN_FAULT)

    assert await alone.undo() == ""

    for sandbox_id, kept_commands in ((idle, 1), (busy, 2)):
        sandbox = await host.open(sandbox_id)
        assert all(row["power"] for row in sandbox.projection.tables["machines"].values())
        assert (sandbox.branch.letter, sandbox.branch.tape.lines, sandbox.is_past) == ("B", (), False)
        assert len(sandbox.timeline.branches["A"].tape.lines) == kept_commands
    assert await LessonProgress.objects.filter(acted=True).acount() == 1
    assert "Your instructor undid the fault" in await alone.read_notice()
    await as_view(live.end, classroom=alone.room)
    assert "fault for" not in await alone.read_notice()


async def test_undo_on_busy_server_leaves_no_cluster_in_past(alone, monkeypatch):
    sandbox_id = await alone.add_learner()
    await alone.break_all()
    monkeypatch.setattr("k8sarch.sandbox.engine.core.sandbox.ARRIVAL_MAX", -1)  # every seek outlasts it

    assert await alone.undo() == ""
    assert not (await host.open(sandbox_id)).is_past


async def fork_at(sandbox_id: UUID, at: int) -> None:
    """Go back to the instant `at`, and give a command there."""
    await host.travel(sandbox_id, Go(at))
    await (await host.open(sandbox_id)).wait_for_arrival()
    await host.execute(sandbox_id, OWN_FAULT)


async def open_every_branch(sandbox_id: UUID) -> None:
    """Fork three times after the fault."""
    at = (await FaultOutcome.objects.aget(sandbox=sandbox_id)).at
    sandbox = await host.open(sandbox_id)
    host.worker.run_until(sandbox, sandbox.now + 9 * SECOND)
    for seconds in (3, 2, 1):
        await fork_at(sandbox_id, at + seconds * SECOND)


async def test_undo_reports_cluster_without_free_branch(alone):
    full = await alone.add_learner()
    await alone.add_learner("Birk")
    await alone.break_all()
    await open_every_branch(full)

    refusal = await alone.undo()

    assert refusal.startswith("The fault stays in 1 of the clusters. Amara:")
    assert (await FaultOutcome.objects.aget(state=FaultOutcome.DONE)).sandbox == full


async def test_undo_works_when_all_branches_predate_fault(alone):
    sandbox_id = await alone.add_learner()
    await alone.break_all()
    await open_every_branch(sandbox_id)
    sandbox = await host.open(sandbox_id)
    host.worker.run_until(sandbox, sandbox.now + SECOND)
    lines = sandbox.branch.tape.lines
    await alone.break_all(where="worker-1")

    assert await alone.undo() == ""

    await alone.sockets.pop().disconnect()
    await host.lifecycle.close_deleted(sandbox_id)
    for kept in (sandbox, await host.open(sandbox_id)):
        assert (kept.branch.letter, kept.branch.tape.lines, len(kept.timeline.branches)) == ("E", lines, 4)


async def test_undo_does_not_move_learner_on_other_branch(alone):
    sandbox_id = await alone.add_learner()
    sandbox = await host.open(sandbox_id)
    host.worker.run_until(sandbox, sandbox.now + 2 * SECOND)
    await alone.break_all()
    await fork_at(sandbox_id, (await FaultOutcome.objects.aget()).at - SECOND)

    await alone.undo()

    assert (sandbox.branch.letter, len(sandbox.branch.tape.lines)) == ("B", 1)
