"""The tab "LMS" of a class: its roster, and which assignments have a line item."""

from django.contrib import messages
from django.db import transaction
from django.db.models import QuerySet
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST, require_safe

from courses import rights
from courses.classroom.access import Role, class_view
from courses.lti import links
from courses.lti.refresh import refresh
from courses.models import Classroom, LineItem, LmsCourse, LmsMember


@require_safe
@class_view(role=Role.ASSISTANT)
def lms_page(request: HttpRequest, classroom: Classroom) -> HttpResponse:
    members = classroom.memberships.filter(is_rehearsal=False).order_by("name", "nickname")
    context = {
        "classroom": classroom,
        "course": LmsCourse.objects.filter(classroom=classroom).first(),
        "enrolled": members.filter(lms_member__is_enrolled=True).count(),
        "others": members.exclude(lms_member__is_enrolled=True).select_related("lms_member"),
        "choices": links.assigned(classroom).values(),
        "linked": set(classroom.assignments.exclude(line_item=None).values_list("pk", flat=True)),
        "replacements": _find_replacements(request, classroom),
    }
    return render(request, "courses/lti/class.html", context)


@require_POST
@class_view(role=Role.INSTRUCTOR)
def refresh_now(request: HttpRequest, classroom: Classroom) -> HttpResponse:
    if course := LmsCourse.objects.filter(classroom=classroom).first():
        refresh(course)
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
    LineItem.objects.filter(assignment__classroom__in=(classroom, other)).delete()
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
