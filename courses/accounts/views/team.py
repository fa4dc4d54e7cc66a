"""The teaching team of a class. Only the lead changes it."""

from collections.abc import Callable

from django.contrib import messages
from django.contrib.auth.models import User
from django.core.exceptions import PermissionDenied
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST

from courses.accounts.forms import ConfirmForm, InstructorForm
from courses.accounts.roster_forms import InvitationForm, LinkForm, TutorForm
from courses.accounts.views.people import page
from courses.classroom import team
from courses.classroom.access import Role, class_view
from courses.errors import Refused
from courses.models import Classroom
from courses.rehearsal import demo_term, rehearsals


@require_POST
@class_view(role=Role.LEAD)
def invite(request: HttpRequest, classroom: Classroom) -> HttpResponse:
    assert isinstance(request.user, User), "class_view lets nobody else in"
    form = InvitationForm(request.POST)
    if form.is_valid():
        try:
            team.invite(classroom=classroom, by=request.user, **form.cleaned_data)
        except Refused as refusal:
            form.add_error("note", str(refusal))
        else:
            return redirect(reverse("courses:people", args=[classroom.pk], fragment="team"))
    return page(request, classroom, invite=form)


@require_POST
@class_view(role=Role.LEAD)
def withdraw(request: HttpRequest, classroom: Classroom) -> HttpResponse:
    form = LinkForm(request.POST)
    if form.is_valid() and classroom.links.filter(pk=form.cleaned_data["link"]).delete()[0]:
        messages.success(request, _("The link no longer works."))
    return redirect("courses:people", class_id=classroom.pk)


@require_POST
@class_view(role=Role.LEAD)
def set_role(request: HttpRequest, classroom: Classroom) -> HttpResponse:

    def change(user_id: int) -> None:
        user = classroom.instructors.filter(pk=user_id).first()
        if user is not None and user != request.user:
            team.set_role(classroom=classroom, user=user, is_assistant="is_assistant" in request.POST)

    return change_team(request, InstructorForm(request.POST), change, classroom)


@require_POST
@class_view(role=Role.INSTRUCTOR)
def set_tutor(request: HttpRequest, classroom: Classroom) -> HttpResponse:
    """Give a group a tutor, or with `remove` take one away."""
    form = TutorForm(request.POST)
    try:
        if not form.is_valid():
            raise Refused(_("Choose a group of the roster, and a member of the team. Nothing was changed."))
        group, user_id = form.cleaned_data["group"], form.cleaned_data["user"]
        team.set_tutor(
            classroom=classroom, group=group, user_id=user_id, is_tutor="remove" not in request.POST
        )
    except Refused as refusal:
        messages.error(request, str(refusal))
    return redirect(reverse("courses:people", args=[classroom.pk], fragment="groups"))


@require_POST
@class_view(role=Role.ASSISTANT)
def remove(request: HttpRequest, classroom: Classroom) -> HttpResponse:
    """The lead can remove others. Every instructor can remove themselves."""
    form = InstructorForm(request.POST)
    removes_another = form.is_valid() and form.cleaned_data["user"] != request.user.pk
    if removes_another and not classroom.is_led_by(request.user):
        raise PermissionDenied
    return change_team(
        request, form, lambda user_id: team.remove(classroom=classroom, user_id=user_id), classroom
    )


@require_POST
@class_view(role=Role.LEAD)
def hand_over(request: HttpRequest, classroom: Classroom) -> HttpResponse:
    form = InstructorForm(request.POST)
    return change_team(
        request, form, lambda user_id: team.hand_over(classroom=classroom, user_id=user_id), classroom
    )


def change_team(
    request: HttpRequest, form: InstructorForm, change: Callable[[int], object], classroom: Classroom
) -> HttpResponse:
    """Change the instructors, then return to the page, or to the list of classes if this user no longer
    teaches the class.
    """
    if form.is_valid():
        try:
            change(form.cleaned_data["user"])
        except Refused as refusal:
            messages.error(request, str(refusal))
    if form.is_valid() and form.cleaned_data["user"] == request.user.pk:
        return redirect("courses:teach")
    return redirect("courses:people", class_id=classroom.pk)


@require_POST
@class_view(role=Role.LEAD)
def end(request: HttpRequest, classroom: Classroom) -> HttpResponse:
    """Delete the class. The demo class needs no confirmation, unless real people have joined it."""
    form = ConfirmForm(request.POST)
    is_made_up = classroom.demo and not demo_term.has_real_members(classroom)
    if not is_made_up and not form.is_valid():
        return page(request, classroom, confirm=form)
    # This comes first, because only the class knows its simulated learners.
    rehearsals.remove(classroom=classroom)
    if classroom.demo:
        demo_term.remove(classroom)
    else:
        team.end(classroom=classroom)
    messages.success(request, _("The class %(name)s is deleted.") % {"name": classroom.name})
    return redirect("courses:teach")
