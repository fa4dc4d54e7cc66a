"""The JavaScript modules have no circular imports, whether static or dynamic."""

import re
from graphlib import TopologicalSorter
from pathlib import Path

from tests.support.servers import ROOT

COMMENT = re.compile(r"/\*\*.*?\*/", re.DOTALL)
IMPORT = re.compile(r"(?:\bfrom |\bimport[ (])'(\.[^']+)'")


def imports_of(module: Path) -> list[Path]:
    code = COMMENT.sub("", module.read_text(encoding="utf-8"))
    return [(module.parent / path).resolve() for path in IMPORT.findall(code)]


def test_imports_have_no_cycle():
    graph = {module.resolve(): imports_of(module) for module in (ROOT / "static" / "js").rglob("*.js")}

    # The sorter raises CycleError with the modules of a cycle.
    assert set(TopologicalSorter(graph).static_order()) == graph.keys()
