"""The types of the projection. Rows, patches and segments are JSON, and are sent to the page."""

from collections.abc import Callable
from typing import Any

from k8sarch.sandbox.limits import ROW_LETTERS_MAX

Row = dict[str, Any]
Tables = dict[str, dict[str, Row]]  # name of the table → key → row
Patch = list[list[Any]]  # of [table, key, the changed fields or None for a removed row]
Segment = list[Any]  # of a track in the timeline: [start, end or None, state, text]
Fold = Callable[..., None]  # (projection, change, fact); see the package `folds`


def shortened(text: str, most: int = ROW_LETTERS_MAX) -> str:
    """Cut a text to `most` characters."""
    return text if len(text) <= most else f"{text[: most - 1]}…"
