"""Writes the address of the ingress controller into the Ingresses.

Source: the flag --publish-status-address of ingress-nginx, internal/ingress/status.

Simplified: upstream the ingress controller does this, which is not a part of Kubernetes. Its address is that
of its node, and it takes Ingresses of every class.
"""

from collections.abc import Iterable, Iterator

from ..api.document import get
from ..api.resources import Pod
from ..api.resources.ingress import is_ingress_controller
from ..client.informer import Event
from .controller import Cache, Controller, Watch, itself
from .plan import Patch, Step, Why


def all_ingresses(event: Event, cache: Cache) -> Iterable[str]:
    """Return all Ingresses if the pod of an ingress controller changed."""
    pod = event.document
    known = cache.all("ingresses")
    return list(known) if known and pod is not None and is_ingress_controller(pod) else ()


class IngressStatusController(Controller):
    """The keys are Ingresses."""

    name = "ingress-status"
    source = "nginx-ingress-controller"
    watches = (Watch("ingresses", itself), Watch("pods", all_ingresses))

    def reconcile(self, key: str, cache: Cache) -> Iterator[Step]:
        ingress = cache.find("ingresses", key)
        if ingress is None or "deletionTimestamp" in ingress["metadata"]:
            return
        pods = [Pod(pod) for pod in cache.all("pods").values() if is_ingress_controller(pod)]
        addresses = sorted({pod.host_ip: True for pod in pods if pod.is_ready and not pod.is_being_deleted})
        wanted = [{"ip": address} for address in addresses]
        if wanted != (get(ingress, "status.loadBalancer.ingress") or []):
            yield Why(f"Ingress {key} can be reached at {', '.join(addresses) or 'no address'}")
            yield Patch("ingresses", key, {"status": {"loadBalancer": {"ingress": wanted}}}, "status")
