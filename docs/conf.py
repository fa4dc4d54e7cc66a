"""Sphinx configuration. Build with `sphinx-build -W docs docs/_build`; it needs no network."""

import re
import sys
from collections.abc import Iterator
from pathlib import Path

from sphinx.application import Sphinx

ROOT = Path(__file__).parents[1]
sys.path.insert(0, str(ROOT))

from courses.catalogue import glossary, simplifications  # noqa: E402

project = "k8sarch"
extensions = ["myst_parser"]
exclude_patterns = ["_build"]
myst_enable_extensions = ["deflist"]
myst_heading_anchors = 3
highlight_language = "text"
smartquotes_action = "q"  # "--" stays: it begins options

html_theme = "furo"
html_title = "k8sarch"
html_show_copyright = False
html_copy_source = False


def escape(text: str) -> str:
    """Escape Markdown outside code spans."""
    return re.sub(r"(`[^`]*`)|[*_<\[\\]", lambda found: found[1] or f"\\{found[0]}", text)


def simplification_lines() -> Iterator[str]:
    for activity, notes in simplifications.notes_by_activity().items():
        yield f"\n## {activity.title}\n"
        for module, note in notes:
            yield f"- {escape(note)} (`{module}`)"


def glossary_lines() -> Iterator[str]:
    words = glossary.read(ROOT / "courses/content/glossary.yaml")
    for word in sorted(words.terms + words.everyday, key=lambda word: word.term.lower()):
        yield f"\n**{word.term}**\n: {escape(word.message)}"


GENERATED = {"reference/not-simulated": simplification_lines, "reference/glossary": glossary_lines}


def append_generated(app: Sphinx, name: str, source: list[str]) -> None:
    if name in GENERATED:
        source[0] += "\n".join(GENERATED[name]())


def setup(app: Sphinx) -> None:
    app.connect("source-read", append_generated)
    app.connect("env-get-outdated", lambda *_: list(GENERATED))
