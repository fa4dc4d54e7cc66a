"""The tab "LMS" of a class: its roster, and which assignments have a line item."""

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.db import transaction
from django.db.models import QuerySet
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST, require_safe

from courses import rights
from courses.classroom.access import led_class_or_403, not_for_assistants, own_class_or_404
from courses.lti import links
from courses.lti.refresh import refresh
from courses.models import Classroom, LineItem, LmsCourse, LmsMember


@login_required
@require_safe
def lms_page(request: HttpRequest, class_id: int) -> HttpResponse:
    classroom = own_class_or_404(request, class_id)
    members = classroom.memberships.filter(is_rehearsal=False).order_by("name", "nickname")
    context = {
        "classroom": classroom,
        "course": LmsCourse.objects.filter(classroom=classroom).first(),
        "enrolled": members.filter(lms_member__is_enrolled=True).count(),
        "others": members.exclude(lms_member__is_enrolled=True).select_related("lms_member"),
        "choices": links.assigned(classroom).values(),
        "linked": set(classroom.assignments.exclude(line_item=None).values_list("pk", flat=True)),
        "replacements": _replacements(request, classroom),
    }
    return render(request, "courses/lti/class.html", context)


@login_required
@require_POST
@not_for_assistants
def refresh_now(request: HttpRequest, class_id: int) -> HttpResponse:
    if course := LmsCourse.objects.filter(classroom=own_class_or_404(request, class_id)).first():
        refresh(course)
    return redirect("courses:lms", class_id)


@login_required
@require_POST
@transaction.atomic
def move(request: HttpRequest, class_id: int) -> HttpResponse:
    """Connect the course to a class that was prepared before, instead of the one that its launch created."""
    classroom = Classroom.objects.select_for_update().get(pk=led_class_or_403(request, class_id).pk)
    other = {str(each.pk): each for each in _replacements(request, classroom)}.get(request.POST.get("to", ""))
    if other is None or not LmsCourse.objects.filter(classroom=classroom).update(
        classroom=other, roster_tried_at=None
    ):
        messages.error(request, _("The course cannot be moved to that class. Nothing was changed."))
        return redirect("courses:lms", class_id)
    LineItem.objects.filter(assignment__classroom__in=(classroom, other)).delete()
    LmsMember.objects.filter(membership__classroom__in=(classroom, other)).delete()
    messages.success(request, _("The course now leads to this class."))
    return redirect("courses:lms", other.pk)


def _replacements(request: HttpRequest, classroom: Classroom) -> QuerySet[Classroom]:
    """Only classes that the user leads, because the course's instructors get access to them."""
    has_begun = classroom.memberships.filter(lms_member__isnull=False, last_visited_at__isnull=False).exists()
    if has_begun or not classroom.is_led_by(request.user):
        return Classroom.objects.none()
    return (
        rights.managed_by(request.user).filter(lead=request.user.pk, lms_course=None).order_by("-created_at")
    )
