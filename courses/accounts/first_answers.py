"""Before two learners are merged, make sure that a wrong first answer still counts.

Otherwise a learner could answer again in another browser, and merge that one. An answer stays as it is if it
was right before the other learner opened the lesson.
"""

from datetime import datetime

from courses.models import ChainAttempt, Learner, LessonProgress, QuizAnswer


def carry_over_mistakes(*, source: Learner, target: Learner) -> None:
    """Where `source` was wrong at first, a later right answer of `target` becomes a second try."""
    own = {row.lesson: row for row in target.progress.all()}
    first_try = {"is_right": True, "tries": 1}
    for other in source.progress.filter(lesson__in=own):
        theirs = {"learner": source, "lesson": other.lesson, "tries__gt": 0}
        ours = {"learner": target, "lesson": other.lesson, **first_try}
        missed = QuizAnswer.objects.filter(**theirs).exclude(**first_try).values("quiz")
        QuizAnswer.objects.filter(**ours, quiz__in=missed, answered_at__gt=other.opened_at).update(tries=2)
        if ChainAttempt.objects.filter(**theirs).exclude(**first_try).exists():
            ChainAttempt.objects.filter(**ours, finished_at__gt=other.opened_at).update(tries=2)
        _carry_over_picks(other, own[other.lesson])


def _carry_over_picks(other: LessonProgress, own: LessonProgress) -> None:
    for key, theirs in other.blocks.items():
        ours = own.blocks.get(key, {})
        was_wrong = "picked" in theirs and (theirs["tries"] > 1 or not theirs["is_done"])
        is_earlier = "done_at" in ours and datetime.fromisoformat(ours["done_at"]) < other.opened_at
        if was_wrong and ours and not is_earlier:
            ours["tries"] = max(2, ours.get("tries", 0))
            own.save(update_fields=["blocks"])
