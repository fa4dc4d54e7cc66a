"""The projector of a class, and the controls for it."""

from django.http import HttpResponse
from django.shortcuts import render
from django.utils.http import urlencode
from django.utils.safestring import mark_safe
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_safe

from courses import catalogue, notices
from courses.classroom import presence
from courses.classroom.access import Role, class_view
from courses.classroom.controls import clean, control
from courses.classroom.lectures import lectures
from courses.classroom.projector.consumers import render_content, sign_url
from courses.classroom.projector.content import current_content
from courses.classroom.projector.forms import ProjectorForm
from courses.classroom.public_urls import join_url
from courses.learning import progress
from courses.models import Classroom, Projector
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
        **(lectures.build_page_context(shown.lecture) if shown.lecture else {}),
        "shown": mark_safe(render_content(classroom, shown, url)),
        "socket": f"/ws/classes/{classroom.pk}/projector/?{query}",
    }
    return render(request, "courses/projector/page.html", context)


@control
def set_projector(request: HtmxRequest, classroom: Classroom) -> None:
    """Choose what the projector shows while the class works alone. The results close the prediction."""
    shown = clean(ProjectorForm(request.POST))["projector"]
    Classroom.objects.filter(pk=classroom.pk).update(projector=shown)
    lesson = catalogue.current().numbered(classroom.lesson)
    if shown == Projector.RESULTS and lesson and lesson.predict:
        present = presence.present_learners(classroom)
        progress.excuse_predictions(lesson=lesson, owners=present)  # each works at their own pace
        progress.close_predictions(lesson=lesson, owners=present)
    notices.refresh_consoles([classroom.pk])
