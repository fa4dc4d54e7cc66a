"""The parts of a task are checked in order, each against the history since the previous one. Undo."""

import asyncio
import math
from uuid import UUID

import pytest
from asgiref.sync import sync_to_async

from k8sarch.cluster import Tape, parse_command, seconds
from k8sarch.sandbox.checks import Named, Part
from k8sarch.sandbox.engine.actions import undo
from k8sarch.sandbox.engine.core.frames import judge_task
from k8sarch.sandbox.engine.core.tasks import TaskSpec
from k8sarch.sandbox.engine.host import travel_requests
from k8sarch.sandbox.engine.host.host import host
from k8sarch.sandbox.protocol.requests import Go, RequestError
from k8sarch.sandbox.storage import store
from k8sarch.sandbox.timeline import look_ahead
from tests.support.sandboxes import SECOND, sandbox_after
from tests.support.workers import SMALL, new_worker

CUT, HEAL = "fault power_off machine=worker-2", "heal power_off machine=worker-2"
DRAIN = "kubectl drain worker-2 --ignore-daemonsets"
LONG_WAIT = (
    Part("power_cut", {"machine": "worker-2"}, (("kubectl drain", "A drain is no power cut."),)),
    Part("pods_replaced_elsewhere", {"machine": "worker-2"}),
    Part("node_ready", {"machine": "worker-2"}),
)


class Task:
    """A sandbox with an open task."""

    def __init__(self, *parts: Part) -> None:
        self.worker = new_worker()
        self.sandbox = self.worker.open(UUID(int=1), Tape(SMALL), seconds(40))
        self.worker.watch_task(self.sandbox, TaskSpec(parts))

    def act(self, line: str, wait: int = 0) -> int:
        """Give a command, let so many seconds pass, and return the instant of the command."""
        self.worker.execute(self.sandbox, parse_command(line))
        at = self.sandbox.cluster.now
        self.worker.run_until(self.sandbox, at + seconds(wait))
        return at

    @property
    def parts(self) -> list[dict]:
        return judge_task(self.sandbox)["parts"]

    @property
    def states(self) -> list[str]:
        return [part["state"] for part in self.parts]


def test_parts_are_completed_in_order_and_stay_done():
    task = Task(*LONG_WAIT)
    assert task.states == ["todo"]

    cut = task.act(CUT, 20)
    assert task.states == ["done", "working"]
    task.worker.run_until(task.sandbox, cut + seconds(400))
    assert task.states == ["done", "done", "todo"]
    healed = task.act(HEAL, 30)

    assert task.states == ["done"] * 3
    first, second, third = (part["at"] for part in task.parts)
    assert first == cut and cut + seconds(300) < second < healed < third


def test_commands_before_the_previous_part_do_not_count():
    delete = Part("pod_deleted", {"workload": "shop/web"})
    task = Task(Part("pods_ready", {"workload": "shop/web", "count": "4"}), delete)
    pod = next(key for key in task.sandbox.projection.tables["pods"] if key.startswith("shop/web-"))

    task.act(f"kubectl delete pod {pod.partition('/')[2]} -n shop", 20)
    task.act("kubectl scale deployment web --replicas=4 -n shop", 20)

    assert task.states == ["done", "todo"]


def test_missed_part_reports_its_reason_and_instant():
    task = Task(*LONG_WAIT)
    task.act(CUT, 60)
    healed = task.act(HEAL, 20)

    assert task.states == ["done", "missed"]
    assert task.parts[-1]["at"] == healed
    assert "came back before its pods were deleted" in task.parts[-1]["message"]


def test_wrong_command_misses_the_part_until_the_right_one():
    task = Task(*LONG_WAIT)
    drained = task.act(DRAIN, 5)

    message = f"You typed `{DRAIN}`. A drain is no power cut."
    assert task.parts[-1] == {
        "state": "missed",
        "message": message,
        "at": drained,
        "restart": False,
        "wrong": False,
    }

    task.act("kubectl uncordon worker-2", 5)
    task.act("kubectl scale deployment web --replicas=9 -n shop", 20)
    task.act(CUT, 5)
    assert task.states[0] == "done"


def test_fault_for_the_whole_class_completes_the_part():
    task = Task(*LONG_WAIT)
    cut = task.act(f"instructor {CUT}", 400)

    assert task.states == ["done", "done", "todo"]
    assert task.parts[0]["at"] == cut


SCALE = "kubectl scale deployment web --replicas=4 -n shop"
FOUR_PODS = Part("pods_ready", {"workload": "shop/web", "count": "4"}, answer=(SCALE, "run 10s"))


def test_action_at_the_instant_of_the_previous_part_counts():
    went_down = Part("recorded", {"fact": "MachineWentDown", "where": {"machine": "worker-1"}})
    task = Task(LONG_WAIT[0], went_down)

    task.act(CUT)
    task.act("fault power_off machine=worker-1")

    assert task.states == ["done", "done"]


@pytest.mark.parametrize(("is_early", "state"), [(True, "done"), (False, "todo")])
def test_action_before_its_turn_counts_if_the_part_says_so(is_early, state):
    task = Task(FOUR_PODS, Part("printed", {"text": "worker-1"}, is_early=is_early))

    task.act("kubectl get nodes", 1)
    task.act(SCALE, 20)

    assert task.states == ["done", state]


def test_detour_is_named_and_spoils_the_part_once_it_is_overdue():
    task = Task(FOUR_PODS)
    told = "You switched off the scheduler on every machine, which differs from the instructions."

    detour = task.act("fault switch_off process=scheduler", 1)
    assert (task.states, task.parts[0]["at"]) == (["todo"], detour)
    assert task.parts[0]["message"].endswith(told)

    task.act("kubectl scale --namespace=shop deploy/web --replicas 4", 20)
    assert (task.states, task.parts[0]["at"]) == (["working"], None)

    task.act("kubectl get pods", 60)
    assert (task.states, task.parts[0]["at"]) == (["missed"], detour)
    assert task.parts[0]["message"].endswith(f"3 ready. The step should be done by now. {told}")

    task.act("heal switch_off process=scheduler", 40)
    assert task.states == ["done"]


def test_overdue_part_without_a_detour_offers_its_start():
    cutting = Part("power_cut", {"machine": "worker-2"}, answer=(CUT,))
    task = Task(cutting, Part("printed", {"text": "never"}, answer=("kubectl get nodes",)))
    cut = task.act(CUT, 5)

    task.act("kubectl get nodes", 70)

    assert (task.parts[-1]["state"], task.parts[-1]["at"], task.parts[-1]["restart"]) == (
        "todo",
        cut + 1,
        True,
    )


def test_overdue_part_offers_the_earlier_part_in_which_a_command_was_left_out():
    commands = ("kubectl create namespace needed", CUT)
    reading = Part("printed", {"text": "needed"}, answer=("kubectl get namespaces",))
    task = Task(Part("power_cut", {"machine": "worker-2"}, answer=commands), reading)
    cut = task.act(CUT, 5)

    task.act("kubectl get namespaces", 70)

    assert (task.parts[-1]["at"], task.parts[-1]["restart"]) == (cut, False)
    assert task.parts[-1]["message"].endswith("of worker-2, but left out another command of that step.")


def test_clock_runs_until_a_part_is_overdue_although_no_turning_point_follows(monkeypatch):
    monkeypatch.setattr(look_ahead, "LOOK_AHEAD_MAX", seconds(30))
    task = Task(FOUR_PODS)
    task.sandbox.viewers, task.sandbox.turning_points = 1, (Named("alarm_raised"),)
    task.act("fault switch_off process=scheduler", 1)
    given = task.act(SCALE)

    task.sandbox.playback.run_to_next(given, 0)
    while not task.sandbox.playback.is_paused:
        task.worker.tick(0.05)

    assert task.states == ["missed"]


def test_search_that_begins_within_a_tick_runs_to_its_end():
    task = Task(FOUR_PODS)
    playback, now = task.sandbox.playback, task.sandbox.cluster.now
    playback.play(now)
    playback.grant(now, 0.05, is_moving=True)
    playback.run_until(now + seconds(5), pauses=True)

    task.worker.advance(task.sandbox, math.inf)
    while not playback.is_paused:
        task.worker.tick(0.05)

    assert task.sandbox.cluster.now == now + seconds(5)


def test_seeking_into_the_past_keeps_part_states():
    task = Task(*LONG_WAIT)
    cut = task.act(CUT, 20)
    assert task.states == ["done", "working"]

    travel_requests.carry_out(task.worker, task.sandbox, Go(cut - seconds(1)))
    while task.sandbox.timeline.seek is not None:
        task.worker.tick(0.05)

    assert task.sandbox.is_past and task.states == ["done", "working"]


async def undo_command(record, at: int):
    """Undo the learner's command at that instant and return the sandbox."""
    going = asyncio.ensure_future(undo.undo_own(host, record.id, at))
    while not going.done():
        host.worker.tick(0.0)
        await asyncio.sleep(0)
    await going
    return host.worker.sandboxes[record.id]


@pytest.mark.asyncio
@pytest.mark.django_db(transaction=True)
async def test_undo_replaces_the_branch_and_keeps_its_tape():
    record = await sandbox_after((40, CUT), (80, HEAL), until=90)

    sandbox = await undo_command(record, 80 * SECOND)

    assert (sandbox.branch.letter, sandbox.is_past) == ("B", False)
    assert [line for _, line in sandbox.tape.lines] == [CUT]
    host.worker.run_until(sandbox, 120 * SECOND)
    assert not sandbox.projection.tables["machines"]["worker-2"]["power"]
    assert list(sandbox.timeline.branches) == ["B"]
    old_tape = await sync_to_async(store.load_tape)(record.id, sandbox.attempt, "A")
    assert [line for _, line in old_tape.lines] == [CUT, HEAL]


@pytest.mark.asyncio
@pytest.mark.django_db(transaction=True)
async def test_undo_is_repeatable_but_needs_an_existing_instant():
    record = await sandbox_after((40, CUT), until=50)
    sandbox = host.worker.sandboxes[record.id]
    for _ in range(6):
        await undo_command(record, sandbox.tape.lines[-1][0])
        await host.execute(record.id, parse_command(CUT))

    assert list(sandbox.timeline.branches) == ["G"]
    with pytest.raises(RequestError, match="no history at that instant"):
        await undo_command(record, 4_000 * SECOND)
