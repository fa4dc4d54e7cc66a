"""The score of each learner in each assignment. docs/reference/grading.md states the rule.

Scores are not stored. The gradebook, its exports, the Overview and the LMS all derive them here from the
summaries of work, with a number of queries that does not depend on the size of the class.
"""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime
from decimal import ROUND_HALF_UP, Decimal
from functools import cache

from django.utils import timezone

from courses import catalogue
from courses.exams.results import Result, results_of
from courses.gradebook import items, summaries
from courses.gradebook.items import Item, LessonWork
from courses.gradebook.summaries import (
    Evidence,
    Summary,
    Times,
    Work,
    decode_times,
    decode_work,
    encode_entry,
)
from courses.models import Assignment, ClassExam, Classroom, Membership, ScoreChange
from courses.term.assignments import of_class
from courses.term.dates import Dates, effective, extensions_of, group_dates_of

HUNDREDTH = Decimal("0.01")
END_OF_TIME = 9_999_999_999  # the timestamp of a missing deadline


@dataclass(frozen=True, slots=True)
class Terms:
    """An assignment as it is set for a learner. Most learners share theirs.

    - `subject`: the key of its work in a summary, or "" for an exam
    - `merged_lesson`: the assigned lesson if it is now part of `subject`, or ""
    - `blank_entry`: the entry of somebody who has not begun
    - `due`: the POSIX timestamp of the deadline; `is_due` says whether it has passed
    - `late_from`: an entry that sorts before this text has no late work
    - `outcomes`: (work, is_overdue, points) of punctual work by its text, filled while scoring
    """

    assignment: Assignment
    dates: Dates
    subject: str
    merged_lesson: str
    blank_entry: str
    due: float
    is_due: bool
    late_from: str
    is_released: bool
    grades_predictions: bool
    outcomes: dict[str, tuple[Work, bool, Decimal | None]] = field(default_factory=dict)


@dataclass(slots=True)
class Score:
    """One learner's score in one assignment. No learner and no LMS may get it unless it `is_released`.

    - `entry`: its entry in the learner's summary
    - `computed`: the points after the late rule; None until something is done or the deadline has passed
    - `points`: those that count, after a `change`; None also if the learner `is_excused`
    - `items`: the calculation; it is loaded only if `scores_of` is asked for a single learner
    """

    membership: Membership
    assignment: Assignment
    terms: Terms
    work: Work
    entry: str
    is_overdue: bool
    computed: Decimal | None
    points: Decimal | None
    is_late: bool = False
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
        return self.work.is_finished

    @property
    def finished_at(self) -> datetime | None:
        finished = decode_times(self.entry).finished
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
        times = [at for at, done, _right in decode_times(self.entry).timeline if done]
        return datetime.fromtimestamp(max(times), UTC) if times else None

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
    blank_entries = {_find_subject(row): _summarize_no_work(row) for row in assigned}

    @cache  # groups with equal dates then share their outcomes
    def build_terms(index: int, dates: Dates) -> Terms:
        assignment = assigned[index]
        subject = subjects[assignment.lesson or assignment.exercise]
        due = dates.due_at.timestamp() if dates.due_at else END_OF_TIME
        return Terms(
            assignment=assignment,
            dates=dates,
            subject=subject,
            merged_lesson=assignment.lesson if assignment.lesson != subject else "",
            blank_entry=blank_entries[subject],
            due=due,
            is_due=due < now.timestamp(),
            late_from=f"{int(due):010}",
            is_released=assignment.kind != Assignment.EXAM or assignment.pk in released,
            grades_predictions=classroom.grades_predictions,
        )

    dated_groups = {group for group, _assignment_id in group_dates}
    by_group = {
        group: [
            build_terms(index, effective(row, None, group_dates.get((group, row.pk))))
            for index, row in enumerate(assigned)
        ]
        for group in {"", *dated_groups}
    }
    terms = {member.pk: by_group.get(member.group, by_group[""]).copy() for member in members}
    groups = {member.pk: member.group for member in members}
    indexes = {assignment.pk: index for index, assignment in enumerate(assigned)}
    for (member_id, assignment_id), extension in extensions_of(classroom, members).items():
        if (index := indexes.get(assignment_id)) is not None:
            dates = effective(assigned[index], extension, group_dates.get((groups[member_id], assignment_id)))
            terms[member_id][index] = build_terms(index, dates)
    return terms


def _summarize_no_work(assignment: Assignment) -> str:
    if assignment.lesson:
        return summaries.summarize_lesson(_find_subject(assignment), LessonWork())
    if assignment.exercise:
        return summaries.summarize_exercise(items.exercise_item(), is_begun=False)
    return encode_entry(Work(weights=1, lenient_weights=1), Times())


def _score_row(member: Membership, row_terms: Sequence[Terms], summary: Summary) -> list[Score]:
    """The loop runs 83,000 times for a large class, so its common case decodes and computes nothing."""
    row = []
    for terms in row_terms:
        entry = summary.get(terms.subject, terms.blank_entry)
        work_text = entry.rpartition("|")[2]
        outcome = terms.outcomes.get(work_text)
        if outcome is None:
            outcome = terms.outcomes[work_text] = _compute_outcome(terms, decode_work(entry))
        work, is_overdue, points = outcome
        score = Score(member, terms.assignment, terms, work, entry, is_overdue, points, points)
        if entry >= terms.late_from:
            _apply_late_rule(score)
        if terms.merged_lesson and terms.merged_lesson in summary:
            old_terms = replace(terms, subject=terms.merged_lesson, merged_lesson="")
            score = _choose_merged_score(_score_row(member, [old_terms], summary)[0], score)
        row.append(score)
    return row


def _compute_outcome(terms: Terms, work: Work) -> tuple[Work, bool, Decimal | None]:
    is_overdue = terms.is_due and not work.is_finished
    points = _compute_points(terms, work, work.done, work.right) if work.done or is_overdue else None
    return work, is_overdue, points


def _apply_late_rule(score: Score) -> None:
    """The rule applies to each item, so what was done in time stays."""
    terms, kept_done, kept_right = score.terms, 0.0, 0.0
    for at, done, right in decode_times(score.entry).timeline:
        share = terms.dates.share_at(datetime.fromtimestamp(at, UTC)) if at > terms.due else 1
        kept_done += done * share
        kept_right += right * share
        score.is_late |= bool(done) and at > terms.due
    if score.computed is not None:
        score.computed = score.points = _compute_points(terms, score.work, kept_done, kept_right)


def _choose_merged_score(old: Score, new: Score) -> Score:
    """Choose between the work in a lesson, and that in the lesson into which it was merged. The old score
    counts, unless it is unfinished, and the new one is finished and at least as good."""
    if old.is_finished or not new.is_finished:
        return old
    if (new.computed or 0) >= (old.computed or 0):
        return new
    times = decode_times(old.entry)._replace(finished=decode_times(new.entry).finished)
    work = old.work._replace(is_finished=True)
    return replace(old, work=work, entry=encode_entry(work, times), is_overdue=False)


def _list_items(score: Score, evidence: Evidence) -> tuple[Item, ...]:
    owner, terms = score.membership.learner_id, score.terms
    if score.assignment.exercise:
        return (evidence.exercises.get((owner, terms.subject)) or items.exercise_item(),)
    if not score.assignment.lesson:
        return ()
    work = evidence.lessons.get((owner, terms.subject)) or LessonWork()
    lesson = catalogue.current().numbered(terms.subject)
    return items.lesson_items(lesson, work, grades_predictions=terms.grades_predictions)


def _add_exams(scores: Scores) -> None:
    exams = {row.pk: index for index, row in enumerate(scores.assignments) if row.kind == Assignment.EXAM}
    results = results_of([scores.assignments[index] for index in exams.values()], scores.memberships)
    for (member_id, assignment_id), result in results.items():
        score = scores.rows[member_id][exams[assignment_id]]
        weights = 0 if result.share is None else 1
        finished = result.finished_at.timestamp() if result.finished_at else None
        score.work = Work(
            1, 1, result.share or 0, weights, weights, is_begun=True, is_finished=finished is not None
        )
        score.entry = encode_entry(score.work, Times(finished))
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
