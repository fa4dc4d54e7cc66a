"""What an LMS should have of each score, and whether it has that. `lti/scores.py` sends the difference.

The fields are those of LTI Assignment and Grade Services 2.0, section 3.4.
"""

from hashlib import sha256
from typing import Any, NamedTuple

from django.db import transaction
from django.utils import timezone
from django.utils.translation import gettext as _

from courses.gradebook.scores import Score
from courses.models import Classroom, LineItem, LmsMember, Membership, ScoreDelivery, ScoreSync

NO_SCORE = {"activityProgress": "Initialized", "gradingProgress": "NotReady"}  # clears an earlier one


class Wanted(NamedTuple):
    """What the LMS should have. `last` is the latest attempt for this score."""

    score: Score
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
    """The deliveries for some members of a class."""

    def __init__(self, classroom: Classroom, members: list[Membership]) -> None:
        self.sync = ScoreSync.objects.filter(course__classroom=classroom).first()
        line_items = LineItem.objects.filter(assignment__classroom=classroom)
        self.line_items = {each.assignment_id: each for each in line_items}
        linked = members if self.line_items else []
        self.members = {each.membership_id: each for each in LmsMember.objects.filter(membership__in=linked)}
        rows = ScoreDelivery.objects.filter(membership__in=linked)
        self.rows = {(each.membership_id, each.assignment_id): each for each in rows}

    def wanted(self, score: Score) -> Wanted | None:
        line_item, member = self.line_items.get(score.assignment.pk), self.members.get(score.membership.pk)
        if line_item is None or member is None or not member.is_enrolled:
            return None
        content, last = _content(score), self.rows.get((score.membership.pk, score.assignment.pk))
        return (
            Wanted(score, line_item, member.subject, content, last) if last or content != NO_SCORE else None
        )

    def status_of(self, score: Score) -> Status:
        if not (self.sync or self.line_items) or score.membership.is_rehearsal:
            return Status()
        if score.assignment.pk not in self.line_items:
            return Status("", _("No graded activity in the LMS links to this."))
        wanted = self.wanted(score)
        attempt = wanted.attempt if wanted else None
        if wanted and not attempt:
            return Status(ScoreDelivery.WAITING, self.sync.error if self.sync else "")
        if attempt and (attempt.state != ScoreDelivery.SENT or attempt.content != NO_SCORE):
            return Status(attempt.state, attempt.error, attempt)
        if _content(score) != NO_SCORE:
            return Status(ScoreDelivery.REFUSED, _("The LMS does not list this learner in the course."))
        return Status("", _("There are no points.") if score.is_released else _("The exam is not released."))


def _content(score: Score) -> dict[str, Any]:
    if score.points is None or not score.is_released or not score.assignment.points:
        return NO_SCORE
    return {
        "scoreGiven": float(score.points),
        "scoreMaximum": score.assignment.points,
        "activityProgress": "Completed" if score.finished_at or score.change else "InProgress",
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
