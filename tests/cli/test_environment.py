"""The virtual environment, its lock files, and the installation with uv or pip."""

import os
import subprocess
import threading
import zipfile
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from hashlib import sha256
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import pytest

from k8sarch.cli import environment
from k8sarch.cli.installer import UV_LOCK, Installer, build_uv_environment, python_path

WHEEL = {
    "sample.py": "print('installed')\n",
    "sample-1.dist-info/METADATA": "Metadata-Version: 2.1\nName: sample\nVersion: 1\n",
    "sample-1.dist-info/WHEEL": "Wheel-Version: 1.0\nRoot-Is-Purelib: true\nTag: py3-none-any\n",
    "sample-1.dist-info/RECORD": "sample.py,,\n",
}


def test_created_environment_is_usable(tmp_path):
    environment.create_venv(tmp_path / "venv")

    assert environment.is_usable(tmp_path / "venv")
    assert not environment.is_usable(tmp_path / "nothing")


def test_running_environment_has_the_locked_packages():
    assert environment.has_packages(environment.RUNTIME)
    assert environment.has_packages(environment.TESTS)


def test_stamp_changes_with_the_requirements(tmp_path):
    packages = tmp_path / "requirements.txt"
    packages.write_text("django==5.2\n")
    before = environment.stamp_path(tmp_path, packages)
    packages.write_text("django==5.3\n")

    assert environment.stamp_path(tmp_path, packages) != before


def test_requirements_and_lock_files_are_parsed():
    assert environment.parse_package_names("# why\nDjango>=5,<6  # site\nx>=1 ; sys_platform\n") == ["django"]
    assert environment.parse_locked_versions("a==1 \\\n    --hash=x\nb==2 ; win\nb==3 ; linux\n") == {
        "a": ["1"],
        "b": ["2", "3"],
    }


@pytest.mark.parametrize(
    "lock",
    [environment.RUNTIME, environment.BUILD, environment.TESTS, UV_LOCK],
    ids=["runtime", "build", "tests", "uv"],
)
def test_lock_has_every_package_with_hashes_and_no_index_url(lock):
    text = lock.read_text()
    locked = environment.parse_locked_versions(text)

    assert set(environment.parse_package_names(lock.with_suffix(".in").read_text())) <= set(locked)
    assert text.count("--hash=sha256:") >= len(locked)
    assert "://" not in text and "--index-url" not in text and "--find-links" not in text


def test_both_locks_agree():
    runtime = environment.parse_locked_versions(environment.RUNTIME.read_text())
    tests = environment.parse_locked_versions(environment.TESTS.read_text())

    assert {name: runtime[name] for name in runtime.keys() & tests.keys()} == {
        name: tests[name] for name in runtime.keys() & tests.keys()
    }


def test_settings_of_pip_replace_general_variables_but_not_those_of_uv(monkeypatch):
    monkeypatch.setenv("HTTPS_PROXY", "http://general.example")
    monkeypatch.setenv("UV_INDEX_URL", "https://uv.example")

    variables = build_uv_environment(
        {"proxy": "http://pip.example", "index-url": "https://pip.example", "cert": "a"}
    )

    assert variables["HTTPS_PROXY"] == "http://pip.example"
    assert variables["SSL_CERT_FILE"] == "a"
    assert variables["UV_INDEX_URL"] == "https://uv.example"


@pytest.fixture
def lock(tmp_path, monkeypatch) -> Iterator[Path]:
    """A lock file with one package, from an index that only the configuration file of pip names."""
    wheel = tmp_path / "index" / "sample" / "sample-1-py3-none-any.whl"
    wheel.parent.mkdir(parents=True)
    with zipfile.ZipFile(wheel, "w") as archive:
        for name, text in WHEEL.items():
            archive.writestr(name, text)
    lock = tmp_path / "requirements.txt"
    lock.write_text(f"sample==1 --hash=sha256:{sha256(wheel.read_bytes()).hexdigest()}\n")
    environment.create_venv(environment.VENV)
    monkeypatch.setenv("PATH", str(Path(Installer(environment.VENV).uv).parent), prepend=os.pathsep)
    for name in list(os.environ):
        if name.upper().startswith(("PIP_", "UV_")) or name.upper().endswith("_PROXY"):
            monkeypatch.delenv(name)
    monkeypatch.setenv("UV_NO_CONFIG", "1")
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "cache"))
    monkeypatch.setenv("PIP_CONFIG_FILE", str(tmp_path / "pip.conf"))
    handler = partial(SimpleHTTPRequestHandler, directory=tmp_path / "index")
    with ThreadingHTTPServer(("127.0.0.1", 0), handler) as index:
        (tmp_path / "pip.conf").write_text(
            f"[global]\nquiet = 1\nindex-url = http://127.0.0.1:{index.server_port}/\n"
        )
        threading.Thread(target=index.serve_forever).start()
        yield lock
        index.shutdown()


@pytest.fixture
def venv(tmp_path) -> Path:
    return tmp_path / "venv"


def installer_of_sample(venv: Path) -> str:
    """Return "uv" or "pip". Fails unless the package works."""
    assert subprocess.check_output([python_path(venv), "-c", "import sample"]) == b"installed\n"
    return next(venv.rglob("sample-1.dist-info/INSTALLER")).read_text().strip()


@pytest.mark.slow
def test_uv_installs_from_the_index_of_pip(venv, lock, capfd):
    environment.install(venv, lock)

    assert installer_of_sample(venv) == "uv"
    assert environment.stamp_path(venv, lock).exists()
    assert "Installing the Python packages took " in capfd.readouterr().out


@pytest.mark.slow
def test_two_starts_at_once_install_one_after_the_other(venv, lock):
    with ThreadPoolExecutor(2) as pool:
        list(pool.map(environment.install, [venv, venv], [lock, lock]))

    assert installer_of_sample(venv) == "uv"


@pytest.mark.slow
def test_pip_installs_if_uv_fails(venv, lock, tmp_path, monkeypatch):
    (tmp_path / "uv").write_text("#!/bin/sh\nexit 1\n")
    (tmp_path / "uv").chmod(0o755)
    monkeypatch.setenv("PATH", str(tmp_path), prepend=os.pathsep)

    environment.install(venv, lock)

    assert installer_of_sample(venv) == "pip"


@pytest.mark.slow
def test_package_with_another_hash_is_refused(venv, lock):
    lock.write_text(f"sample==1 --hash=sha256:{'0' * 64}\n")

    with pytest.raises(SystemExit, match="could not be installed"):
        environment.install(venv, lock)

    assert not list(venv.rglob("sample.py"))
    assert not environment.stamp_path(venv, lock).exists()


@pytest.mark.slow
def test_interrupted_installation_is_repaired(venv, lock):
    environment.install(venv, lock)
    stamp = environment.stamp_path(venv, lock)
    stamp.rename(stamp.with_suffix(".unfinished"))
    next(venv.rglob("sample.py")).unlink()

    environment.install(venv, lock)

    assert installer_of_sample(venv) == "uv"
