"""The Overview of a class, and its detail pages: the lessons, their questions, and the misconceptions."""

from math import ceil

from django.conf import settings
from django.contrib import messages
from django.db import transaction
from django.db.models import QuerySet
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils import timezone
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_POST, require_safe

from courses import catalogue
from courses.classroom import plans
from courses.classroom.access import Role, class_view
from courses.classroom.groups import select_group
from courses.errors import Refused
from courses.gradebook.scores import scores_of
from courses.insights import behind, figures, misconceptions, questions, subjects
from courses.insights.questions import Item
from courses.models import Classroom, Membership, PreparedQuestion, Week
from courses.term.weeks import save_question

ROWS_SHOWN = 4  # in a card of the Overview
MISCONCEPTIONS_SHOWN = 12
SHADES = 4


@never_cache
@require_safe
@class_view(role=Role.ASSISTANT)
def overview(request: HttpRequest, classroom: Classroom) -> HttpResponse:
    members, week = _select_members(request, classroom), plans.current_week(classroom)
    scores = scores_of(classroom, members.all())
    learners = behind.find_behind(scores)
    behind.mark_stuck(learners[:ROWS_SHOWN])
    components = subjects.tally_components(members)
    repeats = misconceptions.find_common(members, ROWS_SHOWN)
    in_class = [row.lesson for row in scores.assignments if week and row.week == week and row.is_in_class]
    context = {
        "classroom": classroom,
        "week": week,
        "week_count": classroom.weeks.count(),
        "lesson": in_class[0] if in_class else "",
        "actions": list(figures.find_actions(classroom)),
        "figures": figures.build_figures(classroom, week, scores, len(learners)) if scores.rows else [],
        "has_roster": figures.has_roster(classroom),
        "has_work": bool(learners or repeats or any(tally.answered for _component, tally in components)),
        "components": components,
        "repeats": repeats,
        "behind": learners[:ROWS_SHOWN],
        "behind_count": len(learners),
        "absent_count": sum(not member.last_visited_at for member in scores.memberships),
        "is_here_only": not settings.CLASSROOM_HOSTS,
        "prepared": _list_prepared(week),
    }
    return render(request, "courses/insights/overview.html", context)


@never_cache
@require_safe
@class_view(role=Role.ASSISTANT)
def subjects_page(request: HttpRequest, classroom: Classroom) -> HttpResponse:
    """List all lessons and exercises that were begun, or the lessons of the `component` in the query."""
    members = _select_members(request, classroom)
    rows = subjects.list_subjects(classroom, members)
    component = catalogue.current().course.components.get(request.GET.get("component", ""))
    if component:
        numbers = {lesson.number for lesson in component.lessons}
        rows = [row for row in rows if row.key in numbers]
    context = {"classroom": classroom, "rows": rows, "component": component, "learners": members.count()}
    return render(request, "courses/insights/subjects.html", context)


@never_cache
@require_safe
@class_view(role=Role.ASSISTANT)
def subject_page(request: HttpRequest, classroom: Classroom, subject: str) -> HttpResponse:
    members = _select_members(request, classroom)
    selected = subjects.load_subject(classroom, members, subject)
    if selected is None:
        raise Http404("This class has no such lesson or exercise.")
    week = plans.current_week(classroom)
    context = {
        "classroom": classroom,
        "subject": selected,
        "items": list(selected.items.values()),
        "learners": members.count(),
        "correlation_learners": questions.CORRELATION_LEARNERS_MIN,
        "week": week,
        "prepared": _list_prepared(week),
    }
    return render(request, "courses/insights/subject.html", context)


@never_cache
@require_safe
@class_view(role=Role.ASSISTANT)
def misconceptions_page(request: HttpRequest, classroom: Classroom) -> HttpResponse:
    """Show the most common misconceptions, each with its holders and their shade in each period."""
    members = _select_members(request, classroom)
    tags = [common.tag for common in misconceptions.find_common(members, MISCONCEPTIONS_SHOWN)]
    tries = misconceptions.load_evidence(members, tags)
    periods = misconceptions.list_periods(classroom, tries[0].created_at if tries else timezone.now())
    traced = misconceptions.trace(tries, periods)
    shown = [traced[tag] for tag in tags if tag in traced]
    max_holders = max((count for entry in shown for count in entry.holders), default=1)
    rows = [
        (entry, [(count, ceil(SHADES * count / max_holders)) for count in entry.holders]) for entry in shown
    ]
    context = {"classroom": classroom, "periods": periods, "misconceptions": rows}
    return render(request, "courses/insights/misconceptions.html", context)


@require_POST
@class_view(role=Role.INSTRUCTOR)
def ask_again(request: HttpRequest, classroom: Classroom) -> HttpResponse:
    """Prepare a question for the next class. Only the instructor knows whether that is still in this week, so
    the question goes into this week and the following one."""
    week = plans.current_week(classroom)
    lesson = catalogue.current().numbered(request.POST.get("lesson", ""))
    items = {item.key: item for item in questions.items_in(lesson) if item.is_askable} if lesson else {}
    item = items.get(request.POST.get("item", ""))
    try:
        if week is None or item is None:
            raise Refused(_("There is no such question, or the class has no weeks. Nothing was changed."))
        _prepare_question(item, classroom.weeks.filter(number__in=(week.number, week.number + 1)))
        messages.success(request, _("The question is ready on Live, in this week and in the next."))
    except Refused as error:
        messages.error(request, str(error))
    return redirect("courses:class", class_id=classroom.pk)


@transaction.atomic
def _prepare_question(item: Item, weeks: QuerySet[Week]) -> None:
    """Raises Refused if a week is full."""
    wrong = "\n".join(choice.text for choice in item.choices if not choice.is_right)
    for week in weeks.exclude(questions__text=item.ask):
        save_question(PreparedQuestion(week=week, text=item.ask, right=item.right_answer, wrong=wrong))


def _select_members(request: HttpRequest, classroom: Classroom) -> QuerySet[Membership]:
    """The learners of the chosen group, without simulated ones."""
    members = classroom.memberships.filter(is_rehearsal=False).order_by("pk")
    group = select_group(request, classroom)
    return members.filter(group=group) if group else members


def _list_prepared(week: Week | None) -> set[str]:
    """The texts of the questions that are prepared for a week."""
    return set(week.questions.values_list("text", flat=True)) if week else set()
