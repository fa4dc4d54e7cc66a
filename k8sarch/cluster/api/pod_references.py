"""The objects that a pod refers to.

Source: k8s `pkg/api/v1/pod/util.go` (VisitPodSecretNames, VisitPodConfigmapNames).
"""

from collections.abc import Iterator

from ..kernel.cost import charge
from .document import Document, get
from .volumes import claim_names


def references(pod: Document, resource: str) -> Iterator[str | None]:
    """Yield the names of the accounts, claims, Secrets or ConfigMaps that a pod refers to."""
    spec = pod["spec"]
    if resource == "serviceaccounts":
        yield spec.get("serviceAccountName")
        return
    volumes = spec.get("volumes") or ()
    charge(1 + len(volumes) // 5)
    if resource == "persistentvolumeclaims":
        yield from claim_names(pod)
        return
    field = "secret" if resource == "secrets" else "configMap"
    if resource == "secrets":
        yield from (each.get("name") for each in spec.get("imagePullSecrets") or ())
        yield from (get(volume, "csi.nodePublishSecretRef.name") for volume in volumes)
    for volume in volumes:
        yield get(volume, (field, "secretName" if resource == "secrets" else "name"))
        yield from (get(source, (field, "name")) for source in get(volume, "projected.sources") or ())
    for containers in ("initContainers", "containers", "ephemeralContainers"):
        for container in spec.get(containers) or ():
            sources, variables = container.get("envFrom") or (), container.get("env") or ()
            charge(1 + (len(sources) + len(variables)) // 10)
            yield from (get(each, (f"{field}Ref", "name")) for each in sources)
            yield from (get(each, ("valueFrom", f"{field}KeyRef", "name")) for each in variables)
