"""Messages as rows of a sequence diagram."""

from k8sarch.cluster import ClusterSpec
from k8sarch.cluster.cluster import Cluster
from k8sarch.explain import components
from k8sarch.explain.components import messages, sequence
from tests.cluster.components.worlds import do, healthy, lone_write, seen


def words(view: dict) -> list[str]:
    return [row["message"] for row in view["rows"]]


def test_the_sequence_of_a_partition_tells_the_election():
    cluster = lone_write()
    votes = [each for each in seen(cluster) if "Vote" in type(each.content).__name__]

    view = components.between(cluster, "components/cp-2/etcd", (), (), votes)

    labels = words(view)
    assert [line["name"] for line in view["lifelines"]] == ["cp-2", "cp-3", "cp-1"]
    order = ["you pull its cable", "MsgPreVote, would-be term 2", "MsgPreVoteResp: yes", "MsgVoteResp: yes"]
    places = [labels.index(each) for each in order]
    assert places == sorted(places)
    assert "leads term 2" in labels


def test_bands_say_who_led_and_whose_cable_was_cut():
    cluster = lone_write()

    bands = components.between(cluster, "components/cp-2/etcd", (), (), seen(cluster))["bands"]

    assert {(band["on"], band["kind"], band["to"] is None) for band in bands} == {
        ("cp-2/etcd", "cut", True),
        ("cp-2/etcd", "leads", False),
        ("cp-3/etcd", "leads", True),
    }


def test_ids_are_the_same_whenever_the_tape_is_played():
    def ids(cluster: Cluster) -> list[str]:
        cluster.world.wire = []
        cluster.run(36_000_000)
        return [message.id for message in seen(cluster)]

    first, second = Cluster(ClusterSpec(seed=3)), Cluster(ClusterSpec(seed=3))
    first.run(30_000_000)
    second.run(30_000_000)

    once = ids(first)
    assert once == ids(second) and len(set(once)) == len(once)


def test_a_message_under_way_has_the_id_that_it_has_when_it_has_arrived():
    cluster = healthy()
    cluster.world.wire = []
    while not (under_way := messages.numbered(cluster.world.messages_in_transit(), {})):
        cluster.run(cluster.now + 100)
    waiting = under_way[0]
    cluster.run(waiting.arrives)

    assert waiting.outcome == "way"
    assert waiting.id in [message.id for message in seen(cluster) if message.outcome == "done"]


def test_every_kind_of_message_of_a_busy_cluster_has_a_kind_and_says_something():
    cluster = healthy()
    cluster.world.wire = []
    for line in (
        "fault power_off machine=worker-1",
        "kubectl scale deployment web -n shop --replicas=4",
        "kubectl delete pod nope -n shop",
        "fault kill_process machine=cp-2 process=etcd",
    ):
        do(cluster, line)
        cluster.run(cluster.now + 8_000_000)

    for message in seen(cluster):
        row = messages.row(message)
        assert row["kind"] in messages.KINDS and row["message"] and "object at" not in row["message"]


def test_kinds_and_lifelines_are_chosen():
    cluster = healthy()
    cluster.world.wire = []
    cluster.run(40_000_000)
    lines = ("cp-1/api-server", "cp-1/etcd")

    every = components.between(cluster, "components/cp-1/api-server", lines, (), seen(cluster))
    watch = components.between(cluster, "components/cp-1/api-server", lines, ("watch",), seen(cluster))

    assert [line["address"] for line in every["lifelines"]] == list(lines)
    assert {row["kind"] for row in watch["rows"]} == {"watch"}
    assert len(watch["rows"]) == watch["kinds"]["watch"]
    assert {row["kind"] for row in every["rows"]} > {"watch"} and len(every["rows"]) <= sequence.ROWS_MAX
    assert watch["kinds"] == every["kinds"]
