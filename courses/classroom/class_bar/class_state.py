"""Read the state that the class bars of a class show, once for all its learners.

After a change to these rows, the writer calls `notices.refresh_class` or `notices.refresh_members`. Answers
to offers are not included; only consoles and projectors show them.
"""

from dataclasses import dataclass
from datetime import timedelta

from django.db.models import F, Q
from django.utils import timezone

from courses import catalogue
from courses.catalogue.lesson import Lesson
from courses.classroom.class_cache import ClassCache
from courses.classroom.help import offers
from courses.classroom.predictions.distribution import Distribution
from courses.limits import CLASS_OFFERS_READ_MAX, OFFER_LIFETIME_SECONDS
from courses.models import ClassFault, Classroom, FaultOutcome, Hand, Lecture, Offer, OfferKind
from courses.notices import learners_group_of

# How long the state of a class is cached for its class bars. Changes by another process appear this late.
CLASS_CACHE_SECONDS = 1.0

OFFER_ORDER = (OfferKind.QUESTION, OfferKind.MESSAGE)
"""The order in which open offers are shown."""


@dataclass(frozen=True, slots=True)
class ClassState:
    """A class as its class bars show it.

    `lecture` is the running one, and `class_fault` the latest. `outcomes` and `hands` are keyed by
    membership. `offers` are open, the newest first. `answered` has the answers to revealed questions.
    """

    classroom: Classroom
    lesson: Lesson | None
    lecture: Lecture | None
    class_fault: ClassFault | None
    outcomes: dict[int, FaultOutcome]
    hands: dict[int, Hand]
    offers: tuple[Offer, ...]
    answered: dict[int, Distribution]


def read_class(class_id: int) -> ClassState | None:
    """The current state of a class, or None if it was deleted."""
    classroom = Classroom.objects.filter(pk=class_id).first()
    if classroom is None:
        return None
    # A fault that was closed since the class came to this lesson was undone, and its learners are told so.
    is_current = Q(closed_at=None) | Q(created_at__gte=F("classroom__called_at"))
    class_fault = classroom.class_faults.filter(is_current).order_by("-id").first()
    since = timezone.now() - timedelta(seconds=OFFER_LIFETIME_SECONDS)
    recent_offers = classroom.offers.filter(withdrawn_at=None, created_at__gte=since)
    open_offers = tuple(recent_offers.order_by("-id")[:CLASS_OFFERS_READ_MAX])
    hands = Hand.objects.filter(membership__classroom=class_id, lowered_at=None)
    return ClassState(
        classroom=classroom,
        lesson=catalogue.current().numbered(classroom.lesson),
        lecture=classroom.lectures.filter(ended_at=None).only("classroom").first(),
        class_fault=class_fault,
        outcomes=outcomes_of(class_fault) if class_fault else {},
        hands={hand.membership_id: hand for hand in hands},
        offers=open_offers,
        answered={
            offer.pk: offers.distribution(offer)
            for offer in open_offers
            if offer.kind == OfferKind.QUESTION and offer.revealed_at
        },
    )


def outcomes_of(class_fault: ClassFault) -> dict[int, FaultOutcome]:
    """The known outcomes of a class fault, by membership, without the large columns."""
    rows = class_fault.outcomes.exclude(state=FaultOutcome.WAITING).only(
        "membership_id", "fault_id", "state", "message", "branch", "at"
    )
    return {row.membership_id: row for row in rows}


STATES = ClassCache(read_class, learners_group_of, CLASS_CACHE_SECONDS)
"""Caches the states for all class bars of a class."""
