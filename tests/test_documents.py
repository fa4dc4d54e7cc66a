"""The files and names in our documents exist."""

import ast
import re
from functools import cache

import pytest

from tests.support.servers import ROOT

# where names begin
FOLDERS = ("", "k8sarch/", "k8sarch/sandbox/", "k8sarch/cluster/", "k8sarch/sharding/", "static/js/sandbox/")
MADE = {"var/"}  # by the first start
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
    blocks = re.findall(r"```\n(.*?)```", text, re.DOTALL)
    quoted = set(re.findall(r"`([^`\s]+)`", re.sub(r"```.*?```", "", text, flags=re.DOTALL)))
    words = quoted | {word.strip("(),;") for block in blocks for word in block.split()}
    return quoted, {word for word in words if PATH.fullmatch(word)}


@pytest.mark.parametrize(
    "document", ["ARCHITECTURE.md", "CONTRIBUTING.md", "README.md", "docs/reference/protocol.md"]
)
def test_every_file_in_a_document_exists(document):
    _, paths = words_of(document)
    named = sorted(paths - MADE)

    assert not [path for path in named if not any((ROOT / base / path).exists() for base in FOLDERS)]


@pytest.mark.slow
def test_every_name_in_the_architecture_is_defined():
    quoted, paths = words_of("ARCHITECTURE.md")

    assert not sorted({word for word in quoted - paths if NAME.fullmatch(word)} - defined_names())
