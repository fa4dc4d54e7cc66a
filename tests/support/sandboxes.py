"""Sandboxes in the host of this process, and the pages that view them."""

import asyncio
from contextlib import suppress
from typing import Any

import orjson
from asgiref.sync import sync_to_async
from django.test import AsyncClient

from k8sarch.asgi import application
from k8sarch.cluster import ClusterSpec, parse_command, seconds
from k8sarch.sandbox.engine.actions import moments as engine_moments
from k8sarch.sandbox.engine.host.host import host
from k8sarch.sandbox.engine.jobs.pool import jobs
from k8sarch.sandbox.models import Moment, SandboxRecord
from k8sarch.sandbox.protocol.requests import Go
from k8sarch.sandbox.storage import store
from tests.support.communicators import WebsocketCommunicator
from tests.support.timeouts import TIMEOUT
from tests.support.workers import SMALL

ORIGIN = [(b"origin", b"http://testserver"), (b"host", b"testserver")]
SPEC = ClusterSpec(workers=2, zones=1)
SECOND = 1_000_000
CUT = "fault power_off machine=worker-2"
NOTICED = 90_000_000  # by this instant, the cluster has noticed the power cut
CORDON, SCALE = "kubectl cordon worker-1", "kubectl scale deployment/web --replicas=4 -n shop"
SANDBOX_FORM = {
    "name": "Mine",
    "control_planes": "3",
    "workers": "4",
    "zones": "2",
    "shop": "on",
    "seed": "5",
}


class Viewer:
    """The WebSocket of one open page, without a browser."""

    def __init__(self, path: str, cookie: str = "") -> None:
        self.socket = WebsocketCommunicator(
            application, path, headers=[*ORIGIN, (b"cookie", cookie.encode())]
        )

    async def __aenter__(self):
        assert (await self.socket.connect(timeout=TIMEOUT))[0]
        return self

    async def __aexit__(self, *_):
        with suppress(asyncio.CancelledError):  # of an application that a time-out has ended
            await self.socket.disconnect()

    async def send(self, content) -> None:
        await self.socket.send_to(
            text_data=content if isinstance(content, str) else orjson.dumps(content).decode()
        )

    async def receive(self, *kinds: str) -> dict:
        """Return the next message of one of these kinds, skipping others."""
        others: dict[str, None] = {}
        while True:
            try:
                sent = await self.socket.receive_output(timeout=TIMEOUT)
            except TimeoutError:
                raise AssertionError(f"received no {' or '.join(kinds)}, only {list(others)}") from None
            assert "text" in sent, f"{sent} came before any {' or '.join(kinds)}, after {list(others)}"
            message = orjson.loads(sent["text"])
            if message["kind"] in kinds:
                return message
            others[message.get("message") or message["kind"]] = None


@sync_to_async
def cookie_of(owner: str) -> str:
    """Create a session for `owner` and return its Cookie header."""
    from django.contrib.sessions.backends.db import SessionStore

    session = SessionStore()
    session["owner"] = owner
    session.save()
    return f"k8sarch_session={session.session_key}"


async def sandbox_of(owner: str, spec: ClusterSpec = SPEC) -> SandboxRecord:
    return await sync_to_async(store.create)(owner=owner, kind=SandboxRecord.OWN, name="x", spec=spec)


def everybody(*, user, owner):
    """A class in which everybody teaches."""
    return True


async def sandbox_after(*commands: tuple[int, str], until: int) -> SandboxRecord:
    """Create a learner's sandbox, give the commands (second, line) and run it to the second `until`."""
    record = await sandbox_of("learner", SMALL)
    sandbox = await host.open(record.id)
    for at, line in commands:
        host.worker.run_until(sandbox, at * SECOND)
        await host.execute(record.id, parse_command(line))
    host.worker.run_until(sandbox, until * SECOND)
    return record


async def client_of(owner: str) -> AsyncClient:
    """Return an HTTP client with a session of `owner`."""
    client = AsyncClient()
    name, _, value = (await cookie_of(owner)).partition("=")
    client.cookies[name] = value
    return client


async def create_moment(*, until: int = 31_000_000) -> Moment:
    """Save a moment of the owner "a", in a small cluster in which worker-2 lost its power at 30 s."""
    record = await sandbox_of("a", SMALL)
    sandbox = await host.open(record.id)
    await host.execute(record.id, parse_command(CUT))
    host.worker.run_until(sandbox, until)
    return await engine_moments.save_moment(host, record.id, "a", "nodes/worker-2")


async def wait_for_jobs() -> None:
    """Wait until all jobs of this process have finished."""
    for job in list(jobs.running.values()):
        await jobs.wait(job)


async def post_and_wait(client: AsyncClient, url: str, form: dict | None = None) -> Any:
    """Post a form that starts a replay, and return the response once the replay has ended."""
    response = await client.post(url, form)
    while response.status_code == 200 or "playing" in getattr(response, "url", ""):
        url = getattr(response, "url", url)
        await wait_for_jobs()
        response = await client.get(url)
    return response


async def execute_at(record: SandboxRecord, commands: dict[int, str]) -> None:
    """Give each command at its second."""
    for second, line in commands.items():
        host.worker.run_until(await host.open(record.id), seconds(second))
        await host.execute(record.id, parse_command(line))


async def travel_to(record: SandboxRecord, second: int) -> None:
    await host.travel(record.id, Go(seconds(second)))
    while (await host.open(record.id)).timeline.seek is not None:
        host.worker.tick(0.1)


async def saved_sandbox() -> SandboxRecord:
    record = await sync_to_async(store.create)(owner="a", kind=SandboxRecord.OWN, name="Mine", spec=SMALL)
    await execute_at(record, {35: "kubectl get pods", 40: CORDON, 50: SCALE})
    return record
