"""The projector of a class, and the controls for it."""

from django.http import HttpResponse
from django.shortcuts import get_object_or_404, render
from django.utils.http import urlencode
from django.utils.safestring import mark_safe
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_safe

from courses import notices
from courses.classroom.access import Role, class_view, member_or_404
from courses.classroom.controls import clean, control
from courses.classroom.lectures import lectures
from courses.classroom.projector import spotlight
from courses.classroom.projector.consumers import render_content, sign_url
from courses.classroom.projector.content import SPOTLIGHT, current_content
from courses.classroom.projector.forms import ProjectorForm, SpotlightForm
from courses.classroom.public_urls import join_url
from courses.models import Classroom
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
        "has_stage": shown.mode == SPOTLIGHT,
        **(lectures.build_page_context(shown.lecture) if shown.lecture else {}),
        "shown": mark_safe(render_content(classroom, shown, url)),
        "socket": f"/ws/classes/{classroom.pk}/projector/?{query}",
    }
    return render(request, "courses/projector/page.html", context)


@control
def set_projector(request: HtmxRequest, classroom: Classroom) -> None:
    """Choose what the projector shows while the class works alone."""
    Classroom.objects.filter(pk=classroom.pk).update(**clean(ProjectorForm(request.POST)))
    notices.refresh_consoles([classroom.pk])


@control
def spotlight_ask(request: HtmxRequest, classroom: Classroom) -> None:
    """Ask a learner to show their cluster on the projector."""
    data = clean(SpotlightForm(request.POST))
    spotlight.ask(membership=member_or_404(classroom, data["membership"]), is_named=data["is_named"])


@control
def spotlight_end(request: HtmxRequest, classroom: Classroom, spotlight_id: int) -> None:
    """End the spotlight or withdraw the request."""
    spotlight.end(spotlight=get_object_or_404(spotlight.open_requests(classroom.pk), pk=spotlight_id))
