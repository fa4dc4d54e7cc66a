"""What the page of a guided tour requests: its recording, to remember a step, and to explore its cluster."""

from asgiref.sync import sync_to_async
from django.contrib import messages
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBadRequest
from django.shortcuts import redirect
from django.views.decorators.cache import never_cache
from django.views.decorators.gzip import gzip_page
from django.views.decorators.http import require_POST, require_safe

from courses import catalogue
from courses.catalogue.lesson import Lesson
from courses.catalogue.tour import Tour, tour_of
from courses.learning import progress
from k8sarch.sandbox import api as sandboxes
from k8sarch.sandbox.web.identity import owner_of


def _tour_or_404(module: str, slug: str) -> tuple[Lesson, Tour]:
    _course, lesson = catalogue.lesson_or_404(module, slug)
    tour = tour_of(lesson)
    if tour is None:
        raise Http404("This lesson has no tour.")
    return lesson, tour


@never_cache
@gzip_page
@require_safe
async def recording(request: HttpRequest, module: str, slug: str) -> HttpResponse:
    lesson, tour = _tour_or_404(module, slug)
    spec = catalogue.current().clusters[lesson.cluster]
    try:
        content = await sandboxes.record_tour(spec, tour.setup, tour.shots(lesson))
    except sandboxes.JobError as error:
        return HttpResponse(str(error), status=503, content_type="text/plain; charset=utf-8")
    return HttpResponse(content, content_type="application/json")


@require_POST
def save_step(request: HttpRequest, module: str, slug: str) -> HttpResponse:
    """Steps count from 0. The one after the last has the questions."""
    lesson, tour = _tour_or_404(module, slug)
    step = request.POST.get("step", "")
    if step not in map(str, range(len(tour.steps) + 1)):
        return HttpResponseBadRequest("The tour has no such step.")
    progress.save_tour_step(owner=owner_of(request.session), lesson=lesson, tour=tour, step=int(step))
    return HttpResponse(status=204)


@require_POST
async def explore(request: HttpRequest, module: str, slug: str) -> HttpResponse:
    """Open the tour's cluster, as it is after a step, in the learner's sandbox for this lesson."""
    lesson, tour = _tour_or_404(module, slug)
    step = request.POST.get("step", "")
    if step not in map(str, range(len(tour.steps))):
        return HttpResponseBadRequest("The tour has no such step.")
    try:
        sandbox_id = await sandboxes.open_tour_cluster(
            owner=await sync_to_async(owner_of)(request.session),
            lesson=lesson.number,
            name=lesson.title,
            spec=catalogue.current().clusters[lesson.cluster],
            lines=[*tour.setup, *(line for each in tour.steps[: int(step) + 1] for line in each.lines)],
        )
    except sandboxes.JobError as error:
        messages.error(request, str(error))
        return redirect(lesson.url)
    return redirect(f"/sandboxes/{sandbox_id}/")
