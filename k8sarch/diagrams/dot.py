"""Converts a drawing to DOT, the language of Graphviz.

Contains no colours, fonts or files, only boxes, lines and positions; `theme.py` adds the style. One unit of a
drawing is one pixel of the article's column, and one point for Graphviz.

Every box has an explicit label. Without one, a node loses its text in the first drawing of a process, because
the default label is declared too late (see viz-js pull request 219).
"""

from collections.abc import Mapping
from dataclasses import dataclass
from html import escape

import graphviz

from k8sarch.components import COMPONENTS

POINTS_AN_INCH = 72
NAME_SIZE = 13
FACT_SIZE = 11
PADDING = 9  # pixels between a box and its text
BADGE = 22  # pixels: the side of the square behind an icon
INDENT = BADGE + 5  # how far it moves the text
LETTER_WIDTH = 0.58  # em, on average in Inter. Graphviz measures in Helvetica, which is narrower.


@dataclass(frozen=True, slots=True)
class Box:
    """One thing in a drawing. `kind` names its style in `theme.py`. `lesson` is a key of `links`, usually the
    number of a lesson."""

    key: str
    name: str  # may have several lines, like the fact
    fact: str = ""  # lines under the name
    lesson: str = ""
    kind: str = "component"
    size: tuple[int, int] | None = None  # width and height; None fits the text
    at: tuple[int, int] | None = None  # centre, with y downwards; only in a placed drawing
    side: str = "left"  # alignment of its text: "left", "centre" or "right"
    shape: str = "box"


@dataclass(frozen=True, slots=True)
class Line:
    """An arrow from `tail` to `head`. Both may name a side: "kubelet:e"."""

    tail: str
    head: str
    message: str = ""
    kind: str = "asks"
    pulls: bool = True  # False: the line does not influence the layout
    arrow: str = "forward"  # at the head; "back": at the tail; "none"


@dataclass(frozen=True, slots=True)
class Frame:
    """A border around boxes: a machine, a process, a pod."""

    key: str
    name: str
    boxes: tuple[str, ...]
    kind: str = "frame"


@dataclass(frozen=True, slots=True)
class Drawing:
    """A whole figure. `message` describes it in words, for screen readers."""

    title: str
    message: str
    boxes: tuple[Box, ...]
    lines: tuple[Line, ...] = ()
    frames: tuple[Frame, ...] = ()
    rows: tuple[tuple[str, ...], ...] = ()  # boxes that are side by side, in this order
    gap: tuple[int, int] = (28, 34)  # between neighbours, between ranks
    direction: str = "TB"
    placed: bool = False  # True: every box has a position

    @property
    def engine(self) -> str:
        """The Graphviz engine for this drawing."""
        return "neato" if self.placed else "dot"


def as_dot(drawing: Drawing, links: Mapping[str, str]) -> str:
    """Return the drawing as DOT. The same drawing always gives the same text."""
    graph = graphviz.Digraph("figure")
    beside, between = drawing.gap
    graph.attr(
        "graph",
        rankdir=drawing.direction,
        nodesep=inches(beside),
        ranksep=inches(between),
        pad="0.03",
        fontname="Helvetica",
        fontsize=str(NAME_SIZE),
        newrank="true",
        splines="line" if drawing.placed else "true",
    )
    graph.attr(
        "node", shape="box", fontname="Helvetica", fontsize=str(NAME_SIZE), margin="0.14,0.11", height="0.3"
    )
    graph.attr("edge", fontname="Helvetica", fontsize=str(FACT_SIZE), arrowsize="0.65")
    framed = {key for frame in drawing.frames for key in frame.boxes}
    boxes = {box.key: box for box in drawing.boxes}
    for frame in drawing.frames:
        with graph.subgraph(name=f"cluster_{frame.key}") as cluster:
            cluster.attr(
                label=label(frame.name),
                labeljust="l",
                id=f"box-{frame.key}",
                margin="12",
                **{"class": frame.kind},
            )
            for key in frame.boxes:
                put_box(cluster, boxes[key], links)
    for box in drawing.boxes:
        if box.key not in framed:
            put_box(graph, box, links)
    for number, row in enumerate(drawing.rows):
        with graph.subgraph(name=f"row_{number}") as same:
            same.attr(rank="same")
            for left, right in zip(row, row[1:], strict=False):
                same.edge(left, right, style="invis")
    for number, line in enumerate(drawing.lines):
        graph.edge(
            line.tail,
            line.head,
            label=f"  {line.message}  " if line.message else "",
            id=f"class-bar-{number}",
            constraint="true" if line.pulls else "false",
            dir=line.arrow,
            **{"class": line.kind},
        )
    return str(graph.source)


def put_box(graph: graphviz.Digraph, box: Box, links: Mapping[str, str]) -> None:
    """Add a node with its label, position and link."""
    attributes = {"id": f"box-{box.key}", "class": f"{box.kind} {box.side}", "shape": box.shape}
    if box.size:
        width, height = box.size
        attributes |= {"width": inches(width), "height": inches(height), "fixedsize": "true"}
    elif box.shape == "box":
        attributes["width"] = inches(least_width(box))
    if box.at:
        across, down = box.at
        attributes["pos"] = f"{inches(across)},{inches(-down)}!"
    if box.lesson in links:
        attributes["href"] = links[box.lesson]
    graph.node(box.key, label=label(box.name, box.fact), **attributes)


def least_width(box: Box) -> int:
    """Return the pixels that a box needs for its icon and its text."""
    widths: list[float] = [len(line) * NAME_SIZE for line in box.name.splitlines()]
    widths += [len(line) * FACT_SIZE * 0.9 for line in box.fact.splitlines()]  # not bold
    indent = INDENT if box.kind in COMPONENTS else 0
    return round(max(widths, default=0) * LETTER_WIDTH) + 2 * PADDING + indent


def label(name: str, fact: str = "") -> str:
    """Return an HTML-like label: the name in bold, and the fact below it in a smaller font."""
    parts = [f"<B>{escape(line)}</B>" for line in name.splitlines()]
    parts += [f'<FONT POINT-SIZE="{FACT_SIZE}">{escape(line)}</FONT>' for line in fact.splitlines()]
    return f"<{'<BR/>'.join(parts)}>" if parts else ""


def inches(pixels: int) -> str:
    """Convert pixels to inches. Graphviz measures in inches of 72 points, and one point is one pixel here."""
    return f"{pixels / POINTS_AN_INCH:.4f}"
