"""The rule of admission."""

import asyncio

import pytest

from k8sarch.site import limits
from k8sarch.site.admission import Client, FairQueue, Overloaded, Priority, Quota, exam_writers
from tests.support.clients import MEMBER, OTHER_VISITOR, THIRD_VISITOR, VISITOR, WRITER
from tests.support.faults import compute_for


async def begin(queue: FairQueue, clients: list[Client], served: list[Client]) -> list[asyncio.Task]:
    """Let the clients ask for a slot, in that order."""

    async def take(client: Client) -> None:
        async with queue.acquire(client):
            served.append(client)

    tasks = [asyncio.create_task(take(client)) for client in clients]
    await asyncio.sleep(0)
    return tasks


async def test_higher_priorities_do_not_wait_and_clients_take_turns():
    queue, served = FairQueue(1), []
    async with queue.acquire(VISITOR):
        tasks = await begin(queue, [VISITOR, VISITOR, OTHER_VISITOR, MEMBER, WRITER], served)

    await asyncio.gather(*tasks)

    assert served == [MEMBER, WRITER, VISITOR, OTHER_VISITOR, VISITOR]


def test_lower_priorities_keep_one_slot_each():
    quota = Quota(8)
    quota.take(WRITER, 8)

    assert [quota.count_free(priority) for priority in Priority] == [0, 1, 1, 1]


def test_shares_of_clients_do_not_depend_on_lower_priorities():
    quota = Quota(8)
    clients = (VISITOR, OTHER_VISITOR, THIRD_VISITOR, MEMBER, WRITER)

    for client in clients:
        while quota.has_room(client):
            quota.take(client)

    assert [quota.used[client] for client in clients] == [2, 2, 0, 4, 4]


async def test_cancelled_waiter_passes_its_slot_on():
    queue, served = FairQueue(1), []
    async with queue.acquire(VISITOR):
        tasks = await begin(queue, [VISITOR, OTHER_VISITOR, THIRD_VISITOR], served)
        tasks[1].cancel()
    tasks[0].cancel()  # at the moment in which it is called

    await asyncio.gather(*tasks, return_exceptions=True)

    assert served == [THIRD_VISITOR]
    assert not queue.quota.used


async def test_only_visitors_time_out():
    queue = FairQueue(1, timeout=0)
    async with queue.acquire(MEMBER), queue.acquire(VISITOR):
        member, visitor = await begin(queue, [MEMBER, VISITOR], [])
        with pytest.raises(Overloaded):
            await visitor

    await member


@pytest.mark.parametrize("greedy", [VISITOR, MEMBER])
async def test_full_queue_refuses_the_client_with_the_most_requests(greedy):
    queue, served = FairQueue(1, timeout=3600), []
    newcomer = greedy._replace(name="newcomer")
    async with queue.acquire(greedy):
        tasks = await begin(queue, [*[greedy] * limits.WAITING_MAX, newcomer], served)

    results = await asyncio.gather(*tasks, return_exceptions=True)

    assert served[1] == newcomer and len(served) == limits.WAITING_MAX
    assert isinstance(results[-2], Overloaded)


@pytest.mark.parametrize(
    ("writers", "is_public", "rests"), [(0, False, False), (120, False, True), (120, True, False)]
)
async def test_visitors_rest_during_an_exam_unless_they_sign_in(writers, is_public, rests):
    exam_writers.update({Client(Priority.EXAM, str(number)): None for number in range(writers)})
    queue, served = FairQueue(1, is_public=is_public), []
    async with queue.acquire(VISITOR):
        tasks = await begin(queue, [OTHER_VISITOR], served)
        compute_for(0.03)

    assert (OTHER_VISITOR not in queue.quota.used) == rests
    await asyncio.gather(*tasks)
