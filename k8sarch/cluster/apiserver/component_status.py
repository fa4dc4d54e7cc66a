"""ComponentStatus: whether etcd, the scheduler and the controller manager are healthy. Nothing is stored.

Source: k8s `pkg/registry/core/componentstatus`, `pkg/registry/core/rest/storage_core.go` (serversToValidate).
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from ..api.document import Document
from ..api.errors import NotFound
from ..api.resources.reviews import ComponentStatus
from .operation import Operation
from .reads import list_document
from .tables import in_form

if TYPE_CHECKING:
    from .server import APIServer


NO_ETCD = "error getting data from etcd: context deadline exceeded"
PORTS = {"controller-manager": 10257, "scheduler": 10259}


def status(name: str, refusal: str) -> Document:
    """The status of one component. `refusal`: the error of its health check; empty if it is healthy."""
    condition = {"type": "Healthy", "status": "False" if refusal else "True", "message": refusal or "ok"}
    return {
        "apiVersion": "v1",
        "kind": "ComponentStatus",
        "metadata": {"name": name},
        "conditions": [condition],
    }


def statuses(server: APIServer) -> list[Document]:
    """The status of each component, by name."""
    found = [status("etcd-0", NO_ETCD if server.failed_checks("/healthz") else "")]
    for name, port in PORTS.items():
        is_there = name in server.machine.components
        address = f"127.0.0.1:{port}"
        refusal = f'Get "https://{address}/healthz": dial tcp {address}: connect: connection refused'
        found.append(status(name, "" if is_there else refusal))
    return sorted(found, key=lambda each: each["metadata"]["name"])


def answer(server: APIServer, operation: Operation) -> None:
    """Answer a get or a list."""
    request, found = operation.request, statuses(server)
    if request.verb == "list":
        body = list_document(ComponentStatus, found, server.cache.revision)
    else:
        body = next((each for each in found if each["metadata"]["name"] == request.name), {})
        if not body:
            raise NotFound(ComponentStatus.plural, request.name or "")
    server.reply(
        operation, 200, in_form(request.options, ComponentStatus, body, server.clock), operation.because
    )
