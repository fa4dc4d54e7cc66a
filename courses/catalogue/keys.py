"""Read and check the values of front matter and fences. All functions raise LessonError.

`line` is the number of lines in the file before the mapping, so that an error names the right line.
"""

import re
from collections.abc import Mapping as AnyMapping
from pathlib import Path

from courses.catalogue import prose, yaml_text
from courses.catalogue.lesson import Lesson, LessonError
from courses.catalogue.yaml_text import Mapping, YamlError

NUMBER = re.compile(r"\d{1,9}", re.ASCII)


def mapping(content: str, keys: set[str] | None, path: Path | str, line: int) -> Mapping:
    """Parse `content` as a mapping. `keys` are the allowed keys; None allows all."""
    try:
        data = yaml_text.read(content)
    except YamlError as error:
        raise LessonError(path, line + error.line, error.message) from error
    if not isinstance(data, Mapping):
        raise LessonError(path, line + 1, "expected keys and values, as in  say: Pull the plug")
    if keys is not None:
        known(data, keys, path, line)
    return data


def mapping_in(path: Path, keys: set[str] | None = None) -> Mapping:
    """Parse the file `path` as a mapping."""
    return mapping(path.read_text(encoding="utf-8"), keys, path, 0)


def known(data: Mapping, keys: set[str], path: Path | str, line: int) -> None:
    """Refuse keys of `data` that are not in `keys`."""
    for key in data:
        if key not in keys:
            raise LessonError(
                path, line + data.lines[key], f"unknown key {key!r}; known keys: {', '.join(sorted(keys))}"
            )


def line_of(data: Mapping, key: str) -> int:
    """The line of `key`, or the first line of the mapping if the key is missing."""
    return data.lines.get(key) or min(data.lines.values(), default=0)


def text(data: Mapping, key: str, path: Path | str, line: int) -> str:
    """A text that is not empty, stripped."""
    value = data.get(key)
    if not value:
        raise LessonError(path, line + line_of(data, key), f"{key!r} is missing")
    if not isinstance(value, str) or not value.strip():
        raise LessonError(path, line + line_of(data, key), f"{key!r} must be text")
    prose.check_inline(value, path, line + data.lines[key] - 1)
    return value.strip()


def optional_text(data: Mapping, key: str, path: Path | str, line: int) -> str:
    """Like `text`, but return "" if the key is missing."""
    return text(data, key, path, line) if key in data else ""


def number(data: Mapping, key: str, path: Path | str, line: int) -> int:
    """A whole number that is not negative."""
    digits = text(data, key, path, line)
    if not NUMBER.fullmatch(digits):
        raise LessonError(path, line + data.lines[key], f"{key!r} must be a whole number, not {digits!r}")
    return int(digits)


def lines(data: Mapping, key: str, path: Path | str, line: int) -> tuple[str, ...]:
    """A text or a list of texts, as a tuple."""
    value = data.get(key)
    values = (value,) if isinstance(value, str) else value
    if (
        not isinstance(values, tuple)
        or not values
        or not all(isinstance(item, str) and item for item in values)
    ):
        raise LessonError(path, line + line_of(data, key), f"{key!r} must be one or more strings")
    return values


def prose_lines(data: Mapping, key: str, path: Path | str, line: int) -> tuple[str, ...]:
    """Like `lines`, but also check that each is valid Markdown."""
    values = lines(data, key, path, line)
    for each in values:
        prose.check_inline(each, path, line + data.lines[key] - 1)
    return values


def mappings(data: Mapping, key: str, keys: set[str], path: Path | str, line: int) -> tuple[Mapping, ...]:
    """A list of mappings that have no other keys than `keys`."""
    values = data.get(key)
    if not isinstance(values, tuple) or not all(isinstance(each, Mapping) for each in values):
        raise LessonError(path, line + line_of(data, key), f"{key!r} must be a list of keys and values")
    for each in values:
        known(each, keys, path, line)
    return values


def links(data: Mapping, key: str, path: Path | str, line: int) -> tuple[tuple[str, str], ...]:
    """The titles and URLs of web pages. Empty if the key is missing."""
    pages = data.get(key, Mapping())
    if not isinstance(pages, Mapping):
        raise LessonError(path, line + data.lines[key], f"{key!r} must map titles to addresses")
    for title, url in pages.items():
        if not isinstance(url, str) or not url.startswith("https://"):
            raise LessonError(path, line + pages.lines[title], f"{url!r} does not begin with https://")
    return tuple(pages.items())


def lessons(
    data: Mapping, key: str, by_number: AnyMapping[str, Lesson], path: Path | str, line: int
) -> tuple[Lesson, ...]:
    """The lessons with these numbers."""
    numbers = lines(data, key, path, line)
    for each in numbers:
        if each not in by_number:
            raise LessonError(path, line + data.lines[key], f"there is no lesson {each}")
    return tuple(by_number[each] for each in numbers)


def name(value: str, kind: str, path: Path | str, line: int) -> None:
    """Refuse an invalid name of a fence."""
    if not re.fullmatch(r"[a-z0-9]+([-_][a-z0-9]+)*", value, re.ASCII):
        raise LessonError(path, line, f"a {kind} needs a name such as why-odd after the word {kind}")
