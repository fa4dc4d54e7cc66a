"""Class faults: their rows, clusters and curves, and what the projector may show."""

import re
from functools import partial
from uuid import uuid4

import pytest
from asgiref.sync import sync_to_async
from django.test import Client

from courses import catalogue
from courses.classroom import pace, parts, presence
from courses.classroom.class_bar.state import class_bar_of
from courses.classroom.faults import class_faults
from courses.classroom.faults.console_parts import ClassFaultPart
from courses.classroom.faults.forms import ClassFaultForm, build_fault, fault_buttons
from courses.classroom.faults.recoveries import load_recovery
from courses.classroom.predictions import boards
from courses.classroom.projector import content
from courses.classroom.recording import sessions
from courses.learning import progress
from courses.limits import CURVE_BEFORE_SECONDS
from courses.models import ClassFault, FaultOutcome, LessonProgress, Mark, Pace, Prediction, TaskPass
from k8sarch.cluster import ClusterSpec, parse_command, parse_spec
from k8sarch.explain import ClusterView
from k8sarch.sandbox import api as sandboxes
from k8sarch.sandbox.engine.core.frames import describe_branches
from k8sarch.sandbox.engine.host.host import host
from k8sarch.sandbox.models import SandboxRecord, ScheduledFaultRecord, TapeLine
from k8sarch.sandbox.protocol.requests import Go
from k8sarch.sandbox.storage import fault_rows
from k8sarch.sandbox.storage.scheduled_fault import ScheduledFault
from k8sarch.site.limits import TRY_AGAIN
from tests.courses.classroom.class_state import (
    POWER_CUT,
    SECOND,
    has_arrived,
    is_over,
    save_measurements,
    until,
)
from tests.courses.sockets import close_code, count_notices, open_lesson, open_socket, receive_kind

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.fixture
def class_of_one(room, join, number_lesson):
    """A class at its second lesson, with a learner who has not opened a cluster."""
    room.lesson = number_lesson.number
    room.save(update_fields=["lesson"])
    return room, {"Amara": join(room, "Amara")}


@pytest.fixture
def class_of_three(class_of_one, join):
    room, clients = class_of_one
    return room, clients | {name: join(room, name) for name in ("Birk", "Chidi")}


async def post_to_class(client: Client, room, *, to: str = "faults/", **sends) -> str:
    response = await sync_to_async(client.post)(
        f"/teach/classes/{room.pk}/{to}", {"is_confirmed": "on", **sends}, headers={"hx-request": "true"}
    )
    return response.content.decode()


async def next_event(client: Client, room) -> ClassFault:
    """Press "Next event", and wait until all clusters are there."""
    await post_to_class(client, room, to="next/")
    class_fault = await ClassFault.objects.alatest("pk")
    await until(lambda: has_arrived(room, class_fault.event))
    return class_fault


def create_interrupted_fault(room, at: int) -> ClassFault:
    """What `begin` leaves when the process ends after saving the scheduled faults."""
    lesson = class_faults.lesson_of(room)
    fault = build_fault({"fault": "power_off", "where": "worker-1"})
    ids = {member.pk: class_faults.open_cluster(member, lesson) for member in room.memberships.all()}
    class_fault = class_faults.create(room, room.instructors.get(), lesson, fault, at, ids)
    fault_rows.schedule(
        list(ids.values()), ScheduledFault(f"class_fault/{class_fault.pk}", at, tuple(fault.lines))
    )
    return class_fault


async def test_a_fault_reaches_every_cluster_of_the_class_at_one_instant(class_of_three, signed_in):
    room, _clients = class_of_three
    html = await post_to_class(signed_in, room, **POWER_CUT)
    await until(is_over)
    lines = await sync_to_async(list)(TapeLine.objects.values_list("at", "line"))
    rows = await sync_to_async(list)(FaultOutcome.objects.values_list("state", "branch"))
    class_fault = await ClassFault.objects.aget()

    assert "lost its power" in html
    assert lines == [(class_fault.at, f"instructor {class_fault.lines[0]}")] * 3
    assert rows == [("done", "A")] * 3
    assert class_fault.at % (10 * SECOND) == 0
    assert await LessonProgress.objects.filter(acted=True).acount() == 3
    assert not await ScheduledFaultRecord.objects.aexists()


async def test_class_fault_hides_board_from_class_bar(class_of_one, signed_in, number_lesson):
    room, _clients = class_of_one
    await sync_to_async(boards.show)(classroom=room, lesson=number_lesson)
    owner = (await room.memberships.afirst()).learner_id
    before = (await sync_to_async(class_bar_of)(owner)).has("board")
    await post_to_class(signed_in, room, **POWER_CUT)
    await until(is_over)

    line = await sync_to_async(class_bar_of)(owner)
    given = {"number": 350, "shape": "machines/cp-1"}
    await sync_to_async(progress.commit_prediction)(owner=owner, lesson=number_lesson, **given)
    await sync_to_async(save_measurements)(owner, number_lesson, **given)
    await sync_to_async(boards.reveal)(classroom=room, lesson=number_lesson)
    revealed = await sync_to_async(class_bar_of)(owner)

    assert before
    assert (line.has("fault"), line.has("board")) == (True, False)
    assert revealed.has("board")


async def test_class_fault_asks_for_confirmation(class_of_three, signed_in, number_lesson):
    room, _clients = class_of_three
    ahead = await room.memberships.select_related("learner").afirst()
    await Prediction.objects.acreate(learner=ahead.learner, lesson=number_lesson.number, number=300)

    asked = await post_to_class(signed_in, room, **POWER_CUT, is_confirmed="")
    before = await ClassFault.objects.acount()
    hidden = dict(re.findall('<input type="hidden" name="([a-z_]+)" value="([^"]*)">', asked))
    await post_to_class(signed_in, room, **hidden)
    await until(is_over)

    assert "Apply the fault to 3 clusters?" in asked
    assert "The fault: Cut the power of worker-2." in asked
    assert "2 predictions are still open. They stay open." in asked
    assert before == 0
    assert (await ClassFault.objects.aget()).event == 1


async def test_confirmation_is_a_page_without_javascript(class_of_three, signed_in):
    room, _clients = class_of_three
    response = await sync_to_async(signed_in.post)(f"/teach/classes/{room.pk}/faults/", POWER_CUT)

    assert "Apply the fault to 3 clusters?" in response.content.decode()
    assert not await ClassFault.objects.aexists()


async def test_one_button_undoes_a_fault_for_everybody(class_of_three, signed_in, number_lesson):
    room, _clients = class_of_three
    await post_to_class(signed_in, room, **POWER_CUT)
    await until(is_over)
    class_fault = await ClassFault.objects.aget()
    records = [record async for record in SandboxRecord.objects.all()]
    acts_on = records[0]
    await host.execute(acts_on.id, parse_command("fault power_off machine=cp-1"))

    await post_to_class(signed_in, room, to=f"faults/{class_fault.pk}/undo/")
    await until(lambda: not FaultOutcome.objects.exclude(state=FaultOutcome.UNDONE).exists())

    for record in records:
        sandbox = await host.open(record.id)
        assert all(row["power"] for row in sandbox.projection.tables["machines"].values())
        assert (sandbox.branch.letter, sandbox.branch.tape.lines, sandbox.is_past) == ("B", (), False)
        assert (sandbox.playback.speed, sandbox.playback.is_paused) == (1, False)
        # what was done is kept
        assert len(sandbox.timeline.branches["A"].tape.lines) == (2 if record == acts_on else 1)
    assert await LessonProgress.objects.filter(acted=True).acount() == 1
    page = await sync_to_async(signed_in.get)(f"/teach/classes/{room.pk}/projector/")
    assert 'data-mode="join"' in page.content.decode()


async def test_fault_after_undo_marks_no_branch_as_instructors(class_of_one, signed_in):
    room, _clients = class_of_one
    await post_to_class(signed_in, room, **POWER_CUT)
    await until(is_over)
    class_fault = await ClassFault.objects.aget()
    await post_to_class(signed_in, room, to=f"faults/{class_fault.pk}/undo/")
    await until(lambda: not FaultOutcome.objects.exclude(state=FaultOutcome.UNDONE).exists())

    await post_to_class(signed_in, room, **POWER_CUT)
    await until(is_over)

    async for record in SandboxRecord.objects.all():
        told = describe_branches(await host.open(record.id))
        branches = [(branch["letter"], branch["instructors"]) for branch in told["branches"]]
        assert (told["current"], branches) == ("B", [("A", False), ("B", False)])


async def test_undo_on_busy_server_leaves_no_cluster_in_past(class_of_one, signed_in, monkeypatch):
    monkeypatch.setattr("k8sarch.sandbox.engine.core.sandbox.ARRIVAL_MAX", -1)  # every seek outlasts it
    room, _clients = class_of_one
    await post_to_class(signed_in, room, **POWER_CUT)
    await until(is_over)
    class_fault = await ClassFault.objects.aget()

    await post_to_class(signed_in, room, to=f"faults/{class_fault.pk}/undo/")
    await until(lambda: not FaultOutcome.objects.filter(state=FaultOutcome.DONE, message="").exists())

    assert (await FaultOutcome.objects.aget()).state == FaultOutcome.UNDONE


async def test_pending_fault_can_be_undone(class_of_one, signed_in):
    room, _clients = class_of_one
    class_fault = await sync_to_async(create_interrupted_fault)(room, 20_000 * SECOND)
    await sync_to_async(class_faults.resume_after_restart)(classroom=room)

    await post_to_class(signed_in, room, to=f"faults/{class_fault.pk}/undo/")
    await until(lambda: not FaultOutcome.objects.exclude(state=FaultOutcome.UNDONE).exists())

    assert not await ScheduledFaultRecord.objects.aexists()
    assert not await TapeLine.objects.aexists()


async def go_back(sandbox_id, at: int) -> None:
    """Show the instant `at`. Without a page the clocks may have stopped, so this does the seek itself."""
    await host.travel(sandbox_id, Go(at))
    sandbox = host.worker.sandboxes[sandbox_id]
    while sandbox.timeline.seek is not None:
        host.worker.continue_seek(sandbox, float("inf"))


async def open_every_branch(record, at: int) -> None:
    """Fork three times after the instant `at`, with an act of the learner's own in each branch."""
    sandbox = await host.open(record)
    host.worker.run_until(sandbox, at + 9 * SECOND)
    for seconds in (3, 2, 1):
        await go_back(record, at + seconds * SECOND)
        await host.execute(record, parse_command("fault power_off machine=cp-1"))


async def test_undo_reports_cluster_without_free_branch(class_of_three, signed_in):
    room, _clients = class_of_three
    await post_to_class(signed_in, room, **POWER_CUT)
    await until(is_over)
    class_fault = await ClassFault.objects.aget()
    record = (await SandboxRecord.objects.afirst()).id
    await open_every_branch(record, class_fault.at)

    await post_to_class(signed_in, room, to=f"faults/{class_fault.pk}/undo/")
    await until(lambda: FaultOutcome.objects.filter(state=FaultOutcome.UNDONE).count() == 2)
    await until(lambda: FaultOutcome.objects.exclude(message="").exists())

    row = await FaultOutcome.objects.aget(state=FaultOutcome.DONE)
    assert row.sandbox == record
    assert row.message.startswith("Not undone.") and "Delete one" in row.message
    console = await sync_to_async(signed_in.get)(f"/teach/classes/{room.pk}/")
    nickname = (await room.memberships.aget(pk=row.membership_id)).nickname
    assert f"<b>{nickname}</b>: Not undone." in console.content.decode()


async def test_undo_works_when_all_branches_predate_fault(class_of_one, signed_in):
    room, _clients = class_of_one
    await post_to_class(signed_in, room, **POWER_CUT)
    await until(is_over)
    first = await ClassFault.objects.aget()
    record = (await SandboxRecord.objects.afirst()).id
    sandbox = await host.open(record)
    await open_every_branch(record, first.at)
    shown, lines = "E", sandbox.branch.tape.lines
    await post_to_class(signed_in, room, fault="power_off", where="worker-1")
    await until(is_over)
    second = await ClassFault.objects.exclude(pk=first.pk).aget()
    assert len(sandbox.timeline.branches) == 4 and len(sandbox.branch.tape.lines) == len(lines) + 1

    await post_to_class(signed_in, room, to=f"faults/{second.pk}/undo/")
    await until(lambda: second.outcomes.get().state == FaultOutcome.UNDONE)

    assert (sandbox.branch.letter, sandbox.branch.tape.lines, len(sandbox.timeline.branches)) == (
        shown,
        lines,
        4,
    )
    await host.lifecycle.close_deleted(record)
    again = await host.open(record)
    assert (again.branch.letter, again.branch.tape.lines, len(again.timeline.branches)) == (shown, lines, 4)


async def test_undo_does_not_move_learner_on_other_branch(class_of_one, signed_in):
    room, _clients = class_of_one
    await post_to_class(signed_in, room, **POWER_CUT)
    await until(is_over)
    class_fault = await ClassFault.objects.aget()
    record = await SandboxRecord.objects.afirst()
    await go_back(record.id, class_fault.at - SECOND)
    await host.execute(record.id, parse_command("fault power_off machine=cp-1"))

    await post_to_class(signed_in, room, to=f"faults/{class_fault.pk}/undo/")
    await until(lambda: not FaultOutcome.objects.exclude(state=FaultOutcome.UNDONE).exists())

    sandbox = await host.open(record.id)
    assert (sandbox.branch.letter, len(sandbox.branch.tape.lines)) == ("B", 1)


async def test_class_fault_keeps_prediction_open(class_of_one, signed_in, number_lesson):
    room, _clients = class_of_one
    owner = (await room.memberships.afirst()).learner_id
    of_lesson = {"owner": owner, "lesson": number_lesson}
    await post_to_class(signed_in, room, **POWER_CUT)
    await until(is_over)
    await sync_to_async(progress.pass_task)(**of_lesson, task="cut-it")  # by what the fault did

    await sync_to_async(progress.commit_prediction)(**of_lesson, number=300)

    assert await Mark.objects.filter(learner=owner, kind="predicted").aexists()


async def test_only_own_action_closes_prediction(class_of_one, signed_in, number_lesson):
    room, _clients = class_of_one
    owner = (await room.memberships.afirst()).learner_id
    await post_to_class(signed_in, room, **POWER_CUT)
    await until(is_over)
    record = await SandboxRecord.objects.aget(owner=owner)

    await host.execute(record.id, parse_command("fault power_off machine=cp-1"))

    with pytest.raises(progress.PredictionClosed):
        await sync_to_async(progress.commit_prediction)(owner=owner, lesson=number_lesson, number=300)


async def test_a_second_fault_waits_for_the_first(class_of_one, signed_in):
    room, _clients = class_of_one
    await sync_to_async(create_interrupted_fault)(room, 100 * SECOND)
    html = await post_to_class(signed_in, room, **POWER_CUT)

    assert "has not reached" in html
    assert await ClassFault.objects.acount() == 1
    await until(lambda: not ScheduledFaultRecord.objects.exists())


async def test_deleted_cluster_is_not_waited_for(class_of_one, signed_in):
    room, _clients = class_of_one
    class_fault = await sync_to_async(create_interrupted_fault)(room, 40 * SECOND)
    await SandboxRecord.objects.all().adelete()

    await post_to_class(signed_in, room, **POWER_CUT)

    rows = FaultOutcome.objects.filter(fault=class_fault).values_list("state", flat=True)
    assert await sync_to_async(list)(rows) == ["refused"]
    assert await ClassFault.objects.acount() == 2
    await until(is_over)


async def test_resume_ignores_fault_that_is_being_scheduled(class_of_three):
    room, _clients = class_of_three
    class_fault = await sync_to_async(create_interrupted_fault)(room, 40 * SECOND)
    await ScheduledFaultRecord.objects.all().adelete()

    with class_faults.scheduling:
        await sync_to_async(class_faults.resume_after_restart)(classroom=room)

    assert await class_fault.outcomes.filter(state=FaultOutcome.WAITING).acount() == 3


async def test_learner_who_leaves_during_scheduling_is_skipped(class_of_three):
    room, _clients = class_of_three
    ids = {member.pk: uuid4() async for member in room.memberships.all()}
    await room.memberships.filter(nickname="Birk").adelete()

    class_fault = await sync_to_async(class_faults.create)(
        room,
        await room.instructors.aget(),
        class_faults.lesson_of(room),
        build_fault({"fault": "power_off", "where": "worker-1"}),
        40 * SECOND,
        ids,
    )

    assert await class_fault.outcomes.acount() == 2


async def test_an_instant_that_a_cluster_has_passed_is_refused(class_of_one, signed_in):
    room, _clients = class_of_one
    html = await post_to_class(signed_in, room, fault="power_off", where="worker-1", at="12")

    assert "already past 30.0 s" in html
    assert not await ClassFault.objects.aexists()


@pytest.mark.parametrize(
    "sends",
    [
        {},
        {"fault": "power_off"},
        {"fault": "power_off", "where": "worker-99"},
        {"fault": "power_off", "where": "worker-1", "at": "-5"},
        {"fault": "power_off", "where": "worker-1", "at": "1e12"},
        {"fault": "power_off", "where": "worker-1", "at": "nan"},
        {"fault": "kill_process", "where": "cp-1"},
        {"fault": "kubectl delete all", "where": "worker-1"},
    ],
)
async def test_invalid_fault_is_refused(class_of_one, signed_in, sends):
    room, _clients = class_of_one
    html = await post_to_class(signed_in, room, **sends)

    assert 'role="alert"' in html
    assert not await ClassFault.objects.aexists()


async def test_fault_needs_lesson_and_learners(room, signed_in, number_lesson):
    without_lesson = await post_to_class(signed_in, room, **POWER_CUT)
    room.lesson = number_lesson.number
    await sync_to_async(room.save)()
    without_learners = await post_to_class(signed_in, room, **POWER_CUT)

    assert "Choose the lesson" in without_lesson
    assert "Nobody is in the class" in without_learners


async def test_scheduled_fault_resumes_after_restart(class_of_three):
    room, _clients = class_of_three
    await sync_to_async(create_interrupted_fault)(room, 40 * SECOND)
    await sync_to_async(class_faults.resume_after_restart)(classroom=room)
    await until(is_over)

    assert await FaultOutcome.objects.filter(state=FaultOutcome.DONE).acount() == 3
    assert await TapeLine.objects.filter(at=40 * SECOND).acount() == 3


async def test_restart_reads_outcome_from_tape(class_of_one, signed_in):
    room, _clients = class_of_one
    await post_to_class(signed_in, room, **POWER_CUT)
    await until(is_over)
    await FaultOutcome.objects.aupdate(state=FaultOutcome.WAITING, attempt=0, branch="")

    await sync_to_async(class_faults.resume_after_restart)(classroom=room)

    rows = await sync_to_async(list)(FaultOutcome.objects.values_list("state", "attempt", "branch"))
    assert rows == [("done", 1, "A")]


async def test_reported_outcome_replaces_guess_from_tape(class_of_one, signed_in):
    room, _clients = class_of_one
    await post_to_class(signed_in, room, **POWER_CUT)
    await until(is_over)
    row = await FaultOutcome.objects.select_related("fault").afirst()
    outcome = sandboxes.Outcome(
        f"class_fault/{row.fault_id}", row.sandbox, "done", "", 1, "A", (("inside", ["db"]),)
    )
    guess = sandboxes.Outcome(f"class_fault/{row.fault_id}", row.sandbox, "refused", "It was not reached.")

    await sync_to_async(class_faults.record_outcomes)([outcome])
    await sync_to_async(class_faults.record_outcomes)([guess], is_guess=True)
    await row.arefresh_from_db()

    assert (row.state, row.prepared) == ("done", [["inside", ["db"]]])


async def test_outcome_notifies_only_its_learner(class_of_three):
    room, _clients = class_of_three
    class_fault = await sync_to_async(create_interrupted_fault)(room, 40 * SECOND)
    own, *others = await sync_to_async(list)(class_fault.outcomes.select_related("membership"))
    outcome = sandboxes.Outcome(f"class_fault/{class_fault.pk}", own.sandbox, "done", "")

    told = await count_notices(lambda: class_faults.record_outcomes([outcome]))

    assert told == {own.membership.nickname: 1} | {row.membership.nickname: 0 for row in others}


def test_controls_do_not_change_while_curves_grow(class_of_one, instructor):
    room, _clients = class_of_one
    class_fault = create_interrupted_fault(room, 40 * SECOND)

    def sent(reached: int) -> dict[str, str]:
        curve = [[at * SECOND, 100 - at] for at in range(0, reached, 5)]
        class_fault.outcomes.update(state=FaultOutcome.DONE, curve=curve, reached=reached * SECOND)
        return parts.render_live_templates(ClassFaultPart(), parts.ConsoleState(room, instructor), "")

    before, after = sent(20), sent(40)
    state, acts = "side_class_fault_state", "side_class_fault_acts"

    assert before[state] != after[state]
    assert not re.search("<(a|button|form|details)[ >]", after[state])
    assert before[acts] == after[acts]
    assert "Show curves with names" in after[acts]


@pytest.mark.slow
async def test_curves_grow_and_the_projector_names_nobody(class_of_three, signed_in):
    room, _clients = class_of_three
    shop = ClusterSpec(control_planes=1, workers=2, zones=1, seed=3).plain()
    for member in await sync_to_async(list)(room.memberships.all()):
        await sync_to_async(sandboxes.get_or_create_for_lesson)(member.learner_id, room.lesson, "x", shop)
    await post_to_class(signed_in, room, fault="power_off", where="worker-1")
    await until(is_over)
    await until(lambda: has_arrived(room, 1))
    while min([row.reached async for row in FaultOutcome.objects.all()]) < 90 * SECOND:
        class_fault = await next_event(signed_in, room)
    await post_to_class(signed_in, room, to=f"faults/{class_fault.pk}/shown/", curves="on")
    page = (await sync_to_async(signed_in.get)(f"/teach/classes/{room.pk}/projector/")).content.decode()
    names = await sync_to_async(signed_in.get)(f"/teach/classes/{room.pk}/faults/{class_fault.pk}/")
    rows = await sync_to_async(list)(FaultOutcome.objects.select_related("membership"))

    assert "after worker-1 lost its power" in page and 'data-mode="curves"' in page
    assert 'viewBox="0 0 1088 560"' in page and 'viewBox="0 0 1088 560"' in names.content.decode()
    for row in rows:
        for trace in (row.membership.nickname, row.membership.learner_id, str(row.sandbox)):
            assert trace not in page
        assert row.membership.nickname in names.content.decode()
        assert min(rate for _, rate in row.curve) < 100
    assert len(re.findall(r'class="thin', page)) == 1
    recovery = await sync_to_async(load_recovery)(class_fault)
    assert recovery.groups[0].head.startswith("3 of 3")
    assert "median of the lowest rates" in recovery.figures[1][1] and "group" not in str(recovery.figures)


async def test_projector_switches_between_cluster_join_code_and_curves(class_of_one, signed_in):
    room, _clients = class_of_one
    await post_to_class(signed_in, room, **POWER_CUT)
    await until(is_over)
    class_fault = await ClassFault.objects.aget()

    async def mode() -> str:
        page = await sync_to_async(signed_in.get)(f"/teach/classes/{room.pk}/projector/")
        return re.search(r'data-mode="(\w+)"', page.content.decode())[1]

    modes = [await mode()]
    await sync_to_async(signed_in.post)(f"/teach/classes/{room.pk}/projector/join-code/")
    modes.append(await mode())
    await sync_to_async(signed_in.post)(
        f"/teach/classes/{room.pk}/faults/{class_fault.pk}/shown/", {"curves": "on"}
    )
    modes.append(await mode())
    await sync_to_async(signed_in.post)(f"/teach/classes/{room.pk}/faults/{class_fault.pk}/shown/")
    modes.append(await mode())

    assert modes == ["cluster", "join", "curves", "cluster"]


async def test_zone_is_resolved_in_each_cluster(room, join, number_lesson, signed_in):
    learner = await sync_to_async(join)(room, "Amara")
    owner = await sync_to_async(lambda: learner.session["owner"])()
    spec = ClusterSpec(control_planes=1, workers=2, zones=2, app="none")
    record = await sync_to_async(sandboxes.get_or_create_for_lesson)(
        owner, number_lesson.number, "x", spec.plain()
    )
    await host.execute(record.id, parse_command("machine add worker-3 zone=b"))
    fault = build_fault({"fault": "power_off", "where": "zone:b"})
    at = await sandboxes.reserve_instant([record.id])
    await sandboxes.schedule_fault([record.id], name="other/1", lines=fault.lines, at=at)
    await until(lambda: not ScheduledFaultRecord.objects.exists())

    affected = await sync_to_async(list)(TapeLine.objects.filter(at=at).values_list("line", flat=True))
    assert fault.label == "zone B lost its power"
    assert affected == [f"instructor fault power_off machine=worker-{number}" for number in (2, 3)]
    assert await sync_to_async(sandboxes.find_branches_with_command)([record.id], at, fault.lines) == {
        record.id: (1, "A")
    }


def test_the_suggested_faults_are_those_of_the_lesson(settings):
    del settings.LESSON_CONTENT  # the real course
    found = {}
    for lesson in catalogue.current().lessons:
        spec = parse_spec(dict(catalogue.current().clusters[lesson.cluster]))
        buttons = fault_buttons(lesson)
        assert all(ClassFaultForm(each.settings, spec=spec).is_valid() for each in buttons)
        found[lesson.number] = [each.message for each in buttons]

    assert found["0.1"] == []
    assert found["2.2"] == ["Cut the power of the etcd leader"]
    assert found["5.7"] == ["Freeze kube-proxy on worker-1"]
    assert found["6.1"] == ["Cut the power of worker-2"]
    assert found["7.1"] == ["Cut the power of the leading controller-manager"]


async def test_leader_is_resolved_in_each_cluster(room, join, number_lesson):
    learner = await sync_to_async(join)(room, "Amara")
    owner = await sync_to_async(lambda: learner.session["owner"])()
    spec = ClusterSpec(control_planes=3, workers=1, zones=1, app="none")
    record = await sync_to_async(sandboxes.get_or_create_for_lesson)(
        owner, number_lesson.number, "x", spec.plain()
    )
    leader = ClusterView((await host.open(record.id)).cluster).word("etcd-leader")
    fault = build_fault({"fault": "power_off", "where": "etcd-leader"})
    at = await sandboxes.reserve_instant([record.id])
    await sandboxes.schedule_fault([record.id], name="other/1", lines=fault.lines, at=at)
    await until(lambda: not ScheduledFaultRecord.objects.exists())

    lines = [line async for line in TapeLine.objects.filter(at=at).values_list("line", flat=True)]
    assert lines == [f"instructor fault power_off machine={leader}"]
    assert await sync_to_async(sandboxes.find_branches_with_command)([record.id], at, fault.lines) == {
        record.id: (1, "A")
    }


async def test_other_instructors_class_is_not_found(other_room, signed_in):
    response = await sync_to_async(signed_in.post)(
        f"/teach/classes/{other_room.pk}/faults/", {"ready": "worker"}
    )

    assert response.status_code == 404
    assert not await SandboxRecord.objects.aexists()


@pytest.mark.slow
async def test_clusters_far_ahead_are_reported_and_can_be_skipped(class_of_three, signed_in):
    room, _clients = class_of_three
    member = await room.memberships.order_by("pk").afirst()
    await post_to_class(signed_in, room, **POWER_CUT)
    await until(lambda: is_over() and not ScheduledFaultRecord.objects.exists())
    near = await sync_to_async(signed_in.get)(f"/teach/classes/{room.pk}/")
    record = await SandboxRecord.objects.aget(owner=member.learner_id)
    sandbox = await host.open(record.id)
    host.worker.run_until(sandbox, 700 * SECOND)
    far = await sync_to_async(signed_in.get)(f"/teach/classes/{room.pk}/")
    sends = {"fault": "power_off", "where": "worker-1", "at": "120"}
    refused = await post_to_class(signed_in, room, **sends)
    await post_to_class(signed_in, room, **sends, leaves_out="on")
    await until(is_over)
    states = await sync_to_async(list)(
        FaultOutcome.objects.filter(fault__at=120 * SECOND)
        .order_by("membership")
        .values_list("state", flat=True)
    )

    assert "at 11 min, another" not in near.content.decode()
    assert re.search("at 11 min, another at [01] min", far.content.decode())
    assert "already" in refused
    assert states == ["refused", "done", "done"]


async def page_of(client: Client, room, name: str = "") -> str:
    response = await sync_to_async(client.get)(f"/teach/classes/{room.pk}/{name}")
    return (await sync_to_async(response.getvalue)()).decode()


async def test_next_event_advances_class_and_projector(class_of_three, signed_in):
    room, _clients = class_of_three
    assert "Next event" not in await page_of(signed_in, room)
    await post_to_class(signed_in, room, **POWER_CUT)
    await until(lambda: is_over() and has_arrived(room, 1))

    class_fault = await next_event(signed_in, room)
    console, projector = await page_of(signed_in, room), await page_of(signed_in, room, "projector/")
    message = (await FaultOutcome.objects.afirst()).events[1][1]

    assert class_fault.event == 2 and message in console and message in projector
    assert "3 of 3 clusters have arrived." in console and "Next event" in console
    assert "after worker-2 lost its power" in projector


async def test_a_second_click_on_next_event_skips_nothing(class_of_one, signed_in):
    room, _clients = class_of_one
    await post_to_class(signed_in, room, **POWER_CUT)
    await until(lambda: is_over() and has_arrived(room, 1))

    await post_to_class(signed_in, room, to="next/")
    await FaultOutcome.objects.aupdate(arrived=1)
    class_fault = await ClassFault.objects.aget()
    for sandbox in host.worker.sandboxes.values():
        sandbox.playback.hold(sandbox.cluster.now, is_halted=True, speed=None)  # they are still on their way
    await post_to_class(signed_in, room, to="next/")

    await class_fault.arefresh_from_db()
    assert class_fault.event == 2


@pytest.mark.slow
async def test_latecomer_gets_fault_and_catches_up(class_of_one, signed_in, join, number_lesson):
    room, _clients = class_of_one
    await sync_to_async(sessions.begin)(classroom=room)
    await post_to_class(signed_in, room, **POWER_CUT)
    await until(lambda: is_over() and has_arrived(room, 1))
    class_fault = await next_event(signed_in, room)

    socket, _projection = await open_lesson(await sync_to_async(join)(room, "Dora"), number_lesson)
    await until(lambda: class_fault.outcomes.count() == 2 and has_arrived(room, 2))
    await socket.disconnect()

    rows = [row async for row in class_fault.outcomes.all()]
    assert len({str(row.events[:2]) for row in rows}) == 1
    assert {at async for at in TapeLine.objects.values_list("at", flat=True)} == {class_fault.at}


async def test_undo_at_event_releases_clocks(class_of_one, signed_in):
    room, _clients = class_of_one
    await sync_to_async(pace.set_pace)(classroom=room, pace=Pace.LOCKED)
    await post_to_class(signed_in, room, **POWER_CUT)
    await until(lambda: is_over() and has_arrived(room, 1))
    class_fault = await ClassFault.objects.aget()
    stood = {sandbox.playback.stands for sandbox in host.worker.sandboxes.values()}

    await post_to_class(signed_in, room, to=f"faults/{class_fault.pk}/undo/")
    await until(lambda: not FaultOutcome.objects.exclude(state=FaultOutcome.UNDONE).exists())

    assert stood == {True}
    assert not any(sandbox.playback.stands for sandbox in host.worker.sandboxes.values())


async def test_pause_keeps_class_at_event(class_of_one, signed_in):
    room, _clients = class_of_one
    await post_to_class(signed_in, room, **POWER_CUT)
    await until(lambda: is_over() and has_arrived(room, 1))
    were = {sandbox.id: sandbox.cluster.now for sandbox in host.worker.sandboxes.values()}

    for is_paused in (True, False):
        await sync_to_async(pace.set_clock)(classroom=room, is_paused=is_paused)
    for sandbox in host.worker.sandboxes.values():
        sandbox.viewers = 1
        host.worker.tick(0.5)
        sandbox.viewers = 0

    assert {sandbox.id: sandbox.cluster.now for sandbox in host.worker.sandboxes.values()} == were


async def test_next_event_of_a_locked_class_needs_no_fault(class_of_one, signed_in, number_lesson):
    room, _clients = class_of_one
    member = await room.memberships.afirst()
    await sync_to_async(pace.set_pace)(classroom=room, pace=Pace.LOCKED)
    record = await sync_to_async(class_faults.open_cluster)(member, number_lesson)
    await host.execute(record, parse_command("fault power_off machine=worker-2"))
    sandbox = await host.open(record)

    assert "Next event" in await page_of(signed_in, room)
    await post_to_class(signed_in, room, to="next/")
    await until(lambda: sandbox.playback.is_paused)
    assert sandbox.projection.turning_points.rows


@pytest.mark.slow
async def test_session_end_at_event_releases_clocks(class_of_one, signed_in, number_lesson):
    room, clients = class_of_one
    session = await sync_to_async(sessions.begin)(classroom=room)
    await sync_to_async(pace.set_pace)(classroom=room, pace=Pace.LOCKED)
    await post_to_class(signed_in, room, **POWER_CUT)
    await until(lambda: is_over() and has_arrived(room, 1))

    await sync_to_async(sessions.end)(session=session)
    socket, projection = await open_lesson(clients["Amara"], number_lesson)
    await socket.send_json_to({"do": "approach", "seconds": 2})

    def has_gone_on() -> bool:
        class_faults.update_curves(class_id=room.pk)
        return max(len(row.events) for row in FaultOutcome.objects.all()) == 2

    await until(has_gone_on)
    await socket.disconnect()
    assert (projection["held"], projection["paused"]) == (False, True)


async def test_outcome_gets_the_events_that_were_not_projected_when_it_was_read(class_of_one, signed_in):
    """The console can read a cluster after its clock has advanced but before its projection is updated."""
    room, _clients = class_of_one
    await post_to_class(signed_in, room, **POWER_CUT)
    await until(lambda: is_over() and has_arrived(room, 1))
    outcome = await FaultOutcome.objects.afirst()
    sandbox = host.worker.sandboxes[outcome.sandbox]
    await host.task  # otherwise its final save could update the projection too early
    update_curves = partial(sync_to_async(class_faults.update_curves), class_id=room.pk)

    sandbox.cluster.run(sandbox.cluster.now + 360 * SECOND)
    await update_curves()

    await outcome.arefresh_from_db()
    assert len(outcome.events) > 1
    sandbox.absorb()
    at = (await ClassFault.objects.aget()).at
    whole = await sandboxes.describe_recovery(outcome.sandbox, 1, "A", at, CURVE_BEFORE_SECONDS * SECOND)
    assert (outcome.curve, outcome.marks) == (whole.curve, whole.marks)


async def test_class_fault_passes_the_task_and_the_gradebook_says_so(room, join, choice_lesson, signed_in):
    await sync_to_async(pace.choose_lesson)(classroom=room, lesson=choice_lesson)
    socket, _projection = await open_lesson(await sync_to_async(join)(room, "Amara"), choice_lesson)

    await post_to_class(signed_in, room, fault="power_off", where="worker-1")
    await until(TaskPass.objects.exists)
    await socket.disconnect()

    assert "done with the class" in await page_of(signed_in, room, "gradebook/")
    assert "It was done with the class" in await page_of(signed_in, room, "gradebook-details.csv")


async def test_fault_leaves_out_learners_who_have_left(class_of_three, signed_in):
    room, _clients = class_of_three
    presence.expect_learner((await room.memberships.aget(nickname="Birk")).learner_id, seconds=0)

    asked = await post_to_class(signed_in, room, **POWER_CUT, is_confirmed="")
    await post_to_class(signed_in, room, **POWER_CUT)
    await until(is_over)

    assert "Apply the fault to 2 clusters?" in asked and "1 learner has left" in asked
    assert await FaultOutcome.objects.acount() == 2
    assert "(1 has left)" in await page_of(signed_in, room)


async def test_learner_who_had_caused_the_fault_is_in_a_group_of_their_own(
    class_of_three, signed_in, number_lesson
):
    room, _clients = class_of_three
    early = await sync_to_async(class_faults.open_cluster)(await room.memberships.afirst(), number_lesson)
    await host.execute(early, parse_command("fault power_off machine=cp-1"))

    await post_to_class(signed_in, room, **POWER_CUT)
    await until(is_over)

    recovery = await sync_to_async(load_recovery)(await ClassFault.objects.aget())
    assert [(group.head[:6], group.words[0]) for group in recovery.groups] == [
        ("2 of 3", "unchanged before the fault"),
        ("1 of 3", "changed by the learner before the fault"),
    ]
    assert (await sync_to_async(content.current_content)(room)).row.sandbox != early


async def test_projector_drops_a_cluster_that_gets_a_learners_own_words(class_of_three, signed_in):
    room, _clients = class_of_three
    await post_to_class(signed_in, room, **POWER_CUT)
    await until(lambda: is_over() and has_arrived(room, 1))
    shown = (await sync_to_async(content.current_content)(room)).row
    socket = await open_socket(f"/ws/classes/{room.pk}/fault/", signed_in)
    await socket.send_json_to({"do": "hello", "since": None})
    projection = await receive_kind(socket, "projection")

    await host.execute(shown.sandbox, parse_command("kubectl create namespace my-own-words"))

    assert (projection["rights"], projection["tables"]["machines"]["worker-2"]["power"]) == ("watch", False)
    assert await close_code(socket) == TRY_AGAIN
    assert (await sync_to_async(content.current_content)(room)).row.sandbox != shown.sandbox
    await socket.disconnect()
