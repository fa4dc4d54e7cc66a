"""A moment in a frame of another site: its recording, and a live cluster after a click.

Nothing here uses the visitor's session. So it works without cookies, and the site around the frame cannot
trick visitors into changing anything of their own. Everybody counts as a visitor who is in no class.
"""

from importlib import import_module
from typing import Any
from uuid import UUID, uuid4

from asgiref.sync import sync_to_async
from csp.constants import NONE
from csp.decorators import csp_replace
from django.conf import settings
from django.contrib.auth.models import AnonymousUser
from django.http import HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import redirect, render
from django.utils.crypto import salted_hmac
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.clickjacking import xframe_options_exempt
from django.views.decorators.http import require_GET

from k8sarch.cluster import SpecError
from k8sarch.sandbox.engine.jobs.pool import ServerBusy, jobs
from k8sarch.sandbox.protocol.requests import KeepMoment, Request, RequestError, Right
from k8sarch.sandbox.storage import moments, store
from k8sarch.sandbox.web.consumers import SandboxConsumer
from k8sarch.sandbox.web.identity import OWNER
from k8sarch.sandbox.web.moment_views import MISSING, build_moment_context, moment_or_404
from k8sarch.sandbox.web.replays import start_import, start_recording
from k8sarch.sandbox.web.rights import DRIVE
from k8sarch.site.admission import current_client
from k8sarch.site.entrance import identify_visitor


def owner_of_visit(visit: UUID | str) -> str:
    """The owner ID of a live embed. It is derived with the server's key, so nobody can choose another's."""
    return salted_hmac("k8sarch.sandbox.embed", str(visit), algorithm="sha256").hexdigest()[:32]


@never_cache
@xframe_options_exempt
@csp_replace({"frame-ancestors": ["*"], "form-action": [NONE]})  # type: ignore[arg-type]
@require_GET
def embed(request: HttpRequest, token: str, *, is_live: bool = False) -> HttpResponse:
    """Show the moment, or a live cluster that starts from it."""
    moment = moments.find_by_token(token)
    if moment is None:  # a frame would not show the usual error page
        return HttpResponse(_(MISSING), status=404, content_type="text/plain; charset=utf-8")
    if is_live and request.headers.get("Sec-Fetch-Site") in ("cross-site", "same-site"):
        return redirect("sandbox:moment_embed", token)  # nobody has clicked
    context = build_moment_context(moment, token)
    context["headline"] = "".join(context["summary"].partition(". ")[:2])  # the rest changes as it plays
    if is_live:
        scene, focus = context.pop("still").get("scene", ("cluster", ""))
        context |= {"socket": f"/ws/embeds/{uuid4()}/{token}/", "lesson": {"scene": scene, "focus": focus}}
    return render(request, "sandbox/moment_embed.html", context)


@require_GET
async def recording(request: HttpRequest, token: str) -> HttpResponse:
    """Return the frames around the moment. The first request records them; status 202 means "ask again"."""
    moment = await sync_to_async(moment_or_404)(token)
    if not moment.recording:
        try:
            job = start_recording(moment)
        except ServerBusy as error:
            return JsonResponse({"message": str(error)}, status=429)
        except SpecError as error:
            return JsonResponse({"message": str(error)}, status=409)
        await jobs.wait(job)
        if not job.is_done:
            return JsonResponse({}, status=202)
        moment = await sync_to_async(moment_or_404)(token)
        if not moment.recording:
            return JsonResponse({"message": job.error}, status=409)
    headers = {"Content-Type": "application/json", "Vary": "Accept-Encoding"}
    if "br" in request.headers.get("Accept-Encoding", ""):
        return HttpResponse(moment.recording, headers=headers | {"Content-Encoding": "br"})
    return HttpResponse(await sync_to_async(moments.unpack_recording)(moment), headers=headers)


class EmbedConsumer(SandboxConsumer):
    """The live cluster of one visit. It is created when the page first connects."""

    scope: dict[str, Any]

    async def connect(self) -> None:
        self.owner = owner_of_visit(self.scope["url_route"]["kwargs"]["visit"])
        session = import_module(settings.SESSION_ENGINE).SessionStore()  # it is never saved
        session[OWNER] = self.owner
        self.scope = {**self.scope, "session": session, "user": AnonymousUser()}
        current_client.set(identify_visitor(self.scope))
        await super().connect()

    async def resolve_sandbox(self) -> tuple[UUID, Right]:
        if not await sync_to_async(store.list_own_sandboxes)(self.owner):
            await self._create_sandbox()
        return (await sync_to_async(store.list_own_sandboxes)(self.owner))[0].id, DRIVE

    async def _create_sandbox(self) -> None:
        """Raises RequestError and ServerBusy."""
        moment = await sync_to_async(moments.find_by_token)(self.scope["url_route"]["kwargs"]["token"])
        if moment is None:
            raise RequestError(_(MISSING))
        try:
            tape = moments.tape_of(moment)
            job = start_import(tape, moment.at, name=moment.name, owner=self.owner)
        except SpecError as error:
            raise RequestError(str(error)) from error
        await jobs.wait(job, timeout=None)
        if job.error:
            raise RequestError(job.error)

    async def handle(self, request: Request) -> None:
        if isinstance(request, KeepMoment):  # nobody could delete it again
            raise RequestError(_("To share a moment, open this cluster in k8sarch."))
        await super().handle(request)
