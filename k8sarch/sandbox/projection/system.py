"""The rows that the scope of a projection leaves out, for a page that asks for the system pods.

They are sent with the rows of a scene, as `system_pods`, `system_nodes` and so on. They come from the stored
objects and from the projection that the page has, so they reveal nothing that an incident hides.
"""

from typing import Any

from k8sarch.cluster import Cluster
from k8sarch.explain import NODE_PROGRAMS, ClusterView
from k8sarch.sandbox.projection.folds.api_server import add_object
from k8sarch.sandbox.projection.folds.processes import add_component
from k8sarch.sandbox.projection.projection import Projection

RESOURCES = ("nodes", "pods", "deployments", "replicasets", "services", "endpointslices")
TABLES = ("nodes", "pods", "workloads", "services", "components")
OBJECTS_MAX = 100  # of one kind
HUE = 7  # of all system pods
BORN = 2**50  # so they are drawn after all other pods


def system_tables(cluster: Cluster, shown: Projection) -> dict[str, Any]:
    """Return the rows that `shown` lacks."""
    view, omitted = ClusterView(cluster), Projection("all")
    machines = omitted.tables["machines"] = shown.tables["machines"]
    for resource in RESOURCES:
        for document in view.omitted(resource)[:OBJECTS_MAX]:
            add_object(omitted, resource, document)
    for pod in omitted.tables["pods"].values():
        pod.update({"shape": HUE, "hue": HUE, "born": BORN})
    for name, node in omitted.tables["nodes"].items():
        node["renewed"] = view.last_heartbeat(name)
    for name in filter(shown.scope.omits_node, machines):
        for program in NODE_PROGRAMS:
            if f"{name}/{program}" not in shown.tables["components"]:
                add_component(omitted, name, program, running=machines[name]["power"])
    return {f"system_{name}": rows for name, rows in omitted.tables.items() if name in TABLES}
