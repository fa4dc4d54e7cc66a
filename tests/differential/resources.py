"""The paths of the built-in resources, and whole manifests from the short form that scenarios use."""

from dataclasses import dataclass
from typing import Any

from k8sarch.cluster import Document, discovery_document


@dataclass(frozen=True)
class Resource:
    kind: str
    version: str  # with its group
    is_namespaced: bool


def _resources() -> dict[str, Resource]:
    found: dict[str, Resource] = {}
    for path in ("/api", "/apis"):
        for group in discovery_document(path, "", True, ())["items"]:
            for version in group["versions"]:
                name = f"{group['metadata'].get('name', '')}/{version['version']}".lstrip("/")
                for each in version["resources"]:
                    resource = Resource(each["responseKind"]["kind"], name, each["scope"] == "Namespaced")
                    found.setdefault(each["resource"], resource)
    return found


RESOURCES = _resources()
# A scenario can create a kind that the simulated cluster does not serve.
VERSIONS = {
    "ResourceClaim": "resource.k8s.io/v1",
    "ResourceClaimTemplate": "resource.k8s.io/v1",
    **{each.kind: each.version for each in reversed(RESOURCES.values())},
}
WORKLOADS = ("Deployment", "ReplicaSet", "StatefulSet", "DaemonSet")


def path_of(resource: str, namespace: str = "", name: str = "") -> str:
    """Return the path of a collection such as "pods", or of one object."""
    found = RESOURCES[resource]
    root = "/api/v1" if found.version == "v1" else f"/apis/{found.version}"
    scope = f"/namespaces/{namespace}" if namespace and found.is_namespaced else ""
    return f"{root}{scope}/{resource}" + (f"/{name}" if name else "")


def manifest(short: dict[str, Any]) -> Document:
    """Expand `{Kind: name, labels, meta, spec, pod, container, run}`. Other keys stay at the top level.

    `pod` and `container` are merged into the pod or its template. `run` is a script for busybox.
    """
    (kind, name), *pairs = short.items()
    rest = dict(pairs)
    labels = rest.pop("labels", {"app": name})
    container: Document = {"name": "app", "image": "nginx:1.27"}
    if "run" in rest:
        container |= {"image": "busybox:1.36", "command": ["sh", "-c", rest.pop("run")]}
    pod: Document = {"containers": [container | rest.pop("container", {})]}
    if "command" in container or "Job" in kind:
        pod["restartPolicy"] = "Never"
    template = {"metadata": {"labels": labels}, "spec": pod | rest.pop("pod", {})}
    specs = {
        **dict.fromkeys(WORKLOADS, {"selector": {"matchLabels": labels}, "template": template}),
        "ReplicationController": {"selector": labels, "template": template},
        "Job": {"template": template},
        "CronJob": {"jobTemplate": {"spec": {"template": template}}},
        "Pod": template["spec"],
    }
    spec = specs.get(kind, {}) | rest.pop("spec", {})
    meta = {"name": name, **({"labels": labels} if kind == "Pod" or "labels" in short else {})}
    return {
        "apiVersion": VERSIONS.get(kind, "v1"),
        "kind": kind,
        "metadata": meta | rest.pop("meta", {}),
        **({"spec": spec} if spec else {}),
        **rest,
    }
