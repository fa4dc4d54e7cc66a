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


def state_of(pod: Mapping[str, Any]) -> str:
    """Return one of WORDS, from a pod's row of the projection."""
    if pod["deleting"] is not None:
        return "ending"
    if pod["phase"] == "Succeeded":
        return "completed"
    if pod["word"] == "back-off" or pod["phase"] == "Failed":
        return "backoff"
    if pod["stopped"]:
        return "stopped"
    if pod["phase"] == "Unknown":
        return "unknown"
    if pod["ready"]:
        return "ready"
    return "notready" if pod["phase"] == "Running" else "starting"


def style_of(pod: Mapping[str, Any]) -> str:
    """Return the kind of the pod's box for `diagrams`: its state, and the colour that it has on the map."""
    return f"pod-{state_of(pod)}-{pod['hue'] or 1}"
