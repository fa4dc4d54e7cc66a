"""Writes the address of the ingress controller into the Ingresses.

Source: the flag --publish-status-address of ingress-nginx, internal/ingress/status.

Simplified: the address of an Ingress is always that of its controller's node, never that of a load balancer.
The controller manager writes it, not the ingress controller itself.
"""

from collections.abc import Iterable, Iterator

from ..api.document import get
from ..api.ingress_controllers import controller_in
from ..api.resources import Pod
from ..client.informer import Event
from .controller import Cache, Controller, Watch, own_key
from .plan import Patch, Step, Why


def all_ingresses(event: Event, cache: Cache) -> Iterable[str]:
    """Return all Ingresses if an IngressClass or the pod of an ingress controller changed."""
    known, is_pod = cache.all("ingresses"), "containers" in event.document["spec"]
    return list(known) if known and (not is_pod or controller_in(event.document)) else ()


class IngressStatusController(Controller):
    """The keys are Ingresses."""

    name = "ingress-status"
    source = "nginx-ingress-controller"
    watches = (
        Watch("ingresses", own_key),
        Watch("ingressclasses", all_ingresses),
        Watch("pods", all_ingresses),
    )

    def reconcile(self, key: str, cache: Cache) -> Iterator[Step]:
        ingress = cache.find("ingresses", key)
        if ingress is None or "deletionTimestamp" in ingress["metadata"]:
            return
        pods = [
            Pod(pod)
            for pod in cache.all("pods").values()
            if (controller := controller_in(pod)) and controller.serves(ingress, cache.all("ingressclasses"))
        ]
        addresses = sorted({pod.host_ip: True for pod in pods if pod.is_ready and not pod.is_being_deleted})
        wanted = [{"ip": address} for address in addresses]
        if wanted != (get(ingress, "status.loadBalancer.ingress") or []):
            yield Why(f"Ingress {key} can be reached at {', '.join(addresses) or 'no address'}")
            yield Patch("ingresses", key, {"status": {"loadBalancer": {"ingress": wanted}}}, "status")
