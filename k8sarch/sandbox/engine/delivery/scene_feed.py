"""The rows of a scene as messages: all of them at first, and then only those that have changed."""

from typing import Any

from k8sarch.explain.scenes import Tables
from k8sarch.sandbox.engine.core.sandbox import Sandbox
from k8sarch.sandbox.engine.core.worker import Worker
from k8sarch.sandbox.projection.samples import scene_tables
from k8sarch.sandbox.protocol.messages import SceneMessage, encode
from k8sarch.sandbox.protocol.requests import RequestError, ShowScene
from k8sarch.sandbox.protocol.rows import RowPatch


def build_scene_tables(sandbox: Sandbox, request: ShowScene) -> Tables:
    """Return the rows of a scene as they are sent to a page."""
    player = sandbox.timeline.player
    if player is not None and player.sample.fits((request,), sandbox.hides):
        return player.sample.scenes[request]
    return scene_tables(sandbox.cluster, sandbox.projection, request, sandbox.hides)


class SceneFeed:
    """The rows that were sent last. `tables` is None if they could not be computed."""

    def __init__(self, request: ShowScene) -> None:
        self.request = request
        self.tables: Tables | None = None
        self.has_begun = False

    def renew(self, worker: Worker, sandbox: Sandbox) -> str | None:
        """Compute the rows again, and return a message with the difference, if there is one."""
        before, had_begun = self.tables, self.has_begun
        try:
            self.tables = worker.answer_within_budget(sandbox, build_scene_tables, sandbox, self.request)
        except RequestError:
            self.tables = None
        self.has_begun = True
        if had_begun and self.tables == before:
            return None
        if before is None or self.tables is None or before.keys() != self.tables.keys():
            return self.whole()
        # A scene may draw rows in their order, so a patch must lead to the same order.
        if not all(_keeps_order(before[name], rows) for name, rows in self.tables.items()):
            return self.whole()
        return self._message(before, whole=False)

    def whole(self) -> str | None:
        """Return a message with all rows, or None before the first computation."""
        return self._message({}, whole=True) if self.has_begun else None

    def _message(self, before: Tables, *, whole: bool) -> str:
        rows: list[RowPatch] = [
            (name, key, table.get(key))
            for name, table in (self.tables or {}).items()
            for key in before.get(name, {}) | table
            if table.get(key) != before.get(name, {}).get(key)
        ]
        message: SceneMessage = {
            "kind": "scene",
            "name": self.request.name,
            "focus": self.request.focus,
            "rows": rows,
            "whole": whole,
        }
        if whole:
            message["tables"] = None if self.tables is None else list(self.tables)
        return encode(message)


def _keeps_order(before: dict[str, Any], after: dict[str, Any]) -> bool:
    """Whether `after` is in the order of `before`, with the new rows at its end."""
    return [key for key in before | after if key in after] == list(after)
