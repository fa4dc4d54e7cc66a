"""Keeps the open views of all pages up to date: their scenes, and their views of messages.

A connection has at most one view of each kind, computed a few times a second. It shows the cluster at the
instant that the sandbox shows, live or past, and changes nothing. Connections with the same view share one
computation and one text.
"""

import time
from dataclasses import dataclass, field
from uuid import UUID

from k8sarch.sandbox.engine.core.cpu_shares import LONG_SLICE
from k8sarch.sandbox.engine.core.sandbox import Sandbox
from k8sarch.sandbox.engine.core.worker import Worker
from k8sarch.sandbox.engine.delivery.component_views import ComponentFeed
from k8sarch.sandbox.engine.delivery.connection import HIDDEN, Connection
from k8sarch.sandbox.engine.delivery.scene_feed import SceneFeed
from k8sarch.sandbox.protocol.requests import ComponentView, RequestError, ShowScene

VIEW_PERIOD = 0.25  # real seconds between two updates of a scene or a view of messages
VIEWS_BUDGET = 0.008  # real seconds of a tick's computing for all these views together

ViewRequest = ComponentView | ShowScene


@dataclass(slots=True)
class View:
    """An open view and its connections. `stamp` names the state of the cluster that it was computed from."""

    feed: ComponentFeed | SceneFeed
    connections: list[Connection] = field(default_factory=list)
    stamp: tuple[object, ...] = ()
    renewed_at: float = 0.0  # real clock

    def is_due(self, sandbox: Sandbox, now: float) -> bool:
        """Whether to compute it again. After a stop or a jump it does not wait for its period, so that it
        shows the same instant as the projection."""
        playback = sandbox.playback
        return (
            now - self.renewed_at >= VIEW_PERIOD
            or self.stamp[:1] != (_history_of(sandbox),)
            or (playback.is_paused and playback.search is None and self.stamp != _stamp_of(sandbox))
        ) and any(connection.level != HIDDEN for connection in self.connections)


def _history_of(sandbox: Sandbox) -> tuple[int, str]:
    return id(sandbox.timeline.computed), sandbox.timeline.branch.letter


def _stamp_of(sandbox: Sandbox) -> tuple[object, ...]:
    timeline, messages = sandbox.timeline, sandbox.output.messages
    player = timeline.player
    progress = (
        player.sample.at if player else (timeline.now, timeline.computed.command_count, timeline.number)
    )
    return (_history_of(sandbox), progress, messages and messages.since, sandbox.hides)


class Views:
    """The open views of all sandboxes, by sandbox and request."""

    def __init__(self, worker: Worker) -> None:
        self._worker = worker
        self.opened: dict[UUID, dict[ViewRequest, View]] = {}
        self.spent = 0.0  # real seconds that the last round took; the next tick has that much less

    def open(
        self, sandbox: Sandbox, connection: Connection, request: ViewRequest, *, computes: bool = True
    ) -> str | None:
        """Open a view in place of the connection's earlier one of that kind, and return its whole text.
        Without `computes`, a new view waits for the next round, and this returns None."""
        self._leave(sandbox.id, connection, type(request))
        views = self.opened.setdefault(sandbox.id, {})
        if request not in views:
            feed = SceneFeed(request) if isinstance(request, ShowScene) else ComponentFeed(request)
            views[request] = View(feed)
            if computes:
                self._renew(sandbox, views[request])
        views[request].connections.append(connection)
        self._note_scenes(sandbox)
        return views[request].feed.whole()

    def close(self, sandbox: Sandbox, connection: Connection, kind: type | None = None) -> None:
        """Close the connection's view of this kind of request, or all its views."""
        self._leave(sandbox.id, connection, kind)
        self._note_scenes(sandbox)
        requests = self.opened.get(sandbox.id, {})
        if not any(isinstance(request, ComponentView) for request in requests):
            sandbox.output.messages = None

    def _note_scenes(self, sandbox: Sandbox) -> None:
        requests = self.opened.get(sandbox.id, {})
        sandbox.output.scenes = tuple(request for request in requests if isinstance(request, ShowScene))

    def _leave(self, sandbox_id: UUID, connection: Connection, kind: type | None) -> None:
        views = self.opened.get(sandbox_id, {})
        for request, view in list(views.items()):
            if kind in (None, type(request)) and connection in view.connections:
                view.connections.remove(connection)
                if not view.connections:
                    del views[request]
        if not views:
            self.opened.pop(sandbox_id, None)

    def due(self) -> list[tuple[UUID, str, list[Connection]]]:
        """Return the new texts, each with its sandbox and connections. A round has a time budget; the next
        one starts with the views that did not fit."""
        began = time.perf_counter()
        in_memory = filter(None, map(self._worker.sandboxes.get, self.opened))
        sandboxes = [sandbox for sandbox in in_memory if self._may_have_news(sandbox)]
        recording = [
            sandbox
            for sandbox in sandboxes
            if sandbox.output.messages is not None and not self._worker.is_resting(sandbox)
        ]
        for each in sorted(recording, key=lambda sandbox: sandbox.client.priority):
            self._fill(each, began + VIEWS_BUDGET / 2)
        waiting = [
            (sandbox, view)
            for sandbox in sandboxes
            for view in self.opened[sandbox.id].values()
            if view.is_due(sandbox, began) and not self._worker.is_resting(sandbox)
        ]
        news = []
        for sandbox, view in sorted(waiting, key=lambda pair: pair[1].renewed_at):
            if text := self._renew(sandbox, view):
                news.append((sandbox.id, text, list(view.connections)))
            if time.perf_counter() - began >= VIEWS_BUDGET:
                break
        self.spent = time.perf_counter() - began
        return news

    def _may_have_news(self, sandbox: Sandbox) -> bool:
        if not sandbox.is_dormant or sandbox.output.messages is not None:
            return True
        return any(view.renewed_at < sandbox.dormant_since for view in self.opened[sandbox.id].values())

    def _fill(self, sandbox: Sandbox, deadline: float) -> None:
        """Replay the messages from before their recording began, until the deadline `deadline`. If that
        fails, only the recorded ones are shown."""
        messages = sandbox.output.messages
        if messages is None or not messages.is_filling or time.perf_counter() >= deadline:
            return
        try:
            self._worker.answer(sandbox, messages.fill, deadline, charged_from=LONG_SLICE)
        except RequestError:
            messages.snapshot = messages.past = None

    def _renew(self, sandbox: Sandbox, view: View) -> str | None:
        """Compute the view again unless nothing can have changed. Returns the update as text."""
        if isinstance(view.feed, ComponentFeed):
            view.feed.record_messages(sandbox)
        view.renewed_at, stamp = time.perf_counter(), _stamp_of(sandbox)
        if stamp == view.stamp:
            return None
        view.stamp = stamp
        self._note_scenes(sandbox)  # the sandbox is a new object if it has started over
        return view.feed.renew(self._worker, sandbox)
