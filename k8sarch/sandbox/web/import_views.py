"""The page that imports an application: a preview first, and then a sandbox.

The input can have secrets. It goes to a worker process and nowhere else; only the cleaned preview is kept.
"""

from typing import Any
from uuid import UUID, uuid4

from asgiref.sync import sync_to_async
from django.db import transaction
from django.http import HttpResponse
from django.shortcuts import redirect, render
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.debug import sensitive_post_parameters
from django.views.decorators.http import require_http_methods, require_POST
from django_htmx.http import HttpResponseClientRedirect

from k8sarch import paths, whatif
from k8sarch.sandbox.engine.host.host import host
from k8sarch.sandbox.engine.jobs.pool import JobError, jobs
from k8sarch.sandbox.engine.jobs.reports import Baseline, Preview, import_files
from k8sarch.sandbox.models import SandboxRecord
from k8sarch.sandbox.storage import checkpoints, store
from k8sarch.sandbox.storage.cache import cache, make_key
from k8sarch.sandbox.web.forms import ApplicationForm, KeepApplicationForm
from k8sarch.sandbox.web.identity import known_owner, owner_of
from k8sarch.sandbox.web.reports import keep_in_memory
from k8sarch.sharding.models import PERSON
from k8sarch.sharding.process import process
from k8sarch.site.htmx import HtmxRequest


@require_http_methods(["GET", "POST"])
@never_cache
@sensitive_post_parameters()
async def preview(request: HtmxRequest) -> HttpResponse:
    """Show the form, and what its input would become."""
    if request.method == "GET":
        return await _render_page(request)
    form = await sync_to_async(lambda: ApplicationForm(request.POST, request.FILES))()  # parses megabytes
    if not await sync_to_async(form.is_valid)():
        return await _render_page(request, form=form, error=form.describe_errors())
    owner = await sync_to_async(owner_of)(request.session)
    data = form.cleaned_data
    try:
        result = await jobs.run(import_files, data["input"], data["size"], form.namespaces, owner=owner)
    except JobError as error:
        return await _render_page(request, form=form, error=str(error))
    if isinstance(result, whatif.TooLarge):
        namespaces = list(result.namespaces.items())
        return await _render_page(
            request, form=form, error=str(result), too_large=True, namespaces=namespaces
        )
    if isinstance(result, whatif.InputError):
        return await _render_page(request, form=form, error=str(result))
    token = uuid4().hex
    keep_in_memory(make_key("preview", owner, token), result)
    await process.claim(f"{PERSON}{owner}")  # a new visitor must come back to this process
    keep = KeepApplicationForm(initial={"token": token, "name": form.suggest_name()})
    return await _render_page(request, form=form, preview=result, keep=keep)


@require_POST
async def create(request: HtmxRequest) -> HttpResponse:
    """Create a sandbox from a preview, and go on to its report."""
    owner = await sync_to_async(owner_of)(request.session)
    result: Preview | None = cache.get(make_key("preview", owner, request.POST.get("token")))
    if result is None:
        return await _render_page(request, error=_("This preview has expired. Ask for it again."))
    form = KeepApplicationForm(request.POST)
    if not form.is_valid():
        return await _render_page(request, preview=result, keep=form)
    try:
        record, deleted = await sync_to_async(_save)(
            owner, result.baseline, form.cleaned_data["name"], form.cleaned_data["replaces"]
        )
    except store.TooMany as error:
        return await _render_page(request, preview=result, keep=form, error=str(error))
    for sandbox_id in deleted:
        await host.lifecycle.close_deleted(sandbox_id)
    response = redirect("sandbox:ask_report", record.id)
    return HttpResponseClientRedirect(response.url) if request.htmx else response


def _save(
    owner: str, baseline: Baseline, name: str, replaces: UUID | None
) -> tuple[SandboxRecord, list[UUID]]:
    """Return a new sandbox, and the ID of the one that the owner has given up for it. Raises TooMany."""
    with transaction.atomic():
        deleted = [record.id for record in store.list_own_sandboxes(owner) if record.id == replaces]
        store.delete_all(deleted)
        record = store.create_from_tape(
            owner=owner, name=name, tape=baseline.tape, position=baseline.tape.end
        )
    checkpoints.write(record.id, baseline.checkpoint)
    return record, deleted


@sync_to_async
def _render_page(request: HtmxRequest, **context: Any) -> HttpResponse:
    """Render the page. htmx takes only the result from it, so the chosen files stay in the form."""
    owner = known_owner(request.session)
    defaults = {
        "form": ApplicationForm(),
        "export_command": whatif.EXPORT_COMMAND,
        "program": paths.PROGRAM,
        "replaceable": [] if store.has_room(owner) else store.list_own_sandboxes(owner),
    }
    status = 400 if "error" in context and not request.htmx else 200
    return render(request, "sandbox/import.html", defaults | context, status=status)
