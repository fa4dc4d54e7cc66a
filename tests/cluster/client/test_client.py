"""Calls, watches and elections, when servers die, freeze and come back."""

from k8sarch.cluster.client.cache import Index
from k8sarch.cluster.client.work_queue import WorkQueue
from k8sarch.cluster.kernel.clock import ms, seconds
from k8sarch.cluster.kernel.component import Component
from k8sarch.cluster.kernel.world import World
from tests.cluster.controllers.worlds import cluster, deployment


def namespaces(context):
    return sorted(context.see("namespaces"))


def server_of(context):
    return context.operator.client.server.partition("/")[0]


def test_a_killed_server_is_replaced_by_another_at_once():
    context = cluster(control_planes=3, workers=1)
    first = server_of(context)
    context.world.machine(first).stop("api-server")
    context.run(1)
    assert server_of(context) != first
    context.create({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "later"}})
    context.run(1)

    assert "later" in namespaces(context)


def test_a_server_that_lost_its_power_is_given_up_after_the_ping():
    context = cluster(control_planes=3, workers=1)
    first = server_of(context)
    died = context.world.now
    context.world.machine(first).power_off()
    context.run(50)

    assert server_of(context) != first
    (lost,) = [
        change for change in context.changes("ConnectionLost") if change.fact.client == "workstation/operator"
    ]
    assert seconds(15) <= lost.at - died <= seconds(46)
    context.create({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "later"}})
    context.run(1)
    assert "later" in namespaces(context)


def test_calls_to_a_frozen_server_time_out_until_the_ping_ends_the_connection():
    context = cluster(control_planes=3, workers=1)
    first = server_of(context)
    context.world.machine(first).freeze("api-server")
    replies = [context.ask("list", "nodes") for _ in range(2)]

    assert [(reply.ok, reply.code, reply.reason) for reply in replies] == [(False, 0, "Timeout")] * 2
    assert server_of(context) == first
    context.run(30)
    assert server_of(context) != first


def test_a_call_without_a_server_is_answered_all_the_same():
    context = cluster(control_planes=1, workers=1)
    context.world.machine("cp-1").stop("api-server")
    context.run(1)
    reply = context.ask("list", "nodes")
    assert (reply.ok, reply.reason) == (False, "ServiceUnavailable")
    context.world.machine("cp-1").start("api-server")
    context.run(15)

    assert context.ask("list", "nodes").ok


def test_an_informer_asks_for_watches_of_five_to_ten_minutes():
    context = cluster(control_planes=1, workers=1)
    watchers = context.world.process("cp-1/api-server").cache.all_watchers()
    left = [watcher.until - context.world.now for watcher in watchers]

    assert left and all(seconds(300 - 20) <= each <= seconds(600) for each in left)
    assert len(set(left)) > 1, "they would all end at once"


def test_a_dead_load_balancer_is_waited_for():
    context = cluster(control_planes=3, workers=1)
    context.world.machine("load-balancer").power_off()
    context.run(100)
    context.world.machine("load-balancer").power_on()
    context.run(20)

    assert context.ask("list", "nodes").ok


def test_an_informer_misses_nothing_while_its_server_changes():
    context = cluster(control_planes=3, workers=3)
    context.create(deployment(replicas=3))
    context.run(20)
    context.world.machine(server_of(context)).stop("api-server")
    assert (
        context.ask("patch", "deployments", "web", "shop", {"spec": {"replicas": 5}}).reason
        == "ServiceUnavailable"
    )
    assert context.ask("patch", "deployments", "web", "shop", {"spec": {"replicas": 5}}).ok
    context.run(20)

    listed = context.ask("list", "pods", "shop").body["items"]
    seen = {key: pod["metadata"]["resourceVersion"] for key, pod in context.see("pods").items()}
    assert len(seen) == 5
    assert seen == {f"shop/{pod['metadata']['name']}": pod["metadata"]["resourceVersion"] for pod in listed}


def test_an_informer_knows_the_change_behind_each_object():
    context = cluster(control_planes=1, workers=1)
    context.create({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "later"}})
    context.run(1)
    (number,) = context.operator.sees["namespaces"].because["later"]
    assert context.world.journal.find(number).fact.name == "later"

    operator = context.operator
    context.world.machine("workstation").stop("operator")
    context.world.machine("workstation").start("operator")
    context.run(2)
    assert context.operator is not operator
    assert context.operator.sees["namespaces"].because["later"] == (number,)


class Clerk(Component):
    """Works on keys, and says what it did."""

    def start(self) -> None:
        self.queue = WorkQueue(self, "test", self.work, workers=1)
        self.done = []

    def work(self, key: str) -> None:
        self.done.append((self.world.now, key, self.world.because))
        self.after(ms(10), self.queue.done, key)


def clerk() -> tuple[World, Clerk]:
    world = World(1)
    machine = world.add_machine("desk", "outside", "a")
    machine.programs = {"clerk": (Clerk, {})}
    machine.power_on()
    return world, machine.components["clerk"]


def test_a_key_added_three_times_is_worked_on_once_with_the_latest_change_of_each_object():
    world, worker = clerk()
    worker.queue.add("k", (1,), "pod-a")
    worker.queue.add("k", (2,), "pod-b")
    worker.queue.add("k", (3,), "pod-a")
    world.run(ms(5))

    assert worker.done == [(0, "k", (3, 2))]


def test_a_key_added_during_its_work_comes_again_afterwards():
    world, worker = clerk()
    worker.queue.add("k", (1,))
    world.run(ms(5))
    worker.queue.add("k", (2,))
    worker.queue.add("other", (3,))
    world.run(ms(100))

    assert worker.done == [(0, "k", (1,)), (ms(10), "k", (2,)), (ms(20), "other", (3,))]


def test_failures_wait_longer_each_time_until_forgotten():
    world, worker = clerk()
    for _ in range(3):
        worker.queue.retry("k", (1,))
        world.run(world.now + seconds(1))
    worker.queue.forget("k")
    began = world.now
    worker.queue.retry("k", (1,))
    world.run(world.now + seconds(1))

    waits = [
        worker.done[0][0],
        worker.done[1][0] - seconds(1),
        worker.done[2][0] - seconds(2),
        worker.done[3][0] - began,
    ]
    assert waits == [ms(5), ms(10), ms(20), ms(5)]


def colours(document):
    return document["colours"]


def test_an_index_follows_its_documents():
    index = Index(colours)
    index.put("a", {"colours": ["red", "blue"]})
    index.put("b", {"colours": ["red"]})
    index.put("a", {"colours": ["green"]})
    index.remove("b")

    assert index.get("green") == {"a": {"colours": ["green"]}}
    assert (index.get("red"), index.get("blue")) == ({}, {})
