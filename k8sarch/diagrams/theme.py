"""Converts the SVG of Graphviz to ours: with the colours of the page, rounded corners, and texts for screen
readers.

The result has no fixed colours, size or fonts, no `style` and no script. So it follows the page's light or
dark theme and passes a strict content security policy. Colours are presentation attributes that refer to the
custom properties of `tokens.css`. Groups keep their classes (`node component`, `edge watches`, `cluster
frame`), so that scripts can highlight a box. A drawing with links has the role `group` and one without has
`img`, because screen readers cannot reach the content of an image.
"""

import re
from dataclasses import dataclass, replace
from xml.etree import ElementTree

from k8sarch.components import COMPONENTS, icon_svg
from k8sarch.diagrams.dot import BADGE, FACT_SIZE, INDENT, NAME_SIZE, PADDING, Drawing
from k8sarch.paths import STATIC

SVG = "http://www.w3.org/2000/svg"
XLINK = "http://www.w3.org/1999/xlink"
ICON = 14  # pixels
LINE_HEIGHTS: dict[float, float] = {NAME_SIZE: 17.0, FACT_SIZE: 14.0}
DESCENT = 0.27  # the part of a line's height that is below the baseline
COLUMN = 432  # pixels: the text column of a lesson; a narrower figure is centred in it
ElementTree.register_namespace("", SVG)


@dataclass(frozen=True, slots=True)
class Style:
    """The style of one kind of box, line or frame. Colours are names of custom properties."""

    fill: str = "none"
    stroke: str = "none"
    width: str = "1.3"
    dash: str = ""
    radius: str = "9"
    name: str = "ink"
    fact: str = "ink2"
    icon: str = ""  # of Lucide; it is drawn before the text, on a square in the colour `badge`
    badge: str = "none"
    hatch: bool = False  # for things that are unknown or being deleted
    struck: bool = False  # its name is struck through
    keeps: bool = False  # keep the outline from Graphviz instead of drawing a rectangle


def pod_styles() -> dict[str, Style]:
    """Return the styles `pod-STATE-APP`. The colour is as on the map, and the fill tells the state."""
    styles: dict[str, Style] = {}
    for app in range(1, 9):
        hue = Style(f"app{app}bg", f"app{app}", "1.75", fact="ink2", keeps=True)
        styles |= {
            f"pod-ready-{app}": hue,
            f"pod-completed-{app}": hue,
            f"pod-starting-{app}": replace(hue, fill="surface", dash="3.5 3", fact="wait"),
            f"pod-notready-{app}": replace(hue, fill="surface"),
            f"pod-backoff-{app}": replace(hue, fill="surface", fact="fail"),
            f"pod-ending-{app}": replace(
                hue, fill="surface", stroke="fail", dash="2 2.5", fact="fail", hatch=True
            ),
            f"pod-unknown-{app}": replace(hue, fill="surface", stroke="unk", dash="2 2.5", hatch=True),
            f"pod-stopped-{app}": replace(hue, fill="paper", stroke="ink2"),
        }
    return styles


def component_styles() -> dict[str, Style]:
    """Return three styles for each component, such as "etcd": the component itself, a step or a role in it
    ("in-etcd"), and an arrow from it ("from-etcd")."""
    styles: dict[str, Style] = {}
    for key, component in COMPONENTS.items():
        styles |= {
            key: Style(f"{key}-tint", icon=component.icon, badge=key),
            f"in-{key}": Style(f"{key}-tint", name=key),
            f"from-{key}": Style(key, key, "1.5", fact=key),
        }
    return styles


STYLES = {
    "component": Style("surface", "line2", "1"),
    "standby": Style("none", "line2", "1", "3 3", name="ink2"),
    "object": Style("paper", "line", "1"),
    "unknown": Style("unkbg", "unk", "1.3", "4 3"),
    "waiting": Style("waitbg", "wait", "1.3", "4 3", name="wait", fact="ink2"),
    "lost": Style("failbg", "fail", "1.75", name="fail", fact="ink2"),
    "you": Style("youbg", name="you"),
    "span": Style("unkbg", "line2", "1", radius="0"),
    "waiting-span": Style("waitbg", "wait", "1", radius="0"),
    "refusal": Style("failbg", name="fail"),
    "tick": Style("ink", "ink", "1", radius="0"),
    "plain": Style(name="ink2"),
    "frame": Style("none", "line", "1.25", radius="12"),
    "machine": Style("surface", "line2", "1.25", radius="6"),
    "machine-lost": Style("paper", "fail", "1.75", radius="6", fact="fail"),
    "stopped": Style("none", "off", "1.3", name="ink3", struck=True),
    "zone": Style("none", "line", "1", radius="8"),
    "asks": Style("ink2", "ink2", "1.3", fact="ink2"),
    "from-you": Style("you", "you", "1.5", fact="you"),
    "watches": Style("ink2", "ink2", "1.3", "4 3", fact="ink2"),
    "axis": Style("line2", "line2", "1", fact="ink3"),
    "loses": Style("fail", "fail", "1.3", "4 3", fact="fail"),
    **component_styles(),
    **pod_styles(),
}
FRAMED = ("frame", "machine", "machine-lost")  # their text is at the top
TOKENS = STATIC / "css" / "tokens.css"
TOKEN = re.compile(r"--([\w-]+): ?light-dark\((#\w+), ?(#\w+)\)")  # the wheel has it minified


def tokens() -> dict[str, str]:
    """Return the colours of the light theme by name, from tokens.css."""
    return {name: light for name, light, _dark in TOKEN.findall(TOKENS.read_text())}


def as_file(svg: str, face: str = "Inter, Arial, Helvetica, sans-serif") -> str:
    """Return a drawing as a separate file, black on white, with fixed colours and a font. The custom
    properties of the page do not exist there, so everything would be black."""
    colours = tokens() | {"paper": "#FFFFFF", "surface": "#FFFFFF", "ink": "#000000"}
    coloured = re.sub(r"var\(--([\w-]+), currentColor\)", lambda name: colours[name[1]], svg)
    return coloured.replace("<svg ", f'<svg font-family="{face}" ', 1)


def themed(raw: str, drawing: Drawing, name: str) -> str:
    """Return the SVG of Graphviz with our style. `name` makes its IDs unique on a page with several
    figures."""
    # Graphviz has just written this text, so it is safe to parse.
    source = ElementTree.fromstring(raw.encode())
    groups = source.find(f"{{{SVG}}}g")
    assert groups is not None, "Graphviz draws one group"
    ids = f"figure-{name}-title", f"figure-{name}-message"
    linked = source.find(f".//{{{SVG}}}a") is not None
    page = ElementTree.Element(
        f"{{{SVG}}}svg",
        {
            "viewBox": view_box(source.attrib["viewBox"]),
            "class": f"figure figure-{name}",
            "role": "group" if linked else "img",
            "aria-labelledby": ids[0],
            "aria-describedby": ids[1],
        },
    )
    ElementTree.SubElement(page, f"{{{SVG}}}title", {"id": ids[0]}).text = drawing.title
    ElementTree.SubElement(page, f"{{{SVG}}}desc", {"id": ids[1]}).text = drawing.message
    whole = ElementTree.SubElement(
        page, f"{{{SVG}}}g", {"transform": translation_of(groups.attrib["transform"])}
    )
    for group in groups.findall(f"{{{SVG}}}g"):
        whole.append(with_style(group, name))
    if whole.find(f".//*[@fill='url(#{name}-hatch)']") is not None:
        page.insert(2, hatching(name))
    return ElementTree.tostring(page, encoding="unicode")


def hatching(name: str) -> ElementTree.Element:
    """Return the pattern for unknown things: lines at 45 degrees, 6 px apart, as on the map."""
    pattern = ElementTree.Element(
        f"{{{SVG}}}pattern",
        {
            "id": f"{name}-hatch",
            "width": "6",
            "height": "6",
            "patternUnits": "userSpaceOnUse",
            "patternTransform": "rotate(-45)",
        },
    )
    pen = {"d": "M0 3H6", "stroke": colour("unk"), "stroke-width": "1.2", "opacity": ".5"}
    ElementTree.SubElement(pattern, f"{{{SVG}}}path", pen)
    return pattern


def view_box(raw: str) -> str:
    """Return the view box, widened on both sides to the column."""
    _left, _top, width, height = (float(number) for number in raw.split())
    wide = max(width, COLUMN)
    return f"{-(wide - width) / 2:.1f} 0 {wide:.1f} {height:.1f}"


def translation_of(raw: str) -> str:
    """Return only the translation from Graphviz's transform. The scale is 1 and there is no rotation."""
    return raw[raw.index("translate") :]


def with_style(group: ElementTree.Element, name: str) -> ElementTree.Element:
    """Return one node, edge or cluster with the style of its class, its link, and a unique ID."""
    role, kind, *sides = group.attrib["class"].split()
    style = STYLES[kind]
    result = ElementTree.Element(
        f"{{{SVG}}}g",
        {
            "class": f"{role} {kind}",
            "id": f"figure-{name}-{group.attrib['id']}",
        },
    )
    target = result
    anchor = group.find(f".//{{{SVG}}}a")
    if anchor is not None:
        target = ElementTree.SubElement(
            result, f"{{{SVG}}}a", {"href": anchor.attrib[f"{{{XLINK}}}href"], "class": "figure-link"}
        )
    for part in group.iter():
        shape = part.tag.removeprefix(f"{{{SVG}}}")
        if shape in PARTS:
            drawn = PARTS[shape](part, style, role)
            target.append(drawn)
            if style.hatch and shape in ("polygon", "ellipse", "path"):
                over = ElementTree.SubElement(target, drawn.tag, drawn.attrib)
                over.set("fill", f"url(#{name}-hatch)")
    outlines = [part for part in target if part.tag.removeprefix(f"{{{SVG}}}") in OUTLINES]
    if role != "edge" and sides and (box := next(iter(outlines), None)) is not None:
        lines = target.findall(f"{{{SVG}}}text")
        align_text(lines, box, sides[0], framed=kind in FRAMED, indent=INDENT if style.icon else 0)
        if style.icon:
            target.append(badge(box, style))
    return result


def badge(box: ElementTree.Element, style: Style) -> ElementTree.Element:
    """Draw the icon of a style at the left side of a box."""
    left, top, _width, height = extent(box)
    corner = f"translate({left + PADDING - 2:.2f} {top + (height - BADGE) / 2:.2f})"
    group = ElementTree.Element(f"{{{SVG}}}g", {"transform": corner})
    square = {"width": str(BADGE), "height": str(BADGE), "rx": "6", "fill": colour(style.badge)}
    ElementTree.SubElement(group, f"{{{SVG}}}rect", square)
    icon = ElementTree.fromstring(icon_svg(style.icon, ICON).replace("<svg ", f'<svg xmlns="{SVG}" ', 1))
    margin = str((BADGE - ICON) // 2)
    icon.attrib |= {"x": margin, "y": margin, "stroke": colour("surface")}
    group.append(icon)
    return group


def align_text(
    lines: list[ElementTree.Element], box: ElementTree.Element, side: str, *, framed: bool, indent: int
) -> None:
    """Align a box's text: vertically in the middle, or at the top of a frame.

    Graphviz guesses the size of text without knowing the page's font, so the positions are computed here.
    """
    left, top, width, height = extent(box)
    padding = 0 if box.attrib["stroke"] == box.attrib["fill"] == "none" else PADDING
    across, anchor = {
        "left": (left + padding + indent, "start"),
        "centre": (left + width / 2, "middle"),
        "right": (left + width - padding, "end"),
    }[side]
    heights = [LINE_HEIGHTS[float(line.attrib["font-size"])] for line in lines]
    base = top + (6 if framed else (height - sum(heights)) / 2)
    for line, line_height in zip(lines, heights, strict=True):
        base += line_height
        line.set("x", f"{across:.2f}")
        line.set("y", f"{base - line_height * DESCENT:.2f}")
        line.set("text-anchor", anchor)


def extent(box: ElementTree.Element) -> tuple[float, float, float, float]:
    """Return left, top, width and height of an outline of any shape."""
    if "points" in box.attrib:
        points = [tuple(map(float, point.split(","))) for point in box.attrib["points"].split()]
        across, down = [x for x, _ in points], [y for _, y in points]
        return min(across), min(down), max(across) - min(across), max(down) - min(down)
    if "cx" in box.attrib:
        middle, centre, wide, high = (float(box.attrib[key]) for key in ("cx", "cy", "rx", "ry"))
        return middle - wide, centre - high, 2 * wide, 2 * high
    left, top, width, height = (float(box.attrib[key]) for key in ("x", "y", "width", "height"))
    return left, top, width, height


def outline(part: ElementTree.Element, style: Style, role: str) -> ElementTree.Element:
    """Draw a box, a border or an arrow head."""
    if role == "edge":
        return ElementTree.Element(
            f"{{{SVG}}}polygon", {"points": part.attrib["points"], "fill": colour(style.fill)}
        )
    if style.keeps:
        return ElementTree.Element(
            f"{{{SVG}}}polygon",
            {"points": part.attrib["points"], "fill": colour(style.fill), **stroke_of(style)},
        )
    points = [tuple(map(float, point.split(","))) for point in part.attrib["points"].split()]
    left, right = min(x for x, _ in points), max(x for x, _ in points)
    top, bottom = min(y for _, y in points), max(y for _, y in points)
    return ElementTree.Element(
        f"{{{SVG}}}rect",
        {
            "x": f"{left:.2f}",
            "y": f"{top:.2f}",
            "width": f"{right - left:.2f}",
            "height": f"{bottom - top:.2f}",
            "rx": style.radius,
            "fill": colour(style.fill),
            **stroke_of(style),
        },
    )


def round_outline(part: ElementTree.Element, style: Style, role: str) -> ElementTree.Element:
    """Draw an ellipse."""
    kept = {key: part.attrib[key] for key in ("cx", "cy", "rx", "ry")}
    return ElementTree.Element(f"{{{SVG}}}ellipse", {**kept, "fill": colour(style.fill), **stroke_of(style)})


def stroke(part: ElementTree.Element, style: Style, role: str) -> ElementTree.Element:
    return ElementTree.Element(f"{{{SVG}}}path", {"d": part.attrib["d"], "fill": "none", **stroke_of(style)})


def words(part: ElementTree.Element, style: Style, role: str) -> ElementTree.Element:
    """Draw one line of text: bold in the colour of the name, or small in that of the fact."""
    size = part.attrib["font-size"]
    is_name = float(size) == NAME_SIZE
    result = ElementTree.Element(
        f"{{{SVG}}}text",
        {
            "x": part.attrib["x"],
            "y": part.attrib["y"],
            "text-anchor": part.attrib["text-anchor"],
            "font-size": f"{float(size):g}",
            "fill": colour(style.name if is_name else style.fact),
        },
    )
    if part.attrib.get("font-weight") == "bold":
        result.set("font-weight", "600")
    if is_name and style.struck:
        result.set("text-decoration", "line-through")
    result.text = (part.text or "").strip()
    return result


def stroke_of(style: Style) -> dict[str, str]:
    """Return the stroke attributes of a style."""
    if style.stroke == "none":
        return {"stroke": "none"}
    pen = {"stroke": colour(style.stroke), "stroke-width": style.width}
    return pen | ({"stroke-dasharray": style.dash} if style.dash else {})


def colour(token: str) -> str:
    """Return a reference to a custom property of the page. The fallback is the text colour."""
    return token if token == "none" else f"var(--{token}, currentColor)"


OUTLINES = ("rect", "ellipse", "polygon")
PARTS = {"polygon": outline, "ellipse": round_outline, "path": stroke, "text": words}
