"""Writes JSON values as Go's `%v` does."""

from typing import Any

from ..kernel.cost import charge


def go_text(value: Any) -> str:
    """Return a value as Go prints it."""
    charge(2 + (len(value) // 100 if isinstance(value, str) else 0))
    if isinstance(value, dict):
        return f"map[{' '.join(f'{key}:{go_text(each)}' for key, each in sorted(value.items()))}]"
    if isinstance(value, list):
        return f"[{' '.join(map(go_text, value))}]"
    return "<nil>" if value is None else str(value).lower() if isinstance(value, bool) else str(value)
