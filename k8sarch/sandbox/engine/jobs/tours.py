"""The job that plays a guided tour in a new cluster, and keeps what a scene needs to draw each instant."""

from collections.abc import Mapping, Sequence
from typing import Any

import orjson

from k8sarch.explain.script import Execute, Wait, WaitUntil, parse_script
from k8sarch.sandbox.engine.core.frames import build_projection
from k8sarch.sandbox.engine.core.sandbox import Sandbox
from k8sarch.sandbox.engine.delivery.scene_feed import build_scene_tables
from k8sarch.sandbox.engine.jobs.trial import Trial
from k8sarch.sandbox.protocol.messages import encode
from k8sarch.sandbox.protocol.requests import ShowScene

UNDRAWN_TABLES = ("events", "turning_points")

Shot = tuple[Sequence[str], str, str]
"""The script of one step of a tour, and the scene and focus that show it."""


def record_tour(spec: Mapping[str, Any], setup: Sequence[str], shots: Sequence[Shot]) -> bytes:
    """Return a JSON list with {frames, terminal, digest} for each shot. Raises CommandError.

    Each wait ends in a frame, and so does each shot. `terminal` has [line, output] of the awaited commands.
    """
    trial = Trial(spec, None, setup, {})
    recorded_shots = []
    for lines, scene, focus in shots:
        frames, terminal = [], []
        for number, step in enumerate(parse_script(lines), start=1):
            if isinstance(step, Execute) and step.is_awaited:
                line = trial.runner.fill_placeholders(step.line)
                terminal.append((line, trial.runner.play(step).rstrip()))
            else:
                trial.runner.play(step)
            if isinstance(step, Wait | WaitUntil) and number < len(lines):
                frames.append(make_frame(trial.sandbox, scene, focus))
        frames.append(make_frame(trial.sandbox, scene, focus))
        recorded_shots.append(
            {"frames": frames, "terminal": terminal, "digest": trial.sandbox.cluster.digest}
        )
    return orjson.dumps(recorded_shots)


def make_frame(sandbox: Sandbox, scene: str, focus: str) -> dict[str, Any]:
    """Return the input of a scene, without its size. It shares nothing with the running cluster."""
    sandbox.output.timers.look(sandbox.cluster, sandbox.projection, sandbox.hides)
    message = build_projection(sandbox)
    tables = {name: rows for name, rows in message["tables"].items() if name not in UNDRAWN_TABLES}
    projection = {"tables": tables, "at": message["at"], "number": message["number"]}
    return {
        "scene": scene,
        "focus": focus,
        "now": message["at"],
        "projection": orjson.loads(encode(projection)),
        "tables": build_scene_tables(sandbox, ShowScene(scene, focus)),
    }
