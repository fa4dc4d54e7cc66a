"""The story of a fault has an ending, and what its card says is true."""

from collections.abc import Iterator
from dataclasses import replace
from itertools import pairwise
from uuid import UUID

import pytest

from courses import catalogue
from k8sarch.cluster import (
    FAULTS,
    Change,
    ClusterSpec,
    RequestAnswered,
    RequestFailed,
    Tape,
    parse_command,
    seconds,
)
from k8sarch.explain import NODE_PROGRAMS, STATIC_PODS
from k8sarch.sandbox.engine.core.frames import build_projection
from k8sarch.sandbox.engine.host import travel_requests
from k8sarch.sandbox.limits import LOOK_AHEAD_MAX
from k8sarch.sandbox.projection.endings.card import LESSONS
from k8sarch.sandbox.projection.endings.stories import SANDBOX_STOPS
from k8sarch.sandbox.projection.turning_points import ENDING, stops_in
from k8sarch.sandbox.protocol.requests import Approach, Go
from tests.support.applications import import_documents, make_service, make_workload
from tests.support.sampling import sample
from tests.support.workers import SMALL, SPEC, TINY, clone_warm_cluster, new_worker

pytestmark = pytest.mark.slow

# In SPEC, cp-1 has the leading scheduler and controller manager, cp-2 leads etcd, and worker-3 has the db.
PROGRAMS = {"cp-1": STATIC_PODS, "cp-2": STATIC_PODS, "cp-3": STATIC_PODS}
PROGRAMS |= {"worker-2": NODE_PROGRAMS, "worker-3": NODE_PROGRAMS}
CUT = "fault power_off machine=worker-3"
ONLY_DB = "The only db ran on worker-3."


def list_menu() -> Iterator[str]:
    """Yield the commands in the fault menus of these machines."""
    for fault in FAULTS:
        settings = tuple(name for name in ("machine", "process") if name in fault.__dataclass_fields__)
        if settings == ("process",):
            yield from (f"fault {fault.name} process={name}" for name in (*STATIC_PODS, *NODE_PROGRAMS))
        for machine, programs in PROGRAMS.items():
            if settings == ("machine",):
                yield f"fault {fault.name} machine={machine}"
            elif settings == ("machine", "process"):
                yield from (f"fault {fault.name} machine={machine} process={name}" for name in programs)
    yield "machine remove worker-3"


class Run:
    """A cluster after some commands, with waits in seconds between them, and then up to its next ending."""

    def __init__(self, *steps: str | int, spec: ClusterSpec = SPEC) -> None:
        self.cluster, self.projection = clone_warm_cluster(spec)
        self.changes: list[Change] = []
        for step in steps:
            if isinstance(step, str):
                self.cluster.execute(parse_command(step))
            self.wait(seconds(step) if isinstance(step, int) else 1)
        while self.stop["event"] != ENDING:
            assert self.cluster.now - self.stop["at"] < LOOK_AHEAD_MAX, "the look-ahead would give up"
            self.wait(seconds(1))
        self.title, self.ending = self.stop["message"], self.stop["ending"]
        self.waits = [
            (round(wait["duration"], -6) // seconds(1), wait["text"]) for wait in self.ending["waits"]
        ]

    def wait(self, duration: int) -> None:
        until, is_running = self.cluster.now + duration, True
        while is_running:
            is_running = bool(self.cluster.run(until, events_max=4_000))
            for change in self.cluster.take_changes():
                self.projection.fold(change)
                self.changes.append(change)

    @property
    def stop(self) -> dict:
        """The last turning point at which a sandbox stops."""
        rows = self.projection.turning_points.rows
        return rows[list(stops_in(rows, SANDBOX_STOPS))[-1]]


@pytest.mark.parametrize("line", sample(list_menu(), every=13))
def test_each_fault_has_an_ending_that_agrees_with_the_requests(line):
    run = Run(line)

    ending, end = run.ending, run.stop["at"]
    changes = [change for change in run.changes if change.at <= end]
    failures = [change.at for change in changes if isinstance(change.fact, RequestFailed)]
    answers = [change for change in changes if isinstance(change.fact, RequestAnswered)]
    gaps = [later - earlier for earlier, later in pairwise(failures)]
    assert (ending["failed"], ending["requests"]) == (len(failures), len(failures) + len(answers))
    assert ending["outage"] == sum(gap for gap in gaps if gap <= seconds(10))
    assert sum(wait["duration"] for wait in ending["waits"]) <= run.stop["after"]
    assert ending["lesson"] in LESSONS
    assert ending["reasons"] or not failures
    metrics = run.projection.tables["metrics"]["shop"]
    if ending["outcome"] == "well":
        assert (metrics["success"], metrics["ready"], metrics["writable"]) == (100, metrics["desired"], True)
    else:
        assert ending["reasons"] and ending["remedies"]


def test_loss_of_the_only_db_is_explained():
    run = Run(CUT)

    assert (run.title, run.ending["reasons"]) == ("Visitors are served again.", [ONLY_DB])
    assert run.waits == [
        (45, "until the cluster noticed that worker-3 was silent"),
        (5, "until worker-3 was tainted"),
        (300, "of waiting in case worker-3 came back"),
        (5, "until a new pod of db was ready"),
    ]
    assert (run.ending["remedies"], run.ending["lesson"]) == (["Restore the power of worker-3."], "6.1")


def test_healed_fault_waited_for_the_user():
    run = Run(CUT, 20, "heal power_off machine=worker-3")

    assert run.waits == [(20, "until you ended the fault"), (5, "until db was ready again")]
    assert not run.ending["remedies"]


def test_waits_of_several_faults_are_those_that_the_visitors_felt():
    run = Run(CUT, 70, "fault power_off machine=worker-1")

    assert run.waits[-2] == (300, "of waiting in case worker-3 came back")
    assert run.ending["remedies"] == ["Restore the power of worker-1 and worker-3."]


def test_fault_after_an_ending_begins_a_new_story():
    run = Run("fault full_disk machine=worker-3", 60, "fault crash_process machine=worker-1 process=kubelet")

    assert (run.title, len(run.ending["commands"])) == ("No visitor got an error.", 1)
    assert run.ending["remedies"] == ["Free the disk of worker-3."]


@pytest.mark.parametrize(
    ("earlier", "reason"),
    [
        ("fault switch_off process=scheduler", "No scheduler leads"),
        ("fault switch_off process=etcd", "etcd has no majority"),
        ("fault kill_process machine=worker-1 process=kube-proxy", "kube-proxy on worker-1 did not update"),
        ("kubectl cordon worker-1 worker-2 worker-4", "not cordoned"),
    ],
)
def test_cluster_that_cannot_recover_says_why(earlier, reason):
    run = Run(earlier, 2, CUT)

    assert run.title == "The cluster cannot recover by itself."
    assert any(reason in sentence for sentence in run.ending["reasons"])


def test_fault_is_not_blamed_for_a_command():
    run = Run("fault slow_link machine=worker-3", 2, "kubectl scale deployment db --replicas=0 -n shop")

    assert run.ending["reasons"][0] == "The Service db had no ready pod."


@pytest.mark.parametrize(
    ("fields", "outcome", "lesson"),
    [
        ({}, "well", "6.1"),
        ({"kind": "StatefulSet"}, "stuck", "6.3"),
        (
            {"tolerations": [{"operator": "Exists", "effect": "NoExecute", "tolerationSeconds": 3600}]},
            "waiting",
            "6.1",
        ),
    ],
)
def test_imported_application_has_its_own_ending(fields, outcome, lesson):
    spec = import_documents([make_workload("blog", 1, **fields), make_service("blog")]).spec
    [node] = [pod["node"] for pod in clone_warm_cluster(spec)[1].tables["pods"].values()]

    run = Run(f"fault power_off machine={node}", spec=spec)

    assert (run.ending["outcome"], run.ending["lesson"]) == (outcome, lesson)
    assert run.ending["reasons"][0] == f"The only blog ran on {node}."


@pytest.mark.parametrize("fault", ["power_off machine=cp-1", "switch_off process=api-server"])
def test_cluster_that_falls_silent_has_an_ending(fault):
    assert Run(f"fault {fault}", spec=TINY).ending["outcome"] == "stuck"


def test_cluster_that_hides_its_cause_has_no_ending():
    with pytest.raises(AssertionError, match="would give up"):
        Run("fault crash_process machine=worker-1 process=kubelet", spec=replace(SMALL, hidden="machines"))


def test_time_passes_to_the_ending_also_after_going_back():
    worker = new_worker()
    sandbox = worker.open(UUID(int=1), Tape(SPEC), 0)
    sandbox.viewers, sandbox.turning_points = 1, SANDBOX_STOPS

    def travel(request: Approach | Go) -> dict:
        travel_requests.carry_out(worker, sandbox, request)
        while sandbox.timeline.seek is not None or not sandbox.playback.is_paused:
            worker.tick(0.05)
        return list(build_projection(sandbox)["tables"]["turning_points"].values())[-1]

    worker.execute(sandbox, parse_command("fault full_disk machine=worker-3"))
    while (point := travel(Approach(0)))["event"] != ENDING:
        assert not sandbox.playback.is_over

    assert (point["at"], point["ending"]["reasons"]) == (sandbox.now, [ONLY_DB])
    assert travel(Go(point["at"] - seconds(5)))["event"] != ENDING
    assert travel(Approach(0)) == point
    sandbox.turning_points = ()  # as in a lesson or an exam
    assert ENDING not in str(build_projection(sandbox)["tables"]["turning_points"])


def test_lessons_exist():
    assert all(map(catalogue.current().numbered, LESSONS))
