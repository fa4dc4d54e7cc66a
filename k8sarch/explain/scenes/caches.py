"""The rows of the scene "cluster" with the focus "caches": the stored pods, and their copies in memory."""

from typing import Literal, TypedDict

from k8sarch.cluster.api.document import get, key_of
from k8sarch.cluster.apiserver.storage import FOLDERS
from k8sarch.cluster.client.informer import Informer
from k8sarch.cluster.cluster import Cluster
from k8sarch.cluster.runtime.containers import Containers
from k8sarch.explain.view import ClusterView

FOCUS = "caches"
PODS_SHOWN = 3
KUBELETS_SHOWN = 2

CacheState = Literal["", "outdated", "deleted", "missing"]  # of a pod, compared with the stored one


class StoredPodsRow(TypedDict):
    pods: list[tuple[str, str]]  # key and resourceVersion of the first ones
    count: int


class CacheRow(TypedDict):
    pods: list[tuple[str, str, CacheState]]  # key, resourceVersion and state of a few
    count: int
    is_connected: bool  # to an API server


class RunningPodsRow(TypedDict):
    containers: list[tuple[str, bool]]  # the key of a pod, and whether one of its containers runs


class CacheTables(TypedDict, total=False):
    stored: dict[str, StoredPodsRow]  # one row, "pods"
    caches: dict[str, CacheRow]  # by the address of a component
    running: dict[str, RunningPodsRow]  # by node


def build_tables(cluster: Cluster, *, hides: bool) -> CacheTables:
    view = ClusterView(cluster)
    store = view.store()
    pods = {key_of(pod): pod for pod in view.shown("pods")}
    # An object in etcd does not contain its resourceVersion.
    versions = {key: str(store.live[FOLDERS["pods"] + key].mod_revision) for key in pods if store}
    stored: StoredPodsRow = {"pods": sorted(versions.items())[:PODS_SHOWN], "count": len(versions)}
    tables: CacheTables = {"stored": {"pods": stored}, "caches": {}, "running": {}}
    if hides:
        return tables
    for component in (*view.processes("scheduler"), *view.processes("controller-manager")):
        if "pods" in component.informers:
            tables["caches"][component.address] = build_cache_row(view, component.informers["pods"], versions)
    kubelets = [kubelet for kubelet in view.processes("kubelet") if kubelet.machine.role == "worker"]
    for kubelet in kubelets[:KUBELETS_SHOWN]:
        node = kubelet.machine.name
        on_node = {key: versions[key] for key, pod in pods.items() if pod["spec"].get("nodeName") == node}
        tables["caches"][kubelet.address] = build_cache_row(view, kubelet.pod_informer, on_node)
        containers = cluster.world.process_as(f"{node}/containers", Containers)
        running = [
            (sandbox.pod, any(process.state == "running" for process in sandbox.processes.values()))
            for sandbox in (containers.sandboxes.values() if containers else ())
            if not view.scope.omits_object(sandbox.pod)
        ]
        tables["running"][node] = {"containers": sorted(running)[:PODS_SHOWN]}
    return tables


def build_cache_row(view: ClusterView, informer: Informer, stored_versions: dict[str, str]) -> CacheRow:
    """Compare a cache with the stored pods. Pods that differ are shown in preference."""
    cached_versions = {
        key: str(get(pod, "metadata.resourceVersion", ""))
        for key, pod in informer.cache.items()
        if not view.scope.omits_object(key)
    }
    pods: list[tuple[str, str, CacheState]] = [
        (key, "", "missing") for key in stored_versions if key not in cached_versions
    ]
    for key, version in cached_versions.items():
        if key not in stored_versions:
            pods.append((key, version, "deleted"))
        else:
            pods.append((key, version, "" if version == stored_versions[key] else "outdated"))
    differing_first = sorted(pods, key=lambda pod: (not pod[2], pod[0]))
    component, server = informer.client.component, informer.client.server
    return {
        "pods": sorted(differing_first[:PODS_SHOWN]),
        "count": len(pods),
        "is_connected": server is not None
        and component.world.links.is_open(component.machine.name, server.partition("/")[0]),
    }
