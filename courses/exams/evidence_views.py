"""A learner's work in an exam, for instructors: the answers, the verdicts, the commands, the replay."""

from datetime import datetime
from uuid import UUID

from asgiref.sync import sync_to_async
from django.contrib import messages
from django.contrib.auth.models import User
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_safe

from courses.classroom.access import Role, class_view, member_or_404
from courses.exams import device_changes, replays, results, submissions
from courses.exams.forms import ReopenForm
from courses.exams.views import exam_or_404, render_exam
from courses.limits import EXAM_COMMANDS_SHOWN
from courses.models import ClassExam, Classroom, DeviceUse, ExerciseAttempt, Membership, Submission
from courses.practice import answers, attempts
from k8sarch.cluster import SpecError, extract_typed_text, release, seconds
from k8sarch.sandbox import api as sandboxes
from k8sarch.sandbox.web.identity import owner_of
from k8sarch.sandbox.web.moment_views import make_tape_response, playing
from k8sarch.site.htmx import HtmxRequest


@never_cache
@require_safe
@class_view(role=Role.ASSISTANT)
def evidence(request: HtmxRequest, classroom: Classroom, assignment_id: int, member_id: int) -> HttpResponse:
    exam = exam_or_404(classroom, assignment_id)
    member = member_or_404(classroom, member_id)
    sittings = list(exam.sittings.filter(learner=member.learner_id).order_by("pk"))
    device_entries = device_changes.list_entries(DeviceUse.objects.filter(sitting__in=sittings))
    context: dict[str, object] = {
        "member": member,
        "may_reopen": sittings and sittings[-1].is_over and not exam.is_released,
        "reopening": ReopenForm(exam=exam, initial={"member": member.pk}),
        "counting": results.counting(sittings, exam.attempts) if len(sittings) > 1 else None,
        "sittings": [
            (
                sitting,
                device_entries.get(sitting.pk, ()),
                [_describe_task(task) for task in sitting.attempts.order_by("pk")],
                answers.review_answers(sitting),
            )
            for sitting in sittings
        ],
    }
    return render_exam(request, exam, "evidence", context)


def _describe_task(attempt: ExerciseAttempt) -> dict[str, object]:
    exercise = attempts.find_exercise(attempt.exercise, attempt.version)
    task: dict[str, object] = {
        "attempt": attempt,
        "title": exercise.title if exercise else attempt.exercise,
        "variant": exercise and exercise.variant(attempt.variant),
        "reopenings": [
            {
                **{name: datetime.fromisoformat(reopening[name]) for name in ("handed_in", "reopened")},
                "by": User.objects.filter(pk=reopening["by"]).first(),
                "result": reopening["result"],
            }
            for reopening in attempt.reopenings or ()
        ],
    }
    submission = Submission.objects.filter(attempt=attempt).first()
    if submission is None:
        return task | {"sandbox": not attempt.is_over and attempts.find_sandbox(attempt)}
    lines, arrival = submission.tape["lines"], seconds(int(submission.tape["spec"].get("warm_up", 30)))
    commands = [
        (at - arrival, (extract_typed_text(line) or line)[:2000]) for at, line in lines[-EXAM_COMMANDS_SHOWN:]
    ]
    facts = {"commands": commands, "left_out": len(lines) - len(commands), "restarts": submission.restarts}
    return task | facts | {"submission_id": submission.pk}


def _load_submission(
    classroom: Classroom, assignment_id: int, submission_id: int
) -> tuple[ClassExam, Membership, Submission, str]:
    """Return the exam, the learner, the submission and the URL of the learner's work. Raises Http404."""
    exam = exam_or_404(classroom, assignment_id)
    submission = get_object_or_404(Submission, attempt__exam__class_exam=exam, pk=submission_id)
    member = get_object_or_404(classroom.memberships, learner=submission.attempt.learner_id)
    evidence_url = reverse("courses:exam_evidence", args=[classroom.pk, assignment_id, member.pk])
    return exam, member, submission, evidence_url


@never_cache
@require_safe
@class_view(role=Role.ASSISTANT)
def tape(request: HtmxRequest, classroom: Classroom, **ids: int) -> HttpResponse:
    _exam, _member, submission, evidence_url = _load_submission(classroom, **ids)
    try:
        return make_tape_response(submissions.tape_of(submission), f"exam-{submission.pk}")
    except SpecError as error:
        messages.error(request, str(error))
        return redirect(evidence_url)


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
@class_view(role=Role.ASSISTANT)
async def replay(request: HtmxRequest, classroom: Classroom, **ids: int) -> HttpResponse:
    """Show the instructor's read-only copy of the cluster. A POST makes it from the stored tape."""
    user = await request.auser()
    assert isinstance(user, User), "class_view lets nobody else in"
    exam, member, submission, evidence_url = await sync_to_async(_load_submission)(classroom, **ids)
    copy = await sync_to_async(replays.find)(by=user, membership=member, submission=submission)
    if request.method != "POST":
        if copy is None:
            return redirect(evidence_url)
        context = {
            "replay": copy,
            "membership": member,
            "back": evidence_url,
            "sandbox": await sync_to_async(sandboxes.load_record)(copy.sandbox),
            "socket": f"/ws/sandboxes/{copy.sandbox}/",
            "may_differ": submission.tape["release"] != release(),
        }
        return await sync_to_async(render_exam)(request, exam, "replay", context)
    if copy is not None:
        return redirect(request.path)

    def on_created(sandbox_id: UUID) -> str:
        replays.create(by=user, membership=member, submission=submission, sandbox=sandbox_id)
        return request.path

    exercise = await sync_to_async(attempts.find_exercise)(
        submission.attempt.exercise, submission.attempt.version
    )
    try:
        job = await sandboxes.copy_tape(
            submissions.tape_of(submission),
            owner=replays.owner_of(user),
            browser=await sync_to_async(owner_of)(request.session),
            name=(exercise.title if exercise else str(exam))[:80],
            on_created=on_created,
        )
    except (sandboxes.ServerBusy, SpecError) as error:
        messages.error(request, str(error))
        return redirect(evidence_url)
    return redirect("courses:exam_replay_progress", class_id=member.classroom_id, play_id=job.id)


async def replay_progress(request: HtmxRequest, class_id: int, play_id: UUID) -> HttpResponse:
    """Show the progress of a replay. The URL names the class, so that it reaches the process of the job."""
    return await playing(request, play_id)
