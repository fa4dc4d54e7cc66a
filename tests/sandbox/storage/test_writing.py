"""Concurrent writes share a transaction, and a failing write does not affect the others."""

import asyncio
from contextvars import copy_context
from functools import partial

import pytest
from asgiref.sync import sync_to_async
from django.db import connection
from django.test.utils import CaptureQueriesContext

from k8sarch.cluster import ClusterSpec
from k8sarch.sandbox.models import SandboxRecord
from k8sarch.sandbox.storage import store
from k8sarch.sandbox.storage.writer import Write, Writing, write_together

pytestmark = pytest.mark.django_db(transaction=True)


def rename(sandbox_id, name):
    record = SandboxRecord.objects.get(id=sandbox_id)
    record.name = name
    record.save(update_fields=["name"])


def rename_and_fail(sandbox_id):
    rename(sandbox_id, "half done")
    raise store.TooMany("No more.")


def sandbox(owner):
    return store.create(owner=owner, kind=SandboxRecord.HOME, name="Shop", spec=ClusterSpec())


async def test_refused_write_is_rolled_back_alone():
    first, second, third = [await sync_to_async(sandbox)(owner) for owner in "abc"]
    writing = Writing()

    results = await asyncio.gather(
        writing.written(rename, first.id, "one"),
        writing.written(rename_and_fail, second.id),
        writing.written(rename, third.id, "three"),
        return_exceptions=True,
    )

    names = [row.name async for row in SandboxRecord.objects.order_by("owner")]
    assert results[0] is None and results[2] is None
    assert str(results[1]) == "No more."
    assert names == ["one", "Shop", "three"]


async def test_write_to_a_deleted_sandbox_fails_alone():
    record = await sync_to_async(sandbox)("a")
    gone = await sync_to_async(sandbox)("b")
    await sync_to_async(store.delete)(gone.id)
    writing = Writing()

    results = await asyncio.gather(
        writing.written(rename, gone.id, "nobody"),
        writing.written(rename, record.id, "somebody"),
        return_exceptions=True,
    )

    assert isinstance(results[0], SandboxRecord.DoesNotExist)
    assert results[1] is None


def test_batched_writes_share_one_transaction():
    records = [sandbox(owner) for owner in "abc"]

    with CaptureQueriesContext(
        connection,
    ) as queries:
        write_together([Write(partial(rename, each.id, "x"), None, copy_context()) for each in records])

    statements = [query["sql"].split()[0] for query in queries]
    assert (statements.count("BEGIN"), statements.count("SAVEPOINT")) == (1, 3)
