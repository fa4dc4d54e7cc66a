"""What the modules of the scenes share."""

from typing import Any

Row = dict[str, Any]
Tables = dict[str, dict[str, Row]]  # table → key → row
