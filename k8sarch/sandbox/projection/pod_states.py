"""The state of a pod in printed drawings. Uses the names of the map (`stateOf` in states.js)."""

from collections.abc import Mapping
from typing import Any

WORDS = {
    "ready": "Running",
    "starting": "starting",
    "notready": "not ready",
    "backoff": "back-off",
    "completed": "Completed",
    "ending": "Terminating",
    "stopped": "stopped",
    "unknown": "Unknown",
}
# Graphviz's names for the outlines of apps 1 to 8. diagrams/theme.py adds the corners of a box.
SHAPES = ("ellipse", "box", "hexagon", "house", "invhouse", "octagon", "box", "trapezium")


def state_of(pod: Mapping[str, Any]) -> str:
    """Return one of WORDS, from a pod's row of the projection."""
    status = f"{pod['phase']} {pod['word']}".lower()
    if pod["deleting"] is not None:
        return "ending"
    if "succeeded" in status or "completed" in status:
        return "completed"
    if pod["stopped"]:
        return "stopped"
    if any(
        word in str(pod["word"] or pod["phase"]).lower()
        for word in ("backoff", "back-off", "error", "failed")
    ):
        return "backoff"
    if pod["phase"] == "Unknown":
        return "unknown"
    if pod["ready"]:
        return "ready"
    return "notready" if pod["phase"] == "Running" and "start" not in str(pod["word"]).lower() else "starting"


def style_of(pod: Mapping[str, Any]) -> tuple[str, str]:
    """Return the kind of the pod's box and the outline of its app, for `diagrams`."""
    app = (int(pod["shape"] or 1) - 1) % 8
    return f"pod-{state_of(pod)}-{app + 1}", SHAPES[app]
