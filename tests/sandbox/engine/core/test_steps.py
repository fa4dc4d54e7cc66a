"""A lesson's clock stands between its steps, and its verdict tells the page which command is due."""

from math import inf

from k8sarch.cluster import seconds
from k8sarch.sandbox.checks import Part
from k8sarch.sandbox.checks.parts import GRACE_PERIOD
from k8sarch.sandbox.engine.core.frames import judge_task
from k8sarch.sandbox.engine.core.tasks import TaskSpec
from k8sarch.sandbox.engine.host import travel_requests
from k8sarch.sandbox.projection.turning_points import TIME, Named
from k8sarch.sandbox.protocol.requests import Approach
from tests.support.workers import SMALL, act, opened

CUT = "fault power_off machine=worker-2"
READ = "kubectl get pods -n shop"
REPAIR = "heal power_off machine=worker-2"


def open_task(*parts: Part, stops: tuple[Named, ...] = ()):
    worker, sandbox = opened(SMALL)
    worker.watch_task(sandbox, TaskSpec(parts, turning_points=stops, is_stepped=True))
    return worker, sandbox


def verdict_of(sandbox):
    return judge_task(sandbox)


def test_clock_stands_when_the_learner_arrives():
    _worker, sandbox = open_task(Part("power_cut", {"machine": "worker-2"}))

    assert sandbox.playback.is_paused


def test_only_a_guided_part_tells_its_command_and_fills_in_its_names():
    answer = ("kubectl delete pod {pod:web} -n shop", "run 30s")
    guided, unguided = (
        open_task(Part("pod_replaced", {"workload": "shop/web"}, answer=answer, is_guided=is_guided))[1]
        for is_guided in (True, False)
    )

    command = verdict_of(guided)["next"]
    assert command["is_typed"]
    assert f"shop/{command['line'].split()[3]}" in guided.projection.tables["pods"]
    assert "next" not in verdict_of(unguided)


def test_command_with_a_wrong_name_is_offered_again():
    answer = ("kubectl delete pod {pod:web} -n shop", "run 30s")
    worker, sandbox = open_task(Part("pod_replaced", {"workload": "shop/web"}, answer=answer, is_guided=True))

    act(worker, sandbox, "kubectl delete pod web-x -n shop")
    worker.run_until(sandbox, sandbox.now + seconds(1))

    assert verdict_of(sandbox)["next"]["position"] == 0


def test_time_passes_only_until_the_next_command_is_due():
    part = Part("node_unknown", {"machine": "worker-2"}, answer=(CUT, "run 8s", REPAIR), is_guided=True)
    worker, sandbox = open_task(part, stops=(Named(TIME, seconds=12, command="fault"),))
    act(worker, sandbox, CUT)
    due = sandbox.now + seconds(8)

    travel_requests.carry_out(worker, sandbox, Approach(4))
    while sandbox.playback.approach and sandbox.playback.approach.to is None:
        worker.stretches.look_ahead(sandbox, inf)

    assert verdict_of(sandbox)["next"] == {"position": 1, "line": REPAIR, "is_typed": False, "at": due}
    assert (sandbox.playback.approach.to, sandbox.playback.approach.seconds) == (due, 0)


def test_turning_point_after_the_end_of_its_part_is_expected_until_it_has_come():
    part = Part("power_cut", {"machine": "worker-2"}, answer=(CUT, "run 5s"))
    worker, sandbox = open_task(part, stops=(Named(TIME, seconds=2, command="fault"),))

    act(worker, sandbox, CUT)
    assert verdict_of(sandbox)["passed"] and verdict_of(sandbox)["expects_stop"]

    worker.run_until(sandbox, sandbox.now + seconds(2))
    assert "expects_stop" not in verdict_of(sandbox)


def test_clock_stops_at_the_end_of_a_part_however_long_the_look_ahead_takes():
    stops = []
    for steps_per_tick in (1, 10_000):
        worker, sandbox = open_task(
            Part("kubectl_answered", {}, answer=(READ, "run 2s")),
            Part("power_cut", {"machine": "worker-2"}, answer=(CUT,), is_guided=True),
        )
        act(worker, sandbox, READ)
        travel_requests.carry_out(worker, sandbox, Approach(4))
        while approach := sandbox.playback.approach:
            sandbox.playback.grant(sandbox.now, 1.0, is_moving=True)
            for _ in range(steps_per_tick):
                if approach.to is None:
                    worker.stretches.look_ahead(sandbox, 0.0)
            worker.advance(sandbox, inf)
        stops.append(sandbox.now)

    assert stops == [verdict_of(sandbox)["parts"][0]["at"]] * 2


def test_after_a_detour_time_passes_only_until_the_part_is_overdue():
    worker, sandbox = open_task(
        Part("power_cut", {"machine": "worker-2"}, answer=(CUT,), is_guided=True),
        stops=(Named("node_unknown"),),
    )
    act(worker, sandbox, "kubectl create configmap mine")

    travel_requests.carry_out(worker, sandbox, Approach(4))
    while sandbox.playback.approach.to is None:
        worker.stretches.look_ahead(sandbox, inf)

    assert sandbox.playback.approach.to == sandbox.now + GRACE_PERIOD
