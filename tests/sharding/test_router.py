"""The queue of the lookups. tests/system/test_failover.py sends real ones."""

import asyncio
from threading import Event

from k8sarch.sharding.router import routing_queue, run_routing_query
from k8sarch.site.admission import Client, acting_as
from k8sarch.site.entrance import ARRIVALS_AT_ONCE
from tests.support.clients import VISITOR, WRITER
from tests.support.timeouts import TIMEOUT


async def test_exam_writer_does_not_queue_behind_a_flood_of_visitors():
    may_end = Event()

    async def look_up(client: Client) -> None:
        with acting_as(client):
            await run_routing_query(may_end.wait, TIMEOUT)

    lookups = [asyncio.create_task(look_up(client)) for client in [VISITOR] * 100 + [WRITER]]
    await asyncio.sleep(0)
    admitted = dict(routing_queue.quota.used)
    may_end.set()
    await asyncio.gather(*lookups)

    assert admitted == {VISITOR: ARRIVALS_AT_ONCE, WRITER: 1}
