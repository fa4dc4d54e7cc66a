"""What one learner has done in a class, for their page."""

from dataclasses import dataclass
from itertools import groupby
from typing import NamedTuple

from django.utils import timezone

from courses import catalogue
from courses.catalogue.lesson import Lesson
from courses.gradebook.final_grades import compute_final_grades
from courses.gradebook.scores import Score, scores_of
from courses.insights import behind, misconceptions, questions
from courses.insights.misconceptions import Misconception
from courses.insights.questions import Tally
from courses.models import Assignment, LessonProgress, Membership, Week


class WeekScores(NamedTuple):
    """The scores in the lessons and exercises of a week. `week` is None for those without one."""

    week: Week | None
    scores: list[Score]

    @property
    def finished(self) -> int:
        return sum(score.is_finished for score in self.scores)

    @property
    def overdue(self) -> list[Score]:
        return behind.select_overdue(self.scores)


@dataclass(frozen=True, slots=True)
class LearnerWork:
    """One learner's work.

    - `grade`: the final grade so far, from 0 to 1, or None
    - `weeks`: the lessons and exercises that have started, or that the learner has begun early
    - `unassigned`: the lessons that the learner has opened although they are not assigned
    - `answers`: the predictions and the first tries at quizzes
    """

    grade: float | None
    weeks: list[WeekScores]
    exams: list[Score]
    overdue: list[Score]
    unassigned: list[tuple[Lesson, LessonProgress]]
    answers: Tally
    beliefs: list[Misconception]

    @property
    def finished(self) -> int:
        return sum(week.finished for week in self.weeks)

    @property
    def assigned(self) -> int:
        return sum(len(week.scores) for week in self.weeks)


def load_work(member: Membership) -> LearnerWork:
    scores, now = scores_of(member.classroom, [member]), timezone.now()
    row = scores.of_learner(member)
    started = [
        score
        for score in row
        if score.assignment.kind != Assignment.EXAM and (score.is_begun or score.dates.has_started(now))
    ]
    assigned = {assignment.lesson for assignment in scores.assignments}
    progress = {entry.lesson: entry for entry in member.learner.progress.exclude(lesson__in=assigned)}
    tallies = questions.tally_lessons(Membership.objects.filter(pk=member.pk))
    return LearnerWork(
        grade=compute_final_grades(scores)[member.pk],
        weeks=[
            WeekScores(week, list(group))
            for week, group in groupby(started, lambda score: score.assignment.week)
        ],
        exams=[score for score in row if score.assignment.kind == Assignment.EXAM],
        overdue=behind.select_overdue(row),
        unassigned=[
            (lesson, progress[lesson.number])
            for lesson in catalogue.current().lessons
            if lesson.number in progress
        ],
        answers=questions.add_tallies(tallies.values()),
        beliefs=misconceptions.find_held(member),
    )
