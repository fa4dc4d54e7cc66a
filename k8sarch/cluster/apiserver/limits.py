"""Limits the work of a request, and the size of what it sends and gets.

Each step of a request runs under a budget of the cost meter. A step charges only while it computes, before it
sends anything to etcd or a client. So a request that is too expensive has changed nothing.

Source: apiserver `pkg/server/filters/timeout.go`, `pkg/endpoints/filters/warning.go`.
Simplified: a real API server works on a request for up to a minute. Here a write that needs more than about a
tenth of a second is refused with 413, and any other request with 504.
Simplified: upstream limits only the bytes of an object. Here it also has at most 8,000 values; Endpoints
12,000, a custom object 15,000, a CustomResourceDefinition 35,000, and a Service, an Ingress or a
NetworkPolicy 2,000.
"""

from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from typing import Any

from ..api.document import without
from ..api.errors import RequestEntityTooLarge, Timeout, shortened
from ..api.resource import Resource
from ..api.sizes import Size, size_of
from ..kernel.cost import EVENT_COST_MAX, TooExpensive, budget
from .messages import Request

WORKSTATION = "workstation/"  # clients that people use run here, whatever user name they have
WARNINGS_MAX = 4 * 1024  # characters of all warnings of a response
WARNING_MAX = 256  # characters of each, once there are more than that


def is_user_client(address: str) -> bool:
    """Return whether people decide what a client sends: one of the workstation, or kubectl in a pod."""
    return address.startswith(WORKSTATION) or address.endswith("/kubectl")


@contextmanager
def request_budget(request: Request) -> Iterator[None]:
    """Run a step of a request under a budget. Raises RequestEntityTooLarge or Timeout if it needs more."""
    try:
        with budget(EVENT_COST_MAX):
            yield
    except TooExpensive as error:
        if request.verb in ("create", "update", "patch"):
            raise RequestEntityTooLarge("checking it exceeds the cost limit of a request") from error
        raise Timeout("request did not complete within the allotted timeout") from error


def check_values(kind: type[Resource], value: Any, size: Size) -> None:
    """Raise RequestEntityTooLarge if an object or a patch of this size has too many values."""
    if size.values > kind.values_max and isinstance(value, dict):
        size = size_of(without(value, "metadata.managedFields"))
    if size.values > kind.values_max:
        raise RequestEntityTooLarge(f"limit is {kind.values_max} values for a {kind.kind}")


def limited_warnings(warnings: Iterable[str]) -> tuple[str, ...]:
    """The warnings for a response: all, or the beginnings of the first ones."""
    kept = tuple(warnings)
    if sum(map(len, kept)) <= WARNINGS_MAX:
        return kept
    return tuple(shortened(each, WARNING_MAX) for each in kept[: WARNINGS_MAX // WARNING_MAX])
