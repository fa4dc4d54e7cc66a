"""Begin and end lectures, change their slides, and save what happens in their clusters."""

from dataclasses import asdict
from typing import Any

from asgiref.sync import async_to_sync
from django.db import transaction
from django.utils import timezone

from courses import catalogue, notices
from courses.catalogue.lesson import Lesson
from courses.catalogue.tour import tour_of
from courses.classroom import plans
from courses.classroom.lectures import slides
from courses.learning import progress
from courses.models import Attendance, ClassSession, Lecture, Membership
from k8sarch.sandbox import api as sandboxes


def can_be_followed(lesson: Lesson) -> bool:
    """Experiments and tours can. An incident or a challenge is for each learner to solve."""
    return tour_of(lesson) is not None or (lesson.task is not None and lesson.variant is None)


def owner_of(lecture_id: int) -> str:
    """The owner ID of a lecture's cluster. No browser has such an ID."""
    return f"lecture-{lecture_id}"


def find_running(classroom_id: int) -> Lecture | None:
    return Lecture.objects.filter(classroom=classroom_id, ended_at=None).first()


def find_live_url(membership: Membership) -> str:
    """The page on which the member's class is now, or ""."""
    lesson = catalogue.current().numbered(membership.classroom.lesson)
    if lesson is None or not membership.classroom.is_live_for(membership):
        return ""
    lecture = find_running(membership.classroom_id)
    return lecture.url if lecture else lesson.url


def build_page_context(lecture: Lecture) -> dict[str, Any]:
    """What the templates in `courses/lecture/` need; {} if the lesson no longer exists."""
    lesson = catalogue.current().numbered(lecture.lesson)
    if lesson is None:
        return {}
    return {
        "lecture": lecture,
        "lesson": lesson,
        "advice": plans.find_step(lesson).live,
        "tour": tour_of(lesson),
        "slides": slides.list_slides(lesson).values(),
        "phase_by_slide": {slide.id: slide.phase for slide in slides.list_slides(lesson).values()},
        "phases": slides.list_phases(lesson),
    }


def count_open_answers(lecture: Lecture) -> int | None:
    """How many followers have answered the question on the slide; None if it asks none."""
    lesson = catalogue.current().numbered(lecture.lesson)
    slide = slides.find_shown(lecture, lesson) if lesson else None
    if lesson is None or slide is None or not slide.question or slide.is_reveal:
        return None
    return slides.tally(lecture, lesson, slide)[0].distribution.whole


# For instructors


@transaction.atomic
def begin(*, session: ClassSession, lesson: Lesson) -> None:
    """Begin a lecture, unless one is running. One that the session already had on this lesson continues."""
    if find_running(session.classroom_id):
        return
    if session.lectures.filter(lesson=lesson.number).update(ended_at=None, end=None):
        return
    lecture = session.lectures.create(classroom_id=session.classroom_id, lesson=lesson.number)
    if tour_of(lesson) is None:
        spec = dict(catalogue.current().clusters[lesson.cluster])
        lecture.sandbox = sandboxes.create_for_lecture(
            owner_of(lecture.pk), lesson.number, lesson.title, spec
        )
        lecture.save(update_fields=["sandbox"])
    show(lecture_id=lecture.pk, lesson=lesson, view={"step": slides.JOIN, "slide": slides.JOIN})


@transaction.atomic
def show(*, lecture_id: int, lesson: Lesson, view: dict[str, str]) -> None:
    """Show the class what a console shows. An ended lecture does not change."""
    lecture = Lecture.objects.select_for_update().filter(pk=lecture_id, ended_at=None).first()
    if lecture is None:
        return
    lecture.view = view
    lecture.slide_number += 1
    slide = slides.find_shown(lecture, lesson)
    if slide.is_reveal and slide.question not in lecture.revealed:
        lecture.revealed.append(slide.question)
        if slide.question == slides.PREDICTION:
            followers = list(lecture.attendances.values_list("membership__learner", flat=True))
            progress.close_predictions(lesson=lesson, owners=followers)
    lecture.slide_html = slides.render(lecture, lesson)
    lecture.save(update_fields=["view", "slide_number", "revealed", "slide_html"])
    if tour_of(lesson) and slide.phase == slides.Phase.EXPLAIN and not lecture.is_passed:
        save_results(lecture_id, is_passed=True)
    transaction.on_commit(lambda: notices.send_slide(lecture_id, lecture.slide_number, lecture.slide_html))
    transaction.on_commit(lambda: notices.refresh_consoles([lecture.classroom_id]))


@transaction.atomic
def save_results(lecture_id: int, **fields: object) -> None:
    """Save fields of a running lecture that count for those who follow it now; see `credits.py`."""
    if Lecture.objects.filter(pk=lecture_id, ended_at=None).update(**fields):
        Attendance.objects.filter(lecture=lecture_id).update(is_credit_due=True)


def end(lecture: Lecture) -> None:
    """End a lecture, and note where its followers continue. Do not call this in a transaction."""
    position = async_to_sync(sandboxes.stop_for_copies)(lecture.sandbox) if lecture.sandbox else None
    Lecture.objects.filter(pk=lecture.pk).update(ended_at=timezone.now(), end=position and asdict(position))
    sandboxes.recheck_watchers([owner_of(lecture.pk)])  # no console may change the cluster any more


# For learners


@transaction.atomic
def attend(*, lecture: Lecture, lesson: Lesson, membership: Membership) -> None:
    """Note that the member follows. What the class finds out from now on counts for them."""
    _attendance, is_new = Attendance.objects.get_or_create(lecture=lecture, membership=membership)
    if not is_new:
        return
    progress.open_lesson(owner=membership.learner_id, lesson=lesson)
    if not slides.is_open(lecture, slides.PREDICTION):
        progress.excuse_predictions(lesson=lesson, owners=[membership.learner_id])
    if slides.PREDICTION in lecture.revealed:
        progress.close_predictions(lesson=lesson, owners=[membership.learner_id])


def hand_over(*, owner: str, lesson: Lesson) -> None:
    """Give a learner a copy of the cluster in which they have followed this lesson, as it was at the end.
    Whoever has already changed a cluster of their own keeps that."""
    followed = Lecture.objects.filter(attendances__membership__learner=owner, lesson=lesson.number)
    lecture = followed.exclude(end=None).defer("slide_html").order_by("ended_at").last()
    if lecture is None or lecture.sandbox is None or lecture.end is None or not lecture.has_acted:
        return
    assert lecture.ended_at is not None, "a lecture with an end has ended"
    during = lecture.started_at, lecture.ended_at  # the class may have worked alone in between
    if not sandboxes.has_acted_in_lesson(owner, lesson.number) or sandboxes.has_unchanged_copy(
        lecture.sandbox, owner=owner, lesson=lesson.number, made=during
    ):
        position = sandboxes.Position(**lecture.end)
        sandboxes.copy_for_lesson(
            lecture.sandbox, position, owner=owner, lesson=lesson.number, name=lesson.title
        )
