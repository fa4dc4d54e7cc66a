"""Receivers of the signals of `learning` and of models. `CoursesConfig.ready()` imports this module."""

from django.db.models.signals import post_delete
from django.dispatch import receiver

from courses.catalogue.lesson import Lesson
from courses.classroom.faults import class_faults
from courses.classroom.lectures import credits, lectures
from courses.learning.signals import lesson_cluster_joined, lesson_cluster_wanted, lesson_page_wanted
from courses.models import Lecture
from k8sarch.sandbox import api as sandboxes


@receiver(lesson_page_wanted)
def give_credit_first(owner: str | None, **kwargs: object) -> None:
    """After a lecture, the page must open at the first step that the class has not done."""
    if owner is not None:
        credits.give_due(owner)


@receiver(lesson_cluster_wanted)
def continue_from_lecture(owner: str, lesson: Lesson, **kwargs: object) -> None:
    lectures.hand_over(owner=owner, lesson=lesson)


@receiver(lesson_cluster_joined)
async def apply_class_fault(owner: str, lesson: Lesson, **kwargs: object) -> None:
    await class_faults.include_latecomer(owner=owner, lesson=lesson)


@receiver(post_delete, sender=Lecture)
def remove_cluster(instance: Lecture, **kwargs: object) -> None:
    if instance.sandbox is not None:
        sandboxes.remove([instance.sandbox])
