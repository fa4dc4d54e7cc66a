"""Selects volumes for the unbound claims of a pod, once its node is chosen.

A pod whose claims wait for their first consumer is bound in two steps. First the scheduler writes its
decision: a free volume is reserved for the claim, or the claim is annotated with the node for its
provisioner. When the controllers have bound all claims, the pod is bound to the node.

Source: pkg/scheduler/framework/plugins/volumebinding/binder.go.
"""

from typing import Any, NamedTuple

from ..api.document import Document, get, key_of
from ..api.resources.storageclass import WAIT
from ..api.selectors import from_label_selector, selects
from ..api.volumes import (
    BIND_COMPLETED,
    BOUND_BY_CONTROLLER,
    NO_PROVISIONER,
    SELECTED_NODE,
    best_volume,
    claim_names,
    is_allowed_topology,
    is_reserved_for,
    reference_to,
    storage_of,
)
from ..client.informer import Informer
from ..kernel.cost import charge
from .snapshot import NodeInfo, PodInfo

CLAIMS, VOLUMES, CLASSES = "persistentvolumeclaims", "persistentvolumes", "storageclasses"
CSI_NODES, CSI_DRIVERS, CSI_CAPACITIES = "csinodes", "csidrivers", "csistoragecapacities"


class Decision(NamedTuple):
    """An unbound claim, and the volume that it gets; None if one is to be provisioned."""

    claim: Document
    volume: Document | None


class Volumes:
    """Read access to claims, volumes and StorageClasses, and the decisions about them."""

    def __init__(self, informers: dict[str, Informer]) -> None:
        self.informers = informers
        # volume → the claim for which it was chosen, until the informer shows its claimRef
        self.chosen: dict[str, str] = {}

    def cached(self, resource: str) -> dict[str, Document]:
        """Return all known objects of a kind."""
        informer = self.informers.get(resource)
        return {} if informer is None else informer.cache

    def waits(self, claim: Document) -> bool:
        """Return whether the claim is bound only when a pod needs it."""
        storage = self.cached(CLASSES).get(claim["spec"].get("storageClassName") or "")
        is_named = bool(claim["spec"].get("volumeName"))
        return not is_named and storage is not None and storage.get("volumeBindingMode") == WAIT

    def decide(self, claims: list[Document], node: NodeInfo) -> list[Decision] | None:
        """Return what to do with the unbound claims if their pod runs on `node`. None if one of them gets no
        volume there."""
        decisions: list[Decision] = []
        for claim in claims:
            if is_bound(claim):
                continue
            selected = get(claim, ("metadata", "annotations", SELECTED_NODE))
            if selected not in (None, node.name):
                return None
            volume = None if selected else self.free_volume(claim, node, decisions)
            storage = self.cached(CLASSES).get(claim["spec"].get("storageClassName") or "") or {}
            provisions = storage.get("provisioner", NO_PROVISIONER) != NO_PROVISIONER
            if volume is None and not (provisions and is_allowed_topology(storage, node.labels)):
                return None
            decisions.append(Decision(claim, volume))
        return decisions

    def has_capacity(self, claim: Document, node: NodeInfo) -> bool:
        """Return whether the driver of a claim has room for it near `node`, or reports no capacities."""
        name, size = claim["spec"]["storageClassName"], storage_of(claim, "spec.resources.requests.storage")
        driver = self.cached(CSI_DRIVERS).get(self.cached(CLASSES)[name]["provisioner"]) or {}
        if not get(driver, "spec.storageCapacity"):
            return True
        charge(3 * len(self.cached(CSI_CAPACITIES)))
        return any(
            each.get("storageClassName") == name
            and (storage_of(each, "maximumVolumeSize") or storage_of(each, "capacity")) >= size
            and selects(from_label_selector(each.get("nodeTopology")), node.labels)
            for each in self.cached(CSI_CAPACITIES).values()
        )

    def free_volume(self, claim: Document, node: NodeInfo, decisions: list[Decision]) -> Document | None:
        """Return the best volume that was not chosen for another claim."""
        charge(len(self.cached(VOLUMES)) + len(decisions) // 5)
        taken = {each.volume["metadata"]["name"] for each in decisions if each.volume is not None}
        free = [
            volume
            for name, volume in self.cached(VOLUMES).items()
            if name not in taken and self.chosen.get(name, key_of(claim)) == key_of(claim)
        ]
        return best_volume(claim, free, (node.name, node.labels))

    def forget(self, pod: PodInfo) -> None:
        """Forget which volumes were chosen for a pod, after its binding failed."""
        claims = [f"{pod.namespace}/{name}" for name in claim_names(pod.document)]
        self.chosen = {volume: claim for volume, claim in self.chosen.items() if claim not in claims}

    def changes(self, decision: Decision, node: str) -> tuple[str, Document, dict[str, Any]]:
        """Return (resource, object, patch) that carries out a decision, and remember the chosen volume."""
        claim, volume = decision
        if volume is None:
            return CLAIMS, claim, {"metadata": {"annotations": {SELECTED_NODE: node}}}
        self.chosen[volume["metadata"]["name"]] = key_of(claim)
        metadata: dict[str, Any] = {"resourceVersion": volume["metadata"]["resourceVersion"]}
        if not is_reserved_for(volume, claim):
            metadata["annotations"] = {BOUND_BY_CONTROLLER: "yes"}
        return VOLUMES, volume, {"metadata": metadata, "spec": {"claimRef": reference_to(claim)}}


def is_bound(claim: Document) -> bool:
    """Return whether the claim has its volume."""
    annotations = claim["metadata"].get("annotations") or {}
    return bool(claim["spec"].get("volumeName")) and BIND_COMPLETED in annotations
