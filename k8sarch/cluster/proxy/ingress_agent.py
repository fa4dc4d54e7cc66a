"""Copies the Ingresses and their classes to the node, for the ingress controllers that run on it.

Simplified: a real ingress controller watches the API itself, with the service account of its pod.
"""

from ..api.document import Document
from ..apiserver.authentication import ADD_ON_PREFIX
from ..client.client import Client
from ..client.informer import Event, Informer
from ..cni.dataplane import Dataplane
from ..kernel.component import Component

AGENT = "ingress-controller"


class IngressAgent:
    """Watches the Ingresses."""

    def __init__(self, process: Component, client: Client, dataplane: Dataplane, woken_by: Informer) -> None:
        self.process = process  # makes this a part of kube-proxy, see `Component.die`
        self.dataplane = dataplane
        client.users[AGENT] = ADD_ON_PREFIX + AGENT
        self.informer = Informer(
            client, "ingresses", then=self.ingress_changed, woken_by=woken_by, agent=AGENT
        )
        self.classes = Informer(
            client, "ingressclasses", then=self.class_changed, woken_by=woken_by, agent=AGENT
        )

    def ingress_changed(self, event: Event) -> None:
        keep(self.dataplane.ingresses, event)

    def class_changed(self, event: Event) -> None:
        keep(self.dataplane.ingress_classes, event)


def keep(objects: dict[str, Document], event: Event) -> None:
    if event.new is None:
        objects.pop(event.key, None)
    else:
        objects[event.key] = event.new
