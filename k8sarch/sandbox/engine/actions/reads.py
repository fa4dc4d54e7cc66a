"""Answers programs outside the site that only read, such as `kubectl get`.

A copy of the cluster answers, and is then dropped: 10 ms of computing. So reading leaves no trace on the
tape, and works while the clock is paused or the past is shown. The map shows the request and its response,
because their messages are taken over from the copy. An answer is ahead of the page by the time that it took,
usually some milliseconds.
"""

import time
from collections.abc import Callable, Generator
from typing import Any

from django.utils.translation import gettext as _

from k8sarch.cluster import ApiCall, Cluster, Fact
from k8sarch.sandbox.engine.core import collector
from k8sarch.sandbox.engine.core.sandbox import Sandbox
from k8sarch.sandbox.engine.core.shown_messages import is_of_person
from k8sarch.sandbox.engine.host.host import Host
from k8sarch.sandbox.limits import CLIENT_READ_TIMEOUT, LONG_SLICE, Budget
from k8sarch.sandbox.protocol.requests import RequestError
from k8sarch.sandbox.timeline.playing import EVENTS_PER_CHECK
from k8sarch.sandbox.timeline.snapshot_file import restore, take_snapshot


async def read(host: Host, sandbox: Sandbox, call: ApiCall, budget: Budget) -> Fact | None:
    """Return the fact ApiAnswered for this call, or None if no API server answers within CLIENT_READ_TIMEOUT.
    The computing time is taken from `budget`. Raises RequestError."""
    await sandbox.wait_for_arrival()
    await host.wait_for_turn(sandbox)
    if sandbox.stopped:
        raise RequestError(_(sandbox.stopped))
    return await host.slicer.run(read_in_steps(host, sandbox, call, budget), sandbox.network)


def read_in_steps(
    host: Host, sandbox: Sandbox, call: ApiCall, budget: Budget
) -> Generator[None, None, Fact | None]:
    """Let a copy of the cluster answer, in steps of some milliseconds."""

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
    step(cluster.execute, call)
    deadline, has_time = cluster.now + CLIENT_READ_TIMEOUT, True
    while True:
        facts = (change.fact for change in cluster.take_changes())
        answer = next((fact for fact in facts if getattr(fact, "call", 0) == call.call), None)
        if answer is not None or not has_time:
            show(sandbox, cluster)
            cluster.dispose()
            return answer
        yield
        has_time = step(cluster.run, deadline, 4 * EVENTS_PER_CHECK) == 4 * EVENTS_PER_CHECK


def show(sandbox: Sandbox, copy: Cluster) -> None:
    """Copy the client's messages to the sandbox, so that its map shows them, if somebody is watching."""
    if sandbox.viewers:
        world = sandbox.cluster.world
        client_messages = [
            message for message in copy.world.wire or () if is_of_person(message[2], message[3])
        ]
        world.wire = [*(world.wire or ()), *client_messages]  # None before the first frame
