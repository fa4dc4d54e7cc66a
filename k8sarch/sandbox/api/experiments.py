"""The experiments behind sliders and design challenges."""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any
from uuid import UUID

from asgiref.sync import sync_to_async

from k8sarch.cluster import ClusterSpec, Tape, seconds
from k8sarch.sandbox import limits
from k8sarch.sandbox.api.positions import Position, load_tape
from k8sarch.sandbox.checks.exercises import Assessment, Criteria
from k8sarch.sandbox.checks.experiments import Experiment, Recording
from k8sarch.sandbox.engine.actions import copies
from k8sarch.sandbox.engine.host.host import host
from k8sarch.sandbox.engine.jobs import replays
from k8sarch.sandbox.engine.jobs.pool import Job, ServerBusy, jobs, make_key
from k8sarch.sandbox.requests import RequestError
from k8sarch.sandbox.storage import store


@dataclass(frozen=True, slots=True)
class ExperimentState:
    """The recording of an experiment, or else how far it is, or why it failed."""

    recording: Recording | None = None
    percent: int = 0
    error: str = ""


def get_cached_recording(spec: ClusterSpec, experiment: Experiment) -> Recording | None:
    """Return the recording of an experiment in a new cluster, if it was played already."""
    return jobs.cache.get(make_key(replays.record_experiment, spec, experiment))


async def poll_experiment(
    spec: ClusterSpec, experiment: Experiment, owner: str, network: str
) -> ExperimentState:
    """Start an experiment in a new cluster unless somebody has, and wait a moment for its end. While this
    person has another replay, or the server is busy, nothing starts: ask again."""
    if recording := get_cached_recording(spec, experiment):
        return ExperimentState(recording)
    try:
        job: Job[Recording] = jobs.start(
            lambda job: job.compute(replays.record_experiment, spec, experiment, cached=True),
            owner=owner,
            network=network,
            job_id=make_key(replays.record_experiment, spec, experiment),
        )
    except ServerBusy:
        return ExperimentState()
    await jobs.wait(job, timeout=limits.SLIDER_TIMEOUT)
    jobs.forget(job)
    return ExperimentState(job.result, job.percent, job.error)


async def start_design_test(
    *,
    sandbox: UUID,
    position: Position,
    owner: str,
    network: str,
    rules: Criteria,
    experiment: Experiment,
    reference: Experiment,
    save: Callable[[Assessment, Recording, Recording], None],
) -> Job[None]:
    """Start to test the design in a sandbox as it is at a position. Raises ServerBusy and RequestError.

    `save` runs in a database thread. It gets the result of the `rules`, and the recordings of the design and
    of the `reference`, which are empty if a rule is broken.
    """
    tape = await sync_to_async(load_tape)(sandbox, position)
    checkpoint = await copies.pack_nearest_snapshot(
        host, sandbox, position.attempt, position.branch, tape, position.at
    )

    async def test_design(job: Job[None]) -> None:
        assessment, recording = await job.compute(
            replays.assess_design, tape, position.at, checkpoint, rules, experiment
        )
        reference_recording = Recording()
        if assessment.is_passed:
            reference_recording = await job.compute(
                replays.record_experiment, tape.spec, reference, cached=True
            )
        await sync_to_async(save)(assessment, recording, reference_recording)

    return jobs.start(test_design, owner=owner, network=network)


def find_job(job_id: str | None) -> Job[Any] | None:
    """Return the job with this ID if it runs or has just ended."""
    return jobs.find(UUID(job_id)) if job_id else None


def open_design_test(
    *, sandbox: UUID, position: Position, owner: str, name: str, experiment: Experiment, recording: Recording
) -> UUID:
    """Create a sandbox with the history of a test, at the first measured second. Raises RequestError."""
    design = load_tape(sandbox, position)
    tape = Tape(design.spec, (*design.lines, *recording.lines), design.release)
    end = max(position.at, tape.spec.arrival) + experiment.length
    start = end - seconds(max(map(len, recording.series.values())))
    try:
        return store.create_played(owner=owner, name=name, tape=tape, position=start, end=end).id
    except store.TooMany as error:
        raise RequestError(str(error)) from error
