"""The files, names and commands in our documents exist. Sphinx checks the links."""

import ast
import re
from functools import cache

import pytest
from django.core.management import get_commands

from k8sarch.cli import COMMANDS
from tests.support.servers import ROOT

DOCUMENTS = sorted(str(path.relative_to(ROOT)) for path in (*ROOT.glob("*.md"), *ROOT.glob("docs/**/*.md")))
# A path in a document may be relative to any of these.
FOLDERS = (
    "",
    "courses/content/",
    "courses/content/kubernetes-architecture/",
    "k8sarch/",
    "tests/",
    "k8sarch/cluster/",
    "k8sarch/sandbox/",
    "k8sarch/sharding/",
    "static/js/sandbox/",
)
# Created by a command, or by the reader
CREATED = re.compile(
    r"(var|\.venv|node_modules|dist|docs/_build|\.\./my-lessons)/.*"
    r"|(k8sarch|cluster|sim|cut|site|kustomization|NAME)\.yaml|.*(NN-slug\.md|cordon_keeps_pods\.story)"
)
PATH = re.compile(r"(?:[\w.-]+/)*(?:[\w-]+\.(?:py|js|md|toml|txt|in|story|yaml)|[\w.-]+/)")
NAME = re.compile(r"[A-Za-z_]\w*(?:\.\w+)*")  # also of a package: k8sarch.cluster


@cache
def defined_names() -> frozenset[str]:
    """The names of all modules, classes, functions, constants and attributes, and `Class.member`."""
    found = set()
    for folder in ("k8sarch", "courses", "tests"):
        for path in (ROOT / folder).rglob("*.py"):
            module = path.relative_to(ROOT).with_suffix("").parts
            found |= {path.stem, path.parent.name, ".".join(module), ".".join(module[:-1])}
            for node in ast.walk(ast.parse(path.read_text(encoding="utf-8"))):
                found |= names_of(node)
                if isinstance(node, ast.ClassDef):
                    found |= {f"{node.name}.{name}" for part in node.body for name in names_of(part)}
    return frozenset(found)


def names_of(node: ast.AST) -> set[str]:
    """The names that a statement defines."""
    match node:
        case ast.ClassDef(name=name) | ast.FunctionDef(name=name) | ast.AsyncFunctionDef(name=name):
            return {name}
        case ast.Assign(targets=targets):
            return {name for target in targets for name in names_of(target)}
        case ast.AnnAssign(target=target):
            return names_of(target)
        case ast.Name(id=name, ctx=ast.Store()) | ast.Attribute(attr=name, ctx=ast.Store()):
            return {name}
    return set()


def words_of(document: str) -> tuple[set[str], set[str]]:
    """The words in `backticks`, and the paths, which may also stand in a block of code."""
    text = (ROOT / document).read_text(encoding="utf-8")
    blocks = re.findall(r"^```\w*\n(.*?)^```", text, re.DOTALL | re.MULTILINE)
    quoted = set(re.findall(r"`([^`\s]+)`", re.sub(r"```.*?```", "", text, flags=re.DOTALL)))
    words = quoted | {word.strip("(),;") for block in blocks for word in block.split()}
    return quoted, {word for word in words if PATH.fullmatch(word)}


@pytest.mark.parametrize("document", DOCUMENTS)
def test_every_file_in_a_document_exists(document):
    _, paths = words_of(document)
    named = sorted(path for path in paths if not CREATED.fullmatch(path))

    assert not [path for path in named if not any((ROOT / base / path).exists() for base in FOLDERS)]


@pytest.mark.parametrize("document", DOCUMENTS)
def test_every_command_in_a_document_exists(document):
    text = (ROOT / document).read_text(encoding="utf-8")

    assert set(re.findall(r"manage\.py ([a-z_]+)", text)) <= {*COMMANDS, *get_commands()}


def test_every_command_is_in_the_reference():
    text = (ROOT / "docs/reference/commands.md").read_text(encoding="utf-8")
    ours = {name for name, app in get_commands().items() if app.startswith(("k8sarch", "courses"))}

    assert {*COMMANDS, *ours} <= set(re.findall(r"`([a-z_]+)", text))


@pytest.mark.slow
@pytest.mark.parametrize(
    "document", ["ARCHITECTURE.md", "docs/how-to/extend.md", "docs/reference/vocabulary.md"]
)
def test_every_name_in_a_document_about_the_code_is_defined(document):
    quoted, paths = words_of(document)

    assert not sorted({word for word in quoted - paths if NAME.fullmatch(word)} - defined_names())


@pytest.mark.slow
@pytest.mark.parametrize("document", ["docs/explanation/lti.md", "docs/explanation/testing.md"])
def test_every_test_in_a_document_exists(document):
    quoted, _paths = words_of(document)

    assert not sorted({word for word in quoted if word.startswith("test_")} - defined_names())
