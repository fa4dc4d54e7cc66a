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
    url = urlsplit(request.build_absolute_uri(path))
    public_hosts = [name for name in settings.CLASSROOM_HOSTS if name not in LOOPBACK_HOSTS]
    if url.hostname in LOOPBACK_HOSTS and public_hosts:
        port = f":{url.port}" if url.port else ""
        url = url._replace(netloc=f"{public_hosts[0]}{port}")
    return url.geturl()


def short_url(url: str) -> str:
    """The URL without its scheme, as people read and type it."""
    return url.partition("://")[2].rstrip("/")
