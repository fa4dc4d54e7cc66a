"""The block `tour`: steps through one recorded run of the lesson's cluster."""

from dataclasses import dataclass
from hashlib import sha256
from typing import Annotated, ClassVar, NamedTuple, Self

from pydantic import Field, model_validator

from courses.catalogue import prose
from courses.catalogue.document import Mistake, Model
from courses.catalogue.fields import (
    NOT_EMPTY,
    Cast,
    ComponentKey,
    Focus,
    Markdown,
    OneOrMore,
    Reference,
    Scene,
    ScriptLines,
    Text,
)
from courses.catalogue.lesson import Block, Lesson
from k8sarch.components import COMPONENTS, Component
from k8sarch.explain.script import PROMPT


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


class TourStep(Model):
    """One step. `do` leads from the step before to this one. `names` are marked in the picture, and `adds`
    are drawn from now on. `right` and `wrong` have the reply to each answer to `ask`. `recall` has the job of
    each component to name. `next` labels the button that goes on.
    """

    title: Text
    say: OneOrMore[Markdown]
    lines: ScriptLines = Field((), alias="do")
    scene: Scene = ""
    focus: Focus = ""
    names: OneOrMore[Reference] = ()
    cast: Cast = ()
    adds: OneOrMore[Reference] = ()
    ask: Text = ""
    right: Annotated[dict[str, Text], NOT_EMPTY] = {}
    wrong: Annotated[dict[str, Text], NOT_EMPTY] = {}
    jobs: Annotated[dict[ComponentKey, Text], NOT_EMPTY] = Field({}, alias="recall")
    next: Text = ""

    @model_validator(mode="after")
    def _require_answers(self) -> Self:
        if self.ask:
            self.require("right", "wrong")
        return self

    @property
    def guesses(self) -> tuple[Guess, ...]:
        """The answers to `ask`, in an order that depends only on their texts."""
        if not self.ask:
            return ()
        guesses = [Guess(text, reply, is_right=True) for text, reply in self.right.items()]
        guesses += [Guess(text, reply, is_right=False) for text, reply in self.wrong.items()]
        return tuple(sorted(guesses, key=lambda guess: sha256(guess.text.encode()).digest()))

    @property
    def recall(self) -> tuple[tuple[Component, str], ...]:
        """The components to name, each with its job."""
        return tuple((COMPONENTS[key], job) for key, job in self.jobs.items())

    @property
    def html(self) -> str:
        return prose.paragraphs("\n\n".join(self.say), links_components=True)

    @property
    def typed(self) -> tuple[str, ...]:
        """The commands that the page shows in a terminal."""
        return tuple(line for line in self.lines if line.startswith(PROMPT))

    @property
    def recall_choices(self) -> list[Component]:
        return sorted((COMPONENTS[key] for key in self.jobs), key=lambda component: component.name.lower())


class Tour(Block):
    """A guided tour. `setup` is played before the first step, and is not shown."""

    kind: ClassVar[str] = "tour"

    setup: ScriptLines = ()
    steps: tuple[TourStep, ...]

    @model_validator(mode="after")
    def _check_length(self) -> Self:
        if len(self.steps) < 2:
            raise Mistake("a tour needs at least two steps", "steps")
        return self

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
