"""The indexes of an Indexed Job, as text and as numbers."""

from itertools import islice

import pytest
from hypothesis import given
from hypothesis import strategies as st

from k8sarch.cluster.controllers.job_indexes import Indexes


@pytest.mark.parametrize("text", ["", "3", "0,1", "0-2", "0,1,4-6,9"])
def test_indexes_survive_as_text(text):
    assert str(Indexes.parse(text, 10)) == text


def test_invalid_indexes_and_those_beyond_the_completions_are_left_out():
    assert str(Indexes.parse(f"1-999999999,x,²,3,7-5,{'9' * 5000}", 4)) == "1-3"


def test_two_billion_indexes_are_one_interval():
    indexes = Indexes.parse("0-1999999999", 2**31 - 1)

    assert len(indexes) == 2_000_000_000
    assert list(islice(indexes.missing(2**31 - 1), 2)) == [2_000_000_000, 2_000_000_001]


@given(st.sets(st.integers(0, 20)), st.sets(st.integers(0, 20)))
def test_indexes_behave_like_a_set(some, others):
    indexes, expected = Indexes().plus(some) | Indexes().plus(others), some | others

    assert len(indexes) == len(expected)
    assert {index for index in range(22) if index in indexes} == expected
    assert list(indexes.missing(15)) == sorted(set(range(15)) - expected)
