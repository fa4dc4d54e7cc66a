"""Fields that the API server stores, and on which no component acts. Setting one returns a warning.

Simplified: these fields have no effect. Of a pod: `resources` (those of its containers count) and
`shareProcessNamespace`. Of a container: `volumeDevices`; `RestartAllContainers` restarts only that container.
Of a claim: `dataSource` and `dataSourceRef`. Of a Service: the annotation `topology-mode`. Of an Ingress: the
annotations of ingress-nginx, except `rewrite-target` and `use-regex`. Of an HTTPRoute: `timeouts`, and
filters other than redirects and rewrites. A pod's volume that names a disk, a file server, an image or a CSI
driver without a claim is an empty folder.
"""

from collections.abc import Iterator

from .document import Document, get
from .ingress_controllers import NGINX_ANNOTATIONS, REWRITE_TARGET, USE_REGEX

OF_SPEC = {
    "persistentvolumeclaims": ("dataSource", "dataSourceRef"),
}
# the prefixes of annotations without effect
OF_ANNOTATIONS = {
    "services": ("service.kubernetes.io/topology-",),
    "ingresses": (NGINX_ANNOTATIONS,),
}
FILTERS = ("RequestRedirect", "URLRewrite")  # those of an HTTPRoute that have an effect
OF_POD = ("resources", "shareProcessNamespace")
DISKS = ("awsElasticBlockStore", "azureDisk", "cinder", "fc", "gcePersistentDisk", "iscsi", "rbd")
OF_POD_LISTS = {
    "containers": ("volumeDevices",),
    "initContainers": ("volumeDevices",),
    "volumes": ("csi", "image", "nfs", "azureFile", *DISKS),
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
    for key in get(document, "metadata.annotations", ()) if plural in OF_ANNOTATIONS else ():
        if key.startswith(OF_ANNOTATIONS[plural]) and key not in (REWRITE_TARGET, USE_REGEX):
            yield f"metadata.annotations[{key}]"
    if plural == "httproutes.gateway.networking.k8s.io":
        yield from ignored_route_paths(document)
    if (path := POD_SPECS.get(plural)) is None:
        return
    spec = get(document, path, {})
    yield from (f"{path}.{name}" for name in OF_POD if spec.get(name))
    for field, names in OF_POD_LISTS.items():
        for place, item in enumerate(spec.get(field) or ()):
            yield from (f"{path}.{field}[{place}].{name}" for name in names if item.get(name))
            if any(rule.get("action") != "Restart" for rule in item.get("restartPolicyRules") or ()):
                yield f"the action RestartAllContainers in {path}.{field}[{place}].restartPolicyRules"


def ignored_route_paths(route: Document) -> Iterator[str]:
    rules = get(route, "spec.rules")
    for place, rule in enumerate(rules if isinstance(rules, list) else ()):  # a user may change its schema
        if get(rule, "timeouts"):
            yield f"spec.rules[{place}].timeouts"
        filters = get(rule, "filters")
        if isinstance(filters, list) and any(get(item, "type") not in FILTERS for item in filters):
            yield f"a filter of spec.rules[{place}]"


def ignored_warnings(plural: str, document: Document) -> tuple[str, ...]:
    """A warning for each field without effect."""
    paths = ignored_paths(plural, document)
    return tuple(f"this cluster stores {path}, but no component acts on it" for path in paths)
