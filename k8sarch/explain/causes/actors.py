"""Finds the component that brought about a fact, so that a page can show its symbol."""

from k8sarch.cluster.apiserver import facts as apiserver
from k8sarch.cluster.apiserver.authentication import is_controller
from k8sarch.cluster.client.facts import LeadershipAcquired, LeadershipLost
from k8sarch.cluster.controllers import facts as controllers
from k8sarch.cluster.etcd import facts as etcd
from k8sarch.cluster.kernel.journal import Fact
from k8sarch.cluster.kubelet import facts as kubelet
from k8sarch.cluster.proxy import facts as proxy
from k8sarch.cluster.runtime import facts as runtime
from k8sarch.cluster.scheduler import facts as scheduler

COMPONENTS_BY_MODULE = {
    apiserver.__name__: "api-server",
    controllers.__name__: "controller-manager",
    etcd.__name__: "etcd",
    kubelet.__name__: "kubelet",
    proxy.__name__: "kube-proxy",
    runtime.__name__: "runtime",
    scheduler.__name__: "scheduler",
}
COMPONENTS_BY_USER = {
    "system:apiserver": "api-server",
    "system:kube-controller-manager": "controller-manager",
    "system:kube-proxy": "kube-proxy",
    "system:kube-scheduler": "scheduler",
}


def find_actor(fact: Fact) -> str:
    """Return the name of the component, such as "kubelet", or "" if it was none of them."""
    if isinstance(fact, apiserver.ObjectStored):
        return _find_writer(fact.by)
    if isinstance(fact, LeadershipAcquired | LeadershipLost):
        program = fact.leader.partition("/")[2]
    else:
        program = getattr(fact, "process", "")
    if program in COMPONENTS_BY_MODULE.values():
        return program
    return COMPONENTS_BY_MODULE.get(type(fact).__module__, "")


def _find_writer(user: str) -> str:
    if user.startswith("system:node:"):
        return "kubelet"
    return "controller-manager" if is_controller(user) else COMPONENTS_BY_USER.get(user, "")
