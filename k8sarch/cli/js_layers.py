"""Checks that the imports in `static/js/` follow the layers in `pyproject.toml`, and form no cycle.

The check covers static imports, dynamic imports, and type imports in JSDoc. Type imports within one folder
may form a cycle.
"""

import posixpath
import re
import sys
import tomllib
from collections.abc import Iterator
from dataclasses import dataclass
from graphlib import CycleError, TopologicalSorter
from pathlib import Path, PurePosixPath

from k8sarch.paths import ROOT, STATIC

RELATIVE_IMPORT = re.compile(r"""\b(?:from|import)[\s*(]*['"`](\.\.?/[^'"`]+)['"`]""")
JSDOC = re.compile(r"/\*\*.*?\*/", re.DOTALL)


@dataclass(frozen=True)
class Contract:
    """The section `tool.k8sarch.js` of `pyproject.toml`. Paths are relative to `static/js/`."""

    layers: dict[str, list[str]]  # for a folder, its subfolders from top to bottom
    public: dict[str, list[str]]  # for a folder, the only modules that may be imported from outside it

    def find_layer(self, folder: PurePosixPath) -> int | None:
        """Return the position of a folder among its siblings, from the top. None if it is not listed."""
        for position, layer in enumerate(self.layers.get(str(folder.parent), [])):
            if folder.name in layer.split(" | "):
                return position
        return None


def load_contract() -> Contract:
    project = tomllib.loads((ROOT / "pyproject.toml").read_text(encoding="utf-8"))
    return Contract(**project["tool"]["k8sarch"]["js"])


def find_problems(root: Path, contract: Contract) -> Iterator[str]:
    """Yield a sentence for everything in the folder `root` that breaks the contract."""
    sources = {
        PurePosixPath(path.relative_to(root).as_posix()): path.read_text(encoding="utf-8")
        for path in sorted(root.rglob("*"))
        if path.suffix in (".js", ".ts")
    }
    folders = {folder for module in sources for folder in module.parents[:-1]}
    for folder in sorted(folders):
        if contract.find_layer(folder) is None:
            yield f"{folder}/ is in no layer. Add it to tool.k8sarch.js.layers in pyproject.toml."
    for module, source in sources.items():
        for imported in list_imports(module, source):
            if reason := explain_violation(module, imported, contract):
                yield f"{module} imports {imported}, but {reason}."
    if cycle := find_cycle(sources):
        yield f"These modules import each other: {', '.join(map(str, cycle))}."


def list_imports(module: PurePosixPath, source: str) -> list[PurePosixPath]:
    paths = RELATIVE_IMPORT.findall(source)
    return [PurePosixPath(posixpath.normpath(module.parent / path)) for path in paths]


def explain_violation(module: PurePosixPath, imported: PurePosixPath, contract: Contract) -> str | None:
    """Return why `module` must not import `imported`, or None if it may."""
    for folder, names in contract.public.items():
        enters_folder = imported.is_relative_to(folder) and not module.is_relative_to(folder)
        if enters_folder and str(imported.relative_to(folder)) not in names:
            return f"{folder}/ offers only {', '.join(names)}"
    common = next(folder for folder in module.parents if imported.is_relative_to(folder))
    if module.parent == common:
        return None
    if imported.parent == common:
        return "the modules of a folder are above its subfolders"
    own_folder = common / module.relative_to(common).parts[0]
    other_folder = common / imported.relative_to(common).parts[0]
    own_layer = contract.find_layer(own_folder)
    other_layer = contract.find_layer(other_folder)
    if own_layer is None or other_layer is None or own_layer >= other_layer:
        return f"{other_folder}/ is not below {own_folder}/"
    return None


def find_cycle(sources: dict[PurePosixPath, str]) -> list[PurePosixPath]:
    """Return the modules of one cycle of imports, or an empty list."""
    graph = {module: list_imports(module, JSDOC.sub("", source)) for module, source in sources.items()}
    try:
        TopologicalSorter(graph).prepare()
    except CycleError as error:
        return error.args[1][1:]
    return []


if __name__ == "__main__":
    problems = list(find_problems(STATIC / "js", load_contract()))
    if problems:
        sys.exit("\n".join(problems))
