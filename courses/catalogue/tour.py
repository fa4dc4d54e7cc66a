"""Read the block `tour`: steps through one recorded run of the lesson's cluster."""

from dataclasses import dataclass
from hashlib import sha256
from pathlib import Path
from typing import NamedTuple

from courses.catalogue import keys, prose, scenes
from courses.catalogue.lesson import Block, Lesson, LessonError
from courses.catalogue.yaml_text import Mapping
from k8sarch.components import COMPONENTS, Component
from k8sarch.explain.script import PROMPT

KEYS = {"setup", "steps"}
STEP_KEYS = {
    "title",
    "say",
    "do",
    "scene",
    "focus",
    "names",
    "adds",
    "ask",
    "right",
    "wrong",
    "recall",
    "next",
}


class Shot(NamedTuple):
    """The script of one step, and the scene that shows it."""

    lines: tuple[str, ...]
    scene: str
    focus: str


@dataclass(frozen=True, slots=True)
class Guess:
    """An answer that is not graded, with the reply to it."""

    text: str
    reply: str
    is_right: bool


@dataclass(frozen=True, slots=True)
class TourStep:
    """`lines` lead from the step before to this one. `names` are marked in the picture, and `adds` are drawn
    from now on. `recall` has the job of each component to name. `next` labels the button that goes on.
    """

    title: str
    say: tuple[str, ...]
    lines: tuple[str, ...]
    scene: str
    focus: str
    names: tuple[str, ...]
    adds: tuple[str, ...]
    ask: str
    guesses: tuple[Guess, ...]
    recall: tuple[tuple[Component, str], ...]
    next: str

    @property
    def html(self) -> str:
        tokens = prose.MARKDOWN.parse("\n\n".join(self.say))
        for token in tokens:
            prose.check_token(token, self.title, 0)
        prose.link_components(tokens)
        return prose.render(tokens)

    @property
    def typed(self) -> tuple[str, ...]:
        """The commands that the page shows in a terminal."""
        return tuple(line for line in self.lines if line.startswith(PROMPT))

    @property
    def recall_choices(self) -> list[Component]:
        return sorted((component for component, _job in self.recall), key=lambda each: each.name.lower())


@dataclass(frozen=True, slots=True, kw_only=True)
class Tour(Block):
    """`setup` is played before the first step, and is not shown."""

    setup: tuple[str, ...]
    steps: tuple[TourStep, ...]
    kind: str = "tour"

    @property
    def summary(self) -> tuple[str, ...]:
        return tuple(f"**{step.title}.** {' '.join(step.say)}" for step in self.steps if not step.recall)

    def shots(self, lesson: Lesson) -> list[Shot]:
        """A step keeps the scene and the focus of the step before, unless it names its own."""
        shots = [Shot((), lesson.scene, lesson.focus)]
        for step in self.steps:
            focus = step.focus or ("" if step.scene else shots[-1].focus)
            shots.append(Shot(step.lines, step.scene or shots[-1].scene, focus))
        return shots[1:]


def tour_of(lesson: Lesson) -> Tour | None:
    return next((block for block in lesson.blocks if isinstance(block, Tour)), None)


def read(name: str, content: str, path: Path | str, line: int) -> Tour:
    data = keys.mapping(content, KEYS, path, line)
    steps = tuple(_step(each, path, line) for each in keys.mappings(data, "steps", STEP_KEYS, path, line))
    if len(steps) < 2:
        raise LessonError(path, line + data.lines["steps"], "a tour needs at least two steps")
    return Tour(
        name=name, setup=keys.lines(data, "setup", path, line) if "setup" in data else (), steps=steps
    )


def _step(data: Mapping, path: Path | str, line: int) -> TourStep:
    recall = _pairs(data, "recall", path, line) if "recall" in data else {}
    if not recall.keys() <= COMPONENTS.keys():
        raise LessonError(path, line + data.lines["recall"], f"the components are {', '.join(COMPONENTS)}")
    guesses = [
        Guess(text, reply, is_right=key == "right")
        for key in (("right", "wrong") if "ask" in data else ())
        for text, reply in _pairs(data, key, path, line).items()
    ]
    return TourStep(
        title=keys.text(data, "title", path, line),
        say=keys.prose_lines(data, "say", path, line),
        lines=keys.lines(data, "do", path, line) if "do" in data else (),
        scene=scenes.scene_of(data, path, line),
        focus=scenes.focus_of(data, path, line),
        names=scenes.patterns_of(data, "names", path, line),
        adds=scenes.patterns_of(data, "adds", path, line),
        ask=keys.optional_text(data, "ask", path, line),
        guesses=tuple(sorted(guesses, key=lambda guess: sha256(guess.text.encode()).digest())),
        recall=tuple((COMPONENTS[key], job) for key, job in recall.items()),
        next=keys.optional_text(data, "next", path, line),
    )


def _pairs(data: Mapping, key: str, path: Path | str, line: int) -> dict[str, str]:
    pairs = data.get(key)
    if not isinstance(pairs, Mapping) or not pairs:
        raise LessonError(
            path, line + keys.line_of(data, key), f"{key!r} must map each of its keys to a text"
        )
    return {each: keys.text(pairs, each, path, line) for each in pairs}
