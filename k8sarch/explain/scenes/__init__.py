"""The rows that one scene needs beyond the projection. They are computed only while a page shows the scene.

Each scene has a module with `tables(cluster, focus, hides=...)`, which only reads:

- `focus` is a reference such as "pods/shop/api-*", or "". It comes from the page, so it may name nothing, or
  something of another kind. The scene then chooses a subject itself.
- With `hides`, the rows contain only what a user of the cluster could find out (explain/knowledge.py).
- Only rows that changed are sent. So a row holds instants, never "seconds ago", and does not change while the
  cluster is idle. The number and size of the rows are bounded.

`static/js/sandbox/scenes/` draws them.
"""

from collections.abc import Callable

from k8sarch.explain.scenes import cluster, etcd, network, node, objects, scheduler
from k8sarch.explain.scenes.rows import Tables

SCENES: dict[str, Callable[..., Tables]] = {
    "cluster": cluster.tables,
    "objects": objects.tables,
    "node": node.tables,
    "scheduler": scheduler.tables,
    "network": network.tables,
    "etcd": etcd.tables,
}
# These also take `system`: the learner has asked for the system pods.
LISTING_SCENES = ("objects", "scheduler")

__all__ = ["LISTING_SCENES", "SCENES", "Tables"]
