"""Computing time is charged to networks, classes go first, and the event loop runs between long steps."""

import asyncio
from collections import Counter
from uuid import UUID

import pytest

from k8sarch.cluster import ClusterSpec, Say, Tape, seconds
from k8sarch.sandbox.engine.core.cpu_shares import CPU_BURST, LONG_SLICE, CpuShares
from k8sarch.sandbox.engine.core.sandbox import Sandbox
from k8sarch.sandbox.engine.host.host import host
from k8sarch.site.admission import Client
from tests.support.clients import MEMBER, OTHER_VISITOR, VISITOR
from tests.support.faults import compute_for
from tests.support.sandboxes import sandbox_of

SPEC = ClusterSpec(workers=2, zones=1)
AN_HOUR = 3600.0


def running(*clients: Client) -> list[Sandbox]:
    """Open a sandbox for each client, with more to do than a tick allows."""
    worker = host.worker
    for client in clients:
        sandbox = worker.open(UUID(int=len(worker.sandboxes)), Tape(SPEC), 0)
        sandbox.client = client
        sandbox.viewers = 1
        sandbox.playback.run_until(seconds(100_000))
    return list(worker.sandboxes.values())


def test_long_step_is_charged_to_the_network_so_that_a_new_sandbox_waits():
    first, second, elsewhere, member = running(VISITOR, VISITOR, OTHER_VISITOR, MEMBER)

    host.worker.run_sandbox_step(first, compute_for, CPU_BURST + 4 * LONG_SLICE)

    own = [host.worker.cpu._budgets.get(each.account) for each in (second, elsewhere, member)]
    assert own[0].spent > CPU_BURST and not any(each and each.spent > CPU_BURST for each in own[1:])


def test_class_runs_while_all_visitors_wait():
    sandboxes = running(VISITOR, OTHER_VISITOR, MEMBER)
    host.worker.cpu.charge(VISITOR.name, AN_HOUR)
    before = [each.cluster.now for each in sandboxes]

    host.worker.tick(0.05)

    assert [each.cluster.now > at for each, at in zip(sandboxes, before, strict=True)] == [False, False, True]


def test_member_does_not_pay_for_the_class():
    greedy, neighbour = running(MEMBER, MEMBER)
    host.worker.cpu.charge(greedy.account, AN_HOUR)

    assert host.worker.is_resting(greedy) and not host.worker.is_resting(neighbour)


def test_members_get_the_first_slice_and_networks_take_turns():
    *crowd, alone, member = running(*[VISITOR] * 6, OTHER_VISITOR, MEMBER)
    for sandbox in (*crowd, alone, member):
        sandbox.playback.target = seconds(100_000)

    list(host.worker.run_in_slices([*crowd, alone, member], 0.0))
    turns = host.worker._take_turns([*crowd, alone])
    slices = Counter(next(turns).id for _ in range(12))

    assert member.last_turn and not any(each.last_turn for each in (*crowd, alone))
    assert slices == {alone.id: 6, **{each.id: 1 for each in crowd}}


async def test_sockets_are_read_between_two_long_steps():
    shares, order = CpuShares(), []

    async def request(account: str) -> None:
        await shares.turn(account)
        shares.note_step(2 * LONG_SLICE)
        order.append("step")
        asyncio.get_running_loop().call_soon(order.append, "other work")

    await asyncio.gather(*(request(f"10.0.{number}.0") for number in range(3)))

    assert order[:5] == ["step", "other work", "step", "other work", "step"]


async def test_member_is_served_while_requests_of_a_network_wait():
    shares = CpuShares()
    shares.charge(VISITOR.name, AN_HOUR)
    waiting = [asyncio.create_task(shares.turn(VISITOR.name)) for _ in range(3)]
    await asyncio.sleep(0)

    await shares.turn(UUID(int=1))

    assert not any(task.done() for task in waiting)
    for task in waiting:
        task.cancel()


@pytest.mark.django_db(transaction=True)
async def test_saved_command_waits_if_its_network_has_used_its_time_meanwhile():
    sandbox = await host.open((await sandbox_of("a")).id)
    sandbox.client = VISITOR
    await host.wait_for_turn(sandbox)
    command = asyncio.create_task(host.execute(sandbox.id, Say("hello")))
    while not sandbox.is_held:
        await asyncio.sleep(0)

    host.worker.cpu.charge(VISITOR.name, CPU_BURST + 0.1)
    await command

    assert sandbox.tape.lines and host.worker.cpu._budgets[VISITOR.name].spent < CPU_BURST + 0.05
