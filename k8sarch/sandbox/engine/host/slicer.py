"""Runs long computations, such as replaying a tape, without blocking the event loop."""

import asyncio
import time
from collections.abc import Generator
from typing import TypeVar

from k8sarch.sandbox.engine.core.worker import SLICE, Worker
from k8sarch.site.admission import Client, FairQueue

Result = TypeVar("Result")


class Slicer:
    """Runs one time slice at a time for each priority, so that other work waits only briefly."""

    def __init__(self, worker: Worker) -> None:
        self._worker = worker
        self._queue = FairQueue(1)

    async def run(self, steps: Generator[None, None, Result], client: Client) -> Result:
        """Exhaust `steps` in slices of SLICE seconds, and return its result."""
        while True:
            async with self._worker.cpu.slot(self._queue, client):
                await self._worker.cpu.pause()
                deadline = time.perf_counter() + SLICE
                try:
                    next(steps)
                    while time.perf_counter() < deadline:
                        next(steps)
                except StopIteration as end:
                    return end.value
                await asyncio.sleep(0 if self._worker.is_failing_over else SLICE)  # time for other work
