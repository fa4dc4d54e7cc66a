"""Prepare the lessons that learners will probably open next: their texts, and the clusters from which
sandboxes are cloned. `manage.py up` runs this after the start. Other lessons are prepared on first use.
"""

from collections.abc import Iterable, Iterator
from datetime import timedelta

from django.conf import settings
from django.db.models import Max
from django.db.models.functions import Coalesce
from django.template.loader import render_to_string
from django.utils import timezone, translation

from courses import catalogue
from courses.catalogue.lesson import Lesson
from courses.models import Classroom
from k8sarch.sandbox import api as sandboxes

ACTIVE_WITHIN = timedelta(days=8)  # includes a class that meets once a week
CLASS_LESSONS_MAX = 8  # well below the number of clusters that a server keeps for cloning


def expected_lessons() -> list[Lesson]:
    """Return the lessons of active classes, the most recently visited first, and then the first lesson."""
    current = catalogue.current()
    numbers = (
        Classroom.objects.filter(lesson__in=current.by_number)
        .values("lesson")
        .annotate(visited=Max(Coalesce("memberships__last_visited_at", "created_at")))
        .filter(visited__gt=timezone.now() - ACTIVE_WITHIN)
        .order_by("-visited")
        .values_list("lesson", flat=True)[:CLASS_LESSONS_MAX]
    )
    return [current.by_number[number] for number in dict.fromkeys([*numbers, current.lessons[0].number])]


def warm_up(lessons: Iterable[Lesson]) -> Iterator[None]:
    """Fill the caches, yielding after each step of a few milliseconds. Running the steps is optional.

    A sharded server prepares no clusters: it needs only a few of them, and it often starts during a
    failover.
    """
    for lesson in lessons:
        for part in ("opening", "explanation", "lesson_end", "sources"):
            render_part(lesson, part)
            yield
        if not settings.IS_SHARDED:
            yield from sandboxes.warm_up(dict(catalogue.current().clusters[lesson.cluster]))


def render_part(lesson: Lesson, part: str) -> str:
    """Render a part of a lesson's text in the site's default language."""
    context = {"lesson": lesson, "LANGUAGE_CODE": settings.LANGUAGE_CODE}
    with translation.override(settings.LANGUAGE_CODE):
        return render_to_string(f"courses/lesson/_{part}.html", context)
