"""The rules of partial credit in docs/reference/grading.md."""

import pytest

from courses.models import ExamQuestion
from courses.practice.credit import mark_answer, mark_task
from k8sarch.sandbox.checks.exercises import Criteria, Requirement

CHECKS = {
    "first": Requirement("First."),
    "second": Requirement("Second."),
    "absent": Requirement("Nothing is there.", is_negated=True),
    "given": Requirement("It is true at the start."),
    "later": Requirement("It comes true by itself."),
    "harmless": Requirement("something was destroyed", is_harm=True),
    "masked": Requirement("a probe for harm that needs the repair", is_harm=True),
}
UNTOUCHED = "given later harmless"


def outcomes(met: str) -> list[bool]:
    return [name in met.split() for name in CHECKS]


@pytest.mark.parametrize(
    ("met", "credit"),
    [
        (UNTOUCHED, 0),
        (f"{UNTOUCHED} first", 1 / 3),
        (f"{UNTOUCHED} absent", 0),
        (f"{UNTOUCHED} first absent", 2 / 3),
        ("later harmless first second", 1 / 3),
        ("harmless first", 0),
        ("given later first second", 0),
        (f"{UNTOUCHED} first second absent", 0),
        (f"{UNTOUCHED} first second absent masked", 1),
    ],
)
def test_task_earns_only_what_the_learner_repaired(met, credit):
    criteria = Criteria(tuple(CHECKS.values()), "Done.", settle=0)
    assessment = criteria.summarize(outcomes(met))
    idle_outcomes = [outcomes("given harmless"), outcomes(UNTOUCHED)]

    assert mark_task(criteria.requirements, assessment, idle_outcomes) == credit
    assert mark_task(criteria.requirements, assessment, []) == (credit == 1)


@pytest.mark.parametrize(("number", "credit"), [(None, 0), (79, 0), (80, 0.5), (90, 1), (110, 1), (111, 0.5)])
def test_number_that_is_close_earns_half(number, credit):
    content = {"kind": "number", "ask": "How long?", "right": "100", "from": "0", "to": "400", "within": "10"}

    assert mark_answer(ExamQuestion(kind=ExamQuestion.NUMBER, content=content), number) == credit


@pytest.mark.parametrize(
    ("order", "credit"),
    [("012345", 1), ("021345", 1), ("012354", 0.75), ("015342", 0.5), ("501234", 0.75), ("432105", 0)],
)
def test_chain_earns_its_right_steps(order, credit):
    needs = [[], [0], [0], [0, 1, 2], [0, 1, 2, 3]]  # the second and the third card are independent
    cards = [*({"place": place, "needs": causes} for place, causes in enumerate(needs)), {"because": []}]
    question = ExamQuestion(kind=ExamQuestion.CHAIN, content={"cards": cards})

    assert mark_answer(question, list(map(int, order))) == credit
