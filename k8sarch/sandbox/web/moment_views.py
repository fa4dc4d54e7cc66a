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
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_noop
from django.views.decorators.http import require_GET, require_POST
from django_htmx.http import HttpResponseClientRedirect

from k8sarch.cluster import SpecError, Tape, release
from k8sarch.sandbox.engine.actions import moments as engine_moments
from k8sarch.sandbox.engine.host.host import host
from k8sarch.sandbox.engine.jobs.moment_replays import MomentReplay, NewSandbox, describe_outcome
from k8sarch.sandbox.engine.jobs.replays import CannotPlay, Play, plays
from k8sarch.sandbox.models import Moment
from k8sarch.sandbox.projection.disclosure import Hidden
from k8sarch.sandbox.projection.summary import summary_of
from k8sarch.sandbox.protocol.requests import RequestError
from k8sarch.sandbox.storage import moments, store
from k8sarch.sandbox.web.forms import TapeFileForm
from k8sarch.sandbox.web.identity import known_owner, network_of_visitor, owner_of
from k8sarch.sandbox.web.rights import right_to
from k8sarch.sandbox.web.views import mine_page
from k8sarch.sharding.models import PERSON
from k8sarch.sharding.process import process
from k8sarch.site.htmx import HtmxRequest

MISSING = gettext_noop("This moment does not exist. The link may be incomplete, or its owner deleted it.")


def moment_or_404(token: str) -> Moment:
    moment = moments.found(token)
    if moment is None:
        raise Http404(_(MISSING))
    return moment


def context_of(moment: Moment, token: str) -> dict[str, Any]:
    """Return the context of its page and its embed."""
    shown = moments.shown_of(moment)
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
    return render(request, "sandbox/moment.html", context_of(moment, token))


@require_GET
def tape(request: HtmxRequest, token: str) -> HttpResponse:
    """Return the tape that leads to the moment, as a text file."""
    moment = moment_or_404(token)
    return tape_answer(moments.tape_of(moment), f"moment-{moment.at / 1_000_000:.0f}s")


@require_GET
def picture(request: HtmxRequest, token: str) -> HttpResponse:
    """Return the picture that other sites show with the link."""
    file = moments.shown_of(moment_or_404(token))["picture"]
    if not file:
        raise Http404(_("This moment has no picture."))
    return HttpResponse(b64decode(file), content_type="image/jpeg")


def tape_answer(tape: Tape, name: str) -> HttpResponse:
    """Return a tape as a download. `name` must not need quoting."""
    answer = HttpResponse(tape.text_lines(), content_type="text/plain; charset=utf-8")
    answer["Content-Disposition"] = f'attachment; filename="{name}.tape.txt"'
    return answer


@require_POST
async def continue_from(request: HtmxRequest, token: str) -> HttpResponse:
    """Open a new sandbox of the visitor's own at the moment, with its tape."""
    moment = await sync_to_async(moment_or_404)(token)
    owner = await sync_to_async(owner_of)(request.session)
    if not await sync_to_async(store.has_room)(owner):
        return await sync_to_async(refused)(request, moment, token, store.sandbox_limit_text())
    try:
        played = moments.tape_of(moment)
        name = f"{moment.name[:60]} ({moment.at / 1_000_000:.0f} s)"
        play = Play(played, moment.at, owner, await network_of_visitor(request))
        plays.begin(play, NewSandbox(owner, name, played).then)
    except (CannotPlay, SpecError) as error:
        return await sync_to_async(refused)(request, moment, token, str(error))
    return await _ended_or_waiting(request, play)


@require_POST
async def play(request: HtmxRequest, token: str) -> HttpResponse:
    """Replay the tape with this release, unless that was already done, and show whether the result is the
    same."""
    moment = await sync_to_async(moment_or_404)(token)
    address = reverse("sandbox:moment", args=[token])
    if moment.played_under == release() and "refused" not in (moment.outcome or {}):
        return redirect(address)
    owner = await sync_to_async(owner_of)(request.session)
    try:
        same = await sync_to_async(MomentReplay)(moment)  # unpacks the moment
        network = await network_of_visitor(request)
        play = Play(moments.tape_of(moment), moment.at, owner, network, same.comparison.see, address=address)
        plays.begin(play, same.then)
    except (CannotPlay, SpecError) as error:
        return await sync_to_async(refused)(request, moment, token, str(error))
    return await _ended_or_waiting(request, play)


def refused(request: HtmxRequest, moment: Moment, token: str, message: str) -> HttpResponse:
    """Show the page of the moment with the reason why the request failed."""
    return render(
        request, "sandbox/moment.html", {**context_of(moment, token), "refusal": message}, status=400
    )


async def _ended_or_waiting(request: HtmxRequest, play: Play) -> HttpResponse:
    """Redirect to the result of a replay if it ends soon, else to the page with its progress."""
    await plays.wait(play)
    if play.ended:
        return await sync_to_async(arrived)(request, play)
    await process.claim(f"{PERSON}{play.owner}")  # a new visitor must come back to this process
    return redirect("sandbox:playing", play_id=play.id)


def arrived(request: HtmxRequest, play: Play) -> HttpResponse:
    """Redirect to the result of a replay, or show why it failed."""
    if play.address:
        if play.notice:
            notices.success(request, play.notice)
        return redirect(play.address)
    return render(request, "sandbox/playing.html", {"play": play}, status=400)


@require_GET
async def playing(request: HtmxRequest, play_id: UUID) -> HttpResponse:
    """Show the progress of the visitor's replay, and redirect once it has ended."""
    play = plays.of(play_id, await sync_to_async(known_owner)(request.session))
    if play is None:
        raise Http404(
            _("This replay does not exist, or it ended long ago. Nothing was lost; start it again.")
        )
    if not play.ended:
        return await sync_to_async(render)(request, "sandbox/playing.html", {"play": play})
    answer = await sync_to_async(arrived)(request, play)
    return HttpResponseClientRedirect(answer.get("Location", request.path)) if request.htmx else answer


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
        sandbox = await host.open(sandbox_id, network=await network_of_visitor(request))
        tape = await engine_moments.tape_now(host, sandbox_id)
    except RequestError as error:  # or the server is full, or the cluster is moving to another instant
        status = 403 if isinstance(error, Hidden) else 503
        return HttpResponse(str(error), status=status, content_type="text/plain; charset=utf-8")
    async with host.worker.cpu.computing(sandbox.account):  # a tape can be several megabytes long
        return tape_answer(tape, f"sandbox-{tape.end / 1_000_000:.0f}s")


@require_POST
async def upload_tape(request: HtmxRequest) -> HttpResponse:
    """Open a sandbox from an uploaded tape."""
    owner = await sync_to_async(owner_of)(request.session)
    form = TapeFileForm(request.POST, request.FILES)
    if not await sync_to_async(store.has_room)(owner):
        return await sync_to_async(mine_page)(request, brought=form, refusal=store.sandbox_limit_text())
    if not await sync_to_async(form.is_valid)():  # reads the whole file
        return await sync_to_async(mine_page)(request, brought=form)
    tape = form.cleaned_data["file"]
    network = await network_of_visitor(request)
    try:
        play = Play(tape, max(tape.end, *(at for at, _line in tape.lines), 0), owner, network)
        plays.begin(play, NewSandbox(owner, form.cleaned_data["title"], tape).then)
    except CannotPlay as error:
        return await sync_to_async(mine_page)(request, brought=form, refusal=str(error))
    return await _ended_or_waiting(request, play)


@require_POST
def delete(request: HtmxRequest, moment_id: UUID) -> HttpResponse:
    """Delete one of the visitor's moments. Its link stops working."""
    if not moments.delete(moment_id, known_owner(request.session)):
        raise Http404(_("This moment does not exist, or you cannot delete it."))
    return redirect("sandbox:mine")
