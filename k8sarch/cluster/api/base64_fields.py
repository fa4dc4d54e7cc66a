"""Fields of type `[]byte`, which are base64 in JSON.

Source: Go `encoding/base64` (decodeQuantum).
"""

import re
from typing import Any

from .document import Document
from .errors import BadRequest

DATA = re.compile(r"[A-Za-z0-9+/\r\n]*")
BREAKS = "\r\n"


def first_error(text: str) -> int | None:
    """The position at which Go stops decoding, or None if it decodes the text. It ignores line breaks."""
    data = DATA.match(text)
    assert data is not None, "it matches the empty text"
    at, end = data.end(), len(text)
    found = (at - sum(text.count(each, 0, at) for each in BREAKS)) % 4
    if at == end:
        return end - found if found else None
    if text[at] != "=" or found < 2:
        return at
    rest = text[at + 1 :].lstrip(BREAKS)
    if found == 2:
        if not rest.startswith("="):
            return end - len(rest) - bool(rest)
        rest = rest[1:].lstrip(BREAKS)
    return end - len(rest) if rest else None


def check_base64(kind: str, data: Any) -> None:
    """Raise BadRequest if one of the values is not base64."""
    for value in (data or {}).values():
        if (at := first_error(value)) is not None:
            problem = f"illegal base64 data at input byte {at}"
            raise BadRequest(f'{kind} in version "v1" cannot be handled as a {kind}: {problem}')


def without_breaks(document: Document, field: str) -> Document:
    """Remove line breaks from the values of `field`, as Go does by decoding and encoding them."""
    data = document.get(field) or {}
    if not any("\n" in value or "\r" in value for value in data.values()):
        return document
    return {**document, field: {key: "".join(value.split()) for key, value in data.items()}}
