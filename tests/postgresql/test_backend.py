"""What our PostgreSQL backend does when its connection breaks, and how it stores JSON."""

from contextvars import copy_context

import pytest
from django.db import connection

from courses.models import Learner
from k8sarch.sandbox.models import SandboxRecord
from k8sarch.sandbox.storage.writer import Write, write_together

pytestmark = pytest.mark.django_db(transaction=True)


def test_broken_connection_fails_every_write_of_the_batch():
    verbs = (
        lambda: Learner.objects.create(id="first"),
        lambda: connection.cursor().execute("select pg_terminate_backend(pg_backend_pid())"),
    )

    refusals = write_together([Write(verb, None, copy_context()) for verb in verbs])

    assert all(refusals) and not Learner.objects.exists()


def test_json_keeps_its_key_order():
    SandboxRecord.objects.create(spec={"metadata": "\x00", "kind": 1.0})

    assert repr(SandboxRecord.objects.get().spec) == repr({"metadata": "\x00", "kind": 1.0})
