"""Answers the questions of a page: why something is so, what a change has caused, and what a scene
shows. Each sandbox has a budget of computing time for them."""

import time
from collections.abc import Generator, Iterator
from contextlib import contextmanager, nullcontext
from uuid import UUID

from django.utils.translation import gettext as _

from k8sarch.cluster import Change
from k8sarch.explain import components
from k8sarch.sandbox.engine.core.sandbox import Sandbox
from k8sarch.sandbox.engine.delivery.connection import Connection
from k8sarch.sandbox.engine.host.host import Host
from k8sarch.sandbox.policy import get_policy
from k8sarch.sandbox.protocol.messages import BecauseMessage, CausedMessage
from k8sarch.sandbox.protocol.requests import ComponentView, RequestError, ShowScene


async def open_component_view(
    host: Host, sandbox_id: UUID, connection: Connection, request: ComponentView
) -> None:
    """Open a view of messages for a connection that has joined, or close it. Raises
    RequestError."""
    sandbox = await _open_joined_sandbox(host, sandbox_id, connection)
    if request.level == "map":
        host.views.close(sandbox, connection, ComponentView)
        return
    try:
        components.check(sandbox.cluster, request.of, request.between)
    except components.UnknownPlace as error:
        raise RequestError(str(error)) from error
    with _charge_question(sandbox):
        text = host.views.open(sandbox, connection, request)
    if text is not None:
        await connection.send(text)


async def open_scene(host: Host, sandbox_id: UUID, connection: Connection, request: ShowScene) -> None:
    """Send the rows of a scene to a connection from now on. If the budget is spent, the first ones come with
    the next round of views. Raises RequestError."""
    sandbox = await _open_joined_sandbox(host, sandbox_id, connection)
    if not request.name:
        host.views.close(sandbox, connection, ShowScene)
        return
    has_room = sandbox.reasons.has_room(time.monotonic())
    with _charge_question(sandbox) if has_room else nullcontext():
        text = host.views.open(sandbox, connection, request, computes=has_room)
    if text is not None:
        await connection.send(text)


async def _open_joined_sandbox(host: Host, sandbox_id: UUID, connection: Connection) -> Sandbox:
    """Return the sandbox of a connection. Raises RequestError if it has not joined."""
    if connection not in host.connections.get_viewers(sandbox_id):
        raise RequestError(_("Send hello first: it asks for the projection of the cluster."))
    return await host.open(sandbox_id)


async def answer_because(host: Host, sandbox_id: UUID, of: str) -> BecauseMessage:
    """Explain the state of something. Raises RequestError."""
    return add_definition(await explain(host, await host.open(sandbox_id), of))


def add_definition(answer: BecauseMessage) -> BecauseMessage:
    """Add the sentence that says what the subject is. A kind that the glossary lacks is just an object."""
    term, define = answer["subject"]["term"], get_policy().define_term
    if term:
        answer["definition"] = define(term) or (define("object") if term[0].isupper() else "")
    return answer


async def explain(host: Host, sandbox: Sandbox, of: str) -> BecauseMessage:
    """Explain the state of something in an open sandbox. If the journal no longer has the causes, history
    is replayed in slices, so that other work continues. Raises RequestError."""
    cluster, missing_ranges = sandbox.cluster, []

    def none(first: int, last: int) -> list[Change]:
        missing_ranges.append((first, last))
        return []

    with _charge_question(sandbox):
        answer = host.worker.answer_within_budget(sandbox, host.worker.explain_state, sandbox, of, none)
    if not missing_ranges or not host.worker.reserve_replay(sandbox):
        return answer
    older: list[Change] = []

    def replay() -> Generator[None, None, None]:
        for changes in host.worker.replay(sandbox, *missing_ranges[0]):
            older.extend(changes)
            yield

    await host.slicer.run(replay(), sandbox.client)
    await host.wait_for_turn(sandbox)
    # During the replay, the sandbox may have been closed, or moved to another instant or branch.
    is_shown = sandbox.cluster is cluster and host.worker.is_open(sandbox)
    return (
        host.worker.answer_within_budget(sandbox, host.worker.explain_state, sandbox, of, lambda *_: older)
        if is_shown
        else answer
    )


async def answer_caused(host: Host, sandbox_id: UUID, of: str) -> CausedMessage:
    """Return what a change has caused so far. Raises RequestError."""
    sandbox = await host.open(sandbox_id)
    with _charge_question(sandbox):
        return host.worker.answer_within_budget(sandbox, host.worker.list_consequences, sandbox, of)


@contextmanager
def _charge_question(sandbox: Sandbox) -> Iterator[None]:
    """Count the time of a question against the budget of its sandbox. Raises RequestError if nothing is
    left."""
    if not sandbox.reasons.has_room(time.monotonic()):
        raise RequestError(_("Too many questions at once for one cluster. Ask again in a moment."))
    begun = time.perf_counter()
    try:
        yield
    finally:
        sandbox.reasons.spend(time.perf_counter() - begun)
