"""Converts DOT to SVG with pygraphviz, or with the `dot` program if pygraphviz cannot be loaded.

`lay_out` returns the raw SVG of Graphviz, and caches it. The two ways may place boxes some points apart, so
tests must not compare coordinates. pygraphviz is not thread-safe: parallel calls mix up attributes or crash
the process, so a lock allows one at a time.
"""

import os
import shutil
import subprocess
import threading
import warnings
from typing import Any

from cachetools import LRUCache, cached

DRAWINGS_KEPT_MAX = 256  # a drawing is about 10 KB, and the course has fewer figures than this
SECONDS_MAX = 20  # for the `dot` program; a figure takes 0.05

_graphviz_lock = threading.Lock()


class NoGraphviz(RuntimeError):
    """Neither pygraphviz nor `dot` can be used."""


@cached(LRUCache(DRAWINGS_KEPT_MAX), lock=threading.Lock())
def lay_out(dot: str, engine: str = "dot") -> str:
    """Return the SVG of a DOT text. Raises NoGraphviz if Graphviz is missing, and ValueError if the text is
    not valid DOT."""
    with _graphviz_lock:
        return lay_out_uncached(dot, engine)


def lay_out_uncached(dot: str, engine: str) -> str:
    """Lay out a drawing without the cache."""
    try:
        import pygraphviz
    except ImportError:
        return lay_out_by_program(dot, engine)
    with warnings.catch_warnings():
        warnings.simplefilter("ignore", RuntimeWarning)  # about fonts; the page sets them
        try:
            return str(parse(dot).draw(format="svg", prog=engine).decode())
        except pygraphviz.DotError as error:
            raise ValueError(f"Graphviz cannot read this figure: {error}") from error


def parse(dot: str) -> Any:
    """Parse DOT text with pygraphviz.

    pygraphviz reads text through a temporary file. If the disk is full, a pipe is used instead. It holds 64
    KiB, more than any figure of a lesson needs.
    """
    from pygraphviz import AGraph

    try:
        return AGraph(string=dot)
    except OSError:
        text = dot.encode()
        reader, writer = os.pipe()
        with open(reader, "rb") as source:
            with open(writer, "wb", buffering=0) as target:
                os.set_blocking(writer, False)  # this thread reads it, too, so writing must not block
                if target.write(text) != len(text):
                    raise
            graph = AGraph()
            graph.read(source)
            return graph


def lay_out_by_program(dot: str, engine: str) -> str:
    """Lay out a drawing with the `dot` program from PATH."""
    program = shutil.which("dot")
    if program is None:
        raise NoGraphviz
    answer = subprocess.run(
        [program, f"-K{engine}", "-Tsvg"],
        input=dot,
        capture_output=True,
        text=True,
        timeout=SECONDS_MAX,
        check=False,
    )
    if answer.returncode:
        raise ValueError(f"Graphviz cannot read this figure: {answer.stderr.strip()}")
    return answer.stdout
