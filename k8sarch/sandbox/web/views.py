"""Pages of the sandboxes: the list, one sandbox, and the forms that change them."""

from uuid import UUID

from asgiref.sync import sync_to_async
from django.conf import settings
from django.core.exceptions import PermissionDenied
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_GET, require_http_methods, require_POST, require_safe

from k8sarch.sandbox.engine.host.host import host
from k8sarch.sandbox.limits import SANDBOXES_PER_PERSON
from k8sarch.sandbox.models import SandboxRecord
from k8sarch.sandbox.policy import get_policy
from k8sarch.sandbox.projection.endings.card import LESSONS
from k8sarch.sandbox.storage import moments, store
from k8sarch.sandbox.web.forms import DEFAULT_NAME, DEFAULT_SPEC, NewSandboxForm, TapeFileForm
from k8sarch.sandbox.web.identity import known_owner, owner_of
from k8sarch.sandbox.web.rights import DRIVE, find_report_refusal, right_to
from k8sarch.site.devices import Device


@require_safe
@never_cache
def open_latest(request: HttpRequest) -> HttpResponse:
    """Open the sandbox that the visitor used last. If there is none, the socket of the page creates one, so a
    crawler creates nothing."""
    if record := store.find_latest_own_sandbox(owner_of(request.session)):
        return redirect("sandbox:show", sandbox_id=record.id)
    sandbox = {"name": DEFAULT_NAME, "spec": DEFAULT_SPEC}
    context = {"sandbox": sandbox, "drives": True, "is_own": True, "socket": ""}
    context["report_url"] = "report/"  # relative, because the sandbox gets its ID after the page has loaded
    context["ending_lessons"] = _find_ending_lessons()
    return render(request, "sandbox/show.html", context)


def _find_ending_lessons() -> dict[str, tuple[str, str] | None]:
    """Return the title and the URL of each lesson that the ending of a fault can link to, by its number."""
    return {number: get_policy().find_lesson(number) for number in sorted(LESSONS)}


@require_http_methods(["GET", "POST"])
def mine(request: HttpRequest) -> HttpResponse:
    """List the visitor's sandboxes, with the form for a new one."""
    form = NewSandboxForm(request.POST or None, initial={})
    refusal = ""
    if request.method == "POST" and form.is_valid():
        try:
            record = store.create(
                owner=owner_of(request.session),
                kind=SandboxRecord.OWN,
                name=form.cleaned_data["name"],
                spec=form.spec(),
            )
            return redirect("sandbox:show", sandbox_id=record.id)
        except store.TooMany as error:
            refusal = str(error)
    return render_my_sandboxes(request, form=form, refusal=refusal)


def render_my_sandboxes(
    request: HttpRequest,
    *,
    form: NewSandboxForm | None = None,
    brought: TapeFileForm | None = None,
    refusal: str = "",
) -> HttpResponse:
    """Render the visitor's sandboxes and moments, with the form that could not be processed."""
    owner = known_owner(request.session)
    return render(
        request,
        "sandbox/mine.html",
        {
            "form": form or NewSandboxForm(None, initial={}),
            "brought": brought or TapeFileForm(),
            "sandboxes": store.list_own_sandboxes(owner),
            "moments": [(moment, moments.token_of(moment)) for moment in moments.list_for_owner(owner)],
            "kept_days": settings.KEPT_DAYS["moments"],
            "refusal": refusal,
            "most": SANDBOXES_PER_PERSON,
        },
        status=400 if request.method == "POST" else 200,
    )


@require_GET
def show(request: HttpRequest, sandbox_id: UUID) -> HttpResponse:
    """Show one sandbox. Users who may not watch it get a 404."""
    right = right_to(sandbox_id, known_owner(request.session), request.user)
    if right is None:
        raise Http404(_("This sandbox does not exist, or you do not have access to it."))
    record = SandboxRecord.objects.get(id=sandbox_id)
    page = get_policy().page_url(record) if right == DRIVE else ""
    if page and get_policy().export_refusal(record):  # this page offers what would be refused
        return redirect(page)
    report_url = "" if find_report_refusal(record) else reverse("sandbox:ask_report", args=[sandbox_id])
    if record.kind == SandboxRecord.RUN and request.GET.get("report", "").startswith("/sandboxes/"):
        report_url = request.GET["report"]  # the one that this run belongs to
    return render(
        request,
        "sandbox/show.html",
        {
            "sandbox": record,
            "right": right,
            "drives": right == DRIVE,
            "is_own": right == DRIVE and not page and record.kind != SandboxRecord.RUN,
            "page": page,
            "report_url": report_url,
            "ending_lessons": _find_ending_lessons() if record.kind in SandboxRecord.FREE else None,
            "socket": f"/ws{page or request.path}",
        },
    )


@require_POST
async def delete(request: HttpRequest, sandbox_id: UUID) -> HttpResponse:
    """Delete one of the visitor's sandboxes."""
    await sync_to_async(_own_record_or_404)(request, sandbox_id)
    if refusal := await sync_to_async(store.find_export_refusal)(sandbox_id):
        raise PermissionDenied(refusal)
    await sync_to_async(store.delete)(sandbox_id)
    await host.lifecycle.close_deleted(sandbox_id)
    return redirect("sandbox:mine")


@require_POST
async def start_over(request: HttpRequest, sandbox_id: UUID) -> HttpResponse:
    """Restart one of the visitor's sandboxes with the same seed. Open pages show it at once."""
    await sync_to_async(_own_record_or_404)(request, sandbox_id)
    if refusal := await sync_to_async(store.find_command_refusal)(sandbox_id):
        raise PermissionDenied(refusal)
    await host.start_over(sandbox_id)
    return redirect("sandbox:show", sandbox_id=sandbox_id)


def _own_record_or_404(request: HttpRequest, sandbox_id: UUID) -> SandboxRecord:
    record = SandboxRecord.objects.filter(id=sandbox_id, owner=known_owner(request.session) or "-").first()
    if record is None:
        raise Http404(_("This sandbox does not exist, or you cannot change it."))
    if refusal := get_policy().device_refusal(record, Device.from_request(request)):
        raise PermissionDenied(refusal)
    return record
