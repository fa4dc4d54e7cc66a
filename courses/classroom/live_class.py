"""The model of a class that its consoles and its projectors share.

It keeps what was read and rendered in a `Memo`. Each round rereads changed tables in the render thread, and
then the running clusters in the event loop, where they cannot change meanwhile.

The memo sees only the writes of this process. So it is replaced when another process sends a notice about the
class, and after LIVE_CLASS_SECONDS, because such a notice may be lost or never sent.
"""

import asyncio
import time
from collections.abc import Callable
from math import inf
from typing import Any, TypeVar
from weakref import WeakValueDictionary

from django.utils.translation import get_language

from courses import notices
from courses.classroom.memo import Memo
from courses.classroom.render_thread import in_render_thread
from courses.classroom.wall import tiles
from courses.models import Classroom
from k8sarch.database import changes
from k8sarch.sandbox import api as sandboxes

# How often a class with open pages is read in full. What another process writes without a notice appears this
# late.
LIVE_CLASS_SECONDS = 30

T = TypeVar("T")


class LiveClass:
    """One class with open pages in one language. All times are monotonic."""

    classroom: Classroom

    def __init__(self, class_id: int) -> None:
        self.class_id = class_id
        self.lock = asyncio.Lock()
        self.memo = Memo()
        self.memo_key: object = None  # the memo is replaced when this changes
        self.memo_expires = self.refreshed_at = -inf

    async def read(self, reader: Callable[..., T], *arguments: object, since: float = inf) -> T:
        """Call `reader(classroom, *arguments)` in the render thread, with the memo. It shares the last round
        if that began after the time `since`. Raises Classroom.DoesNotExist and DatabaseError."""
        async with self.lock:
            if self.refreshed_at <= since:
                await self.refresh()
            return await in_render_thread(self.memo.activate()(reader))(self.classroom, *arguments)

    async def refresh(self) -> None:
        now, self.refreshed_at = time.monotonic(), -inf  # nobody may share a round that failed halfway
        saved_summaries = await in_render_thread(self.begin_round)(now)
        self.memo.provide(
            tiles.summaries_of, self.classroom, value=await sandboxes.add_live_state(saved_summaries)
        )
        self.refreshed_at = now

    def begin_round(self, now: float) -> dict[str, dict[str, Any]]:
        """Return what the database has about the clusters to read."""
        # The row of the class is an argument of most followed functions, so they cannot see it change.
        row_version = changes.version_of(Classroom._meta.db_table)
        key = (row_version, notices.count_received(self.class_id))
        if key != self.memo_key or now >= self.memo_expires:
            self.classroom = Classroom.objects.get(pk=self.class_id)
            self.memo, self.memo_key, self.memo_expires = Memo(), key, now + LIVE_CLASS_SECONDS
        self.memo.begin_round()
        with self.memo.activate():
            return tiles.saved_summaries_of(self.classroom)


_classes: WeakValueDictionary[tuple[asyncio.AbstractEventLoop, int, str], LiveClass] = WeakValueDictionary()


def live_class(class_id: int) -> LiveClass:
    """Return the model of a class for this event loop and the active language. It exists as long as a
    caller keeps it."""
    return _classes.setdefault((asyncio.get_running_loop(), class_id, get_language()), LiveClass(class_id))
