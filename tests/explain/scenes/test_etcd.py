"""The rows of the etcd scene."""

from k8sarch.explain.components.entry_words import describe_entry
from k8sarch.explain.scenes import etcd
from k8sarch.sandbox.engine.jobs.trial import Trial


def rows_after(*lines, hides=False, **spec):
    trial = Trial(spec, None, lines, {})
    return etcd.build_tables(trial.sandbox.cluster, "", hides=hides)


def test_rows_do_not_change_at_rest():
    assert rows_after("run 1s") == rows_after("run 6s")


def test_election_timers_run_out_only_when_the_leader_is_gone():
    before = rows_after("run 1s")
    after = rows_after("fault power_off machine={etcd-leader}", "run 500ms")

    assert not any(member["due"] for member in before["members"].values())
    assert [bool(member["due"]) for member in after["members"].values() if member["answers"]] == [True, True]
    assert after["status"]["etcd"]["leader"] == ""


def test_a_stopped_member_keeps_its_log_and_misses_new_entries():
    rows = rows_after("fault power_off machine={etcd-leader}", "run 5s")

    (stopped,) = (member for member in rows["members"].values() if not member["answers"])
    missed = [entry["verb"] for key, entry in rows["entries"].items() if key not in stopped["log"]]
    assert stopped["log"] and stopped["behind"]
    assert missed == ["empty"]
    assert 1e6 < rows["status"]["etcd"]["gap"] < 3e6


def test_a_snapshot_is_compared_with_the_store():
    rows = rows_after(
        "etcdctl snapshot save backup.db", "run 1s", "kubectl create deployment hello --image=nginx", "run 1s"
    )

    snapshot = rows["snapshots"]["newest"]
    assert (snapshot["created"]["kind"], snapshot["created"]["name"]) == ("Deployment", "hello")
    assert snapshot["deleted"] is None


def test_a_frozen_scheduler_has_not_read_the_new_pod():
    rows = rows_after(
        "fault freeze machine=cp-1 process=scheduler",
        "kubectl run one --image=nginx",
        "run 1s",
        control_planes=1,
    )

    assert [row["name"] for row in rows["revisions"].values() if row["unread"]] == ["one"]


def test_an_incident_shows_only_what_etcdctl_prints():
    lost = rows_after("fault power_off machine=cp-3", "run 3s", hides=True)
    frozen = rows_after("fault freeze machine=cp-3 process=etcd", "run 3s", hides=True)

    assert lost["members"]["cp-3"] == frozen["members"]["cp-3"] == {"answers": False}
    assert "entries" not in lost and "reaches" not in lost["members"]["cp-1"]


def test_entry_for_a_change_of_members_is_described():
    remove = "etcdctl member remove $(etcdctl member list | grep cp-3 | cut -d, -f1)"
    lines = (f'shell "{remove}"', "run 2s")
    trial = Trial({}, None, lines, {})
    member = trial.sandbox.cluster.world.process("cp-1/etcd")

    described = [describe_entry(entry.command) for entry in member.state.log.entries]

    assert "member remove" in described
