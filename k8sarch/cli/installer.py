"""Installs the packages of lock files into a virtual environment with uv, or with pip if uv fails.

uv is about ten times faster, but does not read the configuration of pip. So pip is asked for its settings,
and also downloads uv if there is none on the PATH. Uses only the standard library.
"""

import ast
import os
import shutil
import subprocess
import sys
import sysconfig
from functools import cached_property
from pathlib import Path

from k8sarch.cli import debian

UV_LOCK = Path(__file__).with_name("uv-requirements.txt")
SYSTEM_CERTIFICATES = Path("/etc/ssl/certs/ca-certificates.crt")
BASE_PYTHON = getattr(sys, "_base_executable", sys.executable)  # outside any virtual environment
UV_VARIABLES = {  # for each setting of pip, the variables that tell uv the same
    "index-url": ("UV_INDEX_URL",),
    "extra-index-url": ("UV_EXTRA_INDEX_URL",),
    "trusted-host": ("UV_INSECURE_HOST",),
    "cert": ("SSL_CERT_FILE",),
    "client-cert": ("SSL_CLIENT_CERT",),
    "proxy": ("HTTP_PROXY", "HTTPS_PROXY"),
}


class Installer:
    """Installs into the environment in the folder `venv`. Every download is checked against its hash."""

    def __init__(self, venv: Path) -> None:
        self.venv = venv
        self.python = str(python_path(venv))

    def install(self, lock_files: list[Path], *options: str, reinstall: bool = False) -> bool:
        """Install the packages of `lock_files`, and return whether that succeeded. uv and pip must both know
        the `options`. With `reinstall`, packages that seem to be installed are written again."""
        arguments = ["--quiet", "--require-hashes", "--no-deps", *options]
        arguments += [f"--requirement={lock_file}" for lock_file in lock_files]
        if self.uv is not None and self._run_uv(self.uv, arguments, reinstall=reinstall):
            return True
        if self.pip is None:
            return False
        print("The installation with uv failed. Trying pip, which takes longer …", flush=True)
        if reinstall:
            arguments.append("--ignore-installed")
        return self._run_pip(arguments)

    @cached_property
    def uv(self) -> str | None:
        """The path of uv: the one on the PATH, or one from its wheel. None if it cannot be downloaded."""
        folder = self.venv / "uv"
        if not shutil.which("uv") and not folder.exists() and self.pip is not None:
            unfinished = folder.with_suffix(".unfinished")
            shutil.rmtree(unfinished, ignore_errors=True)
            arguments = ["--quiet", "--require-hashes", "--no-compile", "--requirement", str(UV_LOCK)]
            print("Downloading uv …", flush=True)
            if self._run_pip([*arguments, "--target", str(unfinished)]):
                unfinished.rename(folder)
        return shutil.which("uv") or shutil.which("uv", path=folder / "bin")

    @cached_property
    def pip(self) -> list[str] | None:
        """The command line of a pip that works on the environment, or None. It is not installed there."""
        probe = [BASE_PYTHON, "-c", "import pip; assert int(pip.__version__.split('.')[0]) >= 23"]
        if subprocess.run(probe, capture_output=True).returncode == 0:
            return [BASE_PYTHON, "-m", "pip", "--python", self.python]
        wheel = self._find_pip_wheel()
        if wheel is None and debian.has_apt():
            self._unpack_debian_pip()
            wheel = self._find_pip_wheel()
        return None if wheel is None else [self.python, str(wheel / "pip")]

    def read_pip_settings(self) -> dict[str, str]:
        """Return what `pip install` would take from its files and variables, such as {"index-url": …}."""
        if self.pip is None:
            return {}
        variables = {**os.environ, "PIP_QUIET": "0"}  # a quiet pip would list nothing
        command = [*self.pip, "config", "list"]
        output = subprocess.run(command, env=variables, capture_output=True, text=True).stdout
        entries = dict(line.split("=", 1) for line in output.splitlines() if "=" in line)
        settings = {}
        for section in ("global.", "install.", ":env:."):  # a later one takes precedence
            for key, value in entries.items():
                if key.startswith(section):
                    settings[key.removeprefix(section)] = ast.literal_eval(value)
        return settings

    def _run_uv(self, uv: str, arguments: list[str], *, reinstall: bool) -> bool:
        """Run `uv pip install` with the settings of pip, and return whether it succeeded."""
        settings = self.read_pip_settings()
        command = [uv, "pip", "install", "--python", self.python, "--no-python-downloads", *arguments]
        for location in settings.get("find-links", "").split():
            if "://" in location or os.path.exists(location):  # pip ignores a missing folder, but uv does not
                command += ["--find-links", location]
        if settings.get("no-index", "").lower() in ("1", "true", "yes", "on"):
            command.append("--no-index")
        if reinstall:
            command.append("--reinstall")
        if sys.dont_write_bytecode:  # otherwise every start would compile the packages again
            command.append("--compile-bytecode")
        try:
            return subprocess.run(command, env=build_uv_environment(settings)).returncode == 0
        except OSError:  # a program for another system
            return False

    def _run_pip(self, arguments: list[str]) -> bool:
        """Run `pip install`, and return whether it succeeded."""
        assert self.pip is not None
        command = [*self.pip, "install", "--disable-pip-version-check", "--no-input", *arguments]
        return subprocess.run(command, env={**os.environ, "PIP_ROOT_USER_ACTION": "ignore"}).returncode == 0

    def _find_pip_wheel(self) -> Path | None:
        """Return the wheel of pip that comes with Python, with the system, or from `_unpack_debian_pip`."""
        folders = (
            Path(sysconfig.get_path("stdlib"), "ensurepip", "_bundled"),
            Path(sysconfig.get_config_var("WHEEL_PKG_DIR") or "/usr/share/python-wheels"),
            self.venv / "pip" / "usr/share/python-wheels",
        )
        return next((wheel for folder in folders for wheel in folder.glob("pip-*.whl")), None)

    def _unpack_debian_pip(self) -> None:
        """Unpack pip and the CA certificates into the environment. A minimal Debian has neither."""
        folder = self.venv / "pip"
        unfinished = folder.with_suffix(".unfinished")
        if not debian.unpack(["python3-pip-whl", "ca-certificates"], unfinished):
            return
        if not SYSTEM_CERTIFICATES.exists():
            certificates = b"\n".join(path.read_bytes() for path in unfinished.glob("usr/share/**/*.crt"))
            bundle = self.venv / SYSTEM_CERTIFICATES.name
            bundle.write_bytes(certificates)
            (self.venv / "pip.conf").write_text(f"[global]\ncert = {bundle}\n", encoding="utf-8")
        unfinished.rename(folder)


def build_uv_environment(pip_settings: dict[str, str]) -> dict[str, str]:
    """Return the environment in which uv reaches the index as pip would. The user's UV_ variables stay."""
    variables = {**os.environ, "UV_NATIVE_TLS": "1"}  # like pip, trust the certificates of the system
    if bundle := os.environ.get("REQUESTS_CA_BUNDLE") or os.environ.get("CURL_CA_BUNDLE"):
        variables["SSL_CERT_FILE"] = bundle
    if "extra-index-url" in pip_settings:
        variables["UV_INDEX_STRATEGY"] = "unsafe-first-match"  # look in every index; the hashes make it safe
    for name, value in pip_settings.items():
        for variable in UV_VARIABLES.get(name, ()):
            variables[variable] = " ".join(value.split())
    user_variables = {name: value for name, value in os.environ.items() if name.startswith("UV_")}
    return variables | user_variables


def python_path(venv: Path) -> Path:
    """Return the interpreter of the environment in the folder `venv`."""
    return venv / ("Scripts/python.exe" if os.name == "nt" else "bin/python")
