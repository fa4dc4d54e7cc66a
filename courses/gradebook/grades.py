"""The gradebook of a class: one row for each learner, one column for each assignment."""

import unicodedata
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from decimal import Decimal
from statistics import fmean

from courses import catalogue
from courses.classroom.recording import events
from courses.gradebook.scores import Score, Scores, scores_of
from courses.models import Assignment, Classroom, LessonProgress, Membership, SessionEvent
from courses.term import assignments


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


def total_of(scores: Iterable[Score]) -> Total:
    counted = [score for score in scores if score.points is not None]
    return Total(
        count=len(counted),
        points=sum((score.points or Decimal() for score in counted), Decimal()),
        possible=sum(score.assignment.points for score in counted),
        participation=_mean([score.participation for score in counted]),
        correctness=_mean([score.correctness for score in counted if score.correctness is not None]),
    )


def _mean(shares: Sequence[float]) -> float | None:
    return fmean(shares) if shares else None


def load_gradebook(classroom: Classroom, *, group: str = "", search: str = "") -> Scores:
    """The scores of the matching learners, sorted by last name.

    Simulated learners are shown only while the class has no others. A lesson that was taught but is not
    assigned gets an unsaved assignment without points. So does every begun lesson while nothing is assigned.
    """
    everybody = list(classroom.memberships.all())
    members = [member for member in everybody if not member.is_rehearsal] or everybody
    columns = assignments.of_class(classroom)
    opened = LessonProgress.objects.filter(learner__memberships__classroom=classroom)
    if columns:
        opened = opened.filter(lesson__in=_taught_lessons(classroom) - {"", *(row.lesson for row in columns)})
    numbers = set(opened.values_list("lesson", flat=True).distinct())
    lessons = [lesson for lesson in catalogue.current().lessons if lesson.number in numbers]
    columns += [_unassigned(classroom, lesson.number) for lesson in lessons]
    shown = [member for member in members if group in ("", member.group) and member.matches(search)]
    return scores_of(classroom, sorted(shown, key=order_by_last_name), columns)


def order_by_first_name(member: Membership) -> list[str]:
    """The words of the name, without case and accents. A roster may write "Okafor, Amara"."""
    last, _comma, first = member.display_name.rpartition(",")
    letters = unicodedata.normalize("NFKD", f"{first} {last}".casefold())
    return "".join(letter for letter in letters if not unicodedata.combining(letter)).split()


def order_by_last_name(member: Membership) -> list[str]:
    words = order_by_first_name(member)
    return words[-1:] + words


def _taught_lessons(classroom: Classroom) -> set[str]:
    chosen = SessionEvent.objects.filter(session__classroom=classroom, kind=events.LESSON)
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
