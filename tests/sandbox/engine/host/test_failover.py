"""When a failover begins and ends. tests/system/test_failover.py kills real servers."""

import time
from uuid import uuid4

import pytest

from k8sarch.sandbox.engine.host.host import host
from k8sarch.sharding import local_shards
from k8sarch.sharding.leases import Ownership
from k8sarch.sharding.process import FAILOVER_SECONDS_MAX, FAILOVER_SECONDS_MIN, ThisProcess, process

NEVER = float("-inf")


@pytest.mark.parametrize(
    ("age", "is_opening", "is_under_way"),
    [
        (-3600, False, True),  # it begins in the future, so a slow machine cannot outlast it
        (FAILOVER_SECONDS_MIN, False, False),
        (FAILOVER_SECONDS_MIN, True, True),
        (FAILOVER_SECONDS_MAX, True, False),
    ],
)
def test_failover_lasts_longer_while_sandboxes_are_opened(monkeypatch, age, is_opening, is_under_way):
    if is_opening:
        host.lifecycle.opening.add(uuid4())
    assert not host.failover.is_under_way

    monkeypatch.setattr(process, "failover_began", time.monotonic() - age)

    assert host.failover.is_under_way == is_under_way


def test_only_the_first_refusal_by_a_process_begins_a_failover():
    here, other = ThisProcess(), uuid4()
    here.ownership = Ownership({other: "release"}, frozenset(), {})
    here.note_refusal(other)
    assert here.failover_began != NEVER

    here.failover_began = NEVER
    here.note_refusal(other)
    assert here.failover_began == NEVER


def test_class_that_arrives_without_a_request_begins_a_failover(monkeypatch):
    monkeypatch.setattr(process, "failover_began", NEVER)
    shards = local_shards.LocalShards()
    shards.used["class/1"] = time.monotonic()

    shards.update(Ownership({}, frozenset({"class/1", "person/a"}), {}), 0.0)
    assert process.failover_began == NEVER
    shards.update(Ownership({}, frozenset({"class/1", "class/2"}), {}), 0.0)
    assert process.failover_began != NEVER
