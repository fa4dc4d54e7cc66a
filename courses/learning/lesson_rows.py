"""Reads what is stored about one learner in one lesson. Every answer and every refresh of the steps needs
it, so the queries are prepared."""

from dataclasses import dataclass, field

from django.db.models import Model

from courses.catalogue.lesson import Lesson
from courses.models import ChainAttempt, LessonProgress, Mark, Prediction, QuizAnswer, TaskPass
from k8sarch.database.prepared import Prepared


def _query(model: type[Model]) -> Prepared:
    return Prepared(lambda owner, lesson: model._default_manager.filter(learner=owner, lesson=lesson))


PROGRESS = _query(LessonProgress)
PREDICTION = _query(Prediction)
ATTEMPT = _query(ChainAttempt)
ANSWERS = _query(QuizAnswer)
PASSES = _query(TaskPass)
MARKS = _query(Mark)


@dataclass(frozen=True, slots=True)
class LessonRows:
    """`answers` are by the name of the quiz, `passes` by the name of the task. `marks` has their kinds."""

    progress: LessonProgress | None = None
    prediction: Prediction | None = None
    attempt: ChainAttempt | None = None
    answers: dict[str, QuizAnswer] = field(default_factory=dict)
    passes: dict[str, TaskPass] = field(default_factory=dict)
    marks: frozenset[str] = frozenset()


def progress_in(owner: str, lesson: Lesson) -> LessonProgress | None:
    """Return the learner's progress, or None if the learner has not opened the lesson."""
    return PROGRESS.first(owner=owner, lesson=lesson.number)


def rows_of(progress: LessonProgress | None, lesson: Lesson) -> LessonRows:
    """Read the rows that belong to `progress`. Without it, there are none."""
    if progress is None:
        return LessonRows()
    key = {"owner": progress.learner_id, "lesson": lesson.number}
    return LessonRows(
        progress=progress,
        prediction=PREDICTION.first(**key),
        attempt=ATTEMPT.first(**key) if lesson.explain else None,
        answers={each.quiz: each for each in ANSWERS.objects(**key)},
        passes={each.task: each for each in PASSES.objects(**key)},
        marks=frozenset(each.kind for each in MARKS.objects(**key)),
    )
