"""Validates the IP addresses of endpoints and Services.

Source: `pkg/apis/core/validation/validation.go` (ValidateEndpointIP).
"""

from collections.abc import Iterator
from ipaddress import ip_address, ip_network

from .errors import Problem, invalid

NOT_AN_ADDRESS = "must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)"
# Packets to these ranges would reach the node itself, or the metadata service of a cloud.
SPECIAL = {
    "loopback": ("127.0.0.0/8", "::1/128"),
    "link-local": ("169.254.0.0/16", "fe80::/10"),
    "link-local multicast": ("224.0.0.0/24", "ff02::/10"),
}
NETWORKS = [(ip_network(each, strict=False), name) for name, ranges in SPECIAL.items() for each in ranges]


def family_of(text: str) -> str | None:
    """IPv4 or IPv6, or None if the text is not an address."""
    try:
        return f"IPv{ip_address(text).version}"
    except ValueError:
        return None


def endpoint_address_problems(text: str, path: str) -> Iterator[Problem]:
    """Validate an address to which a Service sends packets, or at which it takes them."""
    try:
        address = ip_address(text)
    except ValueError:
        yield invalid(path, text, NOT_AN_ADDRESS)
        yield invalid(path, text, "must be a valid IP address")
        return
    if address.is_unspecified:
        yield invalid(path, text, f"may not be unspecified ({text})")
    for network, name in NETWORKS:
        if address in network:
            yield invalid(path, text, f"may not be in the {name} range ({', '.join(SPECIAL[name])})")
            return
