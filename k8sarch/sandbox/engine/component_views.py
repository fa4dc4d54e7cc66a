"""Computes the views that zoom in from the map: the inside of a component, its messages, and their bytes.

A connection has one such view at a time, computed a few times a second. It shows the cluster at the instant
that the sandbox shows, live or past, and changes nothing. Connections with the same view share one
computation and one text.
"""

import time
from collections.abc import Callable
from typing import Any
from uuid import UUID

from k8sarch.explain import UNTIL, components
from k8sarch.sandbox.engine.connection import Connection
from k8sarch.sandbox.engine.sandbox import Sandbox
from k8sarch.sandbox.engine.worker import Worker
from k8sarch.sandbox.limits import LONG_SLICE, RING_SPEED_MAX, VIEW_PERIOD, VIEWS_BUDGET
from k8sarch.sandbox.requests import ComponentView, RequestError, encoded
from k8sarch.sandbox.timeline.messages import Ring

View = dict[str, Any]
TOO_FAST = "The cluster is running too fast to show individual messages. Slow down or pause to see them."
# texts in which pods appear with their nicknames
SPOKEN = ("what", "message", "so", "believed", "title", "words")


class Shown:
    """The last text that was sent for a view, what it was computed from, and when (real clock)."""

    __slots__ = ("stamp", "view", "text", "evaluated_at")

    def __init__(self) -> None:
        self.stamp: tuple[object, ...] = ()
        self.view: View | None = None
        self.text = ""
        self.evaluated_at = 0.0


class ComponentViews:
    """The open views of all sandboxes. `requests` maps sandbox -> connection -> its view."""

    def __init__(self, worker: Worker) -> None:
        self._worker = worker
        self.requests: dict[UUID, dict[Connection, ComponentView]] = {}
        self.shown: dict[tuple[UUID, ComponentView], Shown] = {}
        self.spent = 0.0  # real seconds that the last round took; the next tick has that much less

    def open(self, sandbox: Sandbox, connection: Connection, request: ComponentView) -> str:
        """Open `request` for a connection, in place of its earlier view, and return the first text. Raises
        RequestError."""
        try:
            components.check(sandbox.cluster, request.level, request.of, request.between)
        except components.UnknownPlace as error:
            raise RequestError(str(error)) from error
        self.forget(sandbox.id, connection)
        self.requests.setdefault(sandbox.id, {})[connection] = request
        self._drop_messages(sandbox)
        shown = self.shown.setdefault((sandbox.id, request), Shown())
        self.renew(sandbox, request, shown)
        return shown.text

    def close(self, sandbox: Sandbox, connection: Connection) -> None:
        """Close the view of a connection that shows the map again or is gone."""
        self.forget(sandbox.id, connection)
        self._drop_messages(sandbox)

    def _drop_messages(self, sandbox: Sandbox) -> None:
        """Stop recording messages if no view shows them."""
        if not any(map(_needs_messages, self.requests.get(sandbox.id, {}).values())):
            sandbox.output.messages = None

    def forget(self, sandbox_id: UUID, connection: Connection) -> None:
        requests = self.requests.get(sandbox_id, {})
        request = requests.pop(connection, None)
        if request is not None and request not in requests.values():
            self.shown.pop((sandbox_id, request), None)
        if not requests:
            self.requests.pop(sandbox_id, None)

    def due(self) -> list[tuple[UUID, str, list[Connection]]]:
        """Return the new texts, each with its sandbox and connections. A round has a time budget; the next
        one starts with the views that did not fit."""
        began = time.perf_counter()
        opened = filter(None, map(self._worker.sandboxes.get, self.requests))
        sandboxes = {each.id: each for each in opened if not self._worker.rests(each)}
        for each in sorted(sandboxes.values(), key=lambda each: bool(each.network)):
            messages = each.output.messages
            if (
                messages is not None
                and messages.is_filling
                and time.perf_counter() - began < VIEWS_BUDGET / 2
            ):
                self._fill(each, messages, began + VIEWS_BUDGET / 2)
        waiting = [each for each in self.shown.items() if began - each[1].evaluated_at >= VIEW_PERIOD]
        waiting.sort(key=lambda each: each[1].evaluated_at)
        news = []
        for (sandbox_id, request), shown in waiting:
            sandbox = sandboxes.get(sandbox_id)
            if sandbox is not None and self.renew(sandbox, request, shown):
                connections = [each for each, open_ in self.requests[sandbox_id].items() if open_ == request]
                news.append((sandbox_id, shown.text, connections))
            if time.perf_counter() - began >= VIEWS_BUDGET:
                break
        self.spent = time.perf_counter() - began
        return news

    def _fill(self, sandbox: Sandbox, messages: Ring, ends: float) -> None:
        """Replay the messages from before the recording began. If that fails, only the recorded ones are
        shown."""
        try:
            self._worker.answer(sandbox, messages.fill, ends, charged_from=LONG_SLICE)
        except RequestError:
            messages.snapshot = messages.past = None

    def renew(self, sandbox: Sandbox, request: ComponentView, shown: Shown) -> bool:
        """Compute the view again unless nothing can have changed. Returns whether it is different."""
        self._keep_messages(sandbox, request)
        cluster, messages = sandbox.cluster, sandbox.output.messages
        stamp = (id(cluster), cluster.now, cluster.given, messages and messages.since, sandbox.hides)
        shown.evaluated_at = time.perf_counter()
        if stamp == shown.stamp:
            return False
        shown.stamp = stamp
        try:
            view = self._worker.explain(sandbox, view_of, sandbox, request)
        except RequestError as error:
            view = absent(request.of, str(error))
        if view == shown.view:
            return False
        shown.view = view
        message = {
            "kind": "component_view",
            "level": request.level,
            "of": request.of,
            "at": cluster.now,
            "view": view,
        }
        shown.text = encoded(message)
        return True

    @staticmethod
    def _keep_messages(sandbox: Sandbox, request: ComponentView) -> None:
        """Record the cluster's messages if the view shows some and the clock is slow enough."""
        if not _needs_messages(request):
            return
        playback, output = sandbox.playback, sandbox.output
        if playback.speed > RING_SPEED_MAX and not (playback.stands and playback.search is None):
            output.messages = None
        elif output.messages is None or output.messages.cluster is not sandbox.cluster:
            output.messages = Ring(sandbox.cluster, sandbox.branch)
            sandbox.cluster.world.wire, sandbox.cluster.world.records_heartbeats = [], True


def _needs_messages(request: ComponentView) -> bool:
    """Whether the view shows messages."""
    return request.level != "inside" or components.has_sequence(request.of)


def view_of(sandbox: Sandbox, request: ComponentView) -> View:
    if sandbox.hides:
        return absent(request.of, UNTIL)
    cluster, ring = sandbox.cluster, sandbox.output.messages
    messages = [] if ring is None else ring.messages()
    try:
        if request.level == "inside":
            view = components.view(cluster, request.of, request.last)
            if ring is not None:
                view["sequence"] = components.messages_around(cluster, request.of, messages)
        elif ring is None:
            view = absent(request.of, TOO_FAST)
        elif request.level == "messages":
            view = components.between(cluster, request.of, request.between, request.kinds, messages)
        else:
            view = components.bytes_of(cluster, request.of, messages)
    except components.UnknownPlace as error:  # the machine does not exist in this branch, or not yet
        view = absent(request.of, str(error))
    return _with_nicknames(view, sandbox.projection.called)


def absent(of: str, why: str) -> View:
    """An empty view with the reason why there is nothing to show."""
    return {"title": of.partition("/")[2], "facts": [], "believes": [], "absent": why}


def _with_nicknames(value: Any, called: Callable[[str], str], key: str = "") -> Any:
    """Return the view with pods replaced by their nicknames in all texts that people read."""
    if isinstance(value, dict):
        return {name: _with_nicknames(each, called, name) for name, each in value.items()}
    if isinstance(value, list | tuple):
        return [_with_nicknames(each, called, key) for each in value]
    return called(value) if key in SPOKEN and isinstance(value, str) and "/" in value else value
