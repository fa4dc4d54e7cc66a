"""The sandboxes of lessons: their tasks, incidents and tours."""

from collections.abc import Awaitable, Callable, Iterator, Mapping, Sequence
from contextlib import suppress
from functools import partial
from typing import Any
from uuid import UUID, uuid5

from asgiref.sync import sync_to_async
from django.db import transaction

from k8sarch.cluster import ByInstructor, Tape, parse_spec
from k8sarch.sandbox.api.positions import Position, load_tape
from k8sarch.sandbox.checks import Incident, Located, locate
from k8sarch.sandbox.checks.incidents import baseline_length
from k8sarch.sandbox.engine.core.frames import judge_task
from k8sarch.sandbox.engine.core.tasks import TaskSpec
from k8sarch.sandbox.engine.delivery.connection import Connection
from k8sarch.sandbox.engine.host.host import host
from k8sarch.sandbox.engine.jobs import incidents, tours
from k8sarch.sandbox.engine.jobs.incidents import IncidentReport
from k8sarch.sandbox.engine.jobs.pool import Job, identify_job, jobs
from k8sarch.sandbox.models import SandboxRecord, TapeLine
from k8sarch.sandbox.projection.commands import is_read_only
from k8sarch.sandbox.protocol.messages import Verdict
from k8sarch.sandbox.protocol.requests import RequestError
from k8sarch.sandbox.storage import owners, store


def get_or_create_for_lesson(owner: str, lesson: str, name: str, spec: dict[str, Any]) -> SandboxRecord:
    """Return this person's sandbox for a lesson; create it if there is none. Raises SpecError.

    A role or an incident works only in the cluster that was prepared for it. So a sandbox from an earlier
    version of such a lesson becomes an ordinary one, and the lesson gets a new one.
    """
    cluster_spec = parse_spec(spec)
    get_or_create = partial(
        store.get_or_create,
        owner=owner,
        kind=SandboxRecord.LESSON,
        lesson=lesson,
        name=name,
        spec=cluster_spec,
    )
    record = get_or_create()
    if (cluster_spec.role or cluster_spec.hidden) and parse_spec(record.spec) != cluster_spec:
        owners.change(record, kind=SandboxRecord.OWN, lesson="")
        return get_or_create()
    return record


def warm_up(spec: dict[str, Any]) -> Iterator[None]:
    """Prepare the cluster that every new sandbox of this spec is cloned from, so that nobody has to wait for
    it. That can take some seconds, in steps of some milliseconds."""
    template = host.worker.get_template(parse_spec(spec))
    while not template.is_ready:
        template.warm_up()
        yield


def list_lesson_sandboxes(owners: Sequence[str], lesson: str) -> list[UUID]:
    """Return the sandboxes of these people for a lesson."""
    rows = SandboxRecord.objects.filter(owner__in=list(owners), kind=SandboxRecord.LESSON, lesson=lesson)
    return list(rows.values_list("id", flat=True))


def find_watched_for_lesson(owners: Sequence[str], lesson: str) -> dict[str, UUID]:
    """Map those of these people whose sandbox for a lesson a page of this process shows to that sandbox."""
    rows = SandboxRecord.objects.filter(owner__in=list(owners), kind=SandboxRecord.LESSON, lesson=lesson)
    return {owner: id_ for owner, id_ in rows.values_list("owner", "id") if host.connections.get_viewers(id_)}


def exists_for_lesson(owner: str, lesson: str) -> bool:
    return SandboxRecord.objects.filter(owner=owner, kind=SandboxRecord.LESSON, lesson=lesson).exists()


def count_lesson_attempts(owners: Sequence[str]) -> dict[tuple[str, str], int]:
    """Map (owner, lesson) to the number of times this person started the lesson's cluster: 1 plus the
    restarts."""
    rows = SandboxRecord.objects.filter(owner__in=list(owners), kind=SandboxRecord.LESSON)
    return {
        (owner, lesson): attempt for owner, lesson, attempt in rows.values_list("owner", "lesson", "attempt")
    }


def has_acted_in_lesson(owner: str, lesson: str) -> bool:
    """Whether this person ever changed anything in their sandbox for the lesson, in any attempt. Commands of
    an instructor do not count."""
    lines = TapeLine.objects.filter(
        branch__sandbox__owner=owner,
        branch__sandbox__kind=SandboxRecord.LESSON,
        branch__sandbox__lesson=lesson,
    ).exclude(line__startswith=f"{ByInstructor.verb} ")
    return any(not is_read_only(line) for line in lines.values_list("line", flat=True).iterator())


def watch_task(
    sandbox_id: UUID,
    connection: Connection,
    asked: TaskSpec,
    listener: Callable[[Verdict], Awaitable[None]],
) -> Verdict | None:
    """Judge the task of a lesson in a sandbox that `connection` has joined. Returns the verdict. `listener`
    is called with each later verdict until the connection closes."""
    sandbox = host.worker.sandboxes[sandbox_id]
    new_task = host.worker.watch_task(sandbox, asked) if sandbox.task is None else None
    host.verdicts.listen(sandbox_id, connection, listener)
    with suppress(RequestError):  # the sandbox has stopped, and its projection says so
        verdict = host.worker.change(sandbox, judge_task, sandbox)
        if new_task is not None:  # no other page has an older verdict
            new_task.announced = verdict
        return verdict
    return None


def locate_shape(sandbox_id: UUID, fact: str, where: Any, shape: str) -> Located | None:
    """Search the history of a sandbox with a task. See `k8sarch.sandbox.checks.locate`."""
    sandbox = host.worker.sandboxes.get(sandbox_id)
    if sandbox is not None and sandbox.task is not None:
        with suppress(RequestError):
            return host.worker.answer(sandbox, locate, sandbox.task.evidence, fact, where, shape)
    return None


def make_chain_cards(sandbox_id: UUID, seed: str) -> list[dict[str, Any]] | None:
    """Return the causal chain of the task as cards, in an order that depends on the seed, or None. See
    `k8sarch.sandbox.checks.question`."""
    return host.worker.build_chain_cards(sandbox_id, seed)


async def judge_incident(
    *,
    sandbox: UUID,
    position: Position,
    owner: str,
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
            incidents.measure_baseline, Tape(spec, instructor_lines, end=end), cached="public"
        )
        timeline = await job.compute(incidents.play_answer, incident, spec, answer, files, cached="public")
        report = await job.compute(incidents.report_incident, incident, tape, position.at, baseline, timeline)
        await sync_to_async(save)(report)

    return jobs.start(judge, owner=owner, job_id=job_id)


async def record_tour(spec: Mapping[str, Any], setup: Sequence[str], shots: Sequence[tours.Shot]) -> bytes:
    """Return the recording of a tour as JSON. It is made once, for all learners. Raises JobError."""
    shots = [(lines, scene, focus) for lines, scene, focus in shots]  # so that the worker imports no lessons
    owner = identify_job(tours.record_tour, spec, setup, shots).hex
    return await jobs.run(tours.record_tour, spec, setup, shots, owner=owner, cached="public")


async def open_tour_cluster(
    *, owner: str, lesson: str, name: str, spec: Mapping[str, Any], lines: Sequence[str]
) -> UUID:
    """Replace this person's sandbox for a lesson by one that stands at the end of a tour's script. Raises
    JobError."""
    tape = await jobs.run(tours.build_tape, spec, lines, owner=owner, cached="public")

    @transaction.atomic
    def replace_sandbox() -> tuple[list[UUID], UUID]:
        earlier_ids = list_lesson_sandboxes([owner], lesson)
        for earlier_id in earlier_ids:
            store.delete(earlier_id)
        record = store.create_from_tape(
            owner=owner, kind=SandboxRecord.LESSON, lesson=lesson, name=name, tape=tape, position=tape.end
        )
        return earlier_ids, record.id

    deleted_ids, sandbox_id = await sync_to_async(replace_sandbox)()
    for deleted_id in deleted_ids:
        await host.lifecycle.close_deleted(deleted_id)
    return sandbox_id
