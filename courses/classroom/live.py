"""Begin, change and end the live class. It follows its instructor in a lecture, or works alone."""

from datetime import datetime, timedelta

from asgiref.sync import ThreadSensitiveContext, sync_to_async
from django.db import transaction
from django.dispatch import Signal
from django.utils import timezone

from courses import notices
from courses.catalogue.lesson import Lesson
from courses.classroom.faults import class_faults
from courses.classroom.help import hands, offers
from courses.classroom.lectures import lectures
from courses.classroom.sessions import sessions
from courses.limits import SESSION_IDLE_SECONDS
from courses.models import Classroom, ClassSession, Projector

class_ended = Signal()
"""Sent with `classroom` after a live class has ended."""


def teach(*, classroom: Classroom, lesson: Lesson, is_lecture: bool, group: str = "") -> None:
    """Bring the class to a lesson, and begin a session for `group` if none is running.

    A lesson that cannot be followed is done alone. Nothing changes if the class is there already.
    """
    is_lecture = is_lecture and lectures.can_be_followed(lesson)
    running = lectures.find_running(classroom.pk)
    if (classroom.lesson, running is not None) == (lesson.number, is_lecture):
        return
    if running is not None:
        lectures.end(running)
    with transaction.atomic():
        earlier_lesson = Classroom.objects.select_for_update().get(pk=classroom.pk).lesson
        session = sessions.begin(classroom=classroom)
        if earlier_lesson != lesson.number:
            sessions.record(classroom_id=classroom.pk, kind=sessions.LESSON, message=lesson.number)
        if is_lecture:
            lectures.begin(session=session, lesson=lesson)
        if not earlier_lesson:
            classroom.live_group = group
        _move_to(classroom, lesson.number)


def end(*, classroom: Classroom, at: datetime | None = None) -> None:
    """End the live class. With `at`, it was abandoned at that time, and raised hands go on waiting."""
    if running := lectures.find_running(classroom.pk):
        lectures.end(running)
    with transaction.atomic():
        sessions.end(classroom_id=classroom.pk, at=at or timezone.now())
        if at is None:
            hands.lower_all(classroom=classroom)
        classroom.live_group = ""
        _move_to(classroom, "")
    class_ended.send(Classroom, classroom=classroom)


def _move_to(classroom: Classroom, lesson: str) -> None:
    """Call everybody to a lesson, and remove what the whole class was shown."""
    classroom.lesson, classroom.called_at = lesson, timezone.now()
    classroom.held_before, classroom.projector = None, Projector.JOIN
    classroom.save(update_fields=["lesson", "called_at", "live_group", "held_before", "projector"])
    class_faults.close_all(classroom=classroom)
    offers.withdraw_all(classroom=classroom)
    transaction.on_commit(lambda: notices.refresh_class(classroom.pk))


def hold(*, classroom: Classroom, before: int | None) -> None:
    """Let nobody begin that step of the class's lesson. None lets them go on."""
    Classroom.objects.filter(pk=classroom.pk).exclude(lesson="").update(held_before=before)
    notices.refresh_class(classroom.pk)


async def end_abandoned() -> None:
    """End the classes that have had no console and no projector for long. The server calls this regularly."""
    before = timezone.now() - timedelta(seconds=SESSION_IDLE_SECONDS)
    abandoned = ClassSession.objects.filter(ended_at=None, seen_at__lt=before).select_related("classroom")
    async for session in abandoned:
        async with ThreadSensitiveContext():  # like a view, it waits for the clusters in a thread of its own
            await sync_to_async(end)(classroom=session.classroom, at=session.seen_at)
