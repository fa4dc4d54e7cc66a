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
    work, context = _load_work(request, classroom)
    requested_week = request.GET.get("week", "")
    weeks = [week for week in work.weeks if str(week.number) == requested_week]
    period = requested_week if weeks or requested_week == ALL else ""
    if not period:
        weeks = work.weeks[-RECENT_WEEKS:]
    shown = [subject for subject in work.subjects if not weeks or subject.week in weeks]
    learners = behind.behind_in(work, timezone.now())
    context |= {
        "period": period,
        "weeks": weeks,
        "subjects": shown,
        "has_answers": any(subject.tested for subject in shown),
        "repeats": subjects.to_repeat(shown),
        "behind": learners[:LEARNERS_SHOWN],
        "more_behind": learners[LEARNERS_SHOWN:],
        "absent": [member for member in work.scores.memberships if member.last_visited_at is None],
        "week_rows": [_build_week_row(work, week) for week in work.weeks],
        "states": subjects.STATES,
    }
    with timezone.override(classroom.zone):
        context |= _build_heat_map(work, is_complete=request.GET.get("misconceptions") == ALL)
    return render(request, "courses/insights/overview.html", context)


@never_cache
@require_safe
@class_view(role=Role.ASSISTANT)
def subject_page(request: HttpRequest, classroom: Classroom, subject: str) -> HttpResponse:
    work, context = _load_work(request, classroom, only=subject)
    selected = next((candidate for candidate in work.subjects if candidate.key == subject), None)
    if selected is None:
        raise Http404("This class has no such lesson or exercise.")
    for item in selected.all_items:
        item.correlation = work.totals.correlation_of(item)
    context |= {"subject": selected, "correlation_learners": questions.CORRELATION_LEARNERS_MIN}
    return render(request, "courses/insights/subject.html", context)


@require_POST
@class_view(role=Role.INSTRUCTOR)
def ask_again(request: HttpRequest, classroom: Classroom) -> HttpResponse:
    """Put a quiz at the beginning of the next week's plan."""
    week = classroom.weeks.filter(starts_at__gt=timezone.now()).first()
    lesson = catalogue.current().numbered(request.POST.get("lesson", ""))
    items = {item.key: item for item in questions.items_in(lesson) if item.is_askable} if lesson else {}
    item = items.get(request.POST.get("item", ""))
    try:
        if week is None or item is None:
            raise Refused(_("There is no such question, or no later week. Nothing was changed."))
        if not week.questions.filter(text=item.ask).exists():
            wrong = "\n".join(choice.text for choice in item.choices if not choice.is_right)
            save_question(PreparedQuestion(week=week, text=item.ask, right=item.right_answer, wrong=wrong))
        messages.success(
            request, _("The question is in the plan of week %(number)d.") % {"number": week.number}
        )
    except Refused as error:
        messages.error(request, str(error))
    return redirect(reverse("courses:class", args=[classroom.pk], query=request.GET))


def _load_work(
    request: HttpRequest, classroom: Classroom, only: str = ""
) -> tuple[ClassWork, dict[str, Any]]:
    """The work of the chosen group, and what both pages show. Simulated learners count only while alone."""
    everybody = sorted(classroom.memberships.all(), key=lambda member: member.display_name.casefold())
    members = [member for member in everybody if not member.is_rehearsal] or everybody
    groups = sorted({member.group for member in members} - {""})
    group = request.GET["group"] if request.GET.get("group") in groups else ""
    members = [member for member in members if group in ("", member.group)]
    work = subjects.work_of(classroom, members, timezone.now(), only)
    return work, {
        "classroom": classroom,
        "members": members,
        "groups": groups,
        "group": group,
        "next_week": work.next_week,
        "planned": {question.text for question in work.next_week.questions.all()} if work.next_week else (),
    }


def _build_week_row(work: ClassWork, week: Week) -> WeekRow:
    week_subjects = [subject for subject in work.subjects if subject.week == week]
    states = sum((subject.states for subject in week_subjects), Counter[str]())
    percent = questions.percent_right([item for subject in week_subjects for item in subject.tested])
    return WeekRow(week, subjects.segments_of(states), percent)


def _build_heat_map(work: ClassWork, *, is_complete: bool) -> dict[str, Any]:
    """Each misconception with its holders and their shade in each period."""
    periods = misconceptions.periods_of(work, timezone.now())
    all_misconceptions = misconceptions.misconceptions_in(work, periods)
    max_holders = max(
        [1, *(count for misconception in all_misconceptions for count in misconception.holders)]
    )
    shown = all_misconceptions if is_complete else all_misconceptions[:MISCONCEPTIONS_SHOWN]
    rows = [
        (misconception, [(count, ceil(SHADES * count / max_holders)) for count in misconception.holders])
        for misconception in shown
    ]
    return {"periods": periods, "misconceptions": rows, "misconception_count": len(all_misconceptions)}
