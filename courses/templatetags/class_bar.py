"""The template tag that renders a learner's class bar."""

from django import template
from django.utils.safestring import SafeString, mark_safe

from courses.classroom.class_bar.state import ClassBarState, parts_of

register = template.Library()


@register.simple_tag(takes_context=True)
def class_bar_parts(context: template.Context, bar: ClassBarState) -> SafeString:
    """Render all parts of the class bar. Their templates escape user text."""
    return mark_safe("".join(parts_of(bar, context["request"]).values()))
