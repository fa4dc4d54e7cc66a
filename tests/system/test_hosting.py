"""Hosting: the deployment check, trusted proxies, settings, backup and restore."""

import os
import re
import shutil
import sqlite3
import zipfile
from contextlib import closing
from ipaddress import ip_network
from pathlib import Path

import pytest
from django.conf import settings as site
from django.db import connection
from django.db.migrations.recorder import MigrationRecorder
from django.http import HttpRequest, HttpResponse

from k8sarch.cli import restore, running, up
from k8sarch.database import schema
from k8sarch.site import env
from k8sarch.site.proxies import TrustedProxies
from tests.support.servers import FIRST_START_MEMORY, ROOT, Server, fill, manage

pytestmark = pytest.mark.server

TLS = {"K8SARCH_TLS": "1", "K8SARCH_HOSTS": "school.example", "K8SARCH_PROXIES": "127.0.0.1"}


BEHIND_TLS = """
from django.conf import settings
from django.test import Client
client = Client()
proxy = {"REMOTE_ADDR": "127.0.0.1", "HTTP_X_FORWARDED_PROTO": "https", "HTTP_HOST": "school.example"}
plain = client.get("/join/", headers={"host": "school.example"})
page = client.get("/catalogue/", **proxy)
liar = client.get("/join/", **{**proxy, "REMOTE_ADDR": "10.0.0.1"})
print(plain.status_code, plain["Location"], page.status_code, page["Strict-Transport-Security"])
print(liar.status_code)
print(settings.SESSION_COOKIE_NAME, settings.CSRF_COOKIE_NAME, settings.PUBLIC_ADDRESS)
"""


@pytest.mark.parametrize("environment", [{}, TLS], ids=["in a room", "behind TLS"])
def test_deployment_check_is_clean(tmp_path, environment):
    ended = manage(tmp_path, "check", "--deploy", "--fail-level", "WARNING", **environment)

    assert ended.returncode == 0, ended.stderr
    assert "no issues" in ended.stdout


def test_tls_uses_host_cookies_and_redirects_to_https(tmp_path):
    ended = manage(tmp_path, "shell", "--no-imports", "-c", BEHIND_TLS, **TLS)

    assert ended.returncode == 0, ended.stderr
    assert ended.stdout.splitlines() == [
        "301 https://school.example/join/ 200 max-age=31536000",
        "301",
        "__Host-k8sarch_session __Host-k8sarch_csrf https://school.example",
    ]


def test_welcome_message_shows_the_public_url_behind_a_proxy():
    demo = {"instructor": "ines", "password": "x", "join_code": "ABCD-EFGH"}

    output = up.format_welcome(8000, ["10.0.0.7"], demo, "https://school.example")

    assert "Learner     https://school.example/ " in output and "https://school.example/join/" in output
    assert "http://10.0.0.7" not in output


@pytest.mark.parametrize("options", [["--port", "65536"], ["--port", "-1"], ["--name", "school.example"]])
def test_invalid_options_are_refused(options, capsys):
    with pytest.raises(SystemExit):
        up.parse_arguments(options)

    assert "manage.py up: error" in capsys.readouterr().err


@pytest.mark.django_db
def test_database_of_a_later_release_is_not_migrated():
    schema.refuse_later_database()
    MigrationRecorder(connection).record_applied("courses", "9999_later")

    with pytest.raises(SystemExit, match="later release: it has courses 9999_later. Nothing was changed"):
        schema.refuse_later_database()


def test_commands_report_a_data_folder_without_a_database(tmp_path):
    asked = manage(tmp_path / "other", "add_person", "nora")
    backed_up = manage(tmp_path / "other", "backup", str(tmp_path / "monday.zip"))

    for ended in (asked, backed_up):
        assert ended.returncode != 0 and "K8SARCH_DATA" in ended.stderr and str(tmp_path) in ended.stderr
        assert "Traceback" not in ended.stderr
    assert not (tmp_path / "monday.zip").exists()


@pytest.mark.parametrize(
    "peer, forwarded, counted",
    [
        ("127.0.0.1", "203.0.113.9", "203.0.113.9"),
        ("127.0.0.1", "1.2.3.4, 203.0.113.9", "203.0.113.9"),  # whoever asks wrote the first one
        ("127.0.0.1", "203.0.113.9, 10.8.0.7", "203.0.113.9"),  # two proxies, both ours
        ("127.0.0.1", "", "127.0.0.1"),
        ("127.0.0.1", "unknown", "127.0.0.1"),
        ("198.51.100.1", "203.0.113.9", "198.51.100.1"),
    ],
)
def test_client_address_comes_only_from_trusted_proxies(settings, peer, forwarded, counted):
    settings.TRUSTED_PROXIES = [ip_network("127.0.0.1"), ip_network("10.8.0.0/16")]
    request = HttpRequest()
    request.META.update(
        REMOTE_ADDR=peer, HTTP_X_FORWARDED_FOR=forwarded, HTTP_X_FORWARDED_PROTO="https", HTTP_FORWARDED="x"
    )

    TrustedProxies(lambda request: HttpResponse())(request)

    assert request.META["REMOTE_ADDR"] == counted
    assert ("HTTP_X_FORWARDED_PROTO" in request.META) == (peer == "127.0.0.1")


def test_invalid_setting_is_refused_at_startup(tmp_path):
    ended = manage(tmp_path / "data", "up", "--port", "0", K8SARCH_PROXIES="127.0.0.1, proxy.example")

    assert ended.returncode != 0
    assert ended.stderr.startswith("K8SARCH_PROXIES is 'proxy.example'. It must be IP addresses or networks")
    assert "Traceback" not in ended.stderr and ended.stdout == ""


@pytest.mark.parametrize(
    "read, value, expected",
    [
        (env.networks, "10.0.0.0/33", "IP addresses"),
        (env.hosts, "https://school.example", "without https://"),
        (env.hosts, "school.example:443", "or a port"),
        (env.is_on, "yes", "1 or unset"),
        (env.zone, "Europe/Wien", "such as Europe/Vienna"),
        (env.zone, "../etc/passwd", "a time zone"),
    ],
)
def test_setting_errors_describe_the_expected_value(monkeypatch, read, value, expected):
    monkeypatch.setenv("K8SARCH_X", value)

    with pytest.raises(SystemExit) as refused:
        read("K8SARCH_X")

    assert f"K8SARCH_X is {value!r}" in refused.value.code and expected in refused.value.code


def test_host_list_is_normalised(monkeypatch):
    monkeypatch.setenv("K8SARCH_X", " School.example , 10.0.0.7,[::1]")

    assert env.hosts("K8SARCH_X") == ["school.example", "10.0.0.7", "[::1]"]


def test_tls_needs_a_proxy(tmp_path):
    ended = manage(tmp_path, "check", **(TLS | {"K8SARCH_PROXIES": ""}))

    assert ended.returncode != 0 and "the address of the proxy that speaks https" in ended.stderr


def test_misspelt_variable_gets_a_hint(data, tmp_path):
    ended = manage(data, "backup", str(tmp_path / "monday.zip"), K8SARCH_PROXY="127.0.0.1")

    assert ended.returncode == 0 and "Did you mean K8SARCH_PROXIES?" in ended.stderr


def test_every_setting_is_documented():
    source = (ROOT / "k8sarch" / "settings.py").read_text(encoding="utf-8")
    page = (ROOT / "docs/reference/settings.md").read_text(encoding="utf-8")
    named = set(re.findall(r'"(K8SARCH_[A-Z_]+[A-Z])"', source))
    named |= {f"K8SARCH_KEEP_{name.upper()}" for name in site.KEPT_DAYS}

    assert named and sorted(name for name in named if f"`{name}`" not in page) == []
    for name, days in site.KEPT_DAYS.items():
        assert re.search(rf"`K8SARCH_KEEP_{name.upper()}` .*\| {days} \|", page), name


@pytest.fixture(scope="module")
def new_site(tmp_path_factory) -> Path:
    """The data folder of a site in which nobody has done anything, without its static files."""
    data = tmp_path_factory.mktemp("new")
    fill(data)
    shutil.rmtree(data / "static")
    with closing(sqlite3.connect(data / "k8sarch.sqlite3")) as database:
        database.execute("PRAGMA wal_checkpoint(TRUNCATE)")  # SQLite would repair a damaged file from its log
    return data


@pytest.fixture
def data(new_site: Path, tmp_path: Path) -> Path:
    """A copy of it for one test."""
    return shutil.copytree(new_site, tmp_path / "data")


def add_group(data: Path, name: str) -> None:
    """Add a row by which a state of the database can be recognised."""
    with closing(sqlite3.connect(data / "k8sarch.sqlite3")) as database, database:
        database.execute("INSERT INTO auth_group (name) VALUES (?)", [name])


def groups(data: Path) -> list[str]:
    with closing(sqlite3.connect(data / "k8sarch.sqlite3")) as database:
        return [name for (name,) in database.execute("SELECT name FROM auth_group ORDER BY name")]


def test_backup_works_online_and_restore_only_offline(data, tmp_path):
    file = tmp_path / "monday.zip"
    add_group(data, "Monday")
    secret = (data / "secret-key").read_text()
    lock = running.lock_data_dir(data)  # as a server does
    writer = sqlite3.connect(data / "k8sarch.sqlite3", isolation_level=None)
    writer.execute("BEGIN IMMEDIATE")

    backed_up = manage(data, "backup", str(file))
    refused = manage(data, "restore", str(file))
    writer.execute("ROLLBACK")
    writer.close()
    lock.close()
    (data / "secret-key").write_text("another")
    add_group(data, "Tuesday")
    if os.geteuid() == 0:  # root restores for the user who runs the server
        os.chown(data, 4711, 4711)
    put_back = manage(data, "restore", str(file))

    assert backed_up.returncode == 0, backed_up.stderr
    assert file.stat().st_mode & 0o077 == 0
    assert refused.returncode != 0 and "stop it first" in refused.stderr
    assert put_back.returncode == 0, put_back.stderr
    assert groups(data) == ["Monday"] and (data / "secret-key").read_text() == secret
    assert (data / "secret-key").stat().st_uid == data.stat().st_uid
    assert (data / "before-restore-1" / "secret-key").read_text() == "another"
    assert manage(data, "backup", str(file)).returncode != 0, "no backup is written over"


@pytest.mark.parametrize("place", [0, 8192, None], ids=["head", "pages", "empty"])
def test_damaged_database_is_neither_backed_up_nor_served(data, tmp_path, place):
    monday, tuesday = tmp_path / "on monday.zip", tmp_path / "tuesday.zip"
    assert manage(data, "backup", str(monday)).returncode == 0
    with (data / "k8sarch.sqlite3").open("r+b") as file:
        if place is None:
            file.truncate(0)
        else:
            file.seek(place)
            file.write(b"\xff" * 20_000)

    backed_up = manage(data, "backup", str(tuesday))
    with pytest.raises(SystemExit) as refused:
        up.check_database(data)
    put_back = manage(data, "restore", str(monday))

    assert backed_up.returncode == 1 and "Traceback" not in backed_up.stderr
    for message in (backed_up.stderr, refused.value.code):
        assert "is damaged" in message and f"python3 manage.py restore '{monday}'" in message
    assert not tuesday.exists()
    assert put_back.returncode == 0, put_back.stderr
    assert manage(data, "backup", str(tuesday)).returncode == 0


def test_up_checks_the_database(data):
    (data / "k8sarch.sqlite3").write_bytes(b"\xff" * 20_000)

    ended = manage(data, "up", "--port", "0")

    assert ended.returncode == 1 and "is damaged" in ended.stderr and "Traceback" not in ended.stderr


def test_database_files_are_private(data):
    with sqlite3.connect(data / "k8sarch.sqlite3") as opened:  # SQLite keeps two more files beside it
        opened.execute("PRAGMA user_version = 1")
        files = list(data.glob("k8sarch.sqlite3*"))

    assert len(files) == 3
    assert {oct(file.stat().st_mode & 0o777) for file in files} == {"0o600"}


def test_restoring_an_invalid_backup_changes_nothing(data, tmp_path):
    before = (data / "k8sarch.sqlite3").read_bytes()
    foreign, broken, outside = tmp_path / "a.zip", tmp_path / "b.zip", tmp_path / "c.zip"
    foreign.write_bytes(b"not a zip")
    for path, more in ((broken, "about.json"), (outside, "../about.json")):
        with zipfile.ZipFile(path, "w") as packed:
            packed.writestr("k8sarch.sqlite3", b"not a database" * 100)
            packed.writestr("secret-key", "x")
            packed.writestr(more, "{}")

    for path in (foreign, broken, outside, tmp_path / "none.zip"):
        ended = manage(data, "restore", str(path))
        assert ended.returncode != 0 and "Nothing was changed" in ended.stderr, ended.stderr
    assert (data / "k8sarch.sqlite3").read_bytes() == before
    assert sorted(path.name for path in tmp_path.iterdir()) == ["a.zip", "b.zip", "c.zip", "data"]


def test_each_restore_keeps_the_previous_data_folder(data, tmp_path):
    file = tmp_path / "monday.zip"
    manage(data, "backup", str(file))
    for name in ("Monday", "Tuesday"):
        add_group(data, name)
        assert "before-restore" in manage(data, "restore", str(file)).stdout

    assert groups(data) == []
    assert [groups(data / f"before-restore-{number}") for number in (1, 2)] == [["Monday"], ["Tuesday"]]
    backed_up = manage(data / "before-restore-1", "backup", str(tmp_path / "earlier.zip"))
    assert backed_up.returncode == 0, "it can be used as a data folder"


def test_failed_restore_is_rolled_back(tmp_path):
    fresh, data, previous = (tmp_path / name for name in ("fresh", "data", "previous"))
    for folder in (fresh, data):
        folder.mkdir()
        for name in restore.SAVED_FILES:
            (folder / name).write_text(folder.name)
    (previous / "demo-instructor.txt").mkdir(parents=True)  # the last of the old files cannot be put there

    with pytest.raises(OSError):
        restore.swap_files(fresh, data, previous)

    assert [(data / name).read_text() for name in restore.SAVED_FILES] == ["data"] * 3
    assert [path.name for path in previous.iterdir()] == ["demo-instructor.txt"]


def test_first_start_does_not_keep_the_garbage_of_its_migrations(tmp_path):
    server = Server(tmp_path).start()
    later_memory = server.memory
    server.stop()

    first_memory = int((Path(os.environ["TESTS_SHARED"]) / FIRST_START_MEMORY).read_text())
    assert first_memory - later_memory < 120 * 1024 * 1024


def test_second_server_on_a_data_folder_is_refused(tmp_path):
    lock = running.lock_data_dir(tmp_path)

    ended = manage(tmp_path, "up", "--port", "0")
    lock.close()

    assert ended.returncode != 0 and "already" in ended.stderr
