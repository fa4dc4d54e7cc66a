"""The console's section about the selected learner: their progress and latest actions, in words."""

from dataclasses import dataclass
from datetime import datetime
from itertools import groupby, islice

from django.utils import timezone
from django.utils.translation import gettext as _

from courses import formats
from courses.classroom.memo import followed, polled
from courses.models import LearnerAction, LessonProgress, Step
from k8sarch.sandbox import api as sandboxes


@dataclass(frozen=True, slots=True)
class RecentAction:
    """An action in words, and how long ago it was."""

    description: str
    ago: str


def describe_progress(progress: LessonProgress | None, class_lesson: str) -> str:
    """The learner's current step and for how long, as a sentence. Names the lesson if it is not the
    class's.
    """
    if progress is None:
        return _("Has not started a lesson.")
    values = {"lesson": progress.lesson, "time": time_since(progress.progressed_at)}
    if progress.step == Step.DONE:
        return _("Finished %(lesson)s %(time)s ago.") % values
    values["step"] = str(Step(progress.step).shown.label)
    if progress.lesson == class_lesson:
        return _("At %(step)s for %(time)s.") % values
    return _("At %(step)s of %(lesson)s for %(time)s.") % values


@polled
def time_since(instant: datetime) -> str:
    """Format the time since `instant`. Rounded, so that the text does not change at every update."""
    return formats.format_duration((timezone.now() - instant).total_seconds() // 10 * 10)


@followed
def recent_actions(learner_id: str, count: int) -> list[RecentAction]:
    """The learner's latest actions in words, the newest first. Consecutive equal ones are combined."""
    actions = LearnerAction.objects.filter(learner_id=learner_id).order_by("-id")
    recent = []
    for text, same in islice(groupby(actions, describe_action), count):
        newest, *earlier = same
        repeated = _("%(action)s, %(times)d times") % {"action": text, "times": 1 + len(earlier)}
        ago = _("%(time)s ago") % {"time": time_since(newest.done_at)}
        recent.append(RecentAction(repeated if earlier else text, ago))
    return recent


def describe_action(action: LearnerAction) -> str:
    """An action in words, without a subject."""
    name = action.of.rpartition("/")[2]
    match action.kind:
        case "act":
            return sandboxes.describe_command(action.of)
        case "kubectl":
            return _("typed `%(line)s`") % {"line": action.of}
        case "look":
            return _("looked into %(name)s") % {"name": name}
        case "why":
            return _("asked why about %(name)s") % {"name": name}
        case "travel":
            return _("moved through time")
        case "predict":
            return _("submitted a prediction")
        case "answer":
            quiz, _space, outcome = action.of.rpartition(" ")
            right = _("answered “%(quiz)s” correctly")
            wrong = _("answered “%(quiz)s” wrongly")
            return (right if outcome == "right" else wrong) % {"quiz": quiz.replace("-", " ")}
    return _("opened lesson %(lesson)s") % {"lesson": action.lesson}
