"""Starting the site: the virtual environment, settings, headers, WebSocket origins and `up --classroom`."""

import ast
import http.client
import os
import re
import socket
import stat
import subprocess
import sys
from collections.abc import Iterator

import pytest
from websockets.exceptions import ConnectionClosed, InvalidStatus
from websockets.sync.client import ClientConnection, connect

from k8sarch import settings as site_settings
from k8sarch.asgi import NOT_FOUND, application
from k8sarch.cli import COMMANDS, addresses, environment, up
from k8sarch.cluster import release
from tests.support.communicators import WebsocketCommunicator
from tests.support.patience import PATIENCE
from tests.support.servers import ROOT, Server


def python(source: str, *arguments: str, **variables: str) -> subprocess.CompletedProcess[str]:
    """What came of running `source` in a Python of its own."""
    return subprocess.run(
        [sys.executable, "-c", source, *arguments],
        env={**os.environ, **variables},
        cwd=ROOT,
        capture_output=True,
        text=True,
        timeout=PATIENCE,
    )


# ── the environment ──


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


def test_missing_venv_module_is_reported_with_advice(tmp_path):
    ended = python(
        "import sys, pathlib; sys.modules['venv'] = None\n"
        "from k8sarch.cli import environment\n"
        "environment.make(pathlib.Path(sys.argv[1]))",
        str(tmp_path / "venv"),
    )

    assert ended.returncode == 1
    assert re.search(r"(apt install python3\.\d+-venv|install them)$", ended.stderr.strip())
    assert len(ended.stderr.strip().splitlines()) == 1


def test_created_environment_is_usable(tmp_path):
    environment.make(tmp_path / "venv")

    assert environment.is_usable(tmp_path / "venv")
    assert not environment.is_usable(tmp_path / "nothing")


def test_environment_with_all_packages_is_used_unchanged():
    assert environment.has_packages(environment.RUNTIME)
    assert environment.has_packages(environment.TESTS)
    environment.ensure(environment.RUNTIME, environment.TESTS)


def test_stamp_changes_with_the_requirements(tmp_path):
    packages = tmp_path / "requirements.txt"
    packages.write_text("django==5.2\n")
    before = environment.stamp(packages)
    packages.write_text("django==5.3\n")

    assert environment.stamp(packages) != before


def test_requirements_and_lock_files_are_parsed():
    assert environment.named_packages("# why\nDjango>=5,<6  # site\nx>=1 ; sys_platform\n") == ["django"]
    assert environment.locked_versions("a==1 \\\n    --hash=x\nb==2 ; win\nb==3 ; linux\n") == {
        "a": ["1"],
        "b": ["2", "3"],
    }


@pytest.mark.parametrize(
    "lock", [environment.RUNTIME, environment.BUILD, environment.TESTS], ids=["runtime", "build", "tests"]
)
def test_lock_has_every_package_with_hashes_and_no_index_url(lock):
    text = lock.read_text()
    locked = environment.locked_versions(text)

    assert set(environment.named_packages(lock.with_suffix(".in").read_text())) <= set(locked)
    assert text.count("--hash=sha256:") >= len(locked)
    assert "://" not in text and "--index-url" not in text and "--find-links" not in text


def test_both_locks_agree():
    runtime = environment.locked_versions(environment.RUNTIME.read_text())
    tests = environment.locked_versions(environment.TESTS.read_text())

    assert {name: runtime[name] for name in runtime.keys() & tests.keys()} == {
        name: tests[name] for name in runtime.keys() & tests.keys()
    }


def test_every_command_can_be_loaded():
    assert all(callable(command.load()) for command in COMMANDS.values())


def test_runserver_refers_to_up():
    ended = subprocess.run(
        [sys.executable, "manage.py", "runserver"], cwd=ROOT, capture_output=True, text=True, timeout=PATIENCE
    )

    assert ended.stderr.strip() == "runserver does not support WebSockets; type: python3 manage.py up"


def test_port_in_use_suggests_another():
    with socket.create_server(("127.0.0.1", 0)) as taken:
        port = taken.getsockname()[1]
        ended = subprocess.run(
            [sys.executable, "manage.py", "up", "--port", str(port)],
            cwd=ROOT,
            capture_output=True,
            text=True,
            timeout=PATIENCE,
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

    accepted, _ = await socket_.connect(timeout=PATIENCE)

    assert accepted
    assert await socket_.receive_output(PATIENCE) == {"type": "websocket.close", "code": NOT_FOUND}


@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize("page", ["http://elsewhere.example", "http://127.0.0.1:8001", "null", ""])
async def test_cross_origin_websocket_is_refused(page):
    accepted, _ = await opened("/ws/nothing/", page).connect(timeout=PATIENCE)

    assert not accepted


# ── addresses, and the classroom ──


def test_local_addresses_are_valid_host_names():
    found = addresses.of_this_machine()

    assert all(addresses.HOST_NAME.fullmatch(host) and not addresses.is_loopback(host) for host in found)
    assert len(found) == len(set(found))


def test_port_is_free_only_without_a_listener():
    with socket.create_server(("127.0.0.1", 0)) as taken:
        port = taken.getsockname()[1]
        assert not addresses.is_free("127.0.0.1", port)
        assert not addresses.is_free("0.0.0.0", port)
    assert addresses.is_free("127.0.0.1", port)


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


@pytest.fixture(scope="module")
def classroom(tmp_path_factory) -> Iterator[Server]:
    """The site, served to the local network; two names are given, so that there are some on any machine."""
    data = tmp_path_factory.mktemp("classroom")
    server = Server(data, "--classroom", "--name", "school.example", warm_up=True)
    with pytest.MonkeyPatch.context() as patched:
        patched.setenv("K8SARCH_HOSTS", "also.example")
        server.start()
    yield server
    server.stop()


def status_of(server: Server, host: str, path: str = "/join/") -> int:
    """What a page asked at the second loopback address answers to a browser that typed `host`."""
    connection = http.client.HTTPConnection("127.0.0.2", server.port, timeout=PATIENCE)
    connection.request("GET", path, headers={"Host": f"{host}:{server.port}"})
    answer = connection.getresponse()
    connection.close()
    return answer.status


def header_of(server: Server, path: str, name: str) -> str:
    """A header of what `path` answers."""
    connection = http.client.HTTPConnection("127.0.0.1", server.port, timeout=PATIENCE)
    connection.request("GET", path)
    answer = connection.getresponse()
    connection.close()
    return answer.getheader(name, "")


def printed_hosts(server: Server) -> list[str]:
    """The hosts of the join URLs that `up --classroom` printed."""
    return [match[1] for line in server.output if (match := re.search(r"http://([^:/]+):\d+/join/", line))]


def test_classroom_accepts_only_the_printed_hosts(classroom):
    assert {"school.example", "also.example"} <= set(printed_hosts(classroom))
    assert [status_of(classroom, host) for host in printed_hosts(classroom)] == [200] * len(
        printed_hosts(classroom)
    )
    assert status_of(classroom, "127.0.0.2") == 400
    assert status_of(classroom, "other.example") == 400


def test_classroom_accepts_only_same_origin_forms(classroom):
    def posted(origin_host: str) -> int:
        connection = http.client.HTTPConnection("127.0.0.2", classroom.port, timeout=PATIENCE)
        here = f"school.example:{classroom.port}"
        connection.request("GET", "/join/", headers={"Host": here})
        page = connection.getresponse()
        token = re.search(r'name="csrfmiddlewaretoken" value="([^"]+)"', page.read().decode())[1]
        cookies = "; ".join(value.split(";")[0] for name, value in page.getheaders() if name == "Set-Cookie")
        body = f"csrfmiddlewaretoken={token}&code=NONE&nickname=Ada"
        connection.request(
            "POST",
            "/join/",
            body,
            {
                "Host": here,
                "Cookie": cookies,
                "Origin": f"http://{origin_host}:{classroom.port}",
                "Content-Type": "application/x-www-form-urlencoded",
            },
        )
        answer = connection.getresponse()
        connection.close()
        return answer.status

    assert posted("school.example") != 403
    assert posted("other.example") == 403


def test_classroom_accepts_only_same_origin_websockets(classroom):
    def opened_by(page: str, host: str = "school.example") -> ClientConnection:
        way = socket.create_connection(("127.0.0.2", classroom.port), timeout=PATIENCE)
        return connect(f"ws://{host}:{classroom.port}/ws/nothing/", sock=way, origin=page, proxy=None)

    own = f"http://school.example:{classroom.port}"
    with opened_by(own) as admitted, pytest.raises(ConnectionClosed) as closed:
        admitted.recv(timeout=PATIENCE)
    assert closed.value.rcvd.code == NOT_FOUND

    other_name = f"http://other.example:{classroom.port}"
    for page, host in (
        (other_name, "school.example"),
        (other_name, "other.example"),
        (f"{own}1", "school.example"),
    ):
        with pytest.raises(InvalidStatus):
            opened_by(page, host)


def test_only_hashed_static_files_are_immutable(classroom):
    for pattern in ("css/page.*.css", "js/chunks/chunk-????????.js"):
        path = next((classroom.data / "static").glob(pattern)).relative_to(classroom.data)
        assert "immutable" in header_of(classroom, f"/{path}", "Cache-Control")
    assert "max-age=0" in header_of(classroom, "/static/js/sandbox/main.js", "Cache-Control")


def test_classroom_serves_the_health_check(classroom):
    assert status_of(classroom, "school.example", "/healthz") == 200
