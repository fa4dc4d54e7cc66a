"""The types of what a page is sent. All of it is JSON."""

from typing import Any

Row = dict[str, Any]
Tables = dict[str, dict[str, Row]]  # name of the table → key → row
Patch = list[list[Any]]  # of [table, key, the changed fields or None for a removed row]
Segment = list[Any]  # of a track in the timeline: [start, end or None, state, text]
