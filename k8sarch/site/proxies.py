"""Finds the address of the client behind trusted proxies.

This must be the first middleware. If the request comes from one of TRUSTED_PROXIES, REMOTE_ADDR becomes the
last address in `X-Forwarded-For` that is not such a proxy; a client can forge everything before that.
Otherwise all such headers are removed, so that nobody can fake an address or https. The host name always
comes from `Host`.
"""

from collections.abc import Callable
from contextlib import suppress
from ipaddress import ip_address, ip_network

from django.conf import settings
from django.http import HttpRequest, HttpResponse

from k8sarch.site.asgi_types import Scope

FORWARDED = ("HTTP_X_FORWARDED_FOR", "HTTP_X_FORWARDED_PROTO", "HTTP_X_FORWARDED_HOST", "HTTP_FORWARDED")


def is_trusted(address: str) -> bool:
    """Whether this is the address of a trusted proxy."""
    try:
        found = ip_address(address)
    except ValueError:
        return False
    return any(found in network for network in settings.TRUSTED_PROXIES)


def _client_address(address: str, forwarded_for: str) -> str:
    """Return the address of the client, given the address of the connection and the header
    `X-Forwarded-For`."""
    if is_trusted(address):
        hops = [each.strip() for each in forwarded_for.split(",")]
        client = next((each for each in reversed(hops) if each and not is_trusted(each)), "")
        with suppress(ValueError):  # "unknown", or an address with a port: use the proxy's address
            return str(ip_address(client))
    return address


def network_of(address: str) -> str:
    """Return the /24 network of an IPv4 address, or the /64 network of an IPv6 address.

    Limits apply to networks, because a person with one IPv4 address often has its neighbours, too, and with
    IPv6 a whole /64.
    """
    try:
        found = ip_address(address)
    except ValueError:  # a Unix socket has no address
        return address
    mapped = getattr(found, "ipv4_mapped", None) or found
    return str(ip_network(f"{mapped}/{24 if mapped.version == 4 else 64}", strict=False))


def address_in(scope: Scope) -> str:
    """Return the address of the client behind an ASGI scope; "" if it has none."""
    address = (scope.get("client") or [""])[0]
    forwarded = [value.decode("latin1") for name, value in scope["headers"] if name == b"x-forwarded-for"]
    return _client_address(address, ",".join(forwarded))


def network_in(scope: Scope) -> str:
    """Return the network of the client behind an ASGI scope; "" if it has no address."""
    return network_of(address_in(scope))


class TrustedProxies:
    def __init__(self, get_response: Callable[[HttpRequest], HttpResponse]) -> None:
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponse:
        address = request.META.get("REMOTE_ADDR", "")
        if is_trusted(address):
            forwarded_for = request.META.get("HTTP_X_FORWARDED_FOR", "")
            request.META["REMOTE_ADDR"] = _client_address(address, forwarded_for)
        else:
            for name in FORWARDED:
                request.META.pop(name, None)
        return self.get_response(request)
