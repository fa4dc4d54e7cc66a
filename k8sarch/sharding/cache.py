"""The cache for counts of wrong codes and of what visitors store. All processes share it in Redis."""

import time
from typing import Any

from django.core.cache.backends.locmem import LocMemCache
from django.core.cache.backends.redis import RedisCache
from redis import RedisError

RETRY_AFTER = 10.0  # seconds; the thread that saves all commands must not wait for a timeout each time


class CountsCache(RedisCache):
    """While Redis cannot be reached, each process counts by itself. So people can still join, and guessing is
    still limited."""

    def __init__(self, server: str, params: dict[str, Any]) -> None:
        super().__init__(server, params)
        self.fallback = LocMemCache("counts", {"OPTIONS": {"MAX_ENTRIES": 50_000}})
        self.retry_at = 0.0  # monotonic clock

    def call_with_fallback(self, method: str, *arguments: Any, **options: Any) -> Any:
        if time.monotonic() >= self.retry_at:
            try:
                return getattr(super(), method)(*arguments, **options)
            except RedisError:
                self.retry_at = time.monotonic() + RETRY_AFTER
        return getattr(self.fallback, method)(*arguments, **options)

    def add(self, *arguments: Any, **options: Any) -> Any:
        return self.call_with_fallback("add", *arguments, **options)

    def get(self, *arguments: Any, **options: Any) -> Any:
        return self.call_with_fallback("get", *arguments, **options)

    def set(self, *arguments: Any, **options: Any) -> Any:
        return self.call_with_fallback("set", *arguments, **options)

    def incr(self, *arguments: Any, **options: Any) -> Any:
        return self.call_with_fallback("incr", *arguments, **options)

    def touch(self, *arguments: Any, **options: Any) -> Any:
        return self.call_with_fallback("touch", *arguments, **options)
