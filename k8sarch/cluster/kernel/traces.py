"""Details of recent requests, for the scenes that draw them.

No decision reads them, and they are not in the journal, so they do not change the history of a cluster.
"""

from collections import deque
from typing import Any

TRACES_MAX = 8


class Traces:
    """The last requests of each kind, oldest first."""

    __slots__ = ("command", "typed", "last", "failed", "api")

    def __init__(self) -> None:
        self.command = 0  # the change of the last command; 0 if a colleague gave it
        self.typed: Any = None  # the last `Trace` (cni/traces.py) that a person caused with curl or wget
        self.last: Any = None  # the same, including those from the machines of the cluster
        self.failed: deque[Any] = deque(maxlen=TRACES_MAX)  # a `Trace` of each failed request of a visitor
        self.api: deque[Any] = deque(maxlen=TRACES_MAX)  # see apiserver/audit.py
