"""Paused sandboxes cost no work, and their pages miss nothing."""

import asyncio
import time
from dataclasses import replace

import pytest

from k8sarch.cluster import Tape, parse_spec, seconds
from k8sarch.sandbox.checks import Part
from k8sarch.sandbox.engine.core import frames
from k8sarch.sandbox.engine.core import worker as worker_module
from k8sarch.sandbox.engine.core.tasks import TaskSpec
from k8sarch.sandbox.engine.delivery.connection import HIDDEN, MAP, Connection
from k8sarch.sandbox.engine.delivery.verdicts import Verdicts
from k8sarch.sandbox.engine.delivery.views import Views
from k8sarch.sandbox.engine.host import host as host_module
from k8sarch.sandbox.engine.host import saving
from k8sarch.sandbox.engine.host.host import host
from k8sarch.sandbox.models import SandboxRecord
from k8sarch.sandbox.protocol.requests import Pace, ShowScene
from tests.support.sandboxes import Viewer, cookie_of, sandbox_of
from tests.support.timeouts import TIMEOUT
from tests.support.workers import act, opened

POWER_CUT = "fault power_off machine=worker-2"
TASK = TaskSpec((Part("recorded", {"fact": "CommandGiven", "where": {"line": POWER_CUT}}),))


@pytest.fixture(autouse=True)
def no_waiting(monkeypatch):
    monkeypatch.setattr(frames, "STILL_PERIOD", 0)
    monkeypatch.setattr(worker_module, "QUIET_CHECK_TURNS", 0)
    monkeypatch.setattr(worker_module, "REST_FACTOR", 0)


def until_dormant(worker, sandbox) -> list[dict]:
    """Tick until the sandbox is dormant, and return its frames and notices."""
    sent, ends = [], time.monotonic() + TIMEOUT
    while True:
        sent += [*worker.tick(0.05).values(), *sandbox.output.notices]
        sandbox.output.notices.clear()
        if sandbox.is_dormant:
            return sent
        assert time.monotonic() < ends


def paused(worker, sandbox):
    sandbox.viewers = 1
    sandbox.playback.pause(sandbox.now)
    until_dormant(worker, sandbox)
    return worker, sandbox


def test_dormant_sandbox_is_not_judged_but_sends_every_change():
    worker, sandbox = paused(*opened())
    changes = {
        "task": lambda: worker.watch_task(sandbox, TASK),
        "command": lambda: act(worker, sandbox, POWER_CUT),
        "saved verdict": lambda: setattr(sandbox.task, "settled", sandbox.task.last),
        "unsaved verdict": lambda: setattr(sandbox.task, "announced", None),
        "speed": lambda: sandbox.playback.set_speed(sandbox.now, 10),
        "search": lambda: sandbox.playback.run_until(sandbox.now + seconds(1)),
        "notice": lambda: sandbox.output.notices.append(frames.describe_branches(sandbox)),
        "seek": lambda: worker.seek(sandbox, sandbox.now - 1),
    }
    for name, change in changes.items():
        change()
        assert until_dormant(worker, sandbox)[0]["kind"] in ("frame", "projection"), name
        judged_at = sandbox.task.evaluated_at

        assert not worker.tick(0.05) and sandbox.task.evaluated_at == judged_at, name
        assert frames.take_frame(sandbox, judged_at) is None, name


def test_sandbox_stays_awake_for_a_postponed_verdict(monkeypatch):
    worker, sandbox = opened()
    worker.watch_task(sandbox, TASK)
    paused(worker, sandbox)
    monkeypatch.setattr(frames, "STILL_PERIOD", float("inf"))
    act(worker, sandbox, POWER_CUT)
    for _ in range(3):
        worker.tick(0.05)
    monkeypatch.setattr(frames, "STILL_PERIOD", 0)

    [verdict] = [message["judged"] for message in until_dormant(worker, sandbox) if "judged" in message]
    assert verdict["passed"]


def test_verdict_for_a_page_that_joins_also_reaches_the_others():
    worker, sandbox = opened()
    worker.watch_task(sandbox, TASK)
    paused(worker, sandbox)
    act(worker, sandbox, POWER_CUT)

    assert frames.build_projection(sandbox)["verdict"]["passed"]
    assert until_dormant(worker, sandbox)[0]["judged"]["passed"]


def test_verdict_that_nobody_saves_ends_the_judging():
    worker, sandbox = opened()
    worker.watch_task(sandbox, replace(TASK, is_stepped=True))
    sandbox.viewers = 1
    [frame] = [message for message in until_dormant(worker, sandbox) if "judged" in message]
    Verdicts(worker).add(sandbox.id, frame["judged"])

    shown = until_dormant(worker, sandbox)[0]
    assert frame["judging"] and not shown["judging"] and shown["verdict"] == frame["judged"]


def test_scene_of_a_hidden_tab_is_computed_when_the_tab_is_shown():
    worker, sandbox = opened()
    views, connection = Views(worker), Connection(None, None, level=HIDDEN)
    views.open(sandbox, connection, ShowScene("cluster", ""), computes=False)
    paused(worker, sandbox)
    assert not views.due()

    connection.level = MAP

    assert len(views.due()) == 1


@pytest.mark.django_db(transaction=True)
async def test_position_of_a_dormant_sandbox_is_saved_after_a_change_and_now_and_then(monkeypatch):
    monkeypatch.setattr(saving, "DORMANT_SAVE_PERIOD", float("inf"))
    record, worker = await sandbox_of("a"), host.worker
    _, sandbox = paused(worker, worker.open(record.id, Tape(parse_spec(record.spec)), 0))
    saver = saving.Saver(worker)

    async def saved() -> int:
        await SandboxRecord.objects.aupdate(position=0)
        await saver.save(host.lifecycle.unload_idle)
        return (await SandboxRecord.objects.aget()).position

    assert [await saved(), await saved()] == [sandbox.now, 0]
    sandbox.playback.run_until(sandbox.now + seconds(1))
    until_dormant(worker, sandbox)
    assert [await saved(), await saved()] == [sandbox.now, 0]
    monkeypatch.setattr(saving, "DORMANT_SAVE_PERIOD", 0)
    assert await saved() == sandbox.now


@pytest.mark.django_db(transaction=True)
async def test_requests_wake_an_idle_host(monkeypatch):
    monkeypatch.setattr(host_module, "IDLE_TICK_PERIOD", 10 * TIMEOUT)
    monkeypatch.setattr(host_module, "QUIET_AFTER", 0)
    record = await sandbox_of("a")
    async with Viewer(f"/ws/sandboxes/{record.id}/", await cookie_of("a")) as viewer:
        await viewer.send({"do": "hello"})
        await viewer.receive("projection")
        await viewer.send({"do": "pause"})
        for request, speed in (
            (lambda: viewer.send({"do": "pace", "speed": 10}), 10),
            (lambda: host.change_playback(record.id, Pace(60)), 60),  # not through a socket
        ):
            async with asyncio.timeout(TIMEOUT):
                while not host.is_idle:
                    await asyncio.sleep(0)
            await request()
            while (await viewer.receive("frame")).get("speed") != speed:
                pass
