"""Cache what was read of a class, for all pages that show it: a hundred class bars, consoles and projectors.

An entry is valid until a newer notice for its group, and for `seconds` at most, because notices of other
processes may be lost. Inside a transaction nothing is cached, because its changes are announced only
after the commit. Treat cached values as read-only.
"""

import threading
import time
from collections import OrderedDict
from collections.abc import Callable
from dataclasses import dataclass
from typing import Generic, TypeVar

from django.db import connection
from django.utils.translation import get_language

from courses import notices
from courses.limits import SHARED_CLASSES_MAX

Found = TypeVar("Found")


@dataclass(frozen=True, slots=True)
class Entry(Generic[Found]):
    """A cached value, with the number of the last notice and the monotonic time when reading began."""

    number: int
    begun: float
    found: Found


class ClassCache(Generic[Found]):
    """Caches the result of `read` for each class and language. `group` names the group whose notices
    invalidate it.
    """

    def __init__(self, read: Callable[[int], Found], group: Callable[[int], str], seconds: float) -> None:
        self.read, self.group, self.seconds = read, group, seconds
        self.kept: OrderedDict[tuple[int, str | None], Entry[Found]] = OrderedDict()
        self.keeping = threading.Lock()

    def of(self, class_id: int, since: int | None = None) -> Found:
        """The value for a class in the current language. It is current, or at least as new as notice number
        `since`.
        """
        if connection.in_atomic_block:
            return self.read(class_id)
        key, number, now = (class_id, get_language()), notices.number_now(), time.monotonic()
        least = notices.number_of(self.group(class_id))
        least = least if since is None else min(least, since)
        kept = self.kept.get(key)
        if kept is not None and kept.number >= least and now - kept.begun < self.seconds:
            return kept.found
        found = self.read(class_id)
        with self.keeping:  # several threads use this cache
            self.kept[key] = Entry(number, now, found)
            self.kept.move_to_end(key)
            while len(self.kept) > SHARED_CLASSES_MAX:
                self.kept.popitem(last=False)
        return found
