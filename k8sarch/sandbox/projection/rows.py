"""Helpers for the code that builds rows. `protocol/rows.py` has their types."""

from collections.abc import Callable
from typing import Any

from k8sarch.sandbox.limits import ROW_LENGTH_MAX

Row = dict[str, Any]  # of any table
Fold = Callable[..., None]  # (projection, change, fact); see the package `folds`


def truncate(text: str, most: int = ROW_LENGTH_MAX) -> str:
    """Cut a text to `most` characters."""
    return text if len(text) <= most else f"{text[: most - 1]}…"
