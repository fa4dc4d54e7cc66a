"""Start and undo a fault for the whole class, and show its recovery curves."""

from django.contrib.auth.models import User
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, render
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_POST, require_safe

from courses import catalogue
from courses.classroom.access import Role, class_view
from courses.classroom.faults import class_events, class_faults
from courses.classroom.faults.console_parts import ClassFaultPart, NextEventPart
from courses.classroom.faults.forms import ClassFaultForm, build_fault, fault_buttons
from courses.classroom.faults.recoveries import named_context
from courses.classroom.parts import part_response
from courses.classroom.predictions.boards import lesson_of
from courses.errors import Refused
from courses.models import ClassFault, Classroom
from k8sarch.cluster import parse_spec
from k8sarch.site.htmx import HtmxRequest

PART = ClassFaultPart()


@require_POST
@class_view(role=Role.ASSISTANT)
def class_fault(request: HtmxRequest, classroom: Classroom) -> HttpResponse:
    """Start a fault: that of a button (`ready`), or any other. The first request shows what the fault will
    do; with `is_confirmed` it happens.
    """
    lesson = lesson_of(classroom)
    if lesson is None:
        return part_response(request, classroom, PART, refusal=_("Choose the lesson of the class first."))
    spec = parse_spec(dict(catalogue.current().clusters[lesson.cluster]))
    button = next(
        (button for button in fault_buttons(lesson) if button.name == request.POST.get("ready")), None
    )
    data = button.settings if button else request.POST
    form = ClassFaultForm(data, spec=spec)
    if not form.is_valid():
        message = " ".join(str(error) for errors in form.errors.values() for error in errors)
        return part_response(request, classroom, PART, refusal=message, class_fault_form=form, is_other=True)
    fault = build_fault(form.cleaned_data)
    counts = class_faults.count_affected(classroom, lesson)
    if counts["clusters"] and not request.POST.get("is_confirmed"):
        confirmation = {"fault": fault, "form": form, **counts}
        if request.htmx:
            return part_response(request, classroom, PART, class_fault_asked=confirmation)
        context = {"classroom": classroom, "class_fault_asked": confirmation}
        return render(request, "courses/console/class_fault_asked.html", context)
    assert isinstance(request.user, User), "class_view lets nobody else in"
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


@require_POST
@class_view(role=Role.ASSISTANT)
def next_event(request: HtmxRequest, classroom: Classroom) -> HttpResponse:
    """Send all clusters to the next event."""
    try:
        class_events.advance(classroom=classroom)
    except Refused as refusal:
        return part_response(request, classroom, NextEventPart(), refusal=str(refusal))
    return part_response(request, classroom, NextEventPart())


@require_POST
@class_view(role=Role.ASSISTANT)
def class_fault_undo(request: HtmxRequest, classroom: Classroom, fault_id: int) -> HttpResponse:
    """Undo a fault in every cluster of the class."""
    class_faults.undo(class_fault=get_object_or_404(ClassFault, pk=fault_id, classroom=classroom))
    return part_response(request, classroom, PART)


@never_cache
@require_safe
@class_view(role=Role.ASSISTANT)
def class_fault_form(request: HtmxRequest, classroom: Classroom) -> HttpResponse:
    """The form for any other fault, as a page or for htmx."""
    lesson = lesson_of(classroom)
    if lesson is None:
        return part_response(request, classroom, PART, refusal=_("Choose the lesson of the class first."))
    form = ClassFaultForm(spec=parse_spec(dict(catalogue.current().clusters[lesson.cluster])))
    name = "_class_fault_form" if request.htmx else "class_fault_form"
    return render(request, f"courses/console/{name}.html", {"classroom": classroom, "class_fault_form": form})


@never_cache
@require_safe
@class_view(role=Role.ASSISTANT)
def class_fault_curves(request: HtmxRequest, classroom: Classroom, fault_id: int) -> HttpResponse:
    """The recovery curves with names. `?part=1` returns only the part that is updated live."""
    row = get_object_or_404(ClassFault, pk=fault_id, classroom=classroom)
    context = {"classroom": classroom, **named_context(row)}
    name = "_class_fault_curves" if request.GET.get("part") else "class_fault_curves"
    return render(request, f"courses/console/{name}.html", context)


@require_POST
@class_view(role=Role.ASSISTANT)
def class_fault_shown(request: HtmxRequest, classroom: Classroom, fault_id: int) -> HttpResponse:
    """Show the curves of a fault on the projector (`curves`), or else one of the clusters."""
    row = get_object_or_404(ClassFault, pk=fault_id, classroom=classroom)
    class_faults.show(class_fault=row, curves=bool(request.POST.get("curves")))
    return part_response(request, classroom, PART)
