"""The job that plays a guided tour in a new cluster, and keeps what a scene needs to draw each instant."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

import orjson

from k8sarch.cluster import Cluster, Tape
from k8sarch.explain.script import Execute, Wait, WaitUntil, parse_script
from k8sarch.sandbox.engine.core.sandbox import Sandbox
from k8sarch.sandbox.engine.jobs.trial import Trial
from k8sarch.sandbox.projection.projection import Projection
from k8sarch.sandbox.projection.samples import scene_tables
from k8sarch.sandbox.projection.timers import Timers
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
                frames.append(take_frame(trial.sandbox, scene, focus))
        frames.append(take_frame(trial.sandbox, scene, focus))
        recorded_shots.append(
            {"frames": frames, "terminal": terminal, "digest": trial.sandbox.cluster.digest}
        )
    return orjson.dumps(recorded_shots)


def build_tape(spec: Mapping[str, Any], lines: Sequence[str]) -> Tape:
    """Return the tape that a script leaves in a new cluster, with its end. Raises CommandError."""
    sandbox = Trial(spec, None, lines, {}).sandbox
    return replace(sandbox.tape, end=sandbox.now)


def take_frame(sandbox: Sandbox, scene: str, focus: str) -> dict[str, Any]:
    """Return the input of a scene at the current instant of a sandbox."""
    request = ShowScene(scene, focus)
    return make_frame(
        sandbox.cluster, sandbox.projection, sandbox.output.timers, request, hides=sandbox.hides
    )


def make_frame(
    cluster: Cluster, projection: Projection, timers: Timers, scene: ShowScene, *, hides: bool = False
) -> dict[str, Any]:
    """Return the input of a scene, without its size. It shares nothing with the running cluster."""
    timers.look(cluster, projection, hides)
    all_tables = {**projection.get_visible(hides).tables, "timers": timers.rows}
    tables = {name: rows for name, rows in all_tables.items() if name not in UNDRAWN_TABLES}
    shown = {"tables": tables, "at": cluster.now, "number": cluster.world.journal.count}
    return {
        "scene": scene.name,
        "focus": scene.focus,
        "now": cluster.now,
        "projection": orjson.loads(encode(shown)),
        "tables": scene_tables(cluster, projection, scene, hides),
    }
