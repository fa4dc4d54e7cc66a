"""The page of one exercise."""

from asgiref.sync import sync_to_async
from django.contrib import messages
from django.http import Http404, HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_POST, require_safe

from courses import catalogue
from courses.models import ExerciseAttempt
from courses.practice import attempts, authored, clocks, secrecy
from courses.practice.exam_views import refuse_other_device
from k8sarch.sandbox.protocol.requests import RequestError
from k8sarch.sandbox.web.identity import owner_of
from k8sarch.site.htmx import HtmxRequest


@never_cache
@require_safe
def page(request: HtmxRequest, exercise: str) -> HttpResponse:
    attempt = _attempt_or_404(request, exercise)
    if refusal := refuse_other_device(request, attempt.exam):
        return refusal
    if obstacle := secrecy.obstacle(attempt):
        sitting, reason = obstacle
        messages.info(request, reason)
        return redirect(sitting.url)
    clocks.add_page_wait(request, attempt.exam_id)
    context = {**_context(attempt), "socket": f"/ws{attempt.url}"}
    if attempt.version and not attempt.exam_id:
        context["source"] = authored.readable_by(request.user).filter(slug=attempt.exercise).first()
    return render(request, "courses/practice/exercise.html", context)


@require_POST
async def check(request: HtmxRequest, exercise: str) -> HttpResponse:
    attempt, refusal = await sync_to_async(_attempt_or_404)(request, exercise), ""
    try:
        if not attempt.is_passed:
            await attempts.assess(attempt)
    except RequestError as error:
        refusal = str(error)
    return await sync_to_async(_render_strip)(request, attempt, refusal)


@require_POST
def hint(request: HtmxRequest, exercise: str) -> HttpResponse:
    attempt = _attempt_or_404(request, exercise)
    attempts.reveal_next_hint(attempt)
    return _render_strip(request, attempt)


@require_POST
def another(request: HtmxRequest, exercise: str) -> HttpResponse:
    attempt = _attempt_or_404(request, exercise)
    attempts.take_next_variant(attempt)
    return redirect(attempt.url)


def _attempt_or_404(request: HtmxRequest, key: str) -> ExerciseAttempt:
    """The learner's attempt. Forms are refused for the task of an exam, and during one. Raises Http404."""
    attempt, is_form = attempts.find(owner_of(request.session), key), request.method == "POST"
    if attempt is None or (is_form and (attempt.exam_id or secrecy.obstacle(attempt))):
        raise Http404(f"There is no task {key}.")
    return attempts.ensure_saved(attempt) if is_form else attempt


def _render_strip(request: HtmxRequest, attempt: ExerciseAttempt, refusal: str = "") -> HttpResponse:
    if not request.htmx:
        return redirect(attempt.url)
    return render(request, "courses/practice/_exercise_strip.html", {**_context(attempt), "refusal": refusal})


def _context(attempt: ExerciseAttempt) -> dict[str, object]:
    exercise, variant = (
        attempts.find_exercise(attempt.exercise, attempt.version),
        attempts.variant_of(attempt),
    )
    assert exercise is not None, "it has a variant"
    lesson = attempts.lesson_of(attempt.exercise)
    return {
        "attempt": attempt,
        "following": attempt.exam and attempt.exam.attempts.filter(pk__gt=attempt.pk).first(),
        "about": lesson or exercise,
        "of_lesson": lesson,
        "picture": lesson or variant,
        "task": variant,
        "hints": variant.hints[: attempt.hints],
        "to_read": list(filter(None, map(catalogue.current().numbered, exercise.lessons))),
    }
