"""The score of each learner in each assignment. docs/reference/grading.md states the rule.

Scores are not stored. The gradebook, its exports, the Overview and the LMS all derive them here from the
summaries of work, with a number of queries that does not depend on the size of the class.
"""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime
from decimal import ROUND_HALF_UP, Decimal
from functools import partial
from math import inf
from typing import Any

import orjson
from django.utils import timezone

from courses import catalogue
from courses.exams.results import Result, results_of
from courses.gradebook import items, summaries
from courses.gradebook.items import Item, LessonWork
from courses.gradebook.summaries import Evidence, Summary, Work
from courses.models import Assignment, ClassExam, Classroom, Membership, ScoreChange
from courses.term.assignments import of_class
from courses.term.dates import Dates, effective, extensions_of, group_dates_of

HUNDREDTH, NO_POINTS = Decimal("0.01"), Decimal("0.00")
_make_work = partial(tuple.__new__, Work)  # like `Work._make`, in half the time


@dataclass(frozen=True, slots=True)
class Terms:
    """An assignment as it is set for a learner. Most learners share theirs.

    - `subject`: the key of its work in a summary, or "" for an exam
    - `merged_lesson`: the assigned lesson if it is now part of `subject`, or ""
    - `no_work`: the work of somebody who has not begun
    - `due`: the POSIX timestamp of the deadline, or infinity; `is_due` says whether it has passed
    - `known_points`: the points of punctual work by its first five fields, which take few different values
    """

    assignment: Assignment
    dates: Dates
    subject: str
    merged_lesson: str
    no_work: Work
    due: float
    is_due: bool
    is_released: bool
    grades_predictions: bool
    known_points: dict[tuple[Any, ...], Decimal] = field(default_factory=dict)


@dataclass(slots=True)
class Score:
    """One learner's score in one assignment. No learner and no LMS may get it unless it `is_released`.

    - `computed`: the points after the late rule; None until something is done or the deadline has passed
    - `points`: those that count, after a `change`; None also if the learner `is_excused`
    - `items`: the calculation; it is loaded only if `scores_of` is asked for a single learner
    """

    membership: Membership
    assignment: Assignment
    terms: Terms
    work: Work
    is_overdue: bool
    computed: Decimal | None
    points: Decimal | None
    change: ScoreChange | None = None
    is_excused: bool = False
    exam: Result | None = None
    items: tuple[Item, ...] = ()

    @property
    def dates(self) -> Dates:
        return self.terms.dates

    @property
    def due_at(self) -> datetime | None:
        return self.terms.dates.due_at

    @property
    def is_released(self) -> bool:
        return self.terms.is_released

    @property
    def is_begun(self) -> bool:
        return self.work.is_begun

    @property
    def is_finished(self) -> bool:
        """Faster than `finished_at`, for a loop over a whole class."""
        return self.work.finished is not None

    @property
    def finished_at(self) -> datetime | None:
        finished = self.work.finished
        return None if finished is None else datetime.fromtimestamp(finished, UTC)

    @property
    def participation(self) -> float:
        """From 0 to 1, whenever the work was done."""
        return self.work.done / (self.work.item_count or 1)

    @property
    def correctness(self) -> float | None:
        """From 0 to 1, whenever the work was done. None if there is nothing to get right."""
        weights = _select_weights(self.work, self.terms)
        return self.work.right / weights if weights else None

    @property
    def earned(self) -> Decimal | None:
        """The points before the late rule."""
        if self.computed is None or not self.terms.subject:
            return self.computed
        return _compute_points(self.terms, self.work, self.work.done, self.work.right)

    @property
    def last_done(self) -> datetime | None:
        times = [at for at, done, _right in orjson.loads(self.work.timeline) if done]
        return datetime.fromtimestamp(max(times), UTC) if times else None

    @property
    def is_late(self) -> bool:
        if self.work.latest <= self.terms.due:
            return False
        return any(done and at > self.terms.due for at, done, _right in orjson.loads(self.work.timeline))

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
        return self.work.with_class


@dataclass(frozen=True, slots=True)
class Scores:
    """`rows` has the scores of each membership, by its id, in the order of the `assignments`."""

    classroom: Classroom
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
    """By default, the scores of all real learners in all assignments.

    Those of a single learner come from the evidence, with their `items`, and need fewer queries.
    """
    members = list(classroom.memberships.filter(is_rehearsal=False) if memberships is None else memberships)
    assigned = of_class(classroom) if assignments is None else list(assignments)
    terms = _load_terms(classroom, members, assigned)
    owners = [member.learner_id for member in members]
    subjects = {key for row in assigned for key in (_find_subject(row), row.lesson) if key}
    if len(members) == 1:
        evidence = summaries.load_evidence(owners, subjects)
        work = evidence.summarize()
    else:
        evidence, work = None, summaries.load_summaries(owners, subjects).summaries
    rows = {member.pk: _score_row(member, terms[member.pk], work[member.learner_id]) for member in members}
    scores = Scores(classroom, members, assigned, rows)
    if evidence:
        for score in scores.of_learner(members[0]):
            score.items = _list_items(score, evidence)
    _add_exams(scores)
    _apply_changes(scores)
    return scores


def _find_subject(assignment: Assignment) -> str:
    lesson = catalogue.current().find_successor(assignment.lesson) if assignment.lesson else None
    return lesson.number if lesson else assignment.exercise


def _load_terms(
    classroom: Classroom, members: Sequence[Membership], assigned: Sequence[Assignment]
) -> dict[int, list[Terms]]:
    """The terms of each assignment, by the id of the membership."""
    now, group_dates = timezone.now(), group_dates_of(classroom)
    exams = ClassExam.objects.filter(assignment__classroom=classroom)
    released = set(exams.exclude(released_at=None).values_list("assignment", flat=True))

    subjects = {row.lesson or row.exercise: _find_subject(row) for row in assigned}
    no_work = {_find_subject(row): _summarize_no_work(row) for row in assigned}

    def build_terms(assignment: Assignment, dates: Dates) -> Terms:
        subject = subjects[assignment.lesson or assignment.exercise]
        due = dates.due_at.timestamp() if dates.due_at else inf
        return Terms(
            assignment=assignment,
            dates=dates,
            subject=subject,
            merged_lesson=assignment.lesson if assignment.lesson != subject else "",
            no_work=no_work[subject],
            due=due,
            is_due=due < now.timestamp(),
            is_released=assignment.kind != Assignment.EXAM or assignment.pk in released,
            grades_predictions=classroom.grades_predictions,
        )

    dated_groups = {group for group, _assignment_id in group_dates}
    by_group = {
        group: [build_terms(row, effective(row, None, group_dates.get((group, row.pk)))) for row in assigned]
        for group in {"", *dated_groups}
    }
    terms = {member.pk: by_group.get(member.group, by_group[""]).copy() for member in members}
    groups = {member.pk: member.group for member in members}
    indexes = {assignment.pk: index for index, assignment in enumerate(assigned)}
    for (member_id, assignment_id), extension in extensions_of(classroom, members).items():
        if (index := indexes.get(assignment_id)) is not None:
            dates = effective(assigned[index], extension, group_dates.get((groups[member_id], assignment_id)))
            terms[member_id][index] = build_terms(assigned[index], dates)
    return terms


def _summarize_no_work(assignment: Assignment) -> Work:
    if assignment.lesson:
        return summaries.summarize_lesson(_find_subject(assignment), LessonWork())
    if assignment.exercise:
        return summaries.summarize_exercise(items.exercise_item(), is_begun=False)
    return Work(weights=1, lenient_weights=1)


def _score_row(member: Membership, row_terms: Sequence[Terms], summary: Summary) -> list[Score]:
    """This loop runs 83,000 times for a large class, so its common cases call nothing that they can avoid."""
    row = []
    for terms in row_terms:
        if fields := summary.get(terms.subject):
            score = _score_work(member, terms, _make_work(fields))
        else:
            points = NO_POINTS if terms.is_due else None
            score = Score(member, terms.assignment, terms, terms.no_work, terms.is_due, points, points)
        if terms.merged_lesson and (old_fields := summary.get(terms.merged_lesson)):
            score = _choose_merged_score(_score_work(member, terms, _make_work(old_fields)), score)
        row.append(score)
    return row


def _score_work(member: Membership, terms: Terms, work: Work) -> Score:
    is_overdue = terms.is_due and work.finished is None
    if not work.done and not is_overdue:
        points = None
    elif terms.is_due and work.latest > terms.due:
        points = _compute_points(terms, work, *_apply_late_rule(work, terms.dates))
    elif (points := terms.known_points.get(work[:5])) is None:
        points = terms.known_points[work[:5]] = _compute_points(terms, work, work.done, work.right)
    return Score(member, terms.assignment, terms, work, is_overdue, points, points)


def _apply_late_rule(work: Work, dates: Dates) -> tuple[float, float]:
    """What remains of `done` and `right`. The rule applies to each item, so what was done in time stays."""
    kept_done = kept_right = 0.0
    for at, done, right in orjson.loads(work.timeline):
        share = dates.share_at(datetime.fromtimestamp(at, UTC))
        kept_done += done * share
        kept_right += right * share
    return kept_done, kept_right


def _choose_merged_score(old: Score, new: Score) -> Score:
    """Choose between the work in a lesson, and that in the lesson into which it was merged. The old score
    counts, unless it is unfinished, and the new one is finished and at least as good."""
    if old.is_finished or not new.is_finished:
        return old
    if (new.computed or 0) >= (old.computed or 0):
        return replace(new, terms=replace(new.terms, merged_lesson=""))
    return replace(old, work=old.work._replace(finished=new.work.finished), is_overdue=False)


def _list_items(score: Score, evidence: Evidence) -> tuple[Item, ...]:
    owner, terms = score.membership.learner_id, score.terms
    if score.assignment.exercise:
        return (evidence.exercises.get((owner, terms.subject)) or items.exercise_item(),)
    if not score.assignment.lesson:
        return ()
    number = terms.merged_lesson if (owner, terms.merged_lesson) in evidence.lessons else terms.subject
    work = evidence.lessons.get((owner, number)) or LessonWork()
    lesson = catalogue.current().numbered(number)
    return items.lesson_items(lesson, work, grades_predictions=terms.grades_predictions)


def _add_exams(scores: Scores) -> None:
    exams = {row.pk: index for index, row in enumerate(scores.assignments) if row.kind == Assignment.EXAM}
    results = results_of([scores.assignments[index] for index in exams.values()], scores.memberships)
    for (member_id, assignment_id), result in results.items():
        score = scores.rows[member_id][exams[assignment_id]]
        weights = 0 if result.share is None else 1
        finished = result.finished_at.timestamp() if result.finished_at else None
        score.work = Work(1, 1, result.share or 0, weights, weights, is_begun=True, finished=finished)
        score.exam, score.is_overdue = result, False
        score.computed = None if result.share is None else _round(score.assignment.points * result.share)
        score.points = score.computed


def _apply_changes(scores: Scores) -> None:
    """A changed score keeps its share if the assignment is worth more or less now."""
    indexes = {assignment.pk: index for index, assignment in enumerate(scores.assignments)}
    changes = ScoreChange.objects.filter(membership__in=scores.rows, assignment__in=indexes)
    latest = {(change.membership_id, change.assignment_id): change for change in changes.order_by("pk")}
    for (member_id, assignment_id), change in latest.items():
        score = scores.rows[member_id][indexes[assignment_id]]
        if change.is_excused:
            score.change, score.points, score.is_excused, score.is_overdue = change, None, True, False
        elif change.points is not None:
            possible = score.assignment.points
            score.change = change
            score.points = _round(float(change.points) * possible / (change.possible or possible or 1))


def _select_weights(work: Work, terms: Terms) -> int:
    return work.weights if terms.grades_predictions else work.lenient_weights


def _compute_points(terms: Terms, work: Work, done: float, right: float) -> Decimal:
    weights, possible = _select_weights(work, terms), terms.assignment.points
    participation = done / (work.item_count or 1)
    if not weights:
        return _round(possible * participation)
    part = possible * terms.assignment.participation_percent / 100
    return _round(part * participation + (possible - part) * (right / weights))


def _round(points: float) -> Decimal:
    return Decimal(f"{points:.6f}").quantize(HUNDREDTH, ROUND_HALF_UP)
