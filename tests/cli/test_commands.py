"""Starting the site: commands, settings, headers and WebSocket origins."""

import ast
import os
import socket
import stat
import subprocess
import sys

import pytest

from k8sarch import settings as site_settings
from k8sarch.asgi import NOT_FOUND, application
from k8sarch.cli import COMMANDS, addresses, up
from k8sarch.cluster import release
from k8sarch.paths import ROOT
from tests.support.communicators import WebsocketCommunicator
from tests.support.timeouts import TIMEOUT


def python(source: str, *arguments: str, **variables: str) -> subprocess.CompletedProcess[str]:
    """What came of running `source` in a Python of its own."""
    return subprocess.run(
        [sys.executable, "-c", source, *arguments],
        env={**os.environ, **variables},
        cwd=ROOT,
        capture_output=True,
        text=True,
        timeout=TIMEOUT,
    )


# ── commands ──


def test_manage_py_gives_advice_on_an_old_python():
    source = (ROOT / "manage.py").read_text()
    ast.parse(source, feature_version=(3, 7))

    ended = python(
        "import sys; sys.version_info = (3, 9, 2); sys.argv = ['manage.py', 'up']\n"
        "exec(open('manage.py').read())"
    )

    assert ended.returncode == 1
    assert ended.stderr.startswith("k8sarch needs Python 3.11 or newer and this is 3.9; ")
    assert "python3.11 manage.py up" in ended.stderr


def test_every_command_can_be_loaded():
    assert all(callable(command.load()) for command in COMMANDS.values())


@pytest.mark.slow
def test_runserver_refers_to_up():
    ended = subprocess.run(
        [sys.executable, "manage.py", "runserver"], cwd=ROOT, capture_output=True, text=True, timeout=TIMEOUT
    )

    assert ended.stderr.strip() == "runserver does not support WebSockets; type: python3 manage.py up"


@pytest.mark.slow
def test_port_in_use_suggests_another():
    with socket.create_server(("127.0.0.1", 0)) as taken:
        port = taken.getsockname()[1]
        ended = subprocess.run(
            [sys.executable, "manage.py", "up", "--port", str(port)],
            cwd=ROOT,
            capture_output=True,
            text=True,
            timeout=TIMEOUT,
        )

    assert ended.returncode == 1
    assert ended.stderr.strip() == f"Port {port} is in use; type: python3 manage.py up --port {port + 1}"


# ── settings ──


def test_secret_key_is_created_once_and_private(tmp_path):
    first = site_settings.kept_secret(tmp_path / "secret-key")

    assert len(first) > 50
    assert site_settings.kept_secret(tmp_path / "secret-key") == first
    assert stat.S_IMODE((tmp_path / "secret-key").stat().st_mode) == 0o600
    assert [path.name for path in tmp_path.iterdir()] == ["secret-key"]


SHOW = "from k8sarch import settings; print(settings.DEBUG, settings.ALLOWED_HOSTS)"


def test_defaults_are_no_debug_and_loopback_only(tmp_path):
    plain = python(SHOW, K8SARCH_DATA=str(tmp_path))
    asked = python(SHOW, K8SARCH_DATA=str(tmp_path), K8SARCH_DEBUG="1", K8SARCH_HOSTS="a.example,10.0.0.7")

    assert plain.stdout.strip() == "False ['127.0.0.1', 'localhost']"
    assert asked.stdout.strip() == "True ['127.0.0.1', 'localhost', 'a.example', '10.0.0.7']"


def test_pages_have_strict_security_headers(client):
    response = client.get("/catalogue/")

    assert response.status_code == 200
    policy = dict(
        part.split(" ", 1) for part in response.headers["Content-Security-Policy"].split("; ") if " " in part
    )
    assert policy["default-src"] == "'none'"
    assert policy["script-src"] == policy["style-src"] == policy["connect-src"] == "'self'"
    assert policy["img-src"] == "'self' data:"
    assert policy["frame-ancestors"] == "'none'"
    assert response.headers["X-Content-Type-Options"] == "nosniff"
    assert response.headers["X-Frame-Options"] == "DENY"
    assert response.headers["Referrer-Policy"] == "same-origin"


def test_unknown_host_is_refused(client):
    refused = client.get("/join/", headers={"host": "elsewhere.example"})

    assert refused.status_code == 400
    assert "does not accept the name elsewhere.example" in refused.content.decode()
    assert "K8SARCH_HOSTS" in refused.content.decode()
    assert "K8SARCH_HOSTS" not in client.get("/join/", headers={"content-length": "x"}).content.decode()


@pytest.mark.django_db
def test_sqlite_is_durable_and_waits_for_writers():
    from django.db import connection

    with connection.cursor() as cursor:
        answers = [
            cursor.execute(f"PRAGMA {name}").fetchone()[0]
            for name in ("journal_mode", "synchronous", "busy_timeout", "foreign_keys")
        ]

    assert answers == ["wal", 2, 20_000, 1]
    assert connection.transaction_mode == "IMMEDIATE"


# ── WebSockets ──


def opened(path: str, origin: str) -> WebsocketCommunicator:
    """A WebSocket that a page of `origin` opens at `path` of the host 127.0.0.1:8000."""
    headers = [(b"origin", origin.encode()), (b"host", b"127.0.0.1:8000")]
    return WebsocketCommunicator(application, path, headers=headers)


@pytest.mark.django_db(transaction=True)
async def test_unknown_websocket_path_is_accepted_and_closed():
    socket_ = opened("/ws/nothing/", "http://127.0.0.1:8000")

    accepted, _ = await socket_.connect(timeout=TIMEOUT)

    assert accepted
    assert await socket_.receive_output(TIMEOUT) == {"type": "websocket.close", "code": NOT_FOUND}


@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize("page", ["http://elsewhere.example", "http://127.0.0.1:8001", "null", ""])
async def test_cross_origin_websocket_is_refused(page):
    accepted, _ = await opened("/ws/nothing/", page).connect(timeout=TIMEOUT)

    assert not accepted


# ── the start ──


def test_local_addresses_are_valid_host_names():
    found = addresses.find_own_hosts()

    assert all(addresses.HOST_NAME.fullmatch(host) and not addresses.is_loopback(host) for host in found)
    assert len(found) == len(set(found))


def test_port_is_free_only_without_a_listener():
    with socket.create_server(("127.0.0.1", 0)) as taken:
        port = taken.getsockname()[1]
        assert not addresses.is_port_free("127.0.0.1", port)
        assert not addresses.is_port_free("0.0.0.0", port)
    assert addresses.is_port_free("127.0.0.1", port)


@pytest.mark.slow
def test_release_stamp_is_repaired_and_optional(tmp_path):
    expected, stamp = release(), tmp_path / "release-stamp"
    stamp.write_bytes(b"\xff damaged")

    up.prepare_release(tmp_path)
    assert stamp.read_text().split()[0] == release() == expected

    up.prepare_release(stamp)  # not a folder, so nothing can be read or written
    assert release() == expected


def test_start_ends_with_a_message_if_the_lessons_are_invalid(settings, tmp_path):
    settings.LESSON_CONTENT = tmp_path

    with pytest.raises(SystemExit, match="The lessons cannot be read: .* there is no course here"):
        up.load_site()
