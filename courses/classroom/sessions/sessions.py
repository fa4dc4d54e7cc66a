"""Begin and end sessions, and save their events. `live.py` decides when."""

from datetime import datetime

from django.db import transaction
from django.db.models import QuerySet
from django.utils import timezone
from django.utils.translation import gettext as _

from courses.errors import Refused
from courses.limits import SESSION_EVENTS_MAX, SESSIONS_MAX
from courses.models import Classroom, ClassSession, SessionEvent

# How often an open console keeps its session running, and a process looks for abandoned sessions.
SESSION_CHECK_SECONDS = 60

LESSON, UNDONE = "lesson", "undone"
"""The kinds of events. Their messages are the number of a lesson, and the label of a class fault."""


def _running(classroom_id: int) -> QuerySet[ClassSession]:
    return ClassSession.objects.filter(classroom=classroom_id, ended_at=None)


@transaction.atomic
def begin(*, classroom: Classroom) -> ClassSession:
    """Begin a session, or return the running one. Deletes the oldest beyond the limit."""
    session, is_new = ClassSession.objects.get_or_create(classroom=classroom, ended_at=None)
    if is_new:
        surplus = classroom.sessions.order_by("-started_at", "-id").values_list("pk", flat=True)[
            SESSIONS_MAX:
        ]
        ClassSession.objects.filter(pk__in=list(surplus)).delete()
    return session


def keep_running(classroom_id: int) -> None:
    """Note that an instructor has a page of the live class open."""
    _running(classroom_id).update(seen_at=timezone.now())


def end(*, classroom_id: int, at: datetime) -> None:
    _running(classroom_id).update(ended_at=at)


def remove(*, session: ClassSession) -> None:
    """Delete a session with its events and the instructor's clusters. Raises Refused while it is running."""
    if session.ended_at is None:
        raise Refused(_("This session is still running. Nothing was removed. End it first."))
    session.delete()


def record(*, classroom_id: int, kind: str, message: str) -> None:
    """Record an event that has no row elsewhere. Does nothing without a running session."""
    session = _running(classroom_id).first()
    if session is not None and session.events.count() < SESSION_EVENTS_MAX:
        SessionEvent.objects.create(session=session, kind=kind, message=message[:200])
