"""An event loop with a virtual clock, in which the same inputs always interleave in the same way.

Waiting takes no real time. Computing takes virtual time, because each reading of the clock advances it. So a
test decides where the time slices of the engine end, and can repeat that exactly.
"""

import asyncio
import selectors
import time
from collections.abc import Awaitable, Callable
from concurrent.futures import Executor, ThreadPoolExecutor
from typing import Any, TypeVar

import pytest

Result = TypeVar("Result")


class SkippingSelector(selectors.DefaultSelector):
    """Advances the clock of its loop instead of waiting."""

    def __init__(self, loop: "VirtualLoop") -> None:
        super().__init__()
        self._loop = loop

    def select(self, timeout: float | None = None) -> list[Any]:
        assert timeout is not None, "all tasks wait for each other"
        self._loop.now += timeout
        return super().select(0)


class VirtualLoop(asyncio.SelectorEventLoop):
    """`reading_seconds` pass whenever the code reads the clock. Work in another thread, such as a query,
    begins after `thread_seconds`, and its result arrives after as many again."""

    def __init__(self, now: float) -> None:
        self.now = now
        self.computed_seconds = 0.0
        self.reading_seconds = 0.0001
        self.thread_seconds = 0.001
        self._is_killed = False
        self._threads = ThreadPoolExecutor(1)
        self._busy_until: dict[Executor, float] = {}
        super().__init__(SkippingSelector(self))
        self._clock_resolution = 1e-6  # a float has no nanoseconds after some years

    def time(self) -> float:
        return self.now

    def read_clock(self) -> float:
        self.now += self.reading_seconds
        self.computed_seconds += self.reading_seconds
        return self.now

    def run(self, work: Awaitable[Result]) -> Result:
        """Run the loop until `work` is done. Meanwhile the module `time` has the virtual clock."""
        with pytest.MonkeyPatch.context() as patched:
            patched.setattr(time, "monotonic", self.read_clock)
            patched.setattr(time, "perf_counter", self.read_clock)
            patched.setattr(time, "thread_time", lambda: self.computed_seconds)
            return self.run_until_complete(work)

    def run_in_executor(
        self, executor: Executor | None, function: Callable[..., Result], *arguments: Any
    ) -> asyncio.Future[Result]:
        """Call the function in the executor's thread, while the loop stands still."""
        threads, future, delay = executor or self._threads, self.create_future(), self.thread_seconds

        def call() -> None:
            if self._is_killed:
                future.cancel()
                return
            finished = threads.submit(function, *arguments)
            self.call_later(delay, deliver, finished.exception(), finished.result)

        def deliver(error: BaseException | None, get_result: Callable[[], Result]) -> None:
            if future.done():
                return
            if error is None:
                future.set_result(get_result())
            else:
                future.set_exception(error)

        self._busy_until[threads] = max(self.now, self._busy_until.get(threads, 0.0)) + delay
        self.call_at(self._busy_until[threads], call)
        return future

    def kill(self) -> None:
        """End all tasks and close the loop. As in a process that dies, they cannot write anything more."""
        self._is_killed = True
        self.set_exception_handler(lambda _loop, _context: None)
        while tasks := asyncio.all_tasks(self):
            for task in tasks:
                task.cancel()
            self.run(asyncio.wait(tasks, timeout=1))
        self._threads.shutdown()
        self.close()
