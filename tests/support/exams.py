"""A cheap exercise for exams. Doing nothing passes its variant with the namespace "default"."""

from datetime import UTC, datetime, timedelta

EXERCISE = """
title: A namespace for a team
minutes: 2
cluster: {workers: 1, hidden: ""}
values: {name: [ledger, stock, default]}
setup: [kubectl create configmap precious]
goal: Create the namespace `<name>`.
done: It exists.
settle: 1
checks:
  - {say: The namespace exists., probe: kubectl get namespace <name>}
  - {harm: a ConfigMap was deleted, never: object_gone, with: {resource: configmaps, name: default/precious}}
hints: [Ask kubectl for help.]
solution: [kubectl create namespace <name>]
"""


def exam_fields(**changes: object) -> dict[str, object]:
    """What the form of an open exam sends, without a pool."""
    numbers = {"minutes": 60, "tasks": 1, "questions": 1, "task_weight": 5, "attempts": 1, "points": 20}
    return {"title": "Final", **window(), **numbers, **changes}


def window() -> dict[str, str]:
    """The times of an exam that is open in every time zone, for its form."""
    now, days = datetime.now(UTC), timedelta(days=3)
    return {"starts_at": f"{now - days:%Y-%m-%d}T12:00", "due_at": f"{now + days:%Y-%m-%d}T12:00"}
