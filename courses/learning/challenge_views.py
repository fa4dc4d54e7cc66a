"""Test the design of a challenge, watch the test again, and show a result to everybody who has its link."""

from typing import Any

from asgiref.sync import sync_to_async
from django.http import Http404, HttpResponse
from django.shortcuts import render
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_safe
from django_htmx.http import retarget

from courses import catalogue
from courses.catalogue.challenges import Challenge
from courses.catalogue.lesson import Lesson
from courses.learning import challenges
from courses.learning.run_charts import frames_response
from courses.learning.views import strip_response
from courses.models import LessonProgress
from k8sarch.sandbox import api as sandboxes
from k8sarch.sandbox.protocol.requests import RequestError
from k8sarch.sandbox.web.identity import owner_of
from k8sarch.site.htmx import HtmxRequest


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
async def design_test(request: HtmxRequest, module: str, slug: str) -> HttpResponse:
    """POST begins a test. GET shows its progress, or the steps of the lesson once it has ended."""
    lesson, challenge, state = await sync_to_async(_load_challenge)(request, module, slug)
    owner, errors = await sync_to_async(owner_of)(request.session), {}
    if request.method == "POST":
        try:
            await challenges.start_test(owner, lesson, challenge)
        except (sandboxes.ServerBusy, RequestError) as error:
            errors = {"refusal": str(error)} if request.htmx else {}
    elif (job := sandboxes.find_job(state.get("play"))) and not job.is_done:
        context = {"lesson": lesson, "job": job}
        return await sync_to_async(render)(request, "courses/lesson/_challenge_progress.html", context)
    return retarget(await sync_to_async(strip_response)(request, lesson, **errors), "#strip")


@never_cache
@require_safe
async def last_frames(request: HtmxRequest, module: str, slug: str) -> HttpResponse:
    """The frames of the learner's last test, for the picture."""
    lesson, challenge, state = await sync_to_async(_load_challenge)(request, module, slug)
    if challenges.result_of(challenge, state, "last") is None:
        return HttpResponse(status=204)
    return await _replay(request, lesson, challenge, state["last"])


@never_cache
@require_safe
def shared(request: HtmxRequest, token: str) -> HttpResponse:
    """Show somebody's best result."""
    lesson, challenge, state = _load_shared(token)
    result = challenges.result_of(challenge, state, "best")
    context = {"lesson": lesson, "challenge": challenge, "result": result, "token": token}
    return render(request, "courses/lesson/challenge_result.html", context)


@never_cache
@require_safe
async def shared_frames(request: HtmxRequest, token: str) -> HttpResponse:
    lesson, challenge, state = await sync_to_async(_load_shared)(token)
    return await _replay(request, lesson, challenge, state["best"])


def _load_shared(token: str) -> tuple[Lesson, Challenge, dict[str, Any]]:
    """Return the lesson, the challenge and the state that has a shared result. Raises Http404."""
    row = challenges.find_shared_progress(token)
    lesson = catalogue.current().numbered(row.lesson) if row else None
    challenge = challenges.challenge_of(lesson) if lesson else None
    state = row.blocks.get(challenge.key, {}) if row and challenge else {}
    if lesson is None or challenge is None or challenges.result_of(challenge, state, "best") is None:
        raise Http404(_("This result does not exist. The link may be incomplete, or the result was deleted."))
    return lesson, challenge, state


def _load_challenge(request: HtmxRequest, module: str, slug: str) -> tuple[Lesson, Challenge, dict[str, Any]]:
    """Return the lesson, its challenge, and the visitor's state in it. Raises Http404."""
    _course, lesson = catalogue.lesson_or_404(module, slug)
    challenge = challenges.challenge_of(lesson)
    if challenge is None:
        raise Http404("This lesson has no challenge.")
    row = LessonProgress.objects.filter(learner=owner_of(request.session), lesson=lesson.number).first()
    return lesson, challenge, row.blocks.get(challenge.key, {}) if row else {}


async def _replay(
    request: HtmxRequest, lesson: Lesson, challenge: Challenge, test: dict[str, Any]
) -> HttpResponse:
    owner = await sync_to_async(owner_of)(request.session)
    try:
        return frames_response(request, await challenges.poll_replay(owner, lesson, challenge, test))
    except RequestError as error:
        return HttpResponse(str(error), status=410, content_type="text/plain; charset=utf-8")
