"""Installs the sample application: applies its manifests three seconds after the machines get power.

This is recorded as a user's command, so that the causes of every pod of the application lead back to it.
While the control plane is starting, refused requests are repeated every second.
"""

from ..api.document import Document
from ..api.resources import BY_KIND
from ..client.client import Client, Reply
from ..kernel.clock import seconds
from ..kernel.component import Component
from ..kernel.facts import CommandGiven
from ..kernel.journal import Causes
from ..kernel.machine import Machine
from .shop import shop_objects

START_DELAY = seconds(3)
RETRY_DELAY = seconds(1)
IGNORED_REASONS = ("AlreadyExists", "BadRequest", "Invalid")  # trying again would not help
TRIES_MAX = 10  # of an object that is refused
TOPOLOGY_LABELS = ("kubernetes.io/hostname", "topology.kubernetes.io/zone", "topology.kubernetes.io/region")


class Installer(Component):
    """Creates the objects of the application and of the cluster spec, one after the other. First it
    gives the `nodes` their labels and taints."""

    def __init__(
        self,
        machine: Machine,
        name: str,
        app: str,
        objects: tuple[Document, ...],
        nodes: tuple[Document, ...] = (),
    ) -> None:
        super().__init__(machine, name)
        self.client = Client(self, user="kubernetes-admin")
        self.app = app
        self.waiting: list[Document] = [*nodes, *(shop_objects() if app == "shop" else ()), *objects]
        self.nodes_left = len(nodes)
        self.refusals = 0  # of the first object that waits

    def start(self) -> None:
        self.client.start()
        if self.waiting:
            self.after(START_DELAY, self.open, because=())

    def receive(self, message: object, sender: str) -> None:
        assert self.client.handle(message, sender), f"{self.address} cannot be sent {message!r}"

    def open(self, _: None) -> None:
        """Record the command and create the first object."""
        what = "the shop" if self.app == "shop" else "the objects of this cluster"
        number = self.record(CommandGiven(f"open {self.app}", f"You opened {what}"), because=())
        self.create_next((number,))

    def create_next(self, because: Causes) -> None:
        """Create the next object."""
        if not self.waiting:
            return
        document = self.waiting[0]
        if self.nodes_left:
            metadata = document["metadata"]
            labels = dict.fromkeys(TOPOLOGY_LABELS) | metadata.get("labels", {})
            patch = {"metadata": {"labels": labels}, "spec": document.get("spec", {})}
            self.client.patch(
                "nodes", metadata["name"], patch=patch, then=self.answered, argument=because, because=because
            )
        else:
            plural = BY_KIND[document["kind"]].plural
            self.client.create(plural, document, then=self.answered, argument=because, because=because)

    def answered(self, reply: Reply, because: Causes) -> None:
        """Continue with the next object, or retry after an error."""
        self.refusals += 400 <= reply.code < 500
        if reply.ok or reply.reason in IGNORED_REASONS or self.refusals == TRIES_MAX:
            del self.waiting[0]
            self.nodes_left, self.refusals = max(self.nodes_left - 1, 0), 0
            self.create_next(because)
        else:
            self.after(RETRY_DELAY, self.create_next, because, because=because)
