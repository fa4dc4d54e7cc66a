"""Count the answers of a class to the prediction or to a quiz of a lesson. A tally contains no names."""

from collections import Counter
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from statistics import median
from typing import Any

from django.db.models import QuerySet

from courses.catalogue import shapes
from courses.catalogue.lesson import Lesson
from courses.catalogue.questions import Question, Quiz
from courses.classroom.predictions.distribution import Bar, Distribution, bar_chart, histogram
from courses.formats import tenths
from courses.learning import progress
from courses.models import Membership, Prediction, QuizAnswer

Measured = Mapping[str, Mapping[str, Any]]
"""The results in one cluster, by kind of question. Each has its "value"."""


@dataclass(frozen=True, slots=True)
class Tally:
    """One question with the answers of a class.

    `judged` counts the answers that have a result, and `right` those that agree with it. `truth` is the
    result in words, or "". `misconceptions` are (tag, count), the most frequent first.
    """

    question: Question | Quiz
    distribution: Distribution
    judged: int
    right: int
    truth: str
    misconceptions: list[tuple[str, int]]


def tally_prediction(
    lesson: Lesson, members: QuerySet[Membership], *, measured: Measured | None = None
) -> list[Tally]:
    """Return the tally of the lesson's prediction, if it has one. Each answer is compared with the learner's
    own cluster, or with `measured` if that is given; {} leaves the results out."""
    if lesson.predict is None:
        return []
    rows = Prediction.objects.filter(lesson=lesson.number, learner__in=members.values("learner"))
    predictions = list(rows.values("choice", "number", "shape", *(["measured"] if measured is None else [])))
    return [_tally_question(lesson.predict.question, predictions, measured)]


def _tally_question(
    question: Question, predictions: Sequence[Mapping[str, Any]], measured: Measured | None
) -> Tally:
    kind = question.kind
    answered = [row for row in predictions if row[kind] not in ("", None)]
    results = [(row[kind], row.get("measured", measured).get(kind)) for row in answered]
    judged = [(answer, result["value"]) for answer, result in results if result]
    grades = [progress.grade(question, answer, value) for answer, value in judged]
    if measured is None:
        values = [value for _answer, value in judged]
    else:
        values = [measured[kind]["value"]] if kind in measured else []
    builders: dict[str, Callable[[Question, Any, Any], tuple[Distribution, str]]] = {
        "number": _chart_numbers,
        "shape": _chart_shapes,
        "choice": _chart_choices,
    }
    distribution, truth = builders[kind](question, [row[kind] for row in answered], values)
    right = sum(is_right for is_right, _tag in grades)
    misconceptions = Counter(tag for _is_right, tag in grades if tag).most_common()
    return Tally(question, distribution, len(judged), right, truth, misconceptions)


def tally_quiz(lesson: Lesson, quiz: Quiz, members: QuerySet[Membership]) -> Tally:
    """The latest answers to a quiz, with the right one marked."""
    rows = QuizAnswer.objects.filter(
        lesson=lesson.number, quiz=quiz.name, learner__in=members.values("learner")
    )
    counts = Counter(rows.values_list("choice", flat=True))
    chart = bar_chart(Bar(choice.text, counts[choice.text], choice.is_right) for choice in quiz.choices)
    right = next(bar for bar in chart.bars if bar.is_true)
    return Tally(quiz, chart, chart.whole, right.count, right.message, [])


def _chart_numbers(question: Question, answers: list[int], values: list[float]) -> tuple[Distribution, str]:
    true_value = median(values) if values else None
    chart = histogram(
        answers,
        smallest=question.smallest,
        largest=question.largest,
        true=true_value,
        within_percent=question.within_percent,
    )
    return chart, "" if true_value is None else f"{tenths(true_value)} {question.unit}".strip()


def _chart_choices(question: Question, answers: list[str], values: list[bool]) -> tuple[Distribution, str]:
    """Bars in the lesson's order. The right answer is marked if most clusters confirm it."""
    is_confirmed = bool(values) and sum(values) * 2 > len(values)
    counts = Counter(answers)
    bars = [
        Bar(choice.text, counts[choice.text], is_true=choice.is_right and is_confirmed)
        for choice in question.choices
    ]
    truth = next((choice.text for choice in question.choices if choice.is_right), "") if is_confirmed else ""
    return bar_chart(bars), truth


def _chart_shapes(question: Question, answers: list[str], values: list[str]) -> tuple[Distribution, str]:
    """Bars of the predicted and the measured shapes. Clusters of a class may differ."""
    picked, measured = Counter(answers), Counter(values)
    bars = [
        Bar(
            shapes.name_of(shape),
            picked[shape],
            is_true=bool(measured[shape]),
            was=measured[shape] if len(values) > 1 else None,
        )
        for shape in sorted({*picked, *measured}, key=lambda shape: (-picked[shape], -measured[shape], shape))
    ]
    truth = ", ".join(shapes.name_of(shape) for shape, _count in measured.most_common(2))
    return bar_chart(bars), truth
