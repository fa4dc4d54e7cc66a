"""Read all lessons and courses. Folder names give the order, `course.yaml` the titles.

    content/COURSE/course.yaml          title, modules (folder, title, icon, topics) and paths
    content/COURSE/components.yaml      the reference pages of the components; can be missing
    content/COURSE/what-next.yaml       topics of exams, and projects; can be missing
    content/COURSE/plans.yaml           plans for instructors; can be missing
    content/COURSE/term.yaml            the plan for a term; can be missing
    content/COURSE/chains.yaml          the causal chains, for handouts; can be missing
    content/COURSE/earlier.yaml         old addresses and steps, and merged lessons; can be missing
    content/COURSE/NN-module/NN-lesson.md
    content/clusters/NAME.yaml          cluster specs
    content/glossary.yaml               terms that lessons explain
    content/misconceptions.yaml         what is true instead of each misconception
    content/questions.yaml              for the search: questions that no lesson covers

The result is immutable. An invalid file raises LessonError with its line.
"""

from dataclasses import dataclass, field, replace
from functools import cache
from pathlib import Path
from typing import Annotated, Any, Self

from django.conf import settings
from django.http import Http404
from pydantic import BeforeValidator, ConfigDict, model_validator

from courses.catalogue import answers, chains, components, earlier, glossary, lesson_file, plans, what_next
from courses.catalogue.answers import UncoveredQuestion
from courses.catalogue.chains import Chain
from courses.catalogue.components import ComponentPage
from courses.catalogue.document import Document, LessonError, Mistake, Model, require_known
from courses.catalogue.earlier import EarlierLesson
from courses.catalogue.fields import NOT_EMPTY, Line, Lines, Text, must_match
from courses.catalogue.glossary import Glossary
from courses.catalogue.lesson import Lesson, NumberedLessons, Word
from courses.catalogue.lesson_file import FILE_NAME
from courses.catalogue.plans import Plan
from courses.catalogue.what_next import WhatNext
from k8sarch.cluster import NotYaml, SpecError, parse_spec, parse_yaml_documents

CONTENT = Path(__file__).parent.parent / "content"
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


class LearningPath(Model):
    """A selection of lessons, in an order of its own. `ending` is for those who have finished them all."""

    slug: str
    title: str
    about: str
    lessons: NumberedLessons
    ending: str = ""

    @property
    def minutes(self) -> int:
        return sum(lesson.minutes for lesson in self.lessons)

    @property
    def hours(self) -> float:
        """The total time in hours, rounded to half hours."""
        return round(self.minutes / 30) / 2


class ModuleEntry(Model):
    """A folder of lessons. `icon` (a name in Lucide) and `topics` are for the course map."""

    folder: Annotated[str, must_match(FILE_NAME, "a folder like 01-name")]
    title: Line
    icon: Text = "book-open"
    topics: Text = ""


class CourseOutline(Model):
    """The keys of `course.yaml` that are needed before the lessons can be read."""

    model_config = ConfigDict(extra="ignore")

    title: str
    modules: Annotated[tuple[ModuleEntry, ...], NOT_EMPTY]


class CourseFile(CourseOutline):
    """The title, the modules and the learning paths of a course. `main_path` is the slug of the path that
    learners follow unless they choose another one.
    """

    main_path: Text = ""
    paths: Annotated[tuple[LearningPath, ...], BeforeValidator(lambda paths: paths or ())] = ()

    @model_validator(mode="after")
    def _check_main_path(self) -> Self:
        if self.main_path:
            require_known("path", self.main_path, [path.slug for path in self.paths], "main_path")
        return self


@dataclass(frozen=True, slots=True)
class Course:
    slug: str
    title: str
    modules: tuple[Module, ...]
    paths: tuple[LearningPath, ...] = ()
    what_next: WhatNext | None = None
    plans: tuple[Plan, ...] = ()
    components: dict[str, ComponentPage] = field(default_factory=dict, compare=False)
    earlier: dict[str, EarlierLesson] = field(default_factory=dict, compare=False)  # by number
    main_path: str = ""

    @property
    def lessons(self) -> tuple[Lesson, ...]:
        return tuple(lesson for module in self.modules for lesson in module.lessons)

    def path(self, slug: str) -> LearningPath | None:
        """The path with that slug, or None."""
        return next((path for path in self.paths if path.slug == slug), None)

    def choose_path(self, chosen: str | None) -> str:
        """The slug of the path to follow, or "" for the whole course. `chosen` is the learner's choice, which
        is None before the first, and can name a path that is gone."""
        return chosen if chosen is not None and (not chosen or self.path(chosen)) else self.main_path

    def plan(self, slug: str) -> Plan | None:
        """The plan with that slug, or None."""
        return next((plan for plan in self.plans if plan.slug == slug), None)

    def lessons_on(self, slug: str) -> tuple[Lesson, ...]:
        """The lessons of that path, in its order, or all lessons if there is no such path."""
        path = self.path(slug)
        return path.lessons if path else self.lessons

    def module_of(self, lesson: Lesson) -> Module:
        return next(module for module in self.modules if lesson in module.lessons)


@dataclass(frozen=True, slots=True, eq=False)
class Catalogue:
    """All courses, and the clusters that their lessons start with."""

    courses: tuple[Course, ...]
    clusters: dict[str, dict[str, Any]]
    by_number: dict[str, Lesson]
    corrections: dict[str, str]  # by misconception
    synonyms: dict[str, tuple[str, ...]]  # for the search: a word, and the words that it is read as
    uncovered: tuple[UncoveredQuestion, ...]

    @property
    def course(self) -> Course:
        """The course of the home page: the first by folder name."""
        return self.courses[0]

    @property
    def lessons(self) -> tuple[Lesson, ...]:
        return tuple(lesson for course in self.courses for lesson in course.lessons)

    @property
    def terms(self) -> list[Word]:
        """All terms that lessons explain, sorted."""
        words = {word for lesson in self.lessons for word in lesson.words}
        return sorted(words, key=lambda word: word.term.lower())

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

    def find_earlier(self, number: str) -> EarlierLesson | None:
        return next((course.earlier[number] for course in self.courses if number in course.earlier), None)

    def find_successor(self, number: str) -> Lesson | None:
        """The lesson with that number, or the one into which it was merged."""
        before = self.find_earlier(number)
        return self.numbered(number) or (before.merged_into if before else None)

    def find_moved(self, module_slug: str, slug: str) -> Lesson | None:
        """The lesson to which an old address leads, unless a lesson has that address now."""
        numbers = [
            number for course in self.courses for number, old in course.earlier.items() if old.slug == slug
        ]
        if not numbers or self.find(module_slug, slug):
            return None
        return self.find_successor(numbers[0])


def current() -> Catalogue:
    """The catalogue in `settings.LESSON_CONTENT`, or in `courses/content`."""
    return read(Path(getattr(settings, "LESSON_CONTENT", CONTENT)))


def lesson_or_404(module_slug: str, slug: str) -> tuple[Course, Lesson]:
    course_and_lesson = current().find(module_slug, slug)
    if course_and_lesson is None:
        raise Http404(f"There is no lesson {module_slug}/{slug}.")
    return course_and_lesson


def module_or_404(slug: str) -> Module:
    for course in current().courses:
        for module in course.modules:
            if module.slug == slug:
                return module
    raise Http404(f"There is no module {slug}.")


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
    clusters = read_clusters(content)
    terms = glossary.read(content / "glossary.yaml")
    courses = tuple(_read_course(path.parent, terms) for path in sorted(content.glob("*/course.yaml")))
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
    uncovered = answers.read_uncovered(content / "questions.yaml")
    return Catalogue(
        courses, clusters, by_number, read_corrections(content), _read_synonyms(content), uncovered
    )


def read_corrections(content: Path) -> dict[str, str]:
    """Read what is true instead of each misconception. Raises LessonError."""
    path = content / "misconceptions.yaml"
    return Document.read(path).validate(dict[str, str]) if path.exists() else {}


def _read_synonyms(content: Path) -> dict[str, tuple[str, ...]]:
    path = content / "synonyms.yaml"
    return Document.read(path).validate(dict[str, Lines]) if path.exists() else {}


def read_clusters(content: Path) -> dict[str, dict[str, Any]]:
    """Read the clusters that lessons under `content` start with. Raises LessonError."""
    return {path.stem: _read_cluster(path) for path in sorted((content / "clusters").glob("*.yaml"))}


def _read_cluster(path: Path) -> dict[str, Any]:
    """Read a cluster file as Kubernetes reads YAML, because it can contain objects. Raises LessonError."""
    try:
        [data] = parse_yaml_documents(path.read_text(encoding="utf-8"))
        parse_spec(data)
    except (NotYaml, SpecError, ValueError) as error:
        raise LessonError(path, 1, str(error)) from error
    return data


def _read_course(folder: Path, terms: Glossary) -> Course:
    document = Document.read(folder / "course.yaml")
    outline = document.validate(CourseOutline)
    with document.locate_mistakes():
        _check_folders(folder, outline.modules)
    chains_by_lesson = chains.read(folder / "chains.yaml")
    modules = tuple(_read_module(folder, entry, terms, chains_by_lesson) for entry in outline.modules)
    by_number = {lesson.number: lesson for module in modules for lesson in module.lessons}
    course_file = document.validate(CourseFile, context=by_number)
    return Course(
        folder.name,
        outline.title,
        modules,
        course_file.paths,
        what_next.read(folder / "what-next.yaml", by_number),
        plans.read(folder / "plans.yaml", by_number),
        components.read(folder / "components.yaml", by_number),
        earlier.read(folder / "earlier.yaml", by_number),
        course_file.main_path,
    )


def _check_folders(course_folder: Path, entries: tuple[ModuleEntry, ...]) -> None:
    """Raise a Mistake if a folder is not listed as a module, or if a module has no lesson."""
    listed = {entry.folder for entry in entries}
    for folder in sorted(course_folder.glob("[0-9][0-9]-*")):
        if folder.name not in listed:
            raise Mistake(f"the folder {folder.name} is missing from the modules", "modules")
    for index, entry in enumerate(entries):
        if not any((course_folder / entry.folder).glob("*.md")):
            raise Mistake(f"there is no lesson in {entry.folder}", "modules", index)


def _read_module(
    course_folder: Path, entry: ModuleEntry, terms: Glossary, chains_by_lesson: dict[str, Chain]
) -> Module:
    lessons = []
    for path in sorted((course_folder / entry.folder).glob("*.md")):
        lesson = _read_lesson(path, path.stat().st_mtime_ns, terms)
        chain = chains_by_lesson.get(lesson.number, ()) if lesson.explain else ()
        lessons.append(replace(lesson, chain=chain))
    number, _, slug = entry.folder.partition("-")
    return Module(int(number), slug, entry.title, tuple(lessons), entry.icon, entry.topics)


@cache
def _read_lesson(path: Path, _modified: int, terms: Glossary) -> Lesson:
    """Read a lesson, again only if its file was modified."""
    return lesson_file.read(path, terms)
