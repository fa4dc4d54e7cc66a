"""The interface of the sandboxes for other apps."""

import asyncio
from collections.abc import Awaitable, Callable, Coroutine, Iterable, Iterator, Mapping, Sequence
from contextlib import AbstractAsyncContextManager, suppress
from dataclasses import dataclass, replace
from datetime import datetime
from functools import partial
from typing import Any
from uuid import UUID, uuid5

from asgiref.sync import async_to_sync, sync_to_async
from django.db import DatabaseError, transaction
from django.db.models import Exists, OuterRef, Q, QuerySet
from django.http import HttpRequest
from django.utils.translation import gettext as _

from k8sarch.cluster import (
    ApiCall,
    ByInstructor,
    ClusterSpec,
    Command,
    CommandError,
    Fact,
    Solved,
    SpecError,
    Tape,
    command_from,
    parse_spec,
    release,
    seconds,
)
from k8sarch.sandbox import limits
from k8sarch.sandbox.checks import Incident, Located, locate
from k8sarch.sandbox.checks.exercises import Assessment, Criteria
from k8sarch.sandbox.checks.experiments import Experiment, Recording
from k8sarch.sandbox.checks.incidents import baseline_length
from k8sarch.sandbox.engine.actions import clocks, copies, reads, scheduled_faults, undo
from k8sarch.sandbox.engine.actions.copies import CannotSend as CannotSend
from k8sarch.sandbox.engine.actions.copies import Sent as Sent
from k8sarch.sandbox.engine.actions.scheduled_faults import DONE as DONE
from k8sarch.sandbox.engine.actions.scheduled_faults import REFUSED as REFUSED
from k8sarch.sandbox.engine.actions.scheduled_faults import Outcome as Outcome
from k8sarch.sandbox.engine.actions.scheduled_faults import TooLate as TooLate
from k8sarch.sandbox.engine.actions.undo import KEPT as KEPT
from k8sarch.sandbox.engine.actions.undo import UNDONE as UNDONE
from k8sarch.sandbox.engine.core.frames import summary_of, verdict_of
from k8sarch.sandbox.engine.core.sandbox import Sandbox as Sandbox
from k8sarch.sandbox.engine.core.tasks import Asked as Asked
from k8sarch.sandbox.engine.delivery.connection import Connection
from k8sarch.sandbox.engine.host.host import host
from k8sarch.sandbox.engine.jobs import incidents, replays, tours
from k8sarch.sandbox.engine.jobs.incidents import IncidentReport as IncidentReport
from k8sarch.sandbox.engine.jobs.pool import Destination, make_key
from k8sarch.sandbox.engine.jobs.pool import Job as Job
from k8sarch.sandbox.engine.jobs.pool import JobError as JobError
from k8sarch.sandbox.engine.jobs.pool import JobFailed as JobFailed
from k8sarch.sandbox.engine.jobs.pool import ServerBusy as ServerBusy
from k8sarch.sandbox.engine.jobs.pool import jobs as jobs
from k8sarch.sandbox.engine.jobs.trial import Trial as Trial
from k8sarch.sandbox.models import Moment, SandboxRecord, TapeLine
from k8sarch.sandbox.policy import get_policy
from k8sarch.sandbox.policy import register_policy as register_policy
from k8sarch.sandbox.projection.commands import is_impersonal
from k8sarch.sandbox.projection.commands import is_read_only as is_read_only
from k8sarch.sandbox.projection.recovery import affected_nodes
from k8sarch.sandbox.projection.turning_points import Named
from k8sarch.sandbox.requests import Go, RequestError, ToBranch
from k8sarch.sandbox.storage import checkpoints, fault_rows, moments, owners, store
from k8sarch.sandbox.storage.scheduled_fault import ScheduledFault
from k8sarch.sandbox.timeline.checkpoint import Checkpoint, take_checkpoint
from k8sarch.sandbox.web import open_sockets
from k8sarch.sandbox.web.identity import known_owner
from k8sarch.sandbox.web.rights import DRIVE, right_to
from k8sarch.sharding.models import SandboxLock
from k8sarch.sharding.process import reload_elsewhere


def get_or_create_for_lesson(owner: str, lesson: str, name: str, spec: dict[str, Any]) -> SandboxRecord:
    """Return this person's sandbox for a lesson; create it if there is none. Raises SpecError.

    A role or an incident works only in the cluster that was prepared for it. So a sandbox from an earlier
    version of such a lesson becomes an ordinary one, and the lesson gets a new one.
    """
    wanted = parse_spec(spec)
    get_or_create = partial(
        store.get_or_create, owner=owner, kind=SandboxRecord.LESSON, lesson=lesson, name=name, spec=wanted
    )
    record = get_or_create()
    if (wanted.role or wanted.hidden) and parse_spec(record.spec) != wanted:
        owners.change(record, kind=SandboxRecord.OWN, lesson="")
        return get_or_create()
    return record


def warming_up(spec: dict[str, Any]) -> Iterator[None]:
    """Prepare the cluster that every new sandbox of this spec is cloned from, so that nobody has to wait for
    it. That can take some seconds, in steps of some milliseconds."""
    template = host.worker.template(parse_spec(spec))
    while not template.is_ready:
        template.warm_up()
        yield


def clusters_in_lesson(owners: Sequence[str], lesson: str) -> list[UUID]:
    """Return the sandboxes of these people for a lesson."""
    rows = SandboxRecord.objects.filter(owner__in=list(owners), kind=SandboxRecord.LESSON, lesson=lesson)
    return list(rows.values_list("id", flat=True))


def exists_for_lesson(owner: str, lesson: str) -> bool:
    return SandboxRecord.objects.filter(owner=owner, kind=SandboxRecord.LESSON, lesson=lesson).exists()


def attempts_in_lessons(owners: Sequence[str]) -> dict[tuple[str, str], int]:
    """Map (owner, lesson) to the number of times this person started the lesson's cluster: 1 plus the
    restarts."""
    rows = SandboxRecord.objects.filter(owner__in=list(owners), kind=SandboxRecord.LESSON)
    return {
        (owner, lesson): attempt for owner, lesson, attempt in rows.values_list("owner", "lesson", "attempt")
    }


def open_fresh_for_lesson(owner: str, lesson: str, name: str, spec: dict[str, Any]) -> SandboxRecord:
    """Create a sandbox for the lesson's task under another seed, and delete this person's earlier one of that
    kind. Call `close_removed` to disconnect viewers of the earlier one. Raises SpecError."""
    found = SandboxRecord.objects.filter(owner=owner, kind=SandboxRecord.AGAIN, lesson=lesson)
    for earlier in found.values_list("id", flat=True):
        store.delete(earlier)
    return store.get_or_create(
        owner=owner, kind=SandboxRecord.AGAIN, lesson=lesson, name=name, spec=parse_spec(spec)
    )


async def close_removed(sandbox_id: UUID) -> None:
    """Unload a sandbox whose rows are deleted, and tell its viewers."""
    await host.lifecycle.close_deleted(sandbox_id)


def record_of(sandbox_id: UUID) -> SandboxRecord | None:
    return SandboxRecord.objects.filter(id=sandbox_id).first()


@dataclass(frozen=True, slots=True)
class Position:
    """A point in the history of a sandbox: the attempt, the letter of the branch, and the instant
    (microseconds)."""

    attempt: int
    branch: str
    at: int


def position_of(sandbox_id: UUID) -> Position | None:
    """Return the current position of a sandbox, whether or not it is in memory; None if it does not exist."""
    alive = host.worker.sandboxes.get(sandbox_id)
    if alive is not None:
        return Position(alive.attempt, alive.branch.letter, alive.now)
    record = record_of(sandbox_id)
    if record is None:
        return None
    return Position(record.attempt, record.branch, record.position or parse_spec(record.spec).arrival)


def instructor_commands(owners: Sequence[str]) -> dict[str, list[Position]]:
    """Map each sandbox ID, as text, to the positions at which instructors changed something, oldest first.
    Covers the lesson sandboxes of these people: faults for the whole class and branches that were sent."""
    kinds = (SandboxRecord.LESSON, SandboxRecord.AGAIN)
    lines = TapeLine.objects.filter(
        branch__sandbox__owner__in=list(owners),
        branch__sandbox__kind__in=kinds,
        line__startswith=f"{ByInstructor.verb} ",
    ).order_by("at", "index")
    found: dict[str, dict[Position, None]] = {}
    for sandbox_id, attempt, letter, at, line in lines.values_list(
        "branch__sandbox", "branch__attempt", "branch__letter", "at", "line"
    ):
        if not is_read_only(line):
            found.setdefault(str(sandbox_id), {})[Position(attempt, letter, at)] = None
    return {sandbox_id: list(positions) for sandbox_id, positions in found.items()}


async def copy_at(
    *,
    source: UUID,
    position: Position,
    owner: str,
    browser: str,
    name: str,
    on_created: Callable[[UUID], str],
) -> Job[Destination]:
    """Start to copy a sandbox at a position, and wait a moment for the end. For the other arguments, see
    `copies.start_copy`. Raises JobError."""
    try:
        whole_tape = await sync_to_async(store.tape_of)(source, position.attempt, position.branch)
    except SpecError as error:
        raise JobFailed(str(error)) from error
    if whole_tape is None:
        raise JobFailed(_("This moment no longer exists: its sandbox or branch was deleted."))
    tape = replace(whole_tape.cut(position.at), release=release())
    checkpoint = await copies.pack_nearest_snapshot(
        host, source, position.attempt, position.branch, tape, position.at
    )
    job = copies.start_copy(
        host, tape, position.at, checkpoint, owner=owner, browser=browser, name=name, on_created=on_created
    )
    await jobs.wait(job)
    return job


async def copy_tape(
    tape: Tape, *, owner: str, browser: str, name: str, on_created: Callable[[UUID], str]
) -> Job[Destination]:
    """Like `copy_at`, for the end of a tape that was stored elsewhere. The copy hides nothing."""
    job = copies.start_copy(
        host,
        tape,
        tape.end,
        b"",
        owner=owner,
        browser=browser,
        name=name,
        on_created=on_created,
        is_revealed=True,
    )
    await jobs.wait(job)
    return job


async def send_branch(*, copy: UUID, source: UUID, position: Position, name: str) -> Sent:
    """Send the commands that were given in a copy of `source`, made at `position`, back as a new branch of
    `source`. If that is not possible, they become a new sandbox of its owner, called `name`. Raises
    CannotSend, RequestError."""
    if refusal := await sync_to_async(store.export_refusal)(source):
        raise CannotSend(refusal)
    fork = await copies.fork_of(host, copy, position.at)
    sent = await copies.send_branch(
        host, source=source, attempt=position.attempt, branch=position.branch, fork=fork, name=name
    )
    await sync_to_async(reload_elsewhere)([source])
    return sent


async def show_branch(sandbox_id: UUID, branch: str, at: int) -> None:
    """Move a sandbox to the instant `at` of a branch, as if its owner had gone there. Raises RequestError."""
    if refusal := await sync_to_async(store.command_refusal)(sandbox_id):
        raise RequestError(refusal)
    if (await host.open(sandbox_id)).playback.is_held:
        raise RequestError(_("Your instructor controls the clock. Open it when you control the clock again."))
    await host.travel(sandbox_id, ToBranch(branch))
    await host.travel(sandbox_id, Go(at))


def summaries(owners: list[str]) -> dict[str, dict[str, Any]]:
    """Map each owner to a summary of the cluster they used last: {sandbox_id, name, lesson, alive, is_open,
    attempt, branch, control_planes, workers, success, ready, desired, at}. `is_open` says whether a page
    shows it. This reads only the database, which has the position; `with_live_state` adds the rest."""
    found = {}
    for owner, record in store.owners_sandboxes(owners).items():
        found[owner] = {
            "sandbox_id": record.id,
            "name": record.name,
            "lesson": record.lesson,
            "alive": False,
            "is_open": False,
            "attempt": record.attempt,
            "branch": record.branch,
            "control_planes": [],
            "workers": [],
            "success": None,
            "ready": 0,
            "desired": 0,
            "at": record.position,
        }
    return found


async def with_live_state(saved: dict[str, dict[str, Any]]) -> dict[str, dict[str, Any]]:
    """Return a copy of `summaries` with the current state of the clusters that are in memory."""
    found = dict(saved)
    for owner, summary in saved.items():
        if (sandbox := host.worker.sandboxes.get(summary["sandbox_id"])) is not None:
            found[owner] = {**summary, "alive": True, **summary_of(sandbox)}
    return found


@dataclass(frozen=True, slots=True)
class SandboxPosition:
    """The position of a sandbox with its name. `is_of_lesson`: it belongs to the page of lesson `lesson`."""

    sandbox_id: UUID
    name: str
    lesson: str
    is_of_lesson: bool
    attempt: int
    branch: str
    at: int


def locate_sandbox(owner: str, sandbox_id: UUID) -> SandboxPosition | None:
    """Return the position of this person's sandbox; None if the sandbox is not theirs."""
    record = SandboxRecord.objects.filter(id=sandbox_id, owner=owner).first()
    return _located(record) if record else None


def locate_lesson_sandbox(owner: str, lesson: str) -> SandboxPosition | None:
    """Return the position of the person's sandbox for a lesson, or else of the one that they used last."""
    records = SandboxRecord.objects.filter(owner=owner).order_by("-used_at")
    record = records.filter(kind=SandboxRecord.LESSON, lesson=lesson).first() or records.first()
    return _located(record) if record else None


def _located(record: SandboxRecord) -> SandboxPosition:
    position = position_of(record.id)
    assert position is not None, "the record exists"
    is_of_lesson = record.kind == SandboxRecord.LESSON
    lesson = "" if record.kind == SandboxRecord.EXERCISE else record.lesson
    return SandboxPosition(
        record.id, record.name, lesson, is_of_lesson, position.attempt, position.branch, position.at
    )


def hold_clocks(
    owners: list[str],
    lesson: str,
    *,
    paused: bool,
    speed: float | None = None,
    is_live: bool = False,
    read_only: bool = False,
) -> None:
    """Hold the clocks of these people's sandboxes for a lesson, also of those that are not in memory. They
    pause, or run at `speed`, and their owners cannot change that. `is_live`: they also leave the past.
    `read_only`: commands that change a cluster are refused."""
    ids = store.hold_clocks(owners, lesson, paused=paused, speed=speed, read_only=read_only)
    async_to_sync(clocks.hold)(host, ids, paused=paused, speed=speed, is_live=is_live, read_only=read_only)


def release_clocks(owners: list[str], lessons: list[str]) -> None:
    """Give the owners control of the clocks of their sandboxes for these lessons. The clocks run again."""
    ids = store.release_clocks(owners, lessons)
    if ids:
        async_to_sync(clocks.release)(host, ids)


def held_clocks(owners: list[str]) -> list[tuple[str, str]]:
    """Return (owner, lesson) for each sandbox whose clock an instructor holds."""
    return store.held_clocks(owners)


def is_moment(token: str) -> bool:
    """Whether a shared moment with this token in its link exists."""
    return moments.found(token) is not None


def describe_command(line: str) -> str:
    """Describe a command on a tape without its subject, for example "cut the power of worker-2"."""
    try:
        return (
            command_from(line)
            .describe()
            .removeprefix("You ")
            .removeprefix("The instructor ")
            .removesuffix(".")
        )
    except CommandError:
        return line


def has_acted_in_lesson(owner: str, lesson: str) -> bool:
    """Whether this person ever changed anything in their sandbox for the lesson, in any attempt. Commands of
    an instructor do not count."""
    lines = TapeLine.objects.filter(
        branch__sandbox__owner=owner,
        branch__sandbox__kind=SandboxRecord.LESSON,
        branch__sandbox__lesson=lesson,
    ).exclude(line__startswith=f"{ByInstructor.verb} ")
    return any(not is_read_only(line) for line in lines.values_list("line", flat=True).iterator())


# The task of a lesson


def watch_task(
    sandbox_id: UUID,
    connection: Connection,
    asked: Asked,
    listener: Callable[[dict[str, Any]], Awaitable[None]],
) -> dict[str, Any] | None:
    """Judge the task of a lesson in a sandbox that `connection` has joined. Returns the verdict. `listener`
    is called with each later verdict until the connection closes."""
    sandbox = host.worker.sandboxes[sandbox_id]
    if sandbox.task is None:
        host.worker.watch_task(sandbox, asked)
    host.verdicts.listen(sandbox_id, connection, listener)
    with suppress(RequestError):  # the sandbox has stopped, and its projection says so
        return host.worker.change(sandbox, partial(verdict_of, always=True), sandbox)
    return None


def locate_shape(sandbox_id: UUID, fact: str, where: Any, shape: str) -> Located | None:
    """Search the history of a sandbox with a task. See `k8sarch.sandbox.checks.locate`."""
    sandbox = host.worker.sandboxes.get(sandbox_id)
    if sandbox is not None and sandbox.task is not None:
        with suppress(RequestError):
            return host.worker.answer(sandbox, locate, sandbox.task.evidence, fact, where, shape)
    return None


def cards_of_chain(sandbox_id: UUID, seed: str) -> list[dict[str, Any]] | None:
    """Return the causal chain of the task as cards, in an order that depends on the seed, or None. See
    `k8sarch.sandbox.checks.question`."""
    return host.worker.cards(sandbox_id, seed)


async def judge_incident(
    *,
    sandbox: UUID,
    position: Position,
    owner: str,
    network: str,
    incident: Incident,
    answer: Sequence[str],
    files: Mapping[str, str],
    save: Callable[[IncidentReport], None],
) -> Job[None]:
    """Start to judge how an incident was handled up to a position, or return the job that does so.

    `answer` is the lesson's script, and `files` its manifests. `save` runs in a database thread. Raises
    ServerBusy, and RequestError if the cluster no longer exists.
    """
    job_id = uuid5(sandbox, f"{position.attempt}/{position.branch}/{position.at}")
    if known_job := jobs.find(job_id):
        return known_job
    tape = await sync_to_async(load_tape)(sandbox, position)
    spec = tape.spec
    instructor_lines = tuple(
        (at, line) for at, line in tape.lines if line.startswith(f"{ByInstructor.verb} ")
    )
    end = spec.arrival + baseline_length(incident, position.at - spec.arrival)

    async def judge(job: Job[None]) -> None:
        baseline = await job.compute(
            incidents.measure_baseline, Tape(spec, instructor_lines, end=end), cached=True
        )
        timeline = await job.compute(incidents.play_answer, incident, spec, answer, files, cached=True)
        report = await job.compute(incidents.report_incident, incident, tape, position.at, baseline, timeline)
        await sync_to_async(save)(report)

    return jobs.start(judge, owner=owner, network=network, job_id=job_id)


async def record_tour(spec: Mapping[str, Any], setup: Sequence[str], shots: Sequence[tours.Shot]) -> bytes:
    """Return the recording of a tour as JSON. A process makes it once, for all learners. Raises JobError."""
    shots = [(lines, scene, focus) for lines, scene, focus in shots]  # so that the worker imports no lessons
    owner = make_key(tours.record_tour, spec, setup, shots).hex
    return await jobs.run(tours.record_tour, spec, setup, shots, owner=owner, cached=True)


# Exercises


def find_for_exercise(owner: str, key: str) -> UUID | None:
    found = SandboxRecord.objects.filter(owner=owner, kind=SandboxRecord.EXERCISE, lesson=key)
    return found.values_list("id", flat=True).first()


def get_or_create_for_exercise(owner: str, key: str, name: str, spec: dict[str, Any]) -> UUID:
    """Return this person's sandbox for an exercise. Only those that were used last are kept."""
    kind = SandboxRecord.EXERCISE
    record = store.get_or_create(owner=owner, kind=kind, lesson=key, name=name, spec=parse_spec(spec))
    others = SandboxRecord.objects.filter(owner=owner, kind=kind).exclude(id=record.id).order_by("-used_at")
    remove([each.id for each in others[limits.EXERCISES_KEPT - 1 :] if not get_policy().export_refusal(each)])
    return record.id


async def final_tape(sandbox_id: UUID) -> Tape | None:
    """Pause a sandbox that takes no more commands, and return the whole tape of the branch that it shows."""
    async with host.lifecycle.lock(sandbox_id):  # a last command may be on its way to the disk
        sandbox = host.worker.sandboxes.get(sandbox_id)
        if sandbox is None:
            await sync_to_async(reload_elsewhere)([sandbox_id])
        elif not sandbox.stopped:
            sandbox.playback.pause(sandbox.now)
            await host.saver.save_places([sandbox])
        return await sync_to_async(store.shown_tape)(sandbox_id)


async def assess(sandbox_id: UUID, criteria: Criteria, owner: str, network: str) -> Assessment:
    """Judge an exercise in a copy of the sandbox. If it passes, the open task of a lesson is done, and
    nothing is hidden any more. Raises RequestError."""
    sandbox = await host.open(sandbox_id, network=network)
    await sandbox.wait_for_arrival()
    await host.turn(sandbox)
    if sandbox.stopped:
        raise RequestError(_(sandbox.stopped))
    branch = sandbox.branch
    tape, checkpoint = host.worker.answer(sandbox, _capture_shown_instant, sandbox)
    if _is_before_task(tape):
        message = _("You went back to before the task began. Return to the present, or start over.")
        return Assessment(is_passed=False, message=message, results=())
    try:
        packed = await asyncio.to_thread(checkpoint.pack)
        assessment = await jobs.run(
            replays.assess_tape, tape, packed, criteria, owner=owner, network=network, is_check=True
        )
    except JobError as error:
        raise RequestError(str(error)) from error
    if assessment.is_passed and host.worker.has(sandbox) and sandbox.branch is branch:
        await host.act(sandbox_id, Solved())
        sandbox.reveal()
        if not sandbox.playback.is_held:  # the copy was ahead, so the picture has yet to show the success
            sandbox.playback.play(sandbox.now)
    return assessment


async def assess_tape(
    tape: Tape, criteria: Criteria, *, source: UUID, owner: str, network: str = ""
) -> Assessment:
    """Judge the end of a tape. A checkpoint of the sandbox `source` saves time. Raises JobError."""
    if _is_before_task(tape):
        return Assessment(is_passed=False, message=_("You went back to before the task began."), results=())
    checkpoint = await sync_to_async(checkpoints.read)(source)
    return await jobs.run(
        replays.assess_tape, tape, checkpoint, criteria, owner=owner, network=network, is_check=True
    )


def _capture_shown_instant(sandbox: Sandbox) -> tuple[Tape, Checkpoint]:
    sandbox.absorb()
    cluster = sandbox.cluster
    tape = replace(sandbox.tape, lines=sandbox.tape.lines[: cluster.command_count], end=cluster.now)
    return tape, take_checkpoint(cluster, sandbox.projection, tape)


def _is_before_task(tape: Tape) -> bool:
    """Whether the tape ends, or has a command, before the learner's arrival."""
    first_instant = tape.lines[0][0] if tape.lines else tape.end
    return first_instant < tape.spec.arrival


# Faults that happen in many sandboxes at the same instant of cluster time


async def reserve_instant(sandbox_ids: list[UUID], at: int | None = None, *, leaves_out: bool = False) -> int:
    """Reserve an instant (microseconds) for a fault: `at`, or else the next multiple of ten seconds that none
    of these sandboxes has passed. The sandboxes in memory stop there. Always call `release_instant`
    afterwards.

    Raises TooLate if a sandbox has passed `at`; with `leaves_out`, only if all have.
    """
    ends = await sync_to_async(fault_rows.ends_of)(sandbox_ids)
    return scheduled_faults.reserve(host, ends, at, leaves_out=leaves_out)


def spread_in_lesson(owners: Sequence[str], lesson: str) -> tuple[int, int]:
    """Return the earliest and the latest end of history (microseconds) among these people's clusters for a
    lesson. A cluster that does not exist yet counts as being at its beginning."""
    rows = SandboxRecord.objects.filter(owner__in=list(owners), kind=SandboxRecord.LESSON, lesson=lesson)
    ends = scheduled_faults.ends_now(host, dict(rows.values_list("id", "position")))
    ends += [limits.WARM_UP] * (len(ends) < len(owners))
    return min(ends, default=limits.WARM_UP), max(ends, default=limits.WARM_UP)


async def release_instant(sandbox_ids: list[UUID]) -> None:
    """Let sandboxes for which no fault was scheduled pass the reserved instant."""
    scheduled_faults.unreserve(host, sandbox_ids)


async def schedule_fault(
    sandbox_ids: list[UUID],
    *,
    name: str,
    lines: list[str],
    at: int,
    event: int = 1,
    turning_points: tuple[Named, ...] = (),
) -> None:
    """Carry out the commands `lines` in each of the sandboxes at exactly `at`. After that the clock goes to
    turning point number `event`, even if nobody watches. `turning_points`: those of the lesson.

    The fault is saved when this returns. Listeners of `on_fault_outcome` get the result for each sandbox.
    """
    fault = ScheduledFault(name, at, tuple(lines), event, turning_points)
    await scheduled_faults.schedule(host, sandbox_ids, fault)


async def go_to_event(
    sandbox_ids: list[UUID], *, at: int | None, event: int, turning_points: tuple[Named, ...]
) -> None:
    """Let the sandboxes go to turning point number `event` after the fault at the instant `at`. Returns at
    once. A sandbox that is further stays where it is. With `at` None, `event` counts from where each is."""
    host.run_in_background(scheduled_faults.go_to_event(host, sandbox_ids, at, event, turning_points))


async def undo_fault(sandbox_ids: list[UUID], *, name: str, at: int) -> None:
    """Undo the fault `name` that `schedule_fault` carried out at `at`: each sandbox continues from just
    before it, in a new branch. Returns at once. Listeners of `on_fault_outcome` get UNDONE or, with a reason,
    KEPT for each sandbox."""
    undo.begin(host, sandbox_ids, name, at)


async def resume_faults(sandbox_ids: list[UUID]) -> None:
    """Load those of these sandboxes that still have a scheduled fault."""
    await scheduled_faults.resume(host, sandbox_ids)


def on_fault_outcome(listener: Callable[[list[Outcome]], None]) -> None:
    """Call `listener` with the outcomes of scheduled faults. It runs in a database thread."""
    if listener not in scheduled_faults.LISTENERS:
        scheduled_faults.LISTENERS.append(listener)


def branches_with_command(sandbox_ids: list[UUID], at: int, lines: list[str]) -> dict[UUID, tuple[int, str]]:
    """Map each sandbox that has one of the commands `lines` on its tape at `at` to (attempt, branch)."""
    return fault_rows.branches_with_command(sandbox_ids, at, lines)


def has_scheduled_fault_on_tape(sandbox_id: UUID) -> bool:
    """Whether an instructor's command is in the history that a sandbox in memory shows."""
    sandbox = host.worker.sandboxes.get(sandbox_id)
    lines = sandbox.tape.lines if sandbox else ()
    return any(line.startswith(f"{ByInstructor.verb} ") for _at, line in lines)


def is_presentable(sandbox_id: UUID) -> bool:
    """Whether a sandbox can be shown to a whole room: it is in memory, shows the present, and contains no
    name or text that its owner has chosen."""
    sandbox = host.worker.sandboxes.get(sandbox_id)
    if sandbox is None or sandbox.is_past or sandbox.stopped:
        return False
    return all(is_impersonal(line) for _at, line in sandbox.tape.lines)


def pending_faults(sandbox_ids: list[UUID]) -> dict[UUID, str]:
    """Map each sandbox with a scheduled fault to the name of the fault."""
    return fault_rows.pending(sandbox_ids)


@dataclass(frozen=True, slots=True)
class Recovered:
    """How a branch recovered from a fault, up to now. Instants are microseconds since the fault.

    `reached`: how far the branch has come. `curve`: the answered requests as [[instant, per cent]]. `marks`:
    when each kind of event first happened on the machines with the fault. `events`: the turning points, as
    [[instant, sentence]]. `is_over`: none follows.
    """

    reached: int
    curve: list[list[int]]
    marks: dict[str, int]
    events: list[list[Any]]
    is_over: bool


async def recovery(sandbox_id: UUID, attempt: int, branch: str, at: int, before: int) -> Recovered | None:
    """Describe how a branch recovered from a fault at the instant `at`. The curve starts `before`
    microseconds earlier. Returns None if the branch is not in memory."""
    sandbox = host.worker.sandboxes.get(sandbox_id)
    found = sandbox.timeline.branches.get(branch) if sandbox and sandbox.attempt == attempt else None
    last = scheduled_faults.end_of_branch(sandbox, found) if sandbox and found else None
    if sandbox is None or found is None or last is None:
        return None
    if not sandbox.stopped:  # between two frames, the projection is behind the clock
        host.worker.run_guarded(sandbox, sandbox.absorb)
    end, projection = last
    affected = affected_nodes(line for instant, line in found.tape.lines if instant == at)
    curve, marks = projection.recovery.since(at, before, affected)
    events = scheduled_faults.events_since(sandbox, found, at, sandbox.turning_points)
    message = [[row["at"] - at, row["message"]] for row in events]
    return Recovered(end - at, curve, marks, message, sandbox.playback.is_over)


# Design challenges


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


def load_tape(sandbox: UUID, position: Position) -> Tape:
    """Return the tape of a sandbox up to a position. Raises RequestError if it was deleted."""
    tape = store.tape_of(sandbox, position.attempt, position.branch)
    if tape is None:
        raise RequestError(_("This cluster no longer exists."))
    return tape.cut(position.at)


# API clients, such as kubectl


def may_drive(request: HttpRequest, sandbox_id: UUID) -> bool:
    """Whether the sender of a request may change the sandbox with other means than its page."""
    right = right_to(sandbox_id, known_owner(request.session), request.user)
    return right == DRIVE and not store.export_refusal(sandbox_id)


def owner_of(sandbox_id: UUID) -> str:
    """Return the owner ID of a sandbox, or "" if it does not exist."""
    return store.owner_of(sandbox_id)


def watched_sandbox(sandbox_id: UUID) -> Sandbox | None:
    """Return the sandbox if a page of this process shows it."""
    sandbox = host.worker.sandboxes.get(sandbox_id)
    return sandbox if sandbox is not None and sandbox.viewers else None


def is_open(sandbox: Sandbox) -> bool:
    """Whether this object is still in use. It is replaced when the sandbox starts over or is loaded again."""
    return host.worker.has(sandbox)


async def wait_for_undo(sandbox_id: UUID) -> None:
    """If a command of the sandbox has failed, wait until it is undone."""
    with suppress(RequestError, DatabaseError):
        await asyncio.shield(host.undo_failed_command(sandbox_id))


async def execute(sandbox_id: UUID, command: Command) -> None:
    """Save a command and carry it out. Raises RequestError."""
    await host.act(sandbox_id, command)


def run_in_background(work: Coroutine[Any, Any, None]) -> asyncio.Task[None]:
    """Run `work` in a task that outlives the request."""
    return host.run_in_background(work)


def execute_in_background(sandbox_id: UUID, command: Command) -> None:
    """Save a command and carry it out in a task that outlives the caller. A refusal is ignored."""

    async def run() -> None:
        with suppress(RequestError):
            await host.act(sandbox_id, command)

    host.run_in_background(run())


async def read(sandbox: Sandbox, call: ApiCall, budget: limits.Budget) -> Fact | None:
    """Let a copy of the cluster respond to a read-only call (engine/actions/reads.py). Raises
    RequestError."""
    return await reads.read(host, sandbox, call, budget)


def computing(sandbox: Sandbox) -> AbstractAsyncContextManager[None]:
    """Wait for the sandbox's turn, and charge the block to it. The block must not wait for anything."""
    return host.worker.cpu.computing(sandbox.account)


async def disconnect_clients(sandbox_ids: Iterable[UUID]) -> None:
    """End the watches and WebSockets that API clients have open in these sandboxes."""
    for sandbox_id in sandbox_ids:
        sandbox = host.worker.sandboxes.get(sandbox_id)
        if sandbox is not None and sandbox.client_api is not None:
            sandbox.client_api.disconnect()


# People


def hand_over(*, source: str, target: str) -> None:
    """Give all sandboxes and moments of the owner `source` to `target`. Programs that use them, such as
    kubectl, are disconnected."""
    given = list(SandboxRecord.objects.filter(owner=source).values_list("id", flat=True))
    _close_removed(owners.hand_over(source, target))
    reload_elsewhere(given)

    if given:
        transaction.on_commit(lambda: async_to_sync(disconnect_clients)(given))


def export_data(owner: str) -> dict[str, Any]:
    """Return all stored data about this owner's sandboxes and moments, as plain data."""
    return owners.export_data(owner)


def counts_of(owner: str) -> dict[str, int]:
    """Count the sandboxes and moments of this owner."""
    return {
        "sandboxes": SandboxRecord.objects.filter(owner=owner).count(),
        "moments": Moment.objects.filter(owner=owner).count(),
    }


def remove(sandbox_ids: list[UUID]) -> None:
    """Remove these sandboxes and tell their viewers."""
    for sandbox_id in sandbox_ids:
        store.delete(sandbox_id)
    _close_removed(sandbox_ids)


def unused_since(before: datetime) -> list[SandboxRecord]:
    """Return the sandboxes that nobody has used since `before`, oldest first."""
    found = SandboxRecord.objects.filter(used_at__lt=before).order_by("used_at")
    return [each for each in found if not get_policy().export_refusal(each)]


def untouched_since(before: datetime) -> QuerySet[SandboxRecord]:
    """Return sandboxes of the home page and of lessons that are not in memory, were not used since `before`
    and have no commands; oldest first. If their owners return, they get new ones."""
    lines = TapeLine.objects.filter(branch__sandbox=OuterRef("pk"))
    kinds = (SandboxRecord.HOME, SandboxRecord.LESSON, SandboxRecord.EXERCISE)
    found = SandboxRecord.objects.filter(
        ~Exists(lines), kind__in=kinds, used_at__lt=before, scheduled_fault=None
    )
    return found.exclude(_in_memory()).order_by("used_at")


def _in_memory() -> Q:
    """Select the sandboxes that are in the memory of this process or of another one."""
    return Q(pk__in=list(host.worker.sandboxes)) | Q(pk__in=SandboxLock.objects.values("sandbox"))


def remove_unloaded(sandbox_ids: list[UUID]) -> None:
    """Remove these sandboxes, none of which is in memory."""
    store.delete_all(sandbox_ids)


def remove_all_unloaded(of_owners: Iterable[str]) -> None:
    """Remove all sandboxes and moments of these owners, none of which is in memory."""
    owners.remove_all(of_owners)


def count_in_memory() -> int:
    """Count the sandboxes in the memory of this process."""
    return len(host.worker.sandboxes)


def owners_in_memory() -> set[str]:
    """Return the owners of the sandboxes that are in memory."""
    return set(SandboxRecord.objects.filter(_in_memory()).values_list("owner", flat=True))


def used_since(owner: str, instant: datetime) -> bool:
    """Whether this owner used any sandbox since `instant`."""
    return SandboxRecord.objects.filter(owner=owner, used_at__gte=instant).exists()


def moments_before(before: datetime) -> list[Moment]:
    """Return the moments made before `before`, oldest first, without their content."""
    return list(Moment.objects.filter(created_at__lt=before).defer("shown", "prints").order_by("created_at"))


def remove_moment(moment: Moment) -> None:
    """Remove a moment. Its link stops working."""
    moments.delete(moment.id, moment.owner)


def remove_all(owner: str) -> None:
    """Remove all sandboxes and moments of this owner, and tell their viewers."""
    _close_removed(owners.remove(owner))


def recheck_watchers(owners_of: Iterable[str]) -> None:
    """Check again who may watch these owners' sandboxes: closes the sockets of all watchers, which then
    reconnect."""
    open_sockets.end([open_sockets.watching_name(owner) for owner in owners_of])


def _close_removed(gone: list[UUID]) -> None:
    """Unload removed sandboxes once the transaction is committed."""

    async def forget() -> None:
        for sandbox_id in gone:
            await host.lifecycle.close_deleted(sandbox_id)

    if gone:
        transaction.on_commit(lambda: async_to_sync(forget)())
