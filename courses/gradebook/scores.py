"""The score of each learner in each assignment. docs/reference/grading.md states the rule.

Scores are not stored. The gradebook, its exports, Insights and the LMS all derive them here, with a number of
queries that does not depend on the size of the class.
"""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from decimal import ROUND_HALF_UP, Decimal

from django.utils import timezone

from courses import catalogue
from courses.catalogue.lesson import Lesson
from courses.exams.results import Result, results_of
from courses.gradebook import items
from courses.gradebook.items import Item, LessonWork
from courses.models import Assignment, ClassExam, Classroom, Membership, ScoreChange
from courses.term.assignments import of_class
from courses.term.dates import Dates, effective, extensions_of

HUNDREDTH = Decimal("0.01")
Kept = Callable[[datetime], float]  # the share of its points that work of this time keeps


@dataclass(slots=True)
class Score:
    """`participation` and `correctness` are from 0 to 1, whenever the work was done. `correctness` is None if
    there is nothing to get right. `earned` are the points before the late rule, `computed` those after it;
    None until something is done or the deadline has passed.

    No learner and no LMS may get a score unless it `is_released`.
    """

    membership: Membership
    assignment: Assignment
    dates: Dates
    change: ScoreChange | None
    items: tuple[Item, ...] = ()
    is_begun: bool = False
    finished_at: datetime | None = None
    participation: float = 0
    correctness: float | None = None
    earned: Decimal | None = None
    computed: Decimal | None = None
    is_overdue: bool = False
    is_released: bool = True
    exam: Result | None = None

    @property
    def points(self) -> Decimal | None:
        """A changed score keeps its share if the assignment is worth more or less now."""
        if self.change is None or self.change.points is None:
            return self.computed
        possible = self.assignment.points
        return _rounded(float(self.change.points) * possible / (self.change.possible or possible or 1))

    @property
    def due_at(self) -> datetime | None:
        return self.dates.due_at

    @property
    def last_done(self) -> datetime | None:
        return max((item.at for item in self.items if item.at), default=None)

    @property
    def is_late(self) -> bool:
        due = self.due_at
        return due is not None and any(item.at and item.at > due for item in self.items)

    @property
    def late_deduction(self) -> Decimal:
        return (self.earned or Decimal()) - (self.computed or Decimal())

    @property
    def participation_part(self) -> Decimal:
        """How many of the assignment's points are for participation."""
        percent = 100 if self.correctness is None else self.assignment.participation_percent
        return Decimal(self.assignment.points * percent) / 100

    @property
    def correctness_part(self) -> Decimal:
        return self.assignment.points - self.participation_part

    @property
    def with_class(self) -> bool:
        return any(item.result is items.WITH_CLASS for item in self.items)


@dataclass(frozen=True, slots=True)
class Scores:
    """`rows` has the scores of each membership, by its id, in the order of the `assignments`."""

    memberships: list[Membership]
    assignments: list[Assignment]
    rows: dict[int, list[Score]]

    def of(self, membership: Membership, assignment: Assignment) -> Score:
        return self.rows[membership.pk][self.assignments.index(assignment)]

    def of_learner(self, membership: Membership) -> list[Score]:
        return self.rows[membership.pk]

    def of_assignment(self, assignment: Assignment) -> list[Score]:
        index = self.assignments.index(assignment)
        return [row[index] for row in self.rows.values()]


def is_released(assignment: Assignment) -> bool:
    """Whether learners may know their results at this moment."""
    released = ClassExam.objects.filter(assignment=assignment).exclude(released_at=None)
    return assignment.kind != Assignment.EXAM or released.exists()


def scores_of(
    classroom: Classroom,
    memberships: Iterable[Membership] | None = None,
    assignments: Iterable[Assignment] | None = None,
) -> Scores:
    """By default, the scores of all real learners in all assignments."""
    members = list(classroom.memberships.filter(is_rehearsal=False) if memberships is None else memberships)
    assigned = of_class(classroom) if assignments is None else list(assignments)
    owners, now = [each.learner_id for each in members], timezone.now()
    lessons = {
        each.lesson: catalogue.current().find_successor(each.lesson) for each in assigned if each.lesson
    }
    work = items.load_lesson_work(owners, {*lessons, *(each.number for each in lessons.values() if each)})
    exercises = items.exercise_items(owners, [each.exercise for each in assigned if each.exercise])
    exams = [each for each in assigned if each.kind == Assignment.EXAM]
    results = results_of(exams, members)
    released = set(
        ClassExam.objects.filter(assignment__in=exams)
        .exclude(released_at=None)
        .values_list("assignment", flat=True)
    )
    extensions = extensions_of(classroom)
    changes = {
        (each.membership_id, each.assignment_id): None if each.points is None else each
        for each in ScoreChange.objects.filter(membership__in=members).order_by("pk")
    }

    def score_lesson(score: Score, lesson: Lesson | None, done: LessonWork) -> None:
        score.is_begun, score.finished_at = done.progressed_at is not None, done.finished_at
        _score_items(
            score, items.lesson_items(lesson, done, grades_predictions=classroom.grades_predictions), now
        )

    def score_of(member: Membership, assignment: Assignment) -> Score:
        key = member.pk, assignment.pk
        score = Score(member, assignment, effective(assignment, extensions.get(key)), changes.get(key))
        if lesson := lessons.get(assignment.lesson):
            score_lesson(score, lesson, work.get((member.learner_id, lesson.number)) or LessonWork())
            if lesson.number != assignment.lesson and (
                old := work.get((member.learner_id, assignment.lesson))
            ):
                old_score = Score(member, assignment, score.dates, score.change)
                score_lesson(old_score, None, old)
                return _choose_merged_score(old_score, score)
        elif assignment.exercise:
            item = exercises.get((member.learner_id, assignment.exercise))
            score.is_begun, score.finished_at = item is not None, item.at if item else None
            _score_items(score, (item or items.exercise_item(),), now)
        elif assignment.kind == Assignment.EXAM:
            score.is_released = assignment.pk in released
            _score_exam(score, results.get(key), now)
        return score

    return Scores(members, assigned, {each.pk: [score_of(each, one) for one in assigned] for each in members})


def _choose_merged_score(old: Score, new: Score) -> Score:
    """Choose between the work in a lesson, and that in the lesson into which it was merged. The old score
    counts, unless it is unfinished, and the new one is finished and at least as good."""
    if old.finished_at or not new.finished_at:
        return old
    if (new.computed or 0) >= (old.computed or 0):
        return new
    return replace(old, finished_at=new.finished_at, is_overdue=False)


def _score_items(score: Score, found: tuple[Item, ...], now: datetime) -> None:
    score.items = found
    score.is_overdue = score.finished_at is None and score.due_at is not None and score.due_at < now
    score.participation, score.correctness = _shares(found, lambda at: 1)
    if score.participation or score.is_overdue:
        score.earned = score.computed = _points(score, score.participation, score.correctness)
        if score.dates.share_at(now) < 1:
            score.computed = _points(score, *_shares(found, score.dates.share_at))


def _score_exam(score: Score, result: Result | None, now: datetime) -> None:
    if result is None:
        score.is_overdue = score.due_at is not None and score.due_at < now
        score.correctness = 0
    else:
        score.exam, score.is_begun, score.participation = result, True, 1
        score.finished_at, score.correctness = result.finished_at, result.share
    if score.correctness is not None and (result or score.is_overdue):
        score.earned = score.computed = _rounded(score.assignment.points * score.correctness)


def _shares(found: Sequence[Item], kept: Kept) -> tuple[float, float | None]:
    """Participation and correctness. The late rule applies to each item, so what was done in time stays."""
    weights = sum(item.weight for item in found)
    done = sum(kept(item.at) for item in found if item.at)
    right = sum(item.weight * gain * kept(at) for item in found for at, gain in item.gains)
    return done / (len(found) or 1), right / weights if weights else None


def _points(score: Score, participation: float, correctness: float | None) -> Decimal:
    part = float(score.participation_part)
    return _rounded(part * participation + (score.assignment.points - part) * (correctness or 0))


def _rounded(points: float) -> Decimal:
    return Decimal(f"{points:.6f}").quantize(HUNDREDTH, ROUND_HALF_UP)
