"""The steps from a sandbox to a draft: "Learners start here", "Solved", and the checks and texts.

`AuthoredExercise.recording` has the `sandbox`, the `start` for learners, what was `recorded` up to the
solution, and the `answers` to the form.
"""

from hashlib import sha256
from typing import Any
from uuid import UUID

from asgiref.sync import sync_to_async
from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST, require_safe
from django_htmx.http import HttpResponseClientRedirect

from courses.authoring import drafts, library, recording
from courses.authoring.forms import TaskForm
from courses.catalogue.document import LessonError
from courses.errors import Refused
from courses.models import AuthoredExercise
from k8sarch.cluster import PAST_MAX, ApiCall, Tape
from k8sarch.explain.script import Execute, parse_script
from k8sarch.sandbox import api as sandboxes
from k8sarch.sandbox.models import SandboxRecord
from k8sarch.sandbox.protocol.requests import RequestError
from k8sarch.sandbox.web.forms import NewSandboxForm
from k8sarch.sandbox.web.identity import owner_of
from k8sarch.site.htmx import HtmxRequest

SMALL_CLUSTER = {"control_planes": 1, "workers": 2, "zones": 1, "shop": False}


@never_cache
@login_required
@require_http_methods(["GET", "HEAD", "POST"])
def new(request: HtmxRequest) -> HttpResponse:
    author, owner = library.instructor_or_403(request), owner_of(request.session)
    form = NewSandboxForm(request.POST or None, initial={**SMALL_CLUSTER, "name": _("New exercise")})
    own_sandboxes = [
        record
        for record in SandboxRecord.objects.filter(owner=owner, kind=SandboxRecord.OWN)
        if not any(map(record.spec.get, ("objects", "past", "accidents", "role")))
    ]
    chosen = next((record for record in own_sandboxes if str(record.id) == request.POST.get("sandbox")), None)
    if chosen or form.is_valid():
        try:
            row = drafts.create(author)
        except Refused as refusal:
            messages.error(request, str(refusal))
            return redirect("courses:authored_list")
        if chosen:
            row.title = chosen.name
        elif "name" in form.changed_data:
            row.title = form.cleaned_data["name"]
        key = f"0/{row.slug}"  # of no attempt
        sandbox = (
            chosen.id
            if chosen
            else sandboxes.get_or_create_for_exercise(owner, key, str(row), form.spec().plain())
        )
        row.recording = {"sandbox": str(sandbox)}
        row.save()
        return redirect("courses:authored_sandbox", row.slug)
    context = {"form": form, "sandboxes": own_sandboxes}
    return render(request, "courses/authoring/new.html", context, status=400 if form.errors else 200)


@never_cache
@login_required
@require_safe
def sandbox(request: HtmxRequest, authored: str) -> HttpResponse:
    row = library.own_or_404(request, authored)
    try:
        record = _load_sandbox(request, row)
    except Refused as refusal:
        messages.error(request, str(refusal))
        return redirect(row.url)
    context = {"row": row, "sandbox": record, "drives": True, "socket": f"/ws/sandboxes/{record.id}/"}
    return render(request, "courses/authoring/sandbox.html", context)


@login_required
@require_POST
def start(request: HtmxRequest, authored: str) -> HttpResponse:
    row = library.own_or_404(request, authored)
    try:
        tape, at = _load_shown_tape(request, row)
    except (Refused, RequestError) as refusal:
        return _render_bar(request, row, str(refusal))
    mark = {"at": at, "count": len(tape.lines), "digest": _digest(tape, len(tape.lines))}
    _update_recording(row, start=None if "undo" in request.POST else mark)
    return _render_bar(request, row)


@login_required
@require_POST
async def solved(request: HtmxRequest, authored: str) -> HttpResponse:
    row = await sync_to_async(library.own_or_404)(request, authored)
    try:
        (tape, at), mark = await sync_to_async(_load_shown_tape)(request, row), row.recording.get("start")
        if not mark or mark["digest"] != _digest(tape, mark["count"]):
            await sync_to_async(_update_recording)(row, start=None)
            raise Refused(_("You went back to before the start, or started over. Mark the start again."))
        start_at = min([mark["at"], at, *(instant for instant, _line in tape.lines[mark["count"] :])])
        recorded = await analyse(tape, mark["count"], start_at, at, f"recording/{row.author_id}")
    except (Refused, RequestError) as refusal:
        return await sync_to_async(_render_bar)(request, row, str(refusal))
    answers = {
        key: answer for key, answer in row.recording.get("answers", {}).items() if key in TaskForm.base_fields
    }
    await sync_to_async(_update_recording)(row, recorded=recorded, answers=answers)
    url = reverse("courses:authored_task", args=[row.slug])
    return HttpResponseClientRedirect(url) if request.htmx else redirect(url)


@never_cache
@login_required
@require_http_methods(["GET", "HEAD", "POST"])
def task(request: HtmxRequest, authored: str) -> HttpResponse:
    row = library.own_or_404(request, authored)
    if "recorded" not in row.recording:
        return redirect(row.url)
    initial = {"title": row.title, **row.recording["answers"]}
    form = TaskForm(request.POST or None, row.recording["recorded"], initial)
    if form.is_valid():
        _update_recording(row, answers=form.cleaned_data)
        try:
            drafts.save(row, form.text())
        except (LessonError, Refused) as error:
            form.add_error(None, error.message if isinstance(error, LessonError) else str(error))
        else:
            return redirect(row.url)
    context = {"row": row, "form": form, "replaces": row.draft or row.versions.exists()}
    return render(request, "courses/authoring/task.html", context, status=400 if form.errors else 200)


def _load_sandbox(request: HtmxRequest, row: AuthoredExercise) -> SandboxRecord:
    record = sandboxes.load_record(UUID(row.recording["sandbox"])) if row.recording else None
    if record is None or not sandboxes.may_drive(request, record.id):
        raise Refused(_("The sandbox of this exercise no longer exists."))
    return record


def _load_shown_tape(request: HtmxRequest, row: AuthoredExercise) -> tuple[Tape, int]:
    """The history up to the instant that the sandbox shows. Raises Refused and RequestError."""
    record = _load_sandbox(request, row)
    position = sandboxes.load_position(record.id)
    assert position is not None, "the record exists"
    return sandboxes.load_tape(record.id, position), position.at


def _digest(tape: Tape, count: int) -> str:
    return sha256(repr(tape.lines[:count]).encode()).hexdigest()


def _update_recording(row: AuthoredExercise, **entries: Any) -> None:
    row.recording |= entries
    AuthoredExercise.objects.filter(pk=row.pk).update(recording=row.recording)


def _render_bar(request: HtmxRequest, row: AuthoredExercise, refusal: str = "") -> HttpResponse:
    return render(request, "courses/authoring/_bar.html", {"row": row, "refusal": refusal})


async def analyse(tape: Tape, count: int, start: int, end: int, owner: str) -> recording.Recorded:
    """Run `recording.analyse_tape` as a job. Raises Refused if the tape makes no exercise."""
    api_calls = (line for _at, line in tape.lines if line.startswith(f"{ApiCall.verb} "))
    if not all(map(sandboxes.is_read_only, api_calls)):
        raise Refused(
            _("Changes from a connected kubectl cannot be recorded. Start over, and use the terminal.")
        )
    if any(line.startswith("machine ") for _at, line in tape.lines[count:]):
        raise Refused(
            _("Learners cannot add or remove machines. Go back in time, and solve it without that.")
        )
    if any(line.startswith("visitors ") for _at, line in tape.lines):
        raise Refused(_("An exercise cannot send the visitors to another Service. Start over without that."))
    try:
        recorded = await sandboxes.jobs.run(recording.analyse_tape, tape, count, start, end, owner=owner)
    except sandboxes.JobError as error:
        raise Refused(str(error)) from error
    if not recorded["solution"]:
        raise Refused(_("There was no solution to record. Solve the task, and press “Solved” again."))
    if sum(isinstance(step, Execute) for step in parse_script(recorded["setup"], awaits=True)) > PAST_MAX:
        message = _("A preparation can have %(count)d commands. Start over, and apply one manifest instead.")
        raise Refused(message % {"count": PAST_MAX})
    return recorded
