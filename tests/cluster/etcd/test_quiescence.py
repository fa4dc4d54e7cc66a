"""A quiescent group reaches the same state without events as with them."""

import pickle

import pytest

from k8sarch.cluster.etcd.messages import AppendReply
from k8sarch.cluster.etcd.raft import HEARTBEAT_PERIOD
from k8sarch.cluster.kernel.clock import ms, seconds
from k8sarch.cluster.kernel.machine import Machine
from k8sarch.cluster.kernel.rng import Rng

from .worlds import cluster, leader_of, members_of

EXCHANGE = ms(2)  # a heartbeat and its answer
FAULTS = {
    "power": Machine.power_off,
    "cable": Machine.cut_cable,
    "kill": lambda machine: machine.stop("etcd"),
    "freeze": lambda machine: machine.freeze("etcd"),
    "slow": lambda machine: machine.slow_cable(ms(700)),
}


def group(members=3, seed=1, is_long=False):
    """A group with a leader. With `is_long` it is never quiescent, because a bystander is slow by nothing."""
    world = cluster(members, seed)
    world.add_machine("bystander", "worker", "zone-1")
    if is_long:
        world.links.slow("bystander", 0)
    world.run(seconds(3))
    return world


def work(world, seed, run=lambda world, until: world.run(until)):
    """Write and read at random members and instants. Ends between two heartbeats."""
    rng = Rng(seed, "work")
    for _ in range(200):
        client = rng.pick(members_of(world)).machine.components["client"]
        world.because = ()
        rng.pick((client.put, client.get))("/key")
        run(world, world.now + 1 + rng.below(rng.pick((ms(3), ms(400)))))
    run(world, world.now + seconds(1))
    run(world, leader_of(world).due("heartbeat") + EXCHANGE)
    world.because = ()


def history(world):
    clients = [machine.components.get("client") for machine in world.machines.values()]
    return world.journal.digest, [client.operations for client in clients if client]


def timers(world):
    return [
        (member.state.heard_at, {name: (timer.due, timer.because) for name, timer in member.armed.items()})
        for member in members_of(world)
    ]


@pytest.mark.parametrize("members", [3, 5])
def test_answers_timers_and_messages_are_those_of_the_long_way(members):
    quick, long = group(members), group(members, is_long=True)
    for world in (quick, long):
        world.run(leader_of(world).due("heartbeat") + EXCHANGE)
        world.wire = []
        work(world, seed=members)

    assert quick.quiescence is not None
    assert long.quiescence is None
    assert history(quick) == history(long)
    assert timers(quick) == timers(long)
    seen, real = ({repr(entry): entry[4] for entry in world.wire} for world in (quick, long))
    assert seen.keys() <= real.keys()
    for missing in (real[entry] for entry in real.keys() - seen.keys()):  # see Simplified
        assert isinstance(missing, AppendReply) or missing.entries == ()
    quick.machine("bystander").power_on()  # ends quiescence
    assert leader_of(quick).state.beats == leader_of(long).state.beats


@pytest.mark.parametrize("fault", FAULTS)
@pytest.mark.parametrize("victims", [(0,), (1,), (1, 2)], ids=["leader", "follower", "followers"])
def test_a_fault_has_the_consequences_of_the_long_way(fault, victims):
    quick, long = group(), group(is_long=True)
    for world in (quick, long):
        work(world, seed=7)
        members = sorted(members_of(world), key=lambda member: member is not leader_of(world))
        for place in victims:
            FAULTS[fault](members[place].machine)
        world.run(world.now + seconds(5))

    assert history(quick) == history(long)


def test_looking_changes_nothing():
    def run_and_read(world, until):
        while world.now < until:
            world.wire = None if world.now % 3 else []
            world.run(min(until, world.now + ms(7)), events_max=2)
        world.run(until)

    left_alone, watched = group(), group()
    work(left_alone, seed=3)
    work(watched, seed=3, run=run_and_read)
    watched = pickle.loads(pickle.dumps(watched))
    for world in (left_alone, watched):
        for member in members_of(world):
            member.machine.cut_cable()
        world.run(world.now + seconds(5))

    assert history(left_alone) == history(watched)
    assert timers(left_alone) == timers(watched)
    assert left_alone.event_queue.order == watched.event_queue.order


def test_heartbeats_need_no_events_and_are_recorded_for_a_viewer():
    world = group()
    world.run(leader_of(world).due("heartbeat") + seconds(2) + HEARTBEAT_PERIOD // 2)
    assert world.run(world.now + seconds(60)) == 0

    world.wire = []
    world.run(world.now + seconds(1))

    seen = [type(message).__name__ for _, _, _, _, message, _, _ in world.wire]
    assert (seen.count("Heartbeat"), seen.count("HeartbeatReply")) == (20, 20)


def test_quiescence_returns_after_a_slow_link_was_healed():
    world = group()
    world.machine("cp-1").slow_cable(ms(200))
    world.run(world.now + seconds(2))
    assert world.quiescence is None

    world.machine("cp-1").restore_cable()
    world.run(world.now + seconds(2))

    assert world.quiescence is not None
