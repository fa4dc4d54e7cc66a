"""One cluster served over HTTP: the official Python client uses it, and bad input gets a Status while
everything goes on."""

import json
import os
import select
import socket
import ssl
import subprocess
import sys
from base64 import b64decode
from contextlib import ExitStack, closing, contextmanager
from datetime import UTC, datetime, timedelta
from http.client import HTTPConnection
from urllib.error import HTTPError
from urllib.request import Request, urlopen

import pytest
import yaml
from kubernetes import client, config, watch

from k8sarch.cli.programs import find_kubectl
from k8sarch.sandbox.limits import API_BODY_BYTES_MAX, API_DEPTH_MAX
from k8sarch.site.limits import IDLE_CONNECTIONS_MAX, OPEN_FILES, UNSENT_BYTES_MAX
from k8sarch.site.open_files import allow_open_files
from tests.support.servers import ROOT, answer_to
from tests.support.timeouts import TIMEOUT

pytestmark = pytest.mark.server
STARTED = datetime.now(UTC).replace(microsecond=0) - timedelta(minutes=1)


@contextmanager
def runcluster(kubeconfig, *options):
    """Yield the URL of a running cluster and the path of its kubeconfig."""
    command = [sys.executable, ROOT / "manage.py", "runcluster", "--speed", "max", "--kubeconfig", kubeconfig]
    environment = {**os.environ, "K8SARCH_NO_VENV": "1"}
    with subprocess.Popen(
        [*command, *options], env=environment, stdout=subprocess.PIPE, text=True
    ) as process:
        try:
            line = next((line for line in process.stdout if line.startswith("Ready ")), None)
            assert line, "runcluster ended without saying Ready"
            yield line.split()[1], kubeconfig
        finally:
            process.terminate()


@pytest.fixture(scope="module")
def cluster(tmp_path_factory):
    with runcluster(tmp_path_factory.mktemp("kube") / "config", "--plain-http") as started:
        yield started


@pytest.fixture(scope="module")
def tls_cluster(tmp_path_factory):
    with runcluster(tmp_path_factory.mktemp("kube") / "config") as started:
        yield started


def deployment(name, replicas=3):
    labels = {"app": name}
    return {
        "apiVersion": "apps/v1",
        "kind": "Deployment",
        "metadata": {"name": name},
        "spec": {
            "replicas": replicas,
            "selector": {"matchLabels": labels},
            "template": {
                "metadata": {"labels": labels},
                "spec": {"containers": [{"name": "web", "image": "shop/web:1.0"}]},
            },
        },
    }


def test_official_client_creates_watches_and_deletes(tls_cluster):
    _, kubeconfig = tls_cluster
    api_client = config.new_client_from_config(str(kubeconfig))
    apps, core = client.AppsV1Api(api_client), client.CoreV1Api(api_client)

    apps.create_namespaced_deployment("default", deployment("hello"))
    ready = set()
    for event in watch.Watch().stream(
        core.list_namespaced_pod, "default", label_selector="app=hello", timeout_seconds=120
    ):
        pod = event["object"]
        if any(
            condition.type == "Ready" and condition.status == "True"
            for condition in pod.status.conditions or []
        ):
            ready.add(pod.metadata.name)
        if len(ready) == 3:
            break
    scaled = apps.patch_namespaced_deployment(
        "hello", "default", [{"op": "replace", "path": "/spec/replicas", "value": 1}]
    )
    apps.delete_namespaced_deployment("hello", "default")
    gone = set()
    since = {
        "label_selector": "app=hello",
        "resource_version": scaled.metadata.resource_version,
        "timeout_seconds": 240,
    }
    for event in watch.Watch().stream(core.list_namespaced_pod, "default", **since):
        if event["type"] == "DELETED":
            gone.add(event["object"].metadata.name)
        if ready <= gone:
            break

    assert len(ready) == 3 and ready <= gone
    assert scaled.spec.replicas == 1
    with pytest.raises(client.ApiException) as gone_too:
        apps.read_namespaced_deployment("hello", "default")
    assert gone_too.value.status == 404
    assert core.list_node().items[0].status.conditions


def ask(address, path, body=None, method=None, content_type="application/json"):
    """(code, document) of one request."""
    data = body if body is None or isinstance(body, bytes) else json.dumps(body).encode()
    request = Request(address + path, data, {"Content-Type": content_type}, method=method)
    try:
        with urlopen(request, timeout=TIMEOUT) as answer:
            return answer.status, json.loads(answer.read())
    except HTTPError as error:
        with error:
            return error.code, json.loads(error.read())


PODS = "/api/v1/namespaces/default/pods"
FAULTS, POWER_OFF = "/k8sarch/faults", b"fault power_off machine=worker-3"
DEPLOYMENTS = "/apis/apps/v1/namespaces/default/deployments"


def test_deleting_a_service_returns_it(cluster):
    _, kubeconfig = cluster
    core = client.CoreV1Api(config.new_client_from_config(str(kubeconfig)))
    service = {"metadata": {"name": "gone"}, "spec": {"ports": [{"port": 80}]}}

    core.create_namespaced_service("default", service)

    assert core.delete_namespaced_service("gone", "default").spec.ports[0].port == 80


def test_curl_gets_indented_json(cluster):
    address, _ = cluster
    asked = Request(f"{address}/api", headers={"User-Agent": "curl/8.5"})

    with urlopen(asked) as for_people, urlopen(f"{address}/api") as plain:
        assert for_people.read().startswith(b'{\n  "kind": "APIVersions",\n  "versions"')
        assert plain.read().endswith(b"}\n")


@pytest.mark.parametrize(
    ("path", "body", "method", "content_type", "code", "reason"),
    [
        (PODS, b"{", "POST", "application/json", 400, "BadRequest"),
        (PODS, b"[" * 5_000 + b"]" * 5_000, "POST", "application/json", 400, "BadRequest"),
        (
            PODS,
            b'{"a":' * (API_DEPTH_MAX + 1) + b"1" + b"}" * (API_DEPTH_MAX + 1),
            "POST",
            "application/json",
            400,
            "BadRequest",
        ),
        (PODS, b"NaN", "POST", "application/json", 400, "BadRequest"),
        (PODS, b"\xff\xfe", "POST", "application/json", 400, "BadRequest"),
        (PODS, [], "POST", "application/json", 400, "BadRequest"),
        (PODS, "text", "POST", "application/json", 400, "BadRequest"),
        (
            PODS,
            {
                "apiVersion": "v1",
                "kind": "Pod",
                "metadata": {"name": "Bad_Name"},
                "spec": {"containers": [{"name": "a", "image": "b"}]},
            },
            "POST",
            "application/json",
            422,
            "Invalid",
        ),
        (
            PODS,
            {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "a"}, "spec": {}},
            "POST",
            "application/json",
            422,
            "Invalid",
        ),
        (DEPLOYMENTS, {**deployment("x"), "kind": "Pod"}, "POST", "application/json", 400, "BadRequest"),
        (
            DEPLOYMENTS,
            {**deployment("x"), "spec": {**deployment("x")["spec"], "replicas": "three"}},
            "POST",
            "application/json",
            400,
            "BadRequest",
        ),
        (
            DEPLOYMENTS,
            {**deployment("x"), "spec": {**deployment("x")["spec"], "replicas": -1}},
            "POST",
            "application/json",
            422,
            "Invalid",
        ),
        (
            "/api/v1/namespaces/nowhere/pods",
            {
                "apiVersion": "v1",
                "kind": "Pod",
                "metadata": {"name": "a"},
                "spec": {"containers": [{"name": "a", "image": "b"}]},
            },
            "POST",
            "application/json",
            404,
            "NotFound",
        ),
        (PODS + "/nobody", None, "GET", "application/json", 404, "NotFound"),
        ("/api/v1/unicorns", None, "GET", "application/json", 404, "NotFound"),
        ("/apis/example.com/v1/unicorns", None, "GET", "application/json", 404, "NotFound"),
        (PODS + "?labelSelector=a%20in%20(", None, "GET", "application/json", 400, "BadRequest"),
        (PODS + "?fieldSelector=spec.unicorn%3D1", None, "GET", "application/json", 400, "BadRequest"),
        (PODS + "?resourceVersion=abc", None, "GET", "application/json", 400, "BadRequest"),
        (PODS + "/a", {}, "PATCH", "text/plain", 415, "UnsupportedMediaType"),
        ("/api/v1/namespaces/default", None, "DELETE", "application/json", 403, "Forbidden"),
        ("/", None, "TRACE", "application/json", 404, "NotFound"),
    ],
)
def test_bad_input_gets_a_status(cluster, path, body, method, content_type, code, reason):
    address, _ = cluster
    got, status = ask(address, path, body, method, content_type)

    assert (got, status["kind"], status["status"], status["reason"]) == (code, "Status", "Failure", reason)
    assert status["message"] and "Traceback" not in status["message"]
    assert ask(address, "/api/v1/nodes")[0] == 200


def test_stale_resource_version_is_a_conflict(cluster):
    address, _ = cluster
    _, created = ask(address, DEPLOYMENTS, deployment("versions", 1))
    assert datetime.fromisoformat(created["metadata"]["creationTimestamp"]) > STARTED, "clients compute ages"
    _, changed = ask(
        address,
        f"{DEPLOYMENTS}/versions",
        {"metadata": {"labels": {"seen": "yes"}}},
        "PATCH",
        "application/merge-patch+json",
    )
    code, status = ask(
        address, f"{DEPLOYMENTS}/versions", {**created, "spec": {**created["spec"], "replicas": 9}}, "PUT"
    )
    _, now = ask(address, f"{DEPLOYMENTS}/versions")

    assert (code, status["reason"]) == (409, "Conflict")
    assert now["metadata"]["labels"] == changed["metadata"]["labels"]
    assert now["spec"]["replicas"] == 1


def test_oversized_body_is_refused_before_it_is_read(cluster):
    address, _ = cluster
    port = int(address.rpartition(":")[2])
    announced = answer_to(
        port, f"POST {PODS} HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Length: {API_BODY_BYTES_MAX + 1}\r\n"
    )
    code, status = ask(address, PODS, b" " * (API_BODY_BYTES_MAX + 1), "POST")

    assert announced.startswith(b"HTTP/1.1 413 ") and b"RequestEntityTooLarge" in announced
    assert (code, status["reason"]) == (413, "RequestEntityTooLarge")
    assert ask(address, "/api/v1/nodes")[0] == 200


def test_unread_watches_are_closed_above_the_buffer_limit(cluster):
    address, _ = cluster
    maps = "/api/v1/namespaces/default/configmaps"
    for number in range(50):
        assert (
            ask(address, maps, {"metadata": {"name": f"m{number}"}, "data": {"a": "x" * 190_000}})[0] == 201
        )
    watches = 3 * UNSENT_BYTES_MAX // (50 * 190_000)  # the system's own buffers take half of each
    query = "watch=1&resourceVersion=0&timeoutSeconds=1000000000"  # no time-out ends it

    with ExitStack() as opened:
        ended = select.poll()
        for _ in range(watches):
            client = socket.create_connection(("127.0.0.1", int(address.rpartition(":")[2])))
            ended.register(opened.enter_context(client), select.POLLHUP)
            client.sendall(f"GET {maps}?{query} HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n".encode())
        assert ended.poll(60_000), "the server keeps everything that the clients do not read"

    assert ask(address, maps, method="DELETE")[0] == 200


def test_idle_connections_do_not_block_new_ones(cluster):
    address, _ = cluster
    allow_open_files(OPEN_FILES)
    with ExitStack() as opened:
        for _ in range(IDLE_CONNECTIONS_MAX):
            opened.enter_context(socket.create_connection(("127.0.0.1", int(address.rpartition(":")[2]))))

        assert ask(address, "/api/v1/nodes")[0] == 200


@pytest.mark.parametrize(
    ("headers", "code"),
    [
        ({"Host": "evil.example"}, 400),  # DNS rebinding: its owner points the name at 127.0.0.1
        ({"Host": "evil.example", "Origin": "http://evil.example", "Sec-Fetch-Site": "same-origin"}, 400),
        ({"Origin": "http://evil.example"}, 403),
        ({"Origin": "null"}, 403),
        ({"Origin": "http://127.0.0.1:1"}, 403),  # another program's page on this machine
        ({"Sec-Fetch-Site": "cross-site"}, 403),
        ({"Sec-Fetch-Site": "same-site"}, 403),
        ({"Content-Type": "text/plain"}, 415),  # the types that a page may send anywhere without asking
        ({"Content-Type": "application/x-www-form-urlencoded"}, 415),
        ({"Content-Type": "multipart/form-data; boundary=x"}, 415),
    ],
)
def test_web_page_cannot_change_the_cluster(cluster, headers, code):
    address, _ = cluster
    body = json.dumps(deployment("from-a-page")).encode()
    request = Request(address + DEPLOYMENTS, body, {"Content-Type": "application/json", **headers})

    with pytest.raises(HTTPError) as refused:
        urlopen(request, timeout=TIMEOUT)

    with refused.value as answer:
        assert (answer.code, json.load(answer)["kind"]) == (code, "Status")
    assert ask(address, f"{DEPLOYMENTS}/from-a-page")[0] == 404


@pytest.mark.needs("kubectl")
def test_real_kubectl_changes_the_cluster(tls_cluster, tmp_path):
    _, kubeconfig = tls_cluster
    (tmp_path / "web.json").write_text(json.dumps(deployment("by-kubectl", 1)))

    program = find_kubectl()

    def kubectl(*arguments):
        return subprocess.run(
            [program, "--kubeconfig", str(kubeconfig), "--cache-dir", str(tmp_path / "cache"), *arguments],
            capture_output=True,
            text=True,
            timeout=TIMEOUT,
        )

    def answer(*arguments):
        done = kubectl(*arguments)
        assert done.returncode == 0, done.stderr
        return done.stdout

    web = str(tmp_path / "web.json")
    assert answer("apply", "-f", web) == "deployment.apps/by-kubectl created\n"
    assert answer("apply", "-f", web) == "deployment.apps/by-kubectl unchanged\n"
    assert "successfully rolled out" in answer("rollout", "status", "deployment/by-kubectl")
    assert answer("get", "deployment/by-kubectl").split("\n")[1].split()[:4] == [
        "by-kubectl",
        "1/1",
        "1",
        "1",
    ]
    answer("create", "configmap", "by-kubectl", "--from-literal=a=b")  # in protobuf
    assert answer("get", "configmap/by-kubectl", "-o", "jsonpath={.data.a}") == "b"
    assert "FIELDS:" in answer("explain", "deployment.spec")
    some = {"apiVersion": "v1", "kind": "List", "items": [deployment("by-kubectl", 2)]}
    (tmp_path / "list.json").write_text(json.dumps(some))
    assert answer("apply", "-f", str(tmp_path / "list.json")) == "deployment.apps/by-kubectl configured\n"
    (tmp_path / "tab.json").write_text('{"apiVersion": "example.com/v1", "kind": "Tab", "metadata": {}}')
    assert 'no matches for kind "Tab"' in kubectl("apply", "-f", str(tmp_path / "tab.json")).stderr
    answer("delete", "deployment/by-kubectl", "configmap/by-kubectl", "--wait=false")

    wrong = deployment("by-kubectl", 1)
    wrong["spec"]["replcas"] = wrong["spec"].pop("replicas")
    (tmp_path / "web.json").write_text(json.dumps(wrong))
    assert 'unknown field "spec.replcas"' in kubectl("apply", "-f", web).stderr


def ask_over_tls(tls_cluster, path, body=None, token=None):
    """(code, text) of one request, by default with the administrator's token."""
    address, kubeconfig = tls_cluster
    written = yaml.safe_load(kubeconfig.read_text())
    authority = b64decode(written["clusters"][0]["cluster"]["certificate-authority-data"]).decode()
    token = written["users"][0]["user"]["token"] if token is None else token
    headers = {"Content-Type": "application/json", **({"Authorization": f"Bearer {token}"} if token else {})}
    context = ssl.create_default_context(cadata=authority)
    try:
        answer = urlopen(Request(address + path, body, headers), timeout=TIMEOUT, context=context)
    except HTTPError as error:
        answer = error
    with answer:
        return answer.status, answer.read().decode()


def test_each_token_has_its_own_rights(tls_cluster):
    _, issued = ask_over_tls(tls_cluster, "/api/v1/namespaces/default/serviceaccounts/default/token", b"{}")
    tokens = (None, json.loads(issued)["status"]["token"], "guessed", "")

    assert [ask_over_tls(tls_cluster, PODS, token=token)[0] for token in tokens] == [200, 403, 401, 401]
    assert [ask_over_tls(tls_cluster, FAULTS, POWER_OFF, token)[0] for token in tokens[1:]] == [401] * 3
    assert ask_over_tls(tls_cluster, "/readyz", token="") == (200, "ok")
    assert tls_cluster[1].stat().st_mode & 0o077 == 0


def test_fragment_does_not_hide_a_wrong_token(cluster):
    with closing(HTTPConnection(cluster[0].removeprefix("http://"), timeout=TIMEOUT)) as connection:
        connection.request("GET", f"{PODS}?limit=1&a=#", headers={"Authorization": "Bearer guessed"})

        assert connection.getresponse().status == 401


def test_fault_starts_and_ends(tls_cluster):
    core = client.CoreV1Api(config.new_client_from_config(str(tls_cluster[1])))

    def ready_becomes(status):
        events = watch.Watch().stream(
            core.list_node, field_selector="metadata.name=worker-3", timeout_seconds=300
        )
        return any(
            (each.type, each.status) == ("Ready", status)
            for event in events
            for each in event["object"].status.conditions
        )

    assert ask_over_tls(tls_cluster, FAULTS, POWER_OFF)[0] == 200
    assert ready_becomes("Unknown")
    assert ask_over_tls(tls_cluster, FAULTS, POWER_OFF.replace(b"fault", b"heal"))[0] == 200
    assert ready_becomes("True")


@pytest.mark.parametrize(
    "body",
    [None, b"kubectl delete nodes --all", b"fault flood", b"fault power_off machine=absent", b"fault \xff"],
)
def test_wrong_fault_is_a_bad_request(tls_cluster, body):
    assert ask_over_tls(tls_cluster, FAULTS, body)[0] == 400
