"""Limits on wrong join codes and personal codes: for each browser, for each network, and for all together.

Only wrong codes count, so a whole class behind one router can join. An instructor can lift the limits for the
codes of one class. They are also lifted while it writes an exam, from which wrong codes must keep nobody out.
"""

from django.db.models import Q
from django.http import HttpRequest
from django.utils import timezone

from courses.identity import personal_codes, rate_limits
from courses.identity.codes import normalize_code
from courses.limits import (
    JOIN_FAILURES_PER_HOUR,
    JOIN_NETWORK_TRIES_MAX,
    JOIN_TRIES_MAX,
    JOIN_WINDOW_SECONDS,
)
from courses.models import Classroom, Sitting


def limits_of(request: HttpRequest) -> tuple[tuple[str, int, int], ...]:
    """The counters of a wrong code in this request: (key, limit, seconds).

    The CSRF cookie, which every form needs, identifies the browser. A session would leave a database row for
    each wrong code of a client that sends no cookies back.
    """
    browser = request.META.get("CSRF_COOKIE", "")
    return (
        (f"join/{browser}", JOIN_TRIES_MAX, JOIN_WINDOW_SECONDS),
        (f"join/{rate_limits.network_of(request)}", JOIN_NETWORK_TRIES_MAX, JOIN_WINDOW_SECONDS),
        ("join/failures", JOIN_FAILURES_PER_HOUR, 3600),
    )


def seconds_to_wait(request: HttpRequest) -> int:
    """Seconds until another code is accepted; 0 for now. This does not depend on the code that was sent."""
    return max(
        (
            rate_limits.seconds_left(key)
            for key, limit, _seconds in limits_of(request)
            if rate_limits.tries_of(key) >= limit
        ),
        default=0,
    )


def is_unlocked(code: str) -> bool:
    """Whether this is the join code of a class for which the limits are lifted, or the personal code of one
    of its members."""
    now = timezone.now()
    writing = Sitting.objects.filter(ends_at__gt=now).values("class_exam__assignment__classroom")
    unlocked = Classroom.objects.filter(Q(unlock_expires_at__gt=now) | Q(pk__in=writing))
    if not unlocked.exists():
        return False
    learner = personal_codes.find_learner(code)
    of_class = {"memberships__learner": learner} if learner else {"join_code": normalize_code(code)}
    return unlocked.filter(**of_class).exists()


def record_failure(request: HttpRequest) -> None:
    """Count a wrong code."""
    for key, _limit, seconds in limits_of(request):
        rate_limits.add_try(key, seconds)
