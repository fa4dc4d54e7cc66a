"""Judges an exercise in a copy of a sandbox, in slices and with a limit on computing time."""

import time
from dataclasses import replace

from django.utils.translation import gettext as _

from k8sarch.sandbox.checks.exercises import Assessment, Copy, Criteria, Steps
from k8sarch.sandbox.engine.core.sandbox import Sandbox
from k8sarch.sandbox.engine.host.host import Host
from k8sarch.sandbox.engine.jobs.proofs import Unfinished
from k8sarch.sandbox.engine.jobs.replays import CannotPlay
from k8sarch.sandbox.engine.jobs.tape_assessments import assess_tape
from k8sarch.sandbox.limits import ASSESSMENT_SECONDS_MAX, LONG_SLICE
from k8sarch.sandbox.requests import RequestError
from k8sarch.sandbox.timeline.snapshot_file import self_disposing

waiting: set[str] = set()  # the owners whose work is being checked


async def assess(host: Host, sandbox: Sandbox, criteria: Criteria, owner: str, network: str) -> Assessment:
    """Judge the instant that the sandbox shows. Raises RequestError."""
    if owner in waiting:
        raise RequestError(_("Your work is already being checked. Try again in a moment."))
    waiting.add(owner)
    try:
        await sandbox.wait_for_arrival()
        await host.turn(sandbox)
        if sandbox.stopped:
            raise RequestError(_(sandbox.stopped))
        if criteria.needs_replay(sandbox.cluster):
            tape = replace(
                sandbox.tape, lines=sandbox.tape.lines[: sandbox.cluster.command_count], end=sandbox.now
            )
            return await assess_tape(tape, criteria, source=sandbox.id, owner=owner, network=network)
        return await host.slicer.run(_assessing(host, sandbox, criteria), network)
    except CannotPlay as error:
        raise RequestError(str(error)) from error
    except Unfinished as error:
        raise RequestError(_("The history of this cluster is too long to be checked. Start over.")) from error
    finally:
        waiting.remove(owner)


def _assessing(host: Host, sandbox: Sandbox, criteria: Criteria) -> Steps[Assessment]:
    found: list[Assessment] = []
    if min([sandbox.now, *(at for at, _line in sandbox.tape.lines[:1])]) < sandbox.tape.spec.arrival:
        message = _("You went back to before the task began. Return to the present, or start over.")
        return Assessment(False, message, ())

    def checks() -> Steps[None]:
        sandbox.absorb()
        copy = Copy.of(sandbox.cluster, sandbox.projection, sandbox.cluster.world.journal.recent())
        self_disposing(copy.cluster)
        found.append((yield from copy.assess(criteria)))

    steps, spent = checks(), 0.0
    while not found:
        if spent > ASSESSMENT_SECONDS_MAX:
            raise RequestError(_("This cluster is too busy to be checked. Remove what you do not need."))
        begun = time.thread_time()
        host.worker.answer(sandbox, next, steps, None, charged_from=LONG_SLICE)
        spent += time.thread_time() - begun
        yield
    return found[0]
