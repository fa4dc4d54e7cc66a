"""Prepare what all learners share: the clusters from which sandboxes are cloned, and rendered texts.
`manage.py up` runs this after the start, so that the first learner of a class does not wait.
"""

from collections.abc import Iterator

from django.conf import settings
from django.template.loader import render_to_string
from django.utils import translation

from courses import catalogue
from courses.catalogue.lesson import Lesson
from k8sarch.sandbox import api as sandboxes


def warming_up() -> Iterator[None]:
    """Each step takes some milliseconds. They can run at any time, or not at all.

    One of several servers prepares no clusters. It needs only a few of them, and it often starts while the
    classes of another are being opened.
    """
    found = catalogue.current()
    for lesson in found.lessons:
        for part in ("opening", "explanation", "lesson_end"):
            render_part(lesson, part)
            yield
    for spec in () if settings.IS_SHARDED else found.clusters.values():
        yield from sandboxes.warming_up(dict(spec))


def render_part(lesson: Lesson, part: str) -> str:
    """Render a part of a lesson's text in the site's default language."""
    shown = {"lesson": lesson, "LANGUAGE_CODE": settings.LANGUAGE_CODE}
    with translation.override(settings.LANGUAGE_CODE):
        return render_to_string(f"courses/lesson/_{part}.html", shown)
