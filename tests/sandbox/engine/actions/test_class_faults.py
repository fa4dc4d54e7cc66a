"""The fault for a whole class in one of its sandboxes: applying it, its recovery curve, and undoing it."""

import orjson
import pytest
from asgiref.sync import sync_to_async

from k8sarch.cluster import ClusterSpec, Tape, parse_command
from k8sarch.sandbox import api as sandboxes
from k8sarch.sandbox.engine.core.tasks import TaskSpec
from k8sarch.sandbox.engine.host.host import host
from k8sarch.sandbox.models import TapeLine
from k8sarch.sandbox.projection.prepared import IDLE, INSIDE, REPLICAS, TOLERATIONS, prepared_of
from k8sarch.sandbox.projection.recovery import EVICTED, SILENT, Recovery, affected_nodes
from k8sarch.sandbox.protocol.requests import RequestError
from k8sarch.sandbox.storage import store
from tests.support.sandboxes import CUT, SECOND, execute_at, sandbox_of, travel_to
from tests.support.workers import WARM_UP, replay

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]
SPEC = ClusterSpec(control_planes=1, workers=2, zones=2, seed=5)
GIVEN = f"instructor {CUT}"  # as it is written on a tape
INVALID = "fault power_off machine=worker-9"


@pytest.fixture
async def record():
    return await sandbox_of("a", SPEC)


async def load_lines() -> list[tuple[int, str]]:
    return await sync_to_async(list)(TapeLine.objects.order_by("branch", "index").values_list("at", "line"))


async def test_fault_hits_the_present_of_a_sandbox_that_shows_the_past(record):
    sandbox, end = await host.open(record.id), WARM_UP + 25 * SECOND
    host.worker.run_until(sandbox, end)
    await travel_to(record, 35)

    applied = await sandboxes.apply_fault(record.id, [CUT])

    assert (applied.attempt, applied.branch, applied.at) == (1, "A", end)
    assert await load_lines() == [(end, GIVEN)]
    assert sandbox.playback.approach is not None and not sandbox.playback.is_paused


async def test_invalid_lines_are_skipped_and_reported(record):
    applied = await sandboxes.apply_fault(record.id, [CUT, INVALID])

    assert "worker-9" in applied.message
    assert await load_lines() == [(applied.at, GIVEN)]


async def test_fault_without_valid_lines_or_without_a_sandbox_is_refused(record):
    with pytest.raises(RequestError, match="worker-9"):
        await sandboxes.apply_fault(record.id, [INVALID])
    assert not await load_lines() and not (await host.open(record.id)).playback.is_paused

    await sync_to_async(store.delete)(record.id)  # it is still in memory
    with pytest.raises(RequestError):
        await sandboxes.apply_fault(record.id, [CUT])


async def test_machines_of_a_zone_fail_together_and_return_together(record):
    sandbox = await host.open(record.id)
    host.worker.watch_task(sandbox, TaskSpec((), offered=()))
    machines = sandbox.projection.tables["machines"]
    in_zone = {name for name, row in machines.items() if row["zone"] == "a" and row["role"] != "outside"}

    applied = await sandboxes.apply_fault(record.id, ["fault power_off zone=a"])

    lines = await load_lines()
    assert len(in_zone) > 1 and affected_nodes(line for _at, line in lines) == in_zone
    assert applied.at == lines[0][0] and lines[-1][0] - applied.at < 10

    await sandboxes.undo_fault(record.id, applied.at)

    assert (sandbox.branch.letter, sandbox.tape.lines, sandbox.now) == ("B", (), applied.at - 1)
    assert len(sandbox.timeline.branches["A"].tape.lines) == len(in_zone)


async def test_fault_reports_the_learners_preparations(record):
    await execute_at(record, {35: "kubectl scale deployment web --replicas=1 -n shop"})
    host.worker.run_until(await host.open(record.id), 60 * SECOND)

    prepared = dict((await sandboxes.apply_fault(record.id, [CUT])).prepared)

    assert prepared[TOLERATIONS] == [300, 300]
    assert ["web", 1] in prepared[REPLICAS] and ["api", 3] in prepared[REPLICAS]
    assert set(prepared[INSIDE]) <= {"web", "db"}


async def test_preparations_ignore_terminating_and_stopped_pods():
    stays = {"operator": "Exists", "effect": "NoExecute", "tolerationSeconds": 30}
    another = {"key": "node.kubernetes.io/unreachable", "value": "of-old", "tolerationSeconds": 200}
    another["effect"] = "NoExecute"  # meant for a taint with that value, which no silent node has
    body = orjson.dumps({"spec": {"template": {"spec": {"tolerations": [another, stays]}}}}).decode()
    patch = "application/strategic-merge-patch+json"
    lines = [(40 * SECOND, CUT)] + [
        (60 * SECOND, f"api {call} PATCH /apis/apps/v1/namespaces/shop/deployments/{app} {patch} {body}")
        for call, app in enumerate(("web", "api", "db"), 1)
    ]
    lines.append((150 * SECOND, "kubectl scale deployment api --replicas=0 -n shop"))
    cluster, projection = replay(Tape(SPEC, tuple(lines)), 200 * SECOND)
    prepared = dict(prepared_of(projection, cluster, ["fault power_off machine=worker-2"]))
    leaving = [row for row in projection.tables["pods"].values() if row["deleting"] is not None]

    assert leaving, "pods of before the change are still there, on the machine without power"
    assert prepared[TOLERATIONS] == [30, 30]
    assert "api" in prepared[IDLE] and prepared[INSIDE] == []


async def test_recovery_follows_the_faulted_branch_and_ignores_the_learners_own_fault(record):
    sandbox = await host.open(record.id)
    await host.execute(record.id, parse_command("fault power_off machine=worker-1"))
    host.worker.run_until(sandbox, WARM_UP + 20 * SECOND)
    at = (await sandboxes.apply_fault(record.id, [CUT])).at
    host.worker.run_until(sandbox, at + 60 * SECOND)
    silent = {name: row["since"] - at for name, row in sandbox.projection.tables["nodes"].items()}
    await travel_to(record, 45)

    recovery = await sandboxes.describe_recovery(record.id, 1, "A", at, 25 * SECOND)

    assert recovery.reached == 60 * SECOND
    assert recovery.curve[0] == [-25 * SECOND, 100] and recovery.curve[-1][1] < 100
    assert 0 < silent["worker-1"] < silent["worker-2"] == recovery.marks["silent"]
    assert await sandboxes.describe_recovery(record.id, 2, "A", at, 0) is None


@pytest.mark.parametrize(
    ("lines", "affected", "expected"),
    [
        ([GIVEN], {"worker-2"}, {"silent": 60, "evicted": 90}),
        (["fault power_off machine=worker-1", GIVEN], {"worker-2"}, {"silent": 60, "evicted": 90}),
        ([GIVEN, GIVEN.replace("-2", "-1")], {"worker-1", "worker-2"}, {"silent": 40, "evicted": 70}),
        (["instructor fault switch_off process=kubelet"], None, {"silent": 30, "evicted": 70}),
        (["instructor kubectl get pods"], set(), {}),
    ],
)
async def test_recovery_marks_cover_only_nodes_that_the_instructor_affected(lines, affected, expected):
    recovery = Recovery()
    for at, what, node in (
        (5, SILENT, "worker-2"),
        (40, SILENT, "cp-1"),
        (50, SILENT, "worker-1"),
        (70, SILENT, "worker-2"),
        (80, EVICTED, "worker-1"),
        (100, EVICTED, "worker-2"),
    ):
        recovery.mark(at, what, node)

    assert affected_nodes(lines) == affected
    assert recovery.since(10, 0, affected_nodes(lines))[1] == expected
