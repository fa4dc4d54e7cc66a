"""The whole term: for instructors and for a learner, its time zone, and its copy."""

from django.contrib import messages
from django.core.exceptions import PermissionDenied
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_safe

from courses.catalogue import term_plan
from courses.classroom import plans
from courses.classroom.access import Role
from courses.classroom.groups import list_groups, select_group
from courses.identity import users
from courses.models import Classroom
from courses.term import copies, group_shifts, schedule, weeks
from courses.term.forms import CopyForm, ZoneForm
from courses.term.views.class_pages import (
    FORM_METHODS,
    atomic_save,
    form_page,
    post_data,
    redirect_to_term,
    term_view,
    user_of,
)
from k8sarch.sandbox.web.identity import known_owner


@term_view("GET", "HEAD", role=Role.ASSISTANT)
def term(request: HttpRequest, classroom: Classroom) -> HttpResponse:
    group, members = select_group(request, classroom), classroom.memberships.filter(is_rehearsal=False)
    if group:
        members = members.filter(group=group)
    sections = schedule.sections_of(classroom, schedule.load_class_items(classroom, group, members))
    shifts = group_shifts.list_shifts(classroom)
    current = plans.current_week(classroom)
    requested_weeks = (
        section.week
        for section in sections
        if section.week and str(section.week.pk) == request.GET.get("week")
    )
    context = {
        "classroom": classroom,
        "sections": sections,
        "current": current,
        "opened": next(requested_weeks, current),
        "points": sum(section.points for section in sections),
        "learners": members.count(),
        "group": group,
        "has_groups": bool(shifts or list_groups(classroom)),
        "shifts": [shift for shift in shifts if shift.group == group],
        "shifted_groups": len({shift.group for shift in shifts}),
        "planned_weeks": 0 if current else len(term_plan.current()),
    }
    return render(request, "courses/term/term.html", context)


@never_cache
@require_safe
def my_term(request: HttpRequest) -> HttpResponse:
    terms, all_items = [], []
    for member in schedule.memberships_of(known_owner(request.session) or ""):
        classroom = member.classroom
        items = schedule.items_of(classroom, member)
        terms.append((classroom, schedule.sections_of(classroom, items), plans.current_week(classroom)))
        all_items += items
    context = {"terms": terms, "asked": schedule.to_do(all_items), "opened": request.GET.get("week")}
    return render(request, "courses/term/mine.html", context)


@term_view(*FORM_METHODS, role=Role.INSTRUCTOR)
def zone(request: HttpRequest, classroom: Classroom) -> HttpResponse:
    form = ZoneForm(post_data(request), initial={"time_zone": classroom.zone.key})
    if form.is_valid():
        weeks.set_zone(
            classroom, form.cleaned_data["time_zone"], keeps_times=form.cleaned_data["keeps_times"]
        )
        messages.success(request, _("The time zone is now %(zone)s.") % {"zone": classroom.time_zone})
        return redirect_to_term(classroom)
    return form_page(request, classroom, "zone", form)


@term_view(*FORM_METHODS, role=Role.INSTRUCTOR)
def copy(request: HttpRequest, classroom: Classroom) -> HttpResponse:
    # An instructor from an LMS has no permission, but needs the copy for next term's course.
    if not request.user.has_perm(users.CREATE_CLASSES) and not hasattr(classroom, "lms_course"):
        raise PermissionDenied
    form, first_day = CopyForm(post_data(request)), copies.first_day(classroom)
    if first_day is None:
        del form.fields["begins"]
    if form.is_valid():
        with atomic_save(form):
            name, begins = form.cleaned_data["name"], form.cleaned_data.get("begins")
            new_class = copies.copy_class(classroom=classroom, by=user_of(request), name=name, begins=begins)
            messages.success(request, _("This is the new class. Check its dates against your holidays."))
            return redirect_to_term(new_class)
    return form_page(request, classroom, "copy", form, first=first_day)
