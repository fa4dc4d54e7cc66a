"""The system pods of an installed cluster, as controllers, scheduler and kubelets have left them in etcd.

The kubelets start their containers in the first seconds of a cluster; see `PodWorker.is_prepared`.
"""

from .api.document import Document, key_of, merged
from .api.resources import BY_KIND, DaemonSet, ReplicaSet
from .api.resources.priorityclass import SYSTEM_CLASSES
from .apiserver.admission.default_tolerations import DEFAULTS, tolerates
from .apiserver.admission.service_account import with_token
from .apiserver.first_objects import make_entry
from .apiserver.names import generated_name
from .apiserver.storage import decode
from .cni.address_plan import node_address
from .controllers.daemonset import pod_for, pod_template
from .controllers.deployment import DESIRED_REPLICAS, HASH_LABEL, MAX_REPLICAS, REVISION, template_hash
from .controllers.ownership import new_pod, owner_reference
from .installation.addons import system_object
from .kernel.rng import Rng
from .kubelet.pod_actions import READY, RUNNING, PodWorker
from .kubelet.pod_status import status_of
from .kubelet.pod_workers import containers_of
from .kubelet.static_pods import mirror_pod, parse_manifest
from .runtime.containers import container_id


def dns_pods(deployment: Document, nodes: tuple[str, ...]) -> list[Document]:
    """Return the ReplicaSet and the pods of CoreDNS. They are on the control plane, because they were
    scheduled before a worker had joined."""
    deployment = as_stored(deployment)
    template = deployment["spec"]["template"]
    suffix, rng = template_hash(template, 0), Rng(0, "coredns")
    labels = {**template["metadata"]["labels"], HASH_LABEL: suffix}
    template = merged(template, {"metadata": {"labels": labels}})
    spec = {"replicas": 2, "selector": {"matchLabels": labels}, "template": template}
    replica_set = system_object("ReplicaSet", f"coredns-{suffix}", labels, spec=spec)
    replica_set["metadata"] |= {
        "annotations": {REVISION: "1", DESIRED_REPLICAS: "2", MAX_REPLICAS: "3"},
        "ownerReferences": [owner_reference(BY_KIND["Deployment"](deployment))],
    }
    pod = new_pod(ReplicaSet(as_stored(replica_set)), template)
    return [replica_set, *(admit_and_bind(pod, node, rng) for node in (nodes * 2)[:2])]


def daemon_pods(document: Document, nodes: tuple[str, ...]) -> list[Document]:
    """Return the running pods of a DaemonSet."""
    view = DaemonSet(as_stored(document))
    template, revision = pod_template(view), template_hash(view.template, 0)
    pods = [
        admit_and_bind(pod_for(view, template, node, revision), node, Rng(0, view.name + node))
        for node in nodes
    ]
    return [with_status(pod, running(as_stored(pod))) for pod in pods]


def mirror_pods(node: Document, manifests: dict[str, str]) -> list[Document]:
    """Return the mirror pods of a node. `manifests`: path → content."""
    pods = []
    for path, text in manifests.items():
        pod = parse_manifest(text, path, node["metadata"]["name"])
        assert not isinstance(pod, str), pod
        worker = running(pod)
        pods.append(with_status(mirror_pod(worker, as_stored(node)), worker))
    return pods


def as_stored(document: Document) -> Document:
    """Return an object with its uid and its defaults."""
    return decode(make_entry(document))


def admit_and_bind(pod: Document, node: str, rng: Rng) -> Document:
    """Return a new pod after admission and scheduling."""
    spec = with_token(pod["spec"], rng)
    tolerations = spec["tolerations"]
    missing = [
        default for default in DEFAULTS if not any(tolerates(other, default["key"]) for other in tolerations)
    ]
    spec = {
        **spec,
        "nodeName": node,
        "priority": SYSTEM_CLASSES[spec["priorityClassName"]],
        "preemptionPolicy": "PreemptLowerPriority",
        "tolerations": [*tolerations, *missing],
    }
    name = generated_name(pod["metadata"]["generateName"], rng)
    return {**pod, "metadata": {**pod["metadata"], "name": name}, "spec": spec}


def running(pod: Document) -> PodWorker:
    """Return what a kubelet knows about a pod in the network of its node, once it is ready."""
    uid, address = pod["metadata"]["uid"], node_address(pod["spec"]["nodeName"])
    worker = PodWorker(key_of(pod), uid, pod, (), 0, containers_of(pod["spec"]))
    worker.sandbox, worker.ip, worker.is_initialized = READY, address, True
    for name, container in worker.containers.items():
        container.stage, container.attempt, container.id = RUNNING, 0, container_id(uid, name, 0)
        container.has_image = True
    return worker


def with_status(pod: Document, worker: PodWorker) -> Document:
    return {**pod, "status": status_of(worker, worker.ip, 0)}
