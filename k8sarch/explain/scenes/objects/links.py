"""Links between objects other than ownership: selectors, the objects that a pod uses, and disks."""

from itertools import islice

from k8sarch.cluster.api.document import Document
from k8sarch.cluster.api.resources import BY_PLURAL
from k8sarch.cluster.api.selectors import document_selects, has_labels
from k8sarch.cluster.kubelet.sources import CONFIG_MAPS, SECRETS, sources_in

from .documents import ITEMS_MAX, PLURALS, Stored, owner_of, reference_of, shorten
from .rows import DiskState, ObjectRow

CLAIMS = "persistentvolumeclaims"
WORKLOADS = ("deployments", "replicasets", "replicationcontrollers", "statefulsets", "daemonsets", "jobs")


def list_uses(pod: Document) -> list[str]:
    """Return the references of the claims, ConfigMaps and Secrets that a pod names."""
    claims = [
        (CLAIMS, volume["persistentVolumeClaim"].get("claimName", ""))
        for volume in pod["spec"].get("volumes") or ()
        if volume.get("persistentVolumeClaim")
    ]
    sources = [
        (source.resource, source.name)
        for source in sources_in(pod)
        if source.resource in (CONFIG_MAPS, SECRETS)
    ]
    return [
        reference_of(resource, f"{pod['metadata']['namespace']}/{shorten(name, 253)}")
        for resource, name in (claims + sources)[:ITEMS_MAX]
    ]


def find_target_node(pod: Document) -> str:
    """Return the node that a pod of a DaemonSet was created for, or ""."""
    affinity = (pod["spec"].get("affinity") or {}).get("nodeAffinity") or {}
    required = affinity.get("requiredDuringSchedulingIgnoredDuringExecution") or {}
    for term in (required.get("nodeSelectorTerms") or ())[:1]:
        for requirement in term.get("matchFields") or ():
            if requirement.get("operator") == "In" and requirement.get("values"):
                return shorten(requirement["values"][0])
    return ""


def add_targets(objects: dict[str, ObjectRow], stored: Stored) -> None:
    """Give each Service, budget and autoscaler its `targets`: the workloads and bare pods that it selects."""
    labelled: dict[str, list[tuple[str, Document]]] = {}  # namespace → (reference, the labels of its pods)
    for resource in (*WORKLOADS, "pods"):
        for key, document in stored[resource].items():
            if not owner_of(document):
                template = document if resource == "pods" else document["spec"].get("template") or {}
                reference = f"pods/{key}" if resource == "pods" else reference_of(resource, key)
                labels = (template.get("metadata") or {}).get("labels") or {}
                labelled.setdefault(key.partition("/")[0], []).append((reference, labels))
    for resource in ("services", "poddisruptionbudgets"):
        for key, document in stored[resource].items():
            selector = (document.get("spec") or {}).get("selector")
            targets = (
                reference
                for reference, labels in labelled.get(key.partition("/")[0], ())
                if (
                    selector and has_labels(labels, selector)
                    if resource == "services"
                    else document_selects(selector, labels)
                )
            )
            objects[reference_of(resource, key)]["targets"] = sorted(islice(targets, ITEMS_MAX))
    for key, document in stored["horizontalpodautoscalers"].items():
        target = document["spec"].get("scaleTargetRef") or {}
        name = f"{key.partition('/')[0]}/{shorten(target.get('name'), 253)}"
        objects[reference_of("horizontalpodautoscalers", key)]["targets"] = [
            reference_of(PLURALS.get(target.get("kind", ""), ""), name)
        ]


def add_custom_owners(objects: dict[str, ObjectRow], stored: Stored) -> None:
    """Give each custom object the workloads that it owns as its `targets`."""
    custom = {
        document["metadata"]["uid"]: objects[reference_of(resource, key)]
        for resource, documents in stored.items()
        if resource not in BY_PLURAL
        for key, document in documents.items()
    }
    for resource in WORKLOADS if custom else ():
        for key, document in stored[resource].items():
            for owner in (document["metadata"].get("ownerReferences") or ())[:ITEMS_MAX]:
                if row := custom.get(owner["uid"]):
                    row["targets"] = [*row.get("targets", ()), reference_of(resource, key)][:ITEMS_MAX]


def add_disks(objects: dict[str, ObjectRow], stored: Stored) -> None:
    """Give each bound claim its `disk`."""
    attachments = {
        (attachment["spec"].get("source") or {}).get("persistentVolumeName"): attachment
        for attachment in stored["volumeattachments"].values()
    }
    for key, claim in stored[CLAIMS].items():
        name = claim["spec"].get("volumeName", "")
        volume = stored["persistentvolumes"].get(name)
        if volume is None:
            continue
        node = find_volume_node(volume)
        state: DiskState = "detached" if "csi" in volume["spec"] else ""
        if node:
            state = "local"
        elif attachment := attachments.get(name):
            node = attachment["spec"]["nodeName"]
            state = "attached" if (attachment.get("status") or {}).get("attached") else "attaching"
            if "deletionTimestamp" in attachment["metadata"]:
                state = "detaching"
        objects[reference_of(CLAIMS, key)]["disk"] = {"volume": name, "node": shorten(node), "state": state}


def find_volume_node(volume: Document) -> str:
    """Return the only node that can reach a volume, or ""."""
    required = (volume["spec"].get("nodeAffinity") or {}).get("required") or {}
    for term in required.get("nodeSelectorTerms") or ():
        for requirement in term.get("matchExpressions") or ():
            is_host = (
                requirement.get("key") == "kubernetes.io/hostname" and requirement.get("operator") == "In"
            )
            if is_host and len(requirement.get("values") or ()) == 1:
                return requirement["values"][0]
    return ""
