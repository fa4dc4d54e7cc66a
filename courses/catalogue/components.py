"""Read `components.yaml`: the reference page of each component, and the lessons of its tile on the map."""

from collections.abc import Mapping as AnyMapping
from dataclasses import dataclass, replace
from pathlib import Path

from django.urls import reverse

from courses.catalogue import keys
from courses.catalogue.lesson import Lesson, LessonError
from courses.catalogue.yaml_text import Mapping
from k8sarch.components import COMPONENTS

KEYS = {
    "title", "program", "runs", "summary", "module", "lessons", "topics", "related", "does", "talks",
    "stores", "ports", "flags_note", "flags", "stops", "continues", "experiment", "sources", "reading",
}  # fmt: skip


@dataclass(frozen=True, slots=True)
class Flag:
    """A command-line flag, or a setting of a configuration file. `default` is empty if it has none."""

    name: str
    default: str
    about: str


@dataclass(frozen=True, slots=True)
class ComponentPage:
    """`key` is one of `COMPONENTS`. Texts are single lines of Markdown.

    `talks` are (key of a component, text), `ports` (port, text), `reading` (title, URL). `stops` and
    `continues` say what happens while the component is down. The reader can then run `command`, and `watch`
    says what to look for.
    """

    key: str
    title: str
    program: str
    runs: str
    summary: str
    module: int
    topics: str
    lessons: tuple[Lesson, ...]
    related: tuple[Lesson, ...]
    does: tuple[str, ...]
    talks: tuple[tuple[str, str], ...]
    stores: str
    ports: tuple[tuple[str, str], ...]
    flags_note: str
    flags: tuple[Flag, ...]
    stops: tuple[str, ...]
    continues: tuple[str, ...]
    command: str
    watch: str
    sources: tuple[str, ...]
    reading: tuple[tuple[str, str], ...]

    @property
    def url(self) -> str:
        return reverse("courses:component", args=[self.key])

    @property
    def icon(self) -> str:
        return COMPONENTS[self.key].icon


def read(path: Path, by_number: AnyMapping[str, Lesson]) -> dict[str, ComponentPage]:
    """Return the pages by key: those of all components, or none if the file is missing. Raises LessonError.

    A component without `lessons` gets those of its module that no other component lists.
    """
    if not path.exists():
        return {}
    data = keys.mapping_in(path, set(COMPONENTS))
    pages = [_page(key, _section(data, key, KEYS, path), by_number, path) for key in COMPONENTS]
    listed = {lesson for page in pages for lesson in page.lessons}

    def rest_of(module: int) -> tuple[Lesson, ...]:
        return tuple(
            lesson
            for number, lesson in by_number.items()
            if number.startswith(f"{module}.") and lesson not in listed
        )

    return {page.key: replace(page, lessons=page.lessons or rest_of(page.module)) for page in pages}


def _page(key: str, data: Mapping, by_number: AnyMapping[str, Lesson], path: Path) -> ComponentPage:
    experiment = _section(data, "experiment", {"command", "watch"}, path)
    flags = keys.mappings(data, "flags", {"name", "default", "about"}, path, 0)
    return ComponentPage(
        key=key,
        title=keys.text(data, "title", path, 0),
        program=keys.text(data, "program", path, 0),
        runs=keys.text(data, "runs", path, 0),
        summary=keys.text(data, "summary", path, 0),
        module=keys.number(data, "module", path, 0),
        topics=keys.text(data, "topics", path, 0),
        lessons=keys.lessons(data, "lessons", by_number, path, 0) if "lessons" in data else (),
        related=keys.lessons(data, "related", by_number, path, 0),
        does=keys.prose_lines(data, "does", path, 0),
        talks=_texts(_section(data, "talks", set(COMPONENTS), path), path),
        stores=keys.text(data, "stores", path, 0),
        ports=_texts(_section(data, "ports", None, path), path),
        flags_note=keys.optional_text(data, "flags_note", path, 0),
        flags=tuple(
            Flag(
                keys.text(flag, "name", path, 0),
                keys.optional_text(flag, "default", path, 0),
                keys.text(flag, "about", path, 0),
            )
            for flag in flags
        ),
        stops=keys.prose_lines(data, "stops", path, 0),
        continues=keys.prose_lines(data, "continues", path, 0),
        command=keys.text(experiment, "command", path, 0),
        watch=keys.text(experiment, "watch", path, 0),
        sources=keys.prose_lines(data, "sources", path, 0),
        reading=keys.links(data, "reading", path, 0),
    )


def _section(data: Mapping, key: str, allowed: set[str] | None, path: Path) -> Mapping:
    """The mapping under `key`. `allowed` are its keys; None allows all."""
    section = data.get(key)
    if not isinstance(section, Mapping):
        raise LessonError(path, keys.line_of(data, key), f"{key!r} must have keys and values")
    if allowed is not None:
        keys.known(section, allowed, path, 0)
    return section


def _texts(data: Mapping, path: Path) -> tuple[tuple[str, str], ...]:
    return tuple((key, keys.text(data, key, path, 0)) for key in data)
