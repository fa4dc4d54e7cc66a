"""Types and helpers shared by the scene modules."""

from typing import Any

Row = dict[str, Any]
Tables = dict[str, dict[str, Row]]  # table → key → row
