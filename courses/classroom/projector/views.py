"""The projector of a class, and the controls for it."""

from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404, render
from django.utils.http import urlencode
from django.utils.safestring import mark_safe
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_POST, require_safe

from courses.classroom import classes
from courses.classroom.access import Role, class_view, member_or_404
from courses.classroom.help.console_parts import HelpPart
from courses.classroom.parts import part_response
from courses.classroom.projector import spotlight
from courses.classroom.projector.console_parts import ProjectorPart
from courses.classroom.projector.consumers import render_content, sign_url
from courses.classroom.projector.content import CLUSTER, SPOTLIGHT, current_content
from courses.classroom.projector.forms import SpotlightForm
from courses.classroom.public_urls import join_url
from courses.errors import Refused
from courses.models import Classroom, Spotlight
from k8sarch.site.htmx import HtmxRequest


@never_cache
@require_safe
@class_view(role=Role.ASSISTANT)
def projector(request: HtmxRequest, classroom: Classroom) -> HttpResponse:
    """The projector's page. It shows no names and nothing about a single learner."""
    url, shown = join_url(request), current_content(classroom)
    query = urlencode({"join": sign_url(url)})
    context = {
        "classroom": classroom,
        "has_stage": shown.mode in (CLUSTER, SPOTLIGHT),
        "shown": mark_safe(render_content(classroom, shown, url)),
        "socket": f"/ws/classes/{classroom.pk}/projector/?{query}",
    }
    return render(request, "courses/projector/page.html", context)


@require_POST
@class_view(role=Role.ASSISTANT)
def projector_join_code(request: HtmxRequest, classroom: Classroom) -> HttpResponse:
    """Show how to join."""
    classes.show_join_code(classroom=classroom)
    return part_response(request, classroom, ProjectorPart())


@require_POST
@class_view(role=Role.ASSISTANT)
def spotlight_ask(request: HtmxRequest, classroom: Classroom) -> HttpResponse:
    """Ask a learner to show their cluster on the projector."""
    form = SpotlightForm(request.POST)
    if not form.is_valid():
        raise Http404(_("There is no such person in this class."))
    membership = member_or_404(classroom, form.cleaned_data["membership"])
    refusal = ""
    try:
        spotlight.ask(membership=membership, is_named=form.cleaned_data["is_named"])
    except Refused as error:
        refusal = str(error)
    return part_response(request, classroom, HelpPart(), refusal=refusal, chosen=membership)


@require_POST
@class_view(role=Role.ASSISTANT)
def spotlight_end(request: HtmxRequest, classroom: Classroom, spotlight_id: int) -> HttpResponse:
    """End the spotlight or withdraw the request."""
    rows = Spotlight.objects.filter(membership__classroom=classroom).select_related("membership__learner")
    row = get_object_or_404(rows, pk=spotlight_id)
    spotlight.end(spotlight=row)
    return part_response(request, classroom, HelpPart(), chosen=row.membership)
