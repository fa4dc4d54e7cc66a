"""etcd with wrong flags, and its tools with wrong input."""

import pytest

from k8sarch.cluster import Cluster, changes_nothing, parse_typed_command
from k8sarch.cluster.etcd.data_directory import COPIES_MAX, copies, log_in
from k8sarch.cluster.etcd.plan import LogBegin, Store
from k8sarch.cluster.kernel.clock import seconds
from k8sarch.cluster.spec import parse_spec


@pytest.fixture(scope="module")
def checkpoint() -> bytes:
    cluster = Cluster(parse_spec({"control_planes": "1", "workers": "1", "app": "none"}))
    cluster.run(seconds(8))
    return cluster.checkpoint()


def facts_after(cluster: Cluster, line: str) -> str:
    cluster.execute(parse_typed_command(line))
    cluster.run(cluster.now + seconds(2))
    return "\n".join(repr(change.fact) for change in cluster.take_changes())


@pytest.mark.parametrize(
    ("edit", "message"),
    [
        ("s,--snapshot-count,--snapshots,", "flag provided but not defined: -snapshots"),
        ("s,server.crt,other.crt,", "open /etc/kubernetes/pki/etcd/other.crt: no such file"),
        ("s,//127.0.0.1:2379,//10.9.9.9:2379,", "bind: cannot assign requested address"),
        ("s,--name=cp-1,--data-dir=/new,", "find local name"),
        ("s,--snapshot-count=10000,--quota-backend-bytes=1000,", "AlarmRaised"),
        ("s,--snapshot-count=10000,--force-new-cluster,", "the only member of a new cluster"),
    ],
)
def test_the_manifest_has_effects(checkpoint, edit, message):
    line = f"ssh cp-1 sed -i {edit} /etc/kubernetes/manifests/etcd.yaml"

    assert message in facts_after(Cluster.from_checkpoint(checkpoint), line)


@pytest.mark.parametrize(
    ("line", "message"),
    [
        ("ETCDCTL_ENDPOINTS=cp-1:1 etcdctl --command-timeout=1s get a", "connection refused"),
        ("ETCDCTL_ENDPOINTS=a etcdctl --endpoints=b get a", "conflicting environment variable"),
        ("ssh cp-1 etcdctl --cacert=/x get a", "open /x: no such file or directory"),
        ("etcdctl member remove 12", "member not found"),
        ("echo a > a; etcdutl snapshot status a", "invalid database"),
        ("ssh cp-1 etcdutl snapshot restore /var/lib/etcd/member/snap/db", "snapshot missing hash"),
    ],
)
def test_the_tools_report_errors(checkpoint, line, message):
    assert message in facts_after(Cluster.from_checkpoint(checkpoint), line)


@pytest.mark.parametrize(("members", "warns"), [("1", False), ("3", True)])
def test_restoring_one_of_several_members_prints_a_warning(members, warns):
    cluster = Cluster(parse_spec({"control_planes": members, "workers": "1", "app": "none"}))
    cluster.run(seconds(8))

    facts = facts_after(cluster, "etcdctl snapshot save a; etcdutl snapshot restore a")

    assert "restored snapshot" in facts
    assert ("two clusters" in facts) == warns


def test_only_the_last_snapshots_are_kept(checkpoint):
    cluster = Cluster.from_checkpoint(checkpoint)

    facts = facts_after(
        cluster, "for n in $(seq 9); do etcdctl snapshot save $n; done; etcdutl snapshot status 1"
    )

    assert len(list(copies(cluster.world))) == COPIES_MAX
    assert "keeps only its last" in facts


def test_a_log_without_entries_can_be_loaded():
    assert log_in([LogBegin(1, 1), Store((), 1)]).commit == 1


def test_maintenance_counts_as_a_change():
    assert changes_nothing("etcdctl alarm list")
    assert not changes_nothing("etcdctl alarm disarm")
