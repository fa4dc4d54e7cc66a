"""The block `component`: a task that begins with rounds in which the learner does the work of a component.
The cluster of the lesson names the role, and prepares the rounds."""

from dataclasses import dataclass, replace
from typing import Annotated

from pydantic import AfterValidator

from courses.catalogue.document import Mistake, Model
from courses.catalogue.fields import NOT_EMPTY, Cast, Focus, Line, Number, OneOrMore, Scene, Text
from courses.catalogue.lesson import Task, TaskPart
from courses.catalogue.task_block import TaskKeys, WrittenPart
from k8sarch.cluster import CommandError, parse_command
from k8sarch.sandbox.checks import Part as JudgedPart


@dataclass(frozen=True, slots=True)
class ComponentTask(Task):
    kind: str = "component"


def _format_move(move: str) -> str:
    """Return the line of a tape for a move, such as "bind worker-3". Raises Mistake."""
    try:
        return parse_command(f"move {move}").line()
    except CommandError as error:
        raise Mistake(f"{move!r} is not a move") from error


class Round(Model):
    """One prepared situation. `moves` are a solution, which waits `seconds` for each turn to come."""

    title: Text = ""
    say: Text
    how: Text = ""
    moves: OneOrMore[Annotated[Line, AfterValidator(_format_move)]]
    seconds: Number = 5
    scene: Scene = ""
    focus: Focus = ""
    cast: Cast = ()

    def to_task_part(self, number: int) -> TaskPart:
        answer = []
        for move in (_format_move(f"start {number}"), *self.moves):
            answer += [move, f"run {self.seconds}s"]
        judged = JudgedPart("round_played", {"number": str(number)}, answer=tuple(answer))
        return TaskPart(
            self.say, self.how, judged, scene=self.scene, focus=self.focus, title=self.title, cast=self.cast
        )


class ComponentBlock(TaskKeys):
    """`rounds` in which the learner is a component. Ordinary `parts` can follow."""

    rounds: tuple[Round, ...]
    parts: Annotated[tuple[WrittenPart, ...], NOT_EMPTY] = ()

    def to_part(self, name: str) -> Task:
        rounds = [written.to_task_part(number) for number, written in enumerate(self.rounds, 1)]
        later_parts = [part.to_task_part() for part in self.parts]
        task = self.build_task(name, rounds + later_parts, ComponentTask)
        if not later_parts:
            return task
        # The other ways are about the later parts, so the rounds are played first.
        moves = tuple(line for part in rounds for line in part.judged.answer)
        another = moves + self.another if self.another else ()
        wrong = moves + self.wrong if self.wrong else ()
        return replace(task, another=another, wrong=wrong)
