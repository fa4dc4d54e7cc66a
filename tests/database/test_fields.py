"""Renamed JSON keys keep their old names in the database."""

import json

import pytest
from django.db import connection

from courses.models import ChainAttempt, Learner


@pytest.mark.django_db
def test_renamed_key_is_stored_under_its_old_name():
    cards = [{"message": "The node is lost.", "place": 0}]
    ChainAttempt.objects.create(learner=Learner.objects.create(id="a" * 32), lesson="6.1", cards=cards)

    with connection.cursor() as cursor:
        cursor.execute("SELECT cards FROM courses_chainattempt")
        (stored,) = cursor.fetchone()

    assert json.loads(stored) == [{"says": "The node is lost.", "place": 0}]
    assert ChainAttempt.objects.get().cards == cards
