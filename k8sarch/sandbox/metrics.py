"""The figures of the sandboxes for `/metrics`."""

from prometheus_client import Counter, Gauge, Histogram

CLUSTERS = Gauge("k8sarch_clusters", "Clusters in memory; K8SARCH_CLUSTERS is the limit")
WATCHED = Gauge("k8sarch_clusters_watched", "Clusters that a page shows")
COMMANDS = Counter("k8sarch_commands", "Commands that were saved and carried out")
LATENESS = Histogram("k8sarch_tick_late_seconds", "How long the clocks waited for the event loop")
