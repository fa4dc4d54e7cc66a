"""Lists in pages, and lists of a past revision. Both come from etcd, because the cache has no history of
objects.

Source: apiserver `pkg/storage/continue.go`, `pkg/storage/etcd3/store.go` (GetList),
`pkg/apis/meta/internalversion/validation`.
"""

from base64 import urlsafe_b64decode, urlsafe_b64encode
from binascii import Error as Base64Error
from typing import Any, NamedTuple

import orjson

from ..api.errors import BadRequest, Invalid, forbidden, unsupported
from ..api.resource import Resource
from ..etcd.messages import Range, RangeReply, prefix_end
from .messages import Request
from .storage import folder_of

FORM = "meta.k8s.io/v1"
MATCHES = ("Exact", "NotOlderThan")


class Page(NamedTuple):
    """A range of keys in etcd, as of a revision (0: now)."""

    start: str
    end: str
    revision: int
    limit: int

    def etcd_request(self, number: int) -> Range:
        """The request to etcd."""
        return Range(number, self.start, self.end, self.revision, self.limit)


def page_of(request: Request, kind: type[Resource]) -> Page | None:
    """The page that a list request asks for, or None if the cache can answer it. Raises BadRequest,
    Invalid."""
    options = request.options
    token, match = options.get("continue"), options.get("resourceVersionMatch")
    version = str(options.get("resourceVersion") or "")
    limit = parse_number(options.get("limit") or 0)
    check_match(match, version, token)
    folder = folder_of(kind, request.namespace)
    if token:
        revision, start = parse_token(token)
        return Page(folder + start, prefix_end(folder), revision, limit)
    if match == "Exact":
        return Page(folder, prefix_end(folder), parse_number(version), limit)
    if limit and version != "0":
        return Page(folder, prefix_end(folder), parse_number(version or 0), limit)
    return None


def parse_number(value: Any) -> int:
    """Parse a whole number from a query. Raises BadRequest."""
    text = str(value)
    if not text.isascii() or not text.isdigit() or len(text) > 19 or int(text) >= 2**63:
        raise BadRequest(f'strconv.ParseInt: parsing "{text[:40]}": invalid syntax')
    return int(text)


def check_match(match: str | None, version: str, token: str | None) -> None:
    """Raise Invalid when resourceVersionMatch conflicts with the other options."""
    problems = []
    if match:
        if match not in MATCHES:
            problems.append(unsupported("resourceVersionMatch", match, MATCHES))
        if not version:
            problems.append(
                forbidden(
                    "resourceVersionMatch",
                    "resourceVersionMatch is forbidden unless resourceVersion is provided",
                )
            )
        if token:
            problems.append(
                forbidden(
                    "resourceVersionMatch", "resourceVersionMatch is forbidden when continue is provided"
                )
            )
        if match == "Exact" and version == "0":
            problems.append(
                forbidden(
                    "resourceVersionMatch",
                    'resourceVersionMatch "exact" is forbidden for resourceVersion "0"',
                )
            )
    if problems:
        raise Invalid("ListOptions.meta.k8s.io", "", problems)


def parse_token(token: str) -> tuple[int, str]:
    """The revision and first key of a continue token. Raises BadRequest."""
    try:
        content = orjson.loads(urlsafe_b64decode(token + "=" * (-len(token) % 4)))
        form, revision, start = content["v"], content["rv"], content["start"]
    except (Base64Error, ValueError, KeyError, TypeError) as error:
        raise BadRequest(f"continue key is not valid: {error}") from error
    if (
        form != FORM
        or not isinstance(revision, int)
        or not isinstance(start, str)
        or not 0 <= revision < 2**63
    ):
        raise BadRequest("continue key is not valid: incorrect encoded start resourceVersion")
    return revision, start.lstrip("/")


def list_metadata(
    request: Request, kind: type[Resource], answer: RangeReply, is_selective: object
) -> dict[str, Any]:
    """The metadata of a page: its revision, and the continue token if there is more."""
    page = page_of(request, kind)
    assert page is not None, "this list is a page"
    revision = page.revision or answer.revision
    metadata: dict[str, Any] = {"resourceVersion": str(revision)}
    left = answer.count - len(answer.key_values)
    if left > 0:
        start = answer.key_values[-1].key.removeprefix(folder_of(kind, request.namespace)) + "\0"
        metadata["continue"] = (
            urlsafe_b64encode(orjson.dumps({"v": FORM, "rv": revision, "start": start})).decode().rstrip("=")
        )
        if not is_selective:
            metadata["remainingItemCount"] = left
    return metadata
