"""The map is true: its tables agree with etcd and with the machines, through random faults and in stories."""

from contextlib import suppress
from pathlib import Path

import pytest

from k8sarch.cluster import Cluster, ClusterSpec, CommandError, parse_command, seconds
from k8sarch.cluster.kernel.rng import Rng
from k8sarch.explain.script import parse_script, parse_step
from k8sarch.explain.story import create_player, parse_story
from tests.support.sampling import mark_slow, sample
from tests.support.swarm import Storm, impairments
from tests.support.truth import TruthRunner
from tests.support.workloads import KINDS, WorkloadGenerator

STORIES = Path(__file__).parents[2] / "stories"
FOLDERS = ("etcd", "kubelet", "headline")
RESTORE = "etcd/snapshot.story"
OTHER_STORIES = sorted(
    {f"{folder}/{path.name}" for folder in FOLDERS for path in (STORIES / folder).glob("*.story")} - {RESTORE}
)


def draw_command(rng: Rng, storm: Storm, runner: TruthRunner) -> str:
    """Draw a command of the swarm, or one that parts the machines from the record."""
    pods = sorted(key for key in runner.tables["pods"] if not key.startswith("kube-system/"))
    if not pods or rng.below(100) < 65:
        return storm.next()
    namespace, name = rng.pick(pods).split("/")
    worker = rng.pick(storm.workers)
    return rng.pick(
        (
            f"kubectl delete pod {name} -n {namespace} --force --grace-period=0",
            f"kubectl delete pod {name} -n {namespace} --force --grace-period=0",
            f'shell "ssh {worker} crictl rmp --force $(ssh {worker} crictl pods -q --name {name})"',
            f'shell "ssh {worker} crictl stop $(ssh {worker} crictl ps -q --latest)"',
            f"kubectl delete node {worker}",
            f"fault switch_off process={rng.pick(('kubelet', 'runtime', 'scheduler', 'api-server'))}",
            f"fault power_off machine={rng.pick(storm.control_planes)}",
        )
    )


def play_storm(seed: int, duration: int) -> TruthRunner:
    rng = Rng(seed, "truth")
    control_planes, system_pods = rng.pick((1, 3, 3, 3, 5)), rng.pick(("", "", "all"))
    spec = ClusterSpec(control_planes=control_planes, workers=3, seed=seed, rate=1, system_pods=system_pods)
    runner, storm = TruthRunner(Cluster(spec)), Storm(rng, spec)
    workloads = WorkloadGenerator(Rng(seed, "workloads"), ("sts", "equipped", "job", rng.pick(sorted(KINDS))))
    planned = impairments(Rng(seed, "impairments"), spec, duration)
    runner.run_until(seconds(15))
    while runner.cluster.now < duration:
        if planned and planned[0][0] <= runner.cluster.now:
            line = planned.pop(0)[1]
        else:
            line = workloads.next() if rng.below(100) < 25 else draw_command(rng, storm, runner)
        with suppress(CommandError):
            line = runner.fill_placeholders(line)
            runner.execute(parse_command(line))
            if line.startswith("fault "):
                storm.active_faults.append(line.removeprefix("fault "))
        runner.run_until(runner.cluster.now + rng.below(seconds(rng.pick((1, 5, 15)))))
    return runner


@pytest.mark.parametrize("seed", [0, *mark_slow(sample(range(1, 61), every=6))])
def test_tables_are_true_through_random_faults(seed):
    runner = play_storm(seed, seconds(600 if seed else 200))

    assert runner.seen["record"] > 30


@pytest.mark.parametrize("name", [RESTORE, *mark_slow(sample(OTHER_STORIES, every=6))])
def test_tables_are_true_in_a_story(name):
    story = parse_story((STORIES / name).read_text(encoding="utf-8"))
    runner = TruthRunner(Cluster(create_player(story).cluster.spec))

    for line in story.lines[1:]:
        if not line.text.startswith(("must ", "why ")):
            runner.play(parse_step(line.text))

    assert runner.seen["containers"]


def test_tables_are_true_where_machines_and_members_differ_from_the_record():
    runner = TruthRunner(Cluster(ClusterSpec(workers=1, app="none")))
    run_pod = "kubectl run twin --image=busybox -- sleep 1000"  # it ignores SIGTERM
    script = [
        *("run 10s", run_pod, "run 10s", "kubectl delete pod twin --wait=false", "run 1s"),
        *("kubectl delete pod twin --force --grace-period=0", "run 200ms", run_pod, "run 5s"),
        *("fault isolate machine={etcd-follower}", "run 50s"),
        *("kubectl run other --image=nginx", "run 5s"),
        *("fault power_off machine=worker-1", "run 5s", "heal", "run 15s"),
    ]

    runner.play_script(parse_script(script))

    assert {"deleted but running", "same name", "dead", "old copy"} <= set(+runner.seen)
    assert [row["pods"] for row in runner.tables["copies"].values()] == [None] * 3
    assert runner.tables["containers"].keys() == {"worker-1/default/other", "worker-1/default/twin"}


def test_wiped_member_stores_no_pods_until_the_record_is_read_from_it():
    runner = TruthRunner(Cluster(ClusterSpec(control_planes=1, workers=1)))
    tables = runner.tables

    runner.play_script(
        parse_script(["run 20s", "ssh cp-1 'rm -rf /var/lib/etcd/member; pkill etcd'", "run 10s"])
    )
    assert tables["pods"] and tables["copies"] == {"cp-1/etcd": {"pods": {}}}

    runner.play_script(parse_script(["ssh cp-1 pkill kube-apiserver", "run 20s"]))
    assert not tables["pods"] and tables["copies"] == {"cp-1/etcd": {"pods": None}}
