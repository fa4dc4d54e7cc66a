"""Planted weaknesses are found with their causes, and vanish after the suggested repairs."""

import pytest

from courses import catalogue
from k8sarch import whatif
from k8sarch.cluster import Cluster, ClusterSpec, RequestFailed, Tape, seconds
from k8sarch.explain.script import Runner
from k8sarch.whatif import Cause, Outcome
from tests.support.applications import (
    HOSTNAME,
    ZONE,
    find_workload,
    make_budget,
    make_node,
    make_object,
    make_pod,
    make_report,
    make_service,
    make_workload,
    select,
    spread,
    start,
)

REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"
NODES = [make_node(f"node-{number}", zone) for number, zone in enumerate(("east", "east", "west", "west"))]
DISK = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}


def make_sound(name: str, replicas: int = 2, **fields) -> list[dict]:
    rules = [spread(name, key, nodeTaintsPolicy="Honor") for key in (ZONE, HOSTNAME)]
    workload = make_workload(name, replicas, **{"topologySpreadConstraints": rules} | fields)
    return [workload, make_budget(name, maxUnavailable=1)]


def place(name: str, *nodes: str) -> list[dict]:
    workload = make_workload(name, len(nodes))
    return [workload, *(make_pod(workload, f"{name}-{index}", node) for index, node in enumerate(nodes))]


APART = {"podAntiAffinity": {REQUIRED: [{"labelSelector": select("apart"), "topologyKey": HOSTNAME}]}}
APPLICATION = [
    *NODES,
    make_workload("single", 1),
    *place("together", "node-1", "node-1"),
    make_workload("eastern", nodeSelector={ZONE: "east"}),
    make_sound("guarded")[0],
    make_budget("guarded", minAvailable=2),
    make_workload("disk", 1, volumes=[{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]),
    make_object("PersistentVolumeClaim", "data", spec=DISK),
    *make_sound("apart", 4, affinity=APART, topologySpreadConstraints=[]),
    *make_sound("zonal", 4, topologySpreadConstraints=[spread("zonal", ZONE)]),
    *make_sound("recreated", spec={"strategy": {"type": "Recreate"}}),
    *place("lucky", "node-0", "node-3"),
    make_budget("lucky", maxUnavailable=1),
    *make_sound("sound"),
    make_service("sound"),
    *make_sound(
        "store",
        kind="StatefulSet",
        spec={"volumeClaimTemplates": [{"metadata": {"name": "data"}, "spec": DISK}]},
    ),
    make_workload("agent", kind="DaemonSet", tolerations=[{"operator": "Exists"}]),
]
# workload → a row, how it ends, and the first cause
WEAKNESSES = {
    "single": ("node", Outcome.DOWN, Cause.ONE_REPLICA),
    "together": ("node/worker-2", Outcome.DOWN, Cause.SAME_NODE),
    "eastern": ("zone/east", Outcome.STUCK, Cause.SAME_ZONE),
    "guarded": ("drain", Outcome.BLOCKED, Cause.BUDGET),
    "disk": ("zone", Outcome.STUCK, Cause.VOLUME),
    "apart": ("node", Outcome.STUCK, Cause.ANTI_AFFINITY),
    "zonal": ("zone", Outcome.STUCK, Cause.HARD_SPREAD),
    "recreated": ("restart", Outcome.DOWN, Cause.STRATEGY),
}


@pytest.fixture(scope="module")
def reports() -> tuple[whatif.Report, whatif.Report]:
    """The report before and after all repairs."""
    cluster = start(APPLICATION)
    report = make_report(cluster)
    for name in WEAKNESSES:
        whatif.apply_repair(cluster, report.find_repair(find_workload(report, name)))
    return report, make_report(cluster, "node/worker-2", "zone", "drain", "restart")


def find_worst(report: whatif.Report, name: str, key: str = "") -> whatif.Cell:
    cells = report.list_cells(find_workload(report, name))
    return max(
        (cell for failure, cell in cells if failure.key.startswith(key)), key=lambda cell: cell.severity
    )


@pytest.mark.slow
def test_weaknesses_are_found_with_their_causes_and_vanish_after_the_repair(reports):
    before, after = reports
    worst = {name: find_worst(before, name, key) for name, (key, _outcome, _cause) in WEAKNESSES.items()}
    assert {name: (cell.outcome, cell.causes[0]) for name, cell in worst.items()} == {
        name: (outcome, cause) for name, (_key, outcome, cause) in WEAKNESSES.items()
    }
    assert {finding.workload.name for finding in before.list_findings()} == set(WEAKNESSES)
    assert after.plan.untested == {}
    # On shared storage it comes back by itself, but it still has one replica.
    remaining = [(finding.workload.name, finding.cell.causes) for finding in after.list_findings()]
    assert remaining == [("disk", (Cause.ONE_REPLICA,))]
    assert before.judge_repair(find_workload(before, "single"), after).startswith("The patch helps:")
    assert before.judge_repair(find_workload(before, "disk"), after).startswith(
        "The patch helps only in part"
    )

    steps = worst["single"].steps
    assert (steps[0].after, steps[0].message[:24]) == (0, "The report cut the power")
    assert steps[-1].after == worst["single"].downtime
    assert seconds(340) < worst["single"].downtime < seconds(365)  # 50 s to notice, and 300 s of toleration

    assert find_worst(before, "sound", "node").label.startswith("errors, ")
    assert find_worst(before, "store", "node").label == "1 of 2 remain"
    assert find_worst(before, "agent", "control-plane").outcome == Outcome.UNAFFECTED
    lucky = [workload.name for workload in before.plan.workloads if before.describe_luck(workload)]
    assert "lucky" in lucky
    assert "sound" not in lucky


def test_lack_of_spare_capacity_is_found_and_repaired():
    cluster = start(
        make_sound("large", container={"resources": {"requests": {"cpu": "3"}}}), whatif.Size(2, 1)
    )
    report = make_report(cluster, "node/worker-1")
    (finding,) = report.list_findings()
    assert (finding.cell.label, finding.cell.causes) == ("stuck at 1 of 2", (Cause.NO_CAPACITY,))
    whatif.apply_repair(cluster, report.find_repair(finding.workload))
    assert make_report(cluster, "node/worker-1").list_findings() == []


def test_pods_that_never_found_a_node_and_stateful_sets_do_not_hide_their_anti_affinity():
    def make_apart(name: str, replicas: int, kind: str) -> dict:
        term = {"labelSelector": select(name), "topologyKey": HOSTNAME}
        return make_workload(name, replicas, kind, affinity={"podAntiAffinity": {REQUIRED: [term]}})

    documents = [make_apart("crowded", 3, "Deployment"), make_apart("store", 2, "StatefulSet")]
    report = make_report(start(documents, whatif.Size(2, 1)), "node/worker-1")
    assert [(finding.cell.label, finding.cell.causes[0]) for finding in report.list_findings()] == [
        ("stuck at 1 of 3", Cause.ANTI_AFFINITY),
        ("stuck at 1 of 2", Cause.ANTI_AFFINITY),
    ]


def test_replays_follow_the_pods_to_their_new_nodes():
    cluster = start([make_workload("single", 1)], whatif.Size(3, 1))
    report = make_report(cluster, "node")
    workload = find_workload(report, "single")
    whatif.apply_repair(cluster, report.find_repair(workload))
    plan = whatif.make_plan(cluster)
    nodes = {*workload.nodes, *plan.workloads[0].nodes}
    keys = {failure.key for failure in report.select_replays(workload, plan)}
    assert keys == {"drain", "restart", *(f"node/{node}" for node in nodes)}


def test_patch_removes_a_node_name_although_the_import_has_replaced_it():
    report = make_report(start([make_workload("pinned", 1, nodeName="node")], whatif.Size(2, 1)), "node")
    repair = report.find_repair(find_workload(report, "pinned"))
    assert repair.patch["spec"]["template"]["spec"]["nodeName"] is None


def test_pod_without_a_controller_and_pod_that_is_never_evicted_stay_down():
    pod = make_object("Pod", "bare", spec={"containers": [{"name": "bare", "image": "nginx"}]})
    tolerant = make_workload("tolerant", 1, tolerations=[{"operator": "Exists"}])
    report = make_report(start([pod, tolerant], whatif.Size(1, 1)), "node", "restart")
    assert [(finding.cell.label, finding.cell.causes[0]) for finding in report.list_findings()] == [
        ("stays down", Cause.NO_CONTROLLER),
        ("stays down", Cause.NOT_EVICTED),
    ]
    assert find_worst(report, "bare", "restart").outcome == Outcome.UNTESTED


def test_workload_that_cannot_be_simulated_is_not_tested():
    database = make_object("Cluster", "db", "postgresql.example/v1", spec={"instances": 3})
    huge = make_workload("huge", container={"resources": {"requests": {"cpu": "64"}}})
    huge["spec"]["template"]["spec"]["nodeName"] = "node"  # its kubelet would reject one pod after the other
    plan = whatif.make_plan(start([database, huge, make_workload("off", 0)], whatif.Size(1, 1)))
    assert (plan.workloads, plan.failures) == ((), ())
    assert "operator" in plan.untested["Cluster/default/db"]
    assert "Insufficient cpu" in plan.untested["Deployment/default/huge"]
    assert plan.untested["Deployment/default/off"] == "It has no replicas."


def test_row_of_any_sandbox_can_be_replayed_and_agrees_with_the_visitors():
    spec = ClusterSpec(control_planes=1, workers=3)
    cluster = Tape(spec).play(spec.arrival)
    report = make_report(cluster, "node/worker-1")
    (row,) = report.rows.values()
    failures = []
    runner = Runner(
        cluster, lambda change: isinstance(change.fact, RequestFailed) and failures.append(change.at)
    )
    runner.replay(Tape(spec, row.lines), row.end)
    downtime = row.cells["Deployment/shop/db"].downtime
    errors = int(row.cells["Deployment/shop/web"].label.split()[1])
    assert abs(max(failures) - row.start - max(downtime, seconds(errors))) < seconds(3)


def test_zone_with_the_majority_of_etcd_takes_the_control_plane_along():
    spec = ClusterSpec(rate=0)
    report = make_report(Cluster.from_checkpoint(Tape(spec).play(spec.arrival).checkpoint()), "zone/a")
    assert find_worst(report, "web").causes[0] == Cause.NO_QUORUM


def test_every_cause_has_its_lesson():
    numbers = {lesson.number for course in catalogue.current().courses for lesson in course.lessons}
    assert {cause.lesson for cause in Cause} <= numbers
