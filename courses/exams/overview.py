"""What instructors see of an exam: who is writing, and how each learner and each task did."""

from collections import defaultdict
from dataclasses import dataclass
from zlib import crc32

from django.utils import timezone

from courses.exams import results, submissions, variants
from courses.exams.variants import PoolEntry
from courses.models import ClassExam, ExerciseAttempt, Membership, Sitting
from courses.term import dates

ABSENT, WRITING, CHECKING, DONE = "absent", "writing", "checking", "done"


@dataclass(frozen=True, slots=True)
class Row:
    """`tasks`: those of the sitting that counts, each with its title."""

    member: Membership
    dates: dates.Dates
    sittings: list[Sitting]
    tasks: list[tuple[ExerciseAttempt, str]]

    @property
    def last(self) -> Sitting | None:
        return self.sittings[-1] if self.sittings else None

    @property
    def state(self) -> str:
        if self.last is None:
            return ABSENT
        return WRITING if not self.last.is_over else CHECKING if self.last.share is None else DONE

    @property
    def solved(self) -> int:
        return sum(attempt.is_passed for attempt, _title in self.tasks)


def rows_of(exam: ClassExam, pool: list[PoolEntry]) -> list[Row]:
    classroom, titles = exam.assignment.classroom, {each.exercise.slug: each.exercise.title for each in pool}
    extensions = {each.membership_id: each for each in exam.assignment.extensions.all()}
    sittings: dict[str, list[Sitting]] = defaultdict(list)
    for sitting in exam.sittings.order_by("pk").prefetch_related("attempts"):
        sittings[sitting.learner_id].append(sitting)
    rows = []
    for member in sorted(classroom.memberships.all(), key=lambda each: each.display_name.casefold()):
        own = sittings[member.learner_id]
        best = results.counting(own, exam.attempts) if own else None
        judged = (
            sorted(best.attempts.all(), key=lambda each: each.pk) if best and best.share is not None else []
        )
        tasks = [(each, titles.get(each.exercise, each.exercise)) for each in judged]
        rows.append(Row(member, dates.effective(exam.assignment, extensions.get(member.pk)), own, tasks))
    return rows


def context_of(exam: ClassExam) -> dict[str, object]:
    pool = variants.load_pool(exam)
    rows = rows_of(exam, pool)
    judged = [attempt for row in rows for attempt, _title in row.tasks]
    verdicts = [[each.is_passed for each in judged if each.exercise == entry.exercise.slug] for entry in pool]
    learners = [
        (row.member.pk, row.state, row.solved, row.dates, row.last and row.last.ends_at) for row in rows
    ]
    failed = submissions.failed_attempts(exam).count()
    now = timezone.now()
    unused = sum(
        len(row.sittings) < exam.attempts for row in rows if not row.dates.due_at or now < row.dates.due_at
    )
    return {
        "digest": str(
            crc32(repr((exam.released_at, exam.proved_under, exam.proofs, failed, unused, learners)).encode())
        ),
        "failed": failed,
        "unused": unused,
        "rows": rows,
        "counts": {
            name: sum(row.state == name for row in rows) for name in (ABSENT, WRITING, CHECKING, DONE)
        },
        "pool": [(entry, sum(some), len(some)) for entry, some in zip(pool, verdicts, strict=True)],
        "variants": sum(each.count for each in pool),
        "tried": sum(each.count - len(each.untried) for each in pool),
        "is_ready": variants.is_ready(exam, pool),
    }
