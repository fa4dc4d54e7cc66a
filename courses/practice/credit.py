"""The credit, from 0 to 1, that a task or an answer earns in an exam. See docs/reference/grading.md."""

from collections.abc import Sequence
from itertools import pairwise
from typing import Any

from courses.catalogue.questions import Question
from courses.learning.chain_cards import Card, first_mistake, solution
from courses.learning.progress import grade
from courses.models import ExamQuestion
from k8sarch.sandbox.checks.exercises import Assessment, Requirement


def mark_task(
    checks: Sequence[Requirement], assessment: Assessment, idle_outcomes: Sequence[Sequence[bool]]
) -> float:
    """Return the share of the missing requirements that the learner has met, less those that they broke.

    `idle_outcomes` has the outcomes of the checks in clusters that nobody touched. Harm earns 0.
    """
    if assessment.is_passed:
        return 1.0
    if not idle_outcomes or any(len(run) != len(checks) for run in (assessment.outcomes, *idle_outcomes)):
        return 0.0
    is_complete = all(is_met for _say, is_met in assessment.results)
    missing, gained, broken = [], [], []
    for check, is_met, *when_idle in zip(checks, assessment.outcomes, *idle_outcomes, strict=True):
        if check.is_harm:
            # A probe for harm that fails in the untouched cluster tells nothing until that is repaired.
            if not is_met and (is_complete or all(when_idle)):
                return 0.0
        elif not any(when_idle):
            missing.append(check)
            if is_met:
                gained.append(check)
        elif not is_met:
            broken.append(check)
    if all(map(_asks_for_absence, gained)):  # deleting things would meet these
        return 0.0
    return max(0, len(gained) - len(broken)) / len(missing)


def _asks_for_absence(check: Requirement) -> bool:
    return check.is_negated or bool(check.lacks and not check.prints)


def mark_answer(question: ExamQuestion, value: Any) -> float:
    """Return the credit for the `value` of an ExamAnswer, with partial credit."""
    if value is None:
        return 0.0
    content = question.content
    match question.kind:
        case ExamQuestion.CHOICE:
            return float({"text": value, "is_right": True} in content["choices"])
        case ExamQuestion.NUMBER:
            return _mark_number(Question.model_validate(content), value)
        case ExamQuestion.SHAPE:
            return float(value in content["right"])
        case _:
            return _mark_chain(content["cards"], value)


def _mark_number(scale: Question, number: int) -> float:
    """A number that a lesson would accept earns 1, and one that is up to twice as far off earns half."""
    is_right, _misconception = grade(scale, number, scale.nominal)
    if is_right:
        return 1.0
    lenient = scale.replace(within_percent=2 * scale.within_percent)
    is_close, _misconception = grade(lenient, number, scale.nominal)
    return 0.5 if is_close else 0.0


def _mark_chain(cards: Sequence[Card], order: Sequence[int]) -> float:
    """An order that a lesson would accept earns 1. Another earns the share of the chain's steps that it has:
    a card directly followed by the next one of the chain."""
    if first_mistake(cards, order) is None:
        return 1.0
    length = len(solution(cards))
    places = [cards[index].get("place") for index in order[:length]]
    steps = set(pairwise(range(length)))
    return len(steps.intersection(pairwise(places))) / len(steps)
