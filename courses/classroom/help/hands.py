"""Raise and lower hands."""

from datetime import timedelta

from django.db import IntegrityError, transaction
from django.db.models import QuerySet
from django.utils import timezone
from django.utils.translation import gettext as _

from courses import notices
from courses.errors import Refused
from courses.learning import reports
from courses.limits import HANDS_PER_HOUR
from courses.models import Classroom, Hand, Membership


def select_raised(classroom: Classroom) -> QuerySet[Hand]:
    """The raised hands with their members, the oldest first."""
    raised = Hand.objects.filter(membership__classroom=classroom, lowered_at=None)
    return raised.select_related("membership").order_by("raised_at")


def raise_hand(*, membership: Membership, message: str = "", of: str = "") -> Hand:
    """Raise the member's hand, in place of one that is already up. `of` is what they have selected in their
    cluster. Raises Refused."""
    hour_ago = timezone.now() - timedelta(hours=1)
    if Hand.objects.filter(membership=membership, raised_at__gte=hour_ago).count() >= HANDS_PER_HOUR:
        raise Refused(
            _("You raised your hand %(count)d times within an hour. Call your instructor.")
            % {"count": HANDS_PER_HOUR}
        )
    try:
        with transaction.atomic():
            Hand.objects.filter(membership=membership, lowered_at=None).update(lowered_at=timezone.now())
            hand = Hand.objects.create(membership=membership, message=message, of=of)
    except IntegrityError:  # another page of this browser was faster
        return Hand.objects.get(membership=membership, lowered_at=None)
    notices.refresh_members(membership.classroom_id, membership.pk)
    return hand


def lower(*, membership: Membership) -> bool:
    """Lower the hand, for the member or the instructor. Returns whether it was up."""
    was_up = bool(
        Hand.objects.filter(membership=membership, lowered_at=None).update(lowered_at=timezone.now())
    )
    if was_up:
        notices.refresh_members(membership.classroom_id, membership.pk)
    return was_up


def answer(*, membership: Membership | None) -> dict[str, bool]:
    """Lower the hand of a member who gets an offer of their own. Returns what the content of that offer says
    about it."""
    return {"is_reply": True} if membership is not None and lower(membership=membership) else {}


def lower_all(*, classroom: Classroom) -> None:
    """Lower all hands, except those of learners who are writing an exam."""
    writers = reports.select_running_sittings(classroom).values("learner")
    if select_raised(classroom).exclude(membership__learner__in=writers).update(lowered_at=timezone.now()):
        notices.refresh_class(classroom.pk)
