"""The timers panel: which timers are listed, and how each describes its consequence."""

import re
from uuid import UUID

import pytest

from k8sarch.cluster import ClusterSpec, Tape, parse_command, seconds
from k8sarch.explain import ClusterView, TimerWatcher, list_timers
from k8sarch.sandbox.engine.core.frames import take_frame
from k8sarch.sandbox.engine.core.sandbox import Sandbox
from k8sarch.sandbox.projection.timers import Timers, routine_rows
from tests.support.workers import new_worker

pytestmark = pytest.mark.slow


def sandbox_at(at: int, *commands: tuple[int, str]) -> Sandbox:
    """Return a shop at `at` seconds, after the commands, each (second, line)."""
    sandbox = new_worker().open(UUID(int=1), Tape(ClusterSpec(seed=7)), 0)
    for second, line in commands:
        run(sandbox, second)
        sandbox.cluster.execute(parse_command(line))
    run(sandbox, at)
    return sandbox


def run(sandbox: Sandbox, at: int) -> None:
    sandbox.cluster.run(seconds(at))
    sandbox.absorb()


def rows_of(sandbox: Sandbox) -> dict:
    sandbox.output.timers.look(sandbox.cluster, sandbox.projection)
    return sandbox.output.timers.rows


@pytest.mark.parametrize(
    "commands",
    [
        (),
        ((40, "fault power_off machine=worker-2"),),
        ((40, "fault isolate machine=cp-1"),),
        ((40, "fault isolate machine=worker-2"),),
        ((40, "kubectl set image deployment/web web=nosuch -n shop"),),
    ],
)
def test_every_timer_describes_its_consequence(commands):
    sandbox = sandbox_at(35)
    incomplete = []
    for at in range(36, 70):
        run(sandbox, at)
        for second, line in commands:
            if second == at:
                sandbox.cluster.execute(parse_command(line))
        incomplete += [
            timer.key for timer in list_timers(sandbox.cluster)
            if not (timer.then.startswith(("Then ", "Then, ")) and timer.then.endswith(".") and timer.what)
        ]  # fmt: skip

    assert not incomplete, sorted(set(incomplete))


@pytest.mark.parametrize(
    "line",
    [
        "",
        "fault power_off machine=worker-2",
        "fault isolate machine=cp-1",
        "fault freeze machine=cp-2 process=api-server",
        "fault kill_process machine=worker-1 process=kubelet",
        "fault kill_process machine=cp-3 process=controller-manager",
        "kubectl set image deployment/web web=nosuch -n shop",
    ],
)
def test_only_unaffected_routine_timers_are_omitted(line):
    sandbox = sandbox_at(40, *([(40, line)] if line else []))
    watcher = TimerWatcher(sandbox.cluster)
    for at in range(41, 71):
        run(sandbox, at)
        if at == 60 and line.startswith("fault"):
            sandbox.cluster.execute(parse_command(line.replace("fault ", "heal ")))
        timers, count = watcher.collect()
        running = list_timers(sandbox.cluster)

        assert timers == [timer for timer in running if timer.kind != "routine" or timer.is_touched]
        assert len(timers) < count == len(running)


def test_reading_timers_does_not_change_the_history():
    inspected, untouched = sandbox_at(36), sandbox_at(36)
    for at in range(37, 50):
        run(inspected, at)
        rows_of(inspected)
        routine_rows(inspected.cluster, inspected.projection)
    run(untouched, 49)

    assert inspected.cluster.digest == untouched.cluster.digest


def test_healthy_cluster_lists_node_leases_and_counts_the_rest():
    rows = rows_of(sandbox_at(40))

    assert {f"lease/worker-{number}" for number in (1, 2, 3, 4)} <= set(rows)
    assert not any(row.get("tied") for row in rows.values())
    assert rows["routine"]["count"] > 40


def test_eviction_timers_are_tied_to_the_command_and_name_their_pods():
    sandbox = sandbox_at(120, (40, "fault power_off machine=worker-2"))
    rows = rows_of(sandbox)
    tied = [row for row in rows.values() if row.get("tied")]
    evictions = [row for row in tied if row["then"].startswith("Then taint eviction deletes ")]

    assert len(evictions) == len(
        [pod for pod in sandbox.projection.tables["pods"].values() if pod["node"] == "worker-2"]
    )
    assert all(re.match(r"(web|api)-\S+: ", row["text"]) for row in evictions), evictions
    texts = [row["text"] for key, row in rows.items() if key != "routine"]
    assert len(texts) == len(set(texts))


def test_back_off_is_tied_to_the_command_but_healthy_leases_are_not():
    sandbox = sandbox_at(50, (40, "kubectl run boom --image=crasher -n shop"))
    tied = {key: row for key, row in rows_of(sandbox).items() if row.get("tied")}

    assert any(row["text"].endswith(": back-off") for row in tied.values()), rows_of(sandbox)
    assert not any(key.startswith("lease/") for key in tied)


def test_expired_lease_stays_listed_for_a_minute():
    sandbox = sandbox_at(90, (40, "fault power_off machine=worker-2"))
    assert rows_of(sandbox)["lease/worker-2"]["due"] < sandbox.cluster.now

    run(sandbox, 150)
    assert "lease/worker-2" not in rows_of(sandbox)


def test_timer_patches_are_incremental_and_throttled():
    sandbox = sandbox_at(40)
    timers = Timers()

    assert timers.patch(sandbox.cluster, sandbox.projection, 1.0)
    assert timers.patch(sandbox.cluster, sandbox.projection, 9.0) == []
    run(sandbox, 41)
    assert timers.patch(sandbox.cluster, sandbox.projection, 1.1) == []
    patch = timers.patch(sandbox.cluster, sandbox.projection, 9.0)
    known = {key for key, _ in timers.rows.items()}
    assert 0 < len(patch) < len(known) * 2


def test_frame_of_a_clock_that_has_just_stopped_has_the_timers_of_that_instant():
    sandbox = sandbox_at(45, (40, "fault power_off machine=worker-2"))
    take_frame(sandbox, 100.0)
    run(sandbox, 120)
    sandbox.playback.pause(sandbox.cluster.now)
    take_frame(sandbox, 100.01)

    assert sandbox.output.timers.at == seconds(120)


def test_clients_of_a_failed_api_server_share_one_row():
    sandbox = sandbox_at(42, (40, "fault power_off machine=cp-1"))
    rows = rows_of(sandbox)

    assert any(", +" in row.get("text", "") and row["tied"] for row in rows.values())


@pytest.mark.parametrize("restarts", [False, True])
def test_candidates_show_when_the_old_leaders_lease_expires(restarts):
    leader = ClusterView(sandbox_at(39).cluster).holder("kube-scheduler")
    fault = f"kill_process machine={leader} process=scheduler"
    sandbox = sandbox_at(45, (40, f"fault {fault}"), *([(43, f"heal {fault}")] if restarts else []))
    (found,) = [row for row in rows_of(sandbox).values() if "old lease" in row.get("text", "")]

    assert found["tied"] and found["members"] == (3 if restarts else 2)
    assert seconds(50) < found["due"] < seconds(60)
    assert found["then"] == "Then it may take the lease kube-scheduler: nobody has renewed it for 15 s."
    run(sandbox, 70)
    assert not any("old lease" in row.get("text", "") for row in rows_of(sandbox).values())
