"""The views behind the controls of a console. They only act: the console's socket shows the result."""

from collections.abc import Callable
from functools import wraps
from typing import Any

from django import forms
from django.contrib import messages
from django.contrib.auth.models import User
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.html import escape
from django.views.decorators.http import require_POST

from courses.classroom.access import Role, View, class_view
from courses.errors import Refused
from courses.models import Classroom, Membership
from k8sarch.site.htmx import HtmxRequest


def control(action: Callable[..., None]) -> View:
    """Make a view of `action(request, classroom, ...)`, for POST requests of the whole team.

    If the action raises Refused, htmx gets the reason as the response, and otherwise an empty one. An
    ordinary form leads to the console, which shows the reason.
    """

    @require_POST
    @class_view(role=Role.ASSISTANT)
    @wraps(action)
    def view(request: HtmxRequest, classroom: Classroom, **kwargs: object) -> HttpResponse:
        refusal = ""
        try:
            action(request, classroom, **kwargs)
        except Refused as error:
            refusal = str(error)
        if request.htmx:
            return HttpResponse(escape(refusal))
        if refusal:
            messages.error(request, refusal)
        return redirect(console_url(classroom))

    return view


def clean(form: forms.Form) -> dict[str, Any]:
    """Return the data of a form. Raises Refused with its first error."""
    for name, errors in form.errors.items():
        label = form.fields[name].label if name in form.fields else ""
        raise Refused(f"{label}: {errors[0]}" if label else str(errors[0]))
    return form.cleaned_data


def instructor_of(request: HttpRequest) -> User:
    assert isinstance(request.user, User), "class_view lets nobody else in"
    return request.user


def console_url(classroom: Classroom, chosen: Membership | None = None) -> str:
    """The URL of the console, with that learner selected."""
    query = {"learner": chosen.learner_id} if chosen else None
    return reverse("courses:live", args=[classroom.pk], query=query)
