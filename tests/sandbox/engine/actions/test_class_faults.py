"""The fault for a whole class in one of its sandboxes: applying it, and undoing it."""

import pytest
from asgiref.sync import sync_to_async

from k8sarch.cluster import ClusterSpec
from k8sarch.sandbox import api as sandboxes
from k8sarch.sandbox.engine.core.tasks import TaskSpec
from k8sarch.sandbox.engine.host.host import host
from k8sarch.sandbox.models import TapeLine
from k8sarch.sandbox.protocol.requests import RequestError
from k8sarch.sandbox.storage import store
from tests.support.sandboxes import CUT, SECOND, sandbox_of, travel_to
from tests.support.workers import WARM_UP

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

    assert (applied.branch, applied.at) == ("A", end)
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
    assert len(in_zone) > 1 and {line.rpartition("=")[2] for _at, line in lines} == in_zone
    assert applied.at == lines[0][0] and lines[-1][0] - applied.at < 10

    await sandboxes.undo_fault(record.id, applied.at)

    assert (sandbox.branch.letter, sandbox.tape.lines, sandbox.now) == ("B", (), applied.at - 1)
    assert len(sandbox.timeline.branches["A"].tape.lines) == len(in_zone)
