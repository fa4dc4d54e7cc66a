"""What the keys and watches of etcdctl do to the rest of the simulation."""

import pytest

from k8sarch.cluster import changes_nothing
from k8sarch.cluster.etcd.mvcc import TEXTS_MAX
from k8sarch.explain.components.entry_words import describe_entry
from k8sarch.explain.scenes import SCENES
from k8sarch.explain.view import ClusterView
from k8sarch.sandbox.engine.jobs.trial import Trial

SMALL = {"control_planes": 1, "workers": 1, "app": "none"}


def sandbox_after(*lines, **spec):
    return Trial(SMALL | spec, None, lines, {}).sandbox


@pytest.mark.parametrize(
    ("command", "entry"),
    [("put a.b/c/d 1", "update a.b/c/d"), ("del /registry/ --prefix", "delete ")],
)
def test_scenes_and_messages_show_writes_of_etcdctl(command, entry):
    cluster = sandbox_after(f"etcdctl {command}", "run 1s").cluster

    assert all(tables(cluster, "", hides=False) is not None for tables in SCENES.values())
    log = cluster.world.process("cp-1/etcd").state.log
    assert entry in [describe_entry(logged.command) for logged in log.entries]


def test_deleting_all_objects_empties_the_projection():
    lines = "kubectl run web --image=nginx", "run 5s", "etcdctl del /registry/ --prefix", "run 5s"

    assert not sandbox_after(*lines).projection.tables["pods"]


def test_the_number_of_keys_is_limited():
    cluster = sandbox_after('shell "for n in $(seq 510); do etcdctl put $n a; done"', "run 60s").cluster

    texts = [value for value in ClusterView(cluster).stored().values() if isinstance(value, str)]
    assert len(texts) == TEXTS_MAX


def test_a_watch_is_canceled_after_its_command_has_ended():
    cluster = sandbox_after('shell "timeout 1 etcdctl watch a"', "run 6s").cluster

    watchers = cluster.world.process("cp-1/etcd").watchers.watchers
    assert [client for client, _ in watchers] == ["cp-1/api-server"]


def test_a_member_that_was_restored_alone_is_drawn_apart():
    restore = "etcdutl snapshot restore s --data-dir=new; mv /var/lib/etcd old; mv new /var/lib/etcd"
    line = f"shell \"etcdctl snapshot save s; scp s cp-1:; ssh cp-1 '{restore}; pkill etcd'\""
    cluster = sandbox_after(line, "run 5s", control_planes=3).cluster

    members = SCENES["etcd"](cluster, "", hides=False)["members"]
    assert [member["reaches"] for member in members.values()] == [
        ["cp-1"],
        ["cp-2", "cp-3"],
        ["cp-2", "cp-3"],
    ]


def test_writing_counts_as_a_change():
    assert changes_nothing("etcdctl watch a")
    assert not any(changes_nothing(f"etcdctl {verb} a") for verb in ("put", "del", "move-leader"))
