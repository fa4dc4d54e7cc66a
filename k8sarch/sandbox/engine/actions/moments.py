"""Takes a moment from a sandbox. Its clock does not run meanwhile; those of other sandboxes do."""

import asyncio
import time
from contextlib import suppress
from dataclasses import replace
from typing import Any
from uuid import UUID

import orjson
from asgiref.sync import sync_to_async

from k8sarch.cluster import Tape, release
from k8sarch.explain.scenes import SCENES, Tables
from k8sarch.sandbox.engine.actions import questions
from k8sarch.sandbox.engine.core.cpu_shares import LONG_SLICE
from k8sarch.sandbox.engine.core.sandbox import Sandbox
from k8sarch.sandbox.engine.core.worker import SLICE
from k8sarch.sandbox.engine.delivery.scene_feed import build_scene_tables
from k8sarch.sandbox.engine.host.host import Host
from k8sarch.sandbox.limits import MOMENT_ANSWERS_SECONDS, MOMENT_COMMANDS_MAX
from k8sarch.sandbox.models import Moment
from k8sarch.sandbox.projection.disclosure import Hidden
from k8sarch.sandbox.protocol.messages import BecauseMessage, encode
from k8sarch.sandbox.protocol.requests import RequestError, ShowScene
from k8sarch.sandbox.storage import moments, store
from k8sarch.sandbox.timeline.digests import hash_change

DEFAULT_SCENE = ShowScene("cluster")


class SliceTimer:
    """Pauses for other work whenever a slice of time is used up."""

    def __init__(self, host: Host, sandbox: Sandbox) -> None:
        self._host, self._sandbox = host, sandbox
        self.ends = time.perf_counter() + SLICE

    async def pause_if_over(self) -> None:
        if time.perf_counter() >= self.ends:
            await asyncio.sleep(SLICE)
            await self._host.wait_for_turn(self._sandbox)
            self.ends = time.perf_counter() + SLICE


async def save_moment(
    host: Host,
    sandbox_id: UUID,
    owner: str,
    of: str | None,
    *,
    scene: ShowScene = DEFAULT_SCENE,
    picture: str = "",
) -> Moment:
    """Save the sandbox as a moment, as it is shown now with `of` selected. `picture`: the preview of the
    link, in Base64.

    Raises MomentRefused if a limit is reached, Overloaded, Hidden, and RequestError if the sandbox is gone
    or has stopped.
    """
    await _check_export(sandbox_id)
    await sync_to_async(moments.check_room)(owner)
    async with host.locked_after_arrival(sandbox_id) as sandbox, host.moment_queue.acquire():
        sandbox.disclosure.check_history()
        with sandbox.holding_clock():
            await host.settle(sandbox)
            fields = await _collect_fields(host, sandbox, of)
            scenes = await _collect_scenes(host, sandbox, scene, of or "")
            fields["shown"] |= {"scene": [scene.name, scene.focus], "scenes": scenes, "picture": picture}
    # Packing takes a tenth of a second, so it does not run in the thread that writes all sandboxes.
    content = await sync_to_async(moments.pack_content, thread_sensitive=False)(fields.pop("shown"))
    return await sync_to_async(moments.create)(owner=owner, sandbox_id=sandbox_id, content=content, **fields)


async def _check_export(sandbox_id: UUID) -> None:
    if refusal := await sync_to_async(store.find_export_refusal)(sandbox_id):
        raise Hidden(refusal)


async def export_tape(host: Host, sandbox_id: UUID) -> Tape:
    """Return the tape up to the instant that is shown, with its digest. Raises Hidden, and RequestError if
    the sandbox does not exist any more."""
    await _check_export(sandbox_id)
    async with host.lifecycle.locked(sandbox_id) as sandbox:
        await sandbox.wait_for_arrival()
        sandbox.disclosure.check_history()
        if sandbox.stopped:  # because of a bug, for which this tape is the report
            return replace(_tape_so_far(sandbox), end=sandbox.now)
        await host.wait_for_turn(sandbox)
        await host.settle(sandbox)
        return _finished_tape(sandbox)


def _tape_so_far(sandbox: Sandbox) -> Tape:
    """Return the tape of the current branch, up to the last command that was carried out."""
    tape = sandbox.tape
    return replace(tape, lines=tape.lines[: sandbox.cluster.command_count], release=release())


def _finished_tape(sandbox: Sandbox) -> Tape:
    """Return the tape up to this instant. Everything that is due at it must have happened."""
    cluster = sandbox.cluster
    return replace(_tape_so_far(sandbox), end=cluster.now, digest=cluster.digest)


async def _collect_fields(host: Host, sandbox: Sandbox, of: str | None) -> dict[str, Any]:
    """Collect the arguments of `moments.create`. Only the answer about `of` may need a replay."""
    worker, cluster, timer = host.worker, sandbox.cluster, SliceTimer(host, sandbox)
    tape = _finished_tape(sandbox)
    projection = orjson.loads(encode(worker.build_projection(sandbox)))
    projection |= {
        "paused": True,
        "faults": [],
        "verdict": None,
        "rights": "watch",
        "differs": None,
    }
    fields = {
        "branch": projection.get("branch") or "A",
        "spec": tape.spec.plain(),
        "lines": [list(entry) for entry in tape.lines],
        "at": tape.end,
        "release": tape.release,
        "digest": tape.digest,
        "changes": cluster.world.journal.count,
    }
    selected = await questions.explain(host, sandbox, of) if of else None
    answered, spent = {}, 0.0

    def ask(reference: str) -> BecauseMessage:
        nonlocal spent
        if selected is not None and reference == of:
            return selected
        begun = time.thread_time()
        answer = worker.answer_within_budget(
            sandbox, worker.explain_state, sandbox, reference, charged_from=LONG_SLICE
        )
        spent += time.thread_time() - begun
        return answer

    for reference, answer in moments.answers(ask, projection["tables"], of):
        answered[reference] = questions.add_definition(answer)
        if spent >= MOMENT_ANSWERS_SECONDS:
            break
        await timer.pause_if_over()
    change_hashes = {}
    for change in cluster.world.journal.recent():
        change_hashes[change.number] = hash_change(change)
        await timer.pause_if_over()
    command_numbers = sorted({answer["command"] for answer in answered.values() if answer.get("command")})
    caused = {}
    for number in command_numbers[-MOMENT_COMMANDS_MAX:]:
        caused[f"change/{number}"] = worker.answer_within_budget(
            sandbox, worker.list_consequences, sandbox, f"change/{number}"
        )
        await timer.pause_if_over()
    shown = {"projection": projection, "of": of, "because": answered, "caused": caused}
    return {**fields, "shown": shown, "prints": change_hashes}


async def _collect_scenes(host: Host, sandbox: Sandbox, shown: ShowScene, of: str) -> dict[str, Tables]:
    """Return the rows of each scene. The focus of those that are not shown is the selected thing."""
    scenes, timer = {}, SliceTimer(host, sandbox)
    for name in SCENES:
        request = shown if name == shown.name else ShowScene(name, of, shown.system)
        with suppress(RequestError):  # the scene then draws what the projection has
            scenes[name] = host.worker.answer_within_budget(
                sandbox, build_scene_tables, sandbox, request, charged_from=LONG_SLICE
            )
        await timer.pause_if_over()
    return scenes
