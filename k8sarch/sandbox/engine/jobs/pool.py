"""Runs jobs in worker processes, and owns their order and their progress.

Checks and all other jobs have separate slots, so a learner's check never waits for a replay. A job waits as
the client that started it, by the rule of `k8sarch/site/admission.py`.
"""

import asyncio
import logging
import multiprocessing
import pickle
import signal
from collections.abc import Awaitable, Callable
from concurrent.futures.process import BrokenProcessPool
from ctypes import c_double
from threading import Thread
from typing import Any, Generic, Literal, NamedTuple, TypeVar, TypeVarTuple, cast
from uuid import UUID, uuid4

from asgiref.sync import ThreadSensitiveContext
from cachetools import TTLCache
from django.conf import settings
from django.utils import translation
from django.utils.translation import gettext as _
from pebble import ProcessExpired, ProcessPool

from k8sarch.cluster import CommandError
from k8sarch.sandbox import limits
from k8sarch.sandbox.engine.jobs import worker_process
from k8sarch.sandbox.storage.cache import cache, make_key
from k8sarch.sandbox.storage.writer import NOT_WRITTEN
from k8sarch.site.admission import FairQueue, Quota, current_client, release_slot
from k8sarch.site.background import spawn

log = logging.getLogger(__name__)

JOB_REQUEST_TIMEOUT = 5.0  # real seconds that a request waits for a job before it shows the progress

Arguments = TypeVarTuple("Arguments")
Result = TypeVar("Result")
Value = TypeVar("Value")
Sharing = Literal["public", "personal"]  # a personal result has something that a user typed

TRANSLATION_SETTINGS = ("LANGUAGE_CODE", "LANGUAGES", "LOCALE_PATHS")
OUT_OF_CPU_TIME = -getattr(signal, "SIGPROF", 0)  # the exit code of a worker; Windows has no such signal


class JobError(Exception):
    """A job has no result. The text tells the user why."""


class ServerBusy(JobError):
    """The job was refused, or its process was stopped from outside. It can be tried again later."""


class JobFailed(JobError):
    """The job has ended without a result. Trying again does not help."""


class Destination(NamedTuple):
    """The result of a job that leads to a page: its URL, and a message to show there."""

    url: str
    notice: str = ""


class WorkerProcess:
    """A process that calls one function at a time, and is started by its first call.

    Each has a pool of its own. So processes start only when they are needed, and one that is killed cannot
    hold a lock that the others need.
    """

    def __init__(self) -> None:
        context = multiprocessing.get_context("spawn")  # a fork would inherit sockets and locks
        self.progress: c_double = context.RawValue(c_double)
        translation_settings = {name: getattr(settings, name) for name in TRANSLATION_SETTINGS}
        self._pool = ProcessPool(
            max_workers=1,
            initializer=worker_process.initialize,
            initargs=(self.progress, translation_settings),
            context=context,
        )

    async def call(self, function: Callable[..., Result], arguments: tuple[Any, ...]) -> Result:
        """Return `function(*arguments)`. Raises its exception, TimeoutError if it has exceeded a time limit,
        ProcessExpired if the process has died of it, and BrokenProcessPool if it was ended or did not
        start."""
        if not self._pool.active:  # this also starts it
            raise BrokenProcessPool
        self.progress.value = 0
        call = (function, arguments, translation.get_language(), limits.JOB_CPU_SECONDS_MAX)
        future = asyncio.wrap_future(self._pool.schedule(worker_process.call, call))
        try:
            # Pebble's own timeout misses a call that no process has taken, and one to a pool that just broke.
            async with asyncio.timeout(limits.JOB_TIMEOUT):
                while not future.done() and self._pool.active:
                    await asyncio.wait([future], timeout=1)
            if not future.done():
                raise BrokenProcessPool
            return future.result()
        except ProcessExpired as error:
            if error.exitcode == OUT_OF_CPU_TIME:
                raise TimeoutError from error
            if abs(error.exitcode) == signal.SIGTERM:
                raise BrokenProcessPool from error
            raise
        finally:
            future.cancel()

    def stop(self) -> None:
        """End the process, without waiting for that."""
        self._pool.stop()
        Thread(target=self._pool.join).start()


class Job(Generic[Result]):
    """Work that outlives the request that began it. Once it `is_done`, it has a `result` or an `error`."""

    def __init__(self, pool: "JobPool", job_id: UUID, owner: str, *, is_check: bool) -> None:
        self.id = job_id
        self.owner = owner
        self.client = current_client.get()
        self.is_check = is_check
        self.result: Result | None = None
        self.exception: JobError | None = None
        self.task: asyncio.Task[None] | None = None  # while it runs
        self._pool = pool
        self._worker: WorkerProcess | None = None  # while it computes
        self._percent = 0

    @property
    def is_done(self) -> bool:
        return self.task is None

    @property
    def error(self) -> str:
        """Why it has no result, or ""."""
        return str(self.exception or "")

    @property
    def percent(self) -> int:
        """How far it is, from 0 to 100. The value never decreases."""
        if self._worker is not None:
            self._percent = max(self._percent, min(100, int(100 * self._worker.progress.value)))
        return self._percent

    async def compute(
        self, function: Callable[[*Arguments], Value], *arguments: *Arguments, cached: Sharing | None = None
    ) -> Value:
        """Return `function(*arguments)` from a worker process. If it is `cached`, arguments with the same
        `repr` share one result. Raises JobError."""
        if cached and (value := find_result(function, *arguments)) is not None:
            return value
        slots = self._pool.check_slots if self.is_check else self._pool.other_slots
        async with slots.acquire(self.client):
            if cached and (value := find_result(function, *arguments)) is not None:  # of another job
                return value
            value = await self._call_or_explain(function, arguments)
        if cached:
            keep_result(value, cached, function, *arguments)
        return value

    async def _call_or_explain(self, function: Callable[..., Value], arguments: tuple[Any, ...]) -> Value:
        """Call the function in a worker. Raises JobError with a text for the user."""
        idle_workers = self._pool.idle_workers
        try:
            try:
                return await self._call(
                    idle_workers.pop() if idle_workers else WorkerProcess(), function, arguments
                )
            except (ProcessExpired, BrokenProcessPool) as error:  # perhaps it was killed from outside
                log.warning("a worker process has ended (%r); its job is tried once more", error)
                return await self._call(WorkerProcess(), function, arguments)
        except CommandError as error:
            raise JobFailed(str(error)) from error
        except TimeoutError as error:
            raise JobFailed(_("This needs more computing time than this server allows.")) from error
        except MemoryError as error:
            raise JobFailed(_("This needs more memory than this server allows.")) from error
        except (Exception, SystemExit, KeyboardInterrupt) as error:  # the last two would end the event loop
            log.exception("the job %s failed", function.__qualname__)
            if isinstance(error, BrokenProcessPool | OSError) and not isinstance(error, ProcessExpired):
                raise ServerBusy(_("The server cannot compute this now. Try again in a minute.")) from error
            raise JobFailed(_("A bug stopped the simulation. Nothing was changed.")) from error

    async def _call(
        self, worker: WorkerProcess, function: Callable[..., Value], arguments: tuple[Any, ...]
    ) -> Value:
        """Call the function in this worker. Afterwards it is idle, or stopped if it may be damaged."""
        self._worker = worker
        is_reusable = False
        try:
            value = await worker.call(function, arguments)
            is_reusable = True
            return value
        except CommandError:
            is_reusable = True
            raise
        finally:
            self._worker = None
            if is_reusable and len(self._pool.idle_workers) < 2 * limits.JOB_SLOTS:
                self._pool.idle_workers.append(worker)
            else:
                worker.stop()


class JobPool:
    """All jobs of this server process."""

    def __init__(self) -> None:
        self.running: dict[UUID, Job[Any]] = {}
        self.finished: TTLCache[UUID, Job[Any]] = TTLCache(limits.FINISHED_JOBS_MAX, limits.FINISHED_JOB_TTL)
        self.check_slots = FairQueue(limits.JOB_SLOTS)
        self.other_slots = FairQueue(limits.JOB_SLOTS)
        self._checks = Quota(limits.CHECKS_WAITING_MAX, per_client=limits.CHECKS_PER_CLIENT)
        self._others = Quota(limits.JOBS_WAITING_MAX, per_client=limits.JOBS_PER_CLIENT)
        self.idle_workers: list[WorkerProcess] = []

    async def run(
        self,
        function: Callable[[*Arguments], Result],
        *arguments: *Arguments,
        owner: str,
        cached: Sharing | None = None,
    ) -> Result:
        """Start a job that computes `function(*arguments)`, and return its result. Raises JobError."""
        if cached and (result := find_result(function, *arguments)) is not None:
            return result
        job: Job[Any] = self.start(
            lambda job: job.compute(function, *arguments, cached=cached),
            owner=owner,
            job_id=identify_job(function, *arguments) if cached else None,
        )
        return await self.take_result(job)

    async def take_result(self, job: Job[Result]) -> Result:
        """Wait for the end of a job, forget it, and return its result. Raises its JobError."""
        await self.wait(job, timeout=None)
        self.forget(job)
        if job.exception is not None:
            raise job.exception
        return cast(Result, job.result)

    def start(
        self,
        work: Callable[[Job[Result]], Awaitable[Result]],
        *,
        owner: str,
        is_check: bool = False,
        job_id: UUID | None = None,
    ) -> Job[Result]:
        """Start a job, or return the known one with the ID `job_id`.

        `work` runs in the event loop. It calls `Job.compute`, and can then save what it got. Raises
        ServerBusy if too many jobs wait, or if `owner` has another job of this kind.
        """
        if known_job := self.find(job_id):
            return known_job
        job: Job[Result] = Job(self, job_id or uuid4(), owner, is_check=is_check)
        self._admit(job)
        self.running[job.id] = job
        job.task = spawn(self._run(job, work, translation.get_language()))
        job.task.add_done_callback(lambda _task: self._finish(job))
        return job

    def find(self, job_id: UUID | None) -> Job[Any] | None:
        """Return the job with this ID if it runs or has finished recently."""
        return self.running.get(job_id) or self.finished.get(job_id) if job_id else None

    def forget(self, job: Job[Any]) -> None:
        """Forget a job that has finished, so that its ID can be used again."""
        self.finished.pop(job.id, None)

    async def wait(self, job: Job[Any], timeout: float | None = JOB_REQUEST_TIMEOUT) -> None:
        """Return when the job has finished, or after `timeout` seconds."""
        await release_slot()
        if job.task is not None:
            await asyncio.wait([job.task], timeout=timeout)

    def _admit(self, job: Job[Any]) -> None:
        """Count the job among those that wait. Raises ServerBusy."""
        others = [other for other in self.running.values() if other.is_check == job.is_check]
        if any(other.owner == job.owner for other in others):
            if job.is_check:
                raise ServerBusy(_("Your work is already being checked. Try again in a moment."))
            raise ServerBusy(
                _("One of your tapes is already being replayed. Wait until it has ended, then try again.")
            )
        if not self._get_quota(job).has_room(job.client):
            raise ServerBusy(_("Too many people are waiting for the server. Try again in a minute."))
        self._get_quota(job).take(job.client)

    def _get_quota(self, job: Job[Any]) -> Quota:
        return self._checks if job.is_check else self._others

    @staticmethod
    async def _run(job: Job[Result], work: Callable[[Job[Result]], Awaitable[Result]], language: str) -> None:
        translation.activate(language)
        current_client.set(job.client)
        exception: JobError | None = ServerBusy(_(NOT_WRITTEN))  # after an error that `spawn` logs
        try:
            async with ThreadSensitiveContext():  # its own thread: others wait in theirs for this job
                job.result = await work(job)
            exception = None
        except JobError as error:
            exception = type(error)(str(error))  # without its traceback, which holds the arguments
        finally:
            job.exception = exception

    def _finish(self, job: Job[Any]) -> None:
        job.task = None
        self._get_quota(job).give_back(job.client)
        del self.running[job.id]
        self.finished[job.id] = job


def identify_call(function: Callable[..., object], *arguments: object) -> UUID:
    """Return the key under which the result of this call is cached."""
    return make_key(function.__module__, function.__qualname__, arguments)


def identify_job(function: Callable[..., object], *arguments: object) -> UUID:
    """Return the ID of the job that makes this call for all clients of the current priority."""
    return identify_call(function, current_client.get().priority, *arguments)


def find_result(function: Callable[[*Arguments], Value], *arguments: *Arguments) -> Value | None:
    """Return the cached result of this call, or None."""
    return cache.get(identify_call(function, *arguments))


def keep_result(
    result: object, sharing: Sharing, function: Callable[..., object], *arguments: object
) -> None:
    """Put the result of this call into the cache."""
    size = len(pickle.dumps(result))
    cache.put(identify_call(function, *arguments), result, size, is_personal=sharing == "personal")


jobs = JobPool()
