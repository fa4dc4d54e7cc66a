"""Reduce the items of each lesson and exercise to a few numbers, and store these for each learner.

A class of 1,000 has some 300,000 rows of evidence, which take seconds to read. A summary depends on no class,
no deadline and no points, so only two things outdate it:

- New work. Each write adds a `WorkChange`, and readers compute that lesson or exercise from its rows.
- Other lessons or other rules. Then its `basis` differs, and readers compute all of it from the rows.

So a summary is never trusted when it is out of date. `refresh_all` only makes reading fast again.
"""

import time
from collections import defaultdict
from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime
from functools import cache
from hashlib import sha256
from math import ceil
from pathlib import Path
from typing import NamedTuple

import orjson
from django.db import transaction
from django.db.models import Exists, OuterRef

from courses import catalogue
from courses.gradebook import items
from courses.gradebook.items import Item, LessonWork
from courses.models import Learner, Membership, WorkChange, WorkSummary

# How often a process stores the summaries of new work. Until then, each gradebook computes them.
SUMMARY_CHECK_SECONDS = 20
# Learners whose summaries are stored in one transaction, for which other writers may have to wait.
SUMMARIES_PER_BATCH = 10

Summary = dict[str, str]
"""An entry for each number of a lesson or slug of an exercise: "LATEST|TIMES|WORK".

`Times` and `Work` are JSON. LATEST is the last second of the timeline in ten digits, so an entry can be
compared with a deadline as text. Many learners have the same WORK, so most entries are never decoded.
"""


class Work(NamedTuple):
    """What a learner did in one assignment.

    - `done` of `item_count` items are done, and `right` of their `weights` are earned
    - `lenient_weights`: the weights in a class that left wrong predictions out when they were graded
    """

    done: int = 0
    item_count: int = 0
    right: float = 0
    weights: int = 0
    lenient_weights: int = 0
    is_begun: bool = False
    is_finished: bool = False
    with_class: bool = False


class Times(NamedTuple):
    """When work was done, in POSIX timestamps. The `timeline` has (time, items done, weight earned)."""

    finished: float | None = None
    timeline: Sequence[tuple[float, int, float]] = ()


def encode_entry(work: Work, times: Times) -> str:
    latest = max((at for at, _done, _right in times.timeline), default=0)
    return f"{ceil(latest):010}|{orjson.dumps(tuple(times)).decode()}|{orjson.dumps(tuple(work)).decode()}"


def decode_work(entry: str) -> Work:
    return Work._make(orjson.loads(entry.split("|")[2]))


def decode_times(entry: str) -> Times:
    return Times._make(orjson.loads(entry.split("|")[1]))


def summarize_lesson(number: str, work: LessonWork) -> str:
    lesson = catalogue.current().numbered(number)
    return _summarize(
        items.lesson_items(lesson, work, grades_predictions=True),
        items.lesson_items(lesson, work, grades_predictions=False),
        is_begun=work.progressed_at is not None,
        finished_at=work.finished_at,
    )


def summarize_exercise(item: Item, *, is_begun: bool) -> str:
    return _summarize([item], [item], is_begun=is_begun, finished_at=item.at)


def _summarize(
    graded: Sequence[Item], lenient: Sequence[Item], *, is_begun: bool, finished_at: datetime | None
) -> str:
    timeline = [entry for item in graded for entry in _list_entries(item)]
    work = Work(
        done=sum(item.is_done for item in graded),
        item_count=len(graded),
        right=sum(right for _at, _done, right in timeline),
        weights=sum(item.weight for item in graded),
        lenient_weights=sum(item.weight for item in lenient),
        is_begun=is_begun,
        is_finished=finished_at is not None,
        with_class=any(item.result is items.WITH_CLASS for item in graded),
    )
    return encode_entry(work, Times(finished_at.timestamp() if finished_at else None, timeline))


def _list_entries(item: Item) -> Iterator[tuple[float, int, float]]:
    if item.at and item.gains == ((item.at, 1),):  # the usual case, in one entry
        yield item.at.timestamp(), 1, item.weight
        return
    if item.at:
        yield item.at.timestamp(), 1, 0
    for at, gain in item.gains:
        yield at.timestamp(), 0, item.weight * gain


@dataclass(frozen=True, slots=True)
class Evidence:
    """The rows behind summaries, by owner and by the number of a lesson or the slug of an exercise."""

    lessons: dict[tuple[str, str], LessonWork]
    exercises: dict[tuple[str, str], Item]

    def summarize(self) -> dict[str, Summary]:
        """The summaries by owner."""
        summaries: dict[str, Summary] = defaultdict(dict)
        for (owner, number), work in self.lessons.items():
            summaries[owner][number] = summarize_lesson(number, work)
        for (owner, slug), item in self.exercises.items():
            summaries[owner][slug] = summarize_exercise(item, is_begun=True)
        return summaries


def load_evidence(owners: Collection[str], subjects: Collection[str] | None = None) -> Evidence:
    """Load the work in these lessons and exercises, or in all."""
    return Evidence(items.load_lesson_work(owners, subjects), items.exercise_items(owners, subjects))


class Snapshot(NamedTuple):
    """Current `summaries`, with the stored `revisions` and the ids of the `changes` in them. All by owner."""

    basis: str
    summaries: dict[str, Summary]
    revisions: dict[str, int]
    changes: dict[str, list[int]]


def load_summaries(owners: Collection[str], subjects: Collection[str] | None = None) -> Snapshot:
    """Load summaries that are current in `subjects`, or in everything. This writes nothing."""
    snapshot = Snapshot(_compute_basis(), {}, {}, defaultdict(list))
    # Changes are read first. A refresh in between then causes needless work, and not a missed change.
    changes = WorkChange.objects.filter(learner__in=owners).values_list("pk", "learner", "subject")
    outdated: dict[str, set[str]] = defaultdict(set)
    for pk, owner, subject in changes:
        snapshot.changes[owner].append(pk)
        if subjects is None or subject in subjects:
            outdated[owner].add(subject)
    stored = WorkSummary.objects.filter(learner__in=owners)
    for owner, revision, stored_basis, summary in stored.values_list("pk", "revision", "basis", "subjects"):
        snapshot.revisions[owner] = revision
        if stored_basis == snapshot.basis:
            snapshot.summaries[owner] = summary
    _update_subjects(snapshot.summaries, outdated)
    missing = [owner for owner in owners if owner not in snapshot.summaries]
    computed = load_evidence(missing, subjects).summarize()
    snapshot.summaries.update({owner: computed.get(owner, {}) for owner in missing})
    return snapshot


def _update_subjects(summaries: dict[str, Summary], outdated: dict[str, set[str]]) -> None:
    owners = [owner for owner in outdated if owner in summaries]
    subjects = {subject for owner in owners for subject in outdated[owner]}
    computed = load_evidence(owners, subjects).summarize()
    for owner in owners:
        for subject in outdated[owner]:
            summaries[owner].pop(subject, None)
        summaries[owner].update(computed.get(owner, {}))


def _compute_basis() -> str:
    lessons = catalogue.current()
    steps = [(lesson.number, items.find_steps(lesson)[1]) for lesson in lessons.lessons]
    earlier = [(number, old.steps) for course in lessons.courses for number, old in course.earlier.items()]
    return sha256(f"{_digest_rules()}{steps}{earlier}".encode()).hexdigest()[:16]


@cache
def _digest_rules() -> str:
    """A digest of the code that computes summaries, so that nobody has to remember a version number."""
    return sha256(Path(items.__file__).read_bytes() + Path(__file__).read_bytes()).hexdigest()


def store(snapshot: Snapshot) -> None:
    """Store summaries of all subjects, except where another one was stored since they were loaded."""
    owners, basis = snapshot.summaries.keys(), snapshot.basis
    with transaction.atomic():
        new = Learner.objects.filter(pk__in=set(owners) - set(snapshot.revisions))
        WorkSummary.objects.bulk_create([WorkSummary(learner=row) for row in new], ignore_conflicts=True)
        included = []
        for owner in sorted(owners):  # one order of locks for all processes
            revision = snapshot.revisions.get(owner, 0)
            unchanged = WorkSummary.objects.filter(pk=owner, revision=revision)
            if unchanged.update(basis=basis, revision=revision + 1, subjects=snapshot.summaries[owner]):
                included += snapshot.changes[owner]
        WorkChange.objects.filter(pk__in=included).delete()


def refresh_all(*, is_paced: bool = True) -> None:
    """Refresh all summaries that are out of date or missing. Paced, it takes at most a fifth of a core."""
    current = WorkSummary.objects.filter(pk=OuterRef("learner"), basis=_compute_basis())
    owners = sorted(
        {
            *WorkChange.objects.values_list("learner", flat=True).distinct(),
            *Membership.objects.exclude(Exists(current)).values_list("learner", flat=True),
        }
    )
    for start in range(0, len(owners), SUMMARIES_PER_BATCH):
        started = time.thread_time()
        store(load_summaries(owners[start : start + SUMMARIES_PER_BATCH]))
        if is_paced:
            time.sleep(4 * (time.thread_time() - started))
