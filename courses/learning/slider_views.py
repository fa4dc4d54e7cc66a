"""The result of a slider at one position. The positions are few, and each is computed once for everybody."""

from collections.abc import Sequence

from asgiref.sync import sync_to_async
from django.http import Http404, HttpResponse
from django.shortcuts import render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_safe

from courses import catalogue
from courses.catalogue.sliders import Slider
from courses.learning.run_charts import report_of
from k8sarch.sandbox import api as sandboxes
from k8sarch.sandbox.web.identity import network_of_visitor, owner_of
from k8sarch.site.htmx import HtmxRequest


@never_cache
@require_safe
async def slider(request: HtmxRequest, name: str) -> HttpResponse:
    """`at` has the index of a value for each setting, and `before` those of a run to compare with. The
    header Refresh says that the run has not ended. Without JavaScript, the result is a page of its own."""
    lessons = catalogue.current().lessons
    matches = [(lesson, block) for lesson in lessons for block in lesson.sliders if block.name == name]
    if not matches:
        raise Http404(f"There is no slider {name}.")
    lesson, slider = matches[0]
    position = _parse_position(slider, request.GET.getlist("at")) or slider.start
    before = _parse_position(slider, request.GET.getlist("before"))
    owner, network = await sync_to_async(owner_of)(request.session), await network_of_visitor(request)
    state = await sandboxes.poll_experiment(*slider.build_run(position, lesson.files), owner, network)
    context: dict[str, object] = {"lesson": lesson, "slider": slider.moved_to(position), "state": state}
    if state.recording is not None:
        other = None
        if before and before != position:
            other = sandboxes.get_cached_recording(*slider.build_run(before, lesson.files))
            context["before"] = other and slider.moved_to(before)
        context["report"] = report_of(slider.series, slider.metrics, state.recording, other)
    template = "courses/lesson/_slider_result.html" if request.htmx else "courses/lesson/slider.html"
    response = await sync_to_async(render)(request, template, context)
    if state.recording is None and not state.error:
        response["Refresh"] = "2"
    return response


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
