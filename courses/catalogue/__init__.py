"""Read all lessons and courses. Folder names give the order, `course.yaml` the titles.

    content/COURSE/course.yaml          title, modules (folder, title, icon, topics) and paths
    content/COURSE/components.yaml      the reference pages of the components; can be missing
    content/COURSE/what-next.yaml       topics of exams, and projects; can be missing
    content/COURSE/plans.yaml           plans for instructors; can be missing
    content/COURSE/term.yaml            the plan for a term; can be missing
    content/COURSE/chains.yaml          the causal chains, for handouts; can be missing
    content/COURSE/NN-module/NN-lesson.md
    content/clusters/NAME.yaml          cluster specs
    content/glossary.yaml               terms that lessons explain
    content/misconceptions.yaml         what is true instead of each misconception

The result is immutable. An invalid file raises LessonError with its line.
"""

from collections.abc import Iterator
from dataclasses import dataclass, field, replace
from functools import cache
from pathlib import Path
from typing import Any

from django.conf import settings
from django.http import Http404

from courses.catalogue import chains, components, glossary, keys, lesson_file, plans, what_next
from courses.catalogue.chains import Chain
from courses.catalogue.components import ComponentPage
from courses.catalogue.glossary import Glossary
from courses.catalogue.lesson import Lesson, LessonError
from courses.catalogue.lesson_file import FILE_NAME
from courses.catalogue.plans import Plan
from courses.catalogue.what_next import WhatNext
from courses.catalogue.yaml_text import Mapping
from k8sarch.cluster import NotYaml, SpecError, parse_spec, parse_yaml_documents

CONTENT = Path(__file__).parent.parent / "content"
MODULE_KEYS = {"folder", "title", "icon", "topics"}
PATH_KEYS = {"slug", "title", "about", "lessons"}
_catalogues: dict[Path, "Catalogue"] = {}  # by the folder of the content


@dataclass(frozen=True, slots=True)
class Module:
    """A folder with at least one lesson. `icon` (a name in Lucide) and `topics` are for the course map."""

    number: int
    slug: str
    title: str
    lessons: tuple[Lesson, ...]
    icon: str
    topics: str


@dataclass(frozen=True, slots=True)
class LearningPath:
    """A selection of lessons, in an order of its own."""

    slug: str
    title: str
    about: str
    lessons: tuple[Lesson, ...]

    @property
    def hours(self) -> float:
        """The total time in hours, rounded to half hours."""
        return round(sum(lesson.minutes for lesson in self.lessons) / 30) / 2


@dataclass(frozen=True, slots=True)
class Course:
    slug: str
    title: str
    modules: tuple[Module, ...]
    paths: tuple[LearningPath, ...] = ()
    what_next: WhatNext | None = None
    plans: tuple[Plan, ...] = ()
    components: dict[str, ComponentPage] = field(default_factory=dict, compare=False)

    @property
    def lessons(self) -> tuple[Lesson, ...]:
        return tuple(lesson for module in self.modules for lesson in module.lessons)

    def path(self, slug: str) -> LearningPath | None:
        """The path with that slug, or None."""
        return next((path for path in self.paths if path.slug == slug), None)

    def plan(self, slug: str) -> Plan | None:
        """The plan with that slug, or None."""
        return next((plan for plan in self.plans if plan.slug == slug), None)

    def lessons_on(self, slug: str) -> tuple[Lesson, ...]:
        """The lessons of that path, in its order, or all lessons if there is no such path."""
        path = self.path(slug)
        return path.lessons if path else self.lessons

    def module_of(self, lesson: Lesson) -> Module:
        return next(module for module in self.modules if lesson in module.lessons)

    def position_of(self, lesson: Lesson) -> int:
        """The position of the lesson in the course, counted from 1."""
        return self.lessons.index(lesson) + 1

    def neighbours(self, lesson: Lesson, path: str = "") -> tuple[Lesson | None, Lesson | None]:
        """The lessons before and after this one on a path. Where the path has none, those of the course."""
        before = after = None
        for lessons in (self.lessons, self.lessons_on(path)):
            if lesson in lessons:
                index = lessons.index(lesson)
                before = lessons[index - 1] if index else before
                after = lessons[index + 1] if index + 1 < len(lessons) else after
        return before, after


@dataclass(frozen=True, slots=True)
class Catalogue:
    """All courses, and the clusters that their lessons start with."""

    courses: tuple[Course, ...]
    clusters: dict[str, dict[str, Any]]
    by_number: dict[str, Lesson]
    corrections: Mapping  # by misconception
    synonyms: dict[str, tuple[str, ...]]  # for the search: a word, and the words that the lessons use for it

    @property
    def course(self) -> Course:
        """The course of the home page: the first by folder name."""
        return self.courses[0]

    @property
    def lessons(self) -> tuple[Lesson, ...]:
        return tuple(lesson for course in self.courses for lesson in course.lessons)

    def find(self, module_slug: str, slug: str) -> tuple[Course, Lesson] | None:
        for course in self.courses:
            for lesson in course.lessons:
                if lesson.slug == slug and lesson.module_slug == module_slug:
                    return course, lesson
        return None

    def course_of(self, lesson: Lesson) -> Course:
        return next(course for course in self.courses if lesson in course.lessons)

    def numbered(self, number: str) -> Lesson | None:
        return self.by_number.get(number)


def current() -> Catalogue:
    """The catalogue in `settings.LESSON_CONTENT`, or in `courses/content`."""
    return read(Path(getattr(settings, "LESSON_CONTENT", CONTENT)))


def lesson_or_404(module_slug: str, slug: str) -> tuple[Course, Lesson]:
    found = current().find(module_slug, slug)
    if found is None:
        raise Http404(f"There is no lesson {module_slug}/{slug}.")
    return found


def module_or_404(slug: str) -> Module:
    found = next(
        (module for course in current().courses for module in course.modules if module.slug == slug), None
    )
    if found is None:
        raise Http404(f"There is no module {slug}.")
    return found


def read(content: Path) -> Catalogue:
    """Return everything under `content`. Only the first call reads the files. Raises LessonError."""
    return _catalogues.get(content) or reload(content)


def reload(content: Path) -> Catalogue:
    """Read the files again. If one is invalid, this raises LessonError, and `read` still returns the last
    valid catalogue.
    """
    _catalogues[content] = _read(content)
    return _catalogues[content]


def _read(content: Path) -> Catalogue:
    clusters = clusters_in(content)
    terms = glossary.read(content / "glossary.yaml")
    misconceptions = content / "misconceptions.yaml"
    corrections = keys.mapping_in(misconceptions) if misconceptions.exists() else Mapping()
    courses = tuple(_course(path.parent, terms) for path in sorted(content.glob("*/course.yaml")))
    if not courses:
        raise LessonError(content, 1, "there is no course here; a course is a folder with a course.yaml")
    for course in courses:
        for lesson in course.lessons:
            if lesson.own_cluster:
                clusters[lesson.cluster] = lesson.own_cluster
            if lesson.cluster not in clusters:
                name = f"{course.slug}, lesson {lesson.number}"
                raise LessonError(name, 1, f"there is no clusters/{lesson.cluster}.yaml")
    lessons = [lesson for course in courses for lesson in course.lessons]
    by_number = {lesson.number: lesson for lesson in reversed(lessons)}  # the first of duplicates wins
    return Catalogue(courses, clusters, by_number, corrections, _synonyms(content / "synonyms.yaml"))


def _synonyms(path: Path) -> dict[str, tuple[str, ...]]:
    data = keys.mapping_in(path) if path.exists() else Mapping()
    return {word: tuple(keys.lines(data, word, path, 0)) for word in data}


def clusters_in(content: Path) -> dict[str, dict[str, Any]]:
    """Read the clusters that lessons under `content` start with. Raises LessonError."""
    return {path.stem: _cluster(path) for path in sorted((content / "clusters").glob("*.yaml"))}


def _cluster(path: Path) -> dict[str, Any]:
    """Read a cluster file as Kubernetes reads YAML, because it can contain objects. Raises LessonError."""
    try:
        [data] = parse_yaml_documents(path.read_text(encoding="utf-8"))
        parse_spec(data)
    except (NotYaml, SpecError, ValueError) as error:
        raise LessonError(path, 1, str(error)) from error
    return data


def _course(folder: Path, terms: Glossary) -> Course:
    path = folder / "course.yaml"
    data = keys.mapping_in(path)
    modules = data.get("modules")
    if not isinstance(data.get("title"), str) or not isinstance(modules, tuple) or not modules:
        raise LessonError(path, 1, "a course must have a title and a list of modules")
    folders = {module.get("folder") for module in modules if isinstance(module, Mapping)}
    for child in sorted(folder.glob("[0-9][0-9]-*")):
        if child.name not in folders:
            raise LessonError(
                path, data.lines["modules"], f"the folder {child.name} is missing from the modules"
            )
    course_modules = tuple(_modules(path, modules, terms, chains.read(folder / "chains.yaml")))
    by_number = {lesson.number: lesson for module in course_modules for lesson in module.lessons}
    return Course(
        folder.name,
        data["title"],
        course_modules,
        tuple(_paths(path, data, by_number)),
        what_next.read(folder / "what-next.yaml", by_number),
        plans.read(folder / "plans.yaml", by_number),
        components.read(folder / "components.yaml", by_number),
    )


def _paths(path: Path, data: Mapping, by_number: dict[str, Lesson]) -> Iterator[LearningPath]:
    for entry in data.get("paths", ()):
        if (
            not isinstance(entry, Mapping)
            or set(entry) != PATH_KEYS
            or not isinstance(entry["lessons"], tuple)
        ):
            raise LessonError(
                path, data.lines["paths"], "a path must have the keys slug, title, about and lessons"
            )
        lessons = keys.lessons(entry, "lessons", by_number, path, 0)
        yield LearningPath(entry["slug"], entry["title"], entry["about"], lessons)


def _modules(
    path: Path, modules: tuple[object, ...], terms: Glossary, chains_by_lesson: dict[str, Chain]
) -> Iterator[Module]:
    for data in modules:
        if not isinstance(data, Mapping):
            raise LessonError(path, 1, "a module must have a folder and a title")
        line = min(data.lines.values(), default=1)
        keys.known(data, MODULE_KEYS, path, 0)
        match = FILE_NAME.fullmatch(str(data.get("folder", "")))
        if match is None or not data.get("title"):
            raise LessonError(path, line, "a module must have a folder (NN-name) and a title")
        lessons = tuple(_lessons(path.parent / data["folder"], terms, chains_by_lesson))
        if not lessons:
            raise LessonError(path, line, f"there is no lesson in {data['folder']}")
        yield Module(
            number=int(match[1]),
            slug=match[2],
            title=data["title"],
            lessons=lessons,
            icon=keys.optional_text(data, "icon", path, 0) or "book-open",
            topics=keys.optional_text(data, "topics", path, 0),
        )


def _lessons(folder: Path, terms: Glossary, chains_by_lesson: dict[str, Chain]) -> Iterator[Lesson]:
    """The lessons in a module's folder, in order."""
    for path in sorted(folder.glob("*.md")):
        lesson = _lesson(path, path.stat().st_mtime_ns, terms)
        yield replace(lesson, chain=chains_by_lesson.get(lesson.number, ()) if lesson.explain else ())


@cache
def _lesson(path: Path, _modified: int, terms: Glossary) -> Lesson:
    """Read a lesson, again only if its file was modified."""
    return lesson_file.read(path, terms)
