"""Starts the jobs of failure reports, and keeps their results. Use it in the event loop.

Results are only in memory. What is missing there is computed again, and is the same as before.
"""

import pickle
from collections.abc import Awaitable, Callable
from typing import Any, NamedTuple
from uuid import UUID

from asgiref.sync import sync_to_async

from k8sarch.cluster import Tape
from k8sarch.sandbox.engine.jobs.pool import Job, JobFailed, identify_job, jobs
from k8sarch.sandbox.engine.jobs.reports import Baseline, play_row, prepare_baseline, repair_baseline
from k8sarch.sandbox.storage import checkpoints
from k8sarch.sandbox.storage.cache import cache, make_key
from k8sarch.whatif import Difference, Repair, Report, Row, Workload


class Results(NamedTuple):
    """The rows of a report so far, and why others could not be played; both by the keys of their failures."""

    baseline: Baseline
    rows: dict[str, Row]
    errors: dict[str, str]

    @property
    def report(self) -> Report:
        return Report(self.baseline.plan, self.rows)

    @property
    def finished(self) -> int:
        """The number of failures that were tried. They are the first ones of the plan."""
        return len(self.rows) + len(self.errors)

    @property
    def is_complete(self) -> bool:
        return self.finished == len(self.baseline.plan.failures)


class Proof(NamedTuple):
    """What the replays of a repair have shown."""

    verdict: str
    differences: list[Difference]


def keep_in_memory(key: UUID, value: object) -> None:
    cache.put(key, value, len(pickle.dumps(value)), is_personal=True)


class Reporter:
    """Makes the report on a sandbox at the end of `tape`, for the person `owner`."""

    def __init__(self, sandbox_id: UUID, tape: Tape, owner: str) -> None:
        self.sandbox_id, self.tape, self.owner = sandbox_id, tape, owner
        self.key = make_key("report", tape)

    def find_results(self) -> Results | None:
        return cache.get(self.key)

    def find_proof(self, workload: Workload) -> Proof | None:
        return cache.get(make_key(self.key, workload.key))

    def start_rows(self) -> None:
        """Start to play the missing rows, unless that is under way. Raises the JobError of the last try."""
        self._start(self._play_rows, self.key)

    def start_proof(self, results: Results, repair: Repair) -> None:
        """Like `start_rows`, for the proof of a repair. The results must be complete."""
        report, key = results.report, make_key(self.key, repair.workload.key)

        async def prove(job: Job[None]) -> None:
            baseline = await job.compute(repair_baseline, results.baseline, repair)
            repaired = Report(baseline.plan)
            for failure in report.select_replays(repair.workload, baseline.plan):
                repaired.rows[failure.key] = await job.compute(play_row, baseline, failure)
            verdict = report.judge_repair(repair.workload, repaired)
            keep_in_memory(key, Proof(verdict, list(report.compare(repaired))))

        self._start(prove, key)

    async def _play_rows(self, job: Job[None]) -> None:
        results = self.find_results()
        if results is None:
            checkpoint = await sync_to_async(checkpoints.read)(self.sandbox_id)
            results = Results(await job.compute(prepare_baseline, self.tape, checkpoint), {}, {})
            keep_in_memory(self.key, results)
        # One at a time: a client gets one slot, and its other jobs would wait behind all rows.
        for failure in results.baseline.plan.failures[results.finished :]:
            try:
                row = await job.compute(play_row, results.baseline, failure)
                results = results._replace(rows=results.rows | {failure.key: row})
            except JobFailed as error:
                results = results._replace(errors=results.errors | {failure.key: str(error)})
            keep_in_memory(self.key, results)

    def _start(self, work: Callable[[Job[Any]], Awaitable[None]], key: UUID) -> None:
        # It has an owner of its own, so that the person can import or replay something meanwhile.
        job = jobs.start(work, owner=f"{self.owner}/report", job_id=identify_job(play_row, key))
        jobs.forget(job)
        if job.exception is not None:
            raise job.exception
