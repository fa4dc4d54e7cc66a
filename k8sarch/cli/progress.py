"""Tells the user what is happening, and how long it took. Uses only the standard library."""

import time
from collections.abc import Iterator
from contextlib import contextmanager


@contextmanager
def report_progress(activity: str) -> Iterator[None]:
    """Print `activity`, such as "Preparing the database", now, and again with its duration if it succeeds."""
    # Steps can run in two threads. A line that is written in one piece does not mix with another.
    print(f"{activity} …\n", end="", flush=True)
    started_at = time.monotonic()
    yield
    print(f"{activity} took {time.monotonic() - started_at:.1f} s.\n", end="", flush=True)
