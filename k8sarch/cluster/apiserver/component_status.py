"""ComponentStatus: whether etcd, the scheduler and the controller manager are healthy. Nothing is stored.

Source: k8s `pkg/registry/core/componentstatus`, `pkg/registry/core/rest/storage_core.go` (serversToValidate).
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from ..api.document import Document
from ..api.errors import NotFound
from ..api.resources.reviews import ComponentStatus
from .etcd_client import EtcdEndpoint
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
    world, found = server.world, []
    for number, endpoint in enumerate(server.etcd_client.endpoints or (EtcdEndpoint(server.etcd),)):
        member = world.process(endpoint.address)
        is_well = member is not None and member.is_serving and not member.failed_checks()
        is_well = is_well and world.reaches(server.address, endpoint.address, None)
        found.append(status(f"etcd-{number}", "" if is_well else NO_ETCD))
    for name, port in PORTS.items():
        process, address = server.machine.components.get(name), f"127.0.0.1:{port}"
        error = "context deadline exceeded" if process else f"dial tcp {address}: connect: connection refused"
        refusal = f'Get "https://{address}/healthz": {error}'
        found.append(status(name, "" if process and process.is_serving else refusal))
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
