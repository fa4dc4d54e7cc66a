"""Numbers that controllers keep in annotations and other free text, where anybody can replace them."""

import re
from typing import TypeVar

from ..api.document import Document

Default = TypeVar("Default")
WHOLE_NUMBER = re.compile(r"[+-]?[0-9]{1,18}")


def whole_number(text: str, default: Default) -> int | Default:
    """The number in `text`, or `default` if it is none, or too large for Go's strconv.Atoi."""
    return int(text) if WHOLE_NUMBER.fullmatch(text) else default


def annotated_number(document: Document, name: str, default: Default) -> int | Default:
    """The number in the annotation `name`, or `default`."""
    return whole_number((document["metadata"].get("annotations") or {}).get(name, ""), default)
