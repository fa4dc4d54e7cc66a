"""Start and end a rehearsal, and remove its learners."""

from django.conf import settings
from django.http import HttpResponse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST

from courses.classroom.access import Role, class_view
from courses.classroom.parts import part_response
from courses.errors import Refused
from courses.models import Classroom
from courses.rehearsal import rehearsals
from courses.rehearsal.console_parts import RehearsalPart
from courses.rehearsal.forms import RehearsalForm
from k8sarch.site.htmx import HtmxRequest

PART = RehearsalPart()


@require_POST
@class_view(role=Role.ASSISTANT)
def rehearsal_begin(request: HtmxRequest, classroom: Classroom) -> HttpResponse:
    form = RehearsalForm(request.POST)
    refusal = ""
    if not form.is_valid():
        refusal = _("Enter how many learners to simulate. Nothing was changed.")
    else:
        target = rehearsals.target_of(classroom, loopback_url(request), tls=settings.SESSION_COOKIE_SECURE)
        try:
            rehearsals.begin(classroom=classroom, target=target, counts=form.cleaned_data)
        except Refused as error:
            refusal = str(error)
    return part_response(request, classroom, PART, refusal=refusal)


@require_POST
@class_view(role=Role.ASSISTANT)
def rehearsal_end(request: HtmxRequest, classroom: Classroom) -> HttpResponse:
    rehearsals.end(classroom=classroom)
    return part_response(request, classroom, PART)


@require_POST
@class_view(role=Role.ASSISTANT)
def rehearsal_remove(request: HtmxRequest, classroom: Classroom) -> HttpResponse:
    rehearsals.remove(classroom=classroom)
    return part_response(request, classroom, PART)


def loopback_url(request: HtmxRequest) -> str:
    """Where this server listens on its own machine, regardless of the Host header."""
    server = getattr(request, "scope", {}).get("server") or ("127.0.0.1", request.get_port())
    return f"http://127.0.0.1:{server[1]}"
