"""Finding programs, and saying how to install those that are missing."""

import pytest

from k8sarch.cli import debian, programs
from k8sarch.cli.programs import Program


def write_script(path, text: str) -> None:
    path.write_text(f"#!/bin/sh\n{text}\n")
    path.chmod(0o755)


@pytest.fixture
def apt_calls(tmp_path, monkeypatch):
    """Make this machine look like Debian, with an apt-get that only writes its arguments to this file."""
    calls = tmp_path / "calls"
    calls.touch()
    write_script(tmp_path / "apt-get", f'echo "$@" >> {calls}')
    monkeypatch.setenv("PATH", str(tmp_path))
    monkeypatch.delenv("CI", raising=False)
    monkeypatch.delenv("K8SARCH_NO_VENV", raising=False)
    monkeypatch.setattr("platform.freedesktop_os_release", lambda: {"ID": "debian"})
    return calls


def test_root_installs_only_what_is_missing(apt_calls, monkeypatch):
    monkeypatch.setattr("os.geteuid", lambda: 0)
    missing = Program("One", lambda: "one" in apt_calls.read_text(), ("one",))

    assert programs.install([missing, Program("Two", lambda: True, ("two",))]) == []
    assert apt_calls.read_text().splitlines() == ["update", "install --yes --no-install-recommends one"]


def test_other_users_get_only_downloads(apt_calls, monkeypatch):
    monkeypatch.setattr("os.geteuid", lambda: 1000)
    downloads = []
    downloaded = Program("One", lambda: bool(downloads), ("one",), lambda: downloads.append("one"))
    packaged = Program("Two", lambda: False, ("two",))

    assert programs.install([downloaded, packaged]) == [packaged]
    assert apt_calls.read_text() == ""


@pytest.mark.parametrize(("reply", "is_installed"), [("", True), ("y", True), ("n", False)])
def test_root_is_asked_in_a_terminal(apt_calls, monkeypatch, reply, is_installed):
    monkeypatch.setattr("os.geteuid", lambda: 0)
    monkeypatch.setattr("sys.stdin.isatty", lambda: True)
    monkeypatch.setattr("builtins.input", lambda question: reply)

    assert debian.install(["one"]) == is_installed
    assert ("one" in apt_calls.read_text()) == is_installed


def test_prepared_environment_is_left_alone(apt_calls, monkeypatch):
    monkeypatch.setattr("os.geteuid", lambda: 0)
    monkeypatch.setenv("K8SARCH_NO_VENV", "1")
    missing = Program("One", lambda: False, ("one",))

    assert programs.install([missing]) == [missing]
    assert apt_calls.read_text() == ""


def test_one_command_installs_all_packages(apt_calls, monkeypatch):
    monkeypatch.setattr("os.geteuid", lambda: 1000)

    advice = programs.describe_installation([programs.POSTGRESQL, programs.KUBECTL, programs.REDIS])

    assert advice == "install kubectl, and type: sudo apt update && sudo apt install postgresql redis-server"


def test_apt_is_not_suggested_on_other_systems(apt_calls, monkeypatch):
    monkeypatch.setattr("platform.freedesktop_os_release", lambda: {"ID": "fedora"})

    assert (
        programs.describe_installation([programs.POSTGRESQL, programs.REDIS]) == "install PostgreSQL, Redis"
    )


@pytest.mark.parametrize(("minor", "is_found"), [("20", False), ("32+", True), ("", False)])
def test_old_kubectl_counts_as_missing(tmp_path, monkeypatch, minor, is_found):
    write_script(tmp_path / "kubectl", f"""echo '{{"clientVersion": {{"minor": "{minor}"}}}}'""")
    monkeypatch.setenv("PATH", str(tmp_path))
    monkeypatch.setattr(programs, "UNPACKED", tmp_path / "nothing")

    assert (programs.find_kubectl() is not None) == is_found
