"""Sends the scores that are due, in the background of every server.

An LMS has a thread of its own while there is work for it. So a slow one delays no page and no other LMS.
"""

import logging
from threading import Thread

from django.core.exceptions import ObjectDoesNotExist
from django.db import DatabaseError, connection

from courses.lti import scores

log = logging.getLogger(__name__)

# How often a process looks for scores to send to an LMS.
LMS_CHECK_SECONDS = 5

ISSUER = "deployment__registration__issuer"

threads: dict[str, Thread] = {}  # by the issuer of the LMS


async def start_deliveries() -> None:
    """Start a thread for each LMS that has work and no running thread."""
    async for issuer in scores.due_courses().values_list(ISSUER, flat=True).distinct():
        if issuer not in threads or not threads[issuer].is_alive():
            threads[issuer] = Thread(target=_deliver_scores, args=[issuer], name=f"lms {issuer}", daemon=True)
            threads[issuer].start()


def _deliver_scores(issuer: str) -> None:
    """Reconcile the due classes of one LMS. After an error, the lease of that class stays for a while, so the
    others come first."""
    try:
        for course in scores.due_courses().filter(**{ISSUER: issuer}).order_by("score_sync__due_at"):
            scores.reconcile(course)
    except (DatabaseError, ObjectDoesNotExist) as error:  # also if a class or a learner was just deleted
        log.warning("scores were not sent; trying again later: %s", error)
    finally:
        connection.close()
