"""The sandboxes of exercises, and their checks."""

import asyncio
from dataclasses import replace
from functools import partial
from typing import Any
from uuid import UUID

from asgiref.sync import sync_to_async
from django.utils.translation import gettext as _

from k8sarch.cluster import (
    Solved,
    Tape,
    parse_spec,
)
from k8sarch.sandbox import limits
from k8sarch.sandbox.api.owners import remove
from k8sarch.sandbox.checks.exercises import Assessment, Criteria
from k8sarch.sandbox.engine.core import template
from k8sarch.sandbox.engine.core.sandbox import Sandbox
from k8sarch.sandbox.engine.host.host import host
from k8sarch.sandbox.engine.jobs import replays
from k8sarch.sandbox.engine.jobs.pool import Job, JobError, JobFailed, jobs
from k8sarch.sandbox.models import SandboxRecord
from k8sarch.sandbox.policy import get_policy
from k8sarch.sandbox.protocol.requests import RequestError
from k8sarch.sandbox.storage import checkpoints, store
from k8sarch.sandbox.storage.cache import cache
from k8sarch.sandbox.timeline.checkpoint import Checkpoint, take_checkpoint
from k8sarch.sharding.process import reload_elsewhere


def find_for_exercise(owner: str, key: str) -> UUID | None:
    records = SandboxRecord.objects.filter(owner=owner, kind=SandboxRecord.EXERCISE, lesson=key)
    return records.values_list("id", flat=True).first()


def get_or_create_for_exercise(owner: str, key: str, name: str, spec: dict[str, Any]) -> UUID:
    """Return this person's sandbox for an exercise. Only those that were used last are kept."""
    kind = SandboxRecord.EXERCISE
    record = store.get_or_create(owner=owner, kind=kind, lesson=key, name=name, spec=parse_spec(spec))
    others = SandboxRecord.objects.filter(owner=owner, kind=kind).exclude(id=record.id).order_by("-used_at")
    remove(
        [other.id for other in others[limits.EXERCISES_KEPT - 1 :] if not get_policy().export_refusal(other)]
    )
    return record.id


async def prepare_cluster(spec: dict[str, Any], *, is_personal: bool) -> None:
    """Put the warmed-up cluster of a spec into the cache, unless it is there. Sandboxes of that spec then
    open ten times faster. Raises JobError."""
    cluster_spec = parse_spec(spec)
    key = template.identify(cluster_spec)
    if cache.get(key) is None:
        prepared = await jobs.run(template.prepare, cluster_spec, owner="prepared clusters")
        cache.put(key, prepared, prepared.estimate_size(), is_personal=is_personal)
    await asyncio.sleep(0)  # reading the cache has blocked


async def collect_tape(sandbox_id: UUID) -> Tape | None:
    """Pause a sandbox that takes no more commands, and return the whole tape of the branch that it shows."""
    async with host.lifecycle.lock(sandbox_id):  # a last command may be on its way to the disk
        sandbox = host.worker.sandboxes.get(sandbox_id)
        if sandbox is None:
            await sync_to_async(reload_elsewhere)([sandbox_id])
        elif not sandbox.stopped:
            sandbox.playback.pause(sandbox.now)
            await host.saver.save_positions([sandbox])
        return await sync_to_async(store.load_shown_tape)(sandbox_id)


async def assess(sandbox_id: UUID, criteria: Criteria, owner: str) -> Assessment:
    """Judge an exercise in a copy of the sandbox. If it passes, the open task of a lesson is done, and
    nothing is hidden any more. Raises RequestError."""
    sandbox = await host.open(sandbox_id)
    await sandbox.wait_for_arrival()
    branch = sandbox.branch
    try:
        job = jobs.start(partial(_assess_shown_instant, sandbox, criteria), owner=owner, is_check=True)
        assessment = await jobs.take_result(job)
    except JobError as error:
        raise RequestError(str(error)) from error
    if assessment.is_passed and host.worker.is_open(sandbox) and sandbox.branch is branch:
        await host.execute(sandbox_id, Solved())
        sandbox.reveal()
        sandbox.playback.play(sandbox.now)  # the copy was ahead, so the picture has yet to show the success
    return assessment


async def assess_tape(tape: Tape, criteria: Criteria, *, source: UUID, owner: str) -> Assessment:
    """Judge the end of a tape. A checkpoint of the sandbox `source` saves time. Raises JobError."""
    if _is_before_task(tape):
        return Assessment(is_passed=False, message=_("You went back to before the task began."), results=())
    checkpoint = await sync_to_async(checkpoints.read)(source)
    return await jobs.run(replays.assess_tape, tape, checkpoint, criteria, owner=owner)


async def _assess_shown_instant(sandbox: Sandbox, criteria: Criteria, job: Job[Assessment]) -> Assessment:
    await host.wait_for_turn(sandbox)
    if sandbox.stopped:
        raise JobFailed(_(sandbox.stopped))
    try:
        tape, checkpoint = host.worker.answer(sandbox, _capture_shown_instant, sandbox)
    except RequestError as error:
        raise JobFailed(str(error)) from error
    if _is_before_task(tape):
        message = _("You went back to before the task began. Return to the present, or start over.")
        return Assessment(is_passed=False, message=message, results=())
    return await job.compute(replays.assess_tape, tape, await asyncio.to_thread(checkpoint.pack), criteria)


def _capture_shown_instant(sandbox: Sandbox) -> tuple[Tape, Checkpoint]:
    sandbox.absorb()
    cluster = sandbox.cluster
    tape = replace(sandbox.tape, lines=sandbox.tape.lines[: cluster.command_count], end=cluster.now)
    return tape, take_checkpoint(cluster, sandbox.projection, tape)


def _is_before_task(tape: Tape) -> bool:
    """Whether the tape ends, or has a command, before the learner's arrival."""
    first_instant = tape.lines[0][0] if tape.lines else tape.end
    return first_instant < tape.spec.arrival
