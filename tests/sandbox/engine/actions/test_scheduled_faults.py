"""Scheduled faults: the same commands at the same instant in every cluster of a class."""

import asyncio

import orjson
import pytest
from asgiref.sync import sync_to_async
from k8sarch.sandbox.engine.actions.scheduled_faults import DONE, REFUSED
from k8sarch.sandbox.storage.scheduled_fault import ScheduledFault

from k8sarch.cluster import ClusterSpec, Tape, parse_command
from k8sarch.sandbox import api as sandboxes
from k8sarch.sandbox.engine.actions import scheduled_faults
from k8sarch.sandbox.engine.host.host import host
from k8sarch.sandbox.limits import WARM_UP
from k8sarch.sandbox.models import BranchRecord, SandboxRecord, ScheduledFaultRecord, TapeLine
from k8sarch.sandbox.projection.prepared import IDLE, INSIDE, REPLICAS, TOLERATIONS, prepared_of
from k8sarch.sandbox.projection.recovery import EVICTED, SILENT, Recovery, affected_nodes
from k8sarch.sandbox.protocol.requests import Go, Pause
from k8sarch.sandbox.storage import fault_rows, store
from k8sarch.sandbox.timeline import look_ahead
from tests.support.timeouts import TIMEOUT
from tests.support.workers import replay

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]
SPEC = ClusterSpec(control_planes=1, workers=2, zones=2, seed=5)
CUT = ["fault power_off machine=worker-2"]
GIVEN = f"instructor {CUT[0]}"  # as it is written on a tape
SECOND = 1_000_000


@pytest.fixture
def outcomes():
    """The outcomes of finished scheduled faults, in order."""
    reported: list = []
    scheduled_faults.LISTENERS.append(reported.extend)
    yield reported
    scheduled_faults.LISTENERS.remove(reported.extend)


async def record_of(owner: str) -> SandboxRecord:
    return await sync_to_async(store.create)(
        owner=owner, kind=SandboxRecord.LESSON, name="x", spec=SPEC, lesson="6.1"
    )


async def schedule(records, at=None, lines=CUT, event=1) -> int:
    ids = [record.id for record in records]
    at = await sandboxes.reserve_instant(ids, at)
    await sandboxes.schedule_fault(ids, name="one", lines=lines, at=at, event=event)
    return at


async def until(condition) -> None:
    async with asyncio.timeout(TIMEOUT):
        while not condition():
            await asyncio.sleep(0.01)


async def lines_of(record) -> list[tuple[int, str]]:
    rows = TapeLine.objects.filter(branch__sandbox=record).order_by("branch", "index")
    return await sync_to_async(list)(rows.values_list("at", "line"))


async def test_fault_hits_loaded_and_unloaded_sandboxes_at_the_same_instant(outcomes):
    unloaded, loaded = await record_of("a"), await record_of("b")
    sandbox = await host.open(loaded.id)
    host.worker.run_until(sandbox, WARM_UP + 14 * SECOND)

    at = await schedule([unloaded, loaded])
    await until(lambda: len(outcomes) == 2)

    assert at == 50 * SECOND, "the next whole ten seconds that none has passed"
    assert {(each.sandbox_id, each.state, each.branch) for each in outcomes} == {
        (unloaded.id, DONE, "A"),
        (loaded.id, DONE, "A"),
    }
    assert await lines_of(unloaded) == await lines_of(loaded) == [(at, GIVEN)]
    assert not await ScheduledFaultRecord.objects.aexists()
    assert sandbox.playback.approach is not None


async def test_fault_hits_a_sandbox_that_is_being_opened(outcomes):
    record = await record_of("a")
    async with host.lifecycle.locked(record.id) as sandbox:  # its rows are read
        del host.worker.sandboxes[record.id]  # and it is not there yet
        at = await schedule([record])
        host.worker.sandboxes[record.id] = sandbox
    await until(lambda: outcomes)

    assert await lines_of(record) == [(at, GIVEN)]


async def test_deleted_sandbox_does_not_block_scheduling(outcomes):
    gone, record = await record_of("a"), await record_of("b")
    at = await sandboxes.reserve_instant([gone.id, record.id])
    await sync_to_async(store.delete)(gone.id)

    await sandboxes.schedule_fault([gone.id, record.id], name="one", lines=CUT, at=at)
    await until(lambda: any(each.sandbox_id == record.id for each in outcomes))

    assert await lines_of(record) == [(at, GIVEN)]


async def test_faulted_sandbox_matches_a_replay_of_its_tape(outcomes):
    record = await record_of("a")
    at = await schedule([record], event=2)
    await until(lambda: outcomes and not host.worker.sandboxes[record.id].is_moving)
    sandbox = host.worker.sandboxes[record.id]

    host.worker.run_until(sandbox, sandbox.cluster.now)  # a slice may end with more due
    cluster, projection = replay(Tape(SPEC, ((at, GIVEN),)), sandbox.cluster.now)

    assert sandbox.cluster.now >= at + 30 * SECOND, "its time passed although nobody looked"
    assert sandbox.cluster.digest == cluster.digest
    assert sandbox.projection.recovery.rates == projection.recovery.rates


async def test_fault_hits_a_sandbox_that_is_paused_in_the_past(outcomes):
    record = await record_of("a")
    sandbox = await host.open(record.id)
    host.worker.run_until(sandbox, WARM_UP + 25 * SECOND)
    await host.travel(record.id, Go(WARM_UP + 5 * SECOND))
    await host.change_playback(record.id, Pause())

    at = await schedule([record])
    await host.travel(record.id, Go(WARM_UP + 2 * SECOND))
    await until(lambda: outcomes)

    assert outcomes[0].state == DONE
    assert await lines_of(record) == [(at, GIVEN)]
    assert sandbox.tape.lines == ((at, GIVEN),)


async def test_clock_stops_at_a_reserved_instant_until_released():
    record = await record_of("a")
    sandbox = await host.open(record.id)
    sandbox.viewers = 1
    at = await sandboxes.reserve_instant([record.id])

    for _ in range(40):
        sandbox.playback.speed = 1000
        host.worker.tick(1.0)
    stood = sandbox.cluster.now
    await sandboxes.release_instant([record.id])
    host.worker.tick(1.0)

    assert stood == at
    assert sandbox.cluster.now > at
    sandbox.viewers = 0


async def test_reserving_a_past_instant_is_refused():
    record = await record_of("a")
    await host.open(record.id)

    with pytest.raises(sandboxes.TooLate, match="30.0"):
        await sandboxes.reserve_instant([record.id], WARM_UP)


async def test_sandbox_past_the_instant_is_skipped_and_unchanged(outcomes):
    behind, ahead = await record_of("a"), await record_of("b")
    sandbox = await host.open(ahead.id)
    host.worker.run_until(sandbox, WARM_UP + 60 * SECOND)
    await host.travel(ahead.id, Go(WARM_UP + 5 * SECOND))
    while sandbox.timeline.seek is not None:
        host.worker.tick(0.0)
    ids = [behind.id, ahead.id]
    spread = await sync_to_async(sandboxes.measure_lesson_spread)(["a", "b", "c"], "6.1")
    at = await sandboxes.reserve_instant(ids, 60 * SECOND, leaves_out=True)
    await sandboxes.schedule_fault(ids, name="one", lines=CUT, at=at)
    await until(lambda: len(outcomes) == 2)

    assert spread == (WARM_UP, WARM_UP + 60 * SECOND)
    assert {each.sandbox_id: each.state for each in outcomes} == {behind.id: DONE, ahead.id: REFUSED}
    assert (sandbox.cluster.now, sandbox.is_past, sandbox.playback.limit) == (
        WARM_UP + 5 * SECOND,
        True,
        None,
    )
    with pytest.raises(sandboxes.TooLate):
        await sandboxes.reserve_instant(ids, 60 * SECOND, leaves_out=True)


async def test_scheduled_fault_survives_a_server_crash(outcomes):
    record = await record_of("a")
    at = await sandboxes.reserve_instant([record.id], 40 * SECOND)
    fault = ScheduledFault("one", at, tuple(CUT))
    await sync_to_async(fault_rows.schedule)([record.id], fault)  # and nothing more before it died

    await sandboxes.resume_faults([record.id])
    await until(lambda: outcomes)

    assert (outcomes[0].name, outcomes[0].state) == ("one", DONE)
    assert await lines_of(record) == [(at, GIVEN)]
    held = await sync_to_async(sandboxes.find_branches_with_command)([record.id], at, CUT)
    assert held == {record.id: (1, "A")}


async def test_invalid_lines_are_skipped_and_reported(outcomes):
    record = await record_of("a")
    at = await schedule([record], lines=[*CUT, "fault power_off machine=worker-9"])
    await until(lambda: outcomes)

    assert outcomes[0].state == DONE and "worker-9" in outcomes[0].message
    assert await lines_of(record) == [(at, GIVEN)]


async def test_loaded_sandbox_without_rows_does_not_block_the_fault(outcomes):
    gone, other = await record_of("a"), await record_of("b")
    for record in (gone, other):
        await host.open(record.id)
    at = await sandboxes.reserve_instant([gone.id, other.id], 40 * SECOND)
    fault = ScheduledFault("one", at, tuple(CUT))
    await sync_to_async(fault_rows.schedule)([gone.id, other.id], fault)
    for record in (gone, other):
        host.worker.sandboxes[record.id].schedule(fault)
    await SandboxRecord.objects.filter(id=gone.id).adelete()

    host.start()
    await until(lambda: outcomes and gone.id not in host.worker.sandboxes)

    assert [(each.sandbox_id, each.state) for each in outcomes] == [(other.id, DONE)]


async def test_fault_without_valid_lines_is_refused_and_releases_the_clock(outcomes):
    record = await record_of("a")
    sandbox = await host.open(record.id)
    await schedule([record], lines=["fault power_off machine=worker-9"])
    await until(lambda: outcomes)

    assert (outcomes[0].state, await lines_of(record)) == (REFUSED, [])
    assert "worker-9" in outcomes[0].message
    assert (sandbox.playback.limit, sandbox.fault, sandbox.playback.speed) == (None, None, 1)
    assert not await ScheduledFaultRecord.objects.aexists()


async def test_outcome_reports_the_learners_preparations(outcomes):
    record = await record_of("a")
    await host.execute(record.id, parse_command("kubectl scale deployment web --replicas=1 -n shop"))
    await schedule([record], at=60 * SECOND)
    await until(lambda: outcomes)
    prepared = dict(outcomes[0].prepared)

    assert prepared[TOLERATIONS] == [300, 300]
    assert ["web", 1] in prepared[REPLICAS] and ["api", 3] in prepared[REPLICAS]
    assert set(prepared[INSIDE]) <= {"web", "db"}


async def test_preparations_ignore_terminating_and_stopped_pods():
    stays = {"operator": "Exists", "effect": "NoExecute", "tolerationSeconds": 30}
    another = {"key": "node.kubernetes.io/unreachable", "value": "of-old", "tolerationSeconds": 200}
    another["effect"] = "NoExecute"  # meant for a taint with that value, which no silent node has
    body = orjson.dumps({"spec": {"template": {"spec": {"tolerations": [another, stays]}}}}).decode()
    patch = "application/strategic-merge-patch+json"
    lines = [(40 * SECOND, CUT[0])] + [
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


async def test_preparations_are_read_after_all_due_events(outcomes, monkeypatch):
    unread: list[tuple[int, int]] = []

    def spy_prepared_of(projection, cluster, lines):
        unread.append((len(cluster.world.journal.fresh), cluster.run(cluster.now)))
        return ()

    monkeypatch.setattr(scheduled_faults, "prepared_of", spy_prepared_of)
    record = await record_of("a")
    sandbox, at = await host.open(record.id), 60 * SECOND
    fault = ScheduledFault("one", at, tuple(CUT))
    await sync_to_async(fault_rows.schedule)([record.id], fault)
    while sandbox.cluster.now < at:
        sandbox.cluster.run(at, events_max=1)  # as a slice may end: with more due at its instant
    sandbox.schedule(fault)
    host.start()
    await until(lambda: outcomes)

    assert unread == [(0, 0)], "all that was due has happened, and is in the projection"


async def test_recovery_curve_follows_the_faulted_branch(outcomes):
    record = await record_of("a")
    at = await schedule([record], event=6)
    await until(lambda: outcomes and not host.worker.sandboxes[record.id].is_moving)
    await host.travel(record.id, Go(at - 5 * SECOND))
    while host.worker.sandboxes[record.id].timeline.seek is not None:
        host.worker.tick(0.0)
    recovered = await sandboxes.describe_recovery(record.id, 1, "A", at, 10 * SECOND)

    assert recovered.reached >= 60 * SECOND
    assert recovered.curve[0] == [-10 * SECOND, 100]
    assert min(success for _, success in recovered.curve) < 100
    assert 40 * SECOND < recovered.marks["silent"] < 60 * SECOND
    assert "worker-2 is now Unknown" in recovered.events[1][1]
    assert await sandboxes.describe_recovery(record.id, 2, "A", at, 0) is None
    assert (await BranchRecord.objects.aget()).end >= at


async def test_recovery_marks_ignore_the_learners_own_fault(outcomes):
    record = await record_of("a")
    sandbox = await host.open(record.id)
    await host.execute(record.id, parse_command("fault power_off machine=worker-1"))
    host.worker.run_until(sandbox, sandbox.cluster.now + 20 * SECOND)
    at = await schedule([record], event=6)
    await until(lambda: outcomes and not sandbox.is_moving)
    nodes = sandbox.projection.tables["nodes"]
    marks = (await sandboxes.describe_recovery(record.id, 1, "A", at, 0)).marks

    assert at < nodes["worker-1"]["since"] < nodes["worker-2"]["since"], "the learner's was silent first"
    assert marks["silent"] == nodes["worker-2"]["since"] - at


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


async def test_each_sandbox_gets_its_fault_in_its_own_loop_iteration(outcomes, monkeypatch):
    records = [await record_of(owner) for owner in "abcde"]
    for record in records:
        await host.open(record.id)
    turns, prepared, given = [], [], []

    async def others() -> None:
        while True:
            turns.append(1)
            await asyncio.sleep(0)

    def spy_prepared_of(projection, cluster, lines):
        prepared.append(len(turns))
        return ()

    execute = host.worker.execute

    def spy_execute(*arguments):
        given.append(len(turns))
        return execute(*arguments)

    monkeypatch.setattr(scheduled_faults, "prepared_of", spy_prepared_of)
    monkeypatch.setattr(host.worker, "execute", spy_execute)
    task = asyncio.create_task(others())
    await schedule(records)
    await until(lambda: len(outcomes) == 5)
    task.cancel()

    assert len(set(prepared)) == len(set(given)) == 5


# From event to event


async def go_to_event(records, at: int, event: int) -> None:
    """Send the whole class to that event, and wait until every cluster has arrived."""
    await sandboxes.go_to_event([record.id for record in records], at=at, event=event, turning_points=())
    opened = [await host.open(record.id) for record in records]
    await until(
        lambda: not host.background_tasks and all(sandbox.playback.approach is None for sandbox in opened)
    )


def events_of(sandbox, at: int) -> list[str]:
    return [row["event"] for row in scheduled_faults.events_since(sandbox, sandbox.branch, at, ())]


async def test_class_steps_to_the_same_event_from_any_position(outcomes):
    records = [await record_of(owner) for owner in "abc"]
    at = await schedule(records)
    sandboxes_of = [await host.open(record.id) for record in records]
    await until(lambda: len(outcomes) == 3 and all(each.playback.is_paused for each in sandboxes_of))
    together, ahead, past = sandboxes_of
    assert [events_of(each, at) for each in sandboxes_of] == [["request_failed"]] * 3

    await go_to_event([records[1]], at, 3)  # one goes on alone, and one looks at the past
    was = ahead.cluster.now
    await host.travel(past.id, Go(at - 5 * SECOND))
    await go_to_event(records, at, 2)

    assert [events_of(each, at)[1:] for each in (together, past)] == [["node_unknown"]] * 2
    assert together.cluster.now == past.cluster.now and not past.is_past
    assert ahead.cluster.now == was and ahead.playback.is_paused
    await go_to_event(records, at, 3)
    assert {each.cluster.now for each in sandboxes_of} == {was}


async def test_branch_without_the_fault_is_stepped_only_if_the_clock_is_held(outcomes):
    record = await record_of("a")
    at = await schedule([record])
    sandbox = await host.open(record.id)
    await until(lambda: outcomes and sandbox.playback.is_paused)
    await host.travel(record.id, Go(at - SECOND))
    while sandbox.timeline.seek is not None:
        host.worker.tick(0.0)
    await host.execute(record.id, parse_command("fault power_off machine=worker-1"))
    was = sandbox.cluster.now

    await go_to_event([record], at, 2)
    assert sandbox.cluster.now == was
    sandbox.playback.hold(was, is_halted=False, speed=None)
    await go_to_event([record], at, 2)
    assert sandbox.cluster.now > was


async def test_held_clock_keeps_running_when_no_event_follows(outcomes, monkeypatch):
    monkeypatch.setattr(look_ahead, "LOOK_AHEAD_MAX", 20 * SECOND)
    record = await record_of("a")
    at = await schedule([record])
    sandbox = await host.open(record.id)
    await until(lambda: outcomes and sandbox.playback.is_paused)
    sandbox.playback.hold(sandbox.cluster.now, is_halted=False, speed=None)

    await go_to_event([record], at, 20)

    assert sandbox.playback.is_over and not sandbox.playback.stands


async def test_clusters_with_the_same_history_share_one_look_ahead(outcomes):
    records = [await record_of(owner) for owner in "abc"]
    await host.execute(records[2].id, parse_command("kubectl scale deployment web --replicas=1 -n shop"))
    at = await schedule(records)
    opened = [await host.open(record.id) for record in records]
    await until(lambda: len(outcomes) == 3 and all(each.playback.is_paused for each in opened))
    found = set()

    await sandboxes.go_to_event([record.id for record in records], at=at, event=3, turning_points=())
    while any(each.playback.approach is not None for each in opened) or host.background_tasks:
        stretches = [each.playback.approach and each.playback.approach.stretch for each in opened]
        if all(stretches):
            found.add(len(set(stretches)))
        await asyncio.sleep(0)

    assert min(found) == 2
