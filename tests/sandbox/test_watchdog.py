"""A step that never ends is interrupted, or found again after the process was killed in it."""

import gc
import subprocess
import sys
from uuid import UUID

import pytest
from django.utils import timezone

from k8sarch.cluster import ClusterSpec, cost
from k8sarch.sandbox.models import SandboxRecord, StuckStep
from k8sarch.sandbox.storage import store
from k8sarch.sandbox.watchdog import Place, TooMuchWork, Watchdog
from tests.support.faults import compute_for
from tests.support.stuck_steps import NEVER_ENDS, die_in_a_step

ID = UUID(int=7)
WAITS = "input()"


def test_long_step_is_interrupted(tmp_path):
    dog = Watchdog(seconds_max=0.05)
    assert dog.open(tmp_path) is None

    with pytest.raises(TooMuchWork) as interrupted, dog.step(ID, "A", 2, 0):
        dog.moved("A", 3, 41)
        while True:
            pass
    assert interrupted.value.place == Place(ID, "A", 3, 41)


def test_interrupted_step_leaves_no_budget_behind(tmp_path):
    dog, unfinished = Watchdog(seconds_max=0.05), cost.budget(5)
    dog.open(tmp_path)

    with pytest.raises(TooMuchWork), dog.step(ID, "A", 2, 0), cost.budget(10):
        unfinished.__enter__()  # as if the interrupt came before its block began
        while True:
            pass
    unfinished.__exit__(None, None, None)

    cost.charge(1_000_000)


def test_snapshots_and_collections_do_not_count_against_a_step(tmp_path):
    dog = Watchdog(seconds_max=0.05)
    dog.open(tmp_path)

    class Garbage:
        def __del__(self) -> None:
            compute_for(0.1)

    with dog.step(ID, "A", 2, 0):
        with dog.exempt():
            compute_for(0.1)
        cycle: list = [Garbage()]
        cycle.append(cycle)
        del cycle
        gc.collect(0)
        compute_for(0.02)


@pytest.mark.slow
def test_stuck_step_is_found_after_the_process_is_killed(tmp_path):
    die_in_a_step(tmp_path, ID, 3, NEVER_ENDS)

    assert Watchdog().open(tmp_path) == Place(ID, "A", 3, 50_000_000)


@pytest.mark.slow
def test_normal_step_is_blamed_only_after_a_second_kill(tmp_path):
    die_in_a_step(tmp_path, ID, 3, WAITS)
    assert Watchdog().open(tmp_path) is None
    assert Watchdog().open(tmp_path) is None

    die_in_a_step(tmp_path, ID, 4, WAITS)
    die_in_a_step(tmp_path, ID, 4, WAITS)
    assert Watchdog().open(tmp_path) == Place(ID, "A", 4, 50_000_000)


@pytest.mark.django_db
@pytest.mark.parametrize("is_saved_later", [False, True])
def test_step_reported_as_stuck_is_undone_unless_it_finished(is_saved_later):
    record = store.create(owner="a", kind=SandboxRecord.OWN, name="A", spec=ClusterSpec())
    store.append(record.id, store.load(record.id).branches["A"], 7, "kubectl get pods")
    StuckStep.objects.create(sandbox=record, branch="A", commands=1, at=7, seen_at=timezone.now())
    if is_saved_later:
        store.remember_places({record.id: store.Place(1, "A", 7, 1, True, {})})

    store.undo_stuck_command(record.id)

    assert len(store.load(record.id).tape.lines) == (1 if is_saved_later else 0)


@pytest.mark.slow
def test_the_timer_stops_before_python_exits(tmp_path):
    script = """
import atexit, pathlib, signal, sys, uuid
atexit.register(lambda: print(signal.getitimer(signal.ITIMER_PROF)[0]))
from k8sarch.sandbox.watchdog import watchdog
watchdog.open(pathlib.Path(sys.argv[1]))
with watchdog.step(uuid.uuid4(), "A", 0, 0):
    pass
"""
    assert float(subprocess.check_output([sys.executable, "-c", script, tmp_path])) == 0
