"""Gives a learner's sandbox the fault that an instructor has chosen for the whole class."""

from dataclasses import dataclass
from uuid import UUID

from django.utils.translation import gettext as _

from k8sarch.cluster import ByInstructor, CommandError, parse_command
from k8sarch.explain import ClusterView
from k8sarch.sandbox.engine.core.sandbox import Sandbox
from k8sarch.sandbox.engine.host.host import Host
from k8sarch.sandbox.engine.host.lifecycle import shielded
from k8sarch.sandbox.engine.host.travel_requests import go_live
from k8sarch.sandbox.protocol.requests import APPROACH_SECONDS, RequestError


@dataclass(frozen=True, slots=True)
class AppliedFault:
    """Where a fault happened: the branch, and the instant in microseconds.

    `message` says which of its commands were left out.
    """

    branch: str
    at: int
    message: str


@shielded
async def apply(host: Host, sandbox_id: UUID, lines: list[str]) -> AppliedFault:
    """Carry out the commands at the end of the shown branch. The clock then runs to the next turning point.
    Raises RequestError if none of them is possible."""
    async with host.locked_after_arrival(sandbox_id) as sandbox:
        if sandbox.is_past:
            host.worker.change(sandbox, go_live, host.worker, sandbox)
            await sandbox.wait_for_arrival()
        await host.wait_for_turn(sandbox)
        lines, message = _select_valid_commands(sandbox, lines)
        if not lines:
            raise RequestError(message)
        sandbox.playback.pause(sandbox.now)  # the machines of a zone fail together
        for line in lines:
            approach = APPROACH_SECONDS[0] if line == lines[-1] else None
            await host.save_and_execute(sandbox, ByInstructor(parse_command(line)), approach=approach)
        first_at, _line = sandbox.tape.lines[-len(lines)]
        return AppliedFault(sandbox.branch.letter, first_at, message)


def is_on_tape(sandbox: Sandbox, at: int) -> bool:
    """Whether an instructor gave a command at that instant of the current branch."""
    lines = sandbox.timeline.destination.tape.lines
    return any(instant == at and line.startswith(f"{ByInstructor.verb} ") for instant, line in lines)


def _select_valid_commands(sandbox: Sandbox, lines: list[str]) -> tuple[list[str], str]:
    """Return the commands that can be carried out in this sandbox, and why the others cannot."""
    if sandbox.stopped:
        return [], _(sandbox.stopped)
    valid_lines, refusals = [], []
    for line in lines:
        try:
            expanded_lines = _expand_to_machines(sandbox, line)
        except LookupError:
            refusals.append(_("This cluster had no leader at that instant, so the fault had no target."))
            continue
        for expanded in expanded_lines:
            try:
                parse_command(expanded).check(sandbox.cluster)
            except CommandError as error:
                refusals.append(str(error))
            else:
                valid_lines.append(expanded)
    return valid_lines, " ".join(refusals)


def _expand_to_machines(sandbox: Sandbox, line: str) -> list[str]:
    """Return a command for a zone, or for the machine of a leader, as commands for machines of this sandbox.
    Any other command is returned unchanged. Raises LookupError if there is no leader."""
    words = line.split()
    target = words[2] if len(words) > 2 and words[0] == "fault" else ""
    if target.startswith("zone="):
        zone = target.removeprefix("zone=")
        machines = sandbox.projection.tables["machines"]
        names = [name for name, row in machines.items() if row["role"] != "outside" and row["zone"] == zone]
    elif target.startswith("machine={"):
        names = [ClusterView(sandbox.cluster).word(target.removeprefix("machine=").strip("{}"))]
    else:
        return [line]
    return [" ".join([*words[:2], f"machine={name}", *words[3:]]) for name in names]
