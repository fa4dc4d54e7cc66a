"""Pages of moments and tapes: show a moment, download and upload tapes, replay a moment's tape, or
continue from a moment in a new sandbox.

Reading needs no account and no cookie.
"""

from base64 import b64decode
from typing import Any
from uuid import UUID

from asgiref.sync import sync_to_async
from django.contrib import messages as notices
from django.http import Http404, HttpResponse
from django.shortcuts import redirect, render
from django.utils.translation import gettext as _
from django.utils.translation import gettext_noop
from django.views.decorators.http import require_GET, require_POST
from django_htmx.http import HttpResponseClientRedirect

from k8sarch.cluster import SpecError, Tape, release
from k8sarch.sandbox.engine.actions import moments as engine_moments
from k8sarch.sandbox.engine.host.host import host
from k8sarch.sandbox.engine.jobs.pool import Destination, Job, ServerBusy, jobs
from k8sarch.sandbox.models import Moment
from k8sarch.sandbox.projection.disclosure import Hidden
from k8sarch.sandbox.projection.summary import summary_of
from k8sarch.sandbox.protocol.requests import RequestError
from k8sarch.sandbox.storage import moments, store
from k8sarch.sandbox.web.forms import TapeFileForm
from k8sarch.sandbox.web.identity import known_owner, owner_of
from k8sarch.sandbox.web.replays import describe_outcome, start_comparison, start_import
from k8sarch.sandbox.web.rights import right_to
from k8sarch.sandbox.web.views import render_my_sandboxes
from k8sarch.sharding.models import PERSON
from k8sarch.sharding.process import process
from k8sarch.site.htmx import HtmxRequest

MISSING = gettext_noop("This moment does not exist. The link may be incomplete, or its owner deleted it.")


def moment_or_404(token: str) -> Moment:
    moment = moments.find_by_token(token)
    if moment is None:
        raise Http404(_(MISSING))
    return moment


def build_moment_context(moment: Moment, token: str) -> dict[str, Any]:
    """Return the context of its page and its embed."""
    shown = moments.unpack_content(moment)
    return {
        "moment": moment,
        "token": token,
        "has_picture": bool(shown.pop("picture")),
        "still": shown,
        "summary": summary_of(shown["projection"]["tables"]),
        "at": moment.seconds,
        "is_of_this_release": moment.release == release(),
        "outcome": describe_outcome(moment),
    }


@require_GET
def show(request: HtmxRequest, token: str) -> HttpResponse:
    """Show a moment and what can be done with it."""
    moment = moment_or_404(token)
    return render(request, "sandbox/moment.html", build_moment_context(moment, token))


@require_GET
def tape(request: HtmxRequest, token: str) -> HttpResponse:
    """Return the tape that leads to the moment, as a text file."""
    moment = moment_or_404(token)
    return make_tape_response(moments.tape_of(moment), f"moment-{moment.at / 1_000_000:.0f}s")


@require_GET
def picture(request: HtmxRequest, token: str) -> HttpResponse:
    """Return the picture that other sites show with the link."""
    file = moments.unpack_content(moment_or_404(token))["picture"]
    if not file:
        raise Http404(_("This moment has no picture."))
    return HttpResponse(b64decode(file), content_type="image/jpeg")


def make_tape_response(tape: Tape, name: str) -> HttpResponse:
    """Return a tape as a download. `name` must not need quoting."""
    response = HttpResponse(tape.text_lines(), content_type="text/plain; charset=utf-8")
    response["Content-Disposition"] = f'attachment; filename="{name}.tape.txt"'
    return response


@require_POST
async def continue_from(request: HtmxRequest, token: str) -> HttpResponse:
    """Open a new sandbox of the visitor's own at the moment, with its tape."""
    moment = await sync_to_async(moment_or_404)(token)
    owner = await sync_to_async(owner_of)(request.session)
    if not await sync_to_async(store.has_room)(owner):
        return await sync_to_async(render_refusal)(request, moment, token, store.describe_sandbox_limit())
    try:
        name = f"{moment.name[:60]} ({moment.at / 1_000_000:.0f} s)"
        job = start_import(moments.tape_of(moment), moment.at, name=name, owner=owner)
    except ServerBusy as error:
        return await _render_busy(request, error)
    except SpecError as error:
        return await sync_to_async(render_refusal)(request, moment, token, str(error))
    return await _redirect_to_job(request, job)


@require_POST
async def play(request: HtmxRequest, token: str) -> HttpResponse:
    """Replay the tape with this release, unless that was already done, and show whether the result is the
    same."""
    moment = await sync_to_async(moment_or_404)(token)
    if moment.played_under == release() and "refused" not in (moment.outcome or {}):
        return redirect("sandbox:moment", token)
    owner = await sync_to_async(owner_of)(request.session)
    try:
        job = start_comparison(moment, token, owner=owner)
    except ServerBusy as error:
        return await _render_busy(request, error)
    except SpecError as error:
        return await sync_to_async(render_refusal)(request, moment, token, str(error))
    return await _redirect_to_job(request, job)


def render_refusal(request: HtmxRequest, moment: Moment, token: str, message: str) -> HttpResponse:
    """Show the page of the moment with the reason why the request failed."""
    return render(
        request,
        "sandbox/moment.html",
        {**build_moment_context(moment, token), "refusal": message},
        status=400,
    )


@sync_to_async
def _render_busy(request: HtmxRequest, error: ServerBusy) -> HttpResponse:
    return render(request, "429.html", {"reason": str(error)}, status=429)


async def _redirect_to_job(request: HtmxRequest, job: Job[Destination]) -> HttpResponse:
    """Redirect to the result of a replay if it ends soon, else to the page with its progress."""
    await jobs.wait(job)
    if job.is_done:
        return await sync_to_async(_show_result)(request, job)
    await process.claim(f"{PERSON}{job.owner}")  # a new visitor must come back to this process
    return redirect("sandbox:playing", play_id=job.id)


def _show_result(request: HtmxRequest, job: Job[Destination]) -> HttpResponse:
    """Redirect to the result of a replay, or show why it failed."""
    if not isinstance(job.result, Destination):
        return render(request, "sandbox/playing.html", {"job": job}, status=400)
    if job.result.notice:
        notices.success(request, job.result.notice)
    return redirect(job.result.url)


@require_GET
async def playing(request: HtmxRequest, play_id: UUID) -> HttpResponse:
    """Show the progress of the visitor's replay, and redirect once it has ended."""
    job = jobs.find(play_id)
    is_own = job is not None and job.owner == await sync_to_async(known_owner)(request.session)
    if job is None or not is_own:
        raise Http404(
            _("This replay does not exist, or it ended long ago. Nothing was lost; start it again.")
        )
    if not job.is_done:
        return await sync_to_async(render)(request, "sandbox/playing.html", {"job": job})
    response = await sync_to_async(_show_result)(request, job)
    return HttpResponseClientRedirect(response.get("Location", request.path)) if request.htmx else response


@require_GET
async def sandbox_tape(request: HtmxRequest, sandbox_id: UUID) -> HttpResponse:
    """Return the tape of a sandbox up to the instant that is shown, with release and digest. Everybody who
    may watch the sandbox may download it."""
    right = await sync_to_async(right_to)(
        sandbox_id, await sync_to_async(known_owner)(request.session), await request.auser()
    )
    if right is None:
        raise Http404(_("This sandbox does not exist, or you do not have access to it."))
    try:
        sandbox = await host.open(sandbox_id)
        tape = await engine_moments.export_tape(host, sandbox_id)
    except RequestError as error:  # or the server is full, or the cluster is moving to another instant
        status = 403 if isinstance(error, Hidden) else 503
        return HttpResponse(str(error), status=status, content_type="text/plain; charset=utf-8")
    async with host.worker.cpu.computing(sandbox.account):  # a tape can be several megabytes long
        return make_tape_response(tape, f"sandbox-{tape.end / 1_000_000:.0f}s")


@require_POST
async def upload_tape(request: HtmxRequest) -> HttpResponse:
    """Open a sandbox from an uploaded tape."""
    owner = await sync_to_async(owner_of)(request.session)
    form = TapeFileForm(request.POST, request.FILES)
    if not await sync_to_async(store.has_room)(owner):
        return await sync_to_async(render_my_sandboxes)(
            request, brought=form, refusal=store.describe_sandbox_limit()
        )
    if not await sync_to_async(form.is_valid)():  # reads the whole file
        return await sync_to_async(render_my_sandboxes)(request, brought=form)
    tape = form.cleaned_data["file"]
    try:
        until = max(tape.end, *(at for at, _line in tape.lines), 0)
        job = start_import(tape, until, name=form.cleaned_data["title"], owner=owner)
    except ServerBusy as error:
        return await _render_busy(request, error)
    return await _redirect_to_job(request, job)


@require_POST
def delete(request: HtmxRequest, moment_id: UUID) -> HttpResponse:
    """Delete one of the visitor's moments. Its link stops working."""
    if not moments.delete(moment_id, known_owner(request.session)):
        raise Http404(_("This moment does not exist, or you cannot delete it."))
    return redirect("sandbox:mine")
