"""A cluster that a whole class follows: what its pages may ask, and the copies in which they continue."""

from contextlib import AsyncExitStack
from uuid import uuid4

import pytest
from asgiref.sync import sync_to_async
from django.contrib.auth.models import AnonymousUser
from django.contrib.sessions.backends.db import SessionStore

from k8sarch.cluster import parse_command
from k8sarch.explain.scenes import SCENES
from k8sarch.sandbox import api as sandboxes
from k8sarch.sandbox.engine.delivery.connection import CROWD, HIDDEN
from k8sarch.sandbox.engine.host.host import host
from k8sarch.sandbox.limits import CROWD_SCENES_MAX
from k8sarch.sandbox.models import SandboxRecord
from k8sarch.sandbox.web.crowd import CrowdConsumer
from k8sarch.sandbox.web.rights import DRIVE
from tests.support.communicators import WebsocketCommunicator
from tests.support.sandboxes import CORDON, CUT, SECOND, Viewer, sandbox_after, travel_to

pytestmark = pytest.mark.django_db(transaction=True)


class AnybodyConsumer(CrowdConsumer):
    """Gives every right, so that only `CrowdConsumer` can refuse a request."""

    async def resolve_sandbox(self):
        return self.scope["sandbox_id"], DRIVE


class Follower(Viewer):
    def __init__(self, record: SandboxRecord) -> None:
        self.socket = WebsocketCommunicator(AnybodyConsumer.as_asgi(), "/")
        self.socket.scope.update(sandbox_id=record.id, user=AnonymousUser(), session=SessionStore())

    async def __aenter__(self):
        await super().__aenter__()
        await self.ask(do="hello")
        return self

    async def ask(self, **request: str) -> None:
        """Send a request, and wait until it is handled: the next one is refused."""
        await self.send(request)
        await self.send({"do": "pause"})
        assert "whole class watches" in (await self.receive("error"))["message"]


async def test_follower_gets_no_more_detail_than_the_crowd():
    record = await sandbox_after(until=31)
    async with Follower(record) as follower:
        [connection] = host.connections.get_viewers(record.id)
        assert connection.level == CROWD
        for asked, given in (("hidden", HIDDEN), ("closer", CROWD)):
            await follower.ask(do="attend", level=asked)
            assert connection.level == given
        assert not (await host.open(record.id)).playback.is_paused


async def test_followers_open_only_a_few_different_scenes():
    record, names = await sandbox_after(until=31), list(SCENES)[: CROWD_SCENES_MAX + 1]
    async with AsyncExitStack() as pages:
        for name in names:
            follower = await pages.enter_async_context(Follower(record))
            await follower.ask(do="scene", name=name)

        assert [scene.name for scene in (await host.open(record.id)).output.scenes] == names[:-1]
        await follower.send({"do": "scene", "name": names[0]})
        await follower.receive("scene")


async def copy_for(owner: str, source: SandboxRecord, position: sandboxes.Position) -> list[SandboxRecord]:
    await sync_to_async(sandboxes.copy_for_lesson)(source.id, position, owner=owner, lesson="6.1", name="x")
    return [record async for record in SandboxRecord.objects.filter(owner=owner)]


async def test_copy_continues_at_the_end_of_the_lecture_and_replaces_the_earlier_one():
    source = await sandbox_after((35, CUT), until=40)
    digest = (await host.open(source.id)).cluster.digest
    await travel_to(source, 33)
    end = await sandboxes.stop_for_copies(source.id)
    await host.execute(source.id, parse_command(CORDON))

    [earlier] = await copy_for("follower", source, end)
    [record] = await copy_for("follower", source, end)

    copy = await host.open(record.id)
    assert record.id != earlier.id
    assert (copy.now, copy.tape.lines, copy.cluster.digest) == (40 * SECOND, ((35 * SECOND, CUT),), digest)


async def test_nothing_is_copied_from_a_lecture_without_commands_or_without_its_cluster():
    source = await sandbox_after(until=31)
    end = await sandboxes.stop_for_copies(source.id)
    assert await copy_for("follower", source, end) == []

    source.id = uuid4()
    assert await sandboxes.stop_for_copies(source.id) is None
    assert await copy_for("follower", source, end) == []
