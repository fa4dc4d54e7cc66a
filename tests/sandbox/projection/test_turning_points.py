"""Turning points: which events count as one, and how the clock stops at them."""

import json
from dataclasses import replace
from uuid import UUID

import pytest

from k8sarch.cluster import Cluster, ClusterSpec, Tape, parse_command, seconds
from k8sarch.sandbox.checks import Part
from k8sarch.sandbox.engine.core.frames import build_projection, judge_task, take_turning_points_patch
from k8sarch.sandbox.engine.core.tasks import TaskSpec
from k8sarch.sandbox.engine.host import travel_requests
from k8sarch.sandbox.limits import PAUSED_READ_TIMEOUT
from k8sarch.sandbox.projection.pod_names import short_name
from k8sarch.sandbox.projection.projection import Projection
from k8sarch.sandbox.projection.turning_points import (
    ENDING,
    EVENTS,
    ROWS_MAX,
    TIME,
    USUAL_EVENTS,
    Named,
    stops_in,
    visible_stops,
)
from k8sarch.sandbox.protocol.requests import Approach, Go
from k8sarch.sandbox.timeline import look_ahead
from k8sarch.sandbox.web.consumers import HOME_TURNING_POINTS
from tests.support.workers import SMALL, clone_warm_cluster, new_worker

pytestmark = pytest.mark.slow

CUT = "fault power_off machine=worker-2"
SHOP = ClusterSpec(seed=7)
AFTER_A_CUT = [
    "request_failed",
    "node_unknown",
    "errors_over",
    "node_tainted",
    "pod_evicted",
    "shop_complete",
]


def rows_after(*commands: tuple[str, int]) -> list[dict]:
    """The turning points of a shop after commands, each followed by so many seconds."""
    cluster, projection = clone_warm_cluster(SHOP)

    def run(until: int) -> None:
        while cluster.run(until, events_max=4_000):
            for change in cluster.take_changes():
                projection.fold(change)

    run(seconds(40))
    assert not projection.turning_points.rows, "there is none before the first command"
    for line, wait in commands:
        cluster.execute(parse_command(line))
        run(cluster.now + seconds(wait))
    return list(projection.turning_points.rows.values())


def usual_of(rows: list[dict]) -> list[dict]:
    """The commands, and the rows at which the clock stops if a lesson names none."""
    return [rows[int(index)] for index in stops_in({str(index): row for index, row in enumerate(rows)}, ())]


def test_power_cut_has_the_expected_turning_points():
    rows = rows_after((CUT, 400))
    usual = usual_of(rows)

    assert [row["event"] for row in usual] == ["command", *AFTER_A_CUT]
    after = {row["event"]: row["after"] / seconds(1) for row in usual}
    assert 40 <= after["node_unknown"] <= 55
    assert after["pod_evicted"] - after["node_tainted"] == pytest.approx(300, abs=1)
    assert all(len(row["message"].split()) <= 12 for row in rows)
    assert {row["event"] for row in rows} <= EVENTS | {"command", ENDING}


@pytest.mark.parametrize("status", ["Unknown", "True"])
def test_other_condition_of_a_node_says_nothing_about_its_readiness(status):
    patch = json.dumps({"status": {"conditions": [{"type": "StorageReady", "status": status}]}})

    rows = rows_after((f"kubectl patch node worker-1 --subresource=status -p '{patch}'", 1))

    assert [row["event"] for row in rows] == ["command"]


def test_captions_of_the_home_page_follow_the_flags():
    flag = "s/--leader-elect=true/--node-monitor-grace-period=30s/"
    edit = f"sed -i {flag} /etc/kubernetes/manifests/kube-controller-manager.yaml"
    rows = rows_after(*((f"ssh cp-{number} {edit}", 25) for number in (1, 2, 3)), (CUT, 360))

    shown = visible_stops({str(index): row for index, row in enumerate(rows)}, HOME_TURNING_POINTS, 0)

    messages = {row["event"]: row["message"] for row in shown.values()}
    assert messages["node_unknown"] == "No sign of life for 30 s: now the cluster notices."
    assert messages["pod_evicted"] == "5 minutes later, new pods start elsewhere."


def test_disk_attach_and_detach_are_turning_points():
    claim = {"spec": {"storageClassName": "network-disk", "accessModes": ["ReadWriteOnce"]}}
    claim["spec"]["resources"] = {"requests": {"storage": "1Gi"}}
    volumes = [{"name": "data", "ephemeral": {"volumeClaimTemplate": claim}}]
    pod = {"containers": [{"name": "db", "image": "nginx"}], "volumes": volumes}
    document = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "db"}, "spec": pod}
    rows = rows_after((f"kubectl apply -f - {json.dumps(document)}", 20), ("kubectl delete pod db", 20))

    disks = [row for row in rows if row["event"].startswith("disk_")]
    assert [row["event"] for row in disks] == ["disk_attached", "disk_detached"]
    assert disks[0]["of"] == disks[1]["of"]


def test_only_writing_commands_start_a_new_sequence():
    rows = rows_after(
        ("kubectl scale deployment web --replicas=4 -n shop", 10),
        ("kubectl get pods -n shop", 1),
        ("kubectl -n shop get pods", 1),
        ("kubectl scael deployment web --replicas=9 -n shop", 8),
        ("kubectl scale deployment web --replicas=5 -n shop", 10),
    )

    assert [row["event"] for row in usual_of(rows)] == ["command", "shop_complete"] * 2


def test_failed_command_starts_no_sequence():
    """Otherwise the turning points of its lesson would speak of what it did not do."""
    other = json.dumps({"spec": {"selector": {"matchLabels": {"app": "other"}}}})
    rows = rows_after(
        ("kubectl scale deployment web --replicas=5 -n shop", 1),
        ("kubectl set image deployment/web shop/web:2.0 -n shop", 1),  # "web=" is missing
        ("kubectl delete pod web -n shop", 10),  # no pod has this name
        (f"kubectl patch deployment web -n shop -p '{other}'", 1),  # the selector is immutable
        ("kubectl delete deployment api nginx -n shop", 1),  # one of them exists
    )

    assert [row["message"] for row in rows if row["event"] == "command"] == [
        "You typed: kubectl scale deployment web --replicas=5 -n shop.",
        "You typed: kubectl delete deployment api nginx -n shop.",
    ]
    complete = next(row for row in rows if row["event"] == "shop_complete")
    assert complete["line"].startswith("kubectl scale") and complete["after"] > seconds(3)


class Clock:
    """A watched sandbox whose clock runs in ticks of a twentieth of a second, as fast as the test can."""

    def __init__(self, *named: Named, spec: ClusterSpec = SMALL) -> None:
        self.worker = new_worker()
        self.sandbox = self.worker.open(UUID(int=1), Tape(spec), 0)
        self.sandbox.viewers = 1
        self.sandbox.turning_points = named

    def act(self, line: str) -> int:
        self.worker.execute(self.sandbox, parse_command(line))
        return self.sandbox.cluster.now

    def approach(self, real_seconds: int = 4, *, looks_first: bool = False) -> int:
        """Go to the next turning point; return the number of ticks that it took. With `looks_first`, the
        look-ahead ends before the clock starts, however slow the machine is."""
        travel_requests.carry_out(self.worker, self.sandbox, Approach(real_seconds))
        while looks_first and (approach := self.sandbox.playback.approach) and approach.to is None:
            self.worker.stretches.look_ahead(self.sandbox, float("inf"))
        ticks = 0
        while not self.sandbox.playback.is_paused:
            self.worker.tick(0.05)
            ticks += 1
        return ticks

    @property
    def point(self) -> dict:
        """The newest turning point that a page is shown."""
        return list(build_projection(self.sandbox)["tables"]["turning_points"].values())[-1]


@pytest.fixture
def short_look_ahead(monkeypatch):
    """The search for a turning point gives up after a minute instead of ten."""
    monkeypatch.setattr(look_ahead, "LOOK_AHEAD_MAX", seconds(60))


@pytest.mark.parametrize("real_seconds", [4, 0])
def test_clock_stops_at_each_turning_point_and_reports_the_end(monkeypatch, real_seconds):
    clock = Clock()
    clock.act(CUT)

    for event in AFTER_A_CUT:
        clock.approach(real_seconds)
        assert (clock.point["event"], clock.point["at"]) == (event, clock.sandbox.cluster.now)
        assert not clock.sandbox.playback.is_over
    monkeypatch.setattr(look_ahead, "LOOK_AHEAD_MAX", seconds(60))
    clock.approach()
    assert clock.sandbox.playback.is_over


def test_memory_shortage_is_a_turning_point():
    rows = rows_after(
        ("kubectl run full --image=polinux/stress --command -- stress --vm 1 --vm-bytes 7530M", 20)
    )

    assert [row["event"] for row in usual_of(rows)] == ["command", "memory_short"]


def test_lesson_defines_its_own_turning_points_and_messages():
    clock = Clock(Named("entry_left", "machines/worker-2", "Nobody comes in there."), Named("node_tainted"))
    clock.act(CUT)

    clock.approach()
    assert clock.point["message"] == "Nobody comes in there."
    clock.approach()
    assert clock.point["event"] == "node_tainted"
    shown = build_projection(clock.sandbox)["tables"]["turning_points"].values()
    assert [row["event"] for row in shown] == ["command", "entry_left", "node_tainted"]


def test_own_sentence_is_told_once_after_a_command_and_names_its_pod(short_look_ahead):
    clock = Clock(Named("pod_ready", message="{pod} is the first."))

    for image in ("shop/web:2", "shop/web:3"):
        clock.act(f"kubectl set image deployment/web web={image} -n shop")
        clock.approach()
        assert clock.point["message"] == f"{short_name(clock.point['of'])} is the first."
        clock.approach()
        assert clock.sandbox.playback.is_over
        clock.worker.run_until(clock.sandbox, clock.sandbox.cluster.now + seconds(20))


@pytest.mark.parametrize("real_seconds", [4, 0])
def test_clock_runs_until_the_open_part_is_done_if_no_turning_point_follows(short_look_ahead, real_seconds):
    clock = Clock()
    part = Part("pods_ready", {"workload": "shop/web", "count": "5"})
    clock.worker.watch_task(clock.sandbox, TaskSpec((part,), turning_points=(Named("node_unknown"),)))
    clock.act("kubectl scale deployment web --replicas=5 -n shop")

    clock.approach(real_seconds, looks_first=True)

    [state] = judge_task(clock.sandbox)["parts"]
    assert (state["state"], state["at"]) == ("done", clock.sandbox.cluster.now)
    clock.approach(real_seconds)
    assert clock.sandbox.playback.is_over


@pytest.mark.parametrize(("hidden", "runs_on"), [("", True), ("machines", False)])
def test_clock_of_an_incident_does_not_run_for_minutes_by_itself(monkeypatch, hidden, runs_on):
    monkeypatch.setattr(look_ahead, "LOOK_AHEAD_MAX", seconds(400))
    clock = Clock(spec=replace(SMALL, hidden=hidden))
    part = Part("recorded", {"fact": "pod_marked"})
    clock.worker.watch_task(clock.sandbox, TaskSpec((part,), turning_points=(Named("alarm_raised"),)))
    begun = clock.act(CUT)

    clock.approach(0)

    assert (clock.sandbox.cluster.now - begun > seconds(300)) is runs_on


def test_first_command_is_kept_as_the_start_of_the_clock():
    labels = [(f"kubectl label node worker-1 a={number} --overwrite", 1) for number in range(ROWS_MAX + 1)]

    rows = rows_after(*labels)

    assert len(rows) == ROWS_MAX and "a=0 " in rows[0]["message"]


@pytest.mark.parametrize(
    "command, line",
    [
        ("power_off", "fault power_off machine=worker-1"),
        ("kubectl label", "kubectl  -n shop label deployment web a=b"),
    ],
)
def test_delay_after_a_command_can_be_a_turning_point(command, line):
    clock = Clock(Named(TIME, "", "Half a minute.", 30, command), Named("shop_complete"))
    begun = clock.act(line)

    clock.approach()
    assert clock.sandbox.cluster.now == begun + seconds(30)
    assert clock.point["message"] == "Half a minute."


def test_patches_deliver_the_same_turning_points_as_the_projection():
    clock = Clock(Named(TIME, "", "Five seconds.", 5, "power_off"), Named("request_failed"))
    sandbox, shown = clock.sandbox, {}
    clock.act(CUT)
    sandbox.viewers = 1
    for _ in range(8):
        clock.worker.run_until(sandbox, sandbox.cluster.now + seconds(1))
        for table, key, row in take_turning_points_patch(sandbox):
            assert table == "turning_points"
            shown[key] = row
        assert shown == build_projection(sandbox)["tables"]["turning_points"]

    assert {row["event"] for row in shown.values()} == {"command", TIME, "request_failed"}


def test_commands_of_the_warm_up_are_not_turning_points():
    cluster, projection = Cluster(replace(SHOP, past=("@12s kubectl cordon worker-3",))), Projection()

    while cluster.run(seconds(40), events_max=4_000):
        for change in cluster.take_changes():
            projection.fold(change)

    assert projection.tables["nodes"]["worker-3"]["unschedulable"]
    assert not projection.turning_points.rows
    assert "act" not in projection.tables["metrics"]["shop"], "it would count as the learner's action"
    [setup] = [event for event in projection.tables["events"].values() if "A colleague" in event["text"]]
    assert setup["kind"] != "act", "the list of events would label it as the learner's"


def test_command_during_an_approach_changes_the_next_turning_point():
    clock = Clock(Named("node_unknown"), Named("leader_elected"), spec=SHOP)
    clock.act(CUT)
    travel_requests.carry_out(clock.worker, clock.sandbox, Approach(4))
    for _ in range(20):
        clock.worker.tick(0.05)

    leader = next(
        key.partition("/")[0]
        for key, row in clock.sandbox.projection.tables["components"].items()
        if row["program"] == "etcd" and row["leads"]
    )
    clock.act(f"fault power_off machine={leader}")
    while not clock.sandbox.playback.is_paused:
        clock.worker.tick(0.05)
    assert clock.point["event"] == "leader_elected"


def test_last_second_can_be_replayed_more_slowly():
    clock = Clock(Named("node_unknown"))
    clock.act(CUT)
    clock.approach()
    at = clock.sandbox.cluster.now
    travel_requests.carry_out(clock.worker, clock.sandbox, Go(at - seconds(1)))
    while clock.sandbox.timeline.seek is not None:
        clock.worker.tick(0.05)

    travel_requests.carry_out(clock.worker, clock.sandbox, Approach(4, slower=True))
    ticks = 0
    while not clock.sandbox.playback.is_paused:
        clock.worker.tick(0.05)
        ticks += 1
    assert clock.sandbox.cluster.now == at and not clock.sandbox.is_past
    assert ticks > 3 * 20, "usually it takes a second and a half"


def test_kubectl_answers_while_paused():
    clock = Clock(Named("node_unknown"))
    clock.act(CUT)
    clock.approach()
    sandbox, at = clock.sandbox, clock.sandbox.cluster.now

    clock.worker.execute(sandbox, parse_command("kubectl get nodes"), "asked")
    for _ in range(20):
        clock.worker.tick(0.05)

    still_running = sandbox.output.kubectl
    assert sandbox.playback.is_paused and not still_running
    assert sandbox.cluster.now - at < PAUSED_READ_TIMEOUT


@pytest.mark.parametrize("line", [CUT, "kubectl label node worker-1 disk=fast"])
def test_kubectl_answers_during_a_jump_to_the_next_turning_point(short_look_ahead, line):
    clock = Clock(Named("node_unknown"))
    clock.act(line)
    travel_requests.carry_out(clock.worker, clock.sandbox, Approach(0))

    clock.worker.execute(clock.sandbox, parse_command("kubectl get nodes"), "asked")
    while not clock.sandbox.playback.is_paused:
        clock.worker.tick(0.05)

    assert not clock.sandbox.output.kubectl


def test_task_sets_its_turning_points():
    clock = Clock()
    named = (Named("shop_complete"),)
    clock.worker.watch_task(
        clock.sandbox, TaskSpec((Part("pods_ready", {"workload": "shop/web"}),), turning_points=named)
    )

    assert clock.sandbox.turning_points == named


def test_default_events_are_known_events():
    assert USUAL_EVENTS < EVENTS
