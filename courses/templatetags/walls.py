"""Template tags of learners' tiles. They are cached, because many tiles look alike."""

from functools import lru_cache

from django import template
from django.template.loader import render_to_string
from django.utils.safestring import SafeString, mark_safe

from courses.classroom.wall.glyph import Box

register = template.Library()


@register.simple_tag
@lru_cache(maxsize=512)
def glyph(boxes: tuple[Box, ...], label: str) -> SafeString:
    """Draw the machines of a cluster, with `label` as the description."""
    return mark_safe(
        render_to_string("courses/classroom/_glyph.html", {"boxes": boxes, "label": label}).strip()
    )


@register.simple_tag
@lru_cache(maxsize=16)
def steps_bar(step: int | None) -> SafeString:
    """The five steps of a lesson with the learner's current step (None: not begun)."""
    return mark_safe(render_to_string("courses/classroom/_steps_bar.html", {"step": step}).strip())
