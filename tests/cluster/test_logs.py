"""The logs of the components. tests/stories/machines/component_logs.story follows a diagnosis."""

import json
import re
from dataclasses import fields

import pytest

from k8sarch.cluster import Cluster, ClusterSpec, parse_command, seconds
from k8sarch.cluster.client.facts import RequestFailed
from k8sarch.cluster.commands import parse_typed_command
from k8sarch.cluster.logs.entry import Entry, formatted
from k8sarch.cluster.logs.tables import TABLES, VARIANTS
from k8sarch.cluster.shell.log import LOG_BYTES_MAX
from k8sarch.cluster.snapshot import WorldSnapshot
from tests.support.clusters import started_cluster

LOGS = "kubectl logs -n kube-system"


def small_cluster(control_planes: int) -> Cluster:
    spec = ClusterSpec(control_planes=control_planes, workers=1, zones=1, app="none")
    return started_cluster(spec, seconds(10))


@pytest.fixture
def cluster() -> Cluster:
    return small_cluster(1)


def run(cluster: Cluster, line: str, wait: int = 1) -> str:
    cluster.execute(parse_command(line) if line.startswith("fault") else parse_typed_command(line))
    cluster.run(cluster.now + seconds(wait))
    return "".join(getattr(change.fact, "text", "") for change in cluster.take_changes())


def scheduler_log(world):
    return world.machines["cp-1"].invocations["scheduler"].supervisor.process.log


@pytest.mark.parametrize("process", TABLES)
def test_every_template_gives_one_line_in_the_format_of_its_program(process):
    for kind, lines in TABLES[process].items():
        fact = kind(*({int: 1, bool: False}.get(field.type, 'a "{b}"\n\\') for field in fields(kind)))
        if isinstance(lines, dict):
            VARIANTS[kind](fact)
            lines = sum(lines.values(), ())
        for line in Entry(lines, fact, 0, 0, f"cp-1/{process}", "v1", (), None, ()).lines():
            if process == "etcd":
                assert json.loads(line)["msg"]
            else:
                assert re.fullmatch(r'([IWE]0101 \S+ +1 \w+\.go:\d+\] |time="\S+" level=\w+ msg=").+', line)


def test_nothing_is_formatted_before_it_is_read(cluster):
    formatted.cache_clear()
    run(cluster, "kubectl run web --image=nginx:none", 5)

    assert not formatted.cache_info().misses
    assert "with ErrImagePull" in run(cluster, "ssh worker-1 journalctl -u kubelet")
    assert 'level=error msg="PullImage' in run(cluster, "ssh worker-1 journalctl -u containerd")


def test_an_idle_cluster_logs_nothing(cluster):
    line = "ssh cp-1 'journalctl; cat /var/log/containers/*'"
    before = run(cluster, line, 60)

    assert "successfully acquired lease" in before
    assert run(cluster, line) == before


def test_a_log_is_bounded_and_a_snapshot_keeps_its_own(cluster):
    before, snapshot = scheduler_log(cluster.world).lines(), WorldSnapshot([cluster.world])
    for number in range(500):
        cluster.world.process("cp-1/scheduler").note(
            RequestFailed(f"{number}" * 50_000, True, "list", "pods")
        )

    assert (
        LOG_BYTES_MAX / 2
        < sum(len(text) for _, text in scheduler_log(cluster.world).lines())
        < LOG_BYTES_MAX * 1.1
    )
    assert scheduler_log(snapshot.restore()[0]).lines() == before


def test_a_log_can_be_followed_and_outlasts_its_container(cluster):
    run(cluster, f"{LOGS} kube-scheduler-cp-1 -f --tail=1")
    cluster.world.machines["cp-1"].terminate("scheduler")

    assert "Requested to terminate" in run(cluster, "kubectl get nodes", 15)
    assert "Requested to terminate" in run(cluster, f"{LOGS} kube-scheduler-cp-1 --previous --tail=1")


@pytest.mark.parametrize(
    ("action", "wait", "line", "expected"),
    [
        (
            "kubectl delete clusterrolebinding system:kube-scheduler; ssh cp-1 pkill kube-scheduler",
            15,
            f"{LOGS} kube-scheduler-cp-1",
            "is forbidden",
        ),
        (
            "kubectl taint nodes --all a=b:NoExecute",
            3,
            f"{LOGS} kube-controller-manager-cp-1",
            'pod="kube-system/coredns',
        ),
        ("ssh worker-1 'rm /etc/cni/net.d/*'", 12, "ssh worker-1 journalctl", "cni plugin not initialized"),
        ("ssh worker-1 systemctl stop containerd", 12, "ssh worker-1 journalctl", "sanity check failed"),
        ("fault memory_pressure machine=worker-1", 20, "ssh worker-1 journalctl", 'resourceName="memory"'),
        ("fault full_disk machine=cp-1", 5, "ssh cp-1 'cat /var/log/containers/etcd*'", "no space left"),
        (
            "fault power_off machine=cp-1",
            50,
            "ssh worker-1 'cat /var/log/containers/kube-p*'",
            "Failed to watch",
        ),
    ],
)
def test_a_log_names_the_problem(cluster, action, wait, line, expected):
    run(cluster, action, wait)

    assert expected in run(cluster, line)


def test_etcd_names_the_members_that_it_cannot_reach():
    cluster = small_cluster(3)
    run(cluster, "fault power_off machine=cp-2")
    run(cluster, "ssh cp-3 mv /etc/kubernetes/manifests/etcd.yaml /root", 10)
    log = run(cluster, "ssh cp-1 'crictl logs $(crictl ps -q --name etcd)'")

    assert re.search("peer became inactive.*192.168.1.2:2380: i/o timeout", log)
    assert re.search("prober detected.*192.168.1.3:2380: connect: connection refused", log)
