"""Limits on the memory and disk space of sandboxes without viewers."""

import os
from uuid import UUID

import pytest

from k8sarch.sandbox.engine import lifecycle
from k8sarch.sandbox.engine.host import Host
from k8sarch.sandbox.limits import UNUSED_KEPT
from k8sarch.sandbox.storage import checkpoint_files
from tests.sandbox.test_host import sandbox_of


@pytest.mark.django_db(transaction=True)
async def test_least_recently_used_sandboxes_are_unloaded(monkeypatch):
    monkeypatch.setattr(lifecycle, "UNUSED_MAX", 2)
    host, names = Host(), []
    for owner in "abcd":
        names.append((await sandbox_of(owner)).id)
        await host.open(names[-1])
    assert list(host.worker.sandboxes) == names, "a class may reload its pages"

    oldest = host.worker.sandboxes[names[0]]
    for name in names:
        host.lifecycle.unwatched_since[name] -= UNUSED_KEPT
    host.lifecycle.unwatched_since[names[0]] -= 1
    await host.lifecycle.unload_idle()

    assert list(host.worker.sandboxes) == names[2:]
    assert not oldest.cluster.world.machines, "its memory is free, not only out of reach"
    assert (await host.open(names[0])).cluster.now >= 30_000_000, "its position was saved"


def test_oldest_checkpoint_files_are_removed_above_the_size_limit(settings, tmp_path):
    settings.DATA_DIR = tmp_path
    names = [UUID(int=number) for number in range(4)]
    for age, name in enumerate(names):
        checkpoint_files.save(name, bytes(100))
        os.utime(checkpoint_files.path_of(name), (1_000 - age, 1_000 - age))

    checkpoint_files.remove_surplus(250)

    assert [checkpoint_files.path_of(name).exists() for name in names] == [True, True, False, False]
