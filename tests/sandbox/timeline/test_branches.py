"""Seeking, forking and comparing branches, and the snapshots that make seeks fast."""

import gc
import pickle
import time
from uuid import UUID

import pytest

from k8sarch.cluster import Cluster, ClusterSpec, Tape, WorldSnapshot, parse_command, seconds
from k8sarch.cluster.kernel.rng import Rng
from k8sarch.sandbox.engine.core import worker as worker_module
from k8sarch.sandbox.engine.core.frames import describe_branches
from k8sarch.sandbox.engine.host import memory, travel_requests
from k8sarch.sandbox.projection.projection import SEGMENTS_SHOWN, Projection
from k8sarch.sandbox.protocol.requests import (
    Compare,
    DropBranch,
    Go,
    Live,
    RequestError,
    RunUntil,
    Step,
    ToBranch,
)
from k8sarch.sandbox.storage import checkpoints
from k8sarch.sandbox.timeline import branches
from k8sarch.sandbox.timeline.branches import Snapshots
from k8sarch.sandbox.timeline.checkpoint import take_checkpoint
from k8sarch.sandbox.timeline.playing import play_through
from tests.support.protocol import parse_content
from tests.support.workers import SMALL, TINY, WARM_UP, clone_warm_cluster, new_worker, replay

ID = UUID(int=7)
LARGE = ClusterSpec(control_planes=3, workers=4, zones=2, seed=7)
COMMANDS = (
    ("fault power_off machine=worker-2", 90),
    ("kubectl scale deployment web --replicas=6 -n shop", 40),
    ("fault isolate machine=cp-2", 30),
    ("heal isolate machine=cp-2", 30),
    ("heal power_off machine=worker-2", 60),
)


class Driver:
    """Drives a sandbox without the host or the database. It starts after `COMMANDS`."""

    def __init__(self, commands=COMMANDS, spec=SMALL) -> None:
        self.worker = new_worker()
        self.sandbox = self.worker.open(ID, Tape(spec), 0)
        self.sandbox.viewers = 1
        for line, wait in commands:
            self.act(line)
            self.run_for(wait)

    def copy(self) -> "Driver":
        """Return a driver of a new sandbox with the same history, without replaying it."""
        branch = self.sandbox.branch
        world = WorldSnapshot((self.sandbox.cluster, self.sandbox.projection))
        cluster, projection = world.restore()
        cluster.world.journal.recall(self.sandbox.cluster.world.journal.recent())
        copy = Driver.__new__(Driver)
        copy.worker = new_worker()
        copy.sandbox = copy.worker.open(ID, branch.tape, cluster.now, (cluster, projection, world))
        copy.sandbox.branch.snapshots = branch.snapshots.up_to(cluster)
        copy.sandbox.viewers = 1
        return copy

    @property
    def now(self) -> int:
        return self.sandbox.cluster.now

    def act(self, line: str) -> None:
        """Give a command as the host does: fork first if the sandbox is in the past."""
        if self.sandbox.is_past:
            self.sandbox.timeline.enter(travel_requests.make_fork(self.sandbox))
            self.sandbox.playback.leave_past()
        self.worker.execute(self.sandbox, parse_command(line))

    def run_for(self, wait: float) -> None:
        """Advance the clock by `wait` seconds, in slices."""
        self.sandbox.playback.is_paused = False
        ends = self.now + seconds(1) * wait
        while self.now < ends and not self.sandbox.stopped:
            self.sandbox.playback.target = min(self.now + seconds(5), ends)
            self.worker.run_slice(self.sandbox, float("inf"))
            self.sandbox.absorb()

    def move(self, request):
        """Carry out a time request and wait until it has finished."""
        travel_requests.carry_out(self.worker, self.sandbox, request)
        return self.finish_seek()

    def finish_seek(self):
        sandbox = self.sandbox
        while sandbox.timeline.seek is not None or sandbox.playback.search is not None:
            self.worker.tick(0.0)
        assert not self.sandbox.stopped, self.sandbox.stopped
        return self.sandbox


@pytest.fixture(scope="module")
def full_history():
    return Driver(spec=LARGE)


@pytest.fixture(scope="module")
def short_history():
    return Driver(COMMANDS[:2])


@pytest.fixture
def fresh(short_history):
    return short_history.copy()


@pytest.mark.slow
def test_seek_gives_the_same_cluster_as_a_full_replay(full_history):
    tape, end = full_history.sandbox.tape, full_history.sandbox.timeline.end
    rng = Rng(3, "instants")
    instants = [0, 1, WARM_UP - 1, WARM_UP, end - 1, *(at for at, _ in tape.lines)]
    instants += [rng.below(end) for _ in range(4)]
    reference, cluster, projection = {}, Cluster(tape.spec), Projection()
    for at in sorted(instants):
        play_through(cluster, projection, full_history.sandbox.branch, at)
        reference[at] = cluster.digest, pickle.dumps(projection.tables)
    play_through(cluster, projection, full_history.sandbox.branch, end)

    for at in instants:
        sandbox = full_history.move(Go(at))
        assert sandbox.is_past and sandbox.cluster.now == at
        assert sandbox.cluster.digest == reference[at][0]
        assert sandbox.projection.tables == pickle.loads(reference[at][1])
    sandbox = full_history.move(Live())
    assert not sandbox.is_past and sandbox.cluster.now == end and sandbox.cluster.digest == cluster.digest


def test_command_in_the_past_forks_and_keeps_the_old_branch(fresh):
    sandbox = fresh.sandbox
    end, digest = sandbox.timeline.end, sandbox.cluster.digest
    cut_at = sandbox.tape.lines[0][0]
    fresh.move(Go(cut_at + seconds(30)))
    sandbox.branch.snapshots.take(sandbox.cluster, sandbox.projection)  # which the fork must not use
    fresh.move(Go(cut_at + seconds(10)))
    fresh.act("heal power_off machine=worker-2")
    fresh.run_for(50)
    branch = sandbox.branch

    assert (branch.letter, branch.parent, branch.forked_at) == ("B", "A", cut_at + seconds(10))
    assert [line for _, line in sandbox.tape.lines] == [COMMANDS[0][0], "heal power_off machine=worker-2"]
    assert sandbox.projection.tables["nodes"]["worker-2"]["ready"] == "True"
    assert sandbox.cluster.digest == replay(sandbox.tape, fresh.now)[0].digest

    fork_end, fork_digest = fresh.now, sandbox.cluster.digest
    fresh.move(Go(cut_at + seconds(31)))
    assert sandbox.cluster.digest == replay(sandbox.tape, fresh.now)[0].digest
    fresh.move(Live())
    fresh.move(ToBranch("A"))
    assert sandbox.is_past and fresh.now == fork_end and sandbox.branch.letter == "A"
    fresh.move(Live())
    assert (fresh.now, sandbox.cluster.digest) == (end, digest)
    fresh.move(ToBranch("B"))
    assert (fresh.now, sandbox.cluster.digest, sandbox.is_past) == (fork_end, fork_digest, False)


def test_fifth_branch_is_refused_until_one_is_dropped(fresh):
    at = fresh.sandbox.tape.lines[0][0] + seconds(1)
    for letter in "BCD":
        fresh.move(ToBranch("A"))
        fresh.move(Go(at))
        fresh.act("fault isolate machine=cp-1")
        fresh.run_for(1)
        assert fresh.sandbox.branch.letter == letter
    fresh.move(ToBranch("A"))
    fresh.move(Go(at))

    with pytest.raises(RequestError, match="at most 4 branches.*Delete one"):
        fresh.act("fault isolate machine=cp-1")
    with pytest.raises(RequestError, match="Branch A is shown"):
        fresh.move(DropBranch("A"))
    fresh.move(DropBranch("C"))
    with pytest.raises(RequestError, match="There is no branch C"):
        fresh.move(ToBranch("C"))
    fresh.act("fault isolate machine=cp-1")
    assert fresh.sandbox.branch.letter == "E" and set(fresh.sandbox.timeline.branches) == set("ABDE")


def test_checkpoint_of_another_branch_is_not_loaded(fresh, settings, tmp_path):
    settings.DATA_DIR, settings.IS_SHARDED = tmp_path, False
    sandbox = fresh.sandbox
    end, tape = fresh.now, sandbox.tape
    checkpoints.write(ID, take_checkpoint(sandbox.cluster, sandbox.projection, tape).pack())
    fresh.move(Go(tape.lines[0][0] + seconds(10)))
    fresh.act("heal power_off machine=worker-2")

    assert checkpoints.load(ID, tape, end) is not None
    assert checkpoints.load(ID, tape, end - 1) is None, "it is of a later instant"
    assert checkpoints.load(ID, sandbox.tape, end) is None, "it is of another history"
    assert checkpoints.load(ID, tape.with_line(end, "heal power_off machine=worker-2"), end) is not None
    missing = Tape(SMALL, (*tape.lines, (end - 5, "heal power_off machine=worker-2")))
    assert checkpoints.load(ID, missing, end) is None, "a command before it is not in it"


def test_playback_in_the_past_becomes_live_at_the_end(fresh):
    sandbox = fresh.sandbox
    end, digest = sandbox.timeline.end, sandbox.cluster.digest
    fresh.move(Go(sandbox.tape.lines[0][0] - seconds(5)))
    fresh.run_for((end - fresh.now) / 1e6)

    assert not sandbox.is_past and fresh.now == end and sandbox.cluster.digest == digest
    fresh.run_for(20)
    assert fresh.now == end + seconds(20)
    assert sandbox.cluster.digest == replay(sandbox.tape, fresh.now)[0].digest


def test_digest_mismatch_stops_the_sandbox(fresh, caplog):
    sandbox = fresh.sandbox
    fresh.move(Go(sandbox.timeline.end - seconds(5)))
    sandbox.branch.digest = "0" * 32
    fresh.run_for(10)

    assert "bug in the simulation" in sandbox.stopped


def test_branches_message_covers_the_whole_history_while_in_the_past(fresh):
    sandbox = fresh.sandbox
    for _ in range(SEGMENTS_SHOWN):
        fresh.act("fault isolate machine=worker-1")
        fresh.act("heal isolate machine=worker-1")
        fresh.run_for(1)
    commands = [line for _, line in sandbox.tape.lines]
    shown = sandbox.projection.tables["bands"]["acts"]["segments"]
    cut_at = sandbox.tape.lines[0][0]
    fresh.move(Go(cut_at + seconds(1)))
    message = describe_branches(sandbox)
    branch = message["branches"][0]

    assert len(shown) == SEGMENTS_SHOWN < len(commands)
    assert len(branch["bands"]["acts"]["segments"]) == len(commands) + 1  # the opening of the shop is one
    assert (message["current"], branch["letter"], branch["end"]) == ("A", "A", sandbox.timeline.end)
    assert branch["first"] == "You cut the power of worker-2"


def test_step_moves_to_causes_and_events_in_both_directions(fresh):
    sandbox = fresh.sandbox
    fresh.move(Go(sandbox.tape.lines[0][0] - 1))
    fresh.move(Step("cause", back=False))
    assert sandbox.projection.tables["machines"]["worker-2"]["power"] is False
    assert fresh.now == sandbox.tape.lines[0][0] and sandbox.playback.is_paused

    fresh.move(Step("event", back=False))
    unknown = max(sandbox.projection.tables["events"].values(), key=lambda row: row["number"])
    assert unknown["text"] == "Node worker-2 is Ready=Unknown" and unknown["at"] == fresh.now
    later = fresh.now
    fresh.move(Step("event", back=False))
    assert fresh.now > later
    fresh.move(Step("event", back=True))
    assert fresh.now == later
    fresh.move(Step("cause", back=True))
    assert fresh.now < later


@pytest.mark.parametrize("what", ["leader", "not_ready", "pod", "quiet", "ready"])
def test_run_until_pauses_when_its_condition_holds(what):
    driver = Driver((), LARGE if what == "leader" else SMALL)
    components = driver.sandbox.projection.tables["components"]
    leader = next(row["machine"] for key, row in components.items() if row["leads"] and key.endswith("/etcd"))
    driver.act(f"fault power_off machine={leader if what == 'leader' else 'worker-2'}")
    if what == "ready":
        driver.move(RunUntil("not_ready"))
    begun = driver.now
    sandbox = driver.move(RunUntil(what))
    tables = sandbox.projection.tables

    assert driver.now > begun and sandbox.playback.is_paused
    match what:
        case "leader":
            assert {"leader"} & {row["kind"] for row in tables["events"].values() if row["at"] == driver.now}
        case "not_ready":
            assert tables["nodes"]["worker-2"]["ready"] == "Unknown"
        case "pod":
            assert max(row["created"] for row in tables["pods"].values()) == driver.now
        case "ready" | "quiet":
            assert tables["metrics"]["shop"]["ready"] == tables["metrics"]["shop"]["desired"]
            assert what == "ready" or max(row["at"] for row in tables["events"].values()) == driver.now


def test_run_until_stops_at_an_instant_or_a_timer():
    driver = Driver(COMMANDS[:1])
    driver.worker.tick(0.0)
    at = driver.now + seconds(7) + 3
    assert driver.move(RunUntil("instant", at=at)).cluster.now == at
    key, timer = next(
        (key, row)
        for key, row in driver.sandbox.output.timers.rows.items()
        if row.get("tied") and row["due"] > at
    )
    assert driver.move(RunUntil("timer", of=key)).cluster.now == timer["due"]
    for request, message in (
        (RunUntil("timer", of=key), "no longer running"),
        (RunUntil("timer", of="eviction/nobody"), "no longer running"),
        (RunUntil("instant", at=at), "has passed"),
        (RunUntil("instant"), "It can run until"),
        (RunUntil("rain"), "It can run until"),
    ):
        with pytest.raises(RequestError, match=message):
            driver.move(request)


def test_latest_seek_replaces_pending_seeks(fresh):
    sandbox = fresh.sandbox
    shown = sandbox.cluster
    for at in (seconds(100), seconds(40), seconds(60), seconds(50)):
        travel_requests.carry_out(fresh.worker, sandbox, Go(at))
        assert sandbox.cluster is shown
    fresh.finish_seek()
    assert fresh.now == seconds(50)

    travel_requests.carry_out(fresh.worker, sandbox, Go(seconds(35)))
    travel_requests.carry_out(fresh.worker, sandbox, Live())
    assert not sandbox.is_past


def test_causal_chain_reaches_the_command_in_the_past(fresh):
    sandbox = fresh.move(Go(fresh.sandbox.tape.lines[0][0] + seconds(60)))
    links = fresh.worker.explain_state(sandbox, "nodes/worker-2")["links"]

    assert links[-1]["message"] == "You cut the power of worker-2"
    assert all(link["at"] <= fresh.now for link in links)


def test_changes_dropped_from_the_journal_are_replayed(fresh):
    sandbox = fresh.sandbox
    journal = sandbox.cluster.world.journal
    kept = {change.number: change for change in journal.recent()}
    first, last = journal.count // 2, journal.count // 2 + 100
    journal.forget()

    again = [change for some in fresh.worker.replay(sandbox, first, last) for change in some]
    assert again == [kept[number] for number in range(first, last + 1)]


def test_snapshots_are_bounded_and_evenly_spaced(monkeypatch):
    most = 12
    monkeypatch.setattr(branches, "SNAPSHOT_SPACING", 500)
    monkeypatch.setattr(branches, "SNAPSHOTS_MAX", most)
    snapshots = Snapshots()
    cluster, projection = clone_warm_cluster(TINY)
    for _ in range(4 * most):
        while not snapshots.wants(cluster):
            cluster.run(cluster.now + seconds(1))
        snapshots.take(cluster, projection)
        assert len(snapshots.kept) <= most
    distances = [
        after.work - one.work for one, after in zip(snapshots.kept, snapshots.kept[1:], strict=False)
    ]

    assert snapshots.kept == sorted(snapshots.kept, key=lambda step: step.at)
    assert max(distances) <= 4 * sum(distances) / most


def test_fork_inherits_no_later_snapshot_even_with_equal_work():
    snapshots = Snapshots()
    cluster, _ = clone_warm_cluster(TINY)
    (earlier,) = WorldSnapshot([cluster]).restore()
    cluster.run(cluster.world.event_queue.next_instant(cluster.now) - 1)
    snapshots.take(cluster, Projection())

    assert branches.estimate_work(earlier) == branches.estimate_work(cluster)
    assert snapshots.up_to(earlier).kept == []


def test_snapshot_is_taken_in_its_own_slice(fresh, monkeypatch):
    monkeypatch.setattr(
        "k8sarch.sandbox.engine.core.worker.LONG_SLICE", float("inf")
    )  # the sandbox never rests
    sandbox = fresh.sandbox
    monkeypatch.setattr(branches, "SNAPSHOT_SPACING", 500)
    sandbox.branch.snapshots.spacing = 500

    def slices(cluster) -> list[tuple[bool, bool]]:
        """Return (took a snapshot, ran events) for each slice until the target is reached."""
        found = []
        while fresh.worker.has_work(sandbox):
            snapshots, work = len(sandbox.branch.snapshots.kept), branches.estimate_work(cluster)
            fresh.worker.run_slice(sandbox, time.perf_counter() + 0.001)
            assert len(found) < 20_000
            found.append(
                (len(sandbox.branch.snapshots.kept) > snapshots, branches.estimate_work(cluster) > work)
            )
        return found

    sandbox.playback.target = fresh.now + seconds(10)
    advanced = slices(sandbox.cluster)
    sandbox.branch.snapshots.kept = sandbox.branch.snapshots.kept[:1]
    travel_requests.carry_out(fresh.worker, sandbox, Go(seconds(60)))
    fresh.worker.run_slice(sandbox, float("inf"))  # restores the first snapshot
    travelled = slices(sandbox.timeline.seek.cluster)

    for found in (advanced, travelled):
        assert (True, False) in found and (False, True) in found
        assert (True, True) not in found


def test_seek_restores_no_snapshot_before_its_first_slice(fresh):
    for at in range(40, 60):
        travel_requests.carry_out(fresh.worker, fresh.sandbox, Go(seconds(at)))
        assert fresh.sandbox.timeline.seek.cluster is None

    assert fresh.finish_seek().cluster.now == seconds(59)


def test_large_snapshots_are_further_apart(fresh, monkeypatch):
    monkeypatch.setattr(branches, "SNAPSHOT_SPACING", 500)
    snapshots, cluster, projection = fresh.sandbox.branch.snapshots, fresh.sandbox.cluster, Projection()

    def work_to_the_next() -> int:
        before = branches.estimate_work(cluster)
        while not snapshots.wants(cluster):
            cluster.run(cluster.now + seconds(1), events_max=10)
        return branches.estimate_work(cluster) - before

    snapshots.take(cluster, projection)
    usual = work_to_the_next()
    monkeypatch.setattr(branches, "SNAPSHOT_USUAL_BYTES", 10_000)
    snapshots.take(cluster, projection)

    assert work_to_the_next() > 5 * usual


@pytest.mark.slow
def test_packed_snapshot_restores_the_same_cluster(fresh):
    snapshots = fresh.sandbox.branch.snapshots
    for _ in range(4):
        fresh.run_for(20)
        snapshots.take(fresh.sandbox.cluster, fresh.sandbox.projection)
    newest, packed = snapshots.kept[-1], []
    while (step := fresh.worker.find_snapshot_to_pack()) is not None:
        step.world = step.world.packed()
        packed.append(step)

    assert len(packed) >= 3 and not {snapshots.kept[0], newest} & set(packed)
    reference = None
    for at in sorted(at for step in packed for at in (step.at, step.at + seconds(7))):
        arrived, reference = fresh.move(Go(at)), replay(fresh.sandbox.tape, at, reference)
        cluster, projection = reference
        assert (arrived.cluster.digest, arrived.projection.tables) == (cluster.digest, projection.tables)


def test_snapshot_creates_no_cyclic_garbage(fresh):
    gc.collect()
    gc.disable()
    try:
        WorldSnapshot((fresh.sandbox.cluster, fresh.sandbox.projection))
        assert gc.collect() == 0
    finally:
        gc.enable()


def test_total_snapshot_size_is_bounded(fresh, monkeypatch):
    other = fresh.worker.open(UUID(int=8), Tape(SMALL), 0)
    for _ in range(4):
        fresh.worker.run_until(other, other.now + seconds(5))
        other.branch.snapshots.take(other.cluster, other.projection)
        fresh.run_for(5)
        fresh.sandbox.branch.snapshots.take(fresh.sandbox.cluster, fresh.sandbox.projection)
    watched, unwatched = fresh.sandbox.branch.snapshots, other.branch.snapshots
    monkeypatch.setattr(worker_module, "SNAPSHOTS_BYTES_MAX", watched.size())
    before = len(watched.kept)
    fresh.worker.bound_snapshots()
    assert len(unwatched.kept) == 1

    monkeypatch.setattr(worker_module, "SNAPSHOTS_BYTES_MAX", 1)
    fresh.worker.bound_snapshots()
    assert len(watched.kept) < before
    assert fresh.move(Go(seconds(100))).cluster.digest == replay(fresh.sandbox.tape, seconds(100))[0].digest


@pytest.mark.parametrize("viewers", [0, 1])
def test_clock_runs_without_room_for_a_snapshot(fresh, monkeypatch, viewers):
    sandbox = fresh.sandbox
    sandbox.viewers, sandbox.playback.target = viewers, fresh.now + seconds(10)
    monkeypatch.setattr(branches, "SNAPSHOT_SPACING", 500)
    monkeypatch.setattr(worker_module, "SNAPSHOTS_BYTES_MAX", 1)
    for _ in range(1_000):
        fresh.worker.run_slice(sandbox, float("inf"))

    assert not fresh.worker.has_work(sandbox)


def test_large_sandbox_replays_the_end_of_another_branch(fresh, monkeypatch):
    sandbox, first = fresh.sandbox, fresh.sandbox.branch
    fresh.move(Go(fresh.now - seconds(5)))
    fresh.act("fault isolate machine=worker-1")
    end, digest = first.end, first.digest
    monkeypatch.setattr(memory, "SANDBOX_MEMORY_KEPT", 0)

    memory.check(sandbox)

    assert first.head is None
    fresh.move(ToBranch(first.letter))
    fresh.move(Go(end))
    assert sandbox.cluster.digest == digest


def test_compared_branch_follows_the_current_instant(fresh):
    sandbox = fresh.sandbox
    cut_at = sandbox.tape.lines[0][0]
    end = fresh.now
    fresh.move(Go(cut_at + seconds(5)))
    fresh.act("heal power_off machine=worker-2")
    fresh.move(Compare("A"))
    with pytest.raises(RequestError, match="Branch B is already shown"):
        fresh.move(Compare("B"))
    tables = {}
    for at in (cut_at + seconds(70), cut_at + seconds(40), end + seconds(30)):
        if at < sandbox.timeline.end:
            fresh.move(Go(at))
        else:
            fresh.move(Live())
            fresh.move(RunUntil("instant", at=at))
        while sandbox.timeline.comparison.cluster.now != fresh.now:
            fresh.worker.tick(0.0)
        cluster, projection = replay(sandbox.timeline.branches["A"].tape, at)
        assert sandbox.timeline.comparison.cluster.digest == cluster.digest
        assert sandbox.timeline.comparison.projection.tables == projection.tables
        tables = sandbox.timeline.comparison.projection.tables
    assert tables["machines"]["worker-2"]["power"] is False
    assert sandbox.projection.tables["machines"]["worker-2"]["power"] is True
    fresh.move(Compare(None))
    assert sandbox.timeline.comparison is None and sandbox.timeline.branches["A"].end == end + seconds(30)


def test_compared_branch_is_sent_whole_and_then_as_patches(fresh):
    sandbox = fresh.sandbox
    fresh.move(Go(sandbox.tape.lines[0][0] + seconds(5)))
    fresh.act("heal power_off machine=worker-2")
    fresh.move(Compare("A"))
    sandbox.playback.is_paused = False
    tables, frames = None, []
    for _ in range(60):
        frame = fresh.worker.tick(0.05).get(ID)
        for notice in sandbox.output.notices:
            if notice["kind"] == "beside":
                tables = pickle.loads(pickle.dumps(notice["tables"]))
        sandbox.output.notices.clear()
        if frame and "beside" in frame:
            frames.append(frame)
            for table, key, fields in frame["beside"]["rows"]:
                if fields is None:
                    del tables[table][key]
                else:
                    tables[table].setdefault(key, {}).update(fields)
    sandbox.projection.take_patch()

    assert frames and all(frame["beside"]["at"] == frame["at"] for frame in frames)
    assert tables == sandbox.timeline.comparison.projection.tables


@pytest.mark.parametrize(
    "content",
    [
        {"do": "go"},
        {"do": "go", "at": -1},
        {"do": "go", "at": 1e300},
        {"do": "go", "at": 2**53},
        {"do": "go", "at": 1.5},
        {"do": "go", "at": True},
        {"do": "go", "at": "41"},
        {"do": "go", "at": None},
        {"do": "go", "at": [1]},
        {"do": "step", "what": "cause"},
        {"do": "step", "what": "hop", "back": True},
        {"do": "step", "what": [], "back": True},
        {"do": "run_until"},
        {"do": "run_until", "what": []},
        {"do": "run_until", "what": "instant", "at": -5},
        {"do": "run_until", "what": "timer", "of": "x" * 301},
        {"do": "branch"},
        {"do": "branch", "branch": "e"},
        {"do": "branch", "branch": "a"},
        {"do": "branch", "branch": "AB"},
        {"do": "branch", "branch": ""},
        {"do": "branch", "branch": 1},
        {"do": "drop_branch", "branch": "\u0000"},
        {"do": "compare", "with": 7},
        {"do": "compare", "with": "AB"},
        {"do": "pace", "speed": 2},
        {"do": "pace", "speed": -1},
        {"do": "pace", "speed": True},
        {"do": "pace", "speed": "1"},
        {"do": "pace", "speed": 1e300},
    ],
)
def test_invalid_time_requests_are_refused(content):
    with pytest.raises(RequestError) as error:
        parse_content(content)

    assert str(error.value).endswith(".")


def test_live_during_a_branch_switch_goes_to_that_branchs_end(fresh):
    fresh.move(Go(fresh.now - seconds(40)))
    fresh.act("fault power_off machine=worker-1")
    fresh.run_for(5)
    end = fresh.sandbox.timeline.branches["A"].end
    assert fresh.sandbox.timeline.end < end
    fresh.sandbox.timeline.branches["A"].head = None  # as after a restart: branch A has to be played

    travel_requests.carry_out(fresh.worker, fresh.sandbox, ToBranch("A"))
    assert fresh.sandbox.timeline.seek is not None
    fresh.move(Live())

    assert (fresh.sandbox.branch.letter, fresh.now) == ("A", end)
