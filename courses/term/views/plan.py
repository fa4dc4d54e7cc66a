"""The plans for one class meeting, and the plan for a whole term."""

from datetime import timedelta

from django.contrib import messages
from django.core.exceptions import PermissionDenied
from django.db import transaction
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils import timezone
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from courses.catalogue import term_plan
from courses.classroom import plans
from courses.classroom.access import Role, is_assistant
from courses.errors import Refused
from courses.models import Classroom
from courses.term import assignments, weeks
from courses.term.dates import as_deadline
from courses.term.forms import TermPlanForm, zones
from courses.term.views.class_pages import (
    FORM_METHODS,
    atomic_save,
    form_page,
    post_data,
    redirect_to_term,
    term_view,
    user_of,
)


@term_view(*FORM_METHODS, role=Role.ASSISTANT)
def page(request: HttpRequest, classroom: Classroom, plan: str) -> HttpResponse:
    """One plan. A POST assigns those of its lessons that are not assigned yet."""
    chosen = plans.find(classroom, plan)
    if chosen is None:
        raise Http404(f"There is no plan {plan}.")
    assigned = set(classroom.assignments.values_list("lesson", flat=True))
    missing = [lesson for lesson in chosen.lessons if lesson.number not in assigned]
    if request.method != "POST":
        context = {"classroom": classroom, "plan": chosen, "missing": missing}
        return render(request, "courses/term/plan.html", context)
    if is_assistant(request):
        raise PermissionDenied
    try:
        with transaction.atomic():
            for lesson in missing:
                assignments.assign(
                    classroom=classroom, lesson=lesson.number, by=user_of(request), is_in_class=True
                )
    except Refused as refusal:
        messages.error(request, str(refusal))
    else:
        message = ngettext("%d lesson was assigned.", "%d lessons were assigned.", len(missing))
        messages.success(
            request, message % len(missing) if missing else _("All lessons were assigned already.")
        )
    return redirect_to_term(classroom)


@term_view(*FORM_METHODS, role=Role.INSTRUCTOR)
def for_term(request: HttpRequest, classroom: Classroom) -> HttpResponse:
    planned = term_plan.current()
    if not planned:
        raise Http404("This course has no plan for a term.")
    form = TermPlanForm(post_data(request), initial={"time_zone": classroom.zone.key, "late_penalty": 10})
    zone_name = request.POST.get("time_zone", "")
    with timezone.override(zone_name if zone_name in zones() else classroom.zone):
        if form.is_valid():
            with atomic_save(form):
                data = dict(form.cleaned_data)
                eve = timezone.localtime(data["starts_at"]) + timedelta(days=6)
                data["due_at"] = data["due_at"] or as_deadline(eve.replace(hour=23, minute=59))
                weeks.set_zone(classroom, data.pop("time_zone"))
                weeks.apply_plan(classroom=classroom, plan=planned, by=user_of(request), **data)
                messages.success(
                    request, _("The term is planned. For a holiday, edit the week after it and move it.")
                )
                return redirect_to_term(classroom)
    return form_page(request, classroom, "term_plan", form, planned=planned)
