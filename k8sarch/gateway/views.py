"""The forms of "Connect kubectl" in a sandbox."""

from uuid import UUID

from asgiref.sync import sync_to_async
from django.contrib import messages
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST

from k8sarch.gateway.authentication import create_key, revoke_keys
from k8sarch.gateway.kubeconfig import kubeconfig_for
from k8sarch.sandbox import api as sandboxes

FILE = "k8sarch.yaml"


@require_POST
def connect(request: HttpRequest, sandbox_id: UUID) -> HttpResponse:
    """Send a kubeconfig with a new key. The page stays open, because the response is a file."""
    _check_right(request, sandbox_id)
    key, url = create_key(sandbox_id), request.build_absolute_uri(f"/clusters/{sandbox_id}")
    content = kubeconfig_for(url, key) if request.is_secure() else kubeconfig_for(f"{url}/key/{key}")
    headers = {"Content-Disposition": f'attachment; filename="{FILE}"', "Cache-Control": "no-store"}
    return HttpResponse(content, content_type="application/yaml", headers=headers)


@require_POST
async def disconnect(request: HttpRequest, sandbox_id: UUID) -> HttpResponse:
    """Revoke all keys of the sandbox."""
    await sync_to_async(_check_right)(request, sandbox_id)
    await revoke_keys(sandbox_id)
    messages.success(request, _("Disconnected. The files that you downloaded no longer work."))
    return redirect("sandbox:show", sandbox_id=sandbox_id)


def _check_right(request: HttpRequest, sandbox_id: UUID) -> None:
    """Raise Http404 unless the visitor may change the sandbox."""
    if not sandboxes.may_drive(request, sandbox_id):
        raise Http404(_("This sandbox does not exist, or you cannot change it."))
