"""The console's controls for the prediction board."""

from collections.abc import Callable

from django.http import HttpResponse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST

from courses import catalogue
from courses.catalogue.lesson import Lesson
from courses.classroom.access import Role, class_view
from courses.classroom.parts import part_response
from courses.classroom.predictions import boards
from courses.classroom.predictions.console_parts import BoardPart
from courses.classroom.predictions.forms import BoardForm
from courses.errors import Refused
from courses.models import Classroom
from k8sarch.site.htmx import HtmxRequest

PART = BoardPart()


@require_POST
@class_view(role=Role.ASSISTANT)
def board_show(request: HtmxRequest, classroom: Classroom) -> HttpResponse:
    """Show the question on the projector."""
    return _change_board(request, classroom, boards.show)


@require_POST
@class_view(role=Role.ASSISTANT)
def board_votes(request: HtmxRequest, classroom: Classroom) -> HttpResponse:
    """Show the votes on the projector, but not the result."""
    return _change_board(request, classroom, boards.show_votes)


@require_POST
@class_view(role=Role.ASSISTANT)
def board_reveal(request: HtmxRequest, classroom: Classroom) -> HttpResponse:
    """Show the measured result to everybody."""
    return _change_board(request, classroom, boards.reveal)


def _change_board(request: HtmxRequest, classroom: Classroom, change: Callable[..., object]) -> HttpResponse:
    lesson = _chosen_lesson(request)
    refusal = ""
    if lesson is None:
        refusal = _("There is no such lesson. Nothing was changed.")
    else:
        try:
            change(classroom=classroom, lesson=lesson)
        except Refused as error:
            refusal = str(error)
    return part_response(request, classroom, PART, refusal=refusal)


def _chosen_lesson(request: HtmxRequest) -> Lesson | None:
    form = BoardForm(request.POST)
    return catalogue.current().numbered(form.cleaned_data["lesson"]) if form.is_valid() else None


@require_POST
@class_view(role=Role.ASSISTANT)
def board_close(request: HtmxRequest, classroom: Classroom) -> HttpResponse:
    boards.close(classroom=classroom)
    return part_response(request, classroom, PART)
