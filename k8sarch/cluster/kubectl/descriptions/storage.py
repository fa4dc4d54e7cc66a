"""Describes claims, volumes, and the kinds that limit the pods of a namespace."""

from ...api.document import Document, get
from ...api.resource import human_age
from ...api.resources import (
    PersistentVolume,
    PersistentVolumeClaim,
    PodDisruptionBudget,
    PriorityClass,
    ResourceQuota,
    StorageClass,
)
from ...api.volumes import claim_names, modes_text
from ...kernel.clock import Instant
from .text import Related, annotations, in_one_line, labels, selector_text, several

BOUNDS = ("min", "max", "defaultRequest", "default", "maxLimitRequestRatio")


def status_text(view: PersistentVolume | PersistentVolumeClaim, now: Instant) -> str:
    deleted = view.document["metadata"].get("deletionTimestamp")
    return f"Terminating (lasts {human_age(deleted, now)})" if deleted else view.phase


def claim(document: Document, related: Related, now: Instant) -> list[str]:
    view = PersistentVolumeClaim(document)
    users = [pod["metadata"]["name"] for pod in related["pods"] if view.name in claim_names(pod)]
    return [
        f"Name:\t{view.name}",
        f"Namespace:\t{view.namespace}",
        f"StorageClass:\t{view.storage_class}",
        f"Status:\t{status_text(view, now)}",
        f"Volume:\t{view.volume}",
        *labels("Labels", view.labels),
        *annotations("Annotations", view.annotations),
        f"Finalizers:\t[{' '.join(view.finalizers)}]",
        f"Capacity:\t{view.capacity if view.volume else ''}",
        f"Access Modes:\t{modes_text(view.status_modes) if view.volume else ''}",
        f"VolumeMode:\t{view.volume_mode}",
        *several("Used By", users),
    ]


def volume(document: Document, related: Related, now: Instant) -> list[str]:
    view = PersistentVolume(document)
    return [
        f"Name:\t{view.name}",
        *labels("Labels", view.labels),
        *annotations("Annotations", view.annotations),
        f"Finalizers:\t[{' '.join(view.finalizers)}]",
        f"StorageClass:\t{view.storage_class}",
        f"Status:\t{status_text(view, now)}",
        f"Claim:\t{view.claim.get('namespace', '')}/{view.claim.get('name', '')}"
        if view.claim
        else "Claim:\t",
        f"Reclaim Policy:\t{view.reclaim_policy}",
        f"Access Modes:\t{modes_text(view.access_modes)}",
        f"VolumeMode:\t{view.volume_mode}",
        f"Capacity:\t{view.capacity}",
        *node_affinity(get(document, "spec.nodeAffinity.required.nodeSelectorTerms", ())),
        f"Message:\t{get(document, 'status.message', '')}",
        "Source:",
        *source(document["spec"]),
    ]


def node_affinity(terms: list[Document]) -> list[str]:
    """The nodes from which a volume can be reached."""
    if not terms:
        return ["Node Affinity:\t<none>"]
    lines = ["Node Affinity:\t", "  Required Terms:\t"]
    for number, term in enumerate(terms):
        expressions = [
            f"{each['key']} {each['operator'].lower()} [{', '.join(each.get('values') or ())}]"
            for each in term.get("matchExpressions") or ()
        ]
        lines += several(f"    Term {number}", expressions)
    return lines


def source(spec: Document) -> list[str]:
    """Where the data of a volume is."""
    if "hostPath" in spec:
        path = spec["hostPath"]
        return [
            "    Type:\tHostPath (bare host directory volume)",
            f"    Path:\t{path['path']}",
            f"    HostPathType:\t{path.get('type', '')}",
        ]
    if "local" in spec:
        return [
            "    Type:\tLocalVolume (a persistent volume backed by local storage on a node)",
            f"    Path:\t{spec['local']['path']}",
        ]
    if "nfs" in spec:
        nfs = spec["nfs"]
        return [
            "    Type:\tNFS (an NFS mount that lasts the lifetime of a pod)",
            f"    Server:\t{nfs['server']}",
            f"    Path:\t{nfs['path']}",
            f"    ReadOnly:\t{str(nfs.get('readOnly', False)).lower()}",
        ]
    return ["    Type:\t<unknown>"]


def storage_class(document: Document, related: Related, now: Instant) -> list[str]:
    view = StorageClass(document)
    expansion = document.get("allowVolumeExpansion")
    return [
        f"Name:\t{view.name}",
        f"IsDefaultClass:\t{'Yes' if view.is_default else 'No'}",
        f"Annotations:\t{in_one_line(view.annotations)}",
        f"Provisioner:\t{view.provisioner}",
        f"Parameters:\t{in_one_line(view.parameters)}",
        f"AllowVolumeExpansion:\t{'<unset>' if expansion is None else expansion}",
        *several("MountOptions", document.get("mountOptions") or ()),
        f"ReclaimPolicy:\t{view.reclaim_policy}",
        f"VolumeBindingMode:\t{view.binding_mode}",
    ]


def priority_class(document: Document, related: Related, now: Instant) -> list[str]:
    view = PriorityClass(document)
    return [
        f"Name:\t{view.name}",
        f"Value:\t{view.value}",
        f"GlobalDefault:\t{str(view.is_global_default).lower()}",
        f"PreemptionPolicy:\t{view.preemption_policy}",
        f"Description:\t{document.get('description', '')}",
        f"Annotations:\t{in_one_line(view.annotations)}",
    ]


SCOPES = {
    "Terminating": "have an active deadline. These pods have a limited lifespan on a node before being "
    "actively terminated by the system.",
    "NotTerminating": "do not have an active deadline. These pods usually include long running pods whose "
    "container command is not expected to terminate.",
    "BestEffort": "do not have resource requirements set. These pods have a best effort quality of service.",
    "NotBestEffort": "have at least one resource requirement set. These pods have a burstable or guaranteed "
    "quality of service.",
}


def scope_lines(quota: Document, indent: str = "") -> list[str]:
    """The scopes of a quota, and what they mean."""
    scopes = sorted(get(quota, "spec.scopes", ()))
    meanings = [f"{indent or ' '}* Matches all pods that {SCOPES[each]}" for each in scopes if each in SCOPES]
    return [f"{indent}Scopes:\t{', '.join(scopes)}", *meanings] if scopes else []


def quota(document: Document, related: Related, now: Instant) -> list[str]:
    view = ResourceQuota(document)
    return [
        f"Name:\t{view.name}",
        f"Namespace:\t{view.namespace}",
        *scope_lines(document),
        "Resource\tUsed\tHard",
        "--------\t----\t----",
        *(f"{name}\t{view.used.get(name, 0)}\t{view.status_hard[name]}" for name in sorted(view.status_hard)),
    ]


def limit_range(document: Document, related: Related, now: Instant) -> list[str]:
    metadata = document["metadata"]
    lines = [
        f"Name:\t{metadata['name']}",
        f"Namespace:\t{metadata.get('namespace', '')}",
        "Type\tResource\tMin\tMax\tDefault Request\tDefault Limit\tMax Limit/Request Ratio",
        "----\t--------\t---\t---\t---------------\t-------------\t-----------------------",
    ]
    for limit in get(document, "spec.limits", ()):
        names = sorted(dict.fromkeys(name for part in BOUNDS for name in limit.get(part) or ()))
        for name in names:
            bounds = "\t".join(str((limit.get(part) or {}).get(name, "-")) for part in BOUNDS)
            lines.append(f"{limit['type']}\t{name}\t{bounds}")
    return lines


def disruption_budget(document: Document, related: Related, now: Instant) -> list[str]:
    view = PodDisruptionBudget(document)
    lines = [f"Name:\t{view.name}", f"Namespace:\t{view.namespace}"]
    if view.min_available is not None:
        lines.append(f"Min available:\t{view.min_available}")
    elif view.max_unavailable is not None:
        lines.append(f"Max unavailable:\t{view.max_unavailable}")
    selector = "<unset>" if view.selector is None else selector_text(view.selector)
    return [
        *lines,
        f"Selector:\t{selector}",
        "Status:",
        f"    Allowed disruptions:\t{view.disruptions_allowed}",
        f"    Current:\t{view.current_healthy}",
        f"    Desired:\t{view.desired_healthy}",
        f"    Total:\t{get(document, 'status.expectedPods', 0)}",
    ]
