"""Guards the views of a class: `class_view` checks the sign-in and the role, and loads the class."""

from collections.abc import Callable
from enum import Enum, auto
from functools import wraps
from inspect import iscoroutinefunction
from typing import Any

from asgiref.sync import sync_to_async
from django.contrib.auth.decorators import login_required
from django.core.exceptions import PermissionDenied
from django.http import HttpRequest
from django.shortcuts import get_object_or_404
from django.utils.functional import SimpleLazyObject

from courses import rights
from courses.models import Classroom, Membership

View = Callable[..., Any]  # returns a response, or a coroutine that does


class Role(Enum):
    """The roles in the teaching team of a class. Each includes the rights of those before it."""

    ASSISTANT = auto()
    INSTRUCTOR = auto()
    LEAD = auto()


def class_view(*, role: Role) -> Callable[[View], View]:
    """Restrict a view, which may be asynchronous, to the team members who have at least `role`.

    The view gets the `Classroom` in place of the `class_id` of its URL. A visitor is redirected to the
    sign-in page, a team member with a lesser role gets a 403, and everybody else gets a 404.
    """

    def decorate(view: View) -> View:
        def guard(request: HttpRequest, class_id: int, **kwargs: object) -> Any:
            return view(request, _load_class(request, class_id, role), **kwargs)

        async def async_guard(request: HttpRequest, class_id: int, **kwargs: object) -> Any:
            classroom = await sync_to_async(_load_class)(request, class_id, role)
            return await view(request, classroom, **kwargs)

        wrapper = async_guard if iscoroutinefunction(view) else guard
        return login_required(wraps(view)(wrapper))

    return decorate


def _load_class(request: HttpRequest, class_id: int, role: Role) -> Classroom:
    classroom = get_object_or_404(rights.taught_by(request.user), pk=class_id)
    if role is Role.INSTRUCTOR and is_assistant(request):
        raise PermissionDenied
    if role is Role.LEAD and not classroom.is_led_by(request.user):
        raise PermissionDenied
    return classroom


def is_assistant(request: HttpRequest) -> bool:
    """Whether the user is an assistant in the class that the URL names."""
    class_id = request.resolver_match.kwargs.get("class_id") if request.resolver_match else None
    if class_id is None or not request.user.is_authenticated:
        return False
    return Classroom.objects.filter(pk=class_id, assistants=request.user.pk).exists()


def role(request: HttpRequest) -> dict[str, object]:
    """Context processor: `is_assistant`, to leave out the controls that would be refused."""
    return {"is_assistant": SimpleLazyObject(lambda: is_assistant(request))}


def member_or_404(classroom: Classroom, membership_id: int | None) -> Membership:
    return get_object_or_404(classroom.memberships.select_related("learner", "classroom"), pk=membership_id)
