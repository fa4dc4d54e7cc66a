"""Keeps clients from filling the disk with log lines.

Many lines are caused by a request: an unknown host name, a wrong password, a socket that closed early. A
client can send thousands of these.
"""

import logging
import time
from collections import defaultdict

from k8sarch.site.limits import LOG_LINES_A_SECOND, LOG_LINES_BURST, Bucket


class LimitRepeats(logging.Filter):
    """Limit how many lines each logging call (file and line) may write."""

    def __init__(self) -> None:
        super().__init__()
        self.places: defaultdict[tuple[str, int], Bucket] = defaultdict(
            lambda: Bucket(LOG_LINES_A_SECOND, LOG_LINES_BURST)
        )

    def filter(self, record: logging.LogRecord) -> bool:
        return self.places[record.pathname, record.lineno].takes(time.monotonic())
