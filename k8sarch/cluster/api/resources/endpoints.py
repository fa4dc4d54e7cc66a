"""Endpoints: the older list of the addresses behind a Service.

Users write one for a Service without a selector. For the others, the endpoints controller does.
"""

from collections.abc import Iterator

from ...kernel.clock import Instant
from ..addresses import endpoint_address_problems
from ..document import Document
from ..errors import Problem, required
from ..resource import AGE, NAME, Column, Field, Resource, first_few
from .endpointslice import with_protocols

MANAGED_BY = {"endpoints.kubernetes.io/managed-by": "endpoint-controller"}


def endpoints_cell(endpoints: "Endpoints", now: Instant) -> str:
    """The first three ready addresses with their ports. The cell is empty if there are only others."""
    return first_few(
        [
            f"{address['ip']}:{port['port']}" if port else address["ip"]
            for subset in endpoints.subsets
            for port in subset.get("ports") or (None,)
            for address in subset.get("addresses") or ()
        ],
        missing="" if endpoints.subsets else "<none>",
    )


class Endpoints(Resource):
    """The ready and other addresses behind a Service, in subsets with the same ports."""

    __slots__ = ()
    api_version, kind, plural, singular, short = "v1", "Endpoints", "endpoints", "endpoints", ("ep",)

    deprecations = ("v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice",)

    values_max = 12_000  # the endpoints controller writes up to 1,000 addresses

    subsets = Field("subsets", list, default=())

    columns = (NAME, Column("Endpoints", endpoints_cell), AGE)

    @property
    def is_managed(self) -> bool:
        """Whether the endpoints controller wrote this object."""
        return MANAGED_BY.items() <= self.labels.items()

    @classmethod
    def defaulted(cls, document: Document) -> Document:
        subsets = [with_protocols(subset) for subset in document.get("subsets") or ()]
        return document if subsets == (document.get("subsets") or []) else {**document, "subsets": subsets}

    def problems(self) -> Iterator[Problem]:
        for number, subset in enumerate(self.subsets):
            path = f"subsets[{number}]"
            if not subset.get("addresses") and not subset.get("notReadyAddresses"):
                yield required(path, "must specify `addresses` or `notReadyAddresses`")
            for field in ("addresses", "notReadyAddresses"):
                for place, address in enumerate(subset.get(field) or ()):
                    yield from endpoint_address_problems(address["ip"], f"{path}.{field}[{place}].ip")
            ports = subset.get("ports") or ()
            for place, port in enumerate(ports):
                if len(ports) > 1 and not port.get("name"):
                    yield required(f"{path}.ports[{place}].name")
