"""The page "LMS" of a class: its roster, and its columns in the gradebook of the LMS."""

from collections import Counter, defaultdict

from django.contrib import messages
from django.db import transaction
from django.db.models import Count, Max, Q, QuerySet
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST, require_safe

from courses import rights
from courses.classroom.access import Role, class_view
from courses.gradebook.deliveries import retry_now
from courses.lti import links, staff
from courses.lti.refresh import refresh
from courses.models import Assignment, Classroom, LineItem, LmsCourse, LmsMember, ScoreDelivery


@require_safe
@class_view(role=Role.ASSISTANT)
def lms_page(request: HttpRequest, classroom: Classroom) -> HttpResponse:
    members = classroom.memberships.filter(is_rehearsal=False).order_by("name", "nickname")
    course = LmsCourse.objects.filter(classroom=classroom).first()
    choices = list(links.assigned(classroom).values())
    coverage = _count_columns(choices)
    context = {
        "classroom": classroom,
        "course": course,
        "enrolled": members.filter(lms_member__is_enrolled=True).count(),
        "others": members.exclude(lms_member__is_enrolled=True).select_related("lms_member"),
        "teaching": staff.find_subjects(course) if course else set(),
        "columns": _list_columns(classroom, choices),
        "unsent": [choice for choice, count in coverage if count == 0],
        "counts_twice": any(count > 1 for _choice, count in coverage),
        "replacements": _find_replacements(request, classroom),
    }
    return render(request, "courses/lti/class.html", context)


def _count_columns(choices: list[links.Choice]) -> list[tuple[links.Choice, int]]:
    """Each graded assignment, with the number of columns in which it counts."""
    linked = {choice.target for choice in choices if choice.line_item}
    return [
        (choice, len(linked & {row, row.week, row.classroom}))
        for choice in choices
        if isinstance(row := choice.target, Assignment) and row.points
    ]


def _list_columns(classroom: Classroom, choices: list[links.Choice]) -> list[dict[str, object]]:
    """Each column as {"choice", "states": deliveries by state, "failure": a failed delivery or None}."""
    deliveries = ScoreDelivery.objects.filter(
        membership__classroom=classroom, membership__lms_member__is_enrolled=True
    )
    states: dict[tuple[int | None, int | None], Counter[str]] = defaultdict(Counter)
    failure_ids = {}
    groups = deliveries.values_list("assignment", "week", "state").annotate(
        count=Count("pk"), failure_id=Max("pk", filter=~Q(error=""))
    )
    for assignment_id, week_id, state, count, failure_id in groups:
        states[assignment_id, week_id][state] = count
        if failure_id:
            failure_ids[assignment_id, week_id] = failure_id
    failures = deliveries.select_related("membership").in_bulk(failure_ids.values())
    columns: list[dict[str, object]] = []
    for choice in choices:
        if choice.line_item:
            key = choice.line_item.assignment_id, choice.line_item.week_id
            failure = failures.get(failure_ids.get(key))
            columns.append({"choice": choice, "states": states[key], "failure": failure})
    return columns


@require_POST
@class_view(role=Role.INSTRUCTOR)
def refresh_now(request: HttpRequest, classroom: Classroom) -> HttpResponse:
    if course := LmsCourse.objects.filter(classroom=classroom).first():
        refresh(course)
        retry_now(classroom)
    return redirect("courses:lms", classroom.pk)


@require_POST
@class_view(role=Role.LEAD)
@transaction.atomic
def move(request: HttpRequest, classroom: Classroom) -> HttpResponse:
    """Connect the course to a class that was prepared before, instead of the one that its launch created."""
    classroom = Classroom.objects.select_for_update().get(pk=classroom.pk)
    replacements = {
        str(replacement.pk): replacement for replacement in _find_replacements(request, classroom)
    }
    other = replacements.get(request.POST.get("to", ""))
    if other is None or not LmsCourse.objects.filter(classroom=classroom).update(
        classroom=other, roster_tried_at=None
    ):
        messages.error(request, _("The course cannot be moved to that class. Nothing was changed."))
        return redirect("courses:lms", classroom.pk)
    # Its instructors are not yet on the team of the other class, which must not count as a removal.
    other.lms_course.appointed.remove(*classroom.instructors.exclude(assisted_classrooms=classroom))
    LineItem.of_class(classroom.pk).delete()
    LineItem.of_class(other.pk).delete()
    LmsMember.objects.filter(membership__classroom__in=(classroom, other)).delete()
    messages.success(request, _("The course now leads to this class."))
    return redirect("courses:lms", other.pk)


def _find_replacements(request: HttpRequest, classroom: Classroom) -> QuerySet[Classroom]:
    """Only classes that the user leads, because the course's instructors get access to them."""
    has_begun = classroom.memberships.filter(lms_member__isnull=False, last_visited_at__isnull=False).exists()
    if has_begun or not classroom.is_led_by(request.user):
        return Classroom.objects.none()
    return (
        rights.managed_by(request.user).filter(lead=request.user.pk, lms_course=None).order_by("-created_at")
    )
