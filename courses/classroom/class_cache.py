"""Cache the state of a class for the class bars of all its learners.

A newer notice for its group invalidates an entry. An entry also expires after `seconds`, because notices of
other processes may be lost. Inside a transaction nothing is cached, because its changes are announced only
after the commit. Treat cached values as read-only.
"""

import threading
import time
from collections.abc import Callable
from dataclasses import dataclass
from typing import Generic, TypeVar

from cachetools import LRUCache
from django.db import connection
from django.utils.translation import get_language

from courses import notices

# Classes whose state is cached. One process does not serve more at the same time.
CLASS_CACHE_SIZE = 50

T = TypeVar("T")


@dataclass(frozen=True, slots=True)
class Entry(Generic[T]):
    """A cached value, with the number of the last notice and the monotonic time when reading began."""

    number: int
    read_at: float
    value: T


class ClassCache(Generic[T]):
    """Caches the result of `read` for each class and language. `group` names the group whose notices
    invalidate it.
    """

    def __init__(self, read: Callable[[int], T], group: Callable[[int], str], seconds: float) -> None:
        self.read, self.group, self.seconds = read, group, seconds
        self.entries: LRUCache[tuple[int, str | None], Entry[T]] = LRUCache(CLASS_CACHE_SIZE)
        self.lock = threading.Lock()  # several threads use the entries

    def of(self, class_id: int, since: int | None = None) -> T:
        """The value for a class in the current language. It is current, or at least as new as notice number
        `since`.
        """
        if connection.in_atomic_block:
            return self.read(class_id)
        key, number, now = (class_id, get_language()), notices.latest_number(), time.monotonic()
        required = notices.number_of(self.group(class_id))
        required = required if since is None else min(required, since)
        with self.lock:
            entry = self.entries.get(key)
        if entry is not None and entry.number >= required and now - entry.read_at < self.seconds:
            return entry.value
        value = self.read(class_id)
        with self.lock:
            self.entries[key] = Entry(number, now, value)
        return value
