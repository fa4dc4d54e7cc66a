"""Timestamps in documents. A cluster's time starts at the beginning of 2026, whatever the real date is.

Simplified: a timestamp is between the years 1000 and 8999, so that any duration can be added to it.
"""

import re
from datetime import datetime, timedelta
from functools import lru_cache

from ..kernel.clock import EPOCH as EPOCH
from ..kernel.clock import Duration, Instant

RFC_3339 = re.compile(
    r"[1-8][0-9]{3}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]{1,9})?(Z|[+-][0-9]{2}:[0-9]{2})\Z"
)
LENGTH_MAX = 35  # characters of a timestamp
# The longest duration in a document or a request: 68 years. Upstream also allows int64, and overflows.
SECONDS_MAX = 2**31 - 1
MINUTE, MICROSECOND = timedelta(minutes=1), timedelta(microseconds=1)


def timestamp(instant: Instant) -> str:
    """Format an instant as metav1.Time, truncated to seconds: `2026-01-01T00:00:41Z`."""
    return of_second(instant // 1_000_000)


@lru_cache(maxsize=1_024)
def of_second(second: int) -> str:
    """The timestamp of a whole second. Cached, because when many pods start, each writes the same second a
    dozen times."""
    return f"{of_minute(second // 60)}:{second % 60:02}Z"


@lru_cache(maxsize=1_024)
def of_minute(minute: int) -> str:
    """A timestamp up to its minute: `2026-01-01T00:00`."""
    return (EPOCH + minute * MINUTE).isoformat()[:16]


def micro_timestamp(instant: Instant) -> str:
    """Format an instant as metav1.MicroTime, which Leases use: `2026-01-01T00:00:41.250000Z`."""
    return f"{timestamp(instant)[:-1]}.{instant % 1_000_000:06}Z"


def instant_of(text: str | None) -> Instant | None:
    """Parse a timestamp of either form; None gives None. Raises ValueError when the text is not a
    timestamp."""
    if text is None:
        return None
    return (datetime.fromisoformat(text) - EPOCH) // MICROSECOND


def is_timestamp(text: str) -> bool:
    """Whether the text is a valid timestamp in a document (RFC 3339)."""
    return len(text) <= LENGTH_MAX and is_short_timestamp(text)


@lru_cache(maxsize=1_024)
def is_short_timestamp(text: str) -> bool:
    """Like `is_timestamp`, for a text that is short enough to keep in a cache."""
    try:
        return RFC_3339.match(text) is not None and instant_of(text) is not None
    except (ValueError, OverflowError):
        return False


def human_duration(duration: Duration) -> str:
    """Format an age like kubectl: `95s`, `5m30s`, `34m`, `3h5m`, `30h`, `3d4h`, `200d`, `2y30d`.

    Source: apimachinery `pkg/util/duration/duration.go`, HumanDuration.
    """
    total = duration // 1_000_000
    if total < -1:
        return "<invalid>"
    if total < 0:
        return "0s"
    if total < 120:
        return f"{total}s"
    minutes = total // 60
    if minutes < 10:
        return f"{minutes}m{total % 60}s" if total % 60 else f"{minutes}m"
    if minutes < 180:
        return f"{minutes}m"
    hours = total // 3600
    if hours < 8:
        return f"{hours}h{minutes % 60}m" if minutes % 60 else f"{hours}h"
    if hours < 48:
        return f"{hours}h"
    days = hours // 24
    if days < 8:
        return f"{days}d{hours % 24}h" if hours % 24 else f"{days}d"
    if days < 365 * 2:
        return f"{days}d"
    years = days // 365
    if years < 8:
        return f"{years}y{days % 365}d" if days % 365 else f"{years}y"
    return f"{years}y"


def klog_line(level: str, instant: Instant, source: str, message: str) -> str:
    """Format a line of a component's log. `level`: I, W, E or F. `source`: such as run.go:72."""
    time = micro_timestamp(instant)
    return f"{level}{time[5:7]}{time[8:10]} {time[11:-1]}       1 {source}] {message}"
