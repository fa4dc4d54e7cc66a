"""The work on exams that no request starts. Every process looks for it in the database, so it is also done
for a learner who never returns, and after a server has died."""

from contextlib import suppress
from datetime import timedelta

from cachetools import LRUCache
from django.db.models import F, Q
from django.utils import timezone

from courses.exams import submissions, variants
from courses.models import ClassExam, GroupDates, Sitting
from k8sarch.cluster import release
from k8sarch.sandbox.api import ServerBusy

# How often a process looks for exams to prove, prepare, collect or judge.
EXAM_CHECK_SECONDS = 3
# How long before an exam opens each process prepares its clusters. A pool of 20 takes about 80 s.
EXAM_PREPARED_AHEAD = timedelta(hours=2)

prepared_pools: LRUCache[str, None] = LRUCache(1_000)  # by this process


async def collect_all() -> None:
    stopped = Sitting.objects.filter(class_exam__isnull=False, is_collected=False, clock_checked_at=None)
    ended = stopped.filter(ends_at__lte=timezone.now())
    async for sitting in ended.order_by("?"):  # so that one that fails does not block the others for good
        await submissions.collect(sitting)


async def judge_all() -> None:
    unjudged = Sitting.objects.filter(class_exam__isnull=False, is_collected=True, share=None)
    with suppress(ServerBusy):  # the server is busy; the next call continues
        while sitting := await unjudged.order_by("?").afirst():  # so that the processes share the work
            await submissions.judge(sitting)


async def prove_all() -> None:
    """Prove new exams, and after an update also those that are not closed. The earliest comes first."""
    is_needed = Q(proved_under="") | _match_unclosed()
    exams = ClassExam.objects.filter(is_needed, released_at=None)
    if not await exams.aexists():
        return
    order = ("proved_under", F("assignment__starts_at").asc(nulls_first=True), "pk")
    with suppress(ServerBusy):  # the server is busy; the next call continues
        while exam := await exams.exclude(proved_under=release()).order_by(*order).afirst():
            await variants.prove_next(exam)


async def prepare_all() -> None:
    """Prepare the clusters of the exams that are open or about to open. Every process does this, because
    it may have to take over the class."""
    soon = timezone.now() + EXAM_PREPARED_AHEAD
    opens_soon = (
        Q(assignment__starts_at=None)
        | Q(assignment__starts_at__lt=soon)
        | Q(assignment__in=GroupDates.objects.filter(starts_at__lt=soon).values("assignment"))
    )
    exams = ClassExam.objects.filter(opens_soon, _match_unclosed(), released_at=None).order_by("-pk")
    with suppress(ServerBusy):  # the server is busy; the next call continues
        async for exam in exams:
            key = f"{exam.pk}/{exam.pool}"
            if key not in prepared_pools:
                await variants.prepare_clusters(exam)
                prepared_pools[key] = None


def _match_unclosed() -> Q:
    """Return the condition for exams that the class or one of its groups can still begin, now or later."""
    now = timezone.now()
    return (
        Q(assignment__due_at=None)
        | Q(assignment__due_at__gt=now)
        | Q(assignment__in=GroupDates.objects.filter(due_at__gt=now).values("assignment"))
    )
