"""The models of lessons and classes.

Some fields mean the same in every model:

- `lesson`: the number of a lesson, such as "6.1"
- `sandbox`, `attempt`, `branch` and `at`: a position in the history of a cluster; `at` is in microseconds of
  cluster time
- `of`: a reference to a thing in a cluster, as the page selects it
- `by`: the account of the instructor who made the row
- a name that ends in `_at`: a real time; None means that the event has not happened
"""

from courses.models.authoring import AuthoredExercise, ExerciseVersion
from courses.models.classroom import (
    HOLD_STEPS,
    Attendance,
    ClassFault,
    Classroom,
    ClassSession,
    DemoState,
    FaultOutcome,
    Hand,
    Lecture,
    Membership,
    Note,
    Offer,
    OfferAnswer,
    OfferKind,
    Projector,
    SessionEvent,
    Tutor,
)
from courses.models.exams import (
    ClassExam,
    DeviceUse,
    ExamAnswer,
    ExamGuest,
    ExamQuestion,
    ExamReplay,
    Sitting,
)
from courses.models.exercises import ExerciseAttempt, Submission
from courses.models.learning import (
    ChainAttempt,
    KnownModule,
    LearnerAction,
    LessonProgress,
    Mark,
    MarkKind,
    Prediction,
    QuizAnswer,
    Review,
    Step,
    TaskPass,
    Try,
)
from courses.models.links import LinkKind, OneTimeLink
from courses.models.lti import LineItem, LmsCourse, LmsIdentity, LmsMember, UsedNonce
from courses.models.people import Learner, MergedLearner
from courses.models.scores import ScoreChange, ScoreComment, ScoreDelivery, ScoreSync
from courses.models.summaries import WorkChange, WorkSummary
from courses.models.term import Assignment, Extension, GroupDates, PreparedQuestion, Week

__all__ = [
    "HOLD_STEPS",
    "Assignment",
    "AuthoredExercise",
    "Attendance",
    "ChainAttempt",
    "ClassExam",
    "ExamAnswer",
    "ExamGuest",
    "ExamQuestion",
    "ExamReplay",
    "ClassFault",
    "ClassSession",
    "Classroom",
    "DemoState",
    "DeviceUse",
    "ExerciseAttempt",
    "ExerciseVersion",
    "Extension",
    "FaultOutcome",
    "GroupDates",
    "Hand",
    "KnownModule",
    "Learner",
    "LearnerAction",
    "LessonProgress",
    "LineItem",
    "LinkKind",
    "LmsCourse",
    "LmsIdentity",
    "LmsMember",
    "Mark",
    "MarkKind",
    "Membership",
    "MergedLearner",
    "Note",
    "Offer",
    "OfferAnswer",
    "OfferKind",
    "OneTimeLink",
    "Projector",
    "Lecture",
    "Prediction",
    "PreparedQuestion",
    "QuizAnswer",
    "Review",
    "ScoreChange",
    "ScoreComment",
    "ScoreDelivery",
    "ScoreSync",
    "SessionEvent",
    "Sitting",
    "Tutor",
    "Step",
    "Submission",
    "TaskPass",
    "Try",
    "UsedNonce",
    "Week",
    "WorkChange",
    "WorkSummary",
]
