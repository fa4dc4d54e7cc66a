"""Receivers of the signals of `learning`. `CoursesConfig.ready()` imports this module."""

from django.dispatch import receiver

from courses.catalogue.lesson import Lesson
from courses.classroom import pace
from courses.classroom.faults import class_events
from courses.learning.signals import lesson_cluster_opened


@receiver(lesson_cluster_opened)
def catch_up_with_class(owner: str, lesson: Lesson, **kwargs: object) -> None:
    """Apply the pace and the current fault of the learner's classes to the cluster that was opened."""
    pace.apply_to_learner(owner)
    class_events.include_latecomer(owner=owner, lesson=lesson)
