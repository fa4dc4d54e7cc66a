"""The instructors of a class, and whether learners can join. Only the lead changes the instructors."""

from collections.abc import Callable

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.db.models import BooleanField, Exists, ExpressionWrapper, OuterRef, Q, QuerySet
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_POST, require_safe

from courses.accounts.forms import (
    AddInstructorForm,
    ConfirmForm,
    InstructorForm,
    NicknameForm,
    RemoveMembersForm,
)
from courses.classroom import team
from courses.classroom.access import led_class_or_403, own_class_or_404
from courses.classroom.forms import JoiningForm
from courses.errors import Refused
from courses.models import Classroom, LessonProgress, Membership
from courses.people import join_limits
from courses.rehearsal import rehearsals


@never_cache
@login_required
@require_safe
def people(request: HttpRequest, class_id: int) -> HttpResponse:
    return page(request, own_class_or_404(request, class_id))


def page(request: HttpRequest, classroom: Classroom, **extra: object) -> HttpResponse:
    """The page, with a form that was refused if there is one."""
    context = {
        "classroom": classroom,
        "instructors": classroom.instructors.order_by("username"),
        "leads": classroom.is_led_by(request.user),
        "form": AddInstructorForm(),
        "confirm": ConfirmForm(),
        "joining": JoiningForm(),
        "is_locked": bool(join_limits.seconds_to_wait(request)),
        "admit": NicknameForm(),
        "removal": RemoveMembersForm(classroom=classroom),
        "members": members_of(classroom, request.GET.get("select", "")),
        **extra,
    }
    return render(request, "courses/classroom/team.html", context, status=400 if extra else 200)


def members_of(classroom: Classroom, select: str) -> QuerySet[Membership]:
    """The real members in the order in which they joined, annotated with `is_selected`. `select` is "idle"
    for those who have opened no lesson, or the id of the first member to select.
    """
    selected = Q(pk__isnull=True)
    if select == "idle":
        selected = ~Q(Exists(LessonProgress.objects.filter(learner=OuterRef("learner"))))
    elif select.isascii() and select.isdigit() and len(select) < 10:
        selected = Q(pk__gte=int(select))
    members = classroom.memberships.filter(is_rehearsal=False).order_by("pk")
    return members.annotate(is_selected=ExpressionWrapper(selected, output_field=BooleanField()))


@login_required
@require_POST
def add(request: HttpRequest, class_id: int) -> HttpResponse:
    classroom = led_class_or_403(request, class_id)
    form = AddInstructorForm(request.POST)
    if form.is_valid():
        try:
            user = team.add(classroom=classroom, whom=form.cleaned_data["whom"])
        except Refused as refusal:
            form.add_error("whom", str(refusal))
        else:
            message = _("%(name)s now teaches this class too, with the same rights as you.")
            messages.success(request, message % {"name": user.get_username()})
            return redirect("courses:people", class_id=classroom.pk)
    return page(request, classroom, form=form)


@login_required
@require_POST
def remove(request: HttpRequest, class_id: int) -> HttpResponse:
    """The lead can remove others. Every instructor can remove themselves."""
    classroom = own_class_or_404(request, class_id)
    form = InstructorForm(request.POST)
    if form.is_valid() and form.cleaned_data["user"] != request.user.pk:
        classroom = led_class_or_403(request, class_id)
    return change_team(
        request, form, lambda user_id: team.remove(classroom=classroom, user_id=user_id), class_id
    )


@login_required
@require_POST
def hand_over(request: HttpRequest, class_id: int) -> HttpResponse:
    classroom = led_class_or_403(request, class_id)
    form = InstructorForm(request.POST)
    return change_team(
        request, form, lambda user_id: team.hand_over(classroom=classroom, user_id=user_id), class_id
    )


def change_team(
    request: HttpRequest, form: InstructorForm, change: Callable[[int], object], class_id: int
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
    return redirect("courses:people", class_id=class_id)


@login_required
@require_POST
def end(request: HttpRequest, class_id: int) -> HttpResponse:
    classroom = led_class_or_403(request, class_id)
    form = ConfirmForm(request.POST)
    if not form.is_valid():
        return page(request, classroom, confirm=form)
    rehearsals.remove(
        classroom=classroom
    )  # while the class exists, because only it knows its simulated learners
    team.end(classroom=classroom)
    messages.success(request, _("The class %(name)s is deleted.") % {"name": classroom.name})
    return redirect("courses:teach")
