"""The rows that the scope of a projection leaves out, for a page that asks for the system pods.

They are sent with the rows of a scene, as `system_pods`, `system_nodes` and so on. They come from the stored
objects and from the projection that the page has, so they reveal nothing that an incident hides. Only
`system_containers` comes from the machines, and is empty while they are hidden.
"""

from typing import Any

from k8sarch.cluster import Cluster
from k8sarch.explain import NODE_PROGRAMS, ClusterView
from k8sarch.sandbox.projection.folds.api_server import add_object
from k8sarch.sandbox.projection.folds.processes import add_component
from k8sarch.sandbox.projection.folds.runtime import is_stopped
from k8sarch.sandbox.projection.projection import Projection
from k8sarch.sandbox.projection.sandboxes import PodLook, copy_look

RESOURCES = ("nodes", "pods", "deployments", "replicasets", "services", "endpointslices")
TABLES = ("nodes", "pods", "containers", "workloads", "services", "components")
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
        pod.update({"shape": HUE, "hue": HUE, "born": BORN, "stopped": False})
    if not shown.hides:
        _add_containers(omitted, shown, view)
    for name, node in omitted.tables["nodes"].items():
        node["renewed"] = view.last_heartbeat(name)
    for name in filter(shown.scope.omits_node, machines):
        for program in NODE_PROGRAMS:
            if f"{name}/{program}" not in shown.tables["components"]:
                add_component(omitted, name, program, running=machines[name]["power"])
    return {f"system_{name}": rows for name, rows in omitted.tables.items() if name in TABLES}


def _add_containers(omitted: Projection, shown: Projection, view: ClusterView) -> None:
    """Add the containers of the system pods. A machine without power has those of its stored pods."""
    machines, pods = shown.tables["machines"], omitted.tables["pods"]
    for machine in machines:
        sandboxes = [
            sandbox for sandbox in view.list_sandboxes(machine) if shown.scope.omits_object(sandbox.pod)
        ]
        for sandbox in sandboxes[:OBJECTS_MAX]:
            running = sum(container.state == "running" for container in sandbox.containers)
            _add_row(omitted, machine, sandbox.pod, running, has_run=bool(sandbox.containers))
    for key, pod in pods.items():
        has_power = machines.get(pod["node"], {"power": True})["power"]
        if not has_power and pod["phase"] == "Running":
            _add_row(omitted, pod["node"], key, 0, has_run=True)
        is_running = bool(omitted.tables["containers"].get(f"{pod['node']}/{key}", {}).get("running"))
        pod["stopped"] = is_stopped(pod, has_power=has_power, is_running=is_running)


def _add_row(omitted: Projection, machine: str, key: str, running: int, *, has_run: bool) -> None:
    pod = omitted.tables["pods"].get(key)
    app = key.partition("/")[2].removesuffix(f"-{machine}")
    look: PodLook = copy_look(pod) if pod else {"app": app, "version": "", "hue": HUE, "born": BORN}
    omitted.set(
        "containers", f"{machine}/{key}", node=machine, pod=key, **look, running=running, has_run=has_run
    )
