"""Count how often something was tried, in the cache. A time window starts with its first count."""

import math
import time

from django.core.cache import cache
from django.http import HttpRequest

from k8sarch.site import proxies


def network_of(request: HttpRequest) -> str:
    return proxies.network_of(request.META.get("REMOTE_ADDR", ""))


def tries_of(key: str) -> int:
    """How often `key` was counted in its current window."""
    return int(cache.get(f"tries/{key}", 0))


def add_try(key: str, seconds: int) -> None:
    """Count `key` once. The first count starts a window of `seconds`."""
    if cache.add(f"tries/{key}", 0, seconds):
        cache.set(f"tries/{key}/end", time.time() + seconds, seconds)
    try:
        if cache.incr(f"tries/{key}") == 1:  # if the window just ended, Redis has made a key that never does
            cache.touch(f"tries/{key}", seconds)
    except ValueError:  # the window just ended
        cache.add(f"tries/{key}", 1, seconds)


def seconds_left(key: str) -> int:
    """Seconds until the window of `key` ends, rounded up, at least 1."""
    return max(1, math.ceil(cache.get(f"tries/{key}/end", 0) - time.time()))
