"""The menu of groups in the header of a class."""

from typing import Any

from django import template

from courses.classroom import groups

register = template.Library()


@register.inclusion_tag("courses/classroom/_groups.html", takes_context=True)
def group_menu(context: template.Context) -> dict[str, Any]:
    request, classroom = context["request"], context["classroom"]
    return {
        "request": request,
        "groups": groups.list_groups(classroom),
        "selected": groups.select_group(request, classroom),
    }
