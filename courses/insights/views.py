"""The overview of a class, and the questions of one lesson or exercise."""

from collections import Counter
from math import ceil
from typing import Any, NamedTuple

from django.contrib import messages
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_POST, require_safe

from courses import catalogue
from courses.classroom.access import Role, class_view
from courses.errors import Refused
from courses.insights import behind, misconceptions, questions, subjects
from courses.insights.subjects import ClassWork, Segment
from courses.models import Classroom, PreparedQuestion, Week
from courses.term.weeks import save_question

ALL = "all"
RECENT_WEEKS = 2
LEARNERS_SHOWN = 5
MISCONCEPTIONS_SHOWN = 8
SHADES = 4


class WeekRow(NamedTuple):
    week: Week
    segments: list[Segment]
    percent: int | None


@never_cache
@require_safe
@class_view(role=Role.ASSISTANT)
def overview(request: HttpRequest, classroom: Classroom) -> HttpResponse:
    work, context = _load(request, classroom)
    asked = request.GET.get("week", "")
    weeks = [each for each in work.weeks if str(each.number) == asked]
    period = asked if weeks or asked == ALL else ""
    if not period:
        weeks = work.weeks[-RECENT_WEEKS:]
    shown = [each for each in work.subjects if not weeks or each.week in weeks]
    learners = behind.behind_in(work, timezone.now())
    context |= {
        "period": period,
        "weeks": weeks,
        "subjects": shown,
        "has_answers": any(each.tested for each in shown),
        "repeats": subjects.to_repeat(shown),
        "behind": learners[:LEARNERS_SHOWN],
        "more_behind": learners[LEARNERS_SHOWN:],
        "absent": [each for each in work.scores.memberships if each.last_visited_at is None],
        "week_rows": [_week_row(work, week) for week in work.weeks],
        "states": subjects.STATES,
    }
    with timezone.override(classroom.zone):
        context |= _heat_map(work, is_complete=request.GET.get("misconceptions") == ALL)
    return render(request, "courses/insights/overview.html", context)


@never_cache
@require_safe
@class_view(role=Role.ASSISTANT)
def subject_page(request: HttpRequest, classroom: Classroom, subject: str) -> HttpResponse:
    work, context = _load(request, classroom, only=subject)
    found = next((each for each in work.subjects if each.key == subject), None)
    if found is None:
        raise Http404("This class has no such lesson or exercise.")
    for item in found.all_items:
        item.correlation = work.totals.correlation_of(item)
    context |= {"subject": found, "correlation_learners": questions.CORRELATION_LEARNERS_MIN}
    return render(request, "courses/insights/subject.html", context)


@require_POST
@class_view(role=Role.INSTRUCTOR)
def ask_again(request: HttpRequest, classroom: Classroom) -> HttpResponse:
    """Put a quiz at the beginning of the next week's plan."""
    week = classroom.weeks.filter(starts_at__gt=timezone.now()).first()
    lesson = catalogue.current().numbered(request.POST.get("lesson", ""))
    items = {each.key: each for each in questions.items_in(lesson) if each.is_askable} if lesson else {}
    item = items.get(request.POST.get("item", ""))
    try:
        if week is None or item is None:
            raise Refused(_("There is no such question, or no later week. Nothing was changed."))
        if not week.questions.filter(text=item.ask).exists():
            wrong = "\n".join(each.text for each in item.choices if not each.is_right)
            save_question(PreparedQuestion(week=week, text=item.ask, right=item.right_answer, wrong=wrong))
        messages.success(
            request, _("The question is in the plan of week %(number)d.") % {"number": week.number}
        )
    except Refused as error:
        messages.error(request, str(error))
    return redirect(reverse("courses:insights", args=[classroom.pk], query=request.GET))


def _load(request: HttpRequest, classroom: Classroom, only: str = "") -> tuple[ClassWork, dict[str, Any]]:
    """The work of the chosen group, and what both pages show. Simulated learners count only while alone."""
    everybody = sorted(classroom.memberships.all(), key=lambda each: each.display_name.casefold())
    members = [each for each in everybody if not each.is_rehearsal] or everybody
    groups = sorted({each.group for each in members} - {""})
    group = request.GET["group"] if request.GET.get("group") in groups else ""
    members = [each for each in members if group in ("", each.group)]
    work = subjects.work_of(classroom, members, timezone.now(), only)
    return work, {
        "classroom": classroom,
        "members": members,
        "groups": groups,
        "group": group,
        "next_week": work.next_week,
        "planned": {each.text for each in work.next_week.questions.all()} if work.next_week else (),
    }


def _week_row(work: ClassWork, week: Week) -> WeekRow:
    of_week = [each for each in work.subjects if each.week == week]
    states = sum((each.states for each in of_week), Counter[str]())
    percent = questions.percent_right([item for each in of_week for item in each.tested])
    return WeekRow(week, subjects.segments_of(states), percent)


def _heat_map(work: ClassWork, *, is_complete: bool) -> dict[str, Any]:
    """Each misconception with its holders and their shade in each period."""
    periods = misconceptions.periods_of(work, timezone.now())
    found = misconceptions.misconceptions_in(work, periods)
    most = max([1, *(count for each in found for count in each.holders)])
    rows = [
        (each, [(count, ceil(SHADES * count / most)) for count in each.holders])
        for each in (found if is_complete else found[:MISCONCEPTIONS_SHOWN])
    ]
    return {"periods": periods, "misconceptions": rows, "misconception_count": len(found)}
