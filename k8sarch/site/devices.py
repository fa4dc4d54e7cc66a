"""Tells the devices of one person apart."""

from typing import NamedTuple, Self

from django.conf import settings
from django.http import HttpRequest

from k8sarch.site.asgi_types import Scope
from k8sarch.site.proxies import address_in


class Device(NamedTuple):
    """Where a request comes from. `cookie` is "" unless a page has set DEVICE_COOKIE_NAME."""

    cookie: str
    user_agent: str
    address: str

    @classmethod
    def from_request(cls, request: HttpRequest) -> Self:
        cookie = request.COOKIES.get(settings.DEVICE_COOKIE_NAME, "")
        return cls(cookie, request.headers.get("User-Agent", ""), request.META.get("REMOTE_ADDR", ""))

    @classmethod
    def from_scope(cls, scope: Scope) -> Self:
        cookie = scope.get("cookies", {}).get(settings.DEVICE_COOKIE_NAME, "")
        user_agent = dict(scope["headers"]).get(b"user-agent", b"").decode("latin1")
        return cls(cookie, user_agent, address_in(scope))
