"""Answers commands that only read, such as `kubectl get`: from programs outside the site, and in lessons.

A copy of the cluster answers, and is then dropped: 40 ms of computing. So reading leaves no trace on the
tape, and a learner who reads keeps the history that the others have. The map shows the request of a program
and its response, because their messages are taken over from the copy. An answer is ahead of the page by the
time that it took, usually some milliseconds.
"""

import time
from collections.abc import Callable, Generator
from typing import Any
from uuid import UUID

from k8sarch.cluster import ApiCall, Change, Cluster, Command, Fact, Kubectl, TerminalPrinted, TerminalWrote
from k8sarch.explain.scenes import api_server
from k8sarch.sandbox.engine.core import collector
from k8sarch.sandbox.engine.core.approaches import identify_history
from k8sarch.sandbox.engine.core.cpu_shares import LONG_SLICE
from k8sarch.sandbox.engine.core.sandbox import Sandbox
from k8sarch.sandbox.engine.core.shown_messages import is_of_person
from k8sarch.sandbox.engine.host.host import Host
from k8sarch.sandbox.limits import CLIENT_READ_TIMEOUT, PAUSED_READ_TIMEOUT, Budget
from k8sarch.sandbox.projection.commands import is_read_only
from k8sarch.sandbox.storage.cache import cache, make_key
from k8sarch.sandbox.timeline.playing import EVENTS_PER_CHECK
from k8sarch.sandbox.timeline.snapshots import restore, take_snapshot


async def read(host: Host, sandbox: Sandbox, call: ApiCall, budget: Budget) -> Fact | None:
    """Return the fact ApiAnswered for this call, or None if no API server answers within CLIENT_READ_TIMEOUT.
    The computing time is taken from `budget`. Raises RequestError."""
    await sandbox.wait_for_arrival()
    await host.wait_for_turn(sandbox)
    sandbox.check_running()
    steps = _read_in_steps(host, sandbox, call, CLIENT_READ_TIMEOUT, budget)
    answer = await host.slicer.run(steps, sandbox.client)
    return None if answer is None else answer.fact


async def read_in_lesson(host: Host, sandbox_id: UUID, command: Command, request_id: str) -> bool:
    """Send the output of a command from a copy, if nothing needs that command on the tape. Returns whether
    output was sent. The copy has PAUSED_READ_TIMEOUT to answer. Raises RequestError."""
    sandbox = host.worker.sandboxes.get(sandbox_id)
    if sandbox is None or not isinstance(command, Kubectl) or not _may_read_in_copy(sandbox):
        return False
    if not host.worker.answer(sandbox, is_read_only, command.line()):
        return False
    async with host.locked_after_arrival(sandbox_id) as sandbox:
        output = await _find_output(host, sandbox, command) if _may_read_in_copy(sandbox) else None
        if output is None:
            return False
        sandbox.add_output(output, request_id, has_failed=output.exit_code != 0)
        await host.publisher.send_result(sandbox)
    return True


async def _find_output(host: Host, sandbox: Sandbox, command: Command) -> TerminalPrinted | None:
    """Return what a copy of the cluster prints, or None if the command does not end in time."""
    key = make_key(identify_history(sandbox.cluster), command.line())
    output: TerminalPrinted | None = cache.get(key)
    if output is not None:
        return output
    steps = _read_in_steps(host, sandbox, command, PAUSED_READ_TIMEOUT, sandbox.reasons)
    answer = await host.slicer.run(steps, sandbox.client)
    if answer is None or not isinstance(answer.fact, TerminalPrinted):
        return None
    cache.put(key, answer.fact, answer.size, is_personal=True)
    return answer.fact


def _may_read_in_copy(sandbox: Sandbox) -> bool:
    """Whether a shared lesson is paused in its present, and neither task nor picture needs the command."""
    task, playback = sandbox.task, sandbox.playback
    if task is None or not sandbox.is_shared or sandbox.stopped or sandbox.tape.spec.hidden:
        return False
    if sandbox.is_past or not playback.is_paused or playback.search is not None:
        return False
    shows_requests = any(scene.focus.startswith(api_server.FOCUS) for scene in sandbox.output.scenes)
    return not shows_requests and not task.judge.awaits_output and sandbox.reasons.has_room(time.monotonic())


def _read_in_steps(
    host: Host, sandbox: Sandbox, command: Command, timeout: int, budget: Budget
) -> Generator[None, None, Change | None]:
    """Let a copy of the cluster answer within `timeout` microseconds, in steps of some milliseconds."""

    def step(function: Callable[..., Any], *arguments: Any) -> Any:
        begun = time.thread_time()
        try:
            with collector.disabled():
                return host.worker.answer(sandbox, function, *arguments, charged_from=LONG_SLICE)
        finally:
            budget.spend(time.thread_time() - begun)

    snapshot = step(take_snapshot, sandbox.cluster)
    yield
    (cluster,) = step(restore, snapshot)
    cluster.world.wire = []
    while step(cluster.run, cluster.now, EVENTS_PER_CHECK):  # `execute` would process them without a pause
        yield
    number = step(cluster.execute, command)
    deadline, has_time = cluster.now + timeout, True
    while True:
        answer = next(
            (change for change in cluster.take_changes() if _answers(change, command, number)), None
        )
        if answer is not None or not has_time:
            if isinstance(command, ApiCall):
                show(sandbox, cluster)
            cluster.dispose()
            return answer
        yield
        has_time = step(cluster.run, deadline, 4 * EVENTS_PER_CHECK) == 4 * EVENTS_PER_CHECK


def _answers(change: Change, command: Command, number: int) -> bool:
    """Whether a change is the answer to the command, whose own change has that number."""
    if isinstance(command, ApiCall):
        return getattr(change.fact, "call", 0) == command.call
    return isinstance(change.fact, TerminalPrinted | TerminalWrote) and number in change.because


def show(sandbox: Sandbox, copy: Cluster) -> None:
    """Copy the client's messages to the sandbox, so that its map shows them, if somebody is watching."""
    if sandbox.viewers:
        world = sandbox.cluster.world
        client_messages = [
            message for message in copy.world.wire or () if is_of_person(message[2], message[3])
        ]
        world.wire = [*(world.wire or ()), *client_messages]  # None before the first frame
