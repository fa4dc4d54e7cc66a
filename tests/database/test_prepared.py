"""A prepared query finds what its queryset finds, on SQLite and on PostgreSQL."""

from datetime import timedelta
from uuid import uuid4

import pytest
from django.db.models import F
from django.utils import timezone

from k8sarch.cluster import ClusterSpec
from k8sarch.database.prepared import Prepared
from k8sarch.sandbox.models import SandboxRecord
from k8sarch.sandbox.storage import store

pytestmark = pytest.mark.django_db


@pytest.fixture
def records() -> list[SandboxRecord]:
    return [store.create(owner=owner, kind="own", name=owner, spec=ClusterSpec()) for owner in ("a", "b%s'")]


def test_objects_have_the_same_fields_as_those_of_a_queryset(records):
    by_id = Prepared(lambda id: SandboxRecord.objects.filter(id=id))

    for record in records:
        found, expected = by_id.first(id=record.id), SandboxRecord.objects.get(id=record.id)
        assert vars(found) | {"_state": None} == vars(expected) | {"_state": None}
    assert by_id.first(id=uuid4()) is None


def test_annotations_are_converted_like_fields(records):
    with_time = SandboxRecord.objects.annotate(begun=F("created_at"), key=F("id"))
    found = Prepared(lambda owner: with_time.filter(owner=owner)).first(owner="a")

    assert (found.begun, found.key) == (records[0].created_at, records[0].id)


def test_arguments_are_values_and_can_stand_between_constants(records):
    names = Prepared(
        lambda since, owner: SandboxRecord.objects.filter(
            created_at__gt=since, kind="own", owner=owner
        ).values_list("name")
    )
    now, minute = timezone.now(), timedelta(minutes=1)

    assert names.rows(owner="b%s'", since=now - minute) == [("b%s'",)]
    assert names.rows(owner="a", since=now + minute) == []
    assert names.rows(owner="' OR ''='", since=now - minute) == []
