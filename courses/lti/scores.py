"""Send the scores of a class to its LMS.

Like a controller, `reconcile` compares what the LMS should have with what it has confirmed, and sends the
difference. There is no queue that could lose an entry, and a retry sends the current score.

Three things keep the order. Only the process with the lease of a class sends its scores. An attempt is saved
before its request, so one without an answer is never taken for confirmed. And each has a later timestamp, by
which the LMS ignores a request that arrives after a newer one.
"""

import time
from datetime import datetime, timedelta

from django.conf import settings
from django.db import transaction
from django.db.models import Q, QuerySet
from django.utils import timezone

from courses.gradebook.deliveries import Deliveries, Wanted
from courses.gradebook.digests import digests_of
from courses.gradebook.scores import is_released, scores_of
from courses.lti import refresh
from courses.lti.http import PlatformError
from courses.lti.services import Services
from courses.models import LmsCourse, ScoreDelivery, ScoreSync
from courses.term import assignments

SECOND = timedelta(seconds=1)
PAUSE_MIN, PAUSE_MAX = 10 * SECOND, 300 * SECOND  # between comparisons; longer while nothing changes
RETRIES = {  # the first pause, which then doubles, and the longest
    ScoreDelivery.WAITING: (timedelta(seconds=15), timedelta(minutes=15)),
    ScoreDelivery.REFUSED: (timedelta(minutes=5), timedelta(days=1)),
}
TEMPORARY_STATUSES = (401, 408, 429)  # besides 5xx; the next attempt has a new access token
FAILURES_IN_A_ROW_MAX = 3  # after these, the LMS counts as down
TURN_SECONDS = 60  # then the other classes of the LMS get their turn


def due_courses() -> QuerySet[LmsCourse]:
    now = timezone.now()
    is_due = Q(score_sync=None) | Q(score_sync__due_at__lte=now, score_sync__lease_expires_at__lte=now)
    return LmsCourse.objects.filter(is_due)


class Lease:
    """The right to send the scores of a class. If its process dies, it ends by itself."""

    def __init__(self, sync: ScoreSync) -> None:
        self.pk, self.until = sync.pk, sync.lease_expires_at

    @property
    def row(self) -> QuerySet[ScoreSync]:
        """Empty once another process has the lease."""
        return ScoreSync.objects.filter(pk=self.pk, lease_expires_at=self.until)

    @transaction.atomic
    def renew(self) -> bool:
        """Hold it for longer than the requests for a token and a score take."""
        until = timezone.now() + (60 + 6 * settings.LMS_TIMEOUT) * SECOND
        is_held = bool(self.row.update(lease_expires_at=until))
        if is_held:
            self.until = until
        return is_held


def reconcile(course: LmsCourse) -> None:
    """Send what the LMS lacks, unless another process does. This blocks; see `http.py`."""
    sync, _is_new = ScoreSync.objects.get_or_create(course=course)
    lease = Lease(sync)
    if sync.lease_expires_at > timezone.now() or not lease.renew():
        return
    if refresh.is_due(course):
        refresh.refresh(course)
    digests = digests_of(course.classroom)  # before the scores, so that a change in between is seen next time
    pending = _pending(course, [int(pk) for pk, digest in digests.items() if sync.digests.get(pk) != digest])
    if pending:  # if this process dies, the next one must compare everything
        with transaction.atomic():
            lease.row.update(digests={})
    tried, error = _send_all(pending, lease)
    for wanted in pending[tried:]:
        digests.pop(str(wanted.score.membership.pk), None)
    now = timezone.now()
    active, failures = now if pending else sync.active_at, sync.failures + 1 if error else 0
    pause = min(PAUSE_MAX, max(PAUSE_MIN, (now - active) / 10))
    due = _retry_time(ScoreDelivery.WAITING, failures) if error else now + pause
    with transaction.atomic():
        lease.row.filter(due_at=sync.due_at).update(
            due_at=due, digests=digests
        )  # unless it is due again already
        lease.row.update(lease_expires_at=now, active_at=active, failures=failures, error=error)


def _pending(course: LmsCourse, changed: list[int]) -> list[Wanted]:
    """What to send now. Scores that failed least come first, so that one bad score holds up no others."""
    classroom, now = course.classroom, timezone.now()
    to_retry = ScoreDelivery.objects.filter(membership__classroom=classroom, retry_at__lte=now)
    chosen = Q(pk__in=changed) | Q(pk__in=to_retry.exclude(assignment__line_item=None).values("membership"))
    members = list(classroom.memberships.filter(chosen, lms_member__is_enrolled=True).order_by("pk"))
    if not members:
        return []
    deliveries = Deliveries(classroom, members)
    linked = [each for each in assignments.of_class(classroom) if each.pk in deliveries.line_items]
    scores = (score for row in scores_of(classroom, members, linked).rows.values() for score in row)
    pending = [
        wanted
        for wanted in filter(None, map(deliveries.wanted, scores))
        if (attempt := wanted.attempt) is None or (attempt.retry_at is not None and attempt.retry_at <= now)
    ]
    return sorted(pending, key=lambda each: each.attempt.failures if each.attempt else 0)


def _send_all(pending: list[Wanted], lease: Lease) -> tuple[int, str]:
    """Return how many were tried, and the error if the LMS is down."""
    clients: dict[int, Services] = {}
    ends, failures = time.monotonic() + TURN_SECONDS, 0
    for index, wanted in enumerate(pending):
        attempt = _begin(wanted, lease) if time.monotonic() < ends else None
        if attempt is None:
            return index, ""
        if wanted.line_item.deployment_id not in clients:
            clients[wanted.line_item.deployment_id] = Services(wanted.line_item.deployment)
        state, error = _send(wanted, attempt, clients[wanted.line_item.deployment_id])
        failures = failures + 1 if state == ScoreDelivery.WAITING else 0
        if failures >= FAILURES_IN_A_ROW_MAX:
            return index + 1, error
    return len(pending), ""


@transaction.atomic
def _begin(wanted: Wanted, lease: Lease) -> ScoreDelivery | None:
    """Save an attempt. Returns None if the lease is lost, or the exam is no longer released."""
    score, now = wanted.score, timezone.now()
    if not lease.renew() or (score.is_released and not is_released(score.assignment)):
        return None
    fields = {
        "content": wanted.content,
        "target": wanted.target,
        "state": ScoreDelivery.WAITING,
        # The clocks of servers differ, and an LMS may compare whole seconds.
        "attempted_at": max(now, wanted.last.attempted_at + SECOND) if wanted.last else now,
        "failures": wanted.attempt.failures if wanted.attempt else 0,
        "retry_at": now,
        "error": "",
    }
    return ScoreDelivery.objects.update_or_create(
        membership=score.membership, assignment=score.assignment, defaults=fields
    )[0]


def _send(wanted: Wanted, attempt: ScoreDelivery, client: Services) -> tuple[str, str]:
    """Send a score and save the outcome. Returns the state and the error."""
    state, message, failures, retry = ScoreDelivery.SENT, "", 0, None
    timestamp = attempt.attempted_at.isoformat(timespec="milliseconds")
    try:
        client.post_score(
            wanted.line_item.url, {**wanted.content, "userId": wanted.subject, "timestamp": timestamp}
        )
    except PlatformError as error:
        is_temporary = error.status is None or error.status >= 500 or error.status in TEMPORARY_STATUSES
        state = ScoreDelivery.WAITING if is_temporary else ScoreDelivery.REFUSED
        detail = "" if error.detail.lstrip().startswith("<") else error.detail  # not an error page
        message, failures = " ".join(f"{error} {detail}".split())[:300], attempt.failures + 1
        retry = _retry_time(state, failures)
    with transaction.atomic():
        same = ScoreDelivery.objects.filter(pk=attempt.pk, attempted_at=attempt.attempted_at)
        same.update(state=state, error=message, failures=failures, retry_at=retry)
    return state, message


def _retry_time(state: str, failures: int) -> datetime:
    first, longest = RETRIES[state]
    return timezone.now() + min(longest, first * (1 << min(failures - 1, 16)))
