"""DOT → SVG."""

import subprocess
import sys
from pathlib import Path

import pytest

from k8sarch.diagrams import Box, Drawing, as_file, drawing_svg
from k8sarch.diagrams.layout import lay_out

ROOT = Path(__file__).parents[2]


@pytest.mark.needs("Graphviz")
def test_the_same_dot_is_laid_out_once():
    dot = 'digraph { once [label="once"] }'

    assert lay_out(dot) is lay_out(dot)


@pytest.mark.needs("Graphviz")
def test_what_is_no_dot_is_a_value_error():
    with pytest.raises(ValueError, match="Graphviz cannot read this figure"):
        lay_out("digraph {")


def test_a_figure_is_replaced_by_a_notice_without_graphviz(monkeypatch):
    monkeypatch.setitem(sys.modules, "pygraphviz", None)
    monkeypatch.setenv("PATH", "")

    svg = drawing_svg(Drawing("Without Graphviz", "One box.", (Box("one", "Never drawn"),)), "notice")

    assert "Graphviz is not installed" in as_file(svg)


DRAWS_AT_ONCE = """
import sys
from concurrent.futures import ThreadPoolExecutor
from k8sarch.diagrams.layout import lay_out, lay_out_uncached
sys.setswitchinterval(1e-6)
figures = [
    f'digraph g{n} {{ node [shape=box, color="#1122{n + 10}"]; edge [label=e{n}];'
    f' subgraph cluster_{n} {{ label=z{n}; a{n} -> b }} b -> c{n} [tooltip=t{n}] }}'
    for n in range(240)
]
with ThreadPoolExecutor(4) as threads:
    together = list(threads.map(lay_out, figures))
print(sum(each != lay_out_uncached(figure, "dot") for each, figure in zip(together, figures)))
"""


@pytest.mark.needs("Graphviz")
def test_what_threads_draw_at_once_is_what_one_draws_after_the_other():
    """In a process of its own, for the library ends it when two figures get at each other."""
    ended = subprocess.run(
        [sys.executable, "-c", DRAWS_AT_ONCE], capture_output=True, text=True, check=False, cwd=ROOT
    )

    assert (ended.returncode, ended.stdout.strip()) == (0, "0"), ended.stderr
