"""The ownership graph of a sandbox, in a page or as a file.

Everybody who may watch the sandbox may open it. It shows the current instant and changes nothing.
"""

import asyncio
import time
from collections.abc import Mapping
from uuid import UUID

from asgiref.sync import sync_to_async
from django.core.exceptions import PermissionDenied
from django.http import Http404, HttpRequest, HttpResponse
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_GET

from k8sarch.diagrams import Drawing, as_file, drawing_svg
from k8sarch.explain import ClusterView
from k8sarch.sandbox.engine.core.sandbox import Sandbox
from k8sarch.sandbox.engine.host.host import host
from k8sarch.sandbox.limits import REFERENCE_LENGTH_MAX
from k8sarch.sandbox.models import SandboxRecord
from k8sarch.sandbox.projection.ownership import draw_ownership
from k8sarch.sandbox.protocol.requests import RequestError
from k8sarch.sandbox.web.identity import known_owner
from k8sarch.sandbox.web.rights import find_device_refusal, right_to
from k8sarch.site.devices import Device

SVG = "image/svg+xml; charset=utf-8"


def _record_or_404(request: HttpRequest, sandbox_id: UUID) -> SandboxRecord:
    """Return the record if the user may watch the sandbox."""
    owner = known_owner(request.session)
    if right_to(sandbox_id, owner, request.user) is None:
        raise Http404(_("This sandbox does not exist, or you do not have access to it."))
    if refusal := find_device_refusal(sandbox_id, owner, Device.from_request(request)):
        raise PermissionDenied(refusal)
    return SandboxRecord.objects.get(id=sandbox_id)


async def open_or_404(request: HttpRequest, sandbox_id: UUID) -> tuple[SandboxRecord, Sandbox]:
    """Return the record and its running cluster."""
    record = await sync_to_async(_record_or_404)(request, sandbox_id)
    try:
        return record, await host.open(sandbox_id)
    except RequestError as error:
        raise Http404(str(error)) from error


async def _render_svg(sandbox: Sandbox, drawing: Drawing, name: str, links: Mapping[str, str]) -> str:
    """Return a drawing as SVG. Graphviz holds the interpreter's lock, so the sandbox pays for its time."""

    def timed() -> tuple[str, float]:
        begun = time.thread_time()
        return drawing_svg(drawing, name, links), time.thread_time() - begun

    async with host.worker.cpu.slot(host.drawing_queue, sandbox.client):
        svg, cpu_seconds = await asyncio.to_thread(timed)
        host.worker.cpu.charge(sandbox.account, cpu_seconds)
    return svg


@require_GET
async def graph(request: HttpRequest, sandbox_id: UUID) -> HttpResponse:
    """Return the ownership graph of ?of=REFERENCE as SVG for the page; with &file=svg, as a file."""
    record, sandbox = await open_or_404(request, sandbox_id)
    reference = request.GET.get("of", "")
    if not 0 < len(reference) <= REFERENCE_LENGTH_MAX:
        return HttpResponse(
            _("Name an object, for example ?of=pods/shop/web-1."),
            status=400,
            content_type="text/plain; charset=utf-8",
        )
    try:
        await host.wait_for_turn(sandbox)
        view, tables = ClusterView(sandbox.cluster), sandbox.shown.tables
        drawing = host.worker.answer(sandbox, draw_ownership, view, tables, reference)
    except RequestError as error:
        return HttpResponse(str(error), status=404, content_type="text/plain; charset=utf-8")
    page = reverse("sandbox:show", args=[sandbox_id])
    links = {box.lesson: f"{page}#see={box.lesson}" for box in drawing.boxes if box.lesson}
    svg = await _render_svg(sandbox, drawing, "owners", links)
    return HttpResponse(as_file(svg) if request.GET.get("file") == "svg" else svg, content_type=SVG)
