"""Turn what learners did into the items that are scored. docs/reference/grading.md states the rule.

A class has tens of thousands of rows, so only the columns that decide a score are loaded.
"""

from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from functools import lru_cache
from typing import Any, NamedTuple

from django.db.models import Min
from django.utils.functional import Promise
from django.utils.translation import gettext_lazy as _

from courses import catalogue
from courses.catalogue.explain_block import Explain
from courses.catalogue.lesson import Lesson, Part
from courses.catalogue.point import Point
from courses.catalogue.questions import Quiz
from courses.models import ChainAttempt, ExerciseAttempt, LessonProgress, Prediction, QuizAnswer, TaskPass

QUESTION_WEIGHT, TASK_WEIGHT = 1, 2
CREDIT_AFTER_SOLUTION = 0.5

PREDICTION, TASK, DESIGN, TOUR = _("Prediction"), _("Task"), _("Design"), _("Guided tour")
NOT_DONE, DONE, SOLVED, WITH_CLASS = _("not done"), _("done"), _("solved"), _("done with the class")
FIRST_TRY, LATER_TRY = _("right at the first try"), _("wrong at the first try")
STILL_WRONG, AFTER_SOLUTION = _("wrong, and not corrected yet"), _("solved after seeing a solution")
REMOVED_QUESTION = _("A question of an earlier version of the lesson")
NO_LONGER_ASKED = _("no longer asked; left out when the lesson is finished")
MADE = _("made; it counts for participation, right or wrong")
GRADED_PREDICTION = _("Prediction, by the earlier rule")


class Item(NamedTuple):
    """One thing to do. `at` is when it was done. `weight` is its part in correctness. `gains` are the shares
    of that weight that the learner earned, each with its time.
    """

    title: str | Promise
    result: str | Promise
    weight: int
    at: datetime | None = None
    gains: tuple[tuple[datetime, float], ...] = ()

    @property
    def is_done(self) -> bool:
        return self.at is not None

    @property
    def is_question(self) -> bool:
        """Only the titles of questions come from the lesson."""
        return isinstance(self.title, str)

    @property
    def credit(self) -> float | None:
        """From 0 to 1; None if the item counts only for participation."""
        return sum(gain for _at, gain in self.gains) if self.weight else None

    @property
    def earned(self) -> float:
        return self.weight * (self.credit or 0)


class Answer(NamedTuple):
    """`at` is when the question was settled; None while the learner still tries."""

    at: datetime | None
    tries: int


@dataclass(slots=True)
class LessonWork:
    """What one learner did in one lesson. `steps` are those that it had when the learner began."""

    steps: Sequence[str] | None = None
    progressed_at: datetime | None = None
    finished_at: datetime | None = None
    blocks: dict[str, dict[str, Any]] = field(default_factory=dict)
    prediction: tuple[datetime, bool | None, bool] | None = None  # created_at, is_right, is_graded
    prediction_excused: bool = False
    is_skip_graded: bool = False
    passed_at: datetime | None = None
    with_class: bool = False
    quizzes: dict[str, Answer] = field(default_factory=dict)
    chain: Answer | None = None
    chain_made: datetime | None = None


def load_lesson_work(
    owners: Collection[str], lessons: Collection[str] | None
) -> dict[tuple[str, str], LessonWork]:
    """The work in these lessons or in all, by owner and number. One that was not opened has no entry."""
    work_by_key: dict[tuple[str, str], LessonWork] = defaultdict(LessonWork)

    def rows(model: Any, *names: str) -> Iterator[tuple[LessonWork, Any]]:
        queryset = model.objects.filter(learner__in=owners)
        if lessons is not None:
            queryset = queryset.filter(lesson__in=lessons)
        return ((work_by_key[row[:2]], row[2:]) for row in queryset.values_list("learner", "lesson", *names))

    columns = "progressed_at", "finished_at", "blocks", "scored_steps", "prediction_excused", "is_skip_graded"
    for work, row in rows(LessonProgress, *columns):
        work.progressed_at, work.finished_at, work.blocks, work.steps = row[:4]
        work.prediction_excused, work.is_skip_graded = row[4:]
    for work, row in rows(Prediction, "created_at", "is_right", "is_graded"):
        work.prediction = row
    for work, (passed_at, with_class) in rows(TaskPass, "passed_at", "with_class"):
        if work.passed_at is None or passed_at < work.passed_at:
            work.passed_at, work.with_class = passed_at, with_class
    for work, (quiz, at, is_right, tries) in rows(QuizAnswer, "quiz", "answered_at", "is_right", "tries"):
        work.quizzes[quiz] = Answer(at if is_right else None, tries)
    for work, (at, tries, created_at) in rows(ChainAttempt, "finished_at", "tries", "created_at"):
        work.chain_made = created_at
        work.chain = Answer(at, tries)
    for (_owner, number), work in work_by_key.items():
        if not work.steps and (earlier := catalogue.current().find_earlier(number)):
            work.steps = earlier.steps
    return dict(work_by_key)


def lesson_items(lesson: Lesson | None, work: LessonWork, *, grades_predictions: bool) -> tuple[Item, ...]:
    """The items of the steps with which the learner began, and of newer ones that the learner did. So an edit
    of the lesson changes no score. `lesson` is None if it was merged into another one.
    """
    parts, asked = find_steps(lesson) if lesson else ({}, [])
    steps = work.steps or asked
    # Who answers the quizzes before the cluster opens can finish without the cards.
    had_cards = work.chain_made and work.finished_at and work.chain_made <= work.finished_at
    kept_if_open = ("predict", "cards") if had_cards and "cards" in asked else ("predict",)
    items = []
    for step in dict.fromkeys([*steps, *asked]):
        item = _step_item(step, parts, work, grades_predictions=grades_predictions)
        if item is None:
            continue
        if item.at:
            items.append(item)
        elif step in steps and (not work.finished_at or step in kept_if_open):
            items.append(item if step in (*asked, "predict") else item._replace(result=NO_LONGER_ASKED))
    return tuple(items)


@lru_cache(maxsize=256)  # a gradebook asks for each of its cells
def find_steps(lesson: Lesson) -> tuple[dict[str, Part], list[str]]:
    return lesson.scored_parts, lesson.scored_steps


def _step_item(
    step: str, parts: Mapping[str, Part], work: LessonWork, *, grades_predictions: bool
) -> Item | None:
    """The item of a step, or None if the learner had no occasion to do it."""
    part = parts.get(step)
    ask = part.ask if isinstance(part, Quiz | Explain | Point) else REMOVED_QUESTION
    if step == "predict":
        return _prediction_item(work, grades_predictions=grades_predictions)
    if step == "task":
        return _task_item(work.passed_at, WITH_CLASS if work.with_class else SOLVED)
    if step == "cards":  # some histories have no chain
        return _question_item(ask, work.chain) if work.chain or not work.passed_at else None
    if step.startswith("quiz/"):
        return _question_item(ask, work.quizzes.get(step.removeprefix("quiz/")))
    return _block_item(step, ask, work.blocks.get(step, {}))


def _prediction_item(work: LessonWork, *, grades_predictions: bool) -> Item | None:
    """A prediction counts for participation. Work from the time when they were graded keeps its weight."""
    if work.prediction is None:
        if work.prediction_excused:
            return None
        if work.is_skip_graded and grades_predictions:
            return Item(GRADED_PREDICTION, NOT_DONE, QUESTION_WEIGHT)
        return Item(PREDICTION, NOT_DONE, 0)
    at, is_right, is_graded = work.prediction
    if is_graded and is_right:
        return Item(GRADED_PREDICTION, _("right"), QUESTION_WEIGHT, at, ((at, 1),))
    if is_graded and is_right is False and grades_predictions:
        return Item(GRADED_PREDICTION, _("wrong"), QUESTION_WEIGHT, at)
    return Item(PREDICTION, MADE, 0, at)


def _task_item(at: datetime | None, result: str | Promise) -> Item:
    return Item(TASK, result, TASK_WEIGHT, at, ((at, 1),)) if at else Item(TASK, NOT_DONE, TASK_WEIGHT)


def _question_item(ask: str | Promise, answer: Answer | None) -> Item:
    if answer is None or answer.at is None:
        return Item(ask, STILL_WRONG if answer and answer.tries else NOT_DONE, QUESTION_WEIGHT)
    if answer.tries > 1:
        return Item(ask, LATER_TRY, QUESTION_WEIGHT, answer.at)
    return Item(ask, FIRST_TRY, QUESTION_WEIGHT, answer.at, ((answer.at, 1),))


def _block_item(key: str, ask: str | Promise, state: dict[str, Any]) -> Item | None:
    at = datetime.fromisoformat(state["done_at"]) if "done_at" in state else None
    if key.startswith("challenge"):
        return Item(DESIGN, SOLVED if at else NOT_DONE, TASK_WEIGHT, at, tuple(_improvements(state)))
    if not key.startswith("point"):
        return Item(TOUR, DONE if at else NOT_DONE, 0, at)
    if at and "tries" not in state:  # the learner's solution led past the question
        return None
    return _question_item(ask, Answer(at, state.get("tries", 0)))


def _improvements(state: dict[str, Any]) -> Iterator[tuple[datetime, float]]:
    """What each better design added. One that misses a goal earns nothing."""
    records = [(datetime.fromisoformat(at), score) for at, score in state.get("records", ())]
    best = 0
    for at, score in records:
        if (counted := min(score, 100)) > best:
            yield at, (counted - best) / 100
            best = counted


def exercise_items(owners: Collection[str], slugs: Collection[str] | None) -> dict[tuple[str, str], Item]:
    """The work in these exercises or in all, by owner and slug. One that was not opened has no entry."""
    attempts = ExerciseAttempt.objects.filter(learner__in=owners, exam=None)
    if slugs is not None:
        attempts = attempts.filter(exercise__in=slugs)
    rows = attempts.values_list("learner", "exercise").annotate(
        Min("passed_at"), Min("solved_at"), Min("solution_seen_at")
    )
    return {
        (owner, slug): exercise_item(passed_at, solved_at, seen_at)
        for owner, slug, passed_at, solved_at, seen_at in rows
    }


def exercise_item(
    passed: datetime | None = None, solved: datetime | None = None, seen: datetime | None = None
) -> Item:
    if solved and (seen is None or solved < seen):
        return _task_item(solved, SOLVED)
    at, gains = passed or solved, ((solved, CREDIT_AFTER_SOLUTION),) if solved else ()
    return Item(TASK, AFTER_SOLUTION if at else NOT_DONE, TASK_WEIGHT, at, gains)
