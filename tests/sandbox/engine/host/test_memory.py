"""Limits on the memory and disk space of sandboxes."""

import asyncio
import os
import weakref
from uuid import UUID

import pytest

from k8sarch.cluster import parse_command, seconds
from k8sarch.sandbox.engine.host import lifecycle, memory
from k8sarch.sandbox.engine.host.host import Host, host
from k8sarch.sandbox.engine.host.lifecycle import UNUSED_GRACE_PERIOD
from k8sarch.sandbox.storage.checkpoints import FILES
from k8sarch.sandbox.timeline.look_ahead import LookAhead, Recorder
from k8sarch.site.admission import acting_as
from k8sarch.site.limits import FULL
from tests.support.clients import MEMBER, OTHER_VISITOR, VISITOR
from tests.support.sandboxes import Viewer, cookie_of, sandbox_of
from tests.support.timeouts import TIMEOUT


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
        host.lifecycle.unwatched_since[name] -= UNUSED_GRACE_PERIOD
    host.lifecycle.unwatched_since[names[0]] -= 1
    await host.lifecycle.unload_idle()
    await asyncio.sleep(0)

    assert list(host.worker.sandboxes) == names[2:]
    assert not oldest.cluster.world.machines, "its memory is free, not only out of reach"
    assert (await host.open(names[0])).cluster.now >= 30_000_000, "its position was saved"


def test_oldest_checkpoint_files_are_removed_above_the_size_limit(settings, tmp_path):
    settings.DATA_DIR = tmp_path
    names = [UUID(int=number) for number in range(4)]
    for age, name in enumerate(names):
        FILES.save(name, bytes(100))
        os.utime(FILES.path_of(name), (1_000 - age, 1_000 - age))

    FILES.remove_surplus(250)

    assert [FILES.path_of(name).exists() for name in names] == [True, True, False, False]


@pytest.mark.django_db(transaction=True)
async def test_command_that_makes_a_cluster_too_large_is_undone(monkeypatch):
    record, line = await sandbox_of("a"), "kubectl scale deployment web --replicas=30 -n shop"
    async with Viewer(f"/ws/sandboxes/{record.id}/", await cookie_of("a")) as viewer:
        await viewer.send({"do": "hello"})
        await viewer.receive("projection")
        sandbox = host.worker.sandboxes[record.id]
        monkeypatch.setattr(memory, "CLUSTER_MEMORY_MAX", memory.estimate_sandbox_bytes(sandbox) + 100_000)
        await host.execute(record.id, parse_command(line))

        assert (await viewer.receive("projection"))["undone"] == line


@pytest.mark.django_db(transaction=True)
async def test_sandboxes_beyond_the_memory_of_their_network_are_closed(monkeypatch):
    for owner, client in zip("abcde", (MEMBER, OTHER_VISITOR, VISITOR, VISITOR, VISITOR), strict=True):
        with acting_as(client):
            await host.open((await sandbox_of(owner)).id)
    member, elsewhere, unwatched, small, large = host.worker.sandboxes.values()
    host.worker.run_until(large, seconds(60))
    small.viewers = large.viewers = 1
    sandboxes = host.worker.sandboxes.values()

    monkeypatch.setattr(
        memory,
        "NETWORK_MEMORY_MAX",
        memory.estimate_sandbox_bytes(small) + memory.estimate_sandbox_bytes(large),
    )
    assert memory.find_surplus(sandboxes) == [unwatched]
    monkeypatch.setattr(memory, "NETWORK_MEMORY_MAX", memory.estimate_sandbox_bytes(large))
    await host.lifecycle.unload_surplus()

    assert list(sandboxes) == [member, elsewhere, small]
    assert (await host.open(large.id)).cluster.now == seconds(60), "its position was saved"


@pytest.mark.django_db(transaction=True)
async def test_page_is_told_why_its_sandbox_was_closed(monkeypatch):
    async with Viewer("/ws/home/") as viewer:
        await viewer.send({"do": "hello"})
        await viewer.receive("projection")
        monkeypatch.setattr(memory, "VISITORS_MEMORY_MAX", 0)

        assert "too much memory" in (await viewer.receive("error"))["message"]
        assert (await viewer.socket.receive_output(timeout=TIMEOUT))["code"] == FULL


@pytest.mark.django_db(transaction=True)
async def test_copy_that_is_given_up_is_freed_without_a_collection():
    """A page can ask for the next turning point twenty times a second."""
    sandbox = await host.open((await sandbox_of("a")).id)
    ahead = LookAhead(Recorder(sandbox.timeline, ()))
    ahead.run(0.0)
    recorder = weakref.ref(ahead.recorder)

    del ahead

    assert recorder() is None
