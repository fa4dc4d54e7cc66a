"""Runs `scores.reconcile` in the background of every server.

An LMS has a thread of its own while there is work for it. So a slow one delays no page and no other LMS.
"""

import logging
import time
from collections.abc import Callable
from functools import partial
from threading import Thread

from django.core.exceptions import ObjectDoesNotExist
from django.db import DatabaseError, connection, transaction
from django.db.models.signals import post_save

from courses.lti import scores
from courses.models import LmsCourse

log = logging.getLogger(__name__)

TICK_SECONDS = 5
IDLE_SECONDS = 300  # between two checks while no LMS is connected
ISSUER = "deployment__registration__issuer"


class Worker:
    def __init__(self) -> None:
        self.threads: dict[str, Thread] = {}
        self.idle_until = 0.0  # monotonic time
        post_save.connect(self._wake, sender=LmsCourse)

    def tick(self) -> None:
        """Call this every TICK_SECONDS. It does not block."""
        if time.monotonic() >= self.idle_until:
            self._start("lms", self._find_work)

    def _wake(self, **kwargs: object) -> None:
        transaction.on_commit(partial(setattr, self, "idle_until", 0.0))

    def _find_work(self) -> None:
        self.idle_until = time.monotonic() + IDLE_SECONDS  # before the query, so that `_wake` is not undone
        is_used = True
        try:
            is_used = LmsCourse.objects.exists()
        finally:
            if is_used:
                self.idle_until = 0.0
        for issuer in set(scores.due_courses().values_list(ISSUER, flat=True)) if is_used else ():
            self._start(f"lms {issuer}", partial(_serve, issuer))

    def _start(self, name: str, work: Callable[[], None]) -> None:
        if name not in self.threads or not self.threads[name].is_alive():
            self.threads[name] = Thread(target=_run, args=[work], name=name, daemon=True)
            self.threads[name].start()


def _serve(issuer: str) -> None:
    """After an error, the lease of that class stays for a while, so the others come first."""
    for course in scores.due_courses().filter(**{ISSUER: issuer}).order_by("score_sync__due_at"):
        scores.reconcile(course)


def _run(work: Callable[[], None]) -> None:
    try:
        work()
    except (DatabaseError, ObjectDoesNotExist) as error:  # also if a class or a learner was just deleted
        log.warning("scores were not sent; trying again later: %s", error)
    finally:
        connection.close()
