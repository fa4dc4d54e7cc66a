"""The gradebook of a class: one row for each learner, one column for each assignment. It does not rank
learners.
"""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from decimal import Decimal
from statistics import fmean

from courses import catalogue
from courses.classroom.sessions import sessions
from courses.gradebook.scores import Score, Scores, scores_of
from courses.models import Assignment, Classroom, LessonProgress, Membership, SessionEvent
from courses.term import assignments

ASSIGNED, BEGUN, REHEARSAL = "assigned", "begun", "rehearsal"
"""The columns are the assignments and the lessons that were taught in class, or also all lessons that anybody
began. Simulated learners have a gradebook of their own.
"""


@dataclass(frozen=True, slots=True)
class Total:
    """Sums and averages of scores. Work that is neither begun nor due is left out. `count` is how many
    scores remain.
    """

    count: int
    points: Decimal
    possible: int
    participation: float | None
    correctness: float | None

    @property
    def share(self) -> float | None:
        return float(self.points) / self.possible if self.possible else None

    @property
    def mean_points(self) -> Decimal | None:
        return self.points / self.count if self.count else None


def total_of(scores: Iterable[Score]) -> Total:
    counted = [each for each in scores if each.points is not None]
    return Total(
        count=len(counted),
        points=sum((each.points or Decimal() for each in counted), Decimal()),
        possible=sum(each.assignment.points for each in counted),
        participation=_mean([each.participation for each in counted]),
        correctness=_mean([each.correctness for each in counted if each.correctness is not None]),
    )


def _mean(shares: Sequence[float]) -> float | None:
    return fmean(shares) if shares else None


@dataclass(frozen=True, slots=True)
class Gradebook:
    """A lesson that is not assigned has an unsaved assignment without points among the `scores`.
    `is_rehearsed`: the class has simulated learners. `groups` are all those of the class.
    """

    classroom: Classroom
    which: str
    is_rehearsed: bool
    groups: list[str]
    taught: set[str]
    scores: Scores


def gradebook_of(
    classroom: Classroom, which: str = "", *, week: int | None = None, group: str = "", search: str = ""
) -> Gradebook:
    """Build the gradebook, sorted by name. `week` is an id.

    An empty `which` selects the rehearsal if the class has only simulated learners, else the assignments if
    there are any, else all lessons that were begun.
    """
    everybody = sorted(classroom.memberships.all(), key=lambda each: each.display_name.casefold())
    is_rehearsed = any(each.is_rehearsal for each in everybody)
    columns, taught = assignments.of_class(classroom), _taught_lessons(classroom)
    if not which:
        is_alone = is_rehearsed and all(each.is_rehearsal for each in everybody)
        which = REHEARSAL if is_alone else ASSIGNED if columns else BEGUN
    members = [each for each in everybody if each.is_rehearsal == (which == REHEARSAL)]
    if week:
        columns = [each for each in columns if each.week_id == week]
    else:
        opened = LessonProgress.objects.filter(learner__in=[each.learner_id for each in members])
        others = set(opened.values_list("lesson", flat=True).distinct()) - {each.lesson for each in columns}
        columns += [
            _unassigned(classroom, lesson.number)
            for lesson in catalogue.current().lessons
            if lesson.number in others and (which != ASSIGNED or lesson.number in taught)
        ]
    shown = [each for each in members if group in ("", each.group) and _matches(each, search)]
    groups = sorted({each.group for each in members} - {""})
    return Gradebook(classroom, which, is_rehearsed, groups, taught, scores_of(classroom, shown, columns))


def _matches(member: Membership, search: str) -> bool:
    known_as = f"{member.name} {member.nickname} {member.email} {member.student_number}"
    return search.casefold() in known_as.casefold()


def _taught_lessons(classroom: Classroom) -> set[str]:
    chosen = SessionEvent.objects.filter(session__classroom=classroom, kind=sessions.LESSON)
    return {classroom.lesson, *chosen.values_list("message", flat=True)}


def _unassigned(classroom: Classroom, lesson: str) -> Assignment:
    return Assignment(classroom=classroom, lesson=lesson, points=0)


def key_of(assignment: Assignment) -> str:
    """The name of a column in URLs."""
    return assignment.lesson or str(assignment.pk)


def find_score(classroom: Classroom, member_id: int | None, key: str) -> Score | None:
    member = classroom.memberships.filter(pk=member_id or 0).first()
    if member is None:
        return None
    assignment = next((each for each in assignments.of_class(classroom) if key_of(each) == key), None)
    if assignment is None and catalogue.current().numbered(key):
        assignment = _unassigned(classroom, key)
    return scores_of(classroom, [member], [assignment]).of(member, assignment) if assignment else None
