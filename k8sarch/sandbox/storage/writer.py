"""Writes the commands of learners in a thread of its own, and groups those that wait into one transaction.

`written` returns when the command is on disk. When a class acts at once, its commands share one sync of the
disk instead of waiting for a hundred. Each command in a group has its own savepoint, so a refused one does
not affect the others. The thread serves no pages, so commands never wait for them.
"""

import asyncio
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextvars import Context, copy_context
from dataclasses import dataclass
from functools import partial
from typing import ParamSpec

from django.core.exceptions import ObjectDoesNotExist
from django.db import DatabaseError, OperationalError, transaction
from django.utils.translation import gettext as _
from django.utils.translation import gettext_noop

from k8sarch.sandbox.storage import store

Parameters = ParamSpec("Parameters")
Refusal = store.TooMany | ObjectDoesNotExist | DatabaseError
# in one transaction, which takes a tenth of a second; other writers get a turn between two
TOGETHER_MAX = 200
NOT_WRITTEN = gettext_noop("Your change could not be saved, so nothing was changed. Try again.")


class WriterFailed(store.TooMany):
    """The thread that writes has failed. Unlike after a limit, a later write can succeed."""


@dataclass(slots=True)
class Write:
    """A function that writes rows. `future` is resolved when they are on disk. `context` has the user's
    language."""

    function: Callable[[], object]
    future: asyncio.Future[None]
    context: Context


class Writing:
    """The writes that wait, and the thread that carries them out."""

    def __init__(self) -> None:
        self.thread = ThreadPoolExecutor(1, "tapes")
        self.waiting: list[Write] = []
        self.loop: asyncio.AbstractEventLoop | None = None
        self.task: asyncio.Task[None] | None = None

    async def written(
        self, function: Callable[Parameters, object], *arguments: Parameters.args, **named: Parameters.kwargs
    ) -> None:
        """Call `function`, which writes rows, in the next transaction. Returns when that is on disk,
        and raises what `function` raises: TooMany, ObjectDoesNotExist, DatabaseError."""
        loop = asyncio.get_running_loop()
        if self.loop is not loop:  # a new event loop (tests): nothing of the old one can be used
            self.loop, self.task, self.waiting = loop, None, []
        future = loop.create_future()
        self.waiting.append(Write(partial(function, *arguments, **named), future, copy_context()))
        if self.task is None or self.task.done():
            self.task = loop.create_task(self.write())
        await future

    async def write(self) -> None:
        """Write until nothing waits."""
        loop = asyncio.get_running_loop()
        while self.waiting:
            some, self.waiting = self.waiting[:TOGETHER_MAX], self.waiting[TOGETHER_MAX:]
            refusals: list[Refusal | None] = [WriterFailed(_(NOT_WRITTEN))] * len(some)
            try:
                refusals = await loop.run_in_executor(self.thread, write_together, some)
            finally:  # every caller gets an answer, even after an unexpected error
                for write, refusal in zip(some, refusals, strict=True):
                    _resolve(write.future, refusal)


def _resolve(future: asyncio.Future[None], refusal: Refusal | None) -> None:
    """Pass the result to the caller, unless it has stopped waiting."""
    if future.done():
        return
    if refusal is None:
        future.set_result(None)
    else:
        future.set_exception(refusal)


def write_together(writes: list[Write]) -> list[Refusal | None]:
    """Carry out all writes in one transaction. Returns for each why it was refused, or None."""
    if len(writes) == 1:  # it needs no savepoint
        return [writes[0].context.run(_write_one, writes[0])]
    try:
        with transaction.atomic():
            refusals = [write.context.run(_write_one, write) for write in writes]
            if transaction.get_rollback():  # Django would roll back the earlier writes without an error
                raise OperationalError("the transaction was lost during one of its writes")
        return refusals
    except DatabaseError as error:  # the disk refused: nothing is written
        return [error for _write in writes]


def _write_one(write: Write) -> Refusal | None:
    """Carry out one write, completely or not at all. Returns why it was refused, or None."""
    try:
        with transaction.atomic():
            write.function()
    except (store.TooMany, ObjectDoesNotExist, DatabaseError) as error:
        return error
    return None


writing = Writing()
