"""The worker: fair time slices, frames, causal chains, checkpoints and deterministic restarts."""

import pickle
import time
from dataclasses import replace
from itertools import zip_longest
from uuid import UUID

import pytest

from k8sarch.cluster import ClusterSpec, Tape, parse_command, parse_spec, seconds
from k8sarch.sandbox.engine.core import worker as worker_module
from k8sarch.sandbox.engine.core.cpu_shares import LONG_SLICE
from k8sarch.sandbox.engine.core.frames import build_projection, list_faults, take_frame
from k8sarch.sandbox.engine.core.sandbox import Sandbox
from k8sarch.sandbox.engine.core.worker import Worker
from k8sarch.sandbox.limits import QUESTIONS_CPU_BURST, create_questions_budget
from k8sarch.sandbox.projection import why
from k8sarch.sandbox.projection.conditions import CONDITIONS
from k8sarch.sandbox.storage import checkpoints
from k8sarch.sandbox.timeline.checkpoint import select_changes, take_checkpoint
from tests.support.faults import compute_for
from tests.support.workers import ID, SPEC, TINY, WARM_UP, act, new_worker, opened


@pytest.fixture(scope="module")
def lost_worker():
    """A sandbox that has recovered after worker-2 lost its power."""
    worker, sandbox = opened()
    act(worker, sandbox, "fault power_off machine=worker-2")
    worker.run_until(sandbox, sandbox.cluster.now + seconds(420))
    return worker, sandbox


def test_new_sandbox_opens_with_the_shop_running():
    _, sandbox = opened()

    assert sandbox.cluster.now == WARM_UP
    assert sandbox.projection.tables["metrics"]["shop"]["ready"] == 7
    assert {row["ready"] for row in sandbox.projection.tables["nodes"].values()} == {"True"}


def test_sandbox_opens_after_its_custom_warm_up():
    spec = parse_spec(
        {"control_planes": 1, "workers": 2, "warm_up": 45, "past": ["@40s kubectl cordon worker-2"]}
    )

    sandbox = new_worker().open(UUID(int=1), Tape(spec), 0)

    assert sandbox.cluster.now == seconds(45)
    assert sandbox.cluster.command_count == 0
    assert sandbox.projection.tables["nodes"]["worker-2"]["unschedulable"]


def test_projection_separates_reality_from_belief():
    worker, sandbox = opened()
    act(worker, sandbox, "fault power_off machine=worker-2")
    worker.run_until(sandbox, sandbox.cluster.now + seconds(10))
    tables = sandbox.projection.tables

    assert tables["machines"]["worker-2"]["power"] is False
    assert tables["nodes"]["worker-2"]["ready"] == "True"
    assert tables["metrics"]["shop"]["success"] < 100


def test_failed_request_is_shown_as_lost_on_its_way_to_the_pod():
    worker, sandbox = opened()
    sandbox.viewers = 1
    act(worker, sandbox, "fault power_off machine=worker-2")
    shown: list[list] = []
    while not shown:
        messages = worker.tick(0.05).get(ID, {}).get("messages", ())
        shown = [message for message in messages if message[0] == "traffic"]

    _, source, to, *_, outcome, _label = shown[0]
    pod = sandbox.projection.tables["pods"][to.removeprefix("pods/")]
    assert (source, outcome, pod["node"]) == ("users", "lost", "worker-2")


def test_event_list_omits_repeated_request_failures(lost_worker):
    _, sandbox = lost_worker
    listed = [row["text"] for row in sandbox.projection.tables["events"].values() if "Request" in row["text"]]
    failed = sandbox.projection.tables["metrics"]["shop"]["failed"]

    assert any("failed between users and web" in text for text in listed)
    assert len(listed) < failed / 4


def test_pods_of_a_dead_worker_get_replacements(lost_worker):
    _, sandbox = lost_worker
    pods = sandbox.projection.tables["pods"]
    replaced = {key: pod for key, pod in pods.items() if pod["deleting"] is not None}

    assert replaced and all(pod["node"] == "worker-2" and pod["stopped"] for pod in replaced.values())
    for key in replaced:
        successor = pods[pods[key]["replaced"]]
        assert successor["replaces"] == key and successor["ready"] and successor["node"] != "worker-2"


def test_chain_of_a_replacement_pod_reaches_the_command(lost_worker):
    worker, sandbox = lost_worker
    key = next(key for key, pod in sandbox.projection.tables["pods"].items() if pod["replaces"])

    links = worker.explain_state(sandbox, f"pods/{key}")["links"]

    assert links[-1]["message"] == "You cut the power of worker-2"
    assert {"NodeSilent", "MachineWentDown", "ContainerStarted"} <= {link["fact"] for link in links}
    assert [link["number"] for link in links] == sorted((link["number"] for link in links), reverse=True)


def test_chains_do_not_show_raw_pod_keys(lost_worker):
    worker, sandbox = lost_worker
    for key in sandbox.projection.tables["pods"]:
        for link in worker.explain_state(sandbox, f"pods/{key}")["links"]:
            assert key not in link["message"] + link["detail"]


def test_unknown_reference_has_no_chain(lost_worker):
    worker, sandbox = lost_worker

    for of in ("pods/shop/nobody", "change/999999999", "change/x", "nothing", ""):
        answer = worker.explain_state(sandbox, of)
        assert answer["links"] == [] and answer["missing"]


def test_frame_contains_only_changes():
    worker, sandbox = opened()
    sandbox.viewers = 1
    worker.tick(0.05)
    before = pickle.loads(pickle.dumps(build_projection(sandbox)["tables"]))
    act(worker, sandbox, "fault power_off machine=worker-2")
    frame = take_frame(sandbox, 1e9)
    for table, key, fields in frame["rows"]:
        if fields is None:
            del before[table][key]
        else:
            before[table].setdefault(key, {}).update(fields)

    assert before == build_projection(sandbox)["tables"]
    assert ["machines", "worker-3"] not in [row[:2] for row in frame["rows"]]


def test_clock_runs_at_its_speed_only_while_watched():
    worker, sandbox = opened()
    begun = sandbox.cluster.now
    worker.tick(0.5)
    still = sandbox.cluster.now
    sandbox.viewers = 1
    sandbox.playback.speed = 10
    for _ in range(40):
        worker.tick(0.05)

    assert still == begun
    assert sandbox.cluster.now == begun + seconds(20)


def test_incident_starts_paused():
    worker = new_worker()
    tape = Tape(ClusterSpec(seed=7, hidden="machines"))
    sandbox = worker.open(ID, tape, 0)
    sandbox.viewers = 1
    worker.tick(0.5)

    assert sandbox.cluster.now == WARM_UP


def test_commands_get_increasing_instants_while_paused():
    worker, sandbox = opened()
    sandbox.viewers = 1
    sandbox.playback.pause(sandbox.cluster.now)
    given = []
    for _ in range(2):
        worker.step_past_output(sandbox)
        line = "ssh worker-1 systemctl status kubelet"  # it answers at once
        worker.execute(sandbox, parse_command(line), "asked")
        given.append(sandbox.cluster.now)
        worker.tick(0.5)

    assert given == [WARM_UP, WARM_UP + 1]


def test_search_for_an_event_stops_at_the_node_change():
    worker, sandbox = opened()
    sandbox.viewers = 1
    act(worker, sandbox, "fault power_off machine=worker-2")
    sandbox.playback.run_until(sandbox.cluster.now + seconds(600), CONDITIONS["event"])
    while sandbox.playback.search is not None:  # no fixed number of ticks: it rests after a slow step
        worker.tick(0.05)

    last = max(sandbox.projection.tables["events"].values(), key=lambda event: event["number"])
    assert (last["kind"], last["subject"]) == ("node", "nodes/worker-2")
    assert sandbox.cluster.now == last["at"]


def test_sandbox_closed_or_saving_during_a_tick_does_not_advance():
    worker = new_worker()
    closed, held, healthy = (worker.open(UUID(int=number), Tape(SPEC), 0) for number in (1, 2, 3))
    for sandbox in (closed, held, healthy):
        sandbox.viewers = 1
        sandbox.playback.run_until(sandbox.cluster.now + seconds(100_000))
    pieces = worker.tick_in_steps(0.05)

    assert next(pieces) is None
    worker.close(closed.id)
    held.is_held = True
    stood = closed.cluster.now, held.cluster.now
    sent = dict(piece for piece in pieces if piece is not None)

    assert (closed.cluster.now, held.cluster.now) == stood
    assert healthy.cluster.now > WARM_UP
    assert set(sent) == {held.id, healthy.id}


def test_bug_stops_only_its_own_sandbox(caplog):
    worker = new_worker()
    broken = worker.open(UUID(int=1), Tape(SPEC), 0)
    healthy = worker.open(UUID(int=2), Tape(SPEC), 0)
    broken.viewers = healthy.viewers = 1
    broken.cluster.world.schedule(1, broken.cluster.world, len, 7, ())  # len(7) raises inside the world
    for _ in range(20):
        frames = worker.tick(0.05)

    assert "bug" in broken.stopped and not healthy.stopped
    assert healthy.cluster.now > WARM_UP
    assert frames.get(healthy.id, {}).get("stopped") is None


def test_sandbox_reopened_from_its_tape_is_identical():
    worker, sandbox = opened()
    for line, wait in (
        ("fault power_off machine=worker-2", 70),
        ("fault kill_process machine=cp-1 process=etcd", 20),
        ("heal power_off machine=worker-2", 30),
    ):
        act(worker, sandbox, line)
        worker.run_until(sandbox, sandbox.cluster.now + seconds(wait))
    again = new_worker().open(ID, sandbox.tape, sandbox.cluster.now)

    assert again.cluster.digest == sandbox.cluster.digest
    assert again.projection.tables == sandbox.projection.tables


def test_checkpoint_drops_old_routine_changes_except_causes(lost_worker):
    _, sandbox = lost_worker
    recent = sandbox.cluster.world.journal.recent()

    kept = select_changes(recent)

    numbers = {change.number for change in kept}
    assert len(kept) < 0.8 * len(recent) and kept[-100:] == list(recent[-100:])
    assert all(change.fact.routine for change in recent if change.number not in numbers)
    assert all(numbers.issuperset(change.because) for change in kept)


def test_run_from_a_checkpoint_equals_an_uninterrupted_run(settings, tmp_path):
    settings.DATA_DIR, settings.IS_SHARDED = tmp_path, False
    worker, sandbox = opened()
    act(worker, sandbox, "fault power_off machine=worker-2")
    worker.run_until(sandbox, sandbox.cluster.now + seconds(30))
    checkpoints.write(ID, take_checkpoint(sandbox.cluster, sandbox.projection, sandbox.tape).pack())
    worker.run_until(sandbox, sandbox.cluster.now + seconds(60))
    now = sandbox.cluster.now
    again = new_worker().open(ID, sandbox.tape, now, checkpoints.load(ID, sandbox.tape, now))

    assert again.cluster.digest == sandbox.cluster.digest
    assert again.projection.tables == sandbox.projection.tables
    node = why.explain_state(again.cluster, again.projection, "nodes/worker-2")
    assert node["links"][-1]["message"] == "You cut the power of worker-2"


def compute_long(worker: Worker, sandbox: Sandbox) -> None:
    """Use more computing time for the sandbox than one slice may take."""
    worker.run_sandbox_step(sandbox, compute_for, 2 * LONG_SLICE)


def test_resting_sandbox_does_not_delay_others():
    worker, busy = opened()
    neighbour = worker.open(UUID(int=8), Tape(SPEC, ()), 0)
    busy.viewers = neighbour.viewers = 1
    compute_long(worker, busy)
    busy.rests_until, stood, went = float("inf"), busy.cluster.now, neighbour.cluster.now
    worker.tick(0.05)

    assert busy.cluster.now == stood and neighbour.cluster.now > went


def test_sandboxes_with_long_slices_rest_together():
    worker, one = opened()
    other, neighbour = (worker.open(UUID(int=number), Tape(SPEC, ()), 0) for number in (8, 9))
    for sandbox in (one, other, neighbour):
        sandbox.viewers = 1
    other.rests_until = time.perf_counter()  # it had a long slice a moment ago
    stood, went = other.cluster.now, neighbour.cluster.now
    compute_long(worker, one)
    worker.tick(0.05)

    assert worker.is_resting(one) and worker.is_resting(other) and not worker.is_resting(neighbour)
    assert other.cluster.now == stood and neighbour.cluster.now > went


def test_resting_sandbox_may_not_replay_history():
    worker, sandbox = opened()
    sandbox.rests_until = float("inf")
    assert not worker.reserve_replay(sandbox)

    sandbox.rests_until = 0.0
    assert worker.reserve_replay(sandbox)


def test_many_events_at_one_instant_are_settled_in_slices(monkeypatch):
    """A command after them would compute all of them at once."""
    worker, sandbox = opened(TINY)
    for _ in range(20):
        act(worker, sandbox, "kubectl get pods -A -o yaml")
    cluster, answers = sandbox.cluster, 0
    while answers < 2:  # the first one comes earlier, because the others wait for its connection
        cluster.run(cluster.now + seconds(1), events_max=1)
        answers += sum(type(change.fact).__name__ == "TerminalPrinted" for change in cluster.take_changes())
    monkeypatch.setattr("k8sarch.sandbox.engine.core.worker.SLICE", 0.0)
    slices = 1
    while not worker.settle(sandbox):
        slices += 1

    assert slices > 10
    assert cluster.run(cluster.now) == 0


def test_foreign_or_damaged_checkpoints_are_refused(settings, tmp_path):
    settings.DATA_DIR, settings.IS_SHARDED = tmp_path, False
    _, sandbox = opened()
    tape, now = sandbox.tape, sandbox.cluster.now
    checkpoints.write(ID, take_checkpoint(sandbox.cluster, sandbox.projection, tape).pack())
    content = checkpoints.get_backend().read(ID)
    for damaged in (
        b"",
        content[:40],
        content[:-1],
        bytes(32) + content[32:],
        content[:100] + b"x" + content[101:],
    ):
        checkpoints.get_backend().save(ID, damaged)
        assert checkpoints.load(ID, tape, now) is None
    checkpoints.get_backend().save(ID, content)
    assert checkpoints.load(ID, tape, now) is not None
    settings.SECRET_KEY = "another server's key"
    assert checkpoints.load(ID, tape, now) is None


def test_checkpoint_with_a_missing_table_is_refused(settings, tmp_path):
    settings.DATA_DIR, settings.IS_SHARDED = tmp_path, False
    _, sandbox = opened()
    checkpoints.write(ID, take_checkpoint(sandbox.cluster, sandbox.projection, sandbox.tape).pack())
    assert checkpoints.load(ID, sandbox.tape, sandbox.cluster.now) is not None
    del sandbox.projection.tables["visitors"]
    checkpoints.write(ID, take_checkpoint(sandbox.cluster, sandbox.projection, sandbox.tape).pack())

    assert checkpoints.load(ID, sandbox.tape, sandbox.cluster.now) is None


def test_reopening_catches_up_to_the_last_change_seen():
    worker, sandbox = opened()
    saved = sandbox.cluster.now
    worker.run_until(sandbox, saved + seconds(5))
    seen, digest = sandbox.cluster.world.journal.count, sandbox.cluster.digest
    again = new_worker().open(ID, sandbox.tape, saved, since=seen)

    assert again.cluster.world.journal.count == seen
    assert again.cluster.digest == digest


def test_every_fault_in_the_menu_has_a_label_and_preview():
    assert [fault["name"] for fault in list_faults()] == [
        "power_off",
        "crash_process",
        "kill_process",
        "isolate",
        "slow_link",
        "packet_loss",
        "full_disk",
        "memory_pressure",
        "clock_ahead",
        "clock_behind",
        "freeze",
        "switch_off",
        "switch_off_controller",
    ]
    assert all(fault["label"] and fault["preview"].endswith(".") for fault in list_faults())


def test_failing_frame_stops_only_its_sandbox_and_is_reported_once():
    worker = new_worker()
    broken, other = [worker.open(UUID(int=number), Tape(SPEC), 0) for number in (1, 2)]
    broken.viewers = other.viewers = 1
    broken.output.last_state = None  # no frame can be made from that

    first, second = worker.tick(0.05), worker.tick(0.05)

    assert "bug" in first[broken.id]["stopped"] and "stopped" not in first[other.id]
    assert broken.id not in second and not other.stopped


def step_by_step(steps):
    """Return the number of steps of a generator, and its result."""
    taken = 0
    while True:
        try:
            next(steps)
            taken += 1
        except StopIteration as end:
            return taken, end.value


def test_long_tape_is_opened_in_steps_with_the_same_result():
    tape = Tape(SPEC, ((seconds(40), "fault power_off machine=worker-2"),))
    whole = new_worker().open(ID, tape, seconds(100))

    taken, sandbox = step_by_step(new_worker().open_in_steps(ID, tape, seconds(100)))

    assert taken > 20
    assert sandbox.cluster.digest == whole.cluster.digest


def test_new_spec_is_warmed_up_in_steps():
    """Anybody can upload a tape whose first half minute takes a minute to compute."""
    taken, _sandbox = step_by_step(Worker().open_in_steps(ID, Tape(TINY), 0))

    assert taken > 20


def test_sandboxes_that_open_together_share_the_steps_of_one_warm_up():
    alone, worker = len(list(Worker().warm_up_in_steps(ID, TINY))), Worker()

    rounds = zip_longest(*(worker.warm_up_in_steps(ID, TINY) for _ in range(40)), fillvalue="ready")

    assert sum(steps.count(None) for steps in rounds) == alone


def test_template_cache_is_limited_by_size(monkeypatch):
    worker = Worker()
    first, second = TINY, replace(TINY, seed=2)
    list(worker.warm_up_in_steps(ID, first))
    monkeypatch.setattr(worker_module, "TEMPLATES_CHANGES", len(worker.get_template(first).changes))
    list(worker.warm_up_in_steps(ID, second))

    kept = worker.get_template(second)

    assert kept.is_ready and list(worker.templates.values()) == [kept]


def test_budget_for_why_requests_refills():
    budget = create_questions_budget()
    budget.has_room(100.0)

    budget.spend(QUESTIONS_CPU_BURST)
    spent, later = budget.has_room(100.0), budget.has_room(100.5)

    assert (spent, later) == (False, True)


def test_idle_sandboxes_take_turns_but_an_active_one_runs_every_tick():
    worker = new_worker()
    sandboxes = [worker.open(UUID(int=number), Tape(TINY), 0) for number in range(1, 31)]
    for sandbox in sandboxes:
        sandbox.viewers = 1
    act(worker, sandboxes[0], "fault isolate machine=worker-1")

    turns = [worker.choose_sandboxes_to_run(0.05, sandboxes[0].acted_at + 0.09) for _ in range(6)]

    assert worker.ticks_per_quiet_turn == 3
    assert all(sandboxes[0] in turn for turn in turns)
    assert all(sum(each in turn for turn in turns) == 2 for each in sandboxes[1:])
    assert {round(each.waited, 2) for each in sandboxes} == {0.3}  # granted when it is run


def test_failover_throttles_idle_sandboxes_and_suspends_snapshots():
    worker, sandbox = opened()
    sandbox.viewers, worker.is_failing_over = 1, True
    worker.run_until(sandbox, sandbox.cluster.now + seconds(120))
    sandbox.playback.target = sandbox.cluster.now + seconds(1)  # it is behind

    assert sum(len(worker.choose_sandboxes_to_run(0.05, time.perf_counter())) for _ in range(40)) == 2
    assert not worker.wants_snapshot(sandbox)
    worker.is_failing_over = False
    assert worker.wants_snapshot(sandbox)


def test_routine_messages_are_recorded_only_when_wanted():
    frames, recorded, digests = {}, {}, set()
    for has_chatter in (True, False):
        worker, sandbox = opened()
        sandbox.viewers, sandbox.output.has_chatter = 1, has_chatter
        take_frame(sandbox, 0.0)
        act(worker, sandbox, "kubectl scale deployment web --replicas=4 -n shop")
        worker.run_until(sandbox, sandbox.cluster.now + seconds(2))
        recorded[has_chatter] = len(sandbox.cluster.world.wire)
        frames[has_chatter] = take_frame(sandbox, 1.0)
        digests.add(sandbox.cluster.digest)

    assert frames[False]["messages"] == frames[True]["messages"] != []
    assert recorded[False] < recorded[True] and len(digests) == 1


def test_fast_sandboxes_get_frames_and_skipped_ones_run_next():
    worker = new_worker()
    sandboxes = [worker.open(UUID(int=number), Tape(SPEC), 0) for number in range(12)]
    for sandbox in sandboxes:
        sandbox.viewers = 1
    sandboxes[1].playback.speed = 10

    frames = [worker.tick(0.05, budget=float("inf")) for _ in range(2)]
    worker.tick(0.05, budget=0.0)
    behind = [each for each in sandboxes if each.is_behind]

    assert any(sandboxes[1].id in sent for sent in frames)
    assert len(behind) > 1 and set(behind) <= set(worker.choose_sandboxes_to_run(0.05, 1e9))


def test_catching_up_to_a_claimed_change_is_limited(monkeypatch):
    monkeypatch.setattr("k8sarch.sandbox.engine.core.worker.CATCH_UP_CPU_SECONDS_MAX", 0)
    sandbox = new_worker().open(UUID(int=1), Tape(SPEC), 0, since=10**9)

    assert sandbox.cluster.now == WARM_UP


def test_search_for_the_current_instant_ends():
    worker = new_worker()
    sandbox = worker.open(UUID(int=1), Tape(SPEC), 0)
    sandbox.playback.run_until(sandbox.cluster.now)

    worker.tick(0.0)

    assert sandbox.playback.search is None
