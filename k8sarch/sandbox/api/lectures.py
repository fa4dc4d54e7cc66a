"""The cluster that an instructor shows to a whole class, and the copies in which learners continue."""

from datetime import datetime
from typing import Any
from uuid import UUID

from asgiref.sync import sync_to_async
from django.db import transaction

from k8sarch.cluster import parse_spec
from k8sarch.sandbox.api.lessons import list_lesson_sandboxes
from k8sarch.sandbox.api.owners import remove
from k8sarch.sandbox.api.positions import Position
from k8sarch.sandbox.engine.actions.copies import pack_nearest_snapshot
from k8sarch.sandbox.engine.host.host import host
from k8sarch.sandbox.models import SandboxRecord, TapeLine
from k8sarch.sandbox.projection.commands import is_read_only
from k8sarch.sandbox.storage import checkpoints, store


def create_for_lecture(owner: str, lesson: str, name: str, spec: dict[str, Any]) -> UUID:
    """Create a sandbox whose rights the policy decides. Raises SpecError."""
    return store.create(
        owner=owner, kind=SandboxRecord.HELP, lesson=lesson, name=name, spec=parse_spec(spec)
    ).id


async def stop_for_copies(sandbox_id: UUID) -> Position | None:
    """Stop the clock, and save a checkpoint from which copies open quickly. Returns the end of the shown
    branch, or None if the sandbox no longer exists."""
    if sandbox := host.worker.sandboxes.get(sandbox_id):
        sandbox.playback.pause(sandbox.now)
        end = Position(sandbox.attempt, sandbox.branch.letter, sandbox.timeline.end)
        await host.saver.save_positions([sandbox])
        packed = await pack_nearest_snapshot(host, sandbox_id, end.attempt, end.branch, sandbox.tape, end.at)
        await sync_to_async(checkpoints.write)(sandbox_id, packed)
        return end
    record = await SandboxRecord.objects.filter(id=sandbox_id).afirst()
    tape = await sync_to_async(store.load_shown_tape)(sandbox_id)
    return Position(record.attempt, record.branch, tape.end) if record and tape else None


def has_unchanged_copy(source: UUID, *, owner: str, lesson: str, made: tuple[datetime, datetime]) -> bool:
    """Whether this person's sandbox for a lesson was made between two times, and has only changes that
    `source` has too."""
    copies = SandboxRecord.objects.filter(
        owner=owner, kind=SandboxRecord.LESSON, lesson=lesson, created_at__range=made
    )
    lines = TapeLine.objects.values_list("at", "line")
    own_lines = lines.filter(branch__sandbox__in=copies).iterator()
    shared_lines = set(lines.filter(branch__sandbox=source))
    return copies.exists() and all((at, line) in shared_lines or is_read_only(line) for at, line in own_lines)


def copy_for_lesson(source: UUID, position: Position, *, owner: str, lesson: str, name: str) -> None:
    """Replace this person's sandbox for a lesson by a copy of `source` at a position. Nothing happens if no
    command has changed it until then, or if `source` no longer exists."""
    tape = store.load_tape(source, position.attempt, position.branch)
    tape = None if tape is None else tape.cut(position.at)
    if tape is None or all(is_read_only(line) for _at, line in tape.lines):
        return
    with transaction.atomic():
        remove(list_lesson_sandboxes([owner], lesson))
        record = store.create_from_tape(
            owner=owner, kind=SandboxRecord.LESSON, lesson=lesson, name=name, tape=tape, position=position.at
        )
    checkpoints.write(record.id, checkpoints.read(source))
