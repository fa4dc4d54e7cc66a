"""Start and end recorded sessions, and save their frames, events and bookmarks.

A session begins when a console or a learner's page of the class is opened (`recorder.py`), or when the
instructor starts it. It ends when the instructor ends it, or after a long time without activity.
"""

from datetime import datetime, timedelta

from django.db import IntegrityError, transaction
from django.dispatch import Signal
from django.utils import timezone
from django.utils.translation import gettext as _

from courses import notices
from courses.classroom.recording.events import MARK
from courses.errors import Refused
from courses.limits import (
    SESSION_BOOKMARKS_MAX,
    SESSION_COOLDOWN_SECONDS,
    SESSION_EVENTS_SAVED_MAX,
    SESSION_FRAMES_MAX,
    SESSION_IDLE_SECONDS,
    SESSIONS_MAX,
)
from courses.models import Classroom, ClassSession, SessionEvent, SessionFrame

session_ended = Signal()
"""Sent with `class_id` and `by_instructor` after the end of a session is committed."""


def running(classroom_id: int) -> ClassSession | None:
    """The running session of a class, or None."""
    return ClassSession.objects.filter(classroom_id=classroom_id, ended_at=None).first()


@transaction.atomic
def begin(*, classroom: Classroom, name: str = "") -> ClassSession:
    """Begin a session, or return the running one. Deletes the oldest beyond the limit."""
    session = running(classroom.pk)
    if session is not None:
        return session
    try:
        with transaction.atomic():
            session = ClassSession.objects.create(classroom=classroom, name=name)
    except IntegrityError:  # another browser of the class was faster
        return ClassSession.objects.get(classroom=classroom, ended_at=None)
    surplus = ClassSession.objects.filter(classroom=classroom).order_by("-started_at", "-id")[SESSIONS_MAX:]
    ClassSession.objects.filter(pk__in=[each.pk for each in surplus]).delete()
    transaction.on_commit(lambda: notices.refresh_consoles([classroom.pk]))
    return session


@transaction.atomic
def begin_automatically(*, classroom: Classroom) -> ClassSession | None:
    """The running session, or a new one because a page was opened; None shortly after the last one ended.

    A session that was still running when the server stopped long ago ends at its last activity.
    """
    session = running(classroom.pk)
    now = timezone.now()
    if session is not None:
        last = last_activity(session)
        if now - last < timedelta(seconds=SESSION_IDLE_SECONDS):
            return session
        end(session=session, at=last)
    latest = ClassSession.objects.filter(classroom=classroom).order_by("-ended_at").first()
    if (
        latest is not None
        and latest.ended_at
        and now - latest.ended_at < timedelta(seconds=SESSION_COOLDOWN_SECONDS)
    ):
        return None
    return begin(classroom=classroom)


def last_activity(session: ClassSession) -> datetime:
    """When something was last saved for the session."""
    frame = session.frames.order_by("-recorded_at").values_list("recorded_at", flat=True).first()
    event = session.events.order_by("-occurred_at").values_list("occurred_at", flat=True).first()
    return max(instant for instant in (session.started_at, frame, event) if instant is not None)


@transaction.atomic
def end(*, session: ClassSession, at: datetime | None = None, by_instructor: bool = False) -> None:
    """End the session. An empty one is deleted."""
    ended = at or timezone.now()
    if not ClassSession.objects.filter(pk=session.pk, ended_at=None).update(ended_at=ended):
        return
    session.ended_at = ended
    if not session.frames.exists() and not session.events.exists():
        session.delete()
    transaction.on_commit(lambda: notices.refresh_consoles([session.classroom_id]))
    transaction.on_commit(
        lambda: session_ended.send(ClassSession, class_id=session.classroom_id, by_instructor=by_instructor)
    )


@transaction.atomic
def rename(*, session: ClassSession, name: str) -> None:
    ClassSession.objects.filter(pk=session.pk).update(name=name)


@transaction.atomic
def remove(*, session: ClassSession) -> None:
    """Delete an ended session with its frames and bookmarks. Raises Refused while it is running."""
    if session.ended_at is None:
        raise Refused(_("This session is still running. Nothing was removed. End it first."))
    session.delete()


@transaction.atomic
def save_frame(*, session: ClassSession, at: datetime, shown: bytes) -> None:
    """Save the wall at `at`. Beyond the limit, every second frame is deleted, so that the whole session
    remains at a lower resolution.
    """
    if not ClassSession.objects.filter(pk=session.pk).exists():
        return
    SessionFrame.objects.create(session=session, recorded_at=at, shown=shown)
    frame_ids = list(session.frames.order_by("recorded_at", "id").values_list("id", flat=True))
    if len(frame_ids) > SESSION_FRAMES_MAX:
        SessionFrame.objects.filter(pk__in=frame_ids[1:-1:2]).delete()


@transaction.atomic
def record(*, classroom_id: int, kind: str, message: str = "") -> None:
    """Record an event that has no row elsewhere, such as another lesson or pace. Does nothing without a
    running session.
    """
    session = running(classroom_id)
    if session is not None and session.events.count() < SESSION_EVENTS_SAVED_MAX:
        SessionEvent.objects.create(session=session, kind=kind, message=message[:200])


@transaction.atomic
def add_bookmark(*, session: ClassSession, message: str, at: datetime | None = None) -> SessionEvent:
    """Set a bookmark at `at`, or now. Raises Refused if there are too many."""
    if session.events.filter(is_mark=True).count() >= SESSION_BOOKMARKS_MAX:
        raise Refused(
            _("This session has %(count)d bookmarks, the maximum. Remove one first.")
            % {"count": SESSION_BOOKMARKS_MAX}
        )
    instant = min(max(at or timezone.now(), session.started_at), session.ended_at or timezone.now())
    return SessionEvent.objects.create(
        session=session, kind=MARK, message=message, occurred_at=instant, is_mark=True
    )


def add_bookmark_at_second(*, session: ClassSession, message: str, second: int) -> SessionEvent:
    """Set a bookmark at a second of the session."""
    return add_bookmark(session=session, message=message, at=session.started_at + timedelta(seconds=second))


@transaction.atomic
def remove_bookmark(*, session: ClassSession, mark_id: int) -> None:
    session.events.filter(pk=mark_id, is_mark=True).delete()
