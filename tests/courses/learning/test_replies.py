"""A wrong answer gets the reply that was written for it."""

import pytest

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
    [question] = read_block("predict", "", f"ask: Which?\n{keys % WRONG}", "lesson.md", 1).questions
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
