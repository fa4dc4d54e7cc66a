"""The questions of an exam: their pool, the draw, saving answers, secrecy and marking."""

import pytest
from asgiref.sync import async_to_sync
from django.utils import timezone

from courses import catalogue
from courses.exams import background, questions
from courses.models import ClassExam, ExamAnswer, ExamQuestion, Sitting
from courses.term.copies import copy_class
from k8sarch.sandbox.models import SandboxRecord
from tests.support.exams import exam_fields

pytestmark = pytest.mark.django_db(transaction=True)
OWN = "What writes to <etcd>?\r\n* The API server\r\nEvery kubelet"
BY_SCRIPT = {"Accept": "text/plain"}


@pytest.fixture(autouse=True)
def real_lessons(settings) -> None:
    settings.LESSON_CONTENT = catalogue.CONTENT


@pytest.fixture
def set_exam(room, signed_in):
    def set_exam(**fields) -> ClassExam:
        signed_in.post(f"/teach/classes/{room.pk}/exams/new/", exam_fields(**fields))
        async_to_sync(background.prove_all)()
        return ClassExam.objects.get()

    return set_exam


def hand_in() -> Sitting:
    Sitting.objects.update(ends_at=timezone.now(), clock_checked_at=None)
    async_to_sync(background.collect_all)()
    async_to_sync(background.judge_all)()
    return Sitting.objects.get()


def test_answer_can_be_changed_until_the_deadline(set_exam, join, room):
    amara = join(room, "Amara")
    amara.post(set_exam(own_questions=OWN).url)
    answer = ExamAnswer.objects.get()

    def send(choice: str) -> int:
        return amara.post(answer.url, {"choice": choice}, headers=BY_SCRIPT).status_code

    assert [send("Every kubelet"), send("The API server"), send("Nobody")] == [204, 204, 400]
    assert "&lt;etcd&gt;" in amara.get(answer.url).text
    Sitting.objects.update(ends_at=timezone.now())
    assert send("Every kubelet") == 409
    assert hand_in().share == 1 and not SandboxRecord.objects.exists()


def test_right_answer_is_told_only_after_the_release(set_exam, join, room, signed_in):
    amara, exam = join(room, "Amara"), set_exam(lessons="2.0")
    amara.post(exam.url)
    answer = ExamAnswer.objects.get()
    amara.post(answer.url, {"choice": "Three, because each member has all the data."})
    because = catalogue.current().numbered("2.0").all_quizzes[0].because[:20]

    def told() -> list[str]:
        urls = (answer.url, answer.sitting.url, exam.url, "/me/export/")
        text = "".join(amara.get(url, follow=True).text for url in urls)
        return [secret for secret in (because, "Right answer", "exam-credit", '"credit"') if secret in text]

    assert told() == []
    assert hand_in().share == 0 and told() == []
    signed_in.post(f"{exam.results_url}act/", {"do": "release"})
    assert len(told()) == 4


@pytest.mark.parametrize(("has_partial_credit", "share"), [("on", 0.5), ("", 0)])
def test_partial_credit_can_be_switched_off(set_exam, join, room, has_partial_credit, share):
    exam = set_exam(lessons="5.1", has_partial_credit=has_partial_credit)
    exam.question_pool.exclude(kind=ExamQuestion.NUMBER).delete()
    amara = join(room, "Amara")
    amara.post(exam.url)

    amara.post(ExamAnswer.objects.get().url, {"number": 60})

    assert hand_in().share == share


def test_draw_depends_on_the_secret_and_spreads_over_the_lessons(set_exam):
    exam = set_exam(lessons=["2.1", "2.3", "2.4"], own_questions=OWN, questions=4)

    def draw_all() -> list[tuple[ExamQuestion, ...]]:
        return [tuple(questions.draw(exam, str(owner))) for owner in range(20)]

    draws = draw_all()
    assert all(sorted(question.lesson for question in draw) == ["", "2.1", "2.3", "2.4"] for draw in draws)
    assert len({question for draw in draws for question in draw}) == exam.question_pool.count() == 7
    assert len({draw[0].lesson for draw in draws}) > 1 and draw_all() == draws
    exam.secret = "another"
    assert draw_all() != draws


def test_second_attempt_brings_another_question(set_exam, join, room):
    amara, exam = join(room, "Amara"), set_exam(lessons="2.1", attempts=2)

    for _ in range(2):
        amara.post(exam.url)
        Sitting.objects.update(ends_at=timezone.now())

    assert len(set(ExamAnswer.objects.values_list("question"))) == 2


@pytest.mark.parametrize(
    ("fields", "reason"),
    [
        ({}, "Choose some questions"),
        ({"lessons": "2.1", "questions": 3}, "The pool has 2."),
        ({"lessons": "2.1", "questions": 0}, "Enter how many to draw"),
        ({"lessons": "99.1"}, "valid choice"),
        ({"own_questions": f"{OWN}\n\nWhy?\nYes\nNo"}, "Question 2: Put a star"),
        ({"own_questions": "Why?\n* Yes\nYes"}, "different answers"),
    ],
)
def test_bad_pool_is_refused(room, signed_in, fields, reason):
    response = signed_in.post(f"/teach/classes/{room.pk}/exams/new/", exam_fields(**fields))

    assert response.status_code == 400 and reason in response.text
    assert not room.assignments.exists()


def test_pool_can_change_until_somebody_begins(set_exam, signed_in, join, room):
    exam = set_exam(lessons="2.1", own_questions=OWN)
    address = f"{exam.results_url}edit/"
    shown = signed_in.get(address).context["form"].initial
    assert (shown["lessons"], shown["own_questions"]) == (["2.1"], OWN.replace("\r", ""))

    signed_in.post(address, exam_fields(lessons="2.3"))
    join(room, "Amara").post(exam.url)
    signed_in.post(address, exam_fields(lessons="2.4", minutes=90, task_weight=1))

    exam.refresh_from_db()
    assert {question.lesson for question in exam.question_pool.all()} == {"2.3"}
    assert (exam.minutes, exam.task_weight) == (90, 5)


def test_copy_of_the_class_has_the_questions(set_exam, room, instructor):
    set_exam(own_questions=OWN, has_partial_credit="on")

    copy = copy_class(classroom=room, by=instructor, name="Next term", begins=None).assignments.get().exam

    assert (copy.questions, copy.has_partial_credit, copy.question_pool.count()) == (1, True, 1)


async def test_question_whose_lesson_is_gone_leaves_the_pool(room):
    exam = await ClassExam.objects.acreate(
        assignment=await room.assignments.acreate(title="Final"), tasks=0, questions=1
    )
    await exam.question_pool.acreate(lesson="99.1", name="cards", kind=ExamQuestion.CHAIN)

    await background.prove_all()

    assert not await exam.question_pool.aexists()
