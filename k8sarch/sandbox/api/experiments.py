"""The experiments behind sliders and design challenges."""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any
from uuid import UUID

from asgiref.sync import sync_to_async

from k8sarch.cluster import Tape
from k8sarch.sandbox.api.positions import Position
from k8sarch.sandbox.checks.exercises import Assessment, Criteria
from k8sarch.sandbox.checks.experiments import Experiment, Recording, RunPlan
from k8sarch.sandbox.engine.actions import copies
from k8sarch.sandbox.engine.host.host import host
from k8sarch.sandbox.engine.jobs import runs
from k8sarch.sandbox.engine.jobs.pool import (
    Job,
    ServerBusy,
    Sharing,
    find_result,
    identify_job,
    jobs,
    keep_result,
)
from k8sarch.sandbox.engine.jobs.runs import Run

SLIDER_TIMEOUT = 0.4  # real seconds that a request waits for an experiment before it shows the progress


@dataclass(frozen=True, slots=True)
class ExperimentState:
    """The run of an experiment, or else how far it is, or why it failed."""

    run: Run | None = None
    percent: int = 0
    error: str = ""


async def poll_experiment(tape: Tape, until: int, plan: RunPlan, owner: str) -> ExperimentState:
    """Start an experiment at an instant of a tape unless somebody has, and wait a moment for its end. While
    this person has another replay, or the server is busy, nothing starts: ask again."""
    if run := find_result(runs.record_run, tape, until, plan):
        return ExperimentState(run)
    sharing: Sharing = "personal" if tape.lines else "public"
    try:
        job: Job[Run] = jobs.start(
            lambda job: job.compute(runs.record_run, tape, until, plan, cached=sharing),
            owner=owner,
            job_id=identify_job(runs.record_run, tape, until, plan),
        )
    except ServerBusy:
        return ExperimentState()
    await jobs.wait(job, timeout=SLIDER_TIMEOUT)
    jobs.forget(job)
    return ExperimentState(job.result, job.percent, job.error)


async def start_design_test(
    *,
    sandbox: UUID,
    position: Position,
    tape: Tape,
    owner: str,
    rules: Criteria,
    plan: RunPlan,
    reference: Experiment,
    save: Callable[[Assessment, Recording, Recording], None],
) -> Job[None]:
    """Start to test the design in a sandbox, whose `tape` leads to `position`. Raises ServerBusy.

    `save` runs in a database thread. It gets the result of the `rules`, and the recordings of the design and
    of the `reference`, which are empty if a rule is broken. `poll_experiment` then finds the design's run.
    """
    checkpoint = await copies.pack_nearest_snapshot(
        host, sandbox, position.attempt, position.branch, tape, position.at
    )

    async def test_design(job: Job[None]) -> None:
        assessment, run = await job.compute(runs.assess_design, tape, position.at, checkpoint, rules, plan)
        recordings = Recording(), Recording()
        if run is not None:
            keep_result(run, "personal", runs.record_run, tape, position.at, plan)
            reference_plan = plan._replace(experiment=reference)
            other = await job.compute(runs.record_run, Tape(tape.spec), 0, reference_plan, cached="public")
            recordings = run.recording, other.recording
        await sync_to_async(save)(assessment, *recordings)

    return jobs.start(test_design, owner=owner)


def find_job(job_id: str | None) -> Job[Any] | None:
    """Return the job with this ID if it runs or has just ended."""
    return jobs.find(UUID(job_id)) if job_id else None
