"""The console's section about the selected learner: their progress and latest actions, in words."""

from collections import defaultdict
from dataclasses import dataclass
from datetime import datetime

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
    """The learner's latest actions in words, the newest first."""
    return actions_by_learner([learner_id]).get(learner_id, [])[:count]


def actions_by_learner(learner_ids: list[str]) -> dict[str, list[RecentAction]]:
    """All stored actions of these learners in words, the newest first. Consecutive equal ones are
    combined.
    """
    runs: dict[str, list[tuple[str, int, datetime]]] = defaultdict(list)
    for action in LearnerAction.objects.filter(learner_id__in=learner_ids).order_by("-id"):
        learner_runs, text = runs[action.learner_id], describe_action(action)
        if learner_runs and learner_runs[-1][0] == text:
            learner_runs[-1] = (text, learner_runs[-1][1] + 1, learner_runs[-1][2])
        else:
            learner_runs.append((text, 1, action.done_at))
    return {
        learner_id: [
            RecentAction(
                text if times == 1 else _("%(action)s, %(times)d times") % {"action": text, "times": times},
                _("%(time)s ago") % {"time": time_since(done)},
            )
            for text, times, done in learner_runs
        ]
        for learner_id, learner_runs in runs.items()
    }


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
