"""Expensive tests with many similar cases run a fixed sample of them, unless `--exhaustive` is given."""

from collections.abc import Container, Iterable

import pytest

is_exhaustive = False  # for a test that loops over its cases; tests/conftest.py sets it


def sampled(cases: Iterable[object], sample: Container[object]) -> list[object]:
    """Return `cases` for `pytest.mark.parametrize`. Those outside `sample` are marked `exhaustive`."""
    return [case if case in sample else pytest.param(case, marks=pytest.mark.exhaustive) for case in cases]
