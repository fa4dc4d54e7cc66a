"""The list of practice tasks, and the pages of a sitting."""

from collections.abc import Callable
from functools import wraps

from asgiref.sync import sync_to_async
from django.http import HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_POST, require_safe
from django_htmx.http import HttpResponseClientRefresh

from courses.models import ExerciseAttempt, Sitting
from courses.practice import answers, attempts, clocks, devices, domains, exams, verdicts
from k8sarch.sandbox.api import JobError
from k8sarch.sandbox.web.identity import owner_of
from k8sarch.site.devices import Device
from k8sarch.site.htmx import HtmxRequest


def sitting_view(view: Callable[..., HttpResponse]) -> Callable[..., HttpResponse]:
    """Restrict a view to the learner and the device of a sitting, which it gets in place of `exam_id`."""

    @wraps(view)
    def guard(request: HttpRequest, exam_id: int, **kwargs: int) -> HttpResponse:
        sitting = _own_sitting_or_404(request, exam_id)
        return refuse_other_device(request, sitting) or view(request, sitting, **kwargs)

    return guard


def refuse_other_device(request: HttpRequest, sitting: Sitting | None) -> HttpResponse | None:
    """Return the response for a device on which a running sitting is not written, or else None."""
    if sitting is None or sitting.class_exam is None or sitting.is_over:
        return None
    if devices.admit(sitting, Device.from_request(request)):
        return None
    if request.headers.get("Accept") == "text/plain":  # the script that saves an answer
        return HttpResponse(str(devices.ELSEWHERE), status=409, content_type="text/plain; charset=utf-8")
    return redirect(sitting.class_exam.url)


@never_cache
@require_safe
def practice(request: HtmxRequest) -> HttpResponse:
    """The tasks for the exam that was last chosen in this browser."""
    owner, exams_by_name = owner_of(request.session), domains.exams()
    if not exams_by_name:
        return render(request, "courses/practice/list.html")
    if request.GET.get("exam") in exams_by_name:
        request.session["exam"] = request.GET["exam"]
    exam = exams_by_name.get(request.session.get("exam", "")) or next(iter(exams_by_name.values()))
    solved, by_domain = attempts.load_solved_slugs(owner), domains.tasks_of(exam)
    tasks = [task for _domain, domain_tasks in by_domain for task in domain_tasks]
    begun = ExerciseAttempt.objects.filter(learner_id=owner, exam=None)
    mocks = Sitting.objects.filter(learner_id=owner, name=exam.name).order_by("-pk")
    context = {
        "exams": exams_by_name.values(),
        "exam": exam,
        "domains": [
            (
                domain,
                [(task, task.exams[exam.name][1]) for task in domain_tasks],
                sum(task.slug in solved for task in domain_tasks),
            )
            for domain, domain_tasks in by_domain
        ],
        "tasks": tasks,
        "solved": solved & {task.slug for task in tasks},
        "begun": set(begun.values_list("exercise", flat=True)),
        "next_task": next((task for task in tasks if task.slug not in solved), None),
        "drawn": min(domains.TASKS, len(tasks)),
        "unfinished": exams.unfinished(owner),
        "results": [(sitting, score) for sitting in mocks if (score := exams.score_of(sitting))],
    }
    return render(request, "courses/practice/list.html", context)


@require_POST
def begin(request: HtmxRequest) -> HttpResponse:
    exam = domains.exams().get(request.POST.get("exam", ""))
    return redirect(
        exams.begin(owner=owner_of(request.session), exam=exam).url if exam else "courses:practice"
    )


@never_cache
@require_safe
@sitting_view
def page(request: HtmxRequest, sitting: Sitting) -> HttpResponse:
    if request.headers.get("Accept") == "application/json":  # the clock of an open page
        may_get_time = sitting.clock_checked_at is not None  # if the server has just been away
        return JsonResponse({"seconds_left": max(sitting.seconds_left, int(may_get_time))})
    clocks.add_page_wait(request, sitting.pk)
    return _render(request, sitting, "courses/practice/exam.html")


@require_POST
@sitting_view
def end(request: HtmxRequest, sitting: Sitting) -> HttpResponse:
    exams.end(sitting)
    return redirect(sitting.url)


@require_POST
async def grade(request: HtmxRequest, exam_id: int) -> HttpResponse:
    """Judge one more task of a mock exam that is over. The page asks again until all are judged. The learner
    can skip a task whose cluster cannot be judged."""
    sitting, refusal = await sync_to_async(_own_sitting_or_404)(request, exam_id), ""
    attempt = await sitting.attempts.filter(result={}).afirst()
    if attempt is None or not sitting.is_over or sitting.class_exam_id:
        return HttpResponseClientRefresh() if request.htmx else redirect(sitting.url)
    if request.POST.get("skip") == attempt.key:
        await sync_to_async(verdicts.give_up)(attempt)
    else:
        try:
            work = await attempts.collect_final_work(attempt)
            await verdicts.judge(attempt, work, attempt.learner_id)
        except JobError as error:
            refusal = str(error)
    template = "courses/practice/_grading.html" if request.htmx else "courses/practice/exam.html"
    return await sync_to_async(_render)(request, sitting, template, refusal=refusal, refused=attempt.key)


def _own_sitting_or_404(request: HttpRequest, exam_id: int) -> Sitting:
    sittings = Sitting.objects.select_related("class_exam").defer("class_exam__proofs")
    return get_object_or_404(sittings, pk=exam_id, learner_id=owner_of(request.session))


def _render(request: HtmxRequest, sitting: Sitting, template: str, **extra: str) -> HttpResponse:
    tasks, score, exam = exams.tasks_in(sitting), exams.score_of(sitting), sitting.class_exam
    context = {
        "sitting": sitting,
        "tasks": tasks,
        "opened": [task for task in tasks if not sitting.is_over and attempts.find_sandbox(task.attempt)],
        "judged": sum(bool(task.attempt.result) for task in tasks),
        "answers": sitting.answers.order_by("number"),
        "unanswered": sitting.answers.filter(answered_at=None).order_by("number"),
        "announcements": exam.announcements.filter(withdrawn_at=None).order_by("pk") if exam else (),
        "score": score,
        "reviews": answers.review_answers(sitting) if score else (),
        "passing": exams.PASSING_PERCENT,
    }
    return render(request, template, context | extra)
