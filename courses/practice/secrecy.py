"""What a learner cannot open while an exam runs, or until its results are released."""

from django.db.models import Q
from django.utils import timezone
from django.utils.translation import gettext as _

from courses.models import ExerciseAttempt, Sitting
from courses.practice import authored, exams


def obstacle(attempt: ExerciseAttempt) -> tuple[Sitting, str] | None:
    """The sitting because of which the learner cannot open a task now, and a sentence about it; or None."""
    own = attempt.exam
    if own and own.class_exam_id and not own.is_over:
        return None
    withheld = exams.withheld(attempt.learner_id).order_by("-ends_at")
    if found := withheld.filter(
        Q(ends_at__gt=timezone.now()) | Q(attempts__exercise=attempt.exercise)
    ).first():
        if not found.is_over:
            return found, _("Finish this exam before you return to other tasks.")
        # A mock exam that runs shows neither hints nor results. Homework has a deadline of its own.
        is_open = not own.is_over if own else authored.is_assigned(attempt.learner_id, attempt.exercise)
        if not is_open:
            return found, _("That task was in this exam. It opens again when the results are released.")
    if own is None and (mock := exams.unfinished(attempt.learner_id)):
        return mock, _("Finish this exam before you return to the practice tasks.")
    return None
