"""“I already know this”: learners can skip a module if they answer all its quizzes correctly.

The lessons of a known module do not count as done, and earn no marks.
"""

from collections.abc import Sequence

from django.db import transaction
from django.utils import timezone

from courses import catalogue
from courses.catalogue import Module
from courses.catalogue.lesson import Lesson
from courses.catalogue.questions import Choice, Quiz
from courses.learning.progress import get_or_create_learner
from courses.models import KnownModule


def quizzes_of(module: Module) -> list[tuple[Lesson, Quiz]]:
    return [(lesson, quiz) for lesson in module.lessons for quiz in lesson.general_quizzes]


def known_lessons(owner: str) -> frozenset[str]:
    """The numbers of all lessons in the modules that the learner knows."""
    known = set(KnownModule.objects.filter(learner_id=owner).values_list("module", flat=True))
    modules = [module for course in catalogue.current().courses for module in course.modules]
    return frozenset(lesson.number for module in modules if module.slug in known for lesson in module.lessons)


@transaction.atomic
def grade_test(*, owner: str, module: Module, answers: Sequence[tuple[Lesson, Choice]]) -> list[Lesson]:
    """Mark the module as known if all answers are right. Otherwise return the lessons with wrong answers."""
    wrong = {lesson.number for lesson, chosen in answers if not chosen.is_right}
    if not wrong:
        learner = get_or_create_learner(owner)
        KnownModule.objects.get_or_create(
            learner=learner, module=module.slug, defaults={"tested_at": timezone.now()}
        )
    return [lesson for lesson in module.lessons if lesson.number in wrong]
