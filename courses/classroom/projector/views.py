"""The projector of a class, and the controls for it."""

from django.contrib.auth.decorators import login_required
from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404, render
from django.utils.http import urlencode
from django.utils.safestring import mark_safe
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_POST, require_safe

from courses.classroom import classes
from courses.classroom.access import member_or_404, own_class_or_404
from courses.classroom.help.console_parts import HelpPart
from courses.classroom.parts import part_response
from courses.classroom.projector import spotlight
from courses.classroom.projector.console_parts import ProjectorPart
from courses.classroom.projector.consumers import render_content, sign_url
from courses.classroom.projector.content import CLUSTER, SPOTLIGHT, current_content
from courses.classroom.projector.forms import SpotlightForm
from courses.classroom.public_urls import join_url
from courses.errors import Refused
from courses.models import Spotlight
from k8sarch.site.htmx import HtmxRequest


@never_cache
@login_required
@require_safe
def projector(request: HtmxRequest, class_id: int) -> HttpResponse:
    """The projector's page. It shows no names and nothing about a single learner."""
    classroom = own_class_or_404(request, class_id)
    url, shown = join_url(request), current_content(classroom)
    query = urlencode({"join": sign_url(url)})
    context = {
        "classroom": classroom,
        "has_stage": shown.mode in (CLUSTER, SPOTLIGHT),
        "shown": mark_safe(render_content(classroom, shown, url)),
        "socket": f"/ws/classes/{classroom.pk}/projector/?{query}",
    }
    return render(request, "courses/projector/page.html", context)


@login_required
@require_POST
def projector_join_code(request: HtmxRequest, class_id: int) -> HttpResponse:
    """Show how to join."""
    classroom = own_class_or_404(request, class_id)
    classes.show_join_code(classroom=classroom)
    return part_response(request, classroom, ProjectorPart())


@login_required
@require_POST
def spotlight_ask(request: HtmxRequest, class_id: int) -> HttpResponse:
    """Ask a learner to show their cluster on the projector."""
    classroom = own_class_or_404(request, class_id)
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


@login_required
@require_POST
def spotlight_end(request: HtmxRequest, class_id: int, spotlight_id: int) -> HttpResponse:
    """End the spotlight or withdraw the request."""
    classroom = own_class_or_404(request, class_id)
    rows = Spotlight.objects.filter(membership__classroom=classroom).select_related("membership__learner")
    row = get_object_or_404(rows, pk=spotlight_id)
    spotlight.end(spotlight=row)
    return part_response(request, classroom, HelpPart(), chosen=row.membership)
