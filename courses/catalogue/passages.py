"""What the search can find: the paragraphs of lessons and of other pages, and the short answers."""

import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from html import unescape

from django.urls import reverse
from django.utils.functional import Promise
from django.utils.translation import gettext_lazy as _

from courses.catalogue import Catalogue, simplifications
from courses.catalogue.components import ComponentPage
from courses.catalogue.exercises import practice
from courses.catalogue.fields import Pairs
from courses.catalogue.lesson import Lesson, Prose, Section
from courses.catalogue.tour import tour_of
from courses.catalogue.what_next import WhatNext
from k8sarch.cluster import KINDS_WITHOUT_EFFECT

BLOCK_END = re.compile(r"</(?:p|li|tr|h\d|pre)>")
UNREADABLE = re.compile(r"(?s)<(thead|svg|pre)\b.*?</\1>")
MARKUP = re.compile(r"\*\*|\[(?=[^]]*\]\()|\]\([^)]*\)")  # bold text and links


@dataclass(frozen=True, slots=True)
class Page:
    """`label` is the number of a lesson, or the kind of another page. `weight` scales its scores."""

    label: str | Promise = field(compare=False)
    title: str
    url: str
    about: str = ""
    weight: float = 1


@dataclass(frozen=True, slots=True)
class Passage:
    """A paragraph of a page. `text` has no markup except backticks. `anchor` leads to its section."""

    page: Page
    text: str
    anchor: str = ""
    heading: str = ""

    @property
    def url(self) -> str:
        return self.page.url + self.anchor


@dataclass(frozen=True, slots=True)
class Answer:
    """A short answer in Markdown to each of `questions`, and the page that says more, if there is one.

    A definition is given only for its own name.
    """

    questions: tuple[str, ...]
    text: str
    page: Page | None = None
    is_definition: bool = False
    is_covered: bool = True
    reading: Pairs = ()


def list_answers(catalogue: Catalogue) -> Iterator[Answer]:
    """Yield the answers. Of two that fit a query equally well, the search gives the first."""
    for lesson in catalogue.lessons:
        if not lesson.incident:
            yield from (Answer(each.ask, each.answer, _page_of(lesson)) for each in lesson.questions)
    for each in catalogue.uncovered:
        yield Answer(each.ask, each.answer, is_covered=False, reading=each.reading)
    for component in catalogue.course.components.values():
        yield Answer(
            (component.title, component.program),
            component.summary,
            _reference_of(component),
            is_definition=True,
        )
    yield from (Answer((word.term,), word.message, is_definition=True) for word in catalogue.terms)


def list_passages(catalogue: Catalogue) -> Iterator[Passage]:
    for lesson in catalogue.lessons:
        yield from _list_lesson(lesson)
    for component in catalogue.course.components.values():
        yield from _list_component(component)
    for slug, task in practice().items():
        page = Page(_("Practice"), task.title, reverse("courses:exercise", args=[slug]))
        yield Passage(page, "; ".join(objective for _domain, objective in task.exams.values()))
    if catalogue.course.what_next:
        yield from _list_what_next(catalogue.course.what_next)
    yield from _list_simplifications()
    yield Passage(
        Page(_("Page"), "Test your own application", reverse("sandbox:import")),
        "Import your manifests or an export of your cluster, and get a failure report.",
    )


def link_to_answer(question: str) -> Page:
    """Return the page of the search that answers the question."""
    return Page(_("Answer"), question, reverse("courses:search", query={"q": question}))


def _page_of(lesson: Lesson) -> Page:
    return Page(lesson.number, lesson.title, lesson.url, lesson.goal)


def _reference_of(component: ComponentPage) -> Page:
    return Page(_("Reference"), component.title, component.url, component.runs, weight=0.8)


def _list_lesson(lesson: Lesson) -> Iterator[Passage]:
    page = _page_of(lesson)
    yield Passage(page, lesson.goal)
    for step, heading, text in _list_steps(lesson):
        if text.strip():
            yield Passage(page, " ".join(MARKUP.sub("", text).split()), f"?view=page#{step}", heading)


def _list_steps(lesson: Lesson) -> Iterator[tuple[str, str, str]]:
    """Yield the id of a step, its heading, and a paragraph. Of an incident, only the opening is searched."""
    for number, section in enumerate(lesson.opening_sections, 1):
        yield from _list_paragraphs(f"start-{number}" if section.heading else "start", section)
    if lesson.hides_cause(is_passed=False):
        return
    if tour := tour_of(lesson):
        for number, step in enumerate(tour.steps, 1):
            yield f"tour-{number}", step.title, " ".join(step.say)
    if lesson.task and not lesson.variant:
        for number, part in enumerate(lesson.task.parts, 1):
            yield f"part-{number}", part.title, f"{part.say} {part.details}"
        for index, stop in enumerate(lesson.task.stop_texts):
            yield f"stop-{index}", stop.title, stop.text
    for number, section in enumerate(lesson.explanation_sections, 1):
        yield from _list_paragraphs(f"explanation-{number}", section)
    if lesson.deeper:
        yield from _list_paragraphs("deeper", lesson.deeper)


def _list_paragraphs(step: str, section: Section) -> Iterable[tuple[str, str, str]]:
    """A list item and a table row count as paragraphs."""
    html = UNREADABLE.sub("", "".join(part.html for part in section.parts if isinstance(part, Prose)))
    html = re.sub(r"</?code\b[^>]*>", "`", re.sub(r"</td>\s*<td", " – <td", html))
    return ((step, section.heading, unescape(re.sub(r"<[^>]*>", "", each))) for each in BLOCK_END.split(html))


def _list_component(component: ComponentPage) -> Iterator[Passage]:
    sections = {
        "#does": (component.summary, *component.does, component.runs),
        "#ports": [f"Port `{port}`: {text}" for port, text in component.ports],
        "#flags": [f"`{flag.name}`: {flag.about}" for flag in component.flags],
        "#stores": [component.stores],
    }
    page = _reference_of(component)
    for anchor, texts in sections.items():
        yield from (Passage(page, MARKUP.sub("", text), anchor) for text in texts)


def _list_what_next(what_next: WhatNext) -> Iterator[Passage]:
    page = Page(_("Page"), "What next", reverse("courses:what_next"), weight=0.7)
    yield from (Passage(page, each.about, "#projects", each.title) for each in what_next.projects)
    for exam in what_next.exams:
        anchor = f"#{exam.name.lower()}"
        yield Passage(page, f"Which topics of the {exam.name} exam the course covers.", anchor, exam.title)
        yield from (Passage(page, each.left, anchor, each.title) for each in exam.topics if each.left)


def _list_simplifications() -> Iterator[Passage]:
    page = Page(_("Page"), "What is not simulated", reverse("courses:not_simulated"), weight=0.4)
    for kind in KINDS_WITHOUT_EFFECT:
        yield Passage(page, "Objects of this kind are stored, but nothing acts on them.", "#stored", kind)
    for activity, notes in simplifications.notes_by_activity().items():
        yield from (Passage(page, note, f"#{activity.slug}") for _module, note in notes)
