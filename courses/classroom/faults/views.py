"""Start and undo a fault for the whole class, and show its recovery curves."""

from django.contrib.auth.decorators import login_required
from django.contrib.auth.models import User
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, render
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_POST, require_safe

from courses import catalogue
from courses.classroom.access import own_class_or_404
from courses.classroom.faults import class_events, class_faults
from courses.classroom.faults.console_parts import ClassFaultPart, NextEventPart
from courses.classroom.faults.forms import ClassFaultForm, fault_buttons, fault_for_all
from courses.classroom.faults.recoveries import with_names
from courses.classroom.parts import part_response
from courses.classroom.predictions.boards import lesson_of
from courses.errors import Refused
from courses.models import ClassFault
from k8sarch.cluster import spec_from
from k8sarch.site.htmx import HtmxRequest

PART = ClassFaultPart()


@login_required
@require_POST
def class_fault(request: HtmxRequest, class_id: int) -> HttpResponse:
    """Start a fault: that of a button (`ready`), or any other. The first request shows what the fault will
    do; with `is_confirmed` it happens.
    """
    found = own_class_or_404(request, class_id)
    lesson = lesson_of(found)
    if lesson is None:
        return part_response(request, found, PART, refusal=_("Choose the lesson of the class first."))
    spec = spec_from(dict(catalogue.current().clusters[lesson.cluster]))
    ready = next((each for each in fault_buttons(lesson) if each.name == request.POST.get("ready")), None)
    given = ready.settings if ready else request.POST
    form = ClassFaultForm(given, spec=spec)
    if not form.is_valid():
        message = " ".join(str(error) for errors in form.errors.values() for error in errors)
        return part_response(request, found, PART, refusal=message, class_fault_form=form, is_other=True)
    fault = fault_for_all(form.cleaned_data)
    reach = class_faults.reach_of(found, lesson)
    if reach["clusters"] and not request.POST.get("is_confirmed"):
        asked = {"fault": fault, "form": form, **reach}
        if request.htmx:
            return part_response(request, found, PART, class_fault_asked=asked)
        context = {"classroom": found, "class_fault_asked": asked}
        return render(request, "courses/console/class_fault_asked.html", context)
    assert isinstance(request.user, User), "login_required lets nobody else in"
    try:
        class_faults.begin(
            classroom=found,
            by=request.user,
            fault=fault,
            at=form.at_microseconds,
            leaves_out=form.cleaned_data["leaves_out"],
        )
    except Refused as refusal:
        return part_response(request, found, PART, refusal=str(refusal))
    return part_response(request, found, PART)


@login_required
@require_POST
def next_event(request: HtmxRequest, class_id: int) -> HttpResponse:
    """Send all clusters to the next event."""
    found = own_class_or_404(request, class_id)
    try:
        class_events.go_on(classroom=found)
    except Refused as refusal:
        return part_response(request, found, NextEventPart(), refusal=str(refusal))
    return part_response(request, found, NextEventPart())


@login_required
@require_POST
def class_fault_undo(request: HtmxRequest, class_id: int, fault_id: int) -> HttpResponse:
    """Undo a fault in every cluster of the class."""
    found = own_class_or_404(request, class_id)
    class_faults.undo(class_fault=get_object_or_404(ClassFault, pk=fault_id, classroom=found))
    return part_response(request, found, PART)


@never_cache
@login_required
@require_safe
def class_fault_form(request: HtmxRequest, class_id: int) -> HttpResponse:
    """The form for any other fault, as a page or for htmx."""
    found = own_class_or_404(request, class_id)
    lesson = lesson_of(found)
    if lesson is None:
        return part_response(request, found, PART, refusal=_("Choose the lesson of the class first."))
    form = ClassFaultForm(spec=spec_from(dict(catalogue.current().clusters[lesson.cluster])))
    name = "_class_fault_form" if request.htmx else "class_fault_form"
    return render(request, f"courses/console/{name}.html", {"classroom": found, "class_fault_form": form})


@never_cache
@login_required
@require_safe
def class_fault_curves(request: HtmxRequest, class_id: int, fault_id: int) -> HttpResponse:
    """The recovery curves with names. `?part=1` returns only the part that is updated live."""
    found = own_class_or_404(request, class_id)
    row = get_object_or_404(ClassFault, pk=fault_id, classroom=found)
    context = {"classroom": found, **with_names(row)}
    name = "_class_fault_curves" if request.GET.get("part") else "class_fault_curves"
    return render(request, f"courses/console/{name}.html", context)


@login_required
@require_POST
def class_fault_shown(request: HtmxRequest, class_id: int, fault_id: int) -> HttpResponse:
    """Show the curves on the projector (`is_shown`) or remove them."""
    found = own_class_or_404(request, class_id)
    row = get_object_or_404(ClassFault, pk=fault_id, classroom=found)
    (class_faults.show if request.POST.get("is_shown") else class_faults.close)(class_fault=row)
    return part_response(request, found, PART)
