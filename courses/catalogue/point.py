"""The block `point`: a question about one moment of the experiment, answered by a click in the picture."""

import re
from typing import Annotated, Any, ClassVar

from pydantic import AfterValidator

from courses.catalogue.document import Mistake, Model
from courses.catalogue.fields import NOT_EMPTY, Focus, Pairs, Scene, Text, must_match, pairs_from
from courses.catalogue.lesson import Block, Lesson
from k8sarch.sandbox.checks import FIELD

PATTERN = re.compile(r"(machines|components|pods)/[a-z0-9/*-]+", re.ASCII)
Pattern = Annotated[str, must_match(PATTERN, "a machine, a component or a pod")]


def _check_pattern_with_fields(pattern: str) -> str:
    if not PATTERN.fullmatch(FIELD.sub("*", pattern)):
        raise Mistake(f"{pattern!r} is not a machine, a component or a pod")
    return pattern


class Moment(Model):
    """The moment of the last `fact` whose fields match `where`."""

    fact: Text
    where: dict[str, Any] = {}


class Point(Block):
    """A question about a `moment`. The pattern `right` can contain fields of its fact. `wrong` has a reason
    for each pattern; the first that matches applies.
    """

    kind: ClassVar[str] = "point"
    is_self_reported: ClassVar[bool] = False

    ask: Text
    exam_ask: Text = ""
    scene: Scene = "cluster"
    focus: Focus = ""
    moment: Moment
    right: Annotated[Text, AfterValidator(_check_pattern_with_fields)]
    wrong: Annotated[Pairs, pairs_from(Annotated[dict[Pattern, Text], NOT_EMPTY])]
    because: Text

    @property
    def summary(self) -> tuple[str, ...]:
        return (f"**{self.ask}** {self.because}",)


def points_in(lesson: Lesson) -> list[Point]:
    return [block for block in lesson.blocks if isinstance(block, Point)]
