"""What an LMS should have of each score, and whether it has that. `lti/scores.py` sends the difference.

The fields are those of LTI Assignment and Grade Services 2.0, section 3.4.
"""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from hashlib import sha256
from typing import Any, NamedTuple

from django.db import transaction
from django.utils import timezone
from django.utils.translation import gettext as _

from courses.gradebook.final_grades import compute_final_grades
from courses.gradebook.scores import Score, Scores
from courses.models import Classroom, LineItem, LmsMember, Membership, ScoreDelivery, ScoreSync

NO_SCORE = {"activityProgress": "Initialized", "gradingProgress": "NotReady"}  # clears an earlier one
FINAL_GRADE_MAXIMUM = 100


class Wanted(NamedTuple):
    """What a column should have for a member. It is computed from `scores`. `last` is the latest attempt."""

    membership: Membership
    scores: Sequence[Score]
    line_item: LineItem
    subject: str
    content: dict[str, Any]
    last: ScoreDelivery | None

    @property
    def target(self) -> str:
        return sha256(f"{self.line_item.url} {self.subject}".encode()).hexdigest()[:16]

    @property
    def attempt(self) -> ScoreDelivery | None:
        """The latest attempt, if it was to send exactly this."""
        last = self.last
        return last if last and (last.content, last.target) == (self.content, self.target) else None


class Status(NamedTuple):
    """`state` is one of ScoreDelivery, or "" if nothing is to be sent."""

    state: str = ""
    reason: str = ""
    attempt: ScoreDelivery | None = None


class Deliveries:
    """The deliveries for some members of a class.

    - `line_items`: the columns of single assignments, by their ids
    - `sums`: the columns of weeks by their ids, and that of the final grade under None
    - `warned`: the columns that differ in the LMS
    """

    def __init__(self, classroom: Classroom, members: list[Membership]) -> None:
        self.sync = ScoreSync.objects.filter(course__classroom=classroom).first()
        columns = list(LineItem.of_class(classroom.pk))
        self.line_items = {column.assignment_id: column for column in columns if column.assignment_id}
        self.sums = {column.week_id: column for column in columns if not column.assignment_id}
        self.warned = [column for column in columns if column.warning]
        linked = members if columns else []
        self.members = {row.membership_id: row for row in LmsMember.objects.filter(membership__in=linked)}
        rows = ScoreDelivery.objects.filter(membership__in=linked)
        self.rows = {(row.membership_id, row.assignment_id, row.week_id): row for row in rows}

    def list_wanted(self, scores: Scores) -> list[Wanted]:
        """What all columns should have for the members. `scores` must be of all assignments."""
        final_grades = compute_final_grades(scores, only_released=True)
        return [
            wanted
            for member in scores.memberships
            for wanted in self._list_columns(member, scores.of_learner(member), final_grades[member.pk])
            if wanted
        ]

    def _list_columns(
        self, member: Membership, row: Sequence[Score], final_grade: float | None
    ) -> Iterator[Wanted | None]:
        by_week = defaultdict(list)
        for score in row:
            by_week[score.assignment.week_id].append(score)
            if line_item := self.line_items.get(score.assignment.pk):
                yield self._want(line_item, member, [score], _content(score))
        for week_id, line_item in self.sums.items():
            if week_id:
                yield self._want(line_item, member, by_week[week_id], _sum_content(by_week[week_id]))
            else:
                yield self._want(line_item, member, row, _final_content(final_grade, row))

    def _want(
        self, line_item: LineItem, member: Membership, scores: Sequence[Score], content: dict[str, Any]
    ) -> Wanted | None:
        """None if the LMS does not list the member, or if there is nothing to send and nothing to clear."""
        lms_member = self.members.get(member.pk)
        if lms_member is None or not lms_member.is_enrolled:
            return None
        last = self.rows.get((member.pk, line_item.assignment_id, line_item.week_id))
        if last is None and content == NO_SCORE:
            return None
        return Wanted(member, scores, line_item, lms_member.subject, content, last)

    def status_of(self, score: Score) -> Status:
        if not (self.sync or self.line_items) or score.membership.is_rehearsal:
            return Status()
        if score.assignment.pk not in self.line_items:
            return Status("", self._explain_missing_column(score))
        wanted = self._want(self.line_items[score.assignment.pk], score.membership, [score], _content(score))
        attempt = wanted.attempt if wanted else None
        if wanted and not attempt:
            return Status(ScoreDelivery.WAITING, self.sync.error if self.sync else "")
        if wanted and attempt and (attempt.state != ScoreDelivery.SENT or attempt.content != NO_SCORE):
            return Status(attempt.state, attempt.error or wanted.line_item.warning, attempt)
        if _content(score) != NO_SCORE:
            return Status(ScoreDelivery.REFUSED, _("The LMS does not list this learner in the course."))
        return Status("", _("There are no points.") if score.is_released else _("The exam is not released."))

    def _explain_missing_column(self, score: Score) -> str:
        if score.assignment.week_id and score.assignment.week_id in self.sums:
            return _("It counts in the column of its week.")
        if None in self.sums:
            return _("It counts in the column of the final grade.")
        return _("No graded activity in the LMS links to this.")


def _content(score: Score) -> dict[str, Any]:
    if score.points is None or not score.is_released or not score.assignment.points:
        return NO_SCORE
    return _build_content(float(score.points), score.assignment.points, [score])


def _sum_content(scores: Sequence[Score]) -> dict[str, Any]:
    """The points so far, of all that the learner can earn. The LMS scales them up if some are excused."""
    counted = [
        score for score in scores if score.is_released and score.assignment.points and not score.is_excused
    ]
    earned = [score.points for score in counted if score.points is not None]
    if not earned:
        return NO_SCORE
    possible = sum(score.assignment.points for score in counted)
    return _build_content(float(sum(earned)), possible, counted)


def _final_content(share: float | None, scores: Sequence[Score]) -> dict[str, Any]:
    if share is None:
        return NO_SCORE
    counted = [score for score in scores if score.is_released and score.assignment.points]
    return _build_content(round(FINAL_GRADE_MAXIMUM * share, 2), FINAL_GRADE_MAXIMUM, counted)


def _build_content(points: float, possible: int, scores: Sequence[Score]) -> dict[str, Any]:
    is_completed = all(score.is_finished or score.change for score in scores)
    return {
        "scoreGiven": points,
        "scoreMaximum": possible,
        "activityProgress": "Completed" if is_completed else "InProgress",
        "gradingProgress": "FullyGraded",  # an LMS may ignore the points otherwise
    }


def send_soon(classroom: Classroom) -> None:
    """Compare the scores of the class with those in its LMS without the usual pause."""
    ScoreSync.objects.filter(course__classroom=classroom).update(due_at=timezone.now())


def compare_all_soon(class_id: int) -> None:
    """Like `send_soon`, after a change that `digests.py` may not notice."""
    ScoreSync.objects.filter(course__classroom=class_id).update(due_at=timezone.now(), digests={})


@transaction.atomic
def retry_now(classroom: Classroom) -> None:
    failed = ScoreDelivery.objects.filter(membership__classroom=classroom).exclude(state=ScoreDelivery.SENT)
    failed.update(retry_at=timezone.now())
    compare_all_soon(classroom.pk)
