"""Send the scores of a class to its LMS.

Like a controller, `reconcile` compares what the LMS should have with what it has confirmed, and sends the
difference. There is no queue that could lose an entry, and a retry sends the current score.

Three things keep the order. Only the process with the lease of a class sends its scores. An attempt is saved
before its request, so one without an answer is never taken for confirmed. And each has a later timestamp, by
which the LMS ignores a request that arrives after a newer one.
"""

import time
from datetime import datetime, timedelta
from typing import Any

from django.conf import settings
from django.db import transaction
from django.db.models import Q, QuerySet
from django.utils import timezone
from django.utils.translation import gettext as _

from courses.gradebook.deliveries import Deliveries, Wanted
from courses.gradebook.digests import digests_of
from courses.gradebook.scores import is_released, scores_of
from courses.lti import columns, refresh
from courses.lti.http import PlatformError
from courses.lti.services import Services
from courses.models import Assignment, LineItem, LmsCourse, Membership, ScoreDelivery, ScoreSync

SECOND = timedelta(seconds=1)
PAUSE_MIN, PAUSE_MAX = 10 * SECOND, 300 * SECOND  # between comparisons; longer while nothing changes
RETRIES = {  # the first pause, which then doubles, and the longest
    ScoreDelivery.WAITING: (timedelta(seconds=15), timedelta(minutes=15)),
    ScoreDelivery.REFUSED: (timedelta(minutes=5), timedelta(days=1)),
}
FAILURES_IN_A_ROW_MAX = 3  # after these, the LMS counts as down
TURN_SECONDS = 60  # then the other classes of the LMS get their turn
MEMBERS_PER_BATCH = 50  # so that a turn computes little more than it can send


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
    course.refresh_from_db()  # a launch may have changed it while it waited for its turn
    if refresh.is_due(course):
        refresh.refresh(course)
    digests = digests_of(course.classroom)  # before the scores, so that a change in between is seen next time
    turn = Turn(course, lease)
    turn.check_columns()
    changed = {int(pk) for pk, digest in digests.items() if sync.digests.get(pk) != digest}
    for member_id in turn.send_scores(_select_members(course, changed)):
        digests.pop(str(member_id), None)
    now, error = timezone.now(), turn.error
    active, failures = now if turn.had_work else sync.active_at, sync.failures + 1 if error else 0
    pause = min(PAUSE_MAX, max(PAUSE_MIN, (now - active) / 10))
    due = _retry_time(ScoreDelivery.WAITING, failures) if error else now + pause
    with transaction.atomic():
        lease.row.filter(due_at=sync.due_at).update(
            due_at=due, digests=digests
        )  # unless it is due again already
        lease.row.update(lease_expires_at=now, active_at=active, failures=failures, error=error)


def _select_members(course: LmsCourse, changed: set[int]) -> list[Membership]:
    """The members whose scores may differ. Those with only a retry come last, so that they hold up nobody."""
    has_column = (
        Q(assignment__line_item__isnull=False)
        | Q(week__line_item__isnull=False)
        | Q(assignment=None, week=None, membership__classroom__line_item__isnull=False)
    )
    to_retry = ScoreDelivery.objects.filter(
        has_column, membership__classroom=course.classroom_id, retry_at__lte=timezone.now()
    )
    members = course.classroom.memberships.filter(
        Q(pk__in=changed) | Q(pk__in=to_retry.values("membership")), lms_member__is_enrolled=True
    )
    return sorted(members.order_by("pk"), key=lambda member: member.pk not in changed)


class Turn:
    """The requests for one class, for at most TURN_SECONDS.

    - `had_work`: there was a score to send
    - `error`: why the LMS counts as down, or ""
    """

    def __init__(self, course: LmsCourse, lease: Lease) -> None:
        self.course, self.lease = course, lease
        self.had_work = False
        self.error = ""
        self._ends = time.monotonic() + TURN_SECONDS
        self._failures = 0  # in a row
        self._clients: dict[int, Services] = {}  # by the id of the deployment

    def check_columns(self) -> None:
        may_change = bool(self.course.line_items_url)
        for line_item, choice in columns.find_unchecked(self.course):
            if time.monotonic() >= self._ends or not self.lease.renew():
                return
            if not columns.check(line_item, choice, self._connect(line_item), may_change=may_change):
                return

    def send_scores(self, members: list[Membership]) -> set[int]:
        """Return the ids of the members whose scores were not all tried."""
        if not LineItem.of_class(self.course.classroom_id).exists():
            return set()
        for start in range(0, len(members), MEMBERS_PER_BATCH):
            end = start + MEMBERS_PER_BATCH
            untried = self._send_all(self._list_pending(members[start:end]))
            if untried or self.error:
                return {wanted.membership.pk for wanted in untried} | {member.pk for member in members[end:]}
        return set()

    def _list_pending(self, members: list[Membership]) -> list[Wanted]:
        """What to send now. Scores that failed least come first, so that one bad score holds up no others."""
        classroom, now = self.course.classroom, timezone.now()
        pending = [
            wanted
            for wanted in Deliveries(classroom, members).list_wanted(scores_of(classroom, members))
            if (attempt := wanted.attempt) is None
            or (attempt.retry_at is not None and attempt.retry_at <= now)
        ]
        return sorted(pending, key=lambda wanted: wanted.attempt.failures if wanted.attempt else 0)

    def _send_all(self, pending: list[Wanted]) -> list[Wanted]:
        """Return those that were not tried."""
        if pending and not self.had_work:  # if this process dies, the next one must compare everything
            self.had_work = True
            with transaction.atomic():
                self.lease.row.update(digests={})
        for index, wanted in enumerate(pending):
            attempt = _begin(wanted, self.lease) if time.monotonic() < self._ends else None
            if attempt is None:
                return pending[index:]
            state, error = _send(wanted, attempt, self._connect(wanted.line_item))
            self._failures = self._failures + 1 if state == ScoreDelivery.WAITING else 0
            if self._failures >= FAILURES_IN_A_ROW_MAX:
                self.error = error
                return pending[index + 1 :]
        return []

    def _connect(self, line_item: LineItem) -> Services:
        if line_item.deployment_id not in self._clients:
            self._clients[line_item.deployment_id] = Services(line_item.deployment)
        return self._clients[line_item.deployment_id]


@transaction.atomic
def _begin(wanted: Wanted, lease: Lease) -> ScoreDelivery | None:
    """Save an attempt. Returns None if the lease is lost, or an exam in it is no longer released."""
    line_item, now = wanted.line_item, timezone.now()
    counted = (score.assignment for score in wanted.scores if score.is_released)
    exams = [assignment for assignment in counted if assignment.kind == Assignment.EXAM]
    if not lease.renew() or not all(map(is_released, exams)):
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
    column: dict[str, Any] = {"assignment_id": line_item.assignment_id, "week_id": line_item.week_id}
    return ScoreDelivery.objects.update_or_create(membership=wanted.membership, **column, defaults=fields)[0]


def _send(wanted: Wanted, attempt: ScoreDelivery, client: Services) -> tuple[str, str]:
    """Send a score and save the outcome. Returns the state and the error."""
    state, message, failures, retry = ScoreDelivery.SENT, "", 0, None
    timestamp = attempt.attempted_at.isoformat(timespec="milliseconds")
    try:
        client.post_score(
            wanted.line_item.url, {**wanted.content, "userId": wanted.subject, "timestamp": timestamp}
        )
    except PlatformError as error:
        state = ScoreDelivery.WAITING if error.is_temporary else ScoreDelivery.REFUSED
        detail = "" if error.detail.lstrip().startswith("<") else error.detail  # not an error page
        if (error.status, detail.strip()) == (
            400,
            "[]",
        ):  # all that Moodle says of a user whom it does not grade
            detail = _("It may not grade this person. A tutor leaves the roster by opening a link once.")
        message, failures = " ".join(f"{error} {detail}".split())[:300], attempt.failures + 1
        retry = _retry_time(state, failures)
    with transaction.atomic():
        same = ScoreDelivery.objects.filter(pk=attempt.pk, attempted_at=attempt.attempted_at)
        same.update(state=state, error=message, failures=failures, retry_at=retry)
    return state, message


def _retry_time(state: str, failures: int) -> datetime:
    first, longest = RETRIES[state]
    return timezone.now() + min(longest, first * (1 << min(failures - 1, 16)))
