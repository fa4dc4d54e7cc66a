"""EndpointSlice: the current addresses behind a Service."""

from collections.abc import Iterator

from ...kernel.clock import Instant
from ..addresses import endpoint_address_problems, family_of
from ..document import Document
from ..errors import Problem, invalid, required, too_many, unsupported
from ..resource import AGE, NAME, Column, Field, Resource, first_few
from ..validation import immutable

ENDPOINTS_MAX = 1000
ADDRESS_TYPES = ("FQDN", "IPv4", "IPv6")
SERVICE_NAME = "kubernetes.io/service-name"  # the label that names the Service of a slice


def ports_cell(slice: "EndpointSlice", now: Instant) -> str:
    return ",".join(str(port.get("port", "*")) for port in slice.ports) or "<unset>"


def endpoints_cell(slice: "EndpointSlice", now: Instant) -> str:
    addresses = [address for endpoint in slice.endpoints for address in endpoint.get("addresses") or ()]
    return first_few(addresses, "<unset>")


def with_protocols(holder: Document) -> Document:
    """Return an EndpointSlice or an Endpoints subset with TCP as the default protocol of its ports."""
    ports = holder.get("ports") or ()
    if all("protocol" in port for port in ports):
        return holder
    return {**holder, "ports": [{"protocol": "TCP", **port} for port in ports]}


class EndpointSlice(Resource):
    """Up to 1,000 of the addresses behind a Service, with their conditions: ready, serving, terminating."""

    __slots__ = ()
    api_version, kind, plural, singular = (
        "discovery.k8s.io/v1",
        "EndpointSlice",
        "endpointslices",
        "endpointslice",
    )
    counts_generation = True
    counts_labels = True

    address_type = Field("addressType", str, default="")
    endpoints = Field("endpoints", list, default=())
    ports = Field("ports", list, default=())

    columns = (
        NAME,
        Column("AddressType", lambda slice, now: slice.address_type),
        Column("Ports", ports_cell),
        Column("Endpoints", endpoints_cell),
        AGE,
    )

    @classmethod
    def defaulted(cls, document: Document) -> Document:
        endpoints = document.get("endpoints") or ()
        if not all("conditions" in endpoint for endpoint in endpoints):
            document = {**document, "endpoints": [{"conditions": {}, **each} for each in endpoints]}
        return with_protocols(document)

    def problems(self) -> Iterator[Problem]:
        if not self.address_type:
            yield required("addressType")
        elif self.address_type not in ADDRESS_TYPES:
            yield unsupported("addressType", self.address_type, ADDRESS_TYPES)
        if len(self.endpoints) > ENDPOINTS_MAX:
            yield too_many("endpoints", len(self.endpoints), ENDPOINTS_MAX)
        for number, endpoint in enumerate(self.endpoints):
            if not endpoint.get("addresses"):
                yield required(f"endpoints[{number}].addresses", "must contain at least 1 address")
            if self.address_type not in ("IPv4", "IPv6"):
                continue
            for place, address in enumerate(endpoint.get("addresses") or ()):
                path = f"endpoints[{number}].addresses"
                yield from endpoint_address_problems(address, f"{path}[{place}]")
                if family_of(address) not in (None, self.address_type):
                    yield invalid(path, address, f"must be an {self.address_type} address")

    def problems_of_update(self, old: "EndpointSlice") -> Iterator[Problem]:
        yield from immutable("addressType", self.address_type, old.address_type)
