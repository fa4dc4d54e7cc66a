"""Begin and undo a fault for the whole class."""

from django.http import HttpRequest
from django.shortcuts import get_object_or_404
from django.utils.translation import gettext as _

from courses import catalogue
from courses.classroom.controls import clean, control, instructor_of
from courses.classroom.faults import class_faults
from courses.classroom.faults.forms import ClassFaultForm, build_fault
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
