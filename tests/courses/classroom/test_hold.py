"""Holding a class before a step, following a plan, and what is cleared when the class moves on."""

import pytest
from asgiref.sync import sync_to_async
from django.test import Client

from courses.classroom import pace
from courses.classroom.class_bar.state import SLOTS, class_bar_of
from courses.classroom.help import offers
from courses.classroom.predictions import boards
from courses.classroom.projector import content
from courses.classroom.recording import sessions
from courses.learning import progress
from courses.models import Classroom, Hand, Offer, Pace, QuizAnswer, Step
from k8sarch.sandbox.engine.host.host import host
from k8sarch.sandbox.models import SandboxRecord, TapeLine
from tests.courses.classroom.class_state import Clock
from tests.courses.sockets import open_lesson, receive_kind

pytestmark = pytest.mark.django_db(transaction=True)

WAIT = "Your instructor asks the class to wait. Until then, you can only look."
CUT = {"do": "inject", "fault": "power_off", "machine": "worker-1"}


def post(client: Client, room: Classroom, path: str, **fields: object) -> str:
    response = client.post(f"/teach/classes/{room.pk}/{path}", fields, headers={"HX-Request": "true"})
    room.refresh_from_db()
    return response.content.decode()


def notices_of(learner: Client) -> list[str]:
    bar = class_bar_of(learner.session["owner"])
    return [slot for slot in SLOTS if bar.has(slot)]


async def test_class_held_before_act_can_look_but_not_change(room, join, choice_lesson, signed_in):
    await sync_to_async(pace.choose_lesson)(classroom=room, lesson=choice_lesson)
    await sync_to_async(post)(signed_in, room, "hold/", before=Step.ACT.value)
    amara = await sync_to_async(join)(room, "Amara")
    socket, _projection = await open_lesson(amara, choice_lesson)
    await socket.disconnect()
    await host.lifecycle.unload((await SandboxRecord.objects.aget()).id)  # the hold survives that
    socket, projection = await open_lesson(amara, choice_lesson)

    for refused in (
        CUT,
        {"do": "start_over"},
        {"do": "kubectl", "id": "k1", "line": "kubectl cordon worker-1"},
    ):
        await socket.send_json_to(refused)
        assert (await receive_kind(socket, "error"))["message"] == WAIT
    await socket.send_json_to({"do": "kubectl", "id": "k2", "line": "kubectl get nodes"})
    await receive_kind(socket, "printed")
    await sync_to_async(post)(signed_in, room, "hold/", before="")
    clock = Clock(socket, projection)
    await clock.comes_to(held=False, read_only=False)
    await socket.send_json_to(CUT)
    await socket.send_json_to({"do": "kubectl", "id": "k3", "line": "kubectl get pods"})
    while (await receive_kind(socket, "printed"))["id"] != "k3":
        pass
    await socket.disconnect()

    assert [line async for line in TapeLine.objects.order_by("pk").values_list("line", flat=True)] == [
        "kubectl get nodes",
        "fault power_off machine=worker-1",
        "kubectl get pods",
    ]


def test_class_held_before_explain_gets_no_questions(room, join, choice_lesson, signed_in):
    amara, quiz = join(room, "Amara"), choice_lesson.quizzes[0]
    of_lesson = {"owner": amara.session["owner"], "lesson": choice_lesson}
    pace.choose_lesson(classroom=room, lesson=choice_lesson)
    progress.commit_prediction(**of_lesson, choice="The pods move.")
    progress.pass_task(**of_lesson, task="cut-it")

    def try_to_answer() -> tuple[bool, int]:
        page = amara.get(choice_lesson.url).content.decode()
        amara.post(f"{choice_lesson.url}answer/{quiz.name}/", {"choice": 0})
        return "Wait for your instructor" in page, QuizAnswer.objects.count()

    post(signed_in, room, "hold/", before=Step.EXPLAIN.value)
    held = try_to_answer()
    post(signed_in, room, "hold/", before="")

    assert (held, try_to_answer()) == ((True, 0), (False, 1))


def test_hold_needs_a_lesson_and_a_step_that_learners_begin(room, choice_lesson, signed_in):
    assert "Choose the lesson" in post(signed_in, room, "hold/", before=Step.ACT.value)
    pace.choose_lesson(classroom=room, lesson=choice_lesson)

    assert "no such step" in post(signed_in, room, "hold/", before=Step.WATCH.value)
    assert room.held_before is None


def test_step_of_a_plan_gathers_and_holds_the_class(room, signed_in):
    html = post(signed_in, room, "plan/", plan="an-hour", step=1)
    started = (room.lesson, room.pace, room.held_before)
    post(signed_in, room, "plan/", plan="an-hour", step=0)

    assert "Do it together." in html and "30 min" in html
    assert started == ("0.1", Pace.GATHERED, Step.ACT)
    assert (room.pace, room.held_before) == (Pace.FREE, None)


def test_question_of_a_plan_is_asked_with_one_request(room, signed_in):
    post(signed_in, room, "plan/ask/", plan="an-hour", step=1, question=0)
    post(signed_in, room, "plan/ask/", plan="an-hour", step=1, question=1)

    assert list(Offer.objects.order_by("pk").values_list("message", "content")) == [
        ("Why is it dark?", {"choices": ["It is night", "No power"], "right": 1}),
        ("And you?", {"choices": [], "right": None}),
    ]
    assert "And you?" in signed_in.get(f"/teach/classes/{room.pk}/projector/").content.decode()


@pytest.mark.parametrize(
    ("path", "fields"),
    [
        ("plan/", {"plan": "a-year"}),
        ("plan/", {"plan": "an-hour", "step": 3}),
        ("plan/", {"step": 0}),
        ("plan/ask/", {"plan": "an-hour", "step": 1, "question": 2}),
        ("plan/ask/", {"plan": "an-hour", "question": 0}),
    ],
)
def test_unknown_part_of_a_plan_is_refused(room, signed_in, path, fields):
    assert "There is no such" in post(signed_in, room, path, **fields)
    assert (room.plan, Offer.objects.count()) == ("", 0)


@pytest.fixture
def busy_learner(room, join, choice_lesson, instructor) -> Client:
    """A learner with a raised hand, in a held class that sees a board and a question."""
    amara = join(room, "Amara")
    pace.choose_lesson(classroom=room, lesson=choice_lesson)
    pace.hold(classroom=room, before=Step.ACT)
    boards.show(classroom=room, lesson=choice_lesson)
    offers.ask(classroom=room, by=instructor, message="Who leads?", choices=["cp-1", "cp-2"])
    SandboxRecord.objects.create(
        owner=amara.session["owner"], kind=SandboxRecord.LESSON, lesson=room.lesson, name="x", spec={}
    )
    amara.post("/class/hand/", {"message": "Why?"})
    assert notices_of(amara) == ["offer", "pace", "board", "hand"]
    return amara


def test_another_lesson_clears_the_notices_of_the_last(room, busy_learner, number_lesson):
    pace.choose_lesson(classroom=room, lesson=number_lesson)

    assert notices_of(busy_learner) == ["pace", "hand"]
    assert content.current_content(room).mode == content.JOIN


def test_ending_the_session_clears_all_notices(room, busy_learner, signed_in):
    post(signed_in, room, f"sessions/{sessions.begin(classroom=room).pk}/end/")

    assert notices_of(busy_learner) == []
    assert (room.lesson, room.held_before, content.current_content(room).mode) == ("", None, content.JOIN)


def test_session_that_ends_by_itself_keeps_lesson_and_hands(room, busy_learner):
    sessions.end(session=sessions.begin(classroom=room))

    assert notices_of(busy_learner) == ["pace", "hand"]
    assert (Classroom.objects.get().held_before, Hand.objects.get().lowered_at) == (None, None)
