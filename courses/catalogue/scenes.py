"""Hand the scene and the focus of a lesson down to the parts and stops of its task."""

from dataclasses import replace
from typing import Any

from courses.catalogue.lesson import Task
from k8sarch.sandbox.checks import Named


def with_scenes(task: Task, scene: str, focus: str) -> Task:
    """Give each part and stop a scene. A part inherits that of the lesson. A stop inherits that of the first
    part whose answer has its `command`, or else that of the lesson."""
    parts = tuple(
        replace(part, **_inherit_scene(part.scene, part.focus, scene, focus)) for part in task.parts
    )

    def resolve_scene(stop: Named) -> Named:
        words = set(stop.command.split())
        owners = (
            (part.scene, part.focus)
            for part in parts
            if words and any(words <= set(line.split()) for line in part.judged.commands)
        )
        own = _inherit_scene(stop.scene, stop.focus, *next(owners, (scene, focus)))
        return stop._replace(scene=own["scene"], focus=own["focus"])

    return replace(task, parts=parts, turning_points=tuple(map(resolve_scene, task.turning_points)))


def _inherit_scene(scene: str, focus: str, outer_scene: str, outer_focus: str) -> dict[str, Any]:
    """Another scene does not inherit the focus."""
    if scene in ("", outer_scene):
        return {"scene": outer_scene, "focus": focus or outer_focus}
    return {"scene": scene, "focus": focus}
