"""Embeds: the recording around a moment, and a live cluster without cookies."""

from contextlib import AsyncExitStack
from uuid import uuid4

import pytest
from asgiref.sync import sync_to_async
from django.test import AsyncClient

from courses.shards import resolve_shard, shard_of_sandbox
from k8sarch.sandbox.engine.host.host import host
from k8sarch.sandbox.engine.jobs.pool import jobs
from k8sarch.sandbox.limits import JOBS_PER_CLIENT
from k8sarch.sandbox.models import SandboxRecord
from k8sarch.sandbox.storage import moments, store
from k8sarch.sandbox.storage.cache import cache
from tests.support.clients import OTHER_VISITOR
from tests.support.sandboxes import NOTICED, Viewer, cookie_of, create_moment

pytestmark = [pytest.mark.django_db(transaction=True), pytest.mark.asyncio]


@pytest.mark.slow
async def test_recording_leads_from_before_the_fault_to_the_recovery():
    moment = await create_moment(until=NOTICED)
    size, url = moment.size, f"/moments/{moments.token_of(moment)}/embed/recording/"

    while (response := await AsyncClient().get(url)).status_code == 202:
        pass

    tables = [frame["projection"]["tables"] for frame in response.json()]
    assert [each["machines"]["worker-2"]["power"] for each in tables[:2]] == [True, False]
    events = [[*each["turning_points"].values()][-1]["event"] for each in tables[1:]]
    assert events.index("node_unknown") < events.index("pod_evicted") < events.index("shop_complete")
    packed = await AsyncClient().get(url, headers={"Accept-Encoding": "gzip, br"})
    await moment.arefresh_from_db()
    assert moment.size == size + len(packed.content)
    assert not response.cookies and await SandboxRecord.objects.acount() == 1


async def test_live_cluster_belongs_to_the_visit_and_not_to_the_session():
    moment = await create_moment()
    url = f"/moments/{moments.token_of(moment)}/embed/"
    unasked = await AsyncClient().get(f"{url}live/", headers={"Sec-Fetch-Site": "cross-site"})
    assert unasked["Location"] == url
    socket = (await AsyncClient().get(f"{url}live/")).context["socket"]

    for owner in ("a", "b"):
        async with Viewer(socket, await cookie_of(owner)) as viewer:
            await viewer.send({"do": "hello"})
            projection = await viewer.receive("projection")
            assert (projection["at"], projection["rights"]) == (moment.at, "drive")
            assert host.admission.capacity().visitors.used
            await viewer.send({"do": "moment", "of": None})
            assert "open this cluster in k8sarch" in (await viewer.receive("error"))["message"]

    record = await SandboxRecord.objects.exclude(owner__in=["a", "b"]).aget()
    assert resolve_shard({"path": socket}).shard == await sync_to_async(shard_of_sandbox)(record.id)


async def test_embeds_that_wait_for_their_replay_do_not_keep_other_sockets_out():
    token = moments.token_of(await create_moment())
    cache.memory.clear()
    async with AsyncExitStack() as sockets, jobs.other_slots.acquire(OTHER_VISITOR):
        for _ in range(JOBS_PER_CLIENT):  # more than one network may have connecting
            await sockets.enter_async_context(Viewer(f"/ws/embeds/{uuid4()}/{token}/"))
        async with Viewer("/ws/home/", await cookie_of("b")) as viewer:
            await viewer.send({"do": "hello"})
            await viewer.receive("projection")


async def test_later_embed_starts_from_the_checkpoint_of_the_first():
    moment = await create_moment()

    async def open_embed() -> None:
        async with Viewer(f"/ws/embeds/{uuid4()}/{moments.token_of(moment)}/") as viewer:
            await viewer.send({"do": "hello"})
            await viewer.receive("projection")

    await open_embed()
    async with jobs.other_slots.acquire(OTHER_VISITOR):  # the only slot for the replays of visitors
        await open_embed()

    record = await SandboxRecord.objects.alatest("created_at")
    cluster, *_ = (await sync_to_async(store.load)(record.id)).checkpoint
    assert cluster.now == moment.at


async def test_forged_token_gets_an_explanation_in_the_frame():
    page = await AsyncClient().get("/moments/forged/embed/")
    async with Viewer(f"/ws/embeds/{uuid4()}/forged/") as viewer:
        error = await viewer.receive("error")

    assert page.status_code == 404 and "X-Frame-Options" not in page
    assert "does not exist" in error["message"] and not await SandboxRecord.objects.aexists()
