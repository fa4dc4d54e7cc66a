"""A lesson, and the parts that several kinds of blocks share. `lesson_file.py` reads them."""

import re
from collections.abc import Iterable, Mapping
from contextlib import suppress
from dataclasses import dataclass, field, replace
from itertools import compress, takewhile
from typing import Annotated, Any, ClassVar

from django.urls import reverse
from django.utils.translation import gettext_lazy as _
from pydantic import AfterValidator, ValidateAs, ValidationInfo

from courses.catalogue.answers import AnsweredQuestion
from courses.catalogue.document import Mistake, Model, NamedModel
from courses.catalogue.explain_block import Explain
from courses.catalogue.fields import Line, OneOrMore, Text, must_match
from courses.catalogue.figure import Figure
from courses.catalogue.picture import Picture
from courses.catalogue.questions import Predict, Quiz
from courses.catalogue.sliders import Slider
from courses.catalogue.variant import Variant
from k8sarch.cluster import CommandError
from k8sarch.explain.script import PLACEHOLDER, attach_documents, find_typed_text
from k8sarch.sandbox.checks import Incident, Named
from k8sarch.sandbox.checks import Part as JudgedPart

CAUSE_QUIZ = "the-cause"  # the name of the quiz that asks for the cause of an incident
DEEPER = "Go deeper"  # the heading of the section that is folded
FORMS = {
    "tour": (_("Guided tour"), "route"),
    "incident": (_("Incident"), "siren"),
    "challenge": (_("Design challenge"), "trophy"),
    "exercise": (_("Exercise"), "square-terminal"),
    "component": (_("Be the component"), "hand"),
    "slider": (_("Tune a setting"), "sliders-horizontal"),
    "point": (_("Find it in the picture"), "mouse-pointer-click"),
    "chain": (_("Chain of causes"), "list-ordered"),
    "experiment": (_("Experiment"), "flask-conical"),
}
"""The name and the Lucide icon of each form. A lesson has the first form that applies to it."""

INLINE_CODE = re.compile(r"`([^`]+)`")


def sort_key(number: str) -> tuple[int, ...]:
    """Sorts lesson 5.10 after 5.9."""
    return tuple(map(int, number.split(".")))


@dataclass(frozen=True, slots=True)
class Word:
    """A glossary term with the sentence that explains it."""

    term: str
    message: str

    @property
    def element_id(self) -> str:
        """The id of the term's pop-up on a lesson page."""
        return "word-" + self.term.lower().replace(" ", "-")


@dataclass(frozen=True, slots=True)
class Prose:
    """Text as HTML. With a `heading` it begins a step."""

    html: str
    heading: str = ""
    kind: str = "prose"


@dataclass(frozen=True, slots=True)
class Section:
    """A step that is only read: text, and the figures in it. The first one may have no heading."""

    heading: str
    parts: tuple[Prose | Figure, ...]
    picture: Picture = Picture()


class Hint(Model):
    """One step of help. `look` names what the learner should look at before the next one opens: a reference
    with wildcards ("pods/shop/web-*"), or a part of the page ("part:timers").
    """

    say: Text
    look: Annotated[Text, must_match(r"(part:)?[a-z0-9*][a-z0-9./*-]*", "something to look at")] = ""


@dataclass(frozen=True, slots=True)
class TaskPart:
    """One part of a task, which is one step of the lesson.

    `say` is the instruction, and `how` tells the details. `judged` tells the sandbox how to judge the part.
    `mistakes` are plausible wrong commands, which the tests try. `buttons` has a label for each command of
    the answer, if the main button gives them. With `is_on_request`, the learner has to ask for them. Lines
    of output that contain `mark` are marked.
    """

    say: str
    how: str
    judged: JudgedPart
    mistakes: tuple[str, ...] = ()
    scene: str = ""
    focus: str = ""
    title: str = ""
    buttons: tuple[str, ...] = ()
    is_on_request: bool = False
    mark: str = ""
    cast: tuple[str, ...] = ()

    @property
    def typed(self) -> tuple[str, ...]:
        """The commands that the main button types. NAME stands for what only a running cluster can tell."""
        lines = filter(None, map(find_typed_text, self.judged.commands if self.buttons else ()))
        return tuple(PLACEHOLDER.sub("NAME", line) for line in lines)

    @property
    def needs_terminal(self) -> bool:
        """Whether the learner has to find a command, and type it."""
        is_unguided = self.is_on_request or not self.buttons
        return is_unguided and any(map(find_typed_text, self.judged.commands))

    @property
    def details(self) -> str:
        """Everything that tells how to do the part, as Markdown."""
        return " ".join((self.how, *(f"`` {line} ``" for line in self.typed))).strip()

    @property
    def choices(self) -> tuple[str, ...]:
        """The answers that the part offers, if it asks for a cause."""
        return tuple(self.judged.arguments.get("choices", ()))


@dataclass(frozen=True, slots=True)
class StopText:
    """What the lesson says at a turning point. Lines of output that contain `mark` are marked."""

    title: str
    text: str
    mark: str
    cast: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class Task:
    """The experiment, in one or more parts.

    The tests play the commands in `answer`, `another` (a second solution) and `wrong`. The clock stops at the
    `turning_points`, each of which has one of the `stop_texts`; if there are none, at the usual ones.
    `disproofs` are (misconception, position in `turning_points` of the one that disproves it). `incident`
    says how an incident is judged; other lessons have none.
    """

    name: str
    parts: tuple[TaskPart, ...]
    hints: tuple[Hint, ...]
    another: tuple[str, ...]
    wrong: tuple[str, ...]
    turning_points: tuple[Named, ...] = ()
    stop_texts: tuple[StopText, ...] = ()
    disproofs: tuple[tuple[str, int], ...] = ()
    incident: Incident | None = None
    variant: Variant | None = None  # of an exercise
    kind: str = "task"

    @property
    def template(self) -> str:
        """Shows the steps of the task."""
        return f"courses/lesson/_{'exercise' if self.variant else 'parts'}.html"

    @property
    def judged(self) -> tuple[JudgedPart, ...]:
        """What the sandbox judges."""
        return tuple(part.judged for part in self.parts)

    @property
    def told_stops(self) -> tuple[StopText, ...]:
        """The turning points that have a text."""
        return tuple(stop for stop in self.stop_texts if stop.text)

    @property
    def answer(self) -> tuple[str, ...]:
        """The commands that complete all parts, with "run 30s" where the learner waits."""
        return tuple(line for part in self.judged for line in part.answer)

    def list_offered_commands(self, files: Mapping[str, str]) -> tuple[str, ...]:
        """Return what a learner can run with a click: the commands of the answer, and the code in the texts.
        A command that names one of the `files` is listed twice: with and without the file's objects."""
        texts = (
            *(f"{part.say} {part.how}" for part in self.parts),
            *(stop.text for stop in self.stop_texts),
            *(hint.say for hint in self.hints),
        )
        lines = [find_typed_text(line) or line for part in self.judged for line in part.commands]
        lines += [code for text in texts for code in INLINE_CODE.findall(text)]
        for line in tuple(lines):
            with suppress(CommandError):  # a lesson can be about a file with a mistake
                lines.append(attach_documents(line, files))
        return tuple(dict.fromkeys(lines))


@dataclass(frozen=True, slots=True)
class File:
    """A manifest that the terminal of the lesson can read: `kubectl apply -f NAME`."""

    name: str
    text: str
    kind: str = "file"


class Block(NamedModel):
    """The base of what a learner does besides the task, such as a tour. `progress.save_block` records that
    it is done. `is_self_reported`: the page may say so, because there is nothing to judge.
    """

    kind: ClassVar[str]
    is_self_reported: ClassVar[bool] = True

    @property
    def key(self) -> str:
        """Identifies the block in its lesson."""
        return f"{self.kind}-{self.name}" if self.name else self.kind

    @property
    def template(self) -> str:
        return f"courses/lesson/_{self.kind}.html"

    @property
    def summary(self) -> tuple[str, ...]:
        """Lines of Markdown for the handout, the notes and the search."""
        return ()


Part = Prose | Figure | Picture | Slider | File | Predict | Task | Block | Explain | Quiz


@dataclass(frozen=True, slots=True, eq=False)
class Lesson:
    """One lesson. Two are equal only if they are the same object.

    `number` is the number of the module's folder and of the file, such as "6.1". `slug` is the rest of the
    file name. `title` names the topic, unless the lesson is an incident. `remember` sums the lesson up in one
    or two sentences. `reading` lists pages of the official documentation: (title, URL). `chain` is
    for the handout; see `chains.py`. `questions` are for the search.
    """

    number: str
    slug: str
    title: str
    minutes: int
    cluster: str
    goal: str
    sources: tuple[str, ...]
    parts: tuple[Part, ...] = field(repr=False)
    module_slug: str = ""
    words: tuple[Word, ...] = ()
    scene: str = "cluster"
    focus: str = ""
    own_cluster: dict[str, Any] | None = field(default=None, repr=False)  # of an exercise or a challenge
    remember: str = ""
    reading: tuple[tuple[str, str], ...] = ()
    chain: tuple[tuple[str, str], ...] = field(default=(), repr=False)
    questions: tuple[AnsweredQuestion, ...] = field(default=(), repr=False)

    @property
    def url(self) -> str:
        """The path of the lesson's page."""
        return reverse("courses:lesson", args=[self.module_slug, self.slug])

    @property
    def opening(self) -> tuple[Part, ...]:
        """The text before the first thing to do. It describes the situation, and gives no answer away."""
        first_question = next(
            (index for index, part in enumerate(self.parts) if isinstance(part, Predict | Task | Block)), 0
        )
        return self.parts[:first_question]

    @property
    def explanation(self) -> tuple[Part, ...]:
        """The text and the figures that explain what the learner has seen."""
        later = self.parts[len(self.opening) :]
        return tuple(part for part in later if isinstance(part, Prose | Figure | Picture | Slider))

    @property
    def opening_sections(self) -> tuple[Section, ...]:
        return _split_into_sections(self.opening)

    @property
    def explanation_sections(self) -> tuple[Section, ...]:
        """The steps of the explanation."""
        sections = _split_into_sections(self.explanation)
        return tuple(section for section in sections if section.heading != DEEPER)

    @property
    def deeper(self) -> Section | None:
        """The longer explanations, which a learner can leave out."""
        sections = _split_into_sections(self.explanation)
        return next((section for section in sections if section.heading == DEEPER), None)

    @property
    def predict(self) -> Predict | None:
        return next((part for part in self.parts if isinstance(part, Predict)), None)

    @property
    def task(self) -> Task | None:
        return next((part for part in self.parts if isinstance(part, Task)), None)

    @property
    def blocks(self) -> tuple[Block, ...]:
        return tuple(part for part in self.parts if isinstance(part, Block))

    def block(self, key: str) -> Block | None:
        return next((block for block in self.blocks if block.key == key), None)

    @property
    def act_blocks(self) -> tuple[Block, ...]:
        """The blocks of the step "Act": those before the task, or all if there is no task."""
        before = takewhile(lambda part: not isinstance(part, Task), self.parts)
        return tuple(part for part in before if isinstance(part, Block))

    @property
    def explain_blocks(self) -> tuple[Block, ...]:
        """The blocks after the task. They belong to the step "Explain"."""
        return self.blocks[len(self.act_blocks) :]

    @property
    def has_act(self) -> bool:
        return bool(self.task or self.act_blocks)

    @property
    def has_questions(self) -> bool:
        """Whether the lesson has the step "Explain"."""
        return bool(self.explain or self.quizzes or self.explain_blocks)

    @property
    def marks(self) -> tuple[str, ...]:
        """The marks that a learner can earn here: values of `MarkKind`."""
        has_step = (self.predict, self.has_act, self.has_questions)
        return tuple(compress(("predicted", "checked", "explained"), has_step))

    @property
    def form(self) -> str:
        """What the learner mainly does: a key of FORMS."""
        kinds = {"chain" if isinstance(part, Explain) else part.kind for part in self.parts}
        if self.incident:
            kinds.add("incident")
        return next((form for form in FORMS if form in kinds), "experiment")

    @property
    def form_name(self) -> str:
        return str(FORMS[self.form][0])

    @property
    def form_icon(self) -> str:
        return FORMS[self.form][1]

    @property
    def incident(self) -> Incident | None:
        """How the incident is judged, if the lesson is one."""
        return self.task.incident if self.task else None

    @property
    def variant(self) -> Variant | None:
        """The variant of its exercise, if it has one."""
        return self.task.variant if self.task else None

    def hides_cause(self, *, is_passed: bool) -> bool:
        """Whether pages must leave out the texts that tell the cause of an incident: explanation, glossary
        and sources. `is_passed`: the learner has passed the task."""
        return self.incident is not None and not is_passed

    @property
    def sliders(self) -> tuple[Slider, ...]:
        return tuple(part for part in self.parts if isinstance(part, Slider))

    @property
    def files(self) -> dict[str, str]:
        """The texts of the files by name."""
        return {part.name: part.text for part in self.parts if isinstance(part, File)}

    @property
    def explain(self) -> Explain | None:
        return next((part for part in self.parts if isinstance(part, Explain)), None)

    @property
    def all_quizzes(self) -> tuple[Quiz, ...]:
        return tuple(part for part in self.parts if isinstance(part, Quiz))

    @property
    def quizzes(self) -> tuple[Quiz, ...]:
        """The quizzes that the lesson itself asks."""
        return tuple(quiz for quiz in self.all_quizzes if not quiz.is_for_review)

    @property
    def general_quizzes(self) -> tuple[Quiz, ...]:
        """The quizzes that can be answered without the lesson's cluster."""
        return tuple(quiz for quiz in self.all_quizzes if quiz.name != CAUSE_QUIZ)

    @property
    def scored_parts(self) -> dict[str, Part]:
        """What can earn points, in the order of the lesson. The keys are stored with a learner's progress."""
        scored: dict[str, Part] = {}
        for part in self.parts:
            match part:
                case Predict():
                    scored["predict"] = part
                case Task():
                    scored["task"] = part
                case Explain():
                    scored["cards"] = part
                case Quiz():
                    scored[f"quiz/{part.name}"] = part
                case Block():
                    scored[part.key] = part
        return scored

    @property
    def scored_steps(self) -> list[str]:
        """The keys of the `scored_parts` that a learner who begins now has to do."""
        parts = self.scored_parts.items()
        return [key for key, part in parts if not (isinstance(part, Quiz) and part.is_for_review)]

    def quiz(self, name: str) -> Quiz | None:
        return next((quiz for quiz in self.quizzes if quiz.name == name), None)


def _split_into_sections(parts: Iterable[Part]) -> tuple[Section, ...]:
    sections: list[Section] = []
    for part in parts:
        if not isinstance(part, Prose | Figure | Picture):
            continue
        heading = part.heading if isinstance(part, Prose) else ""
        if heading or not sections:
            sections.append(Section(heading, ()))
        if isinstance(part, Picture):
            sections[-1] = replace(sections[-1], picture=part)
        else:
            sections[-1] = replace(sections[-1], parts=(*sections[-1].parts, part))
    return tuple(sections)


def _find_lesson(number: str, info: ValidationInfo) -> Lesson:
    assert info.context is not None, "the reader of the file passes the lessons by number"
    if number not in info.context:
        raise Mistake(f"there is no lesson {number}")
    return info.context[number]


NumberedLesson = Annotated[Lesson, ValidateAs(Line, str), AfterValidator(_find_lesson)]
"""A lesson that a file of the course names by its number. The context has the lessons by number."""
NumberedLessons = OneOrMore[NumberedLesson]
