"""The course as a map of the architecture: a tile for each component, and one for each other module."""

from collections.abc import Mapping, Set
from dataclasses import dataclass

from courses.catalogue import Course, Module
from courses.catalogue.components import ComponentPage
from courses.catalogue.lesson import Lesson
from courses.models import Step


@dataclass(frozen=True, slots=True)
class Tile:
    """`states` has "done", "known", "started" or "new" for each lesson. `is_next`: one of them is the lesson
    to continue with."""

    key: str
    title: str
    icon: str
    topics: str
    module: Module
    component: ComponentPage | None
    states: dict[Lesson, str]
    is_next: bool

    @property
    def done(self) -> int:
        return sum(state == "done" for state in self.states.values())


@dataclass(frozen=True, slots=True)
class CourseMap:
    """The tiles of the components, and those of the modules that come `before` and `after` them."""

    before: list[Tile]
    control_plane: list[Tile]
    worker: list[Tile]
    after: list[Tile]

    @property
    def tiles(self) -> list[Tile]:
        return [*self.before, *self.control_plane, *self.worker, *self.after]


CONTROL_PLANE = ("api-server", "etcd", "scheduler", "controller-manager")
WORKER = ("kubelet", "runtime", "kube-proxy")


def states_of(lessons: tuple[Lesson, ...], steps: Mapping[str, Step], known: Set[str]) -> dict[Lesson, str]:
    """The learner's progress in each lesson; see `Tile`."""

    def state(number: str) -> str:
        if steps.get(number) == Step.DONE:
            return "done"
        if number in known:
            return "known"
        return "started" if number in steps else "new"

    return {lesson: state(lesson.number) for lesson in lessons}


def map_of(course: Course, steps: Mapping[str, Step], known: Set[str], following: Lesson | None) -> CourseMap:
    """Put each lesson on one tile. `following` is the lesson to continue with."""
    modules = {module.number: module for module in course.modules}

    def of_component(page: ComponentPage) -> Tile:
        states = states_of(page.lessons, steps, known)
        module = modules[page.module]
        return Tile(page.key, page.title, page.icon, page.topics, module, page, states, following in states)

    def of_module(module: Module) -> Tile:
        states = states_of(tuple(each for each in module.lessons if each not in placed), steps, known)
        key = f"module-{module.number}"
        return Tile(key, module.title, module.icon, module.topics, module, None, states, following in states)

    pages = course.components
    placed = {lesson for page in pages.values() for lesson in page.lessons}
    others = [tile for tile in map(of_module, course.modules) if tile.states]
    first = min((page.module for page in pages.values()), default=0)
    return CourseMap(
        [tile for tile in others if tile.module.number < first],
        [of_component(pages[key]) for key in CONTROL_PLANE if pages],
        [of_component(pages[key]) for key in WORKER if pages],
        [tile for tile in others if tile.module.number >= first],
    )
