"""Keeps the maximum and the title of each column in the LMS like those here.

An LMS scales a score to the maximum of its column. With another maximum, its total would differ from ours.
Dates are left alone: the LMS knows neither extensions, nor the dates of groups, nor the rule for late work.
"""

from django.utils.translation import gettext as _

from courses.lti import links
from courses.lti.claims import number
from courses.lti.http import PlatformError
from courses.lti.services import Services
from courses.models import Classroom, LineItem, LmsCourse


def find_unchecked(course: LmsCourse) -> list[tuple[LineItem, links.Choice]]:
    """The columns whose points or title have changed since their last check. Those that failed come last.

    The final grade is a percentage, so its column may have any maximum. No column can have one of 0.
    """
    unchecked = [
        (line_item, choice)
        for choice in links.assigned(course.classroom).values()
        if (line_item := choice.line_item)
        and choice.points
        and not isinstance(choice.target, Classroom)
        and line_item.checked_for != _describe(choice)
    ]
    return sorted(unchecked, key=lambda pair: bool(pair[0].warning))


def check(line_item: LineItem, choice: links.Choice, client: Services, *, may_change: bool) -> bool:
    """Update a column, or else store a warning. Returns False if the LMS is down. Blocks; see `http.py`."""
    row = LineItem.objects.filter(pk=line_item.pk, url=line_item.url)
    try:
        column = client.read_line_item(line_item.url, may_change=may_change)
    except PlatformError as error:
        warning = _("The maximum of the column could not be read. %(reason)s") % {"reason": error}
        row.update(warning=warning, checked_for="" if error.is_temporary else _describe(choice))
        return not error.is_temporary
    wanted = {**column, "scoreMaximum": choice.points}
    if line_item.label and column.get("label") == line_item.label:  # not if it was renamed in the LMS
        wanted["label"] = choice.title
    if may_change and wanted != column:
        try:
            client.replace_line_item(line_item.url, wanted)
        except PlatformError as error:
            warning = _compare(column, choice) or _("The column could not be renamed.")
            row.update(
                warning=f"{warning} {error}", checked_for="" if error.is_temporary else _describe(choice)
            )
            return not error.is_temporary
        column = wanted
    row.update(warning=_compare(column, choice), checked_for=_describe(choice), label=choice.title)
    return True


def _describe(choice: links.Choice) -> str:
    return f"{choice.points} {choice.title}"


def _compare(column: dict[str, object], choice: links.Choice) -> str:
    """A warning if the column has another maximum, or ""."""
    maximum = number(column.get("scoreMaximum"))
    if maximum is None or maximum == choice.points:
        return ""
    message = _(
        "The LMS counts this as %(there)g points, so its total differs. Change that to %(here)d there."
    )
    return message % {"there": maximum, "here": choice.points}
