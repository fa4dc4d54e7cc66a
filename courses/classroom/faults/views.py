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
from courses.classroom.faults.forms import ClassFaultForm, build_fault, fault_buttons
from courses.classroom.faults.recoveries import named_context
from courses.classroom.parts import part_response
from courses.classroom.predictions.boards import lesson_of
from courses.errors import Refused
from courses.models import ClassFault
from k8sarch.cluster import parse_spec
from k8sarch.site.htmx import HtmxRequest

PART = ClassFaultPart()


@login_required
@require_POST
def class_fault(request: HtmxRequest, class_id: int) -> HttpResponse:
    """Start a fault: that of a button (`ready`), or any other. The first request shows what the fault will
    do; with `is_confirmed` it happens.
    """
    classroom = own_class_or_404(request, class_id)
    lesson = lesson_of(classroom)
    if lesson is None:
        return part_response(request, classroom, PART, refusal=_("Choose the lesson of the class first."))
    spec = parse_spec(dict(catalogue.current().clusters[lesson.cluster]))
    button = next((each for each in fault_buttons(lesson) if each.name == request.POST.get("ready")), None)
    data = button.settings if button else request.POST
    form = ClassFaultForm(data, spec=spec)
    if not form.is_valid():
        message = " ".join(str(error) for errors in form.errors.values() for error in errors)
        return part_response(request, classroom, PART, refusal=message, class_fault_form=form, is_other=True)
    fault = build_fault(form.cleaned_data)
    reach = class_faults.count_affected(classroom, lesson)
    if reach["clusters"] and not request.POST.get("is_confirmed"):
        confirmation = {"fault": fault, "form": form, **reach}
        if request.htmx:
            return part_response(request, classroom, PART, class_fault_asked=confirmation)
        context = {"classroom": classroom, "class_fault_asked": confirmation}
        return render(request, "courses/console/class_fault_asked.html", context)
    assert isinstance(request.user, User), "login_required lets nobody else in"
    try:
        class_faults.begin(
            classroom=classroom,
            by=request.user,
            fault=fault,
            at=form.at_microseconds,
            leaves_out=form.cleaned_data["leaves_out"],
        )
    except Refused as refusal:
        return part_response(request, classroom, PART, refusal=str(refusal))
    return part_response(request, classroom, PART)


@login_required
@require_POST
def next_event(request: HtmxRequest, class_id: int) -> HttpResponse:
    """Send all clusters to the next event."""
    classroom = own_class_or_404(request, class_id)
    try:
        class_events.advance(classroom=classroom)
    except Refused as refusal:
        return part_response(request, classroom, NextEventPart(), refusal=str(refusal))
    return part_response(request, classroom, NextEventPart())


@login_required
@require_POST
def class_fault_undo(request: HtmxRequest, class_id: int, fault_id: int) -> HttpResponse:
    """Undo a fault in every cluster of the class."""
    classroom = own_class_or_404(request, class_id)
    class_faults.undo(class_fault=get_object_or_404(ClassFault, pk=fault_id, classroom=classroom))
    return part_response(request, classroom, PART)


@never_cache
@login_required
@require_safe
def class_fault_form(request: HtmxRequest, class_id: int) -> HttpResponse:
    """The form for any other fault, as a page or for htmx."""
    classroom = own_class_or_404(request, class_id)
    lesson = lesson_of(classroom)
    if lesson is None:
        return part_response(request, classroom, PART, refusal=_("Choose the lesson of the class first."))
    form = ClassFaultForm(spec=parse_spec(dict(catalogue.current().clusters[lesson.cluster])))
    name = "_class_fault_form" if request.htmx else "class_fault_form"
    return render(request, f"courses/console/{name}.html", {"classroom": classroom, "class_fault_form": form})


@never_cache
@login_required
@require_safe
def class_fault_curves(request: HtmxRequest, class_id: int, fault_id: int) -> HttpResponse:
    """The recovery curves with names. `?part=1` returns only the part that is updated live."""
    classroom = own_class_or_404(request, class_id)
    row = get_object_or_404(ClassFault, pk=fault_id, classroom=classroom)
    context = {"classroom": classroom, **named_context(row)}
    name = "_class_fault_curves" if request.GET.get("part") else "class_fault_curves"
    return render(request, f"courses/console/{name}.html", context)


@login_required
@require_POST
def class_fault_shown(request: HtmxRequest, class_id: int, fault_id: int) -> HttpResponse:
    """Show the curves of a fault on the projector (`curves`), or else one of the clusters."""
    classroom = own_class_or_404(request, class_id)
    row = get_object_or_404(ClassFault, pk=fault_id, classroom=classroom)
    class_faults.show(class_fault=row, curves=bool(request.POST.get("curves")))
    return part_response(request, classroom, PART)
