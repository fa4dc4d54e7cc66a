"""Turns the text of a page's message into a request, or into an error that its user can read."""

import re
from functools import cache
from typing import Annotated, Any, Union

from django.utils.translation import gettext as _
from pydantic import ConfigDict, Field, TypeAdapter, ValidationError
from pydantic_core import ErrorDetails

from k8sarch.sandbox.limits import MESSAGE_BYTES_MAX
from k8sarch.sandbox.protocol.requests import REQUEST_ID_PATTERN, REQUEST_TYPES, Request, RequestError

START_OF_REQUEST = re.compile(rf'{{"do":"[a-z_]{{1,40}}","id":"({REQUEST_ID_PATTERN})"')


def parse_request(text: str | None) -> Request:
    """Return the request in a message. `text` is None for a binary message. Unknown keys are ignored, because
    page and server can be of different releases. Raises RequestError."""
    if text is None:
        raise RequestError(_("A message must be text. Nothing was changed."))
    if len(text) > MESSAGE_BYTES_MAX or len(text.encode()) > MESSAGE_BYTES_MAX:
        message = _("A message is at most {size} KiB long. Nothing was changed.")
        raise RequestError(message.format(size=MESSAGE_BYTES_MAX // 1024))
    try:
        return _build_validator().validate_json(text)
    except ValidationError as error:
        raise RequestError(_describe_error(error.errors()[0])) from None


def is_acknowledgement(text: str | None) -> bool:
    """Whether a message looks like `seen`, without parsing it."""
    return text is not None and len(text) < 50 and text.startswith('{"do":"seen"')


def find_request_id(text: str | None) -> str:
    """Return the ID of a message that begins with `do` and `id`, without parsing it, or else ""."""
    match = START_OF_REQUEST.match(text or "")
    return match[1] if match else ""


def describe_unknown_request(do: str) -> str:
    return _("This page cannot {do}. Nothing was changed.").format(do=repr(do[:40]))


@cache
def _build_validator() -> TypeAdapter[Request]:
    union: Any = Union[*REQUEST_TYPES.values()]
    return TypeAdapter(Annotated[union, Field(discriminator="do")], config=ConfigDict(strict=True))


def _describe_error(error: ErrorDetails) -> str:
    """Return a translated sentence for an error of pydantic, whose own are English and for programmers."""
    context = error.get("ctx", {})
    if isinstance(context.get("error"), RequestError):
        return str(context["error"])
    if error["type"] == "json_invalid":
        return _("The message is not JSON. Nothing was changed; reload the page.")
    if error["type"] == "union_tag_invalid":
        return describe_unknown_request(context["tag"])
    if len(error["loc"]) < 2:
        return _("The message does not say what to do. Nothing was changed; reload the page.")
    _do, key, *_path = error["loc"]
    if error["type"] == "string_too_long":
        message = _("{key} has at most {count} characters. Nothing was changed.")
        return message.format(key=key, count=context["max_length"])
    if error["type"] == "literal_error":
        names = context["expected"].replace(" or ", ", ")
        return _("{key} must be one of: {names}.").format(key=key, names=names)
    return _("{key} is missing or not valid. Nothing was changed.").format(key=key)
