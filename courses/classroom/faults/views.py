"""Begin and undo a fault for the whole class, and show its recovery curves."""

from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, render
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_safe

from courses import catalogue
from courses.classroom.access import Role, class_view
from courses.classroom.controls import clean, control, instructor_of
from courses.classroom.faults import class_faults
from courses.classroom.faults.forms import ClassFaultForm, build_fault
from courses.classroom.faults.recoveries import named_context
from courses.errors import Refused
from courses.models import Classroom


@control
def begin(request: HttpRequest, classroom: Classroom) -> None:
    lesson = catalogue.current().numbered(classroom.lesson)
    if lesson is None or classroom.lectures.filter(ended_at=None).exists():
        raise Refused(_("Only a class that works alone has clusters to break. Nothing was changed."))
    fault = build_fault(clean(ClassFaultForm(request.POST, lesson=lesson)))
    class_faults.begin(classroom=classroom, by=instructor_of(request), fault=fault)


@control
def undo(request: HttpRequest, classroom: Classroom, fault_id: int) -> None:
    class_faults.undo(class_fault=get_object_or_404(classroom.class_faults, pk=fault_id))


@never_cache
@require_safe
@class_view(role=Role.ASSISTANT)
def curves(request: HttpRequest, classroom: Classroom, fault_id: int) -> HttpResponse:
    """The recovery curves with names. `?part=1` returns only the part that is updated live."""
    row = get_object_or_404(classroom.class_faults, pk=fault_id)
    context = {"classroom": classroom, **named_context(row)}
    name = "_class_fault_curves" if request.GET.get("part") else "class_fault_curves"
    return render(request, f"courses/console/{name}.html", context)
