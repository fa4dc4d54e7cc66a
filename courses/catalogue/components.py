"""Read `components.yaml`: the reference page of each component, and the lessons of its tile on the map."""

from collections.abc import Mapping
from pathlib import Path
from typing import Annotated

from django.urls import reverse

from courses.catalogue.document import Derived, Document, Mistake, Model
from courses.catalogue.fields import ComponentKey, Links, Markdown, Number, OneOrMore, Pairs, Text, pairs_from
from courses.catalogue.lesson import Lesson, NumberedLessons
from k8sarch.components import COMPONENTS


class Flag(Model):
    """A command-line flag, or a setting of a configuration file."""

    name: Text
    default: Text = ""
    about: Text


class Outage(Model):
    """A `command` that stops the component, and what to `watch` for."""

    command: Text
    watch: Text


class ComponentPage(Model):
    """The reference page of a component. Texts are single lines of Markdown.

    `talks` has a text for each component that it talks to, and `ports` for each port. `stops` and `continues`
    say what happens while the component is down.
    """

    key: Derived[str] = ""
    title: Text
    program: Text
    runs: Text
    summary: Text
    module: Number
    topics: Text
    lessons: NumberedLessons = ()
    related: NumberedLessons
    does: OneOrMore[Markdown]
    talks: Annotated[Pairs, pairs_from(dict[ComponentKey, Text])]
    stores: Text
    ports: Annotated[Pairs, pairs_from(dict[str, Text])]
    flags_note: Text = ""
    flags: tuple[Flag, ...]
    stops: OneOrMore[Markdown]
    continues: OneOrMore[Markdown]
    experiment: Outage
    sources: OneOrMore[Markdown]
    reading: Links = ()

    @property
    def url(self) -> str:
        return reverse("courses:component", args=[self.key])

    @property
    def icon(self) -> str:
        return COMPONENTS[self.key].icon


ComponentsFile = dict[ComponentKey, ComponentPage]


def read(path: Path, by_number: Mapping[str, Lesson]) -> dict[str, ComponentPage]:
    """Return the pages by key: those of all components, or none if the file is missing. Raises LessonError.

    A component without `lessons` gets those of its module that no other component lists.
    """
    if not path.exists():
        return {}
    document = Document.read(path)
    pages = document.validate(ComponentsFile, context=by_number)
    with document.locate_mistakes():
        for key in COMPONENTS:
            if key not in pages:
                raise Mistake(f"{key!r} is missing", key)
    listed = {lesson for page in pages.values() for lesson in page.lessons}

    def complete_page(key: str) -> ComponentPage:
        page = pages[key]
        unlisted = tuple(
            lesson
            for number, lesson in by_number.items()
            if number.startswith(f"{page.module}.") and lesson not in listed
        )
        return page.replace(key=key, lessons=page.lessons or unlisted)

    return {key: complete_page(key) for key in COMPONENTS}
