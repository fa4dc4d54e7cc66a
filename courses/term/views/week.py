"""A week and its prepared questions."""

from django.contrib import messages
from django.forms import model_to_dict
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import gettext as _

from courses.classroom.access import Role
from courses.errors import Refused
from courses.models import Classroom, PreparedQuestion
from courses.models.term import RULE_FIELDS
from courses.term import assignments, weeks
from courses.term.dates import shifted
from courses.term.forms import MoveForm, QuestionForm, WeekForm
from courses.term.views.class_pages import (
    FORM_METHODS,
    atomic_save,
    form_page,
    post_data,
    redirect_to_term,
    term_view,
)


@term_view(*FORM_METHODS, role=Role.INSTRUCTOR)
def add(request: HttpRequest, classroom: Classroom) -> HttpResponse:
    """The form proposes the rules of the last week, seven days later."""
    initial = {}
    if last := classroom.weeks.last():
        initial = model_to_dict(last, RULE_FIELDS)
        initial |= {name: shifted(initial[name], 7, classroom.zone) for name in ("starts_at", "due_at")}
    form = WeekForm(post_data(request), initial=initial)
    if form.is_valid():
        with atomic_save(form):
            return redirect_to_term(classroom, weeks.add(classroom=classroom, **form.cleaned_data).pk)
    return form_page(request, classroom, "week", form)


@term_view(*FORM_METHODS, role=Role.INSTRUCTOR)
def change(request: HttpRequest, classroom: Classroom, week_id: int) -> HttpResponse:
    week = get_object_or_404(classroom.weeks, pk=week_id)
    form = WeekForm(post_data(request), initial=model_to_dict(week))
    if form.is_valid():
        with atomic_save(form):
            weeks.change(week, **form.cleaned_data)
            messages.success(request, _("The week is saved."))
            return redirect_to_term(classroom, week.pk)
    return form_page(request, classroom, "week", form, week=week, move=MoveForm())


@term_view("POST", role=Role.INSTRUCTOR)
def move(request: HttpRequest, classroom: Classroom, week_id: int) -> HttpResponse:
    week, form = get_object_or_404(classroom.weeks, pk=week_id), MoveForm(request.POST)
    if form.is_valid():
        weeks.move_from(week, form.cleaned_data["days"])
        messages.success(request, _("The weeks were moved."))
    else:
        messages.error(request, _("Nothing was moved. Enter a number of days from -365 to 365."))
    return redirect_to_term(classroom, week.pk)


@term_view("POST", role=Role.INSTRUCTOR)
def delete(request: HttpRequest, classroom: Classroom, week_id: int) -> HttpResponse:
    try:
        weeks.remove(get_object_or_404(classroom.weeks, pk=week_id))
    except Refused as refusal:
        messages.error(request, str(refusal))
    else:
        messages.success(request, _("The week is deleted."))
    return redirect_to_term(classroom)


@term_view(*FORM_METHODS, role=Role.INSTRUCTOR)
def questions(request: HttpRequest, classroom: Classroom, week_id: int, question_id: int = 0) -> HttpResponse:
    """List the questions of a week, and add one; or change or delete the one with `question_id`."""
    week = get_object_or_404(classroom.weeks, pk=week_id)
    row = get_object_or_404(week.questions, pk=question_id) if question_id else PreparedQuestion(week=week)
    response = redirect("courses:week_questions", classroom.pk, week.pk)
    if question_id and "delete" in request.POST:
        row.delete()
        assignments.announce(classroom)
        return response
    form = QuestionForm(post_data(request), week=week, initial=model_to_dict(row))
    if form.is_valid():
        with atomic_save(form):
            weeks.save_question(PreparedQuestion(pk=row.pk, week=week, **form.cleaned_data))
            return response
    return form_page(request, classroom, "questions", form, week=week, question=row)
