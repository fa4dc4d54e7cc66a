"""The host: durability of commands, rights, isolation of errors, saving, checkpoints and failover."""

import asyncio
import threading
from uuid import uuid4

import pytest
from asgiref.sync import sync_to_async

from k8sarch.cluster import PackedSnapshot, Tape, WorldSnapshot, parse_command, parse_spec
from k8sarch.sandbox.engine.actions import questions
from k8sarch.sandbox.engine.core import worker
from k8sarch.sandbox.engine.host import saving, slicer
from k8sarch.sandbox.engine.host.host import host
from k8sarch.sandbox.engine.host.saving import take_position
from k8sarch.sandbox.limits import COMMANDS_BURST
from k8sarch.sandbox.models import SandboxRecord, TapeLine
from k8sarch.sandbox.policy import get_policy
from k8sarch.sandbox.protocol.requests import Go, RequestError
from k8sarch.sandbox.storage import checkpoints, store
from k8sarch.sandbox.web.consumers import GONE
from k8sarch.site.admission import SERVER
from tests.support.clients import MEMBER
from tests.support.refusals import allow_rows, refuse_rows
from tests.support.sandboxes import Viewer, cookie_of, everybody, sandbox_of
from tests.support.timeouts import TIMEOUT
from tests.support.workers import SMALL

pytestmark = [pytest.mark.django_db(transaction=True), pytest.mark.asyncio]


async def test_command_is_saved_and_shown_in_the_projection():
    record = await sandbox_of("a")
    async with Viewer(f"/ws/sandboxes/{record.id}/", await cookie_of("a")) as viewer:
        await viewer.send({"do": "hello"})
        projection = await viewer.receive("projection")
        await viewer.send({"do": "inject", "fault": "power_off", "machine": "worker-2"})
        while True:
            frame = await viewer.receive("frame")
            if ["machines", "worker-2"] in [row[:2] for row in frame["rows"]]:
                break
        lines = await sync_to_async(list)(TapeLine.objects.values_list("line", flat=True))

    assert projection["rights"] == "drive" and projection["tables"]["machines"]["worker-2"]["power"]
    assert lines == ["fault power_off machine=worker-2"]
    assert next(row[2]["power"] for row in frame["rows"] if row[:2] == ["machines", "worker-2"]) is False


async def test_command_that_cannot_be_saved_is_not_run():
    record = await sandbox_of("a")
    async with Viewer(f"/ws/sandboxes/{record.id}/", await cookie_of("a")) as viewer:
        await viewer.send({"do": "hello"})
        await viewer.receive("projection")
        await sync_to_async(refuse_rows)("sandbox_tapeline")
        try:
            await viewer.send({"do": "inject", "fault": "power_off", "machine": "worker-2"})
            error = await viewer.receive("error")
        finally:
            await sync_to_async(allow_rows)("sandbox_tapeline")
        sandbox = host.worker.sandboxes[record.id]

    assert error["message"] == "Your change could not be saved, so nothing was changed. Try again."
    assert sandbox.projection.tables["machines"]["worker-2"]["power"] and not sandbox.tape.lines


async def test_clock_runs_when_viewer_joins_during_final_save():
    record = await sandbox_of("a")
    cookie, path = await cookie_of("a"), f"/ws/sandboxes/{record.id}/"
    async with Viewer(path, cookie) as first, Viewer(path, cookie) as second:
        await first.send({"do": "hello"})
        await first.receive("projection")
        written = threading.Event()
        writing = asyncio.create_task(sync_to_async(written.wait)())  # blocks the database thread
        while host.saver.task is None or host.saver.task.done():
            await first.receive("frame")
        for viewer in list(host.connections.get_viewers(record.id)):
            host.leave(record.id, viewer)
        while host.saver.task is not None:  # the host's loop ends, and waits for the pending save
            await asyncio.sleep(0)
        await second.send({"do": "hello"})
        at = (await second.receive("projection"))["at"]
        written.set()
        await writing

        while (await second.receive("frame"))["at"] <= at:
            pass


async def test_unauthorized_socket_gets_an_error_and_is_closed():
    record = await sandbox_of("a")
    for path in (f"/ws/sandboxes/{record.id}/", f"/ws/sandboxes/{uuid4()}/"):
        async with Viewer(path, await cookie_of("b")) as viewer:
            error = await viewer.receive("error")
            closed = await viewer.socket.receive_output(timeout=TIMEOUT)

        assert "do not have access" in error["message"]
        assert (closed["type"], closed["code"]) == ("websocket.close", GONE)


async def test_watcher_can_ask_why_but_cannot_drive(monkeypatch):
    monkeypatch.setattr(get_policy(), "may_watch", everybody)
    record = await sandbox_of("a")
    async with Viewer(f"/ws/sandboxes/{record.id}/", await cookie_of("b")) as viewer:
        await viewer.send({"do": "hello"})
        projection = await viewer.receive("projection")
        refusals = []
        for content in (
            {"do": "inject", "fault": "power_off", "machine": "worker-2"},
            {"do": "pace", "speed": 60},
            {"do": "start_over"},
            {"do": "add_worker", "zone": "a"},
            {"do": "kubectl", "line": "get pods"},
            {"do": "step", "what": "event", "back": False},
            {"do": "go", "at": 31_000_000},
            {"do": "step", "what": "cause", "back": True},
            {"do": "run_until", "what": "leader"},
            {"do": "live"},
            {"do": "branch", "branch": "A"},
            {"do": "drop_branch", "branch": "A"},
            {"do": "compare", "with": "A"},
        ):
            await viewer.send(content)
            refusals.append((await viewer.receive("error"))["message"])
        await viewer.send({"do": "why", "of": "nodes/worker-2"})
        because = await viewer.receive("because")

    assert projection["rights"] == "watch" and because["links"]
    assert all("watching" in message for message in refusals)
    assert not await sync_to_async(TapeLine.objects.exists)()


async def test_invalid_messages_get_errors_and_keep_the_socket_open():
    record = await sandbox_of("a")
    async with Viewer(f"/ws/sandboxes/{record.id}/", await cookie_of("a")) as viewer:
        await viewer.send({"do": "hello"})
        await viewer.receive("projection")
        for invalid in (
            "{",
            "[]",
            "x" * 70_000,
            '{"do": "inject"}',
            '{"do": "inject", "fault": "power_off", "machine": "worker-9"}',
            '{"do": "dance"}',
            '{"do": "send_visitors", "service": "shop/nothing"}',
            '{"do": "remove_worker", "machine": "cp-1"}',
            '{"do": "add_worker", "zone": "z"}',
        ):
            await viewer.send(invalid)
            assert (await viewer.receive("error"))["message"].rstrip().endswith(".")
        await viewer.socket.send_to(bytes_data=b"\x00\xff")
        assert (await viewer.receive("error"))["message"]
        await viewer.send({"do": "why", "of": "nodes/worker-2"})
        assert (await viewer.receive("because"))["links"]


async def test_messages_are_rate_limited():
    record = await sandbox_of("a")
    async with Viewer(f"/ws/sandboxes/{record.id}/", await cookie_of("a")) as viewer:
        for _ in range(COMMANDS_BURST + 20):
            await viewer.send({"do": "why", "of": "nodes/worker-1"})
        while "messages a second" not in (await viewer.receive("error"))["message"]:
            pass


async def test_workers_are_added_and_removed():
    record = await sandbox_of("a")
    async with Viewer(f"/ws/sandboxes/{record.id}/", await cookie_of("a")) as viewer:
        await viewer.send({"do": "hello"})
        await viewer.receive("projection")
        await viewer.send({"do": "add_worker", "zone": "a"})
        await viewer.send({"do": "remove_worker", "machine": "worker-1"})
        await viewer.send({"do": "add_worker", "zone": "a"})
        while len(await sync_to_async(list)(TapeLine.objects.all())) < 3:
            await viewer.receive("frame")
        machines = host.worker.sandboxes[record.id].projection.tables["machines"]

    assert [name for name in machines if name.startswith("worker-")] == ["worker-2", "worker-3", "worker-4"]


@pytest.mark.parametrize("kind", [SandboxRecord.OWN, SandboxRecord.LESSON, SandboxRecord.EXERCISE])
async def test_visitors_can_be_redirected_only_where_nothing_is_graded(kind):
    record = await sync_to_async(store.create)(owner="a", kind=kind, lesson="0/x", name="x", spec=SMALL)
    async with Viewer(f"/ws/sandboxes/{record.id}/", await cookie_of("a")) as viewer:
        await viewer.send({"do": "hello"})
        assert "objects" not in (await viewer.receive("projection"))["spec"]
        await viewer.send({"do": "send_visitors", "service": "shop/api"})
        await viewer.send({"do": "dance"})  # its error follows the answer to the command
        is_refused = "only in your own sandbox" in (await viewer.receive("error"))["message"]

    assert is_refused == (kind != SandboxRecord.OWN)
    assert await TapeLine.objects.filter(line="visitors shop/api").aexists() != is_refused


async def test_viewers_share_frames_and_resume_with_the_missed_count():
    record = await sandbox_of("a")
    cookie = await cookie_of("a")
    async with (
        Viewer(f"/ws/sandboxes/{record.id}/", cookie) as first,
        Viewer(f"/ws/sandboxes/{record.id}/", cookie) as second,
    ):
        await first.send({"do": "hello"})
        before = await first.receive("projection")
        await second.send({"do": "hello", "since": before["number"]})
        await second.receive("projection")
        await first.send({"do": "inject", "fault": "power_off", "machine": "worker-1"})
        frames = await asyncio.gather(first.receive("frame"), second.receive("frame"))
        await second.send({"do": "hello", "since": before["number"]})
        back = await second.receive("projection")

    assert frames[0]["number"] == frames[1]["number"]
    assert back["resumed"]["changes"] == back["number"] - before["number"] > 0


async def test_watcher_follows_the_drivers_seeks_and_forks(monkeypatch):
    monkeypatch.setattr(get_policy(), "may_watch", everybody)
    record = await sandbox_of("a")
    async with (
        Viewer(f"/ws/sandboxes/{record.id}/", await cookie_of("a")) as driver,
        Viewer(f"/ws/sandboxes/{record.id}/", await cookie_of("b")) as watcher,
    ):
        for viewer in (driver, watcher):
            await viewer.send({"do": "hello"})
            await viewer.receive("projection")
            await viewer.receive("branches")
        await driver.send({"do": "pace", "speed": 300})
        await driver.send({"do": "run_until", "what": "instant", "at": 50_000_000})
        while (await driver.receive("frame"))["at"] < 50_000_000:
            pass
        for at in (31_000_000, 49_000_000, 40_000_000):
            await driver.send({"do": "go", "at": at})
        seen = [await jumped_to(viewer, 40_000_000) for viewer in (driver, watcher)]
        await driver.send({"do": "inject", "fault": "power_off", "machine": "worker-1"})
        branches = [await forked(viewer) for viewer in (driver, watcher)]
        rows = await sync_to_async(list)(TapeLine.objects.values_list("branch__letter", "at", "line"))

    assert all(projection["past"] and projection["end"] >= 50_000_000 for projection in seen)
    assert seen[0]["digest"] == seen[1]["digest"]
    assert [[branch["letter"] for branch in each["branches"]] for each in branches] == [["A", "B"]] * 2
    assert rows == [("B", 40_000_000, "fault power_off machine=worker-1")]


async def jumped_to(viewer: Viewer, at: int) -> dict:
    """Wait for the projection at that instant."""
    while (projection := await viewer.receive("projection"))["at"] != at:
        pass
    return projection


async def forked(viewer: Viewer) -> dict:
    """Wait for the `branches` message in which B is current."""
    while (branches := await viewer.receive("branches"))["current"] != "B":
        pass
    return branches


async def test_sandbox_without_viewers_makes_room_for_others(monkeypatch):
    monkeypatch.setattr("k8sarch.sandbox.engine.host.lifecycle.SANDBOXES_ALIVE_MAX", 1)
    first, second = await sandbox_of("a"), await sandbox_of("b")
    await host.open(first.id)  # as a page that prints it does: nobody joins, and nobody leaves

    assert host.admission.has_place_for(second.id, MEMBER)
    await host.open(second.id)

    assert second.id in host.worker.sandboxes


async def test_socket_without_hello_leaks_no_state():
    async with Viewer("/ws/home/"):
        pass

    assert not host.lifecycle.unwatched_since and not host.lifecycle._locks


async def test_opening_sandboxes_run_one_slice_per_loop_iteration(monkeypatch):
    """Otherwise a hundred slices would follow each other, and nothing else would run for half a second."""
    monkeypatch.setattr(slicer, "SLICE", 0)
    passes, computed_in = 0, []

    def opening():
        for _ in range(5):
            computed_in.append(passes)
            yield

    async def other_work():
        nonlocal passes
        while True:
            passes += 1
            await asyncio.sleep(0)

    other = asyncio.create_task(other_work())
    await asyncio.gather(*(host.slicer.run(opening(), SERVER) for _ in range(20)))
    other.cancel()

    assert len(set(computed_in)) == len(computed_in) == 100


async def test_command_queued_behind_start_over_runs_in_the_new_attempt():
    record = await sandbox_of("a")
    await host.open(record.id)

    await asyncio.gather(
        host.start_over(record.id), host.execute(record.id, parse_command("machine remove worker-1"))
    )
    sandbox = host.worker.sandboxes[record.id]
    lines = [
        (line.branch.attempt, line.index)
        async for line in TapeLine.objects.filter(branch__sandbox=record.id).select_related("branch")
    ]

    assert [line for _, line in sandbox.tape.lines] == ["machine remove worker-1"]
    assert lines == [(2, 0)] and sandbox.attempt == 2


async def test_starting_over_needs_no_full_garbage_collection(monkeypatch):
    """A full collection would stop all clusters for seconds."""
    monkeypatch.setattr("k8sarch.sandbox.engine.host.host.START_OVER_PERIOD", 0.0)
    monkeypatch.setattr("k8sarch.sandbox.engine.host.lifecycle.DISPOSED_AFTER", 0.0)
    record = await sandbox_of("a")
    before = await host.open(record.id)
    await host.start_over(record.id)
    for _ in range(5):  # turns of the event loop
        await asyncio.sleep(0)

    assert not before.cluster.world.machines


async def test_stale_position_is_not_saved_into_the_next_attempt():
    record = await sandbox_of("a")
    sandbox = await host.open(record.id)
    host.worker.run_until(sandbox, sandbox.cluster.now + 5_000_000)
    late = {record.id: take_position(sandbox)}  # collected by the saver, but not yet written
    await host.start_over(record.id)

    await sync_to_async(store.save_positions)(late)
    await record.arefresh_from_db()

    assert (record.attempt, record.position) == (2, 0)


async def test_fork_above_the_limit_per_attempt_is_refused(monkeypatch):
    monkeypatch.setattr(store, "BRANCHES_PER_ATTEMPT", 2)
    record = await sandbox_of("a")
    sandbox = await host.open(record.id)
    for line in ("machine remove worker-1", "machine remove worker-2"):
        host.worker.run_until(sandbox, sandbox.cluster.now + 2_000_000)
        await host.travel(record.id, Go(sandbox.cluster.now - 1_000_000))
        while sandbox.timeline.seek is not None:
            host.worker.tick(0.05)
        if sandbox.branch.letter == "A":
            await host.execute(record.id, parse_command(line))
    with pytest.raises(RequestError, match="2 branches, the maximum"):
        await host.execute(record.id, parse_command("machine remove worker-2"))

    assert sandbox.branch.letter == "B" and list(sandbox.timeline.branches) == ["A", "B"]


@pytest.mark.parametrize(
    ("error", "logged"),
    [(ValueError("a bug"), "restarting it"), (OSError("the disk is full"), "cannot save the clocks")],
)
async def test_clock_runs_after_saving_fails(monkeypatch, caplog, error, logged):
    monkeypatch.setattr("k8sarch.sandbox.engine.host.host.RESTART_DELAY", 0)
    monkeypatch.setattr("k8sarch.sandbox.engine.host.host.CLOCK_PERIOD", 0.1)
    record = await sandbox_of("a")
    async with Viewer(f"/ws/sandboxes/{record.id}/", await cookie_of("a")) as viewer:
        await viewer.send({"do": "hello"})
        await viewer.receive("projection")
        await viewer.send({"do": "attend", "level": "closer"})  # which gets frames without delay
        once = iter([error])

        def refused(_places, **_options) -> None:
            for error in once:
                raise error

        monkeypatch.setattr(store, "save_positions", refused)
        while not caplog.records:
            await viewer.receive("frame")
        failed_at = host.worker.sandboxes[record.id].now
        while (await viewer.receive("frame"))["at"] <= failed_at + 200_000:
            pass

    assert logged in caplog.text


async def test_replay_for_why_yields_to_other_tasks_and_is_rate_limited(monkeypatch):
    monkeypatch.setattr(worker, "HISTORY_REPLAY_PERIOD", float("inf"))  # between two such plays
    record = await sandbox_of("a", SMALL)
    sandbox = await host.open(record.id)
    await host.execute(record.id, parse_command("fault power_off machine=worker-2"))
    host.worker.run_until(sandbox, sandbox.cluster.now + 60_000_000)
    kept = sandbox.cluster.world.journal.kept
    answer = host.worker.explain_state(sandbox, "nodes/worker-2")
    for number in [number for number in kept if number < answer["links"][0]["number"]]:  # as after hours
        del kept[number]
    turns = []

    async def others() -> None:
        while True:
            turns.append(1)
            await asyncio.sleep(0)

    task = asyncio.create_task(others())
    first = await questions.answer_because(host, record.id, "nodes/worker-2")
    task.cancel()
    second = await questions.answer_because(host, record.id, "nodes/worker-2")

    assert first["links"] == answer["links"] and first["links"][-1]["glyph"] == "you" and len(turns) > 1
    assert second["links"][-1]["glyph"] != "you"  # a moment later: not again


async def test_saver_packs_old_snapshots():
    record = await sandbox_of("a")
    sandbox = await host.open(record.id)
    for _ in range(4):
        host.worker.run_until(sandbox, sandbox.cluster.now + 1_000_000)
        sandbox.branch.snapshots.take(sandbox.cluster, sandbox.projection)
    first, *between, newest = sandbox.branch.snapshots.kept

    while host.worker.find_snapshot_to_pack() is not None:
        await host.saver.save(host.lifecycle.unload_idle)  # as it is done each second

    assert all(isinstance(step.world, PackedSnapshot) for step in between)
    assert isinstance(first.world, WorldSnapshot) and isinstance(newest.world, WorldSnapshot)


async def test_longest_replay_gets_its_checkpoint_first(monkeypatch):
    monkeypatch.setattr(saving, "CHECKPOINT_PERIOD", 0)
    monkeypatch.setattr(saving, "CHECKPOINT_WORK", 1)
    sandboxes = [await host.open((await sandbox_of(owner)).id) for owner in "abc"]
    first, second, third = sorted(sandboxes, key=lambda each: each.id)
    for sandbox, seconds in ((first, 10), (second, 30), (third, 20)):
        host.worker.run_until(sandbox, sandbox.cluster.now + seconds * 1_000_000)
        sandbox.rests_until = 0.0

    assert [each for each in host.saver.due_checkpoints() if each in sandboxes] == [second, third, first]


async def test_checkpoint_is_written_only_when_it_saves_enough_work(monkeypatch):
    record = await sandbox_of("a")
    sandbox = await host.open(record.id)
    monkeypatch.setattr(saving, "CHECKPOINT_PERIOD", 0)
    monkeypatch.setattr(saving, "CHECKPOINT_WORK", 1_000)

    async def is_written_after(seconds: int) -> bool:
        await sync_to_async(checkpoints.remove)([record.id])
        host.worker.run_until(sandbox, sandbox.cluster.now + seconds * 1_000_000)
        sandbox.rests_until = 0.0  # on a slow machine, the last slice was a long one
        await host.saver.save_checkpoints()
        return bool(await sync_to_async(checkpoints.get_backend().read)(record.id))

    assert not await is_written_after(seconds=1)
    assert await is_written_after(seconds=30)
    assert not await is_written_after(seconds=1)

    host.worker.seek(sandbox, sandbox.cluster.now - 20_000_000)
    while sandbox.timeline.seek is not None:
        host.worker.run_slice(sandbox, float("inf"))
    assert await is_written_after(seconds=1)  # the last one is later than this


async def test_checkpoint_restores_the_sandbox_and_serves_as_a_snapshot():
    record = await sandbox_of("a")
    sandbox = await host.open(record.id)
    await host.execute(record.id, parse_command("fault power_off machine=worker-2"))
    sandbox.cluster.run(sandbox.cluster.now + 60_000_000)  # no frame has folded these changes
    used = (await SandboxRecord.objects.aget(id=record.id)).used_at

    await host.saver.write_checkpoint(sandbox)
    host.worker.close(record.id)
    again = await host.open(record.id)

    assert isinstance(sandbox.branch.snapshots.kept[-1].world, PackedSnapshot)
    assert again.branch.snapshots.kept[-1].at == again.cluster.now == sandbox.cluster.now
    assert again.projection.tables["nodes"]["worker-2"]["ready"] == "Unknown"
    assert saving.work_since(host.saver.checkpoints[record.id], again) < saving.CHECKPOINT_WORK
    assert (await SandboxRecord.objects.aget(id=record.id)).used_at == used  # a console follows that column


@pytest.mark.parametrize(("seconds", "has_checkpoint"), [(10, False), (120, True)])
async def test_handover_skips_the_checkpoint_if_replaying_is_faster(seconds, has_checkpoint):
    sandbox = await host.open((await sandbox_of("a")).id)
    host.worker.run_until(sandbox, sandbox.cluster.now + seconds * 1_000_000)
    left = sandbox.cluster.now, sandbox.cluster.digest

    await host.lifecycle.hand_over(sandbox.id)
    again = await host.open(sandbox.id)

    assert bool(await sync_to_async(checkpoints.get_backend().read)(sandbox.id)) == has_checkpoint
    assert (again.cluster.now, again.cluster.digest) == left


async def test_stopped_sandbox_gets_no_checkpoint():
    sandbox = await host.open((await sandbox_of("a")).id)
    sandbox.stopped = "in the middle of an event"

    await host.saver.write_checkpoint(sandbox)

    assert not await sync_to_async(checkpoints.get_backend().read)(sandbox.id)


async def test_position_of_a_sandbox_that_was_left_is_saved_once_more():
    for record in [await sandbox_of(owner) for owner in "ab"]:
        host.worker.open(record.id, Tape(parse_spec(record.spec)), 0).viewers = 1
    left = next(iter(host.worker.sandboxes.values()))
    saved = []

    for _ in range(3):
        await SandboxRecord.objects.aupdate(position=0)
        await host.saver.save(host.lifecycle.unload_idle)
        saved.append(await SandboxRecord.objects.filter(position__gt=0).acount())
        left.viewers = 0

    assert saved == [2, 2, 1]


async def test_pause_at_a_turning_point_survives_reopening():
    record = await sandbox_of("a")
    async with Viewer(f"/ws/sandboxes/{record.id}/", await cookie_of("a")) as viewer:
        await viewer.send({"do": "hello"})
        await viewer.receive("projection")
        await viewer.send({"do": "inject", "fault": "power_off", "machine": "worker-2", "approach": 2})
        while not (await viewer.receive("frame")).get("paused"):
            pass
        at = host.worker.sandboxes[record.id].cluster.now
        await host.saver.save_clocks()
    host.worker.close(record.id)

    sandbox = await host.open(record.id)
    assert sandbox.playback.is_paused and sandbox.cluster.now == at
