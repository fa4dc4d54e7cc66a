"""The block `task`: what the learner does in the cluster, in one or more parts."""

import re
from typing import Annotated, Any, Self

from pydantic import AfterValidator, Discriminator, Tag, model_validator

from courses.catalogue.document import Mistake, Model, NamedModel
from courses.catalogue.fields import (
    NOT_EMPTY,
    REFERENCE,
    Cast,
    CheckCall,
    Focus,
    Line,
    Lines,
    ListOrText,
    Number,
    OneOf,
    OneOrMore,
    Scene,
    ScriptLines,
    Single,
    Text,
    YesOrNo,
    text_stands_for,
)
from courses.catalogue.lesson import Hint, StopText, Task, TaskPart
from k8sarch.explain.script import find_typed_text, parse_script
from k8sarch.sandbox.checks import EVENTS, NEW, OF, POD, POD_EVENTS, TIME, Named, is_subject
from k8sarch.sandbox.checks import Part as JudgedPart

STOP_WORDS_MAX = 12  # of a sentence that is read on the stage
BUTTON_FAULT = re.compile(r"(fault|heal) \w+( (machine|process|controller)=[\w{}:-]+)+")
BUTTON_SECRET = re.compile(r"\{(cause|accident|that)\}")  # the learner has to find these out


def _check_subject(subject: str) -> str:
    if not is_subject(subject):
        raise Mistake(f"{subject!r} is not a subject like pods/shop/web-*")
    return subject


def _check_answer(lines: tuple[str, ...]) -> tuple[str, ...]:
    """The commands of an answer are not awaited, so a line without "$ " must begin with a known program."""
    parse_script(lines)
    return lines


Subject = Annotated[str, AfterValidator(_check_subject)]


class WrittenPart(CheckCall):
    """One part of a task: the instruction, the `check` that the history must pass, and the `answer`."""

    title: Text = ""
    say: Text
    how: Text = ""
    button: Lines = ()
    on_request: YesOrNo = False
    mark: str = ""
    early: YesOrNo = False
    status: OneOrMore[Subject] = ()
    keep: dict[Subject, Line] = {}
    instead: dict[str, Line] = {}
    done: Text = ""
    answer: Annotated[ScriptLines, AfterValidator(_check_answer)] = ()
    mistakes: ScriptLines = ()
    scene: Scene = ""
    focus: Focus = ""
    cast: Cast = ()

    @model_validator(mode="after")
    def _check_buttons(self) -> Self:
        if self.on_request:
            self.require("button")
        commands = JudgedPart(self.check, answer=self.answer).commands if self.button else ()
        if len(self.button) != len(commands):
            raise Mistake(f"write one label for each command of the answer; it has {len(commands)}", "button")
        for line in commands:
            if not (find_typed_text(line) or BUTTON_FAULT.fullmatch(line)) or BUTTON_SECRET.search(line):
                raise Mistake(f"a button cannot give the command {line!r}", "button")
        return self

    def to_task_part(self) -> TaskPart:
        judged = JudgedPart(
            self.check,
            self.arguments,
            instead=tuple(self.instead.items()),
            done=self.done,
            answer=self.answer,
            status=self.status,
            keep=tuple(self.keep.items()),
            is_early=self.early,
            is_guided=bool(self.button),
        )
        return TaskPart(
            self.say,
            self.how,
            judged,
            self.mistakes,
            self.scene,
            self.focus,
            title=self.title,
            buttons=self.button,
            is_on_request=self.on_request,
            mark=self.mark,
            cast=self.cast,
        )


class Stop(Model):
    """A turning point at which the clock stops: an event (`on`), or some seconds `after` a `command`.

    `say` is its caption in the picture. `title`, `text` and `cast` are its step.
    """

    on: Annotated[Text, OneOf("event", EVENTS)] = ""
    after: Number | None = None
    of: Text = ""
    command: Text = ""
    say: Text = ""
    title: Text = ""
    text: Text = ""
    mark: str = ""
    wait: Text = ""
    disproves: Lines = ()
    scene: Scene = ""
    focus: Single[Line] = ""
    names: Lines = ()
    cast: Cast = ()

    @model_validator(mode="after")
    def _check_sentence(self) -> Self:
        if self.after is None:
            self.require("on")
        else:
            self.require("say", "command")
        if self.disproves:
            self.require("say")
        if self.cast:
            self.require("text")
        if len(self.say.split()) > STOP_WORDS_MAX:
            raise Mistake(f"a turning point has at most {STOP_WORDS_MAX} words", "say")
        if POD in self.say and self.on not in POD_EVENTS:
            raise Mistake(f"only these events have a {POD}: {', '.join(sorted(POD_EVENTS))}", "say")
        return self

    @model_validator(mode="after")
    def _check_references(self) -> Self:
        """A stop on an event can also refer to the subject of that event, and to its pod."""
        placeholders = [OF] if self.on else []
        if self.on in POD_EVENTS:
            placeholders.append(POD)
        for key, reference in [("focus", self.focus), *(("names", name) for name in self.names)]:
            is_placeholder = reference in placeholders or (key == "names" and reference == NEW)
            if reference and not is_placeholder and not REFERENCE.fullmatch(reference):
                raise Mistake(f"{reference!r} is not a reference like pods/shop/web-*", key)
        return self

    def to_turning_point(self) -> Named:
        picture: dict[str, Any] = {"scene": self.scene, "focus": self.focus, "names": " ".join(self.names)}
        if self.after is not None:
            return Named(TIME, self.of, self.say, self.after, self.command, **picture)
        return Named(self.on, self.of or "*", self.say, command=self.command, wait=self.wait, **picture)


class TaskKeys(NamedModel):
    """The keys of a task that do not belong to one of its parts."""

    hint: ListOrText[Annotated[Hint, text_stands_for("say", Hint)]] = ()
    stops: ListOrText[Annotated[Stop, text_stands_for("on", Stop)]] = ()
    another: ScriptLines = ()
    wrong: ScriptLines = ()

    def build_task(self, name: str, parts: list[TaskPart], task_class: type[Task] = Task) -> Task:
        """Return the task with these parts. Raises Mistake."""
        if not any(part.judged.answer for part in parts):
            raise Mistake("'answer' is missing", "answer")
        return task_class(
            name=name,
            parts=tuple(parts),
            hints=self.hint,
            another=self.another,
            wrong=self.wrong,
            turning_points=tuple(stop.to_turning_point() for stop in self.stops),
            stop_texts=tuple(StopText(stop.title, stop.text, stop.mark, stop.cast) for stop in self.stops),
            disproofs=tuple((tag, index) for index, stop in enumerate(self.stops) for tag in stop.disproves),
        )


class TaskWithParts(TaskKeys):
    """A task whose `parts` are done one after the other."""

    parts: Annotated[tuple[WrittenPart, ...], NOT_EMPTY]

    def to_part(self, name: str) -> Task:
        return self.build_task(name, [part.to_task_part() for part in self.parts])


class OnePartTask(TaskKeys, WrittenPart):
    """A task with one part, whose keys stand beside those of the task."""

    def to_part(self, name: str) -> Task:
        return self.build_task(name, [self.to_task_part()])


TaskBlock = Annotated[
    Annotated[TaskWithParts, Tag("with parts")] | Annotated[OnePartTask, Tag("one part")],
    Discriminator(lambda data: "with parts" if "parts" in data else "one part"),
]
