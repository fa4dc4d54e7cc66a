"""Rules of ARCHITECTURE.md that a program can check.

Each test walks whatever there is now, and names the file and line of what breaks its rule.
"""

import ast
import re
import sys
from collections.abc import Iterator
from functools import cache
from pathlib import Path

import pytest
from django.contrib.staticfiles import finders
from pygments.token import STANDARD_TYPES

from courses.catalogue.simplifications import read_docstring
from k8sarch.cluster.apiserver.admission import PLUGINS as ADMISSION_PLUGINS
from k8sarch.cluster.controllers import CONTROLLERS
from k8sarch.cluster.faults import FAULTS
from k8sarch.cluster.kubectl.verbs import VERBS
from k8sarch.cluster.scheduler.plugins import PLUGINS as SCHEDULER_PLUGINS
from k8sarch.explain.scenes import SCENES
from k8sarch.sandbox.projection.folds import FOLDS
from k8sarch.sandbox.projection.turning_points import USUAL_EVENTS
from tests.support.servers import ROOT

pytestmark = pytest.mark.slow  # like lint, they parse every source file

# Folders that are lists: the list stands in __init__.py. A file that is not on it serves one that is.
LISTS = (
    "k8sarch/cluster/api/resources",
    "k8sarch/cluster/apiserver/admission",
    "k8sarch/cluster/controllers",
    "k8sarch/cluster/faults",
    "k8sarch/explain/components",
    "k8sarch/cluster/kubectl/verbs",
    "k8sarch/cluster/runtime/images",
    "k8sarch/cluster/scheduler/plugins",
    "k8sarch/diagrams/figures",
    "k8sarch/sandbox/checks",
)

# A constant with one of these words in its name is a tuning value, not a limit.
TUNING_WORDS = {
    "BATCH", "CACHE", "CHECK", "DEBOUNCE", "FACTOR", "INTERVAL", "POLL", "RETRY", "SAVE", "SLICE", "SPACING",
    "THREADS", "TICK",
}  # fmt: skip

# In cluster/ time is virtual, randomness is seeded, and nothing is read or written.
FORBIDDEN_MODULES = {
    "time", "random", "uuid", "secrets", "asyncio", "threading", "multiprocessing", "socket", "subprocess",
    "os", "pathlib", "io", "tempfile", "logging", "django", "channels",
}  # fmt: skip
ALLOWED = {
    ("k8sarch/cluster/kernel/rng.py", "random"),  # where the seeded streams are made
    ("k8sarch/cluster/snapshot.py", "io"),  # bytes in memory
    ("k8sarch/cluster/kernel/cost.py", "threading"),  # each thread has a meter of its own
    ("k8sarch/cluster/kubectl/printers.py", "io"),  # text in memory, which PyYAML's emitter wants
    ("k8sarch/cluster/tape.py", "pathlib"),  # reads its own source once, whose digest names the release
}
FORBIDDEN_CALLS = {"open", "print", "input", "exec", "eval", "hash"}
NAMED_BY_DJANGO = {f"k8sarch/database/{engine}/base.py" for engine in ("sqlite", "postgresql")}
FORBIDDEN_STEMS = {"utils", "util", "helpers", "helper", "common", "base", "data", "info", "misc"}


@cache
def python_files(*folders: str) -> tuple[Path, ...]:
    """Our Python files below `folders`, migrations left out."""
    found = (path for folder in folders for path in sorted((ROOT / folder).rglob("*.py")))
    return tuple(path for path in found if "migrations" not in path.parts)


@cache
def tree(path: Path) -> ast.Module:
    """The parsed source of `path`."""
    return ast.parse(path.read_text(encoding="utf-8"), str(path))


@cache
def nodes(module: ast.Module) -> tuple[ast.AST, ...]:
    """All nodes of `module`. Walking a tree takes longer than parsing it."""
    return tuple(ast.walk(module))


def place(path: Path, node: ast.AST) -> str:
    """`file:line`, for a message."""
    return f"{path.relative_to(ROOT)}:{getattr(node, 'lineno', 1)}"


def imported(module: ast.Module) -> Iterator[tuple[ast.AST, str]]:
    """Every absolute import in `module`, with the first part of its name."""
    for node in nodes(module):
        if isinstance(node, ast.Import):
            for alias in node.names:
                yield node, alias.name.split(".")[0]
        elif isinstance(node, ast.ImportFrom) and not node.level and node.module:
            yield node, node.module.split(".")[0]


def is_set(node: ast.expr) -> bool:
    """Whether `node` is plainly a set: its order would differ from one process to the next."""
    return isinstance(node, ast.Set | ast.SetComp) or (
        isinstance(node, ast.Call)
        and isinstance(node.func, ast.Name)
        and node.func.id in ("set", "frozenset")
    )


def iterated(module: ast.Module) -> Iterator[ast.expr]:
    """Everything that `module` loops over."""
    for node in nodes(module):
        if isinstance(node, ast.For | ast.comprehension):
            yield node.iter


# ── cluster/: no wall clock, no randomness of its own, no I/O ──


def test_package_init_imports_nothing_so_that_the_cluster_needs_no_django():
    assert not list(imported(tree(ROOT / "k8sarch" / "__init__.py")))


def test_cluster_imports_no_clock_randomness_or_io():
    broken = [
        f"{place(path, node)} imports {name}"
        for path in python_files("k8sarch/cluster")
        for node, name in imported(tree(path))
        if path.name
        != "__main__.py"  # the command-line entry point: it reads files, prints, and measures itself
        if name in FORBIDDEN_MODULES and (str(path.relative_to(ROOT)), name) not in ALLOWED
    ]

    assert not broken, "\n".join(broken)


def test_cluster_calls_no_nondeterministic_builtins():
    broken = [
        f"{place(path, node)} calls {node.func.id}"
        for path in python_files("k8sarch/cluster")
        if path.name not in ("__main__.py", "schema.py")
        for node in nodes(tree(path))
        if isinstance(node, ast.Call) and isinstance(node.func, ast.Name) and node.func.id in FORBIDDEN_CALLS
    ]

    assert not broken, "\n".join(broken)


def test_the_page_of_simplifications_reads_each_docstring_as_python_does():
    for path in python_files("k8sarch/cluster"):
        assert read_docstring(path) == (ast.get_docstring(tree(path), clean=False) or ""), path


def test_cluster_never_reads_the_wall_clock():
    broken = [
        place(path, node)
        for path in python_files("k8sarch/cluster")
        for node in nodes(tree(path))
        if isinstance(node, ast.Attribute) and node.attr in ("now", "utcnow", "today")
        if isinstance(node.value, ast.Name) and node.value.id in ("datetime", "date")
    ]

    assert not broken, "\n".join(broken)


def test_cluster_never_iterates_over_a_set():
    broken = [
        place(path, loop)
        for path in python_files("k8sarch/cluster")
        for loop in iterated(tree(path))
        if is_set(loop)
    ]

    assert not broken, "\n".join(broken)


def test_bootstrap_code_imports_only_the_standard_library():
    broken = [
        f"{place(path, node)} imports {name}"
        for path in (
            ROOT / "manage.py",
            ROOT / "k8sarch/install_lock.py",
            ROOT / "k8sarch/cli/environment.py",
            ROOT / "k8sarch/cli/installer.py",
            ROOT / "k8sarch/cli/__init__.py",
        )
        for node, name in imported(tree(path))
        if name not in sys.stdlib_module_names and name != "k8sarch"
    ]

    assert not broken, "\n".join(broken)


# ── how the code reads ──


def test_every_module_has_a_docstring():
    silent = [
        str(path.relative_to(ROOT))
        for path in python_files("k8sarch", "courses")
        if path.read_text(encoding="utf-8").strip() and ast.get_docstring(tree(path)) is None
    ]

    assert not silent, "\n".join(silent)


def test_no_class_uses_multiple_inheritance():
    """Except the declarations of formats, which only combine sets of keys."""
    formats = [
        ROOT / name for name in ("courses/catalogue", "k8sarch/explain/scenes", "k8sarch/sandbox/protocol")
    ]
    broken = [
        f"{place(path, node)} {node.name}"
        for path in python_files("k8sarch", "courses")
        if not any(map(path.is_relative_to, formats))
        for node in nodes(tree(path))
        if isinstance(node, ast.ClassDef)
        if sum(not ast.unparse(base).startswith("Generic[") for base in node.bases) > 1
    ]

    assert not broken, "\n".join(broken)


def test_no_module_has_a_generic_name():
    broken = [
        str(path.relative_to(ROOT))
        for path in python_files("k8sarch", "courses")
        if path.stem in FORBIDDEN_STEMS and path.relative_to(ROOT).as_posix() not in NAMED_BY_DJANGO
    ]

    assert not broken, "\n".join(broken)


def test_no_test_module_is_imported():
    broken = [
        place(path, node)
        for path in python_files("tests", "docs")
        for node in nodes(tree(path))
        if isinstance(node, ast.Import | ast.ImportFrom) and re.search(r"[ .]test_", ast.unparse(node))
    ]

    assert not broken, "move what they share to tests/support/ or beside them:\n" + "\n".join(broken)


@pytest.mark.parametrize("package", ["courses", "k8sarch.sandbox", "k8sarch.sharding", "k8sarch.site"])
def test_limits_file_has_no_unused_constant_and_no_tuning_value(package):
    path = ROOT / package.replace(".", "/") / "limits.py"
    constants = {ast.unparse(node.targets[0]) for node in tree(path).body if isinstance(node, ast.Assign)}
    names = [node for node in nodes(tree(path)) if isinstance(node, ast.Name)]
    used = {name.id for name in names if isinstance(name.ctx, ast.Load)}
    for user in python_files("k8sarch", "courses"):
        for node in nodes(tree(user)):
            if isinstance(node, ast.ImportFrom) and node.module == f"{package}.limits":
                used.update(alias.name for alias in node.names)
            elif isinstance(node, ast.Attribute) and getattr(node.value, "id", "") == "limits":
                used.add(node.attr)
    tuning_values = {name for name in constants if TUNING_WORDS.intersection(name.split("_"))}

    assert not constants - used, "delete these constants"
    assert not tuning_values, "move these constants beside the code that uses them"


def test_no_todo_markers():
    words = re.compile(r"\b(TO" + "DO|FIX" + "ME|XX" + r"X)\b")
    ours = [*python_files("k8sarch", "courses", "tests"), ROOT / "manage.py"]
    for folder, pattern in (("static", "*.js"), ("static", "*.css"), ("templates", "*.html")):
        ours += sorted((ROOT / folder).rglob(pattern))

    left = [str(path.relative_to(ROOT)) for path in ours if words.search(path.read_text(encoding="utf-8"))]

    assert left == []


def test_only_the_guards_catch_every_exception():
    broken = [
        place(path, node)
        for path in python_files("k8sarch", "courses")
        if path.name not in ("guard.py", "pool.py")  # they guard live clusters, and jobs
        for node in nodes(tree(path))
        if isinstance(node, ast.ExceptHandler)
        if node.type is None
        or (isinstance(node.type, ast.Name) and node.type.id in ("Exception", "BaseException"))
    ]

    assert not broken, "\n".join(broken)


def test_no_file_contains_a_local_path():
    local_path = re.compile(r"""(^|["'\s=(])/(root|home|work|Users)/\w""", re.MULTILINE)
    folders = (".ci", "courses", "deploy", "docs", "k8sarch", "static", "templates", "tests")
    paths = [*ROOT.glob("[!.]*"), *(path for folder in folders for path in (ROOT / folder).rglob("*"))]
    # Stories are left out: their paths are on simulated machines.
    text = {".py", ".md", ".toml", ".txt", ".in", ".html", ".js", ".css", ".yaml", ""}
    broken = [
        str(path.relative_to(ROOT))
        for path in paths
        if path.suffix in text
        and path.is_file()
        and path != Path(__file__)
        and "node_modules" not in path.parts
        if local_path.search(path.read_text(encoding="utf-8", errors="replace"))
    ]

    assert not broken, "\n".join(broken)


# ── a folder is a list ──


def neighbours(path: Path) -> set[str]:
    """The names that `path` imports from its own folder: modules, and what stands in them."""
    return {
        name
        for node in nodes(tree(path))
        if isinstance(node, ast.ImportFrom)
        if node.level == 1 or (node.module or "").startswith(".".join(path.relative_to(ROOT).parts[:-1]))
        for name in [(node.module or "").split(".")[-1], *(alias.name for alias in node.names)]
    }


@pytest.mark.parametrize("folder", LISTS)
def test_every_module_of_a_registry_is_registered(folder):
    files = {path.stem: path for path in (ROOT / folder).glob("*.py")}
    named = {name for path in files.values() for name in neighbours(path)}
    forgotten = sorted(
        files.keys() - named - {"__init__", "manager", "headless"}
    )  # these two run their lists

    assert not forgotten, f"not on the list in {folder}/__init__.py: {', '.join(forgotten)}"


# What has a story of its own: the folder of stories, and the list whose modules it names.
WITH_STORIES = {
    "controllers": CONTROLLERS,
    "scheduler": SCHEDULER_PLUGINS,
    "admission": ADMISSION_PLUGINS,
    "faults": FAULTS,
    "kubectl": VERBS.values(),
}


@pytest.mark.parametrize("folder", WITH_STORIES)
def test_each_controller_plugin_fault_and_verb_has_a_story(folder):
    modules = {getattr(listed, "__module__", None) or listed.__name__ for listed in WITH_STORIES[folder]}
    stories = {path.stem for path in (ROOT / "tests" / "stories" / folder).glob("*.story")}
    missing = sorted({module.rpartition(".")[2] for module in modules} - stories)

    assert not missing, f"no story in tests/stories/{folder} for: {', '.join(missing)}"


def test_page_and_server_know_the_same_scenes_and_turning_points():
    scripts = ROOT / "static/js/sandbox"
    scenes, events = (
        set(re.findall(r"^  (\w+): [{(]", (scripts / name).read_text(encoding="utf-8"), re.MULTILINE))
        for name in ("scenes/index.js", "panels/waits.js")
    )

    assert scenes == set(SCENES)
    assert events and events <= USUAL_EVENTS


# Facts that are not shown, because their consequences are (a stored object, a new rule), or because only
# programs read them.
UNDRAWN = frozenset(
    {
        "ApiAnswered",
        "ApiStreamEnded",
        "ApiStreamed",
        "BackendSilent",
        "CacheFilled",
        "MoveJudged",
        "RoundEnded",
        "TurnCame",
        "CertificatesExpired",
        "CertificatesRenewed",
        "ConnectionFailed",
        "LogWriteFailed",
        "ClusterRacked",
        "ConnectionLost",
        "ContainerThrottled",
        "DiskRanShort",
        "ElectionRepeated",
        "HistoryCompacted",
        "ImagePulled",
        "ImageRemoved",
        "MemoryRanShort",
        "NameLookedUp",
        "NodeReadinessReported",
        "PlanMade",
        "Relisted",
        "RequestTimedOut",
        "RoutineRefused",
        "RulesRemoved",
        "TerminalPrinted",
        "TerminalWrote",
        "VoteGranted",
    }
)


def facts_declared() -> set[str]:
    """The names of all facts that the cluster can record."""
    return {
        node.name
        for path in python_files("k8sarch/cluster")
        for node in nodes(tree(path))
        if isinstance(node, ast.ClassDef)
        if any(isinstance(base, ast.Name) and base.id == "Fact" for base in node.bases)
    }


def test_every_fact_is_drawn_or_named_as_undrawn():
    forgotten = sorted(facts_declared() - {fact.__name__ for fact in FOLDS} - UNDRAWN)

    assert not forgotten, "\n".join(forgotten)


def test_every_fact_has_a_description():
    broken = [
        f"{place(path, node)} {node.name}"
        for path in python_files("k8sarch/cluster")
        for node in nodes(tree(path))
        if isinstance(node, ast.ClassDef)
        if any(isinstance(base, ast.Name) and base.id == "Fact" for base in node.bases)
        if not any(isinstance(part, ast.FunctionDef) and part.name == "describe" for part in node.body)
    ]

    assert not broken, "\n".join(broken)


# ── the page ──


@pytest.mark.parametrize("pattern", ["projection/projection.js", "stage/free_room.js", "scenes/**/*.js"])
def test_pure_modules_do_not_use_the_dom(pattern):
    sources = [path.read_text(encoding="utf-8") for path in (ROOT / "static/js/sandbox").glob(pattern)]
    code = re.sub(r"/\*.*?\*/|//[^\n]*", "", "\n".join(sources), flags=re.DOTALL)

    assert sources and re.findall(r"(?<![.\w])(document|window)\.", code) == []


def test_templates_have_no_inline_scripts_or_styles():
    inline = re.compile(
        r"<script(?![^>]*\bsrc=)[^>]*>(?!\s*</script>)|<style\b|\sstyle=|\son[a-z]+=", re.IGNORECASE
    )
    data = re.compile(r"<script[^>]*type=\"application/json\"")
    broken = [
        f"{path.relative_to(ROOT)}: {match[0].strip()}"
        for path in sorted((ROOT / "templates").rglob("*.html"))
        for match in inline.finditer(path.read_text(encoding="utf-8"))
        if not data.match(match[0])
    ]

    assert not broken, "\n".join(broken)


def test_static_files_in_templates_exist():
    broken = [
        f"{path.relative_to(ROOT)} names {match[1]}"
        for path in sorted((ROOT / "templates").rglob("*.html"))
        for match in re.finditer(r"{% static ['\"]([^'\"]+)['\"]", path.read_text(encoding="utf-8"))
        if finders.find(match[1]) is None
    ]

    assert not broken, "\n".join(broken)


def test_style_sheets_have_at_most_600_lines():
    too_long = [
        str(path.relative_to(ROOT))
        for path in sorted((ROOT / "static" / "css").rglob("*.css"))
        if len(path.read_text(encoding="utf-8").splitlines()) > 600
    ]

    assert too_long == []


def test_every_style_sheet_in_a_folder_is_imported():
    root = ROOT / "static" / "css"
    imported = {
        root / name
        for path in root.glob("*.css")
        for name in re.findall(r'@import "(\w+/[^"]+)";', path.read_text(encoding="utf-8"))
    }

    assert imported == set(root.glob("*/*.css"))


def test_every_class_in_a_style_sheet_is_used():
    """A class is used if the code has it as a word, or builds it from a prefix and a word: `is-${state}`."""
    files = [*(ROOT / "templates").rglob("*.*"), *(ROOT / "static" / "js").rglob("*.js")]
    files += python_files("courses", "k8sarch/diagrams", "k8sarch/explain", "k8sarch/sandbox")
    code = " ".join(path.read_text(encoding="utf-8") for path in files)
    words = {*re.findall(r"[\w-]+", code), *STANDARD_TYPES.values()}
    prefixes = set(re.findall(r"(?<![\w-])([a-z][\w-]*)\$?\{", code))

    def is_used(name: str) -> bool:
        rests = (name.removeprefix(prefix) for prefix in prefixes if name.startswith(prefix))
        return name in words or any(rest.isdigit() or is_used(rest) for rest in rests)

    unused = {
        f"{path.relative_to(ROOT)}: .{name}"
        for path in (ROOT / "static" / "css").rglob("*.css")
        for selector in re.findall(r"([^{};]+)\{", re.sub(r"(?s)/\*.*?\*/", "", path.read_text("utf-8")))
        for name in re.findall(r"\.([a-z][\w-]*)", selector)
        if not is_used(name) and not name.startswith("xterm")  # xterm.js sets those
    }

    assert sorted(unused) == []


def test_no_resource_is_loaded_from_another_host():
    broken = [
        f"{path.relative_to(ROOT)}: {match[0]}"
        for folder, pattern in (("templates", "*.html"), ("static", "*.js"), ("static", "*.css"))
        for path in sorted((ROOT / folder).rglob(pattern))
        for match in re.finditer(
            r"(src|action|@import|url\(|fetch\()\s*=?\s*[\"'(]?https?://[^\s\"')]+",
            path.read_text(encoding="utf-8"),
        )
    ]

    assert not broken, "\n".join(broken)
