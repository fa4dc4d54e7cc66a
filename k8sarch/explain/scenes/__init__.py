"""The rows that one scene needs beyond the projection. They are computed only while a page shows the scene.

Each scene has a module with `build_tables(cluster, focus, hides=...)`, which only reads:

- `focus` is a reference such as "pods/shop/api-*", or "". It comes from the page, so it may name nothing, or
  something of another kind. The scene then chooses a subject itself.
- With `hides`, the rows contain only what a user of the cluster could find out (explain/knowledge.py).
- Only rows that changed are sent. So a row holds instants, never "seconds ago", and does not change while the
  cluster is idle. The number and size of the rows are bounded.

The rows are TypedDicts. Instants and durations are in microseconds. `static/js/sandbox/scenes/` draws the
rows, and finds their types in `protocol.d.ts`, so the name of a type must be unique in the protocol.
"""

from collections.abc import Callable, Mapping
from typing import Any

from k8sarch.explain.scenes import cluster, etcd, network, node, objects, scheduler

Tables = dict[str, dict[str, Any]]  # of any scene, as JSON: table → key → row

SCENES: dict[str, Callable[..., Mapping[str, Any]]] = {
    "cluster": cluster.build_tables,
    "objects": objects.build_tables,
    "node": node.build_tables,
    "scheduler": scheduler.build_tables,
    "network": network.build_tables,
    "etcd": etcd.build_tables,
}
# These also take `system`: the learner has asked for the system pods.
LISTING_SCENES = ("objects", "scheduler")

__all__ = ["LISTING_SCENES", "SCENES", "Tables"]
