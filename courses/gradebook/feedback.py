"""Change or excuse a score with a reason, and comment on a learner's work. The learner reads both."""

from decimal import Decimal
from typing import Any

from django.contrib.auth.models import User
from django.db import transaction
from django.db.models import QuerySet
from django.utils.translation import gettext as _

from courses.errors import Refused
from courses.gradebook import deliveries
from courses.gradebook.scores import Score
from courses.limits import SCORE_FEEDBACK_MAX
from courses.models import Assignment, ExamReplay, ScoreChange, ScoreComment


def changes_of(score: Score) -> QuerySet[ScoreChange]:
    return ScoreChange.objects.filter(**_cell(score)).order_by("pk")


def comments_on(score: Score) -> QuerySet[ScoreComment]:
    return ScoreComment.objects.filter(**_cell(score)).order_by("pk")


@transaction.atomic
def change(*, score: Score, points: Decimal | None, reason: str, by: User) -> None:
    """Set the points. With None, the computed ones count again. Raises Refused."""
    if points is not None and not 0 <= points <= score.assignment.points:
        raise Refused(_("Enter from 0 to %(most)d points.") % {"most": score.assignment.points})
    if points is None and score.change is None:
        raise Refused(_("The computed points count already."))
    possible = score.assignment.points
    _add(changes_of(score), score, by, points=points, possible=possible, before=score.points, reason=reason)
    deliveries.send_soon(score.assignment.classroom)


@transaction.atomic
def excuse(*, score: Score, reason: str, by: User) -> None:
    """Leave the assignment out of the learner's totals, until the next change. Raises Refused."""
    if score.is_excused:
        raise Refused(_("The learner is excused already."))
    _add(changes_of(score), score, by, is_excused=True, before=score.points, reason=reason)
    deliveries.send_soon(score.assignment.classroom)


@transaction.atomic
def comment(*, score: Score, text: str, by: User, moment: dict[str, Any] | None = None) -> None:
    """Raises Refused."""
    _add(comments_on(score), score, by, text=text, moment=moment or {})


def find_assignment(replay: ExamReplay) -> Assignment | None:
    """Return the exam to which the work in this replay belongs."""
    assignments = replay.membership.classroom.assignments
    return assignments.filter(exam__sittings__attempts__submission__sandbox=replay.source).first()


def _cell(score: Score) -> dict[str, int]:
    return {"membership_id": score.membership.pk, "assignment_id": score.assignment.pk}


def _add(earlier: QuerySet[Any], score: Score, by: User, **fields: Any) -> None:
    if earlier.count() >= SCORE_FEEDBACK_MAX:
        raise Refused(
            _("This score has %(count)d such entries, the maximum.") % {"count": SCORE_FEEDBACK_MAX}
        )
    earlier.create(**_cell(score), by=by, author=(by.get_full_name() or by.get_username())[:150], **fields)
