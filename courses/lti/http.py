"""The HTTP client for every request to an LMS. It limits time and size, and refuses private addresses.

A request blocks its thread. So never send one in the event loop, in the thread of the database, in a
transaction, or in a view that `WAITS_FOR_LMS` (k8sarch/site/handlers.py) does not match.
"""

import socket
import time
from ipaddress import ip_address
from typing import Any
from urllib.parse import urlsplit

import requests
import urllib3
from django.conf import settings
from django.utils.translation import gettext as _

from courses.errors import Refused
from courses.limits import LMS_RESPONSE_BYTES_MAX
from k8sarch import __version__

DETAIL_SHOWN = 200  # characters of an error response
# Besides 5xx. The next attempt has a new access token, and a later timestamp, for which Moodle asks with 409.
TEMPORARY_STATUSES = (401, 408, 409, 429)


class PlatformError(Refused):
    """A request to an LMS failed. `status` is None unless it answered with an error. `detail` is the start of
    that answer."""

    def __init__(self, message: str, status: int | None = None, detail: str = "") -> None:
        super().__init__(message)
        self.status = status
        self.detail = detail

    @property
    def is_temporary(self) -> bool:
        """Whether the same request may soon succeed."""
        return self.status is None or self.status >= 500 or self.status in TEMPORARY_STATUSES


def check_url(url: str) -> None:
    """Raise PlatformError unless this is an https URL of a public host, or of one in K8SARCH_LMS_NETWORKS.
    Plain http is accepted only for loopback.

    The name may resolve differently for the request itself, but a private host has no certificate for it.
    """
    try:
        parts = urllib3.util.parse_url(url)
        host = (parts.host or "").strip("[]")
        if host != urlsplit(url).hostname:
            raise ValueError(url)
        addresses = [ip_address(found[4][0]) for found in socket.getaddrinfo(host, None)]
    except (ValueError, OSError) as error:
        raise PlatformError(_("The address of the LMS was not found.")) from error
    for address in addresses:
        address = getattr(address, "ipv4_mapped", None) or address
        if not address.is_global and not any(address in network for network in settings.LMS_NETWORKS):
            raise PlatformError(
                _("%(host)s is a private address. The operator can allow it in K8SARCH_LMS_NETWORKS.")
                % {"host": host}
            )
        if parts.scheme != "https" and not (parts.scheme == "http" and address.is_loopback):
            raise PlatformError(_("The address of the LMS must start with https://."))


class Session(requests.Session):
    """Raises PlatformError unless the status is 2xx. It follows no redirects."""

    def __init__(self) -> None:
        super().__init__()
        self.headers["User-Agent"] = f"k8sarch/{__version__}"

    def get_redirect_target(self, resp: requests.Response) -> None:
        return None

    def request(self, method: Any, url: Any, *args: Any, **kwargs: Any) -> requests.Response:
        check_url(url)
        deadline = time.monotonic() + settings.LMS_TIMEOUT
        kwargs |= {"timeout": settings.LMS_TIMEOUT, "stream": True}
        try:
            with super().request(method, url, *args, **kwargs) as response:
                response._content = _read_body(response, deadline)
        except requests.exceptions.SSLError as error:
            raise PlatformError(_("The certificate of the LMS could not be verified.")) from error
        except (OSError, urllib3.exceptions.HTTPError) as error:
            raise PlatformError(_("The LMS did not answer.")) from error
        if response.status_code >= 300:
            detail = response.content[:DETAIL_SHOWN].decode(errors="replace").replace("\0", "")
            message = _("The LMS answered with status %(status)d.") % {"status": response.status_code}
            raise PlatformError(message, response.status_code, detail)
        return response


def _read_body(response: requests.Response, deadline: float) -> bytes:
    """The timeout of requests applies to each read, so a slow body could otherwise take any time."""
    body = bytearray()
    while chunk := response.raw.read1(65536, decode_content=True):
        body += chunk
        if len(body) > LMS_RESPONSE_BYTES_MAX:
            raise PlatformError(_("The answer of the LMS is too large."))
        if time.monotonic() > deadline:
            raise TimeoutError
    return bytes(body)


def json_of(response: requests.Response, expected: type = dict) -> Any:
    """Return the body. Raises PlatformError unless it is JSON of the expected type."""
    try:
        body = response.json()
    except (ValueError, RecursionError):
        body = None
    if not isinstance(body, expected):
        raise PlatformError(_("The answer of the LMS cannot be read."))
    return body
