"""Draws the figures of the lessons, ownership graphs and printable moments: plain data in, one themed SVG
out.

Other packages use only `figure_svg` (a figure by its name), `drawing_svg` (any drawing) and `as_file` (the
SVG as a separate file). This package does not know lessons, sandboxes or Django; `links` contains the
URLs for boxes.
"""

from collections.abc import Mapping

from k8sarch.diagrams.dot import Box, Drawing, Line, as_dot
from k8sarch.diagrams.figures import FIGURES
from k8sarch.diagrams.layout import NoGraphviz, lay_out
from k8sarch.diagrams.theme import as_file, themed

__all__ = ["FIGURES", "Box", "Drawing", "Line", "UnknownFigure", "as_file", "drawing_svg", "figure_svg"]

PLACEHOLDER = (
    '<svg xmlns="http://www.w3.org/2000/svg" width="300" height="40" font-size="14" fill="currentColor">'
    '<text y="15">This figure cannot be drawn, because</text>'
    '<text y="35">Graphviz is not installed on the server.</text></svg>'
)


class UnknownFigure(LookupError):
    """There is no figure with this name. The message lists all figures."""


def figure_svg(
    name: str, data: Mapping[str, object] | None = None, links: Mapping[str, str] | None = None
) -> str:
    """Return the figure as one `<svg>` element for a page.

    `data` comes from the figure's block in the lesson; every value is text. `links` maps lesson numbers
    ("5.1") to URLs. A box whose lesson is not in it has no link.

    Raises UnknownFigure, or ValueError if the figure cannot read its data.
    """
    if name not in FIGURES:
        raise UnknownFigure(f"there is no figure {name!r}; there are {', '.join(sorted(FIGURES))}")
    return drawing_svg(FIGURES[name](data or {}), name, links)


def drawing_svg(drawing: Drawing, name: str, links: Mapping[str, str] | None = None) -> str:
    """Return a drawing as one `<svg>` element. `name` makes its IDs unique on the page. Without
    Graphviz, the element contains only a notice."""
    try:
        return themed(lay_out(as_dot(drawing, links or {}), drawing.engine), drawing, name)
    except NoGraphviz:
        return PLACEHOLDER
