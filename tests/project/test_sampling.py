"""In time, the samples of support/sampling.py reach every case."""

from itertools import product

import pytest

from tests.support import sampling
from tests.support.sampling import only_if_exhaustive, sample


@pytest.fixture(autouse=True)
def not_exhaustive(monkeypatch):
    monkeypatch.setattr(sampling, "is_exhaustive", False)


@pytest.mark.parametrize(
    ("offset", "every", "expected"), [(0, 2, "ace"), (1, 2, "bd"), (5, 3, "c"), (7, 10, "c")]
)
def test_sample_begins_at_the_offset(monkeypatch, offset, every, expected):
    monkeypatch.setattr(sampling, "offset", offset)

    assert sample("abcde", every=every) == list(expected)


def test_nested_samples_reach_every_combination(monkeypatch):
    reached = set()
    for offset in range(8):
        monkeypatch.setattr(sampling, "offset", offset)
        reached.update(product(sample("ab", every=2), sample("wxyz", every=4, within=2)))

    assert reached == set(product("ab", "wxyz"))


def test_exhaustive_run_has_all_cases(monkeypatch):
    assert only_if_exhaustive("abc") == []

    monkeypatch.setattr(sampling, "is_exhaustive", True)

    assert sample("abc", every=2) == only_if_exhaustive("abc") == ["a", "b", "c"]
