"""Receivers of the signals of `learning` and of a class. `CoursesConfig.ready()` imports this module."""

from django.dispatch import receiver

from courses.catalogue.lesson import Lesson
from courses.classroom import pace
from courses.classroom.faults import class_events, class_faults
from courses.classroom.help import hands, offers
from courses.classroom.predictions import boards
from courses.classroom.projector import spotlight
from courses.classroom.recording import sessions
from courses.learning.signals import lesson_cluster_opened
from courses.models import Classroom


@receiver(lesson_cluster_opened)
def catch_up_with_class(owner: str, lesson: Lesson, **kwargs: object) -> None:
    """Apply the pace and the current fault of the learner's classes to the cluster that was opened."""
    pace.apply_to_learner(owner)
    class_events.include_latecomer(owner=owner, lesson=lesson)


@receiver(pace.moved_on)
def clear_notices(classroom: Classroom, **kwargs: object) -> None:
    """Remove what was shown to the whole class from the projector and the learners' pages."""
    boards.close(classroom=classroom)
    class_faults.close_all(classroom=classroom)
    offers.withdraw_all(classroom=classroom)
    for request in spotlight.open_requests(classroom.pk):
        spotlight.end(spotlight=request)


@receiver(sessions.session_ended)
def clear_session(class_id: int, *, by_instructor: bool, **kwargs: object) -> None:
    """Clear the notices of a session that has ended. One that ends by itself keeps the lesson and the raised
    hands: the instructor may have prepared the next class, and a question from home waits for an answer.
    """
    classroom = Classroom.objects.filter(pk=class_id).first()
    if classroom is None:
        return
    clear_notices(classroom)
    if by_instructor:
        hands.lower_all(classroom=classroom)
        pace.follow_plan(classroom=classroom, plan=None)
        pace.choose_lesson(classroom=classroom, lesson=None)
