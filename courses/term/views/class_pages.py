"""What the views of the Term tab share."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from functools import wraps
from typing import Any

from django import forms
from django.contrib.auth.models import User
from django.db import transaction
from django.http import HttpRequest, HttpResponse, QueryDict
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils import timezone
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods

from courses.classroom.access import Role, class_view
from courses.errors import Refused
from courses.models import Classroom

FORM_METHODS = ("GET", "HEAD", "POST")
View = Callable[..., HttpResponse]


def term_view(*methods: str, role: Role) -> Callable[[View], View]:
    """Make a `class_view` that accepts `methods`, is never cached, and runs in the time zone of its class."""

    def decorate(view: View) -> View:
        @never_cache
        @require_http_methods(methods)
        @class_view(role=role)
        @wraps(view)
        def wrapped(request: HttpRequest, classroom: Classroom, **kwargs: Any) -> HttpResponse:
            with timezone.override(classroom.zone):
                return view(request, classroom, **kwargs)

        return wrapped

    return decorate


def user_of(request: HttpRequest) -> User:
    assert isinstance(request.user, User), "login_required lets nobody else in"
    return request.user


def post_data(request: HttpRequest) -> QueryDict | None:
    return request.POST if request.method == "POST" else None


@contextmanager
def atomic_save(form: forms.Form) -> Iterator[None]:
    """A transaction. A refusal rolls it back, and becomes an error of the form."""
    try:
        with transaction.atomic():
            yield
    except Refused as refusal:
        form.add_error(None, str(refusal))


def form_page(
    request: HttpRequest, classroom: Classroom, name: str, form: forms.Form, **more: object
) -> HttpResponse:
    context = {"classroom": classroom, "form": form, **more}
    return render(request, f"courses/term/{name}.html", context, status=400 if form.errors else 200)


def redirect_to_term(classroom: Classroom, week_id: int | None = None) -> HttpResponse:
    """Redirect to the Term tab, with that week open."""
    return redirect(
        reverse("courses:term", args=[classroom.pk], query={"week": week_id} if week_id else None)
    )
