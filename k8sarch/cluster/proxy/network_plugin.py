"""The agent of the network plugin. It copies the NetworkPolicies to its node.

It watches pods and namespaces only once there is a policy.
"""

from ..apiserver.authentication import SYSTEM_ACCOUNT_PREFIX
from ..client.client import Client
from ..client.informer import Event, Informer
from ..cni.dataplane import dataplane_of
from ..cni.policies import Policies
from ..kernel.component import Component
from ..kernel.machine import Machine


class NetworkPlugin(Component):
    """Watches the policies, and the pods and namespaces that they select."""

    def __init__(self, machine: Machine, name: str) -> None:
        super().__init__(machine, name)
        self.client = Client(self, f"{SYSTEM_ACCOUNT_PREFIX}kindnet")
        self.dataplane = dataplane_of(self)
        self.informers = [Informer(self.client, "networkpolicies", then=self.policy_changed)]

    def start(self) -> None:
        self.dataplane.policies = None
        self.client.start()

    def receive(self, message: object, sender: str) -> None:
        is_handled = self.client.handle(message, sender)
        assert is_handled, f"{self.address} cannot be sent {message!r}"

    def policy_changed(self, event: Event) -> None:
        """Keep the newest version of a policy."""
        if len(self.informers) == 1:
            self.informers += [
                Informer(self.client, "pods", then=self.pod_changed),
                Informer(self.client, "namespaces", then=self.namespace_changed),
            ]
        node_policies = self.known()
        if event.new is None:
            node_policies.policies.pop(event.key, None)
        else:
            node_policies.policies[event.key], node_policies.because[event.key] = event.new, event.because

    def pod_changed(self, event: Event) -> None:
        """Keep the newest version of a pod under its address."""
        pods = self.known().pods
        old = ((event.old or {}).get("status") or {}).get("podIP")
        new = ((event.new or {}).get("status") or {}).get("podIP")
        if old and old != new and old in pods and pods[old]["metadata"]["uid"] == uid_of(event):
            del pods[old]
        if event.new is not None and new and not event.new["spec"].get("hostNetwork"):
            pods[new] = event.new

    def namespace_changed(self, event: Event) -> None:
        """Keep the labels of a namespace."""
        labels = {} if event.new is None else event.new["metadata"].get("labels") or {}
        self.known().namespaces[event.key] = labels

    def known(self) -> Policies:
        """Return the policies of the node for a change. They remain when the agent ends."""
        if self.dataplane.policies is None:
            self.dataplane.policies = Policies()
        self.dataplane.policies.decided.clear()
        return self.dataplane.policies


def uid_of(event: Event) -> str:
    """Return the uid of the object that changed."""
    document = event.old or event.new
    assert document is not None, "an event has at least one version"
    return document["metadata"]["uid"]
