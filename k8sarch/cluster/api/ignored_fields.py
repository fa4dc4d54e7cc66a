"""Fields that the API server stores, and on which no component acts. Setting one returns a warning.

Simplified: these fields have no effect. Of a pod: `resourceClaims`, `resources` (those of its containers
count), `runtimeClassName` and `shareProcessNamespace`. Of a container:
`volumeDevices`; `RestartAllContainers` restarts only that container. Of a Service: `externalIPs`,
`loadBalancerSourceRanges` and `trafficDistribution`. Of a claim: `dataSource` and `dataSourceRef`. A pod's
volume of the type `csi`, `image`, `iscsi` or `nfs` is an empty folder.
"""

from collections.abc import Iterator

from .document import Document, get

OF_SPEC = {
    "services": ("externalIPs", "loadBalancerSourceRanges", "trafficDistribution"),
    "persistentvolumeclaims": ("dataSource", "dataSourceRef"),
}
OF_POD = ("resourceClaims", "resources", "runtimeClassName", "shareProcessNamespace")
OF_POD_LISTS = {
    "containers": ("volumeDevices",),
    "initContainers": ("volumeDevices",),
    "volumes": ("csi", "image", "iscsi", "nfs"),
}
TEMPLATED = ("daemonsets", "deployments", "jobs", "replicasets", "replicationcontrollers", "statefulsets")
POD_SPECS = {
    "pods": "spec",
    "cronjobs": "spec.jobTemplate.spec.template.spec",
    **dict.fromkeys(TEMPLATED, "spec.template.spec"),
}


def ignored_paths(plural: str, document: Document) -> Iterator[str]:
    """The paths of the fields without effect that an object sets."""
    yield from (f"spec.{name}" for name in OF_SPEC.get(plural, ()) if get(document, ("spec", name)))
    if (path := POD_SPECS.get(plural)) is None:
        return
    spec = get(document, path, {})
    yield from (f"{path}.{name}" for name in OF_POD if spec.get(name))
    for field, names in OF_POD_LISTS.items():
        for place, item in enumerate(spec.get(field) or ()):
            yield from (f"{path}.{field}[{place}].{name}" for name in names if item.get(name))
            if any(rule.get("action") != "Restart" for rule in item.get("restartPolicyRules") or ()):
                yield f"the action RestartAllContainers in {path}.{field}[{place}].restartPolicyRules"


def ignored_warnings(plural: str, document: Document) -> tuple[str, ...]:
    """A warning for each field without effect."""
    paths = ignored_paths(plural, document)
    return tuple(f"this cluster stores {path}, but no component acts on it" for path in paths)
