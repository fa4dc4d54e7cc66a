"""Decides which of a cluster's own objects are left out of pictures, lists and checks.

These are the system pods that kubeadm installs, their owners and Services, and the Nodes of the control
plane. A lesson asks for them with `system_pods` in its ClusterSpec, and a learner with a switch. What a user
puts into kube-system or on a control plane node is not left out.
"""

from typing import NamedTuple

from k8sarch.cluster.apiserver.facts import ObjectStored, RequestRefused
from k8sarch.cluster.client.facts import ConnectionLost, Relisted
from k8sarch.cluster.controllers.facts import PlanMade, PlanRefused
from k8sarch.cluster.kernel.journal import Fact
from k8sarch.cluster.kubelet.facts import ManifestRejected, PodAccepted, PodKilled, ProbeFailed
from k8sarch.cluster.outside.facts import BackendSilent
from k8sarch.cluster.proxy.facts import RulesRemoved, RulesSynced
from k8sarch.cluster.runtime.facts import ImagePullFailed

CONTROL_PLANE = "cp-"  # how the names of its machines begin
# Component → the name of its static pod and manifest
STATIC_PODS = {
    "etcd": "etcd",
    "api-server": "kube-apiserver",
    "scheduler": "kube-scheduler",
    "controller-manager": "kube-controller-manager",
}
NODE_PROGRAMS = ("kubelet", "runtime", "kube-proxy")
MIRRORS = tuple(f"kube-system/{name}-{CONTROL_PLANE}" for name in STATIC_PODS.values())
DAEMONS = ("kube-system/kube-proxy", "kube-system/kindnet")
DNS = ("kube-system/coredns", "kube-system/kube-dns")
OMITTED_PREFIXES = {"": MIRRORS + DAEMONS + DNS, "dns": MIRRORS + DAEMONS, "all": ()}  # how their keys begin


class Scope(NamedTuple):
    """What is shown. `system_pods` is "", "dns" or "all"."""

    system_pods: str = ""

    def omits_object(self, key: str) -> bool:
        """Whether the object with this "namespace/name" is left out."""
        return key.startswith(OMITTED_PREFIXES[self.system_pods])

    def omits_node(self, name: str) -> bool:
        return self.system_pods != "all" and name.startswith(CONTROL_PLANE) and name[3:].isdigit()

    def omits_process(self, address: str) -> bool:
        """Whether the routine work of a process is left out."""
        machine, _, program = address.partition("/")
        return program == "network-plugin" or (program not in STATIC_PODS and self.omits_node(machine))

    def omits(self, fact: Fact) -> bool:
        """Whether a fact is only about things that are left out."""
        if isinstance(fact, ObjectStored):
            return self._omits_write(fact)
        if isinstance(fact, RequestRefused):
            return not fact.routine and fact.user.startswith("system:") and self._omits_write(fact)
        if isinstance(fact, (PlanMade, PlanRefused)):
            return self.omits_object(fact.key) or self.omits_node(fact.key)
        if isinstance(fact, (RulesSynced, RulesRemoved)):
            return self.omits_object(fact.service) or self.omits_node(fact.node)
        if isinstance(fact, (ConnectionLost, Relisted, BackendSilent)):
            return self.omits_process(fact.client)
        if isinstance(fact, (PodAccepted, PodKilled, ProbeFailed)) and component_of(fact.pod):
            return False  # they tell why a component does not run
        if isinstance(fact, (ManifestRejected, ImagePullFailed)):
            return False
        if pod := getattr(fact, "pod", ""):
            return self.omits_object(pod)
        return self.omits_node(getattr(fact, "node", ""))

    def _omits_write(self, fact: ObjectStored | RequestRefused) -> bool:
        if fact.resource.startswith("nodes"):
            return self.omits_node(fact.name or "")
        return fact.namespace == "kube-system" and self.omits_object(f"kube-system/{fact.name}")


def component_of(pod: str) -> str:
    """Return the address of the component that runs in the static pod with this key, or ""."""
    for program, prefix in zip(STATIC_PODS, MIRRORS, strict=True):
        if pod.startswith(prefix):
            return f"{CONTROL_PLANE}{pod.removeprefix(prefix)}/{program}"
    return ""


def component_with_manifest(machine: str, path: str) -> str:
    """Return the address of the component whose manifest usually has the name of this file, or ""."""
    return next(
        (f"{machine}/{program}" for program, name in STATIC_PODS.items() if path.endswith(f"/{name}.yaml")),
        "",
    )
