"""The view that opens from an arrow: the messages of a component."""

from collections.abc import Callable
from typing import Any

from k8sarch.explain import HIDDEN_MESSAGE, components
from k8sarch.explain.replies import AbsentView, SequenceView
from k8sarch.sandbox.engine.core.sandbox import Sandbox
from k8sarch.sandbox.engine.core.worker import Worker
from k8sarch.sandbox.limits import MESSAGES_SPEED_MAX
from k8sarch.sandbox.protocol.messages import ComponentViewMessage, encode
from k8sarch.sandbox.protocol.requests import ComponentView, RequestError
from k8sarch.sandbox.timeline.messages import Ring

View = SequenceView | AbsentView
TOO_FAST = "The cluster is running too fast to show individual messages. Slow down or pause to see them."
# texts in which pods appear by their names
TEXT_KEYS = ("what", "message", "so", "believed", "title", "words")


class ComponentFeed:
    """The view that was sent last, and its text."""

    def __init__(self, request: ComponentView) -> None:
        self.request = request
        self.view: View | None = None
        self.text: str | None = None

    def renew(self, worker: Worker, sandbox: Sandbox) -> str | None:
        """Compute the view again, and return its text if it is different."""
        request = self.request
        try:
            view = worker.answer_within_budget(sandbox, view_of, sandbox, request)
        except RequestError as error:
            view = build_absent_view(request.of, str(error))
        if view == self.view:
            return None
        message: ComponentViewMessage = {
            "kind": "component_view",
            "level": request.level,
            "of": request.of,
            "at": sandbox.now,
            "view": view,
        }
        self.view, self.text = view, encode(message)
        return self.text

    def whole(self) -> str | None:
        return self.text

    def record_messages(self, sandbox: Sandbox) -> None:
        """Record the cluster's messages if the clock is slow enough."""
        playback, output = sandbox.playback, sandbox.output
        if playback.speed > MESSAGES_SPEED_MAX and not (playback.is_paused and playback.search is None):
            output.messages = None
        elif output.messages is None or output.messages.cluster is not sandbox.cluster:
            output.messages = Ring(sandbox.cluster, sandbox.branch)
            sandbox.cluster.world.wire, sandbox.cluster.world.records_heartbeats = [], True


def view_of(sandbox: Sandbox, request: ComponentView) -> View:
    if sandbox.hides:
        return build_absent_view(request.of, HIDDEN_MESSAGE)
    cluster, ring = sandbox.cluster, sandbox.output.messages
    messages = [] if ring is None else ring.messages()
    view: View
    try:
        if ring is None:
            view = build_absent_view(request.of, TOO_FAST)
        else:
            view = components.between(cluster, request.of, request.between, request.kinds, messages)
    except components.UnknownPlace as error:  # the machine does not exist in this branch, or not yet
        view = build_absent_view(request.of, str(error))
    return _with_pod_names(view, sandbox.projection.insert_pod_names)


def build_absent_view(of: str, why: str) -> AbsentView:
    """An empty view with the reason why there is nothing to show."""
    return {"title": of.partition("/")[2], "absent": why}


def _with_pod_names(value: Any, insert_names: Callable[[str], str], key: str = "") -> Any:
    """Return the view with the keys of pods replaced by their names in all texts that people read."""
    if isinstance(value, dict):
        return {name: _with_pod_names(item, insert_names, name) for name, item in value.items()}
    if isinstance(value, list | tuple):
        return [_with_pod_names(item, insert_names, key) for item in value]
    return insert_names(value) if key in TEXT_KEYS and isinstance(value, str) and "/" in value else value
