"""A wrong answer gets the reply that was written for it."""

import pytest

from courses import catalogue
from courses.catalogue.lesson_file import read_block
from courses.learning import progress, reports
from courses.models import Prediction

WRONG = "{belief: same, reply: First.}", "{belief: same, reply: Second.}"


@pytest.mark.parametrize(
    ("keys", "answer", "value"),
    [
        ("right: C\nwrong: {A: %s, B: %s}", "B", True),
        ("kind: number\nright: 360\nfrom: 0\nto: 600\nwrong: {5: %s, 50: %s}", 45, 360),
        (
            "kind: shape\namong: machines/*\nwrong: {machines/cp-*: %s, machines/w*: %s}",
            "machines/worker-1",
            "",
        ),
    ],
)
def test_a_prediction_of_each_kind_gets_the_reply_to_its_own_answer(keys, answer, value):
    question = read_block("predict", "", f"ask: Which?\n{keys % WRONG}", "lesson.md", 1).question
    is_right, misconception = progress.grade(question, answer, value)
    result = {"value": value, "is_right": is_right, "misconception": misconception}

    score = reports.score_of(
        question, Prediction(**{question.kind: answer}, measured={question.kind: result})
    )

    assert score.reply == "Second."


@pytest.mark.django_db
def test_a_quiz_replies_after_the_first_try(choice_lesson):
    owner, [quiz] = "a" * 32, choice_lesson.quizzes
    wrong = [choice.text for choice in quiz.choices].index("Four survive two losses.")

    progress.answer_quiz(owner=owner, lesson=choice_lesson, quiz=quiz, choice=wrong)

    assert reports.strip_of(owner, choice_lesson).quizzes[0].reply == "Two of four are no majority."


@pytest.mark.django_db
def test_correction_stands_in_for_a_missing_reply_after_the_last_try(own_content):
    (own_content / "misconceptions.yaml").write_text("even-is-illegal: Raft allows any number.")
    lesson = catalogue.current().lessons[0]
    owner, [quiz] = "a" * 32, lesson.quizzes
    wrong = [choice.misconception for choice in quiz.choices].index("even-is-illegal")
    replies = []

    for _try in range(2):
        progress.answer_quiz(owner=owner, lesson=lesson, quiz=quiz, choice=wrong)
        replies.append(reports.strip_of(owner, lesson).quizzes[0].reply)

    assert replies == ["", "Raft allows any number."]
