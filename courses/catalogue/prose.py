"""Convert Markdown to safe HTML: no raw HTML, no images, checked links, and words that highlight a shape."""

import re
from collections.abc import Mapping, Sequence
from typing import Any

from django.utils.html import escape
from markdown_it import MarkdownIt
from markdown_it.common.utils import escapeHtml
from markdown_it.renderer import RendererHTML
from markdown_it.token import Token
from pygments import highlight
from pygments.formatters import HtmlFormatter
from pygments.lexers import get_lexer_by_name
from pygments.util import ClassNotFound

from courses.catalogue.document import Mistake
from k8sarch import components

SHAPE = re.compile(r"[a-zA-Z0-9*][a-zA-Z0-9./>*_-]*", re.ASCII)
HYPHENATED = re.compile(r"(?<!\S)(?:(?=\S*-)\S{2,24}(?!\S)|-[^\s=]{1,22})")
MACHINE_NAME = re.compile(r"\b(?:worker|cp)-\d+")
WHOLE_WORD = r'<span class="word-whole">\g<0></span>'
BEFORE_UNIT = re.compile(r"(?<=\d) (?=(?:ms|s|min|h|[kMG]i?B)\b|%)")
COMPONENTS_IN_PARAGRAPH_MAX = 3  # more colours than this make a paragraph hard to read
SAFE_LINK = re.compile(r"(https://|/(?!/)|#)[^\s\"'<>\\]*", re.ASCII)


class LessonMarkdown(MarkdownIt):
    """CommonMark with tables."""

    def validateLink(self, url: str) -> bool:
        """Accept every URL here. `check_token` refuses bad ones and says why."""
        return True


def _highlight(code: str, language: str, attributes: str) -> str:
    """Render a block of code that can be scrolled with the keyboard. CSS classes highlight it, because the
    page's security policy forbids inline styles.
    """
    try:
        html = highlight(code, get_lexer_by_name(language or "text"), HtmlFormatter(nowrap=True))
    except ClassNotFound:
        html = escape(code)
    return f'<pre tabindex="0"><code>{html}</code></pre>'


MARKDOWN = LessonMarkdown("commonmark", {"html": False, "highlight": _highlight}).enable("table")


def _render_code(
    renderer: RendererHTML, tokens: Sequence[Token], index: int, options: object, env: object
) -> str:
    """Render inline code. A browser may break a line after any hyphen, except in short words such as "-n" and
    "--replicas=5" and in the names of options.
    """
    words = HYPHENATED.sub(WHOLE_WORD, str(escape(tokens[index].content)))
    return f"<code>{words}</code>"


def _render_text(
    renderer: RendererHTML, tokens: Sequence[Token], index: int, options: object, env: object
) -> str:
    """Render text. Prevent line breaks before a unit and within the name of a machine."""
    html = BEFORE_UNIT.sub("\N{NO-BREAK SPACE}", escapeHtml(tokens[index].content))
    return MACHINE_NAME.sub(WHOLE_WORD, html)


def _render_header_cell(renderer: RendererHTML, tokens: Sequence[Token], index: int, *more: Any) -> str:
    """Render an empty header as an ordinary cell, because a screen reader would announce it in every row."""
    if not tokens[index + 1].content:
        tokens[index].tag = tokens[index + 2].tag = "td"
    return renderer.renderToken(tokens, index, *more)


def _render_link(renderer: RendererHTML, tokens: Sequence[Token], index: int, *more: Any) -> str:
    """Open a link. A link to a component starts with its icon."""
    component = components.referred_to(str(tokens[index].attrs.get("data-shape", "")))
    return renderer.renderToken(tokens, index, *more) + (component.icon_svg() if component else "")


MARKDOWN.add_render_rule("link_open", _render_link)
MARKDOWN.add_render_rule("code_inline", _render_code)
MARKDOWN.add_render_rule("text", _render_text)
MARKDOWN.add_render_rule("th_open", _render_header_cell)


def link_shapes(tokens: list[Token], words: Mapping[str, str]) -> None:
    """Make the first use of each of `words` highlight its shape, unless the text links that shape itself."""
    pairs = zip(tokens, tokens[1:], strict=False)
    inlines = [token for before, token in pairs if token.type == "inline" and before.type != "heading_open"]
    linked = {child.attrs.get("data-shape") for token in inlines for child in token.children or ()}
    for word, shape in words.items():
        if shape not in linked:
            next((token for token in inlines if _link_first(token, word, shape)), None)


def link_components(tokens: list[Token]) -> None:
    """Link the first name of each component in each section. A section begins at a heading or a fence."""
    linked: set[components.Component | None] = set()
    for before, token in zip(tokens, tokens[1:], strict=False):
        if before.type in ("heading_open", "fence"):
            linked = set()
        if before.type != "paragraph_open":
            continue
        shapes = [str(child.attrs.get("data-shape", "")) for child in token.children or ()]
        in_paragraph = {component for shape in shapes if (component := components.referred_to(shape))}
        for match in components.NAMES.finditer(token.content):
            component = components.named_by(match)
            is_wanted = (
                component not in linked | in_paragraph and len(in_paragraph) < COMPONENTS_IN_PARAGRAPH_MAX
            )
            if is_wanted and _link_first(token, match[0], f"components/*/{component.key}"):
                in_paragraph.add(component)
        linked |= in_paragraph


def _link_first(token: Token, word: str, shape: str) -> bool:
    """Turn the first `word` in the text of `token` into a link to `shape`. Returns whether there was one."""
    pattern = re.compile(rf"(?<![\w-]){re.escape(word)}(?![\w-])")
    depth = 0
    for index, child in enumerate(token.children or ()):
        depth += child.nesting if child.type.startswith("link_") else 0
        match = pattern.search(child.content) if child.type == "text" and depth == 0 else None
        if match is None:
            continue
        assert token.children is not None, "this child is one of them"
        opening = Token("link_open", "a", 1, attrs=_shape_attributes(shape))
        texts = (child.content[: match.start()], match[0], child.content[match.end() :])
        before, label, after = (Token("text", "", 0, content=text) for text in texts)
        token.children[index : index + 1] = [before, opening, label, Token("link_close", "a", -1), after]
        return True
    return False


def _shape_attributes(shape: str) -> dict[str, str | int | float]:
    """Without a stage, the name of a component links to its reference page."""
    if component := components.referred_to(shape):
        address = f"/components/{component.key}/"
        return {"class": f"component-name tone-{component.key}", "href": address, "data-shape": shape}
    return {"class": "shape", "href": "#stage", "data-shape": shape}


def render(tokens: list[Token]) -> str:
    """Render checked tokens as HTML."""
    return str(MARKDOWN.renderer.render(tokens, MARKDOWN.options, {}))


def inline(text: str) -> str:
    """Render one line of Markdown. Raises Mistake."""
    tokens = MARKDOWN.parseInline(text)
    for token in tokens:
        check_token(token)
    return render(tokens)


def check_inline(text: str) -> str:
    """Return `text` unchanged, or raise the Mistake that `inline` would raise."""
    if "[" in text or "<" in text:  # only links and images can be invalid, and most lines have none
        inline(text)
    return text


def paragraphs(text: str, *, links_components: bool = False) -> str:
    """Render Markdown with blocks. Raises Mistake."""
    tokens = MARKDOWN.parse(text)
    for token in tokens:
        check_token(token)
    if links_components:
        link_components(tokens)
    return render(tokens)


def check_token(token: Token) -> None:
    """Check the links of a token, and turn those to shapes into words that highlight them. Raises Mistake."""
    for child in token.children or ():
        if child.type == "image":
            raise Mistake("pictures are not allowed; use a figure")
        if child.type == "link_open":
            _check_link(child)


def _check_link(link: Token) -> None:
    href = str(link.attrs.get("href", ""))
    if href.startswith("shape:"):
        shape = href.removeprefix("shape:")
        if not SHAPE.fullmatch(shape):
            raise Mistake(f"{href!r} is not the name of a shape, such as shape:machines/worker-2")
        link.attrs = _shape_attributes(shape)
    elif not SAFE_LINK.fullmatch(href):
        raise Mistake(f"{href!r} is not allowed; use https://, /our/page, #part or shape:")
