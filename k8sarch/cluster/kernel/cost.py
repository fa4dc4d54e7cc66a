"""The cost meter: counts the work that a user's input causes, and stops work that exceeds its budget.

Code that reads or makes something whose size a user chooses calls `charge` first. Code that can answer "too
much" in the way of Kubernetes or a shell opens a `budget` and catches `TooExpensive`. Outside of a budget the
meter only counts, and the event loop uses the count to end a slice early.

A unit is about a microsecond of CPU time, or 100 bytes of memory, whichever is more. The meter reads no
clock, so a replay is refused the same work. For the same reason a charge must not depend on a cache.
"""

import threading
from collections.abc import Iterator
from contextlib import contextmanager
from sys import maxsize

Cost = int

BYTES_PER_UNIT = 100  # for text that is copied, compared or searched in C; a loop in Python costs more
COPIED_PER_UNIT = 5_000
EVENT_COST_MAX: Cost = 100_000  # the most that one event may cost: a request, or one slice of a script


class TooExpensive(Exception):
    """The work would exceed a budget."""


class CostMeter(threading.local):
    """The units that this thread has spent, and the count at which the innermost budget ends."""

    spent: Cost = 0
    limit: Cost = maxsize
    resets = 0  # how often `end_budgets` was called


meter = CostMeter()


def charge(units: Cost) -> None:
    """Pay for work that is about to be done. Raises TooExpensive, and then the budget is used up."""
    spent = meter.spent + units
    if spent > meter.limit:
        meter.spent = meter.limit
        raise TooExpensive
    meter.spent = spent


def charge_bytes(count: int) -> None:
    """Pay for reading or making `count` bytes or characters in one call. Raises TooExpensive."""
    charge(1 + count // BYTES_PER_UNIT)


def charge_copy(count: int) -> None:
    """Pay for a copy of `count` characters that replaces the original. Raises TooExpensive."""
    charge(count // COPIED_PER_UNIT)


def units_left() -> Cost:
    """What the innermost budget still allows."""
    return meter.limit - meter.spent


@contextmanager
def budget(units: Cost) -> Iterator[None]:
    """Let the block spend at most `units`, and no more than an enclosing budget allows.

    A budget must not span events, because the meter is shared by all clusters of a thread.
    """
    outer, resets = meter.limit, meter.resets
    meter.limit = min(outer, meter.spent + units)
    try:
        yield
    finally:
        if meter.resets == resets:
            meter.limit = outer


@contextmanager
def unmetered() -> Iterator[None]:
    """Do not count the work of the block, which was paid for earlier: it fills a cache, or must not fail."""
    spent, limit, resets = meter.spent, meter.limit, meter.resets
    meter.limit = maxsize
    try:
        yield
    finally:
        if meter.resets == resets:
            meter.spent, meter.limit = spent, limit


def end_budgets() -> None:
    """End all open budgets, before the work is interrupted from outside. An exception that a signal handler
    raises can skip the end of a `with` block, which then runs much later, or never."""
    meter.limit, meter.resets = maxsize, meter.resets + 1
