"""Holding a class that works alone before a step."""

import pytest
from asgiref.sync import sync_to_async

from courses.classroom import live
from courses.learning import progress
from courses.models import QuizAnswer, Step
from k8sarch.sandbox.models import TapeLine
from tests.courses.classroom.class_state import control
from tests.courses.sockets import open_lesson, receive_kind

pytestmark = pytest.mark.django_db

WAIT = "Your instructor asks the class to wait. For now, you can only look."
CUT = {"do": "inject", "fault": "power_off", "machine": "worker-1"}


@pytest.mark.django_db(transaction=True)
async def test_class_held_before_act_can_look_but_not_change(room, join, choice_lesson, signed_in):
    await sync_to_async(live.teach)(classroom=room, lesson=choice_lesson, is_lecture=False)
    await sync_to_async(control)(signed_in, room, "live/hold/", before=Step.ACT.value)
    socket, _projection = await open_lesson(await sync_to_async(join)(room, "Amara"), choice_lesson)

    for refused in (CUT, {"do": "kubectl", "id": "k1", "line": "kubectl cordon worker-1"}):
        await socket.send_json_to(refused)
        assert (await receive_kind(socket, "error"))["message"] == WAIT
    await socket.send_json_to({"do": "kubectl", "id": "k2", "line": "kubectl get nodes"})
    await receive_kind(socket, "printed")
    await sync_to_async(control)(signed_in, room, "live/hold/", before="")
    await socket.send_json_to(CUT)
    await socket.send_json_to({"do": "kubectl", "id": "k3", "line": "kubectl get pods"})
    while (await receive_kind(socket, "printed"))["id"] != "k3":
        pass
    await socket.disconnect()

    assert (await TapeLine.objects.aget()).line == "fault power_off machine=worker-1"


def test_class_held_before_explain_gets_no_questions(room, join, choice_lesson, signed_in):
    amara, quiz = join(room, "Amara"), choice_lesson.quizzes[0]
    of_lesson = {"owner": amara.session["owner"], "lesson": choice_lesson}
    live.teach(classroom=room, lesson=choice_lesson, is_lecture=False)
    progress.commit_prediction(**of_lesson, choice="The pods move.")
    progress.pass_task(**of_lesson, task="cut-it")

    def try_to_answer() -> tuple[bool, int]:
        page = amara.get(choice_lesson.url).content.decode()
        amara.post(f"{choice_lesson.url}answer/{quiz.name}/", {"choice": 0})
        return "Wait for your instructor" in page, QuizAnswer.objects.count()

    control(signed_in, room, "live/hold/", before=Step.EXPLAIN.value)
    held = try_to_answer()
    control(signed_in, room, "live/hold/", before="")

    assert (held, try_to_answer()) == ((True, 0), (False, 1))


def test_hold_spares_other_groups_other_lessons_and_whoever_has_begun(
    room, join, choice_lesson, number_lesson
):
    owners = {group: join(room, f"In {group}").session["owner"] for group in ("A", "B", "none")}
    for group in "AB":
        room.memberships.filter(learner=owners[group]).update(group=group)
    live.teach(classroom=room, lesson=choice_lesson, is_lecture=False, group="A")
    live.hold(classroom=room, before=Step.ACT)

    def list_held(lesson) -> list[str]:
        return [group for group, owner in owners.items() if progress.is_held_before_acting(owner, lesson)]

    assert (list_held(choice_lesson), list_held(number_lesson)) == (["A", "none"], [])
    progress.record_act(owner=owners["A"], lesson=choice_lesson)
    assert list_held(choice_lesson) == ["none"]


def test_hold_needs_a_step_of_the_lesson_that_learners_begin(room, number_lesson, signed_in):
    assert control(signed_in, room, "live/hold/", before=Step.ACT.value)
    live.teach(classroom=room, lesson=number_lesson, is_lecture=False)

    for step in (Step.WATCH, Step.EXPLAIN):  # the lesson has nothing to explain
        assert control(signed_in, room, "live/hold/", before=step.value)
    assert room.held_before is None
