"""The final grade so far, with weights and dropped scores. docs/reference/grading.md states the rule."""

from collections import defaultdict
from collections.abc import Sequence
from decimal import Decimal
from functools import lru_cache
from heapq import nsmallest
from typing import NamedTuple

from django.utils.functional import Promise
from django.utils.translation import gettext_lazy as _

from courses.gradebook.scores import Score, Scores
from courses.models import Assignment, Classroom
from courses.term.assignments import of_class

CATEGORIES = {
    Assignment.LESSON: _("Lessons"),
    Assignment.EXERCISE: _("Exercises"),
    Assignment.EXAM: _("Exams"),
}


class Part(NamedTuple):
    """One category of a final grade. `weight` is in per cent. The `dropped` scores are not in the sums."""

    label: str | Promise
    weight: int
    points: Decimal
    possible: int
    dropped: Sequence[Score]

    @property
    def share(self) -> float | None:
        return float(self.points) / self.possible if self.possible else None


class FinalGrade(NamedTuple):
    """In a class without weights, it has one part with all assignments."""

    parts: list[Part]

    @property
    def counted(self) -> list[Part]:
        """The parts that have a weight, and a score so far."""
        return [part for part in self.parts if part.weight and part.possible]

    @property
    def weight(self) -> int:
        """How many per cent of the final grade have a score so far."""
        return sum(part.weight for part in self.counted)

    @property
    def share(self) -> float | None:
        """From 0 to 1, or None without any score."""
        weight = self.weight
        return sum(part.weight / weight * (part.share or 0) for part in self.counted) if weight else None

    @property
    def dropped(self) -> list[Score]:
        return [score for part in self.parts for score in part.dropped]


def compute_final_grades(scores: Scores, *, only_released: bool = False) -> dict[int, float | None]:
    """The final grades so far, from 0 to 1, by the id of the membership. None without any score.

    What a learner or an LMS gets must be `only_released`.
    """
    grades = explain_final_grades(scores, only_released=only_released)
    return {member_id: grade.share for member_id, grade in grades.items()}


def explain_final_grades(scores: Scores, *, only_released: bool = False) -> dict[int, FinalGrade]:
    """Like `compute_final_grades`, with the calculation."""
    classroom = scores.classroom
    columns: dict[str, list[int]] = defaultdict(list)  # by category, or all under ""
    for index, score in enumerate(next(iter(scores.rows.values()), [])):
        if score.assignment.points and (score.is_released or not only_released):
            columns[score.assignment.kind if classroom.weights else ""].append(index)
    categories = CATEGORIES if classroom.weights else {"": _("All assignments")}
    return {
        member_id: FinalGrade(
            [
                _sum_part(classroom, kind, label, [row[index] for index in columns[kind]])
                for kind, label in categories.items()
            ]
        )
        for member_id, row in scores.rows.items()
    }


def _sum_part(classroom: Classroom, kind: str, label: str | Promise, scores: list[Score]) -> Part:
    counted = [score for score in scores if score.points is not None]
    drop_count = min(classroom.drops.get(kind, 0), len(counted) - 1)
    dropped = _find_lowest(counted, drop_count) if drop_count > 0 else []
    points, possible = _sum_points(counted)
    dropped_points, dropped_possible = _sum_points(dropped)
    weight = classroom.weights.get(kind, 0) if kind else 100
    return Part(label, weight, points - dropped_points, possible - dropped_possible, dropped)


def _sum_points(scores: list[Score]) -> tuple[Decimal, int]:
    points = sum([score.points for score in scores if score.points], Decimal())
    return points, sum([score.assignment.points for score in scores])


def _find_lowest(scores: list[Score], count: int) -> list[Score]:
    """The scores with the lowest shares. Of two equal shares, dropping the larger assignment helps more."""
    ranks = [_rank(score.points, score.assignment.points) for score in scores]
    return [scores[index] for index in nsmallest(count, range(len(scores)), key=ranks.__getitem__)]


@lru_cache(maxsize=4096)  # a class has few different scores
def _rank(points: Decimal, possible: int) -> tuple[Decimal, int]:
    return points / possible, -possible


def weight_of(assignment: Assignment) -> float | None:
    """Its share of the final grade, from 0 to 1, if nothing is dropped. None in a class without weights."""
    classroom = assignment.classroom
    if not classroom.weights:
        return None
    others = [row for row in of_class(classroom) if row.kind == assignment.kind and row.pk != assignment.pk]
    possible = assignment.points + sum(row.points for row in others)
    return classroom.weights.get(assignment.kind, 0) / 100 * assignment.points / (possible or 1)
