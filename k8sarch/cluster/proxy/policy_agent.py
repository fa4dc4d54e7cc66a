"""Copies the NetworkPolicies to the node.

Simplified: in a real cluster this is the agent of a network plugin, such as Calico or Cilium. Here it is a
part of kube-proxy, as in kube-router. It watches pods and namespaces only once there is a policy.
"""

from ..apiserver.authentication import ADD_ON_PREFIX
from ..client.client import Client
from ..client.informer import Event, Informer
from ..cni.dataplane import Dataplane
from ..cni.policies import Policies
from ..kernel.component import Component

AGENT = "network-plugin"


class PolicyAgent:
    """Watches the policies, and the pods and namespaces that they select."""

    def __init__(self, process: Component, client: Client, dataplane: Dataplane, woken_by: Informer) -> None:
        self.process = process  # makes this a part of kube-proxy, see `Component.die`
        self.client = client
        self.dataplane = dataplane
        client.users[AGENT] = ADD_ON_PREFIX + AGENT
        self.informers = [
            Informer(client, "networkpolicies", then=self.policy_changed, woken_by=woken_by, agent=AGENT)
        ]

    def policy_changed(self, event: Event) -> None:
        """Keep the newest version of a policy."""
        if len(self.informers) == 1:
            self.informers += [
                Informer(self.client, "pods", then=self.pod_changed, agent=AGENT),
                Informer(self.client, "namespaces", then=self.namespace_changed, agent=AGENT),
            ]
        known = self.known()
        if event.new is None:
            known.policies.pop(event.key, None)
        else:
            known.policies[event.key], known.because[event.key] = event.new, event.because

    def pod_changed(self, event: Event) -> None:
        """Keep the newest version of a pod under its address."""
        pods = self.known().pods
        old = ((event.old or {}).get("status") or {}).get("podIP")
        new = ((event.new or {}).get("status") or {}).get("podIP")
        if old and old != new and old in pods and pods[old]["metadata"]["uid"] == uid_of(event):
            del pods[old]
        if event.new is not None and new:
            pods[new] = event.new

    def namespace_changed(self, event: Event) -> None:
        """Keep the labels of a namespace."""
        labels = {} if event.new is None else event.new["metadata"].get("labels") or {}
        self.known().namespaces[event.key] = labels

    def known(self) -> Policies:
        """Return the policies of the node for a change. They remain when kube-proxy ends."""
        if self.dataplane.policies is None:
            self.dataplane.policies = Policies()
        self.dataplane.policies.decided.clear()
        return self.dataplane.policies


def uid_of(event: Event) -> str:
    """Return the uid of the object that changed."""
    document = event.old or event.new
    assert document is not None, "an event has at least one version"
    return document["metadata"]["uid"]
