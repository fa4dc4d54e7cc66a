"""The npm packages, and the build of the static files."""

import json
import re
import shutil
import socket
from pathlib import Path

import pytest

from k8sarch import frontend
from k8sarch.diagrams import theme
from k8sarch.paths import ROOT, STATIC, TEMPLATES
from k8sarch.site.static_files import BuildFinder


@pytest.fixture
def project(tmp_path):
    """A folder with our npm files and without `node_modules`."""
    for name in ("package.json", "package-lock.json", ".npmrc"):
        shutil.copy(ROOT / name, tmp_path)
    return tmp_path


@pytest.fixture(scope="module")
def built(tmp_path_factory):
    folder = tmp_path_factory.mktemp("built")
    frontend.build(folder)
    return folder


def test_lock_file_names_no_registry_and_has_every_platform():
    packages = json.loads(frontend.LOCK.read_text())["packages"]
    optional = {name for package in packages.values() for name in package.get("optionalDependencies", ())}

    assert [path for path, package in packages.items() if "resolved" in package] == []
    assert "@esbuild/win32-x64" in optional
    assert {f"node_modules/{name}" for name in optional} <= packages.keys()


def test_packages_are_outdated_when_the_lock_file_changes(project):
    frontend.install_packages()
    (project / "node_modules").symlink_to(ROOT / "node_modules")
    assert frontend.has_packages(project)

    lock = json.loads(frontend.LOCK.read_text())
    lock["packages"]["node_modules/esbuild"]["version"] = "99.0.0"
    (project / "package-lock.json").write_text(json.dumps(lock))

    assert not frontend.has_packages(project)


@pytest.mark.slow
def test_unreachable_registry_is_reported_in_one_sentence(project, monkeypatch):
    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        monkeypatch.setenv("npm_config_registry", f"http://127.0.0.1:{closed.getsockname()[1]}")
        monkeypatch.setenv("npm_config_cache", str(project / "cache"))
        monkeypatch.setenv("npm_config_fetch_retries", "0")

        with pytest.raises(SystemExit, match=r"\AThe npm registry cannot be reached[^.\n]*\.\Z"):
            frontend.install_packages(project)


def test_every_file_that_a_template_names_is_built(built):
    templates = "".join(path.read_text(encoding="utf-8") for path in TEMPLATES.rglob("*.html"))
    names = re.findall(r"{% static ['\"]([^'\"]+)['\"]", templates)

    assert names
    assert [name for name in names if not (built / name).exists()] == []


def test_theme_script_is_still_a_classic_script(built):
    assert not re.search(r"\b(import|export)\b", (built / "js/site/theme.js").read_text(encoding="utf-8"))


def test_figures_can_read_their_colours_from_the_built_sheet(built):
    sheet = (built / theme.TOKENS.relative_to(STATIC)).read_text(encoding="utf-8")

    assert {name: light for name, light, _dark in theme.TOKEN.findall(sheet)} == theme.tokens() != {}


def test_no_module_depends_on_its_own_url():
    """The build moves modules into chunks. A template passes URLs in data attributes instead."""
    assert [path for path in STATIC.rglob("*.js") if "import.meta" in path.read_text(encoding="utf-8")] == []


def test_debug_mode_serves_the_build_and_renews_it_when_a_source_changes(settings, tmp_path, monkeypatch):
    settings.DEBUG, settings.DATA_DIR = True, tmp_path
    monkeypatch.setattr("k8sarch.paths.TEMPLATES", tmp_path / "templates")  # a watched folder of our own
    (tmp_path / "templates").mkdir()
    finder, name = BuildFinder(), "main.js"
    config = tmp_path / "build.cjs"  # writes one file; the tests above cover the real build
    config.write_text(
        "const fs = require('node:fs');\n"
        "fs.mkdirSync(process.argv[2], { recursive: true });\n"
        f"fs.writeFileSync(process.argv[2] + '/{name}', '');\n"
    )
    monkeypatch.setattr(frontend, "CONFIG", config)

    built = Path(finder.find(name))
    assert built.is_relative_to(tmp_path)
    built.unlink()
    assert not finder.find(name)
    (tmp_path / "templates" / "new.html").touch()
    assert finder.find(name) == str(built)
