"""Words that several sentences use: authors, lists, counts, instants."""

from collections.abc import Iterable, Sequence

from k8sarch.cluster.apiserver.authentication import CONTROLLER_MANAGER, is_controller
from k8sarch.cluster.apiserver.facts import ObjectStored, RequestRefused

WRITERS = {
    "system:kube-scheduler": "the scheduler",
    "system:kube-controller-manager": "the controller manager",
    "system:kube-proxy": "kube-proxy",
    "system:apiserver": "the API server itself",
    "kubernetes-admin": "kubectl",
}
CONTROLLERS = {
    "deployment": "the Deployment controller",
    "replicaset": "the ReplicaSet controller",
    "daemonset": "the DaemonSet controller",
    "statefulset": "the StatefulSet controller",
    "replicationcontroller": "the ReplicationController controller",
    "cronjob": "the CronJob controller",
    "horizontal-pod-autoscaler": "the HorizontalPodAutoscaler controller",
    "job": "the Job controller",
    "ttl-after-finished": "the controller of finished Jobs",
    "validatingadmissionpolicy-status": "the controller that checks admission policies",
    "endpoints": "the Endpoints controller",
    "endpointslice": "the EndpointSlice controller",
    "endpointslicemirroring": "the EndpointSlice mirroring controller",
    "ingress-status": "the ingress controller",
    "gateway": "the Gateway controller",
    "cloud-load-balancer": "the cloud controller manager",
    "website-operator": "the Website operator",
    "webhook-certificate": "kube-webhook-certgen",
    "node-ipam": "the controller of pod address ranges",
    "node-lifecycle": "the node controller",
    "taint-eviction": "the taint eviction controller",
    "garbage-collector": "the garbage collector",
    "pod-garbage-collector": "the pod garbage collector",
    "serviceaccount": "the service account controller",
    "root-ca-certificate-publisher": "the publisher of the cluster's certificate",
    "serviceaccount-token": "the token controller",
    "certificatesigningrequest-approving": "the approver of certificate requests",
    "certificatesigningrequest-signing": "the certificate signer",
    "certificatesigningrequest-cleaner": "the cleaner of certificate requests",
    "clusterrole-aggregation": "the ClusterRole aggregation controller",
    "disruption": "the disruption controller",
    "resourcequota": "the quota controller",
    "persistentvolume-binder": "the volume binder",
    "resourceclaim": "the ResourceClaim controller",
    "ephemeral-volume": "the ephemeral volume controller",
    "local-path-provisioner": "the provisioner of the StorageClass standard",
    "persistentvolume-attach-detach": "the attach/detach controller",
    "network-disk-provisioner": "the provisioner of network disks",
    "network-disk-attacher": "the driver of network disks",
    "network-disk-resizer": "the resizer of network disks",
    "namespace": "the namespace controller",
}
PROGRAMS = {
    "api-server": "the API server",
    "scheduler": "the scheduler",
    "controller-manager": "the controller manager",
    "kubelet": "the kubelet",
    "runtime": "the container runtime",
    "etcd": "etcd",
    "kube-proxy": "kube-proxy",
    "network-plugin": "the network plugin",
    "balancer": "the load balancer",
    "installer": "the installer",
    "api-client": "a client outside",
    "kubectl": "kubectl",
}


def seconds_of(instant: int) -> str:
    """Format an instant or a duration: 109.8 s."""
    return f"{instant / 1_000_000:.1f} s"


def duration_of(duration: int) -> str:
    """Format a duration in whole seconds, 1 s at least."""
    return f"{max(round(duration / 1_000_000), 1)} s"


def capital(text: str) -> str:
    """Capitalize the first letter, except for names that are written in lower case."""
    return (
        text if text.startswith(("kube-proxy", "etcd", "kubectl", "systemd")) else text[:1].upper() + text[1:]
    )


def listed(words: Sequence[str], most: int = 4) -> str:
    """a, b and c; or a, b, c and 5 more."""
    if len(words) > most:
        return f"{', '.join(words[: most - 1])} and {len(words) - most + 1} more"
    return words[0] if len(words) == 1 else f"{', '.join(words[:-1])} and {words[-1]}" if words else ""


def machine_names(names: Iterable[str]) -> str:
    """worker-1, worker-3 → workers 1 and 3; other names unchanged."""
    found = sorted(names, key=lambda name: (len(name), name))
    if len(found) > 1 and all(name.startswith("worker-") for name in found):
        return f"workers {listed([name.removeprefix('worker-') for name in found], 8)}"
    return listed(found, 8)


def counted(count: int, noun: str) -> str:
    """1 pod, 2 pods."""
    return f"{count} {noun}" if count == 1 else f"{count} {noun}s"


def program(address: str) -> str:
    """cp-3/controller-manager → the controller manager on cp-3."""
    machine, _, process = address.partition("/")
    name = PROGRAMS.get(process, process)
    return name if machine in ("", "workstation", "load-balancer", "users") else f"{name} on {machine}"


def author(user: str, client: str = "", agent: str = "") -> str:
    """Return who wrote: the controller if one of several did, else the program, with its machine if known."""
    if user.startswith("system:node:"):
        return f"the kubelet of {user.removeprefix('system:node:')}"
    machine = client.partition("/")[0]
    where = "" if machine in ("", "workstation", "users") else f" on {machine}"
    if client.endswith("/installer"):
        return PROGRAMS["installer"]
    unnamed = WRITERS[CONTROLLER_MANAGER] if is_controller(user) and agent else user.removeprefix("system:")
    return f"{CONTROLLERS.get(agent) or WRITERS.get(user, unnamed)}{where}"


def author_of(fact: ObjectStored | RequestRefused) -> str:
    """Return who wrote a revision, or sent a refused request."""
    user = getattr(fact, "by", "") or getattr(fact, "user", "")
    if hasattr(fact, "request"):
        client, agent = (fact.request[0], fact.request[5]) if fact.request else ("", "")
    else:
        client, agent = fact.client, fact.agent
    return author(user, client, agent) if user or agent else ""


def sentence_of(text: str) -> str:
    """Add a full stop if there is none."""
    return text if text.endswith((".", "?")) else f"{text}."


def short(path: str) -> str:
    """node.kubernetes.io/unreachable:NoExecute → unreachable:NoExecute."""
    return path.rpartition("/")[2]
