"""Reads and writes the scheduled faults of sandboxes."""

from uuid import UUID

from django.db import transaction
from django.db.models import Q

from k8sarch.database.prepared import Prepared
from k8sarch.sandbox.models import BranchRecord, SandboxRecord, ScheduledFaultRecord, TapeLine
from k8sarch.sandbox.projection.turning_points import Named
from k8sarch.sandbox.storage import store
from k8sarch.sandbox.storage.scheduled_fault import ScheduledFault, instructor_line
from k8sarch.sandbox.timeline.branches import Branch


def schedule(sandbox_ids: list[UUID], fault: ScheduledFault) -> None:
    """Schedule the fault for each of these sandboxes that still exists. Replaces an earlier one."""
    with transaction.atomic():
        ScheduledFaultRecord.objects.filter(sandbox__in=sandbox_ids).delete()
        ScheduledFaultRecord.objects.bulk_create(
            ScheduledFaultRecord(
                sandbox_id=sandbox_id,
                name=fault.name,
                at=fault.at,
                lines=list(fault.lines),
                event=fault.event,
                turning_points=fault.turning_points,
            )
            for sandbox_id in SandboxRecord.objects.filter(id__in=sandbox_ids).values_list("id", flat=True)
        )


FAULT = Prepared(lambda sandbox: ScheduledFaultRecord.objects.filter(sandbox=sandbox))


def load_scheduled_fault(sandbox_id: UUID) -> ScheduledFault | None:
    row = FAULT.first(sandbox=sandbox_id)
    if row is None:
        return None
    stops = tuple(Named(*fields) for fields in row.turning_points)
    return ScheduledFault(row.name, row.at, tuple(row.lines), row.event, stops)


def load_pending(sandbox_ids: list[UUID]) -> dict[UUID, str]:
    """Map each sandbox with a scheduled fault to the name of the fault."""
    return dict(ScheduledFaultRecord.objects.filter(sandbox__in=sandbox_ids).values_list("sandbox", "name"))


def finish(sandbox_id: UUID, branch: Branch, at: int, lines: list[str]) -> None:
    """Put the commands on the tape of `branch` and remove the scheduled fault, in one transaction."""
    with transaction.atomic():
        ScheduledFaultRecord.objects.filter(sandbox=sandbox_id).delete()
        if not lines:
            return
        record = SandboxRecord.objects.get(id=sandbox_id)
        row = store.load_branch(record, branch.letter)
        first = len(branch.tape.lines)
        TapeLine.objects.bulk_create(
            TapeLine(branch=row, index=first + index, at=at, line=line) for index, line in enumerate(lines)
        )
        row.end, row.digest = max(row.end, at), ""
        row.save(update_fields=["end", "digest"])
        record.position, record.branch = at, branch.letter
        record.save(update_fields=["position", "branch", "used_at"])


def cancel(sandbox_id: UUID) -> None:
    ScheduledFaultRecord.objects.filter(sandbox=sandbox_id).delete()


def load_branch_ends(sandbox_ids: list[UUID]) -> dict[UUID, int]:
    """Map each sandbox to the saved end of its current branch, which begins when the learner arrives."""
    rows = SandboxRecord.objects.filter(id__in=sandbox_ids).values_list("id", "position", "spec")
    ends = {name: max(position, 1_000_000 * spec.get("warm_up", 0)) for name, position, spec in rows}
    branches = BranchRecord.objects.filter(sandbox__in=sandbox_ids, dropped=False).select_related("sandbox")
    for branch in branches:
        if (branch.attempt, branch.letter) == (branch.sandbox.attempt, branch.sandbox.branch):
            ends[branch.sandbox_id] = max(ends[branch.sandbox_id], branch.end)
    return ends


def branches_with_command(sandbox_ids: list[UUID], at: int, lines: list[str]) -> dict[UUID, tuple[int, str]]:
    """Find the sandboxes with one of these commands at the instant `at`, and map them to (attempt, letter of
    the branch). A tape names the machine, also if the command was for a zone or for a leader."""
    line_filter = Q(line__in=[instructor_line(line) for line in lines])
    for line in lines:
        before, is_for_others, _which = line.replace(" machine={", " zone=").partition(" zone=")
        if is_for_others:
            line_filter |= Q(line__startswith=instructor_line(f"{before} machine="))
    matches = TapeLine.objects.filter(line_filter, branch__sandbox__in=sandbox_ids, at=at)
    rows = matches.values_list("branch__sandbox", "branch__attempt", "branch__letter")
    return {sandbox_id: (attempt, letter) for sandbox_id, attempt, letter in rows}
