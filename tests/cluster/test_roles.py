"""A learner does the work of a component, in the clusters of the four lessons."""

from functools import cache

import pytest

from courses import catalogue
from k8sarch.cluster import Cluster, ClusterSpec, CommandError, SpecError, parse_command, parse_spec, seconds
from k8sarch.explain import ClusterView
from k8sarch.explain.scenes import node
from k8sarch.explain.scenes.role import build_role_tables
from tests.support.sampling import sample

pytestmark = pytest.mark.slow

SCHEDULER, CONTROLLER, KUBELET, ETCD = CLUSTERS = (
    "be-the-scheduler",
    "be-the-controller",
    "be-the-kubelet",
    "be-an-etcd-member",
)


def play(cluster: Cluster, move: str) -> int:
    """Make a move, and wait for its effect. Returns the number of its change."""
    number, latest = cluster.execute(parse_command(f"move {move}")), cluster.now + seconds(30)
    while cluster.rounds.state == "settling":
        assert cluster.now < latest, f"no turn follows on {move}"
        cluster.run(cluster.now + 100_000)
    return number


def next_move(cluster: Cluster) -> str:
    rounds = cluster.rounds
    return rounds.role.expected() if rounds.turn() else rounds.moves()[0]


@cache
def turns(name: str) -> list[tuple[int, bytes]]:
    """Play as the component would. Returns the round and the cluster at each turn."""
    cluster, found = Cluster(parse_spec(dict(catalogue.current().clusters[name]))), []
    cluster.run(cluster.spec.arrival)
    while cluster.rounds.state != "over":
        if cluster.rounds.turn():
            found.append((cluster.rounds.number, cluster.checkpoint()))
        play(cluster, next_move(cluster))
    assert {each.grade for each in cluster.rounds.judged} == {"same"}
    return found


def in_round(name: str, number: int) -> Cluster:
    return Cluster.from_checkpoint(next(saved for each, saved in turns(name) if each == number))


@pytest.mark.parametrize(
    ("name", "number", "moves", "grade", "reason", "effect"),
    [
        (SCHEDULER, 1, ["bind worker-2"], "allowed", "worker-3 was better", "accepted"),
        (SCHEDULER, 1, ["bind worker-3"], "same", "room overall than worker-1 and worker-2", "accepted"),
        (SCHEDULER, 2, ["bind worker-1"], "wrong", "Insufficient cpu", "OutOfcpu"),
        (SCHEDULER, 3, ["bind worker-2"], "wrong", "TaintToleration", "accepted the pod all the same"),
        (SCHEDULER, 4, ["reject"], "same", "`export` has to wait: too little room on worker-1", "Pending"),
        (CONTROLLER, 2, ["create", "create"], "wrong", "enough pods", "3 active pods"),
        (CONTROLLER, 4, ["adopt spare", "wait"], "same", "mail-test does not count", "2 active pods"),
        (CONTROLLER, 4, ["adopt mail-test"], "wrong", "spare had the right", "1 that it does not select"),
        (KUBELET, 1, ["sandbox", "run"], "wrong", "Pull the image.", "no container"),
        (KUBELET, 3, ["run"], "wrong", "back off", "running container"),
        (KUBELET, 4, ["remove"], "wrong", "SIGTERM", "code 137"),
        (ETCD, 1, ["prevote"], "wrong", "only follow. Keep waiting.", "cp-1 leads term 1"),
        (ETCD, 3, ["grant", "grant"], "wrong", "lose a write. Say no.", "committed entries. cp-1 leads"),
        (ETCD, 4, ["campaign", "lead"], "same", "majority", "cp-2 leads term 3"),
    ],
)
def test_move_is_carried_out_and_compared(name, number, moves, grade, reason, effect):
    cluster = in_round(name, number)
    for move in moves:
        play(cluster, move)

    judged = cluster.rounds.judged[-1]
    assert judged.grade == grade and reason in judged.reason and effect in judged.effect


def test_node_scene_remembers_when_the_learner_stopped_the_container():
    cluster, signals = in_round(KUBELET, 3), []  # a checkpoint has no history
    while cluster.rounds.number < 4:
        play(cluster, next_move(cluster))
    for move in ("stop", "remove"):
        play(cluster, move)
        signals.append(
            node.build_tables(cluster, "pods/shop/mail", hides=False)["shutdown"]["pod"]["signalled"]
        )

    assert signals[1] == pytest.approx(signals[0], abs=10_000)


def test_refusal_by_the_kubelet_is_caused_by_the_move():
    cluster = in_round(SCHEDULER, 2)
    caused = {play(cluster, "bind worker-1"): "CommandGiven"}
    for change in cluster.world.journal.recent():
        if caused.keys() & set(change.because):
            caused[change.number] = type(change.fact).__name__

    assert "PodRejected" in caused.values()
    assert ClusterView(cluster).pods_of("report", "worker-1", is_unready=True) == ["report"]
    assert cluster.rounds.moves() == []


@pytest.mark.parametrize("name", CLUSTERS)
def test_component_decides_nothing_while_the_learner_thinks(name):
    cluster = in_round(name, 2)
    expected = next_move(cluster)
    cluster.run(cluster.now + seconds(20))
    before = cluster.checkpoint()

    assert build_role_tables(cluster)["role"]["now"]["turn"] and cluster.checkpoint() == before
    assert next_move(cluster) == expected


@pytest.mark.parametrize("name", sample(CLUSTERS, every=4))
def test_every_move_is_wrong_or_leads_to_the_end(name):
    for _, saved in turns(name):
        cluster = Cluster.from_checkpoint(saved)
        for move in sorted(set(cluster.rounds.moves()) - {next_move(cluster)}):
            cluster = Cluster.from_checkpoint(saved)
            play(cluster, move)
            while cluster.rounds.moves():
                play(cluster, next_move(cluster))
                assert cluster.rounds.state != "failed", move
            assert cluster.rounds.state in ("failed", "over"), move


@pytest.mark.parametrize("move", ["start 1", "start 3", "bind registry", "create", "bind", "fly", "bind a b"])
def test_move_that_is_not_offered_is_refused(move):
    with pytest.raises(CommandError):
        play(in_round(SCHEDULER, 2), move)


def test_cluster_without_a_role_takes_no_move():
    with pytest.raises(CommandError):
        play(Cluster(ClusterSpec(control_planes=1, workers=1, app="none")), "start 1")


@pytest.mark.parametrize(
    ("role", "rounds"),
    [
        ("", [[]]),
        ("cook", [[]]),
        ("etcd", []),
        ("etcd", [[]] * 11),
        ("etcd", [1]),
        ("etcd", [["@0s move wait"]]),
    ],
)
def test_invalid_rounds_are_refused(role, rounds):
    with pytest.raises(SpecError):
        parse_spec({"role": role, "rounds": rounds})


def test_every_lesson_has_the_rounds_of_its_cluster():
    course = catalogue.current()
    for lesson in course.lessons:
        if lesson.form == "component":
            assert sum(part.is_round for part in lesson.task.judged) == len(
                course.clusters[lesson.cluster]["rounds"]
            )


def test_no_request_fails_while_the_kubelet_is_silent():
    """Lesson 5.1 says so, and it depends on where db runs."""
    cluster = in_round(KUBELET, 4)
    cluster.execute(parse_command("fault kill_process machine=worker-2 process=kubelet"))
    cluster.run(cluster.now + seconds(80))

    assert "RequestFailed" not in {type(change.fact).__name__ for change in cluster.take_changes()}
