"""Creates the claims for the generic ephemeral volumes of pods. They are deleted with their pod.

Source: pkg/controller/volume/ephemeral/controller.go.
"""

from collections.abc import Iterable, Iterator

from ..api.document import get
from ..api.resource import owner_reference
from ..api.resources import Pod
from ..api.volumes import ephemeral_claims, foreign_owner
from ..client.informer import Event
from .controller import Cache, Controller, Watch
from .plan import Create, Step, Why, WriteEvent


def with_ephemeral_volume(event: Event, cache: Cache) -> Iterable[str]:
    """Return the key of a new pod that has a generic ephemeral volume."""
    volumes = get(event.new or {}, "spec.volumes", ())
    return (event.key,) if event.old is None and any("ephemeral" in volume for volume in volumes) else ()


def pods_of_claim(event: Event, cache: Cache) -> Iterable[str]:
    """Return the pods that have lost a claim, or whose claim this controller has created."""
    pods = cache.group("pods", "claims", event.key) if event.new is None or event.old is None else {}
    return [key for key, pod in pods.items() if ephemeral_claims(pod)]


class EphemeralVolumeController(Controller):
    """The keys are pods."""

    name = "ephemeral-volume"
    source = "ephemeral_volume"
    watches = (Watch("pods", with_ephemeral_volume), Watch("persistentvolumeclaims", pods_of_claim))

    def reconcile(self, key: str, cache: Cache) -> Iterator[Step]:
        document = cache.find("pods", key)
        if document is None or "deletionTimestamp" in document["metadata"]:
            return
        pod = Pod(document)
        for name, volume in ephemeral_claims(document).items():
            if claim := cache.find("persistentvolumeclaims", f"{pod.namespace}/{name}"):
                if why := foreign_owner(claim, document):
                    message = f"ephemeral volume {volume['name']}: {why}"
                    yield WriteEvent(document, "Warning", "FailedBinding", message)
                continue
            template = volume["ephemeral"].get("volumeClaimTemplate") or {}
            metadata = {
                **(template.get("metadata") or {}),
                "name": name,
                "namespace": pod.namespace,
                "ownerReferences": [owner_reference(pod)],
            }
            yield Why(f"Pod {key} needs a claim for its volume {volume['name']}")
            yield Create(
                "persistentvolumeclaims",
                {
                    "apiVersion": "v1",
                    "kind": "PersistentVolumeClaim",
                    "metadata": metadata,
                    "spec": template.get("spec") or {},
                },
            )
