"""Limits on the stored commands and attempts of visitors and class members."""

import pytest

from courses.models import Classroom, Learner, Membership
from k8sarch.cluster import ClusterSpec
from k8sarch.sandbox.models import BranchRecord, SandboxRecord, TapeLine
from k8sarch.sandbox.storage import store

pytestmark = pytest.mark.django_db


@pytest.fixture
def record(monkeypatch) -> SandboxRecord:
    monkeypatch.setattr(store, "VISITOR_COMMANDS_MAX", 3)
    monkeypatch.setattr(store, "VISITOR_ATTEMPTS_MAX", 2)
    return store.create(owner="a", kind=SandboxRecord.OWN, name="x", spec=ClusterSpec(workers=1, zones=1))


def join_class(owner: str) -> None:
    classroom = Classroom.objects.create(name="Networks", join_code="REU2MHD8")
    Membership.objects.create(classroom=classroom, learner=Learner.objects.create(id=owner), nickname="Amara")


def give(record: SandboxRecord, count: int) -> None:
    for _ in range(count):
        store.append(record.id, store.load(record.id).branches["A"], 1, "kubectl get pods")


def test_visitor_at_the_command_limit_must_start_over(record):
    give(record, 3)
    with pytest.raises(store.TooMany, match="have 3 commands"):
        give(record, 1)
    assert TapeLine.objects.count() == 3

    store.start_over(record.id)
    give(record, 1)

    assert TapeLine.objects.count() == 1


def test_visitor_keeps_only_the_latest_attempts(record):
    for _ in range(5):
        store.start_over(record.id)

    assert list(BranchRecord.objects.values_list("attempt", flat=True)) == [4, 5, 6]


def test_class_member_has_higher_limits(record):
    join_class("a")
    give(record, 4)
    for _ in range(5):
        store.start_over(record.id)

    assert TapeLine.objects.count() == 4
    assert BranchRecord.objects.count() == 6


def test_class_member_limits_are_enforced(record, monkeypatch):
    monkeypatch.setattr(store, "MEMBER_COMMANDS_MAX", 5)
    monkeypatch.setattr(store, "MEMBER_ATTEMPTS_MAX", 4)
    join_class("a")
    give(record, 5)
    with pytest.raises(store.TooMany, match="have 5 commands"):
        give(record, 1)
    for _ in range(8):
        store.start_over(record.id)

    assert TapeLine.objects.count() == 0
    assert BranchRecord.objects.count() == 5
