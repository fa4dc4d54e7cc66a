"""A real client uses a learner's sandbox: the whole way from its request, through the ASGI application."""

import asyncio
from contextlib import asynccontextmanager

import orjson
import pytest
from asgiref.sync import sync_to_async
from channels.testing import HttpCommunicator
from django.utils import timezone

from k8sarch.asgi import application
from k8sarch.gateway import sandbox_clients
from k8sarch.gateway.kubernetes_api import APPLY_PATCH, ENTRIES_PER_SLICE
from k8sarch.gateway.models import ClientKey
from k8sarch.sandbox.api import hand_over
from k8sarch.sandbox.engine.host.host import host
from k8sarch.sandbox.limits import (
    CLIENT_BODY_BYTES_MAX,
    CLIENT_KEYS_MAX,
    CLIENT_NODES_MAX,
    COMMANDS_BURST,
    MANIFEST_LINE_MAX,
)
from k8sarch.sandbox.models import TapeLine
from k8sarch.sandbox.protocol.requests import Go, Pause
from k8sarch.sandbox.storage import store
from tests.support.communicators import WebsocketCommunicator
from tests.support.gateway import fetch_kubeconfig, request
from tests.support.sandboxes import Viewer, client_of, cookie_of, sandbox_of
from tests.support.timeouts import TIMEOUT

pytestmark = [pytest.mark.django_db(transaction=True), pytest.mark.asyncio]
NAMESPACES = "/api/v1/namespaces"
NEW = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "mine"}}


async def call(*request_of) -> tuple[int, dict]:
    response = await request(*request_of).get_response(timeout=TIMEOUT)
    return response["status"], orjson.loads(response["body"])


@asynccontextmanager
async def open_page(owner: str):
    """An open page of a new sandbox: its record, and the URL for clients."""
    record, cookie = await sandbox_of(owner), await cookie_of(owner)
    async with Viewer(f"/ws/sandboxes/{record.id}/", cookie) as viewer:
        await viewer.send({"do": "hello"})
        await viewer.receive("branches")
        yield record, (await fetch_kubeconfig(record, cookie))["server"]


async def lines() -> list[str]:
    return await sync_to_async(list)(TapeLine.objects.values_list("line", flat=True))


async def test_other_work_runs_between_two_bodies():
    gateway = sandbox_clients.SandboxGateway(await host.open((await sandbox_of("a")).id))
    order = []

    async def parse() -> None:
        await gateway.parsed(b"{}", "POST", "application/json")
        order.append("body")
        asyncio.get_running_loop().call_soon(order.append, "other")

    await asyncio.gather(parse(), parse())

    assert order == ["body", "other", "body", "other"]


async def test_bodies_count_against_the_share_of_the_cpu():
    sandbox = await host.open((await sandbox_of("a")).id)
    host.worker.cpu._budgets.clear()

    await sandbox_clients.SandboxGateway(sandbox).parsed(b"{}", "POST", "application/json")

    assert sandbox.account in host.worker.cpu._budgets


async def test_openapi_documents_count_against_the_budget_for_reading():
    async with open_page("a") as (record, server):
        status, _ = await call("GET", server, "/openapi/v3")

        assert status == 200 and (await host.open(record.id)).client_api.reading.updated_at


async def test_only_writes_go_on_the_tape_and_without_the_key():
    async with open_page("a") as (record, server):
        assert (await call("GET", server, NAMESPACES))[0] == 200
        assert not await lines()

        await host.change_playback(record.id, Pause())
        code, document = await call("POST", server, NAMESPACES, NEW)  # the paused clock runs for the response
        assert code == 201 and document["metadata"]["name"] == "mine"
        assert host.worker.sandboxes[record.id].playback.is_paused
        assert (await call("GET", server, f"{NAMESPACES}/mine"))[0] == 200

        (line,) = await lines()
        assert f"POST {NAMESPACES} application/json" in line and server.rpartition("/")[2] not in line


async def test_client_reads_are_shown_on_the_map():
    record, cookie = await sandbox_of("a"), await cookie_of("a")
    async with Viewer(f"/ws/sandboxes/{record.id}/", cookie) as viewer:
        await viewer.send({"do": "hello"})
        await viewer.receive("branches")
        server = (await fetch_kubeconfig(record, cookie))["server"]
        assert (await call("GET", server, NAMESPACES))[0] == 200

        labels = []
        while "list namespaces" not in labels:
            frame = await viewer.receive("frame")
            labels = [each[-1] for each in frame.get("messages", []) if each[1] == "workstation/api-client"]


async def test_watch_gets_changes_and_ends_when_the_key_is_revoked():
    async with open_page("a") as (record, server):
        watch = request("GET", server, f"{NAMESPACES}?watch=true")
        await watch.send_input({"type": "http.request", "body": b""})
        assert (await watch.receive_output(TIMEOUT))["status"] == 200
        await call("POST", server, NAMESPACES, NEW)
        chunk = b""
        while b'"mine"' not in chunk:
            chunk = (await watch.receive_output(TIMEOUT))["body"]
        assert orjson.loads(chunk)["type"] == "ADDED"

        await (await client_of("a")).post(f"/sandboxes/{record.id}/disconnect/")
        while (await watch.receive_output(TIMEOUT)).get("more_body"):
            pass
        assert (await call("GET", server, NAMESPACES))[0] == 401


async def test_rate_limit_is_shared_between_requests(monkeypatch):
    monkeypatch.setattr(sandbox_clients, "COMMANDS_PER_SECOND", 0)  # nothing comes back
    async with open_page("a") as (record, server):
        for _ in range(2):
            await call("POST", server, NAMESPACES, NEW)
        assert host.worker.sandboxes[record.id].client_api.commands.level == COMMANDS_BURST - 2


@pytest.mark.parametrize(
    ("body", "code"),
    [
        (b"[" * 60_000, 400),
        (b"a: &a [*a]", 400),
        (b"\xff", 400),
        (b"a" * (MANIFEST_LINE_MAX + 1), 413),  # YAML takes long to read
        (b'"' + b"a" * CLIENT_BODY_BYTES_MAX + b'"', 413),
        (b"[" + b"1," * CLIENT_NODES_MAX + b"1]", 400),
    ],
)
async def test_dangerous_bodies_are_refused(body, code):
    async with open_page("a") as (_record, server):
        headers = [(b"host", b"testserver"), (b"content-type", APPLY_PATCH.encode())]
        address = f"{server.partition('testserver')[2]}{NAMESPACES}/mine?fieldManager=me"
        sent = HttpCommunicator(application, "PATCH", address, body, headers)
        assert (await sent.get_response(timeout=TIMEOUT))["status"] == code


async def test_write_over_the_limit_of_manifests_is_forbidden(monkeypatch):
    monkeypatch.setattr(store, "MANIFESTS_TOTAL_LENGTH_MAX", 1_000)
    large = {**NEW, "metadata": {"name": "mine", "annotations": {"a": "a" * 3_000}}}
    async with open_page("a") as (_record, server):
        code, status = await call("POST", server, NAMESPACES, large)

    assert (code, status["reason"]) == (403, "Forbidden") and "long manifests" in status["message"]


async def test_long_list_is_encoded_in_parts():
    async with open_page("a") as (_record, server):
        code, found = await call("GET", server, "/api/v1/events")

    names = [each["metadata"]["uid"] for each in found["items"]]
    assert code == 200 and len(set(names)) == len(names) > ENTRIES_PER_SLICE


async def test_large_custom_resource_definition_is_accepted():
    texts = {f"field{number}": {"type": "string", "description": "x" * 1000} for number in range(400)}
    version = {
        "name": "v1",
        "served": True,
        "storage": True,
        "schema": {"openAPIV3Schema": {"type": "object", "properties": texts}},
    }
    names = {"plural": "lamps", "kind": "Lamp"}
    spec = {"group": "home.example.com", "scope": "Namespaced", "names": names, "versions": [version]}
    definition = {"metadata": {"name": "lamps.home.example.com"}, "spec": spec}
    async with open_page("a") as (record, server):
        path = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions"
        assert (await call("POST", server, path, definition))[0] == 201
        (line,) = await lines()
        assert len(line) > 400_000
        saved = await sync_to_async(store.load)(record.id)
        assert saved.tape.lines[0][1] == line


async def test_key_is_revoked_when_the_sandbox_changes_owner():
    async with open_page("a") as (_record, server):
        watch = request("GET", server, f"{NAMESPACES}?watch=true")
        await watch.send_input({"type": "http.request", "body": b""})
        assert (await watch.receive_output(TIMEOUT))["status"] == 200

        await sync_to_async(hand_over)(source="a", target="b")

        while (await watch.receive_output(TIMEOUT)).get("more_body"):
            pass
        assert (await call("GET", server, NAMESPACES))[0] == 401


async def test_disconnect_closes_an_open_shell():
    async with open_page("a") as (record, server):
        _, pods = await call("GET", server, f"{NAMESPACES}/shop/pods")
        pod = f"{NAMESPACES}/shop/pods/{pods['items'][0]['metadata']['name']}"
        address = f"{server.partition('testserver')[2]}{pod}/exec?command=sh&stdin=true&tty=true"
        shell = WebsocketCommunicator(application, address, [(b"host", b"testserver")], ["v5.channel.k8s.io"])
        assert (await shell.connect(TIMEOUT))[0]
        assert await shell.receive_from(TIMEOUT) == b"\x01# "

        await (await client_of("a")).post(f"/sandboxes/{record.id}/disconnect/")
        assert (await shell.receive_output(TIMEOUT))["type"] == "websocket.close"


async def test_past_is_read_only():
    async with open_page("a") as (record, server):
        await call("POST", server, NAMESPACES, NEW)
        await host.travel(record.id, Go(20_000_000))
        assert (await call("GET", server, f"{NAMESPACES}/mine"))[0] == 404
        code, status = await call("DELETE", server, f"{NAMESPACES}/shop")
        assert code == 503 and "Go back to now" in status["message"]
        assert len(await lines()) == 1


async def test_key_works_for_one_sandbox_and_only_while_its_page_is_open():
    async with open_page("a") as (_record, server), open_page("b") as (other, others):
        key = server.rpartition("/")[2]
        assert (await call("GET", others.replace(others.rpartition("/")[2], key), NAMESPACES))[0] == 401
        assert (await call("GET", f"http://testserver/clusters/{other.id}", NAMESPACES))[0] == 401
        await sync_to_async(ClientKey.objects.filter(sandbox=other.id).update)(expires_at=timezone.now())
        assert (await call("GET", others, NAMESPACES))[0] == 401
    code, status = await call("GET", server, NAMESPACES)
    assert code == 503 and "open its page" in status["message"]


async def test_https_uses_a_bearer_token_and_evicts_the_oldest_key():
    async with open_page("a") as (record, server):
        cookie = await cookie_of("a")
        kubeconfigs = [await fetch_kubeconfig(record, cookie, secure=True) for _ in range(CLIENT_KEYS_MAX)]
        assert all(each["server"].endswith(str(record.id)) for each in kubeconfigs)
        newest = kubeconfigs[-1]
        assert (await call("GET", newest["server"], NAMESPACES, None, newest["token"]))[0] == 200
        assert (await call("GET", server, NAMESPACES))[0] == 401
