"""The work on exams that no request starts. Every process looks for it in the database, so it is also done
for a learner who never returns, and after a server has died."""

import asyncio
import logging
from collections.abc import Callable, Coroutine
from contextvars import Context

from django.db import DatabaseError
from django.db.models import F, Q
from django.utils import timezone

from courses.exams import submissions, variants
from courses.models import ClassExam, Sitting
from k8sarch.cluster import release
from k8sarch.sandbox.api import ServerBusy

log = logging.getLogger(__name__)
Job = Callable[[], Coroutine[None, None, None]]
_tasks: dict[Job, asyncio.Task[None]] = {}


async def collect_all() -> None:
    over = Sitting.objects.filter(class_exam__isnull=False, is_collected=False, ends_at__lte=timezone.now())
    async for sitting in over.order_by("?"):  # so that one that fails does not block the others for good
        await submissions.collect(sitting)


async def judge_all() -> None:
    waiting = Sitting.objects.filter(class_exam__isnull=False, is_collected=True, share=None)
    while sitting := await waiting.order_by("?").afirst():  # so that the processes share the work
        await submissions.judge(sitting)


async def prove_all() -> None:
    """Prove new exams, and after an update also those that are not closed. The earliest comes first."""
    is_needed = Q(proved_under="") | Q(assignment__due_at=None) | Q(assignment__due_at__gt=timezone.now())
    exams = ClassExam.objects.filter(is_needed, released_at=None)
    if not await exams.aexists():
        return
    order = ("proved_under", F("assignment__starts_at").asc(nulls_first=True), "pk")
    while exam := await exams.exclude(proved_under=release()).order_by(*order).afirst():
        await variants.prove_next(exam)


def start_jobs() -> None:
    """Start each job that does not run. The server calls this regularly."""
    for job in (collect_all, judge_all, prove_all):
        if job not in _tasks or _tasks[job].done():
            _tasks[job] = asyncio.get_event_loop().create_task(job(), context=Context())
            _tasks[job].add_done_callback(_log_failure)


def _log_failure(task: asyncio.Task[None]) -> None:
    error = None if task.cancelled() else task.exception()
    if isinstance(error, DatabaseError):
        log.warning("the work on exams waits for the database: %s", error)
    elif error is not None and not isinstance(error, ServerBusy):
        log.error("the work on exams failed", exc_info=error)
