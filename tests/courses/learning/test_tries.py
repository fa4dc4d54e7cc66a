"""Each try is stored, up to the first right one."""

from datetime import timedelta

import pytest
from asgiref.sync import sync_to_async
from django.test import Client
from django.utils import timezone

from courses import catalogue
from courses.accounts import merging
from courses.learning import progress, tries
from courses.limits import TRIES_KEPT
from courses.models import LessonProgress, Try
from k8sarch.sandbox.checks.exercises import Assessment
from tests.courses.sockets import open_lesson, receive_kind

pytestmark = pytest.mark.django_db
OWNER = "a" * 32


def stored() -> list[tuple[str, bool, str]]:
    return list(Try.objects.order_by("pk").values_list("question", "is_right", "answer"))


def answer(lesson, misconception: str) -> None:
    quiz = lesson.quizzes[0]
    choice = [each.misconception for each in quiz.choices].index(misconception)
    progress.answer_quiz(owner=OWNER, lesson=lesson, quiz=quiz, choice=choice)


def test_wrong_answers_are_bounded_and_outlive_the_right_one(choice_lesson):
    for tag in ["more-is-safer"] * (TRIES_KEPT + 2) + ["", "even-is-illegal"]:
        answer(choice_lesson, tag)

    assert stored() == [("quiz/why-odd", False, "Four survive two losses.")] * TRIES_KEPT + [
        ("quiz/why-odd", True, "")
    ]


def test_only_the_latest_reviews_are_kept(choice_lesson):
    quiz, now = choice_lesson.quizzes[0], timezone.now()
    answer(choice_lesson, "")
    days = [now + timedelta(days=day) for day in range(TRIES_KEPT + 1)]
    for day in days:
        tries.add_review(OWNER, choice_lesson, quiz, quiz.choices[0], day)

    assert sorted(each.created_at for each in Try.objects.filter(is_review=True)) == days[1:]
    assert Try.objects.get(is_review=False)


@pytest.mark.parametrize(("minutes", "is_known"), [(2, True), (60, False)])
def test_time_counts_from_the_last_step_unless_there_was_a_break(choice_lesson, minutes, is_known):
    progress.open_lesson(owner=OWNER, lesson=choice_lesson)
    begun = timezone.now() - timedelta(minutes=minutes)
    LessonProgress.objects.update(progressed_at=begun)

    answer(choice_lesson, "")

    row = Try.objects.get()
    assert row.seconds == (round((row.created_at - begun).total_seconds()) if is_known else None)


def test_a_check_that_could_not_run_is_no_try(choice_lesson):
    progress.open_lesson(owner=OWNER, lesson=choice_lesson)

    tries.add_check(OWNER, "0.1", Assessment(False, "Too expensive.", ()))
    tries.add_check(OWNER, "0.1", Assessment(False, "Not yet.", (("Pods run.", True), ("DNS works.", False))))

    assert stored() == [("part/0", False, "DNS works.")]


def test_merging_keeps_the_tries(choice_lesson):
    answer(choice_lesson, "more-is-safer")
    progress.open_lesson(owner="b" * 32, lesson=choice_lesson)

    merging.merge(source=OWNER, target="b" * 32)

    assert Try.objects.get().learner_id == "b" * 32


@pytest.mark.django_db(transaction=True)
async def test_the_cluster_decides_parts_and_predictions(own_content):
    path = next(own_content.rglob("*one-choice.md"))
    path.write_text(path.read_text().replace("hint:\n", "instead: {isolate: That is a cable.}\nhint:\n"))
    lesson, client = catalogue.current().lessons[0], Client()
    await sync_to_async(client.get)(lesson.url)
    socket, _projection = await open_lesson(client, lesson)
    await socket.send_json_to({"do": "predict", "choice": "The pods move."})

    for fault, state in (("isolate", "missed"), ("power_off", "done")):
        await socket.send_json_to({"do": "inject", "fault": fault, "machine": "worker-1"})
        verdict = None
        while not verdict or verdict["parts"][0]["state"] != state:
            verdict = (await receive_kind(socket, "frame")).get("verdict")
        await socket.disconnect()
        socket, _projection = await open_lesson(client, lesson)  # a reload is no try
    await socket.disconnect()

    missed, *rest = await sync_to_async(stored)()
    assert missed[:2] == ("part/0", False) and missed[2].endswith("That is a cable.")
    assert rest == [("predict/choice", False, "The pods move."), ("part/0", True, "")]
