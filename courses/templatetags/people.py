"""Filters for the People tab."""

from datetime import datetime

from django import template
from django.utils import timezone
from django.utils.timesince import timesince
from django.utils.translation import gettext as _

from courses.classroom.roster import VISIT_SAVE_SECONDS

register = template.Library()


@register.filter
def visit_age(visit: datetime) -> str:
    if (timezone.now() - visit).total_seconds() < VISIT_SAVE_SECONDS:
        return _("just now")
    return _("%(time)s ago") % {"time": timesince(visit, depth=1)}
