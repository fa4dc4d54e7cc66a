"""Look up a class or its members for a view. Answers 404 or 403 to whoever may not see them."""

from django.core.exceptions import PermissionDenied
from django.http import HttpRequest
from django.shortcuts import get_object_or_404

from courses import rights
from courses.models import Classroom, Membership


def own_class_or_404(request: HttpRequest, class_id: int) -> Classroom:
    return get_object_or_404(rights.classrooms_of(request.user), pk=class_id)


def led_class_or_403(request: HttpRequest, class_id: int) -> Classroom:
    """A class that the user leads. Answers 403 to its other instructors, and 404 to everybody else."""
    found = own_class_or_404(request, class_id)
    if not found.is_led_by(request.user):
        raise PermissionDenied
    return found


def member_or_404(classroom: Classroom, number: int | None) -> Membership:
    return get_object_or_404(classroom.memberships.select_related("learner", "classroom"), pk=number)
