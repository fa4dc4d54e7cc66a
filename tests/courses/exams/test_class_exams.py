"""The exam of a class: its variants, its clock, what it withholds, and its evidence."""

import asyncio
from datetime import timedelta
from uuid import UUID, uuid4

import pytest
from asgiref.sync import sync_to_async
from channels.testing import HttpCommunicator
from django.contrib.auth.models import AnonymousUser
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from django.utils import timezone

from courses.accounts import merging, own_data
from courses.classroom.wall.tiles import wall_of
from courses.errors import Refused
from courses.exams import background, results, submissions, variants
from courses.models import (
    Assignment,
    AuthoredExercise,
    ClassExam,
    ExamAnswer,
    ExamReplay,
    ExerciseAttempt,
    ExerciseVersion,
    Sitting,
    Submission,
    Try,
)
from courses.practice import attempts, authored, clocks, exams
from courses.term.assignments import assign
from k8sarch.asgi import application
from k8sarch.cluster import Tape, parse_command, parse_spec, parse_tape, release, seconds
from k8sarch.cluster.kernel import journal
from k8sarch.sandbox import api as sandboxes
from k8sarch.sandbox.checks import evidence
from k8sarch.sandbox.engine.core import template
from k8sarch.sandbox.engine.host.host import host
from k8sarch.sandbox.limits import EXERCISES_KEPT
from k8sarch.sandbox.models import SandboxRecord
from k8sarch.sandbox.web.rights import TRAVEL, WATCH, right_to
from tests.courses.sockets import open_socket, receive_kind
from tests.support.exams import EXERCISE, exam_fields, window
from tests.support.sandboxes import wait_for_jobs
from tests.support.timeouts import TIMEOUT

pytestmark = pytest.mark.django_db(transaction=True)
MINUTE = timedelta(minutes=1)
PROVED = {"problem": "", "releases": ["earlier"]}
SOLUTION = "kubectl create ns ledger"


@pytest.fixture
def slug(instructor) -> str:
    exercise = AuthoredExercise.objects.create(author=instructor, is_public=True)
    exercise.versions.create(number=1, text=EXERCISE)
    return exercise.slug


@pytest.fixture
def exam(room, instructor, slug) -> ClassExam:
    """An open exam with one proved variant."""
    now = timezone.now()
    assignment = assign(
        classroom=room, by=instructor, title="Midterm", starts_at=now, due_at=now + 300 * MINUTE
    )
    return ClassExam.objects.create(
        assignment=assignment, pool={slug: 1}, tasks=1, proofs={slug: {"0": PROVED}}, proved_under="earlier"
    )


@pytest.fixture
def amara(join, room) -> Client:
    return join(room, "Amara")


@pytest.fixture
def task(exam, amara) -> ExerciseAttempt:
    amara.post(exam.url)
    return ExerciseAttempt.objects.select_related("exam").get()


async def work(task, *lines: str):
    sandbox = await host.open(await sync_to_async(attempts.open_sandbox)(task))
    for line in lines:
        await host.execute(sandbox.id, parse_command(line))
        host.worker.run_until(sandbox, sandbox.cluster.now + seconds(1))
    return sandbox


async def time_is_over() -> Sitting:
    await Sitting.objects.aupdate(ends_at=timezone.now(), clock_checked_at=timezone.now())
    await clocks.check_all()
    await background.collect_all()
    await background.judge_all()
    return await Sitting.objects.aget()


def act(client, exam, do: str) -> None:
    client.post(f"{exam.results_url}act/", {"do": do})
    exam.refresh_from_db(fields=["released_at"])


async def test_only_proved_variants_are_handed_out(room, signed_in, slug, amara):
    await sync_to_async(signed_in.post)(f"/teach/classes/{room.pk}/exams/new/", exam_fields(pool=slug))
    exam = await ClassExam.objects.aget()
    early = await sync_to_async(amara.post)(exam.url, follow=True)
    assert "still being prepared" in early.text and not await Sitting.objects.aexists()

    await background.prove_all()

    await exam.arefresh_from_db()
    pool = await sync_to_async(variants.load_pool)(exam)
    assert list(pool[0].problems.values()) == ["Doing nothing passes."] and exam.proved_under == release()
    draws = sync_to_async(lambda: [variants.draw(exam, pool, str(owner))[0][1] for owner in range(60)])
    first = await draws()
    assert set(first) == {0, 1} and await draws() == first
    exam.secret = "another"
    assert await draws() != first


async def test_clusters_are_prepared_before_the_exam_opens(exam, slug):
    spec = parse_spec((await sync_to_async(attempts.find_exercise)(slug)).variant(0).spec)
    cold = template.prepare(spec).snapshots.kept[0].world.restore()[0]
    host.worker.templates = {}
    background.prepared_pools.clear()

    await Assignment.objects.aupdate(starts_at=timezone.now() + 200 * MINUTE)
    await background.prepare_all()
    assert not background.prepared_pools
    await Assignment.objects.aupdate(starts_at=timezone.now() + 100 * MINUTE)
    await background.prepare_all()

    assert host.worker.get_template(spec).is_ready
    assert host.worker.open(uuid4(), Tape(spec), 0).cluster.digest == cold.digest


async def test_wait_for_a_cluster_is_given_back_only_when_it_is_opened(task, amara, monkeypatch):
    sockets = [await open_socket(f"/ws{task.url}", amara) for _page in range(2)]
    monkeypatch.setattr(clocks, "EXAM_WAIT_MIN", timedelta())
    monkeypatch.setattr(clocks, "last_wait_ends", {})
    times_added = [(await Sitting.objects.aget()).time_added]

    for socket in sockets:
        await socket.send_json_to({"do": "hello"})
        await receive_kind(socket, "projection")
        await socket.disconnect()
        times_added.append((await Sitting.objects.aget()).time_added)

    assert times_added[0] < times_added[1] == times_added[2]


async def test_wait_for_a_page_is_given_back(task, amara, monkeypatch):
    monkeypatch.setattr(clocks, "EXAM_WAIT_MIN", timedelta())
    monkeypatch.setattr(clocks, "last_wait_ends", {})
    headers = [
        (b"cookie", amara.cookies.output(attrs=(), header="", sep=";").encode()),
        (b"host", b"testserver"),
    ]
    times_added = [timedelta()]

    for url in (task.exam.url, task.url):
        await HttpCommunicator(application, "GET", url, headers=headers).get_response(TIMEOUT)
        times_added.append((await Sitting.objects.aget()).time_added)

    assert times_added[0] < times_added[1] < times_added[2]


async def test_starting_over_in_another_page_earns_no_time(task, amara, monkeypatch):
    first, second = [await open_socket(f"/ws{task.url}", amara) for _page in range(2)]
    await first.send_json_to({"do": "hello"})
    sandbox_id = UUID((await receive_kind(first, "projection"))["sandbox"])
    time_added = (await Sitting.objects.aget()).time_added
    monkeypatch.setattr(clocks, "EXAM_WAIT_MIN", timedelta())

    restart = asyncio.create_task(host.start_over(sandbox_id))
    await second.send_json_to({"do": "hello"})
    await restart
    await receive_kind(second, "projection")

    assert (await Sitting.objects.aget()).time_added == time_added
    await first.disconnect()
    await second.disconnect()


def test_form_refuses_what_cannot_work(room, signed_in, slug, other_instructor):
    foreign = AuthoredExercise.objects.create(author=other_instructor)
    foreign.versions.create(number=1, text=EXERCISE)
    wrong = (
        {"tasks": 2},
        {"due_at": window()["starts_at"]},
        {"due_at": "9999-12-31T23:59"},
        {"pool": foreign.slug},
    )
    for changes in wrong:
        response = signed_in.post(f"/teach/classes/{room.pk}/exams/new/", exam_fields(pool=slug) | changes)
        assert response.status_code == 400
    assert not room.assignments.exists()


def test_window_and_extra_time(exam, amara, room):
    now, assignment = timezone.now(), exam.assignment
    for starts, due, text in ((50, 90, "not open yet"), (-50, -1, "is closed")):
        room.assignments.update(starts_at=now + starts * MINUTE, due_at=now + due * MINUTE)
        assert text in amara.post(exam.url, follow=True).text and not Sitting.objects.exists()
    assignment.refresh_from_db()
    extension = assignment.extensions.create(membership=room.memberships.get(), due_at=now + 40 * MINUTE)

    amara.post(exam.url)

    assert Sitting.objects.get().ends_at == extension.due_at
    for extension.extra_minutes in (15, 0):
        extension.save()
        assert Sitting.objects.get().ends_at == extension.due_at + 15 * MINUTE


def test_running_exam_gets_more_time_but_keeps_its_tasks(exam, task, signed_in, amara, slug):
    AuthoredExercise.objects.get().versions.create(number=2, text=EXERCISE.replace("ledger", "other"))

    signed_in.post(f"{exam.results_url}edit/", exam_fields(minutes=90, tasks=5))

    exam.refresh_from_db()
    assert (exam.tasks, exam.pool, authored.find(slug).version) == (1, {slug: 1}, 2)
    assert Sitting.objects.get().ends_at == task.exam.started_at + 90 * MINUTE
    assert "ledger" in amara.get(task.url).text


def test_attempts_are_counted_and_bring_another_variant(exam, task, amara, slug):
    ClassExam.objects.update(attempts=2, proofs={slug: {"0": PROVED, "1": PROVED}})
    assert amara.post(exam.url).url == task.exam.url

    for _ in range(2):
        amara.post(f"{Sitting.objects.last().url}end/")
        page = amara.post(exam.url, follow=True).text

    assert "no attempt left" in page
    assert sorted(ExerciseAttempt.objects.values_list("variant", flat=True)) == [0, 1]


def test_second_nickname_brings_no_second_attempt(exam, task, join, room):
    join(room, "Twin").post(exam.url)
    Sitting.objects.update(share=1)
    Sitting.objects.filter(pk=task.exam_id).update(share=0)

    merging.merge(source=task.learner_id, target=Sitting.objects.last().learner_id)

    [result] = results.results_of([exam.assignment], room.memberships.all()).values()
    assert result.share == 0


async def test_nothing_is_told_before_the_release(exam, task, amara, signed_in, slug):
    sandbox, practice = await work(task, SOLUTION), f"/practice/tasks/{slug}/"

    @sync_to_async
    def told() -> list[str]:
        pages = (
            "/grades/",
            "/class/term/",
            exam.url,
            task.exam.url,
            task.url,
            practice,
            "/me/export/",
            f"/sandboxes/{sandbox.id}/tape/",
        )
        text = "".join(amara.get(each, follow=True).text for each in pages)
        secrets = ("precious", "create namespace", "It exists.", "100 %", '"share": 1', "Show hint")
        return [each for each in secrets if each in text]

    @sync_to_async
    def is_closed() -> bool:
        forms = [f"{page}{name}/" for page in (task.url, practice) for name in ("hint", "check", "another")]
        forms += [reverse(name, args=[sandbox.id]) for name in ("gateway:connect", "sandbox:delete")]
        return {amara.post(each).status_code for each in forms} == {403, 404}

    await sync_to_async(act)(signed_in, exam, "release")
    assert not exam.is_released and await told() == [] and await is_closed()

    await host.saver.write_checkpoint(sandbox)  # the check starts from it
    assert (await time_is_over()).share == 1
    assert await told() == [] and await is_closed()
    assert not await sync_to_async(attempts.load_solved_slugs)(task.learner_id)
    socket = await open_socket(f"/ws{practice}", amara)
    assert "was in this exam" in (await receive_kind(socket, "error"))["message"]
    await socket.disconnect()

    await sync_to_async(act)(signed_in, exam, "release")
    assert len(await told()) == 6


async def test_cluster_stands_still_after_the_deadline(task, amara):
    sandbox = await work(task, SOLUTION)
    socket = await open_socket(f"/ws/sandboxes/{sandbox.id}/", amara)
    await socket.send_json_to({"do": "hello", "since": None})

    async def refusal(**message) -> str:
        await socket.send_json_to(message)
        return (await receive_kind(socket, "error"))["message"]

    assert "belongs to an exam" in await refusal(do="moment", of=None)
    await socket.send_json_to({"do": "pause"})
    await socket.send_json_to({"do": "go", "at": seconds(5)})
    assert "before the task began" in await refusal(do="kubectl", line="kubectl get pods")
    await sync_to_async(exams.end)(task.exam)

    for do in ("go", "undo", "branch", "drop_branch", "play", "pace", "live", "start_over", "kubectl"):
        assert "exam is over" in await refusal(do=do, at=seconds(30), branch="A", speed=10, line=SOLUTION)
    await socket.disconnect()
    assert (await sync_to_async(amara.post)(f"/sandboxes/{sandbox.id}/start-over/")).status_code == 403
    assert (await time_is_over()).share == 1, "looking at the past loses no work"


async def test_evidence_outlasts_the_sandbox(
    exam, task, amara, signed_in, room, instructor, other_instructor
):
    sandbox = await work(task, SOLUTION)

    @sync_to_async
    def try_to_remove() -> None:
        exams.end(task.exam)
        for number in range(EXERCISES_KEPT):
            sandboxes.get_or_create_for_exercise(task.learner_id, f"0/{number}", "Task", {})
        sandboxes.remove([each.id for each in sandboxes.list_unused_since(timezone.now())])
        amara.post(f"{task.exam.url}grade/", {"skip": task.key})
        amara.post("/join/leave/", {"classroom": room.pk})
        with pytest.raises(Refused):
            own_data.remove(owner=task.learner_id, user=AnonymousUser())

    await try_to_remove()
    await background.collect_all()
    await sync_to_async(sandboxes.remove)([sandbox.id])

    assert (await time_is_over()).share == 1
    get, member = sync_to_async(signed_in.get), await room.memberships.aget()
    replay = f"{exam.results_url}tapes/{(await Submission.objects.aget()).pk}/"
    assert SOLUTION in (await get(f"{exam.results_url}members/{member.pk}/")).text
    assert parse_tape((await get(f"{replay}file/")).text).lines == sandbox.tape.lines
    await sync_to_async(signed_in.post)(replay)
    await wait_for_jobs()
    assert "as it was handed in" in (await get(replay)).text
    copy = await host.open((await ExamReplay.objects.aget()).sandbox)
    assert copy.tape.lines == sandbox.tape.lines
    await room.instructors.aadd(other_instructor)
    right_of = sync_to_async(lambda user: right_to(copy.id, None, user))
    assert (await right_of(instructor), await right_of(other_instructor)) == (TRAVEL, None)
    await room.instructors.aremove(instructor)
    assert await right_of(instructor) is None


async def test_tape_that_cannot_be_judged_is_reported_and_can_be_tried_again(exam, task, signed_in):
    await work(task, SOLUTION)
    await sync_to_async(act)(signed_in, exam, "end")
    await background.collect_all()
    tape = (await Submission.objects.aget()).tape
    await Submission.objects.aupdate(tape=tape | {"lines": [[seconds(30), "of another release"]]})

    assert (await time_is_over()).share == 0
    assert "could not be checked" in (await sync_to_async(signed_in.get)(exam.results_url)).text

    await Submission.objects.aupdate(tape=tape)
    await sync_to_async(act)(signed_in, exam, "retry")
    assert (await time_is_over()).share == 1


@pytest.mark.parametrize("verb", ["delete", "get"])
async def test_never_check_sees_what_the_journal_has_dropped(verb, task, monkeypatch):
    criteria = (await sync_to_async(attempts.variant_of)(task)).criteria
    sandbox = await work(task, f"kubectl {verb} configmap precious", SOLUTION)
    assert sandbox.cluster.world.journal.find(1) is not None
    monkeypatch.setattr(journal, "DECISIONS_KEPT", 30)
    monkeypatch.setattr(evidence, "CHANGES_KEPT", 30)
    last_of_work = sandbox.cluster.world.journal.count
    many_changes = "; ".join(f"kubectl create configmap c{number}" for number in range(30))
    await work(task, many_changes, "kubectl get ns")
    assert sandbox.cluster.world.journal.decisions[0] > last_of_work
    await host.saver.write_checkpoint(sandbox)

    found = await sandboxes.assess(sandbox.id, criteria, task.learner_id)

    assert found.message == ("It exists." if verb == "get" else "It exists, but a ConfigMap was deleted.")
    assert (await time_is_over()).share == found.is_passed


def test_queries_of_the_results_do_not_grow_with_the_class(exam, task, signed_in, join, room):
    counts = []
    for nickname in ("Birk", "Chidi", "Dana"):
        join(room, nickname).post(exam.url)
        Sitting.objects.update(share=0, ends_at=timezone.now())
        with CaptureQueriesContext(connection) as queries:
            assert nickname in signed_in.get(exam.results_url).text
        counts.append(len(queries))

    assert counts[1] == counts[2]


def test_deleting_an_exam_needs_a_confirmation_and_leaves_no_cluster(exam, task, signed_in, room):
    sandbox = attempts.open_sandbox(task)
    act(signed_in, exam, "delete")
    assert room.assignments.exists()

    signed_in.post(f"{exam.results_url}act/", {"do": "delete", "is_sure": "on"})

    assert not room.assignments.exists() and sandboxes.load_record(sandbox) is None


def test_team_of_another_class_cannot_watch_a_task(task, room, other_room):
    sandbox = attempts.open_sandbox(task)
    other_room.memberships.create(learner_id=task.learner_id, nickname="Amara")

    assert [right_to(sandbox, None, each.lead) for each in (room, other_room)] == [WATCH, None]


async def test_cluster_that_was_left_at_once_gets_time_to_finish(task):
    await work(task, f"kubectl get ns; sleep 90; {SOLUTION}")

    assert (await time_is_over()).share == 1


@pytest.mark.parametrize(("line", "doubts"), [(SOLUTION, 0), ("kubectl delete pod of-the-last-release", 1)])
async def test_task_that_fails_after_an_update_is_reported(exam, task, line, doubts):
    await work(task, line)
    await sync_to_async(exams.end)(task.exam)
    await background.collect_all()
    await Submission.objects.aupdate(tape=(await Submission.objects.aget()).tape | {"release": "earlier"})

    await background.judge_all()

    assert await (await sync_to_async(submissions.failed_attempts)(exam)).acount() == doubts


@pytest.mark.parametrize("is_judged", [True, False])
async def test_time_that_ran_out_in_an_outage_can_be_given_back(exam, task, signed_in, is_judged):
    await work(task, "kubectl get ns")
    await sync_to_async(exams.end)(task.exam)
    await background.collect_all()
    stale = await Sitting.objects.aget()
    if is_judged:
        await background.judge_all()

    await sync_to_async(signed_in.post)(f"{exam.results_url}act/", {"do": "reopen", "minutes": 30})
    await submissions.judge(stale)  # another server was about to

    sitting = await Sitting.objects.aget()
    assert not sitting.is_over and sitting.share is None
    await work(task, SOLUTION)
    assert (await time_is_over()).share == 1 and len((await Submission.objects.aget()).tape["lines"]) == 2


def test_one_sitting_is_reopened_but_none_after_the_release(exam, task, signed_in, join, room):
    join(room, "Birk").post(exam.url)
    Sitting.objects.update(ends_at=timezone.now(), share=0, is_collected=True)

    def reopened(**data) -> list[Sitting]:
        signed_in.post(f"{exam.results_url}act/", {"do": "reopen", "minutes": 30, **data})
        return list(Sitting.objects.filter(share=None))

    act(signed_in, exam, "release")
    assert reopened() == []
    act(signed_in, exam, "withhold")
    assert reopened(minutes=0) == reopened(member="x") == []
    assert reopened(member=room.memberships.get(nickname="Amara").pk) == [task.exam]


def test_changing_the_times_keeps_the_exam_ready(exam, signed_in, amara, slug):
    signed_in.post(f"{exam.results_url}edit/", exam_fields(pool=slug, minutes=90))

    assert "90 minutes" in amara.get(exam.url).text and amara.post(exam.url).url != exam.url


def test_withheld_exam_does_not_block_homework(task, room, amara, slug):
    practice = f"/practice/tasks/{slug}/"
    assign(classroom=room, by=None, exercise=slug)
    assert amara.get(practice).status_code == 302

    exams.end(task.exam)

    assert (amara.get(practice).status_code, amara.get(task.url).status_code) == (200, 302)


async def test_homework_counts_from_when_its_check_was_requested(room, amara, slug):
    owner = (await room.memberships.aget()).learner_id
    attempt = await ExerciseAttempt.objects.acreate(learner_id=owner, exercise=slug, variant=0)
    await work(attempt, SOLUTION)

    await attempts.assess(attempt)

    assert attempt.passed_at == attempt.solved_at < (await Try.objects.afirst()).created_at


def test_extra_time_of_a_roster_entry_reaches_the_sitting_after_a_merge(exam, task, join, room):
    join(room, "Listed")
    listed = room.memberships.get(nickname="Listed")
    exam.assignment.extensions.create(membership=listed, extra_minutes=20)

    merging.merge(source=listed.learner_id, target=task.learner_id)

    assert Sitting.objects.get().ends_at == task.exam.ends_at + 20 * MINUTE


async def test_tape_that_cannot_be_collected_does_not_block_the_release(exam, task, signed_in):
    await work(task, SOLUTION)
    spec = (await SandboxRecord.objects.aget()).spec
    await SandboxRecord.objects.aupdate(spec=spec | {"workers": "of another release"})

    assert (await time_is_over()).share == 0
    assert "could not be checked" in (await sync_to_async(signed_in.get)(exam.results_url)).text
    await sync_to_async(act)(signed_in, exam, "release")
    assert exam.is_released

    await SandboxRecord.objects.aupdate(spec=spec)
    await sync_to_async(act)(signed_in, exam, "retry")
    assert (await time_is_over()).share == 1 and await Submission.objects.aexists()


def test_release_warns_of_attempts_that_could_still_be_used(exam, task, signed_in, room):
    now = timezone.now()
    Sitting.objects.update(ends_at=now, share=0, is_collected=True)

    def warns() -> bool:
        return "One learner loses their unused attempts" in signed_in.get(exam.results_url).text

    assert not warns()
    ClassExam.objects.update(attempts=2)
    assert warns()
    room.assignments.update(starts_at=now - 90 * MINUTE, due_at=now - 30 * MINUTE)
    assert not warns()
    exam.assignment.extensions.create(membership=room.memberships.get(), due_at=now + 600 * MINUTE)
    assert warns()


def test_verdicts_before_a_reopening_stay_on_record(exam, task, signed_in, amara, room):
    for message in ("Old verdict 1", "Old verdict 2"):
        Sitting.objects.update(ends_at=timezone.now(), share=1, is_collected=True)
        ExerciseAttempt.objects.update(result={"is_passed": True, "message": message, "results": []})
        signed_in.post(f"{exam.results_url}act/", {"do": "reopen", "minutes": 30})

    page = signed_in.get(f"{exam.results_url}members/{room.memberships.get().pk}/").text
    assert page.count("Old verdict") == page.count("Reopened by") == 2
    assert "Old verdict" not in amara.get("/me/export/").text + amara.get(task.url).text
    ClassExam.objects.update(released_at=timezone.now())
    assert "Old verdict 1" in amara.get("/me/export/").text


def test_wall_of_another_class_leaves_out_a_task(task, room, other_room, client):
    sandbox = str(attempts.open_sandbox(task))
    other_room.memberships.create(learner_id=task.learner_id, nickname="Amara")

    for each, shown in ((room, sandbox), (other_room, "")):
        each.lesson = "0.1"
        each.memberships.get().hands.create()  # so that she is on the wall
        assert wall_of(each).tiles[0].sandbox_id == shown
        client.force_login(each.lead)
        page = client.get(reverse("courses:watch_learner", args=[task.learner_id]))
        assert (sandbox in page.text) == bool(shown)


@pytest.mark.parametrize(("has_partial_credit", "share"), [("on", 2.5 / 4), ("", 1 / 4)])
async def test_half_a_task_and_a_question_count_by_their_weights(
    room, signed_in, amara, slug, has_partial_credit, share
):
    two_steps = EXERCISE.replace("[ledger, stock, default]", "[ledger]").replace(
        "hints:",
        "  - {say: Another exists., probe: kubectl get namespace other}\n"
        "  - {say: The default one exists., probe: kubectl get namespace default}\nhints:",
    )
    two_steps = two_steps.replace("namespace <name>]", "namespace <name>, kubectl create namespace other]")
    await ExerciseVersion.objects.acreate(
        exercise=await AuthoredExercise.objects.aget(), number=2, text=two_steps
    )
    post = sync_to_async(signed_in.post)
    fields = exam_fields(
        pool=slug, own_questions="Why?\n* Yes\nNo", task_weight=3, has_partial_credit=has_partial_credit
    )
    await post(f"/teach/classes/{room.pk}/exams/new/", fields)
    await background.prove_all()
    await sync_to_async(amara.post)((await ClassExam.objects.aget()).url)

    await sync_to_async(amara.post)((await ExamAnswer.objects.aget()).url, {"choice": "Yes"})
    await work(await ExerciseAttempt.objects.aget(), SOLUTION)

    assert (await time_is_over()).share == share
