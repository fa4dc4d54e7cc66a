"""Sum up a session, from the rows that it left and from its saved events.

A member who left the class does not appear, because their rows are deleted.
"""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from django.db.models import QuerySet
from django.utils import timezone
from django.utils.translation import gettext as _

from courses import catalogue
from courses.classroom.sessions.sessions import LESSON, UNDONE
from courses.limits import SESSION_EVENTS_MAX
from courses.models import ClassSession, Hand, LessonProgress, Membership, OfferKind, Prediction, TaskPass


@dataclass(frozen=True, slots=True)
class Event:
    """One sentence about a session. `membership` is the learner whom it concerns, if there is one."""

    at: datetime
    message: str
    membership: Membership | None = None


def count_work(session: ClassSession) -> list[tuple[int, str]]:
    """(figure, description) pairs: what the members did while the session ran."""
    of_class = {"learner__memberships__classroom": session.classroom_id}
    counted = (
        (session.classroom.attendees, "joined_at", _("New members")),
        (Prediction.objects.filter(**of_class), "created_at", _("Predictions")),
        (TaskPass.objects.filter(**of_class), "passed_at", _("Experiments done")),
        (LessonProgress.objects.filter(**of_class), "finished_at", _("Lessons finished")),
    )
    return [(_within(rows, session, field).count(), description) for rows, field, description in counted]


def list_events(session: ClassSession) -> list[Event]:
    """All events in order. The number of each kind is limited."""
    events = [*_saved_events(session), *_hands(session), *_offers(session), *_class_faults(session)]
    return sorted(events, key=lambda event: event.at)


def describe_lesson(number: str) -> str:
    """Number and title of a lesson; only the number if the lesson no longer exists."""
    lesson = catalogue.current().numbered(number)
    return f"{number} {lesson.title}" if lesson else number


def _within(rows: QuerySet[Any], session: ClassSession, field: str) -> QuerySet[Any]:
    """The rows whose `field` lies within the session, in order."""
    span = (session.started_at, session.ended_at or timezone.now())
    return rows.filter(**{f"{field}__range": span}).order_by(field)


def _saved_events(session: ClassSession) -> Iterator[Event]:
    for row in session.events.all():
        if row.is_mark:
            yield Event(row.occurred_at, _("Bookmark: %s") % row.message)
        elif row.kind == LESSON:
            yield Event(row.occurred_at, _("The class goes to %s.") % describe_lesson(row.message))
        elif row.kind == UNDONE:
            yield Event(row.occurred_at, _("The fault for the whole class is undone: %s.") % row.message)


def _hands(session: ClassSession) -> Iterator[Event]:
    hands = Hand.objects.filter(membership__classroom=session.classroom_id).select_related("membership")
    for hand in _within(hands, session, "raised_at")[:SESSION_EVENTS_MAX]:
        message = _("A raised hand: %s") % hand.message if hand.message else _("A raised hand.")
        yield Event(hand.raised_at, message, hand.membership)


def _offers(session: ClassSession) -> Iterator[Event]:
    labels: dict[str, str] = {
        OfferKind.MESSAGE: _("Your message"),
        OfferKind.QUESTION: _("Your question"),
    }
    offers = session.classroom.offers.select_related("membership")
    for offer in _within(offers, session, "created_at")[:SESSION_EVENTS_MAX]:
        message = f"{labels[offer.kind]}: {offer.message}" if offer.message else f"{labels[offer.kind]}."
        yield Event(offer.created_at, message, offer.membership)


def _class_faults(session: ClassSession) -> Iterator[Event]:
    for fault in _within(session.classroom.class_faults.all(), session, "created_at"):
        yield Event(fault.created_at, _("A fault for the whole class: %s.") % fault.label)
