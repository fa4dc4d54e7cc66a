"""Logic reads data, never a sentence: a text for people may be shown, but not searched or compared.

The check knows such a text by its name, so call one `message`, `label`, `title` or another of `NAMES`. If
code needs to know something about it, send that in a field of its own.
"""

import re
from collections.abc import Iterator
from pathlib import Path

import pytest

from k8sarch.paths import ROOT

NAMES = "caption|describes|detail|did|label|message|note|say|sentence|title|textContent|innerText"
NAME = rf"\b(?:[a-z_]+_)?(?:{NAMES})\b|\b[a-z]+(?:Caption|Label|Message|Sentence|Title)\b"
TEXT = rf"""(?P<name>{NAME})(?:["']\])?"""  # also as the key of a dictionary
RESPELLED = r"(?:\??\.(?:lower|strip|toLowerCase|trim)\(\))*"
OWNER = r"""[\w.?]*(?:\[["'])?"""
LITERAL = r"""(?:f?"[^"]|'[^']|`|[A-Z][A-Z_]+\b)"""
TRANSLATED = r"(?<![\w.])(?P<name>t|_|gettext)\("
METHODS = (
    "endsWith|includes|indexOf|lastIndexOf|match|matchAll|search|split|startsWith|replace|replaceAll"
    "|endswith|find|index|partition|removeprefix|rpartition|rsplit|startswith"
)
READINGS = [
    re.compile(pattern)
    for pattern in (
        rf"{TEXT}{RESPELLED}\??\.(?:{METHODS})\(",
        rf"\.(?:exec|findall|finditer|fullmatch|includes|match|search|test)\(\s*{OWNER}{TEXT}\s*(?:[,)]|\?\?)",
        rf"{TEXT}{RESPELLED} (?:[!=]==? {LITERAL}|(?:not )?in \({LITERAL})",
        rf"""(?:["']|\b[A-Z][A-Z_]+) (?:[!=]==?|in|not in) {OWNER}{TEXT}(?![\w.\[])""",
        rf"(?:[!=]==?|\bcase) {TRANSLATED}",
        rf"{TRANSLATED}[^()]*\)(?: [!=]=|[^()\[\]]*\]\.includes\(|\.(?:{METHODS})\()",
    )
]
SOURCES = {"static/js": "*.js", "courses": "*.py", "k8sarch/sandbox": "*.py"}

# Each is the name of a file and of a text. Add one only for one of these reasons.
EXCEPTIONS = {
    # The code only changes how the text is written: spaces, punctuation, length, placeholders and names.
    ("caption.js", "message"),
    ("incidents.py", "describes"),
    ("lessons.py", "sentence"),
    ("messages.js", "label"),
    ("presenter.js", "textContent"),
    ("preview.py", "message"),
    ("projection.py", "sentence"),
    ("reports.py", "_"),
    ("result.js", "message"),
    ("simplifications.py", "note"),
    ("tag.js", "label"),
    ("turning_points.py", "message"),
    # A user or an author wrote the text, or searches in it.
    ("grade_forms.py", "message"),
    ("lms.js", "title"),
    ("task_block.py", "say"),
    ("text_commands.js", "textContent"),
    # A card shows the component that its text names. Its recorded actor would reveal the wrong cards.
    ("lessons.py", "message"),
    ("shapes.py", "message"),
    # It is an error message of Kubernetes, or the HTML in a message of a WebSocket.
    ("connection_notice.js", "message"),
    ("outside.js", "message"),
    ("schema.js", "message"),
}


def find_readings(source: str) -> Iterator[tuple[int, str]]:
    """Yield the line and the name of each text that the code reads."""
    for pattern in READINGS:
        for match in pattern.finditer(source):
            yield source.count("\n", 0, match.start()) + 1, match["name"]


def list_sources() -> list[Path]:
    return sorted(path for folder, pattern in SOURCES.items() for path in (ROOT / folder).rglob(pattern))


def test_no_logic_reads_a_sentence():
    readings = {
        f"{path.relative_to(ROOT)}:{line}": (path.name, name)
        for path in list_sources()
        for line, name in find_readings(path.read_text(encoding="utf-8"))
    }

    assert {place: name for place, name in readings.items() if name not in EXCEPTIONS} == {}
    assert EXCEPTIONS - set(readings.values()) == set(), "These exceptions are no longer needed."


@pytest.mark.parametrize(
    "code",
    [
        "point.message.includes(piece)",
        "button.textContent.trim().startsWith('Go')",
        "/^You typed/.test(shop.did ?? '')",
        "item.shortLabel === 'Switch on'",
        "state === t('runs')",
        "['Ready', t('runs'), ''].includes(state)",
        'WRONG_CAUSE in part["message"]',
        'result.message.removeprefix("Not yet. ")',
        'row.name == _("New exercise")',
    ],
)
def test_reading_is_found(code):
    assert list(find_readings(code))


@pytest.mark.parametrize(
    "code",
    ["message.kind === 'frame'", "label !== ''", "banner.textContent !== text", '"id" in message["row"]'],
)
def test_showing_a_text_is_allowed(code):
    assert not list(find_readings(code))
