"""Offers from an instructor to the class or one member: messages and questions.

Learners may ignore an offer. They answer once, but can still dismiss a question that they answered. Only one
question is open at a time. Before the reveal, the projector shows how many answered; the distribution and the
right answer appear with the reveal.
"""

from collections.abc import Sequence
from datetime import timedelta
from typing import Any

from django.contrib.auth.models import User
from django.db import IntegrityError, transaction
from django.db.models import QuerySet
from django.utils import timezone
from django.utils.translation import gettext as _

from courses import notices
from courses.classroom.help import hands
from courses.classroom.predictions.distribution import Distribution, choice_chart
from courses.errors import Refused
from courses.limits import OFFER_LIFETIME_SECONDS, OFFERS_PER_HOUR
from courses.models import ClassExam, Classroom, Membership, Offer, OfferAnswer, OfferKind, Sitting
from k8sarch.database.prepared import Prepared

WRITTEN_EXAMS = Prepared(
    lambda owner, now: Sitting.objects.filter(learner=owner, ends_at__gt=now).values_list("class_exam")
)


def distribution(offer: Offer) -> Distribution:
    """The answers to a question. The right one is marked only after the reveal."""
    answers = [choice for choice in offer.answers.values_list("choice", flat=True) if choice is not None]
    right = offer.content.get("right") if offer.revealed_at else None
    return choice_chart(offer.content["choices"], answers, right)


def find_latest_to_all(classroom: Classroom, kind: OfferKind) -> Offer | None:
    """The latest open question or message to the whole class. Old ones expire."""
    since = timezone.now() - timedelta(seconds=OFFER_LIFETIME_SECONDS)
    return _select_open_to_all(classroom).filter(kind=kind, created_at__gte=since).order_by("-id").first()


def _select_open_to_all(classroom: Classroom) -> QuerySet[Offer]:
    return classroom.offers.filter(membership=None, exam=None, withdrawn_at=None)


# For instructors


def ask(
    *, classroom: Classroom, by: User, message: str, choices: list[str], right: int | None = None
) -> Offer:
    """Ask the class a question, and close the previous one. Without choices, it is for discussion."""
    with transaction.atomic():
        classroom.offers.filter(kind=OfferKind.QUESTION, withdrawn_at=None).update(
            withdrawn_at=timezone.now()
        )
        content = {"choices": choices, "right": right}
        return _create_offer(classroom, by, OfferKind.QUESTION, message, content, to=None)


def send_message(
    *,
    classroom: Classroom,
    by: User,
    message: str,
    attachment: dict[str, Any] | None = None,
    to: Membership | None = None,
    exam: ClassExam | None = None,
) -> Offer:
    """Send a message to one member, to the writers of an exam, or to the class. `Offer` describes the
    attachments."""
    return _create_offer(classroom, by, OfferKind.MESSAGE, message, attachment or {}, to, exam)


def _create_offer(
    classroom: Classroom,
    by: User,
    kind: OfferKind,
    message: str,
    content: dict[str, Any],
    to: Membership | None,
    exam: ClassExam | None = None,
) -> Offer:
    hour_ago = timezone.now() - timedelta(hours=1)
    if classroom.offers.filter(membership=to, created_at__gte=hour_ago).count() >= OFFERS_PER_HOUR:
        raise Refused(
            _("You sent them %(count)d messages within an hour, the maximum. Try later.")
            % {"count": OFFERS_PER_HOUR}
        )
    offer = Offer.objects.create(
        classroom=classroom,
        membership=to,
        exam=exam,
        by=by,
        kind=kind,
        lesson=classroom.lesson,
        message=message,
        content=content | hands.answer(membership=to),
    )
    _notify(offer)
    return offer


def reveal(*, offer: Offer) -> None:
    """Show the distribution of a question to everybody, and accept no more answers."""
    if offer.kind != OfferKind.QUESTION or offer.withdrawn_at is not None:
        raise Refused(_("This question is already closed. Ask it again to reveal it."))
    if offer.revealed_at is None:
        offer.revealed_at = timezone.now()
        offer.save(update_fields=["revealed_at"])
        _notify(offer)


def withdraw(*, offer: Offer) -> None:
    """Withdraw an offer."""
    if offer.withdrawn_at is None:
        offer.withdrawn_at = timezone.now()
        offer.save(update_fields=["withdrawn_at"])
        _notify(offer)


def withdraw_all(*, classroom: Classroom) -> None:
    """Withdraw the offers to the whole class. Those to one member stay until they are read."""
    if _select_open_to_all(classroom).update(withdrawn_at=timezone.now()):
        transaction.on_commit(lambda: notices.refresh_class(classroom.pk))


# For learners


def choose(*, offer: Offer, membership: Membership, choice: int) -> None:
    """Answer a question, once. Raises Refused if it is revealed or closed, or has no such choice."""
    if offer.withdrawn_at is not None or offer.revealed_at is not None:
        raise Refused(_("This question is closed. It no longer accepts answers."))
    if offer.kind != OfferKind.QUESTION or not 0 <= choice < len(offer.content["choices"]):
        raise Refused(_("Choose one of the offered answers."))
    _save_answer(offer, membership, OfferAnswer.CHOSEN, choice)


def accept(*, offer: Offer, membership: Membership) -> None:
    """Record that the member follows the offer or has read it. Raises Refused if it was withdrawn."""
    if offer.withdrawn_at is not None:
        raise Refused(_("Your instructor withdrew this."))
    _save_answer(offer, membership, OfferAnswer.TAKEN, None)


def dismiss(*, offer: Offer, membership: Membership) -> None:
    """Hide the offer from the member. An earlier answer still counts."""
    answers = OfferAnswer.objects.filter(offer=offer, membership=membership)
    is_closed = answers.filter(answer=OfferAnswer.TAKEN).update(answer=OfferAnswer.CLOSED)
    if is_closed or answers.filter(answer=OfferAnswer.CHOSEN).update(answer=OfferAnswer.DECLINED):
        notices.refresh_members(offer.classroom_id, membership.pk)
    else:
        _save_answer(offer, membership, OfferAnswer.DECLINED, None)


def _save_answer(offer: Offer, membership: Membership, answer: str, choice: int | None) -> None:
    try:
        with transaction.atomic():
            OfferAnswer.objects.create(offer=offer, membership=membership, answer=answer, choice=choice)
    except IntegrityError:  # already answered on another page of this browser
        return
    transaction.on_commit(lambda: notices.refresh_members(offer.classroom_id, membership.pk))


def _notify(offer: Offer) -> None:
    """Notify whoever received the offer."""
    to = offer.membership_id
    if to is None:
        transaction.on_commit(lambda: notices.refresh_class(offer.classroom_id))
    else:
        transaction.on_commit(lambda: notices.refresh_members(offer.classroom_id, to))


def filter_received(offers: Sequence[Offer], membership: Membership, *, is_live: bool) -> list[Offer]:
    """Those offers of a class that reach this member. `is_live`: the member is part of the live class."""
    written_exams = set()
    if any(offer.exam_id for offer in offers):
        written_exams = {
            row[0] for row in WRITTEN_EXAMS.rows(owner=membership.learner_id, now=timezone.now())
        }
    recipients = (membership.pk, None) if is_live else (membership.pk,)
    return [
        offer
        for offer in offers
        if (offer.exam_id in written_exams if offer.exam_id else offer.membership_id in recipients)
    ]


def offer_to(membership: Membership, offer_id: int) -> Offer | None:
    """The offer with this ID if it reaches this member, or None."""
    offers = list(Offer.objects.filter(pk=offer_id, classroom=membership.classroom_id))
    is_live = membership.classroom.is_live_for(membership)
    return next(iter(filter_received(offers, membership, is_live=is_live)), None)
