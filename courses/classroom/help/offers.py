"""Offers from an instructor to the class or one member: hints, questions, pointers, scenarios. `copies.py`
offers forks.

Learners may ignore an offer. They answer once, but can still dismiss a question that they answered. Only one
question is open at a time. Before the reveal, the projector shows how many answered; the distribution and the
right answer appear with the reveal.
"""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import timedelta
from typing import Any

from django.contrib.auth.models import User
from django.db import IntegrityError, transaction
from django.db.models import Count
from django.utils import timezone
from django.utils.translation import gettext as _

from courses import notices
from courses.classroom.help import hands
from courses.classroom.help.forms import OFFER_FORMS, OfferForm
from courses.classroom.predictions.distribution import Distribution, choice_chart
from courses.errors import Refused
from courses.limits import OFFER_LIFETIME_SECONDS, OFFERS_PER_HOUR, OFFERS_SHOWN
from courses.models import Classroom, Membership, Offer, OfferAnswer, OfferKind

KINDS = (OfferKind.HINT, OfferKind.QUESTION, OfferKind.POINTER, OfferKind.SCENARIO)


@dataclass(frozen=True, slots=True)
class OfferRow:
    """An offer in the console: how many members accepted it (`took`), how many received it (`among`), and the
    answers to a question.
    """

    offer: Offer
    took: int
    among: int
    distribution: Distribution | None


def members_of(classroom: Classroom) -> list[Membership]:
    """Members who can receive an offer, by nickname."""
    return sorted(classroom.attendees, key=lambda member: member.display_name.casefold())


def empty_forms() -> dict[str, OfferForm]:
    return {kind: form() for kind, form in OFFER_FORMS.items()}


def rows_of(classroom: Classroom) -> list[OfferRow]:
    """The latest offers, the newest first."""
    offers = list(
        Offer.objects.filter(classroom=classroom, kind__in=KINDS, withdrawn_at=None)
        .select_related("membership")
        .annotate(answered=Count("answers"))
        .order_by("-id")[:OFFERS_SHOWN]
    )
    if not offers:
        return []
    joined = list(classroom.attendees.values_list("joined_at", flat=True))
    chosen: dict[int, list[int]] = {offer.pk: [] for offer in offers}
    answers = OfferAnswer.objects.filter(offer__in=offers).exclude(answer=OfferAnswer.DECLINED, choice=None)
    for offer_id, choice in answers.values_list("offer_id", "choice"):
        chosen[offer_id].append(-1 if choice is None else choice)
    return [
        OfferRow(
            offer=offer,
            took=len(chosen[offer.pk]),
            among=1 if offer.membership_id else sum(each <= offer.created_at for each in joined),
            distribution=distribution(offer, chosen[offer.pk]) if offer.kind == OfferKind.QUESTION else None,
        )
        for offer in offers
    ]


def distribution(offer: Offer, answers: Iterable[int] | None = None) -> Distribution:
    """The answers to a question. The right one is marked only after the reveal."""
    if answers is None:
        chosen = offer.answers.exclude(choice=None).values_list("choice", flat=True)
        answers = [choice for choice in chosen if choice is not None]
    right = offer.content.get("right") if offer.revealed_at else None
    return choice_chart(offer.content["choices"], answers, right)


def count_asked(question: Offer) -> int:
    """How many members got a question to the whole class. Those who join later do not."""
    return Membership.objects.filter(
        classroom=question.classroom_id, joined_at__lte=question.created_at, last_visited_at__isnull=False
    ).count()


def question_to_all(classroom: Classroom) -> Offer | None:
    """The open question to the whole class. Old ones expire."""
    since = timezone.now() - timedelta(seconds=OFFER_LIFETIME_SECONDS)
    return (
        Offer.objects.filter(classroom=classroom, kind=OfferKind.QUESTION, membership=None)
        .filter(withdrawn_at=None, created_at__gte=since)
        .order_by("-id")
        .first()
    )


def projector_context(classroom: Classroom, question: Offer) -> dict[str, Any]:
    """The context for `projector/_question.html`. It contains no names."""
    chart = distribution(question)
    figures = [
        (
            _("%(some)d of %(all)d") % {"some": chart.whole, "all": count_asked(question)},
            _("have answered"),
        )
    ]
    if not chart.bars:  # a question for discussion
        figures = []
    right = next((bar for bar in chart.bars if bar.is_true), None)
    if right is not None:
        of_all = {"some": right.count, "all": chart.whole}
        figures.append((_("%(some)d of %(all)d") % of_all, _("chose the right one")))
    is_revealed = question.revealed_at is not None
    return {"offer": question, "distribution": chart, "figures": figures, "is_revealed": is_revealed}


# For instructors


def hint(*, classroom: Classroom, by: User, message: str, to: Membership | None = None) -> Offer:
    return _create_offer(classroom, by, OfferKind.HINT, message, {}, to)


def ask(
    *,
    classroom: Classroom,
    by: User,
    message: str,
    choices: list[str],
    right: int | None = None,
    to: Membership | None = None,
) -> Offer:
    """Ask a question with choices, and close the previous one. A question to one member leaves those of
    others open. Without choices, the question is for discussion.
    """
    with transaction.atomic():
        earlier = Offer.objects.filter(classroom=classroom, kind=OfferKind.QUESTION, withdrawn_at=None)
        (earlier.filter(membership=to) if to else earlier).update(withdrawn_at=timezone.now())
        content = {"choices": choices, "right": right}
        return _create_offer(classroom, by, OfferKind.QUESTION, message, content, to)


def point(
    *,
    classroom: Classroom,
    by: User,
    at: int,
    of: str = "",
    message: str = "",
    to: Membership | None = None,
    sandbox: str = "",
    attempt: int = 0,
    branch: str = "",
) -> Offer:
    """Point to a moment and a thing in a learner's cluster. Without `sandbox`, this is each learner's cluster
    of the class's lesson. Raises Refused without a lesson.
    """
    if not sandbox and not classroom.lesson:
        raise Refused(_("Choose the lesson of the class first. A pointer leads to its cluster."))
    content = {"sandbox": sandbox, "attempt": attempt, "branch": branch, "at": at, "of": of}
    return _create_offer(classroom, by, OfferKind.POINTER, message, content, to)


def share(
    *,
    classroom: Classroom,
    by: User,
    lesson: str = "",
    moment: str = "",
    message: str = "",
    to: Membership | None = None,
) -> Offer:
    """Offer a lesson by its number, or a moment by the token of its permalink."""
    content = {"lesson": lesson} if lesson else {"moment": moment}
    return _create_offer(classroom, by, OfferKind.SCENARIO, message, content, to)


def _create_offer(
    classroom: Classroom,
    by: User,
    kind: OfferKind,
    message: str,
    content: dict[str, Any],
    to: Membership | None,
) -> Offer:
    hour_ago = timezone.now() - timedelta(hours=1)
    if Offer.objects.filter(classroom=classroom, created_at__gte=hour_ago).count() >= OFFERS_PER_HOUR:
        raise Refused(
            _("You sent this class %(count)d messages within an hour, the maximum. Try later.")
            % {"count": OFFERS_PER_HOUR}
        )
    offer = Offer.objects.create(
        classroom=classroom,
        membership=to,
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
    if Offer.objects.filter(classroom=classroom, membership=None, withdrawn_at=None).update(
        withdrawn_at=timezone.now()
    ):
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


def offer_to(membership: Membership, offer_id: int) -> Offer | None:
    """An offer to this member or to the whole class, or None."""
    offer = Offer.objects.filter(pk=offer_id, classroom=membership.classroom_id).first()
    return offer if offer is not None and offer.membership_id in (None, membership.pk) else None
