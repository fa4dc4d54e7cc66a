"""The gateway of `runcluster`, called as a server calls it. test_runcluster.py uses HTTP."""

import asyncio

import orjson
import pytest

from k8sarch.cluster import Cluster, ClusterSpec, parse_command, seconds
from k8sarch.gateway.kubernetes_api import Gateway

PODS = "/api/v1/pods"


async def start_get(
    gateway: Gateway, path: str, query: bytes = b"", sent: list[dict] | None = None
) -> tuple[asyncio.Task, list[dict]]:
    """Start a GET. Return its task and the list of ASGI messages that it sends, which is `sent` if given."""
    request = [{"type": "http.request", "body": b""}]
    sent = [] if sent is None else sent

    async def receive() -> dict:
        return request.pop() if request else await asyncio.Future()

    async def send(message: dict) -> None:
        sent.append(message)
        await asyncio.sleep(0)

    scope = {
        "type": "http",
        "method": "GET",
        "path": path,
        "query_string": query,
        "headers": [(b"host", b"127.0.0.1")],
    }
    task = asyncio.create_task(gateway(scope, receive, send))
    while not gateway.answers and not task.done():
        await asyncio.sleep(0)
    return task, sent


async def test_cluster_error_fails_pending_and_later_requests():
    cluster = Cluster(ClusterSpec(control_planes=1, workers=1, app="none"))
    gateway = Gateway(cluster, "max")
    client = cluster.workstation_process("api-client")
    cluster.world.schedule(1, client, lambda _argument: 1 / 0, None, ())

    for _ in range(2):
        task, sent = await start_get(gateway, PODS)
        await task
        assert sent[0]["status"] == 500
        assert "start it again" in orjson.loads(sent[1]["body"])["message"]


async def test_cancelled_pending_watch_is_cleaned_up():
    cluster = Cluster(ClusterSpec(control_planes=1, workers=1, app="none"))
    gateway = Gateway(cluster, 0.001)  # no API server runs yet, and none will soon
    client = cluster.workstation_process("api-client")
    task, _answered = await start_get(gateway, PODS, b"watch=1")
    assert client.streams

    task.cancel()
    await asyncio.wait([task])

    assert not client.streams and not client.client.informers


async def test_responses_are_serialized_one_at_a_time():
    gateway = Gateway(Cluster(ClusterSpec(control_planes=1, workers=1, app="none")), "max")
    sent: list[dict] = []
    tasks = [(await start_get(gateway, PODS, sent=sent))[0] for _ in range(5)]
    await asyncio.gather(*tasks)

    assert [message["type"] for message in sent] == ["http.response.start", "http.response.body"] * 5


async def test_watch_limit_does_not_block_other_requests(monkeypatch):
    monkeypatch.setattr(Gateway, "calls_max", 1)
    monkeypatch.setattr(Gateway, "watches_max", 1)
    gateway = Gateway(Cluster(ClusterSpec(control_planes=1, workers=1, app="none")), "max")
    watch, _events = await start_get(gateway, PODS, b"watch=1")
    while not gateway.watches:
        await asyncio.sleep(0)

    for query, code in ((b"watch=1", 503), (b"", 200)):
        call, sent = await start_get(gateway, PODS, query)
        await call
        assert sent[0]["status"] == code

    watch.cancel()
    await asyncio.wait([watch])
    assert gateway.watches == 0
    assert not gateway.cluster.workstation_process("api-client").streams


async def run_exec(gateway: Gateway, query: bytes, frames: list, user: bytes = b"") -> list[dict]:
    """Send these frames to a `kubectl exec` WebSocket and return the ASGI messages that it sends."""
    sent: list[dict] = []
    received = [
        {"type": "websocket.connect"},
        *(
            {"type": "websocket.receive", "text" if isinstance(each, str) else "bytes": each}
            for each in frames
        ),
    ]
    scope = {
        "type": "websocket",
        "path": "/api/v1/namespaces/default/pods/web/exec",
        "query_string": query,
        "headers": [(b"host", b"127.0.0.1"), *([(b"impersonate-user", user)] if user else [])],
        "subprotocols": ["v5.channel.k8s.io"],
    }

    async def receive() -> dict:
        return received.pop(0) if received else {"type": "websocket.disconnect"}

    async def send(message: dict) -> None:
        sent.append(message)

    await gateway(scope, receive, send)
    return sent


@pytest.fixture
def web() -> Gateway:
    """A cluster with a running pod."""
    cluster = Cluster(ClusterSpec(control_planes=1, workers=1, app="none"))
    cluster.run(seconds(10))
    cluster.execute(parse_command("kubectl run web --image=nginx"))
    cluster.run(seconds(20))
    return Gateway(cluster, "max")


async def test_exec_reports_stderr_and_exit_code_on_their_channels(web):
    opened, *frames, closed = await run_exec(web, b"command=ls&command=/nowhere&stdout=true", [])

    assert opened == {"type": "websocket.accept", "subprotocol": "v5.channel.k8s.io"}
    assert [frame["bytes"][0] for frame in frames] == [2, 3]
    assert orjson.loads(frames[-1]["bytes"][1:])["details"]["causes"] == [
        {"reason": "ExitCode", "message": "2"}
    ]
    assert closed["type"] == "websocket.close" and not web.sockets


async def test_exec_streams_stdin_only_to_commands_that_read_it(web):
    query = b"&stdin=true&stdout=true"
    for_nobody = await run_exec(web, b"command=hostname" + query, [])
    echoed = await run_exec(
        web, b"command=cat" + query, ["\x00one\n", b"\x00two \xc3", b"\x00\xa9\n", b"\xff\x00"]
    )

    assert [frame.get("bytes", b"")[:4] for frame in for_nobody] == [b"", b"\x01web", b'\x03{"m', b""]
    assert [frame["bytes"] for frame in echoed[1:-2]] == [b"\x01one\n", "\x01two é\n".encode()]
    assert b"Success" in echoed[-2]["bytes"]


async def test_exec_can_run_for_minutes(web):
    sent = await run_exec(web, b"command=sleep&command=200&stdout=true", [])

    assert b"Success" in sent[-2]["bytes"] and web.cluster.now > seconds(200)


async def test_interactive_shell_runs_line_by_line(web):
    typed = [b"\x00cd /usr\r", b"\x00pwdx\x7f\r", b"\x00exit 3\r"]
    frames = await run_exec(web, b"command=sh&stdin=true&stdout=true&tty=true", typed)
    shown = b"".join(frame["bytes"][1:] for frame in frames if frame.get("bytes", b"\3")[0] == 1)

    assert shown == b"# cd /usr\r\n# pwdx\b \b\r\n/usr\r\n# exit 3\r\n"
    assert b'"message":"3"' in frames[-2]["bytes"]


async def test_invalid_or_forbidden_exec_is_refused(web):
    assert await run_exec(web, b"command=ls&container=side", []) == [{"type": "websocket.close"}]
    assert await run_exec(web, b"command=cat&stdin=true", [b"\0" + b"x" * 70_000] * 2) != []
    assert await run_exec(web, b"command=ls", [], user=b"ann") == [{"type": "websocket.close"}]
    assert web.sockets == 0


async def test_service_proxy_reaches_one_of_its_pods(web):
    for line in ("kubectl expose pod web --port=80", "kubectl create service clusterip none --tcp=80"):
        web.cluster.execute(parse_command(line))
    web.cluster.run(seconds(25))

    async def asked(name: str) -> tuple[int, bytes]:
        task, sent = await start_get(web, f"/api/v1/namespaces/default/{name}/proxy/")
        await task
        return sent[0]["status"], sent[1]["body"]

    assert await asked("services/web:80") == await asked("pods/web")
    assert (await asked("services/web"))[0] == 200 and b"Welcome" in (await asked("services/web"))[1]
    for name, why in (
        ("services/none", b"no endpoints available"),
        ("services/web:81", b"no service port"),
        ("pods/web:81", b":81: connect: connection refused"),
    ):
        code, text = await asked(name)
        assert code == 503 and why in text


async def test_proxied_pages_are_sandboxed_by_csp(web):
    task, sent = await start_get(web, "/api/v1/namespaces/default/pods/web/proxy/")
    await task
    headers = dict(sent[0]["headers"])
    assert headers[b"content-type"].startswith(b"text/html")
    assert headers[b"content-security-policy"] == b"sandbox"


async def test_following_the_log_of_a_finished_container_ends(web):
    web.cluster.execute(parse_command("kubectl run done --image=busybox --restart=Never -- echo hi"))
    web.cluster.run(seconds(40))
    task, sent = await start_get(web, "/api/v1/namespaces/default/pods/done/log", b"follow=true")
    await task

    assert b"".join(message.get("body", b"") for message in sent) == b"hi\n"
