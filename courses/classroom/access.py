"""Look up a class or its members for a view. Raises Http404 or PermissionDenied."""

from django.core.exceptions import PermissionDenied
from django.http import HttpRequest
from django.shortcuts import get_object_or_404

from courses import rights
from courses.models import Classroom, Membership


def own_class_or_404(request: HttpRequest, class_id: int) -> Classroom:
    return get_object_or_404(rights.classrooms_of(request.user), pk=class_id)


def led_class_or_403(request: HttpRequest, class_id: int) -> Classroom:
    """A class that the user leads. Its other instructors get a 403, and everybody else a 404."""
    classroom = own_class_or_404(request, class_id)
    if not classroom.is_led_by(request.user):
        raise PermissionDenied
    return classroom


def member_or_404(classroom: Classroom, membership_id: int | None) -> Membership:
    return get_object_or_404(classroom.memberships.select_related("learner", "classroom"), pk=membership_id)
