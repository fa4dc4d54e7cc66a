"""URLs that other people in the room can open."""

from urllib.parse import urlsplit

from django.conf import settings
from django.http import HttpRequest
from django.urls import reverse

LOOPBACK_HOSTS = ("127.0.0.1", "localhost", "::1", "[::1]")


def join_url(request: HttpRequest) -> str:
    """The URL of the join page."""
    return reachable_url(request, reverse("courses:join"))


def reachable_url(request: HttpRequest, path: str) -> str:
    """The full URL of a page, as other machines reach it.

    An instructor who works on the server itself may have opened the site at a loopback address, which does
    not work elsewhere. Then this uses the first other host that the site allows.
    """
    address = urlsplit(request.build_absolute_uri(path))
    elsewhere = [name for name in settings.CLASSROOM_HOSTS if name not in LOOPBACK_HOSTS]
    if address.hostname in LOOPBACK_HOSTS and elsewhere:
        port = f":{address.port}" if address.port else ""
        address = address._replace(netloc=f"{elsewhere[0]}{port}")
    return address.geturl()


def short_url(address: str) -> str:
    """The URL without its scheme, as people read and type it."""
    return address.partition("://")[2].rstrip("/")
