"""An expensive test with many similar cases runs a sample of them, unless `--exhaustive` is given.

Raise `OFFSET` by one when you begin a larger piece of work, so that in time CI runs every case.
"""

from collections.abc import Iterable
from typing import TypeVar

import pytest

OFFSET = 2

Case = TypeVar("Case")

# tests/conftest.py sets these from the options, before any test is collected.
offset = OFFSET
is_exhaustive = False


def sample(cases: Iterable[Case], *, every: int, within: int = 1, shift: int = 0) -> list[Case]:
    """Return one of `every` cases, beginning at the offset, or all of them with `--exhaustive`.

    The sample is empty only if `cases` is. Their order must be the same in every process, so sort a set.

    If another sample has chosen the test, pass its `every` as `within`. Otherwise both would move in step,
    and some combinations would never run. `shift` moves the beginning, to vary samples of similar lists.
    """
    all_cases = list(cases)
    if is_exhaustive or not all_cases:
        return all_cases
    first = (offset // within + shift) % min(every, len(all_cases))
    return all_cases[first::every]


def only_if_exhaustive(cases: Iterable[Case]) -> list[Case]:
    """Return `cases` only with `--exhaustive`. This is for cases that take minutes, and so cannot rotate."""
    return list(cases) if is_exhaustive else []


def mark_slow(cases: Iterable[object]) -> list[object]:
    """Return `cases` for `pytest.mark.parametrize`, as slow ones. A sample rotates only in the slow tests."""
    return [pytest.param(case, marks=pytest.mark.slow) for case in cases]
