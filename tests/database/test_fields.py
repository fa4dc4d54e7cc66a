"""Renamed JSON keys keep their old names in the database."""

import json

import pytest
from django.db import connection

from courses.models import ChainAttempt, Learner
from k8sarch.sandbox.models import BranchRecord, SandboxRecord


@pytest.mark.django_db
def test_renamed_key_is_stored_under_its_old_name():
    cards = [{"message": "The node is lost.", "place": 0}]
    ChainAttempt.objects.create(learner=Learner.objects.create(id="a" * 32), lesson="6.1", cards=cards)

    with connection.cursor() as cursor:
        cursor.execute("SELECT cards FROM courses_chainattempt")
        (stored,) = cursor.fetchone()

    assert json.loads(stored) == [{"says": "The node is lost.", "place": 0}]
    assert ChainAttempt.objects.get().cards == cards


@pytest.mark.django_db
def test_turning_points_saved_before_version_1_are_read_with_the_new_key():
    sandbox = SandboxRecord.objects.create(owner="a", kind=SandboxRecord.OWN, name="Shop", spec={})
    BranchRecord.objects.create(sandbox=sandbox, attempt=0, letter="A")

    with connection.cursor() as cursor:
        cursor.execute(
            "UPDATE sandbox_branchrecord SET bands = %s", ['{"turning_points": {"7": {"says": "x"}}}']
        )

    assert BranchRecord.objects.get().bands == {"turning_points": {"7": {"message": "x"}}}
