"""A command that raises an exception or never ends is undone. The learner is told; the sandbox goes on."""

import asyncio
from contextlib import suppress
from math import inf

import orjson
import pytest
from asgiref.sync import sync_to_async

from k8sarch.cluster import ApiCall, StatusError, parse_command
from k8sarch.gateway.sandbox_clients import SandboxGateway
from k8sarch.sandbox.engine.host.host import host
from k8sarch.sandbox.protocol.requests import Pause, RequestError
from k8sarch.sandbox.storage import store
from tests.support import faults
from tests.support.sandboxes import Viewer, cookie_of, sandbox_of
from tests.support.timeouts import TIMEOUT

pytestmark = [pytest.mark.django_db(transaction=True), pytest.mark.asyncio]
FIRST = "kubectl scale deployment web --replicas=4 -n shop"
DEFECTS = [
    "raises",
    "refuses",
    "raises-later",
    "exits",
    "raises-in-projection",
    pytest.param("never-ends", marks=pytest.mark.slow),
]


@pytest.fixture(autouse=True)
def defective_fault(monkeypatch):
    faults.register(monkeypatch)


async def saved_lines(record) -> list[str]:
    return [line for _, line in (await sync_to_async(store.load)(record.id)).tape.lines]


@pytest.mark.parametrize("defect", DEFECTS)
async def test_failed_command_is_undone_and_reported(defect):
    record, line = await sandbox_of("a"), f"fault defective machine={defect}"
    async with Viewer(f"/ws/sandboxes/{record.id}/", await cookie_of("a")) as viewer:
        await viewer.send({"do": "hello"})
        await viewer.receive("projection")
        await viewer.send({"do": "kubectl", "line": FIRST})
        await viewer.receive("printed")
        await viewer.send({"do": "inject", "fault": "defective", "machine": defect})
        while (shown := await viewer.receive("projection", "frame", "error"))["kind"] != "projection":
            assert b"bug" not in orjson.dumps(shown)

        assert (shown["undone"], shown["paused"], shown["stopped"]) == (line, True, "")
        assert await saved_lines(record) == [FIRST]
        await host.execute(record.id, parse_command(FIRST))
        while (frame := await viewer.receive("frame"))["at"] <= shown["at"] + 200_000:
            assert "stopped" not in frame
        while (kept := await sync_to_async(store.load)(record.id)).paused:
            await viewer.receive("frame")  # the state of the clock is saved a little later than the command
        assert kept.undone == ""


@pytest.mark.parametrize("defect", DEFECTS)
async def test_saved_command_that_fails_is_undone_when_the_sandbox_opens(defect):
    record, line = await sandbox_of("a"), f"fault defective machine={defect}"
    for at, each in ((31_000_000, FIRST), (32_000_000, line), (33_000_000, FIRST)):
        branch = (await sync_to_async(store.load)(record.id)).branches["A"]
        await sync_to_async(store.append)(record.id, branch, at, each)

    sandbox = await host.open(record.id)

    assert (sandbox.undone, sandbox.stopped, sandbox.cluster.now) == (line, "", 32_000_000)
    assert await saved_lines(record) == [FIRST]


async def test_failure_that_outlasts_the_undo_costs_no_more_commands():
    record = await sandbox_of("a")
    await host.execute(record.id, parse_command(FIRST))
    with suppress(RequestError):
        await host.execute(record.id, parse_command("fault defective machine=raises"))
    await host.undo_failed_command(record.id)
    sandbox = host.worker.sandboxes[record.id]

    host.worker.run_guarded(sandbox, int, "x")
    await host.undo_failed_command(record.id)

    assert "bug" in sandbox.stopped and await saved_lines(record) == [FIRST]


async def test_failure_in_the_past_costs_no_later_commands():
    record = await sandbox_of("a")
    for at in (31_000_000, 32_000_000, 33_000_000):
        branch = (await sync_to_async(store.load)(record.id)).branches["A"]
        await sync_to_async(store.append)(record.id, branch, at, FIRST)
    sandbox = await host.open(record.id)
    host.worker.seek(sandbox, 32_500_000)
    while sandbox.timeline.seek is not None:
        host.worker.continue_seek(sandbox, inf)

    host.worker.run_guarded(sandbox, int, "x")
    await host.undo_failed_command(record.id)

    assert await saved_lines(record) == [FIRST] * 3
    assert not host.worker.sandboxes[record.id].stopped


async def test_running_line_is_answered_when_the_cluster_stops():
    sandbox = await host.open((await sandbox_of("a")).id)
    await host.execute(sandbox.id, parse_command('shell "sleep 20"'), "line")

    host.worker.run_guarded(sandbox, int, "x")

    assert sandbox.output.notices[-1] == {"kind": "error", "message": sandbox.stopped, "id": "line"}


async def test_line_that_fails_at_once_has_only_its_error_as_answer():
    sandbox = await host.open((await sandbox_of("a")).id)

    with pytest.raises(RequestError):
        await host.execute(sandbox.id, parse_command("fault defective machine=raises-in-projection"), "line")

    assert not [notice for notice in sandbox.output.notices if "id" in notice]


async def test_failed_question_leaves_the_cluster_alone():
    sandbox = await host.open((await sandbox_of("a")).id)
    await host.execute(sandbox.id, parse_command(FIRST))

    with pytest.raises(RequestError, match="not affected"):
        host.worker.answer(sandbox, int, "x")

    assert not sandbox.stopped and sandbox.failed_at is None


async def test_api_client_is_told_and_served_again():
    record = await sandbox_of("a")

    async def create(gateway: SandboxGateway) -> None:
        body = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "x"}}
        async with gateway.call("POST", "/api/v1/namespaces", "application/json", body):
            pass

    async with (
        Viewer(f"/ws/sandboxes/{record.id}/", await cookie_of("a")) as viewer,
        asyncio.timeout(TIMEOUT),
    ):
        await viewer.send({"do": "hello"})
        await viewer.receive("projection")
        await host.change_playback(record.id, Pause())
        sandbox = host.worker.sandboxes[record.id]
        sandbox.client_api = SandboxGateway(sandbox)
        world = sandbox.cluster.world
        world.schedule(2, world, int, "x", ())  # while the request is under way
        with pytest.raises(StatusError, match="undone") as refused:
            await create(sandbox.client_api)
        assert refused.value.code == 500 and await saved_lines(record) == []

        fresh = host.worker.sandboxes[record.id]
        fresh.client_api = SandboxGateway(fresh)
        await create(fresh.client_api)
        assert isinstance(parse_command((await saved_lines(record))[0]), ApiCall)
