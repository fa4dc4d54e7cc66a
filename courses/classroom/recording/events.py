"""Describe what happened in a session, from the rows that it left and from recorded events.

A member who left the class does not appear, because their rows are deleted.
"""

from collections.abc import Callable, Iterable
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from django.db.models import QuerySet
from django.utils import timezone
from django.utils.translation import gettext as _

from courses import catalogue
from courses.formats import in_seconds
from courses.limits import SESSION_EVENTS_MAX
from courses.models import (
    Board,
    ClassFault,
    ClassSession,
    Hand,
    Help,
    LessonProgress,
    Membership,
    Offer,
    OfferKind,
    Pace,
    SessionEvent,
    Spotlight,
    TaskPass,
)

MARK, LESSON, PACE, CLOCK, BOARD, UNDONE = "mark", "lesson", "pace", "clock", "board", "undone"
JOIN_GROUP_SECONDS, NAMES_MAX = 60, 4
"""Learners who join within this many seconds share one sentence, which names up to NAMES_MAX of them."""

HELD, GOES = "held", "goes"
"""Values of a CLOCK event: paused for all, or running again."""


@dataclass(frozen=True, slots=True)
class Event:
    """One sentence about a session. `kind` selects the symbol. `mark` is the id of a bookmark, or 0."""

    at: datetime
    kind: str
    message: str
    mark: int = 0


def events_of(session: ClassSession) -> list[Event]:
    """All events in order. The number of each kind is limited."""
    events = [*_saved_events(session)]
    for read in (_joins, _hands, _offers, _boards, _class_faults, _helps, _spotlights, _progress):
        events += read(session)
    return sorted(events, key=lambda event: event.at)


def _saved_events(session: ClassSession) -> Iterable[Event]:
    for row in session.events.order_by("occurred_at")[:SESSION_EVENTS_MAX]:
        if row.is_mark:
            yield Event(row.occurred_at, MARK, row.message, row.pk)
        else:
            yield Event(row.occurred_at, row.kind, _describe(row))


def _describe(row: SessionEvent) -> str:
    if row.kind == LESSON:
        return _("The class goes to %(lesson)s.") % {"lesson": lesson_title(row.message)}
    if row.kind == PACE:
        return {
            Pace.FREE: _("Everybody works at their own pace."),
            Pace.GATHERED: _("Everybody is gathered at the class's lesson."),
            Pace.LOCKED: _("The instructor controls all clocks."),
        }.get(Pace(row.message), row.message)
    if row.kind == CLOCK:
        return _("All clusters are paused.") if row.message == HELD else _("All clusters are running again.")
    if row.kind == BOARD:
        return _("The predictions of %(lesson)s are on the projector.") % {
            "lesson": lesson_title(row.message)
        }
    if row.kind == UNDONE:
        return _("The fault for the whole class is undone: %(label)s.") % {"label": row.message}
    return row.message


def lesson_title(number: str) -> str:
    """Number and title of a lesson; only the number if the lesson no longer exists."""
    lesson = catalogue.current().numbered(number)
    return f"{number} {lesson.title}" if lesson else number


def _within(rows: QuerySet[Any], session: ClassSession, field: str) -> QuerySet[Any]:
    """The rows whose `field` lies within the session, in order, up to a limit."""
    span = (session.started_at, session.ended_at or timezone.now())
    return rows.filter(**{f"{field}__range": span}).order_by(field)[:SESSION_EVENTS_MAX]


def _joins(session: ClassSession) -> Iterable[Event]:
    """Learners who joined, combined if they came within a minute."""
    members: list[Membership] = []
    attendees = Membership.objects.filter(classroom=session.classroom_id).exclude(last_visited_at=None)
    for member in _within(attendees, session, "joined_at"):
        if members and (member.joined_at - members[0].joined_at).total_seconds() > JOIN_GROUP_SECONDS:
            yield _join_event(members)
            members = []
        members.append(member)
    if members:
        yield _join_event(members)


def _join_event(members: list[Membership]) -> Event:
    names = ", ".join(member.nickname for member in members[:NAMES_MAX])
    if len(members) == 1:
        message = _("%(who)s joined.")
    elif len(members) <= NAMES_MAX:
        message = _("%(who)s joined within a minute.")
    else:
        message = _("%(who)s and %(more)d more joined within a minute.")
    return Event(members[0].joined_at, "joined", message % {"who": names, "more": len(members) - NAMES_MAX})


def _hands(session: ClassSession) -> Iterable[Event]:
    hands = Hand.objects.filter(membership__classroom=session.classroom_id).select_related("membership")
    for hand in _within(hands, session, "raised_at"):
        values = {"who": hand.membership.nickname, "at": in_seconds(hand.at), "message": hand.message}
        message = (
            _("%(who)s raised a hand at %(at)s: %(message)s")
            if hand.message
            else _("%(who)s raised a hand at %(at)s.")
        )
        yield Event(hand.raised_at, "hand", message % values)
    for hand in _within(hands, session, "lowered_at"):
        yield Event(
            hand.lowered_at,
            "lowered",
            _("The hand of %(who)s was lowered.") % {"who": hand.membership.nickname},
        )


def _offers(session: ClassSession) -> Iterable[Event]:
    to_all: dict[str, Callable[[], str]] = {
        OfferKind.HINT: lambda: _("A hint for all: %(message)s"),
        OfferKind.QUESTION: lambda: _("A question for all: %(message)s"),
        OfferKind.POINTER: lambda: _("A pointer for all. %(message)s"),
        OfferKind.SCENARIO: lambda: _("A scenario for all. %(message)s"),
    }
    to_one: dict[str, Callable[[], str]] = {
        OfferKind.HINT: lambda: _("A hint for %(who)s: %(message)s"),
        OfferKind.QUESTION: lambda: _("A question for %(who)s: %(message)s"),
        OfferKind.POINTER: lambda: _("A pointer for %(who)s. %(message)s"),
        OfferKind.FORK: lambda: _("A fork was sent to %(who)s. %(message)s"),
        OfferKind.SCENARIO: lambda: _("A scenario for %(who)s. %(message)s"),
    }
    offers = Offer.objects.filter(classroom=session.classroom_id).select_related("membership")
    for offer in _within(offers, session, "created_at"):
        sentence = (to_one if offer.membership else to_all).get(offer.kind)
        if sentence is not None:
            who = offer.membership.nickname if offer.membership else ""
            yield Event(
                offer.created_at, offer.kind, (sentence() % {"who": who, "message": offer.message}).strip()
            )
    for offer in _within(offers, session, "revealed_at"):
        yield Event(offer.revealed_at, "reveal", _("The answers are on all screens: %s") % offer.message)


def _boards(session: ClassSession) -> Iterable[Event]:
    boards = Board.objects.filter(classroom=session.classroom_id)
    for board in _within(boards, session, "revealed_at"):
        yield Event(
            board.revealed_at,
            "reveal",
            _("The results of the predictions in %(lesson)s are on all screens.")
            % {"lesson": lesson_title(board.lesson)},
        )


def _class_faults(session: ClassSession) -> Iterable[Event]:
    for class_fault in _within(
        ClassFault.objects.filter(classroom=session.classroom_id), session, "created_at"
    ):
        values = {"label": class_fault.label, "at": in_seconds(class_fault.at)}
        yield Event(
            class_fault.created_at, "fault", _("A fault for the whole class at %(at)s: %(label)s.") % values
        )


def _helps(session: ClassSession) -> Iterable[Event]:
    helps = Help.objects.filter(membership__classroom=session.classroom_id).select_related("membership")
    for each in _within(helps, session, "created_at"):
        values = {"who": each.membership.nickname, "at": in_seconds(each.at)}
        yield Event(
            each.created_at, "help", _("The cluster of %(who)s was opened to help, at %(at)s.") % values
        )


def _spotlights(session: ClassSession) -> Iterable[Event]:
    spotlights = Spotlight.objects.filter(membership__classroom=session.classroom_id).select_related(
        "membership"
    )
    for each in _within(spotlights, session, "agreed_at"):
        yield Event(
            each.agreed_at,
            "spotlight",
            _("The cluster of %(who)s is in the spotlight.") % {"who": each.membership.nickname},
        )


def _progress(session: ClassSession) -> Iterable[Event]:
    names = dict(
        Membership.objects.filter(classroom=session.classroom_id).values_list("learner_id", "nickname")
    )
    for passed in _within(TaskPass.objects.filter(learner_id__in=names), session, "passed_at"):
        values = {"who": names[passed.learner_id], "lesson": passed.lesson}
        yield Event(passed.passed_at, "passed", _("%(who)s passed the experiment in %(lesson)s.") % values)
    for row in _within(LessonProgress.objects.filter(learner_id__in=names), session, "finished_at"):
        values = {"who": names[row.learner_id], "lesson": lesson_title(row.lesson)}
        yield Event(row.finished_at, "done", _("%(who)s is done with %(lesson)s.") % values)
