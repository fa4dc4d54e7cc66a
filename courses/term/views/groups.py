"""The dates of groups."""

from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.utils.translation import gettext as _

from courses.classroom.access import Role
from courses.models import Classroom
from courses.term import assignments, group_shifts
from courses.term.forms import GroupShiftForm
from courses.term.views.class_pages import FORM_METHODS, form_page, post_data, term_view


@term_view(*FORM_METHODS, role=Role.INSTRUCTOR)
def shift(request: HttpRequest, classroom: Classroom) -> HttpResponse:
    shifts = group_shifts.list_shifts(classroom)
    form = GroupShiftForm(post_data(request), classroom=classroom, shifted={row.group for row in shifts})
    if form.is_valid():
        group_shifts.shift(classroom=classroom, **form.cleaned_data)
        assignments.announce(classroom)
        messages.success(request, _("The dates of %(group)s are saved.") % form.cleaned_data)
        return redirect("courses:group_dates", classroom.pk)
    return form_page(request, classroom, "group_dates", form, shifts=shifts)
