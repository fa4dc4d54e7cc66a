"""Measures documents, so that a request pays for them before the API server works on them.

Decoding, defaulting and validation take time in proportion to the values of a document. They skip the parts
that are known to be valid, which depends on caches. So they do not charge the cost meter themselves.

Source: apiserver `pkg/server/config.go` (MaxRequestBodyBytes).
Simplified: an object is nested at most 100 deep; upstream allows 10,000.
"""

from typing import Any, NamedTuple

import orjson

from ..kernel.cost import Cost, charge
from .errors import BadRequest, RequestEntityTooLarge

DEPTH_MAX = 100  # much deeper values would exceed Python's limit of recursion
BYTES_MAX = 3 * 1024 * 1024
FEW_VALUES = 500  # up to this number, values are estimated from the commas
BYTES_A_UNIT = 400  # they are only copied
PATH_BYTES_A_UNIT = 2_000  # each value gets a path for error messages, which repeats the keys around it


class Size(NamedTuple):
    """The size of a JSON value. `paths`: the length of the paths of all values in it."""

    values: int
    bytes: int
    paths: int = 0

    @property
    def cost(self) -> Cost:
        """What it costs to read the value once."""
        return self.values + self.bytes // BYTES_A_UNIT + self.paths // PATH_BYTES_A_UNIT


def size_of(value: Any) -> Size:
    """Measure a value. Raises BadRequest if it is nested too deeply or JSON cannot hold it, as with a lone
    surrogate or a number of more than 64 bits. Raises RequestEntityTooLarge above BYTES_MAX."""
    try:
        text = orjson.dumps(value)
    except orjson.JSONEncodeError as error:
        raise BadRequest(f"the request is not valid JSON: {error}") from error
    if len(text) > BYTES_MAX:
        raise RequestEntityTooLarge(f"limit is {BYTES_MAX}")
    commas = text.count(b",")
    if commas < FEW_VALUES and len(text) < 100 * FEW_VALUES:
        containers = text.count(b"{") + text.count(b"[")
        if containers <= DEPTH_MAX:
            return Size(1 + commas + containers, len(text))
    values, paths = counted(value)
    return Size(values, len(text), paths)


def counted(value: Any) -> tuple[int, int]:
    """The number of values in a value, and the length of their paths. Raises BadRequest."""
    values, paths = 1, 0
    level = [(value, 0)] if isinstance(value, (dict, list)) else []
    for _ in range(DEPTH_MAX):
        inner: list[tuple[Any, int]] = []
        for container, path in level:
            values += len(container)
            paths += len(container) * path
            if isinstance(container, dict):
                for key, each in container.items():
                    if isinstance(each, (dict, list)):
                        inner.append((each, path + len(key)))
            else:
                inner += [(each, path) for each in container if isinstance(each, (dict, list))]
        if not inner:
            return values, paths
        level = inner
    raise BadRequest(f"exceeded max depth of {DEPTH_MAX}")


def charge_document(value: Any, times: int = 1) -> Size:
    """Pay for reading a value several times, and return its size. Raises TooExpensive, and what `size_of`
    raises."""
    size = size_of(value)
    charge(size.cost + (times - 1) * size.values)
    return size
