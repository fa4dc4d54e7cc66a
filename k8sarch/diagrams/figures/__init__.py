"""The figures of the lessons, in the order of the lessons. Each has its own module and one line here.

A figure is a function from the data in its block (text values) to a `Drawing`.
"""

from collections.abc import Callable, Mapping

from k8sarch.diagrams.dot import Drawing
from k8sarch.diagrams.figures import (
    controller_loops,
    database_file,
    long_wait,
    pod_layers,
    pod_start,
    raft_roles,
    reconcile_loop,
    request_path,
    scheduling_cycle,
    service_rules,
)

FIGURES: dict[str, Callable[[Mapping[str, object]], Drawing]] = {
    "reconcile-loop": reconcile_loop.drawing,
    "request-path": request_path.drawing,
    "raft-roles": raft_roles.drawing,
    "scheduling-cycle": scheduling_cycle.drawing,
    "controller-loops": controller_loops.drawing,
    "pod-start": pod_start.drawing,
    "pod-layers": pod_layers.drawing,
    "service-rules": service_rules.drawing,
    "long-wait": long_wait.drawing,
    "database-file": database_file.drawing,
}
