"""Item analysis: how a class did on each question, and on each part of a task."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, field
from datetime import datetime
from functools import cached_property
from math import sqrt
from statistics import StatisticsError, correlation, median
from typing import Literal, NamedTuple

from django.db.models import Count, Q, QuerySet
from django.utils.translation import gettext as _

from courses import formats
from courses.catalogue.challenges import Challenge
from courses.catalogue.explain_block import Explain
from courses.catalogue.lesson import CAUSE_QUIZ, Lesson, Task
from courses.catalogue.point import Point
from courses.catalogue.questions import Choice, Predict, Question, Quiz
from courses.learning import tries
from courses.learning.reports import describe_prediction
from courses.models import Membership, Prediction, QuizAnswer, Try

CORRELATION_LEARNERS_MIN = 20
WEAK_PERCENT = 50
WRONG_ANSWERS_SHOWN = 6
Z = 1.96  # for a confidence of 95 %


class TryRow(NamedTuple):
    """A row of Try. A class has too many of them for model instances."""

    learner: str
    subject: str
    question: str
    is_right: bool
    is_review: bool
    answer: str
    misconception: str
    seconds: int | None
    created_at: datetime


class Tally(NamedTuple):
    """Of `answered` questions, so many were `right` at the first try."""

    right: int = 0
    answered: int = 0

    @property
    def percent(self) -> int | None:
        return round(100 * self.right / self.answered) if self.answered else None

    @property
    def is_weak(self) -> bool:
        return self.percent is not None and self.percent < WEAK_PERCENT


class WrongAnswer(NamedTuple):
    text: str
    misconception: str
    learners: int


@dataclass
class Item:
    """A question or a part of a task, with the tries of a class.

    - `is_exploratory`: it is made to go wrong at first, as a prediction is
    - `is_guided`: the learner only follows an instruction
    - `is_askable`: it can be asked in class, without a cluster
    - `previous`: the part before it
    - `first`: the first try of each learner
    """

    key: str
    kind: str
    ask: str
    choices: tuple[Choice, ...] = ()
    is_exploratory: bool = False
    is_guided: bool = False
    is_askable: bool = False
    previous: "Item | None" = None
    predicted: Question | None = None
    wrong_label: str = ""
    first: dict[str, TryRow] = field(default_factory=dict)
    solved: set[str] = field(default_factory=set)
    correlation: float | None = None

    def add(self, tried: TryRow) -> None:
        self.first.setdefault(tried.learner, tried)
        if tried.is_right:
            self.solved.add(tried.learner)

    @property
    def anchor(self) -> str:
        return self.key.replace("/", "-")

    @property
    def answered(self) -> int:
        return len(self.first)

    @cached_property
    def right(self) -> int:
        """How many were right at the first try."""
        return sum(tried.is_right for tried in self.first.values())

    @property
    def unsolved(self) -> int:
        """How many have reached it, and are not past it."""
        return len({*self.first, *(self.previous.solved if self.previous else ())} - self.solved)

    @property
    def tally(self) -> Tally:
        return Tally(self.right, self.answered)

    @property
    def is_weak(self) -> bool:
        return not self.is_exploratory and self.tally.is_weak

    @property
    def is_misleading(self) -> bool:
        """Whether the correlation is further below zero than chance explains."""
        return self.correlation is not None and self.correlation < -Z / sqrt(self.answered)

    @property
    def time(self) -> str:
        return median_time(tried.seconds for tried in self.first.values())

    @property
    def right_answer(self) -> str:
        if self.predicted and self.predicted.kind == "number":
            return _("About %(number)s") % {
                "number": describe_prediction(self.predicted, self.predicted.nominal)
            }
        return next((choice.text for choice in self.choices if choice.is_right), "")

    @cached_property
    def wrong_answers(self) -> list[WrongAnswer]:
        """The wrong first tries, the most frequent first, and the choices that nobody took."""
        wrong = [tried for tried in self.first.values() if not tried.is_right]
        if self.predicted and self.predicted.kind == "number":
            answers = list(_group_wrong_numbers(self.predicted, wrong))
        else:
            counts = Counter(
                {(choice.text, choice.misconception): 0 for choice in self.choices if not choice.is_right}
            )
            counts.update((tried.answer, tried.misconception) for tried in wrong)
            answers = [
                WrongAnswer(describe_prediction(self.predicted, text) if self.predicted else text, tag, count)
                for (text, tag), count in counts.items()
            ]
        answers.sort(key=lambda answer: (-answer.learners, answer.text))
        rest = sum(answer.learners for answer in answers[WRONG_ANSWERS_SHOWN:])
        return answers[:WRONG_ANSWERS_SHOWN] + [WrongAnswer(_("Other answers"), "", rest)] * bool(rest)


def _group_wrong_numbers(question: Question, wrong: Iterable[TryRow]) -> Iterator[WrongAnswer]:
    """Group wrong numbers by their misconception, and by whether they are too low or too high."""
    groups: dict[tuple[str, bool], list[int]] = defaultdict(list)
    for tried in wrong:
        groups[tried.misconception, int(tried.answer) > question.nominal].append(int(tried.answer))
    for (tag, _is_high), numbers in groups.items():
        span = "–".join(map(str, sorted({min(numbers), max(numbers)})))
        yield WrongAnswer(describe_prediction(question, span), tag, len(numbers))


def load_tries(rows: QuerySet[Try]) -> list[TryRow]:
    """Load tries, the oldest first."""
    return list(map(TryRow._make, rows.order_by("created_at", "pk").values_list(*TryRow._fields)))


def tally_quizzes(members: QuerySet[Membership], *, by: Literal["lesson", "learner"]) -> dict[str, Tally]:
    """Count the answers of these members to quizzes, by the number of the lesson or the id of the learner."""
    answers = QuizAnswer.objects.filter(learner__in=members.values("learner")).values_list(by)
    rows = answers.annotate(right=Count("tries", filter=Q(is_right=True, tries=1)), answered=Count("tries"))
    return {key: Tally(right, answered) for key, right, answered in rows}


def tally_lessons(members: QuerySet[Membership]) -> dict[str, Tally]:
    """Count the predictions and the answers to quizzes of these members, by the number of the lesson."""
    tallies = tally_quizzes(members, by="lesson")
    predictions = Prediction.objects.filter(learner__in=members.values("learner")).values_list("lesson")
    rows = predictions.annotate(right=Count("lesson", filter=Q(is_right=True)), decided=Count("is_right"))
    for number, right, decided in rows:
        tallies[number] = add_tallies([tallies.get(number, Tally()), Tally(right, decided)])
    return tallies


def add_tallies(tallies: Iterable[Tally]) -> Tally:
    return Tally(*map(sum, zip(Tally(), *tallies, strict=True)))


def items_in(lesson: Lesson) -> Iterator[Item]:
    """What can be right or wrong in a lesson, in its order."""
    for part in lesson.parts:
        if isinstance(part, Predict):
            yield _prediction_item(part.question)
        elif isinstance(part, Task) and part.variant:
            yield exercise_item()
        elif isinstance(part, Task):
            yield from _part_items(part)
        elif isinstance(part, Explain):
            yield Item(tries.CARDS, _("Chain of causes"), part.ask, wrong_label=_("misplaced the card:"))
        elif isinstance(part, Quiz):
            yield Item(
                tries.quiz_key(part),
                _("Quiz"),
                part.ask,
                part.choices,
                is_askable=part.name != CAUSE_QUIZ,
            )
        elif isinstance(part, Point):
            yield Item(part.key, _("Find it in the picture"), part.ask)
        elif isinstance(part, Challenge):
            ask = _("Does the design pass its test?")
            yield Item(part.key, _("Design"), ask, is_exploratory=True, wrong_label=_("did not meet:"))


def _part_items(task: Task) -> Iterator[Item]:
    item = None
    for index, part in enumerate(task.parts):
        kind = _("Task, part %(number)d") % {"number": index + 1}
        item = Item(tries.part_key(index), kind, part.say, wrong_label=_("were told:"), previous=item)
        item.is_guided = not (part.judged.is_round or part.choices)
        yield item


def exercise_item() -> Item:
    return Item(
        tries.part_key(0), _("Exercise"), _("Does the work pass its check?"), wrong_label=_("did not meet:")
    )


def _prediction_item(question: Question) -> Item:
    key = tries.prediction_key(question.kind)
    return Item(
        key,
        _("Prediction"),
        question.ask,
        question.choices,
        is_exploratory=True,
        is_askable=bool(question.choices),
        predicted=question,
    )


def median_time(seconds: Iterable[int | None]) -> str:
    known = [value for value in seconds if value is not None]
    if not known:
        return ""
    median_seconds = median(known)
    return (
        _("%(count)d s") % {"count": median_seconds}
        if median_seconds < 2 * formats.MINUTE
        else formats.format_duration(median_seconds)
    )


def correlate(item: Item, totals: Mapping[str, Tally]) -> float | None:
    """The point-biserial correlation of an item with the share right in all other quizzes.

    `totals` are the quizzes of each learner. Returns None for too few learners, or if all did equally well.
    """
    own_count = int(item.key.startswith("quiz/"))
    outcomes, rest_scores = [], []
    for owner, tried in item.first.items():
        right, answered = totals.get(owner, Tally())
        if answered > own_count:
            outcomes.append(float(tried.is_right))
            rest_scores.append((right - own_count * tried.is_right) / (answered - own_count))
    if len(outcomes) < CORRELATION_LEARNERS_MIN:
        return None
    try:
        return correlation(outcomes, rest_scores)
    except StatisticsError:
        return None
