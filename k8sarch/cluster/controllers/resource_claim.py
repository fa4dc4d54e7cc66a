"""Creates the ResourceClaims of pods from their templates, and deletes them when the pod has ended.

Source: pkg/controller/resourceclaim/controller.go.
"""

from collections.abc import Iterable, Iterator

from ..api.document import Document, get, key_of
from ..api.resource import owner_reference
from ..api.resources import Pod
from ..api.resources.resourceclaim import GROUP
from ..client.informer import Event
from .controller import Cache, Controller, Watch, controller_of
from .plan import Create, Delete, Patch, Step, Why, WriteEvent

CLAIMS, TEMPLATES = "resourceclaims", "resourceclaimtemplates"
POD_CLAIM_NAME = "resource.kubernetes.io/pod-claim-name"


def with_claims(event: Event, cache: Cache) -> Iterable[str]:
    """Return the key of a pod that claims devices."""
    return (event.key,) if event.document["spec"].get("resourceClaims") else ()


def pod_of_claim(event: Event, cache: Cache) -> Iterable[str]:
    key = controller_of(event.document, "Pod")
    return (key,) if key else ()


def waiting_pods(event: Event, cache: Cache) -> Iterable[str]:
    """Return the pods in the namespace of a template that claim devices."""
    pods = cache.group("pods", "namespace", event.document["metadata"]["namespace"])
    return [key for key, pod in pods.items() if pod["spec"].get("resourceClaims")]


class ResourceClaimController(Controller):
    """The keys are pods."""

    name = "resourceclaim"
    source = "resource_claim"
    watches = (Watch("pods", with_claims), Watch(CLAIMS, pod_of_claim), Watch(TEMPLATES, waiting_pods))

    def reconcile(self, key: str, cache: Cache) -> Iterator[Step]:
        document = cache.find("pods", key)
        if document is None or "deletionTimestamp" in document["metadata"]:
            return  # the garbage collector deletes the claims
        pod = Pod(document)
        owned = {
            get(claim, ("metadata", "annotations", POD_CLAIM_NAME)): claim
            for claim in cache.group(CLAIMS, "owners", pod.uid).values()
        }
        owned.pop(None, None)
        if pod.is_terminal:
            for claim in owned.values():
                yield Why(f"Pod {key} has ended: its claim {key_of(claim)} is deleted")
                yield Delete(CLAIMS, claim)
            return
        statuses = []
        for entry in get(document, "spec.resourceClaims", ()):
            if entry["name"] in owned:
                name = owned[entry["name"]]["metadata"]["name"]
                statuses.append({"name": entry["name"], "resourceClaimName": name})
            elif entry.get("resourceClaimTemplateName"):
                yield from create_claim(pod, entry, cache)
        if statuses and statuses != get(document, "status.resourceClaimStatuses"):
            yield Why(f"Pod {key} learns the names of its claims for devices")
            yield Patch("pods", key, {"status": {"resourceClaimStatuses": statuses}}, "status")


def create_claim(pod: Pod, entry: Document, cache: Cache) -> Iterator[Step]:
    """Create the claim for one entry of a pod's `resourceClaims`."""
    name = entry["resourceClaimTemplateName"]
    template = cache.find(TEMPLATES, f"{pod.namespace}/{name}")
    if template is None:
        message = (
            f'PodResourceClaim {entry["name"]}: resource claim template "{name}": '
            f'resourceclaimtemplate.resource.k8s.io "{name}" not found'
        )
        yield WriteEvent(pod.document, "Warning", "FailedResourceClaimCreation", message)
        return
    given = get(template, "spec.metadata", {})
    metadata = {
        **({"labels": given["labels"]} if given.get("labels") else {}),
        "annotations": {**get(given, "annotations", {}), POD_CLAIM_NAME: entry["name"]},
        "generateName": f"{pod.name}-{entry['name']}-",
        "namespace": pod.namespace,
        "ownerReferences": [owner_reference(pod)],
    }
    spec = get(template, "spec.spec", {})
    yield Why(f"Pod {pod.key} needs a claim for its devices {entry['name']}")
    yield Create(CLAIMS, {"apiVersion": GROUP, "kind": "ResourceClaim", "metadata": metadata, "spec": spec})
