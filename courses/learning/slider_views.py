"""The result of a slider at one position. The positions are few, and each is computed once for everybody."""

from collections.abc import Sequence

from asgiref.sync import sync_to_async
from django.http import Http404, HttpResponse
from django.shortcuts import render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_safe

from courses import catalogue
from courses.catalogue.lesson import Lesson
from courses.catalogue.sliders import Slider
from courses.learning.run_charts import frames_response, report_of
from k8sarch.cluster import Tape
from k8sarch.sandbox import api as sandboxes
from k8sarch.sandbox.web.identity import owner_of
from k8sarch.site.htmx import HtmxRequest


@never_cache
@require_safe
async def slider(request: HtmxRequest, name: str) -> HttpResponse:
    """`at` has the index of a value for each setting. The header Refresh says that the run has not ended.
    Without JavaScript, the result is a page of its own."""
    lesson, slider = _find_slider(request, name)
    state = await _poll_run(request, lesson, slider)
    context: dict[str, object] = {"lesson": lesson, "slider": slider, "state": state}
    if state.run is not None:
        context["report"] = report_of(slider.series, slider.metrics, state.run.recording)
    template = "courses/lesson/_slider_result.html" if request.htmx else "courses/lesson/slider.html"
    response = await sync_to_async(render)(request, template, context)
    if state.run is None and not state.error:
        response["Refresh"] = "2"
    return response


@never_cache
@require_safe
async def frames(request: HtmxRequest, name: str) -> HttpResponse:
    """The frames of the same run, for the picture."""
    return frames_response(request, await _poll_run(request, *_find_slider(request, name)))


def _find_slider(request: HtmxRequest, name: str) -> tuple[Lesson, Slider]:
    """Return a lesson, and its slider at the requested position. Raises Http404."""
    for lesson in catalogue.current().lessons:
        for slider in lesson.sliders:
            if slider.name == name:
                position = _parse_position(slider, request.GET.getlist("at")) or slider.start
                return lesson, slider.moved_to(position)
    raise Http404(f"There is no slider {name}.")


async def _poll_run(request: HtmxRequest, lesson: Lesson, slider: Slider) -> sandboxes.ExperimentState:
    owner = await sync_to_async(owner_of)(request.session)
    spec, experiment = slider.build_run(slider.start, lesson.files)
    plan = slider.plan_run(experiment, lesson.scene, lesson.focus)
    return await sandboxes.poll_experiment(Tape(spec), 0, plan, owner)


def _parse_position(slider: Slider, indexes: Sequence[str]) -> tuple[str, ...]:
    """Return the values with these indexes, if there are any. Raises Http404."""
    if not indexes:
        return ()
    try:
        return tuple(
            setting.values[int(index)] for setting, index in zip(slider.settings, indexes, strict=True)
        )
    except (ValueError, IndexError) as error:
        raise Http404("The slider has no such position.") from error
