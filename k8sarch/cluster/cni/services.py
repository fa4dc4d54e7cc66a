"""A Service and its EndpointSlices, as kube-proxy last wrote them to the node.

`connections` and `names` read them.
"""

from collections.abc import Iterator
from ipaddress import ip_address, ip_network
from typing import NamedTuple

from ..api.document import Document, get
from ..kernel.cost import charge

HEADLESS = "None"


class KnownService(NamedTuple):
    """A Service and its slices with IPv4 addresses."""

    document: Document
    slices: tuple[Document, ...]

    @property
    def cluster_ip(self) -> str:
        """The cluster IP, "None" for a headless Service, or empty for an external name."""
        return self.document["spec"].get("clusterIP") or ""

    def takes(self, address: str, client: str) -> bool:
        """Whether connections of `client` to an address outside the cluster's ranges lead to this Service."""
        spec = self.document["spec"]
        if address in get(spec, "externalIPs", ()):
            return self.cluster_ip not in ("", HEADLESS)
        if all(each.get("ip") != address for each in get(self.document, "status.loadBalancer.ingress", ())):
            return False
        ranges = get(spec, "loadBalancerSourceRanges", ())
        charge(10 * len(ranges))
        return not ranges or any(
            ip_address(client) in ip_network(each.strip(), strict=False) for each in ranges
        )

    def ports(self) -> list[Document]:
        return self.document["spec"].get("ports") or []

    def port(self, wanted: Document) -> int | None:
        """The number of the port to which the backend of an Ingress refers, or None."""
        for port in self.ports():
            if port["port"] == wanted.get("number") or (
                wanted.get("name") and port.get("name") == wanted["name"]
            ):
                return port["port"]
        return None

    def endpoints(self) -> Iterator[Document]:
        """The endpoints that are ready."""
        for endpoint_slice in self.slices:
            for endpoint in endpoint_slice.get("endpoints") or ():
                if (endpoint.get("conditions") or {}).get("ready", True):
                    yield endpoint

    def targets(self, port: Document) -> dict[str, int]:
        """Address of each endpoint → its target port for `port` of the Service."""
        name, protocol = port.get("name") or "", port.get("protocol", "TCP")
        found: dict[str, int] = {}
        for endpoint_slice in self.slices:
            for target in endpoint_slice.get("ports") or ():
                if (target.get("name") or "") == name and target.get("protocol", "TCP") == protocol:
                    number = target.get("port") or port["port"]
                    for endpoint in endpoint_slice.get("endpoints") or ():
                        found.update(dict.fromkeys(endpoint["addresses"], number))
        return found
