"""The fields of a kustomization that change all objects: namespace, names, labels, images and replicas.

Source: kustomize `api/internal/builtins`, and the paths in `api/internal/konfig/builtinpluginconsts`.
"""

from collections.abc import Iterator
from typing import Any

from ...api.document import Document
from ...kernel.cost import charge, charge_bytes
from .kustomization import KustomizeError
from .objects import Object, find_field_parents

KEEP_THEIR_NAMES = ("CustomResourceDefinition", "APIService", "Namespace")
WORKLOADS = ("Deployment", "ReplicaSet", "DaemonSet", "StatefulSet")
SCALED = ("Deployment", "StatefulSet", "ReplicaSet", "ReplicationController")
TEMPLATES = {  # kind → the metadata of its templates
    **dict.fromkeys((*WORKLOADS, "ReplicationController", "Job"), ("spec/template/metadata",)),
    "CronJob": ("spec/jobTemplate/metadata", "spec/jobTemplate/spec/template/metadata"),
}
CLAIM_LABELS = "spec/volumeClaimTemplates[]/metadata/labels"
SELECTORS = {  # those that are created if they are missing
    **dict.fromkeys(("Service", "ReplicationController"), "spec/selector"),
    **dict.fromkeys(WORKLOADS, "spec/selector/matchLabels"),
}
PLACEMENT = (
    "spec/template/spec/topologySpreadConstraints/labelSelector",
    *(
        f"spec/template/spec/affinity/{affinity}/{term}/labelSelector"
        for affinity in ("podAffinity", "podAntiAffinity")
        for term in (
            "requiredDuringSchedulingIgnoredDuringExecution",
            "preferredDuringSchedulingIgnoredDuringExecution/podAffinityTerm",
        )
    ),
)
OPTIONAL_SELECTORS = {
    **dict.fromkeys(("Deployment", "StatefulSet"), PLACEMENT),
    **dict.fromkeys(("Job", "PodDisruptionBudget"), ("spec/selector",)),
    "CronJob": ("spec/jobTemplate/spec/selector",),
    "NetworkPolicy": ("spec/podSelector", "spec/ingress/from/podSelector", "spec/egress/to/podSelector"),
}
SERVICE_NAMESPACES = {
    "APIService": "spec/service/namespace",
    "CustomResourceDefinition": "spec/conversion/webhook/clientConfig/service/namespace",
}


def set_namespace(target: Object, namespace: str) -> None:
    document = target.document
    target.remember_name()
    if target.is_namespaced:
        document["metadata"]["namespace"] = namespace
    elif target.kind == "Namespace":
        document["metadata"]["name"] = namespace
    elif target.kind in SERVICE_NAMESPACES:
        for holder, key in find_field_parents(document, SERVICE_NAMESPACES[target.kind]):
            holder[key] = namespace
    if target.kind.endswith("RoleBinding"):
        for subject, _ in find_field_parents(document, "subjects/name"):
            if subject["name"] == "default":
                subject["namespace"] = namespace


def add_affixes(target: Object, prefix: str, suffix: str) -> None:
    if target.kind not in KEEP_THEIR_NAMES:
        target.rename(f"{prefix}{target.name}{suffix}")
        target.affixes.append(f"{prefix}*{suffix}")


def add_labels(target: Object, entry: Document) -> None:
    """Apply one entry of `labels`."""
    pairs, kind = entry.get("pairs", {}), target.kind
    paths = ["metadata/labels"]
    if entry.get("includeTemplates") or entry.get("includeSelectors"):
        paths += [f"{path}/labels" for path in TEMPLATES.get(kind, ())]
        paths += [CLAIM_LABELS] if kind == "StatefulSet" else []
    if entry.get("includeSelectors"):
        paths += [SELECTORS[kind]] if kind in SELECTORS else []
        for path in OPTIONAL_SELECTORS.get(kind, ()):
            add_entries(target, f"{path}/matchLabels", pairs, creates=False)
    for path in paths:
        add_entries(target, path, pairs)


def add_annotations(target: Object, pairs: Document) -> None:
    for path in ("metadata", *TEMPLATES.get(target.kind, ())):
        add_entries(target, f"{path}/annotations", pairs)


def add_entries(target: Object, path: str, pairs: Document, creates: bool = True) -> None:
    for holder, key in find_field_parents(target.document, path, creates) if pairs else ():
        present = holder.get(key) or {}
        if not isinstance(present, dict):
            raise KustomizeError(
                f"considering field '{path}' of object {target.identity}: expected a mapping"
            )
        charge(1 + (len(present) + len(pairs)) // 4)
        holder[key] = present | pairs


def set_replicas(objects: list[Object], entry: Document) -> None:
    name = entry.get("name", "")
    found = [each for each in objects if each.kind in SCALED and any(name == old for _, old in each.names)]
    if not found:
        kinds = " ".join(f"{kind}.[noVer].[noGrp]" for kind in SCALED)
        raise KustomizeError(
            f"resource with name {name} does not match a config with the following GVK [{kinds}]"
        )
    for each in found:
        for holder, key in find_field_parents(each.document, "spec/replicas", creates=True):
            holder[key] = entry.get("count", 0)


def set_image(target: Object, entry: Document) -> None:
    """Apply one entry of `images`."""
    for container in containers_in(target.document) if target.kind != "CustomResourceDefinition" else ():
        if not isinstance(container["image"], str):
            continue
        charge_bytes(len(container["image"]))
        rest, _, digest = container["image"].partition("@")
        name, _, tag = rest.rpartition(":") if ":" in rest.rpartition("/")[2] else (rest, "", "")
        if name != entry.get("name"):
            continue
        if entry.get("newTag") or entry.get("digest"):
            tag, digest = entry.get("newTag", ""), entry.get("digest", "")
        elif entry.get("tagSuffix"):
            tag, digest = tag + entry["tagSuffix"], ""
        container["image"] = (
            (entry.get("newName") or name) + f":{tag}" * bool(tag) + f"@{digest}" * bool(digest)
        )
        charge(len(container["image"]) // 100)


def containers_in(value: Any, is_container: bool = False) -> Iterator[Document]:
    """Yield the containers with an image, wherever they are in an object."""
    charge(1)
    if isinstance(value, list):
        for each in value:
            yield from containers_in(each, is_container)
    elif isinstance(value, dict) and is_container and "image" in value:
        yield value
    elif isinstance(value, dict):
        for key, each in value.items():
            yield from containers_in(each, key in ("containers", "initContainers"))
