"""Gives learners back the exam time that they have spent waiting for the server.

The process that serves a class checks the clocks of its sittings every second. A gap between two checks
means that nobody has served them: the process had died or hung, or the database was away.
"""

import time
from datetime import timedelta
from threading import Lock

from asgiref.sync import sync_to_async
from cachetools import LRUCache
from django.conf import settings
from django.db import transaction
from django.db.models import Expression, F, QuerySet, Value
from django.http import HttpRequest
from django.utils import timezone

from courses.limits import LEARNERS_MAX
from courses.models import Sitting
from k8sarch.sharding.models import CLASS, Shard
from k8sarch.sharding.process import process

# How often a process records that it serves the sittings of its classes.
EXAM_CLOCK_SECONDS = 1
# A longer gap between two such records is an outage, and is added to the time of the sittings.
EXAM_OUTAGE_MIN = timedelta(seconds=2.5)
# Added after an outage. It is the longest pause of a page between two attempts to connect.
EXAM_RECONNECT_TIME = timedelta(seconds=12)
# A learner who waits this long for a page or a cluster gets the time back.
EXAM_WAIT_MIN = timedelta(seconds=1)

last_wait_ends: LRUCache[int, float] = LRUCache(LEARNERS_MAX)  # by the ID of a sitting
WAITS_LOCK = Lock()


async def check_all() -> None:
    """Add the time of an outage to the sittings that ran when it began, and stop the clocks that are over."""
    await sync_to_async(_check_all)()  # in the thread of the sockets, so that it waits when they do


def _check_all() -> None:
    running = Sitting.objects.filter(clock_checked_at__isnull=False)
    if not running.exists():
        return
    if settings.IS_SHARDED:
        others = Shard.objects.filter(key__startswith=CLASS).exclude(process=process.id)
        class_ids = [int(key.removeprefix(CLASS)) for key in others.values_list("key", flat=True)]
        running = running.exclude(class_exam__assignment__classroom__in=class_ids)
    with transaction.atomic():
        # With the lock, only one process counts an outage.
        ids = list(running.select_for_update(of=["self"]).order_by("pk").values_list("pk", flat=True))
        running, now = Sitting.objects.filter(pk__in=ids), timezone.now()
        interrupted = running.filter(clock_checked_at__lt=now - EXAM_OUTAGE_MIN)
        _add_time(interrupted, Value(now + EXAM_RECONNECT_TIME) - F("clock_checked_at"))
        running.update(clock_checked_at=now)
        running.filter(ends_at__lte=now).update(clock_checked_at=None)


def add_wait(sitting_id: int | None, since: float | None) -> None:
    """Give back the time for which a learner has waited for a page or a cluster. `since` is of the monotonic
    clock. Waits that overlap count once."""
    if sitting_id is None or since is None:
        return
    with WAITS_LOCK:
        now = time.monotonic()
        wait = timedelta(seconds=now - max(since, last_wait_ends.get(sitting_id, since)))
        if wait < EXAM_WAIT_MIN:
            return
        last_wait_ends[sitting_id] = now
    _add_time(Sitting.objects.filter(pk=sitting_id, clock_checked_at__isnull=False), wait)


def add_page_wait(request: HttpRequest, sitting_id: int | None) -> None:
    """Give back the time since the request arrived."""
    add_wait(sitting_id, getattr(request, "scope", {}).get("arrived_at"))


def _add_time(sittings: QuerySet[Sitting], amount: timedelta | Expression) -> None:
    sittings.update(ends_at=F("ends_at") + amount, time_added=F("time_added") + amount)
