"""Checks whether the servers behind APIServices are available, and refuses requests for those that are not.

Source: kube-aggregator `pkg/controllers/status` (local, remote), `pkg/apiserver/handler_proxy.go`.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from ..api.document import Document, get
from ..api.errors import ServiceUnavailable
from ..api.resource import Resource
from ..api.resources import APIService
from ..api.resources.endpointslice import SERVICE_NAME
from ..api.times import timestamp
from ..kernel.cost import EVENT_COST_MAX, budget, charge, units_left
from .authentication import APISERVER
from .messages import Request
from .proxied import pod_behind, port_of
from .watch_cache import WatchCache

if TYPE_CHECKING:
    from .server import APIServer

AVAILABLE = ("Local", "Passed")  # reasons
INPUTS = ("apiservices", "services", "endpointslices")


def availability(api_service: APIService, cache: WatchCache) -> tuple[str, str]:
    """The reason and the message of the condition Available."""
    reference = api_service.service
    if reference is None:
        return "Local", "Local APIServices are always available"
    name, namespace, number = reference["name"], reference["namespace"], str(reference["port"])
    named = f'service/{name} in "{namespace}"'
    service = cache.find("services", f"{namespace}/{name}")
    if service is None:
        return "ServiceNotFound", f"{named} is not present"
    port = port_of(service, number)
    if port is None:
        return "ServicePortError", f"{named} is not listening on port {number}"
    if not any(is_slice_of(each, namespace, name) for each in cache.all("endpointslices")):
        return "EndpointsNotFound", f"cannot find endpointslices for {named}"
    if pod_behind(service, number, cache, lambda _: 0) is None:
        return (
            "MissingEndpoints",
            f'endpointslices for {named} have no addresses with port name "{port.get("name", "")}"',
        )
    return "Passed", "all checks passed"


def is_slice_of(document: Document, namespace: str, service: str) -> bool:
    metadata = document["metadata"]
    return metadata["namespace"] == namespace and get(metadata, ("labels", SERVICE_NAME)) == service


def check_available(group: str, cache: WatchCache) -> None:
    """Raise ServiceUnavailable if the server for an API group cannot be reached."""
    for api_service in map(APIService, cache.all(APIService.plural)):
        if api_service.group_name == group and api_service.is_unavailable:
            raise ServiceUnavailable("the server is currently unable to handle the request")


class Availability:
    """Updates the condition Available after this server has stored a change, and once a minute."""

    def __init__(self, server: APIServer) -> None:
        self.server = server

    def written(self, kind: type[Resource]) -> None:
        if kind.plural in INPUTS:
            self.update()

    def update(self) -> None:
        """Write the conditions that have changed, as far as the budget allows."""
        cache = self.server.cache
        with budget(EVENT_COST_MAX):
            for api_service in map(APIService, cache.all(APIService.plural)):
                cost = 5 + len(cache.of_kind("endpointslices"))
                if units_left() < EVENT_COST_MAX // 2 + cost:
                    break
                charge(cost)
                self.report(api_service, *availability(api_service, cache))

    def report(self, api_service: APIService, reason: str, message: str) -> None:
        known = api_service.condition("Available") or {}
        if known.get("message") == message:
            return
        status = str(reason in AVAILABLE)
        since = (
            known.get("lastTransitionTime") if known.get("status") == status else timestamp(self.server.clock)
        )
        condition = {
            "type": "Available",
            "status": status,
            "lastTransitionTime": since,
            "reason": reason,
            "message": message,
        }
        body, options = {"status": {"conditions": [condition]}}, {"patchType": "merge"}
        request = Request(
            0, "patch", APIService.plural, None, api_service.name, "status", body, options, APISERVER
        )
        self.server.handle(request, "")
