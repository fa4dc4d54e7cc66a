"""The work on exams that no request starts. Every process looks for it in the database, so it is also done
for a learner who never returns, and after a server has died."""

from contextlib import suppress

from django.db.models import F, Q
from django.utils import timezone

from courses.exams import submissions, variants
from courses.models import ClassExam, GroupDates, Sitting
from k8sarch.cluster import release
from k8sarch.sandbox.api import ServerBusy


async def collect_all() -> None:
    ended = Sitting.objects.filter(class_exam__isnull=False, is_collected=False, ends_at__lte=timezone.now())
    async for sitting in ended.order_by("?"):  # so that one that fails does not block the others for good
        await submissions.collect(sitting)


async def judge_all() -> None:
    unjudged = Sitting.objects.filter(class_exam__isnull=False, is_collected=True, share=None)
    with suppress(ServerBusy):  # the server is busy; the next call continues
        while sitting := await unjudged.order_by("?").afirst():  # so that the processes share the work
            await submissions.judge(sitting)


async def prove_all() -> None:
    """Prove new exams, and after an update also those that are not closed. The earliest comes first."""
    now = timezone.now()
    is_open = (
        Q(assignment__due_at=None)
        | Q(assignment__due_at__gt=now)
        | Q(assignment__in=GroupDates.objects.filter(due_at__gt=now).values("assignment"))
    )
    is_needed = Q(proved_under="") | is_open
    exams = ClassExam.objects.filter(is_needed, released_at=None)
    if not await exams.aexists():
        return
    order = ("proved_under", F("assignment__starts_at").asc(nulls_first=True), "pk")
    with suppress(ServerBusy):  # the server is busy; the next call continues
        while exam := await exams.exclude(proved_under=release()).order_by(*order).afirst():
            await variants.prove_next(exam)
