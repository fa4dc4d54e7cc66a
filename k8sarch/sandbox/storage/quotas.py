"""Limits what the visitors of one network store in a day. A new cookie gains nothing.

The counts are in Django's cache, which all processes share.
"""

from typing import Literal

from django.core.cache import cache
from django.utils import timezone
from django.utils.translation import gettext as _

from k8sarch.sandbox import limits
from k8sarch.sandbox.policy import get_policy
from k8sarch.sandbox.protocol.requests import LimitReached
from k8sarch.site.admission import current_client

Resource = Literal["bytes", "typed-bytes", "moments", "learners"]
DAILY_QUOTAS: dict[Resource, int] = {
    "bytes": limits.NETWORK_BYTES_PER_DAY,
    "typed-bytes": limits.NETWORK_BYTES_PER_DAY,
    "moments": limits.NETWORK_MOMENTS_PER_DAY,
    "learners": limits.NETWORK_LEARNERS_PER_DAY,
}
COUNT_TTL = 2 * 24 * 3600  # seconds; a count must outlast its day


class TooMany(LimitReached):
    """A limit for one network, one person or one sandbox is reached. The text says which."""


def charge_network(owner: str, resource: Resource, amount: int = 1) -> None:
    """Count what the current client is about to store for `owner`. Raises TooMany, and then counts nothing.

    The owner decides, too: a member's kubectl has no cookie, so it comes as a visitor.
    """
    client = current_client.get()
    if not client.is_visitor or get_policy().is_member(owner=owner):
        return
    key = f"stored/{timezone.now():%Y-%m-%d}/{resource}/{client.name}"
    if cache.get(key, 0) + amount > DAILY_QUOTAS[resource]:
        raise TooMany(
            _(
                "Visitors from your network have stored as much as they may in one day. Nothing was changed. "
                "Join a class, sign in, or try again tomorrow."
            )
        )
    try:
        cache.incr(key, amount)
    except ValueError:  # the first of the day
        cache.add(key, amount, COUNT_TTL)
