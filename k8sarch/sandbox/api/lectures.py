"""The cluster that an instructor shows to a whole class, and the copies in which learners continue."""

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
from k8sarch.sandbox.models import SandboxRecord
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
