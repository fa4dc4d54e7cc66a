"""Learners' actions are written in batches, are limited in number, and update the need for help."""

import re

import pytest
from asgiref.sync import sync_to_async
from django.test import Client

from courses.classroom import classes
from courses.classroom.console import selected_learner
from courses.learning import activity, progress, reports
from courses.learning.activity import PendingAction
from courses.limits import ACTION_CHARACTERS_MAX, ACTIONS_KEPT
from courses.models import LearnerAction, LessonProgress, Step, TaskPass
from tests.courses.sockets import open_socket, receive_kind
from tests.support.communicators import WebsocketCommunicator

pytestmark = pytest.mark.django_db

OWNER = "a" * 32


@pytest.fixture
def amara(room, choice_lesson):
    member = classes.join(owner=OWNER, code=room.join_code, nickname="Amara")
    progress.open_lesson(owner=OWNER, lesson=choice_lesson)
    return member


def test_actions_update_need_in_learner_row(room, amara):
    activity.write([PendingAction(OWNER, "0.1", "kubectl", "kubectl get pods")] * 9)

    assert (
        reports.class_rows(room, [OWNER])[0].need
        == "repeated `kubectl get pods` 9 times, never looked at a node"
    )


def test_progress_clears_need(room, amara, choice_lesson):
    activity.write([PendingAction(OWNER, "0.1", "kubectl", "kubectl get pods")] * 9)
    progress.commit_prediction(owner=OWNER, lesson=choice_lesson, choice="The pods move.")

    assert reports.class_rows(room, [OWNER])[0].need == ""


def test_wrong_answers_to_one_question_are_counted(room, amara, choice_lesson):
    quiz = choice_lesson.quizzes[0]
    wrong = [index for index, choice in enumerate(quiz.choices) if not choice.is_right]
    for index in (wrong[0], wrong[-1], wrong[0]):
        progress.answer_quiz(owner=OWNER, lesson=choice_lesson, quiz=quiz, choice=index)

    assert reports.class_rows(room, [OWNER])[0].need == "answered the same question wrongly 3 times"


def test_old_actions_are_deleted_and_long_ones_truncated(amara):
    activity.write(
        [PendingAction(OWNER, "0.1", "why", f"pods/shop/p{number}") for number in range(ACTIONS_KEPT + 5)]
    )
    activity.write([PendingAction(OWNER, "0.1", "kubectl", "x" * 500)])
    kept = list(LearnerAction.objects.order_by("id"))

    assert len(kept) == ACTIONS_KEPT
    assert kept[0].of == "pods/shop/p6"
    assert len(kept[-1].of) == ACTION_CHARACTERS_MAX


def test_actions_of_deleted_learner_are_skipped(amara):
    activity.write([PendingAction("b" * 32, "0.1", "act", "x"), PendingAction(OWNER, "0.1", "act", "x")])

    assert set(LearnerAction.objects.values_list("learner_id", flat=True)) == {OWNER}


def test_consecutive_equal_actions_are_combined(amara):
    activity.write([PendingAction(OWNER, "0.1", "act", "fault power_off machine=worker-2")])
    activity.write([PendingAction(OWNER, "0.1", "kubectl", "kubectl get pods -n shop")] * 3)

    assert [action.description for action in selected_learner.recent_actions(OWNER, 8)] == [
        "typed `kubectl get pods -n shop`, 3 times",
        "cut the power of worker-2",
    ]


async def saved_actions() -> list[tuple[str, str]]:
    """The saved actions, after the queue has been written."""
    assert activity.QUEUE.task is not None
    await activity.QUEUE.task
    return [(action.kind, action.of) async for action in LearnerAction.objects.order_by("id")]


async def open_page(url: str, client: Client) -> tuple[WebsocketCommunicator, str]:
    """The socket that the page at `url` names, with its projection shown, and the URL of the full
    sandbox."""
    page = await sync_to_async(client.get)(url, follow=True)
    socket = await open_socket(re.search(r'data-socket="([^"]+)"', page.content.decode())[1], client)
    await socket.send_json_to({"do": "hello", "since": None})
    return socket, f"/sandboxes/{(await receive_kind(socket, 'projection'))['sandbox']}/"


@pytest.mark.django_db(transaction=True)
async def test_lesson_socket_records_each_action_once(choice_lesson):
    socket, _full = await open_page("/lessons/first/one-choice/", Client())
    await socket.send_json_to({"do": "inject", "fault": "power_off", "machine": "worker-1"})
    for _again in range(2):  # a page asks again by itself
        await socket.send_json_to({"do": "why", "of": "machines/worker-1"})
        await receive_kind(socket, "because")

    assert await saved_actions() == [
        ("act", "fault power_off machine=worker-1"),
        ("why", "machines/worker-1"),
    ]
    assert (await LessonProgress.objects.aget()).need == {}
    await socket.disconnect()


@pytest.mark.django_db(transaction=True)
async def test_automatic_requests_are_not_recorded(choice_lesson):
    socket, _full = await open_page("/lessons/first/one-choice/", Client())
    await socket.send_json_to({"do": "why", "of": "machines/cp-1", "unasked": True})
    await receive_kind(socket, "because")
    for of in ("machines/worker-1", "machines/worker-2"):  # beside a drawer that keeps itself up
        await socket.send_json_to({"do": "why", "of": of})
        await receive_kind(socket, "because")
        await socket.send_json_to({"do": "read", "what": "document", "of": "components/cp-1/etcd"})
        await receive_kind(socket, "read")

    assert await saved_actions() == [
        ("why", "machines/worker-1"),
        ("look", "components/cp-1/etcd"),
        ("why", "machines/worker-2"),
    ]
    await socket.disconnect()


@pytest.mark.django_db(transaction=True)
async def test_actions_on_full_sandbox_page_count_for_lesson(choice_lesson):
    client = Client()
    lesson, full = await open_page("/lessons/first/one-choice/", client)
    await lesson.disconnect()
    socket, _full = await open_page(full, client)
    await socket.send_json_to({"do": "inject", "fault": "power_off", "machine": "worker-1"})
    while "verdict" not in await receive_kind(socket, "frame"):
        pass

    assert await saved_actions() == [("act", "fault power_off machine=worker-1")]
    assert (await LessonProgress.objects.aget()).step == Step.EXPLAIN
    assert (await TaskPass.objects.aget()).task == "cut-it"
    await socket.disconnect()


def test_repeated_answers_store_limited_actions(amara, choice_lesson):
    quiz = choice_lesson.quizzes[0]
    wrong = next(index for index, choice in enumerate(quiz.choices) if not choice.is_right)
    for _try in range(ACTIONS_KEPT + 3):
        progress.answer_quiz(owner=OWNER, lesson=choice_lesson, quiz=quiz, choice=wrong)

    assert LearnerAction.objects.count() == ACTIONS_KEPT
