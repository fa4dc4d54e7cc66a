"""Sorts the objects of the input: which are workloads, whose pods are where, and what is left out."""

import re
from collections import Counter
from collections.abc import Sequence

from k8sarch.cluster.api.document import Document, get, key_of, merged
from k8sarch.cluster.api.errors import BadRequest
from k8sarch.cluster.api.pod_state import is_active
from k8sarch.cluster.api.resources import BY_KIND
from k8sarch.cluster.api.schema import conformed

from ..workloads import (
    BATCH,
    CONTROLLERS,
    NOT_LASTING,
    SYSTEM_NAMESPACES,
    find_controller,
    find_workload_key,
    identify,
)
from .cleaning import replace_data
from .reading import InputError, Source

READ_KINDS = (
    *CONTROLLERS,
    *BATCH,
    *("Pod", "Node", "Namespace", "Service", "Ingress", "ConfigMap", "Secret", "ServiceAccount"),
    *("PersistentVolumeClaim", "PersistentVolume", "StorageClass", "PriorityClass", "PodDisruptionBudget"),
    *("HorizontalPodAutoscaler", "LimitRange", "ResourceQuota"),
)
# Every cluster makes these, and Helm keeps a copy of all values in its Secrets.
GENERATED = ("Service/default/kubernetes", "ConfigMap/*/kube-root-ca.crt", "ServiceAccount/*/default")
GENERATED_SECRETS = ("helm.sh/release.v1", "kubernetes.io/service-account-token")
# Custom kinds whose controller creates pods. Their pods must not seem to have passed.
POD_FIELDS = ("replicas", "instances", "numberOfInstances", "members", "template", "nodeSets")

NO_EFFECT = "They do not decide where pods run, or need a program that does not run here"
SYSTEM = "They belong to Kubernetes itself, and the simulated cluster has its own"
RECREATED = "Their controllers create them again"
REPEATED = "A later object has the same name, and replaces it"
OTHER_NAMESPACE = "They are in other namespaces"


class Inventory:
    """The objects of the input that matter, by their keys, such as "Deployment/shop/web".

    `pods`: the running pods of each workload. `other_pods`: those that belong to none. `dropped`: how many
    objects of each kind are left out, by the reason. `untested`: why workloads are left out, by their keys.
    """

    def __init__(self, sources: Sequence[Source], namespaces: Sequence[str]) -> None:
        """Keep only the objects in `namespaces`, if there are any. Raises InputError."""
        self.objects: dict[str, Document] = {}
        self.origins: dict[str, str] = {}
        self.workloads: dict[str, Document] = {}
        self.pods: dict[str, list[Document]] = {}
        self.other_pods: list[Document] = []
        self.dropped: dict[str, Counter[str]] = {}
        self.untested: dict[str, str] = {}
        self.scaled_objects: list[Document] = []  # the autoscalers of KEDA, unchecked
        self._namespaces = namespaces
        for source in sources:
            self._add(source)
        for kind in (*CONTROLLERS, *BATCH):
            for document in self.of_kind(kind):
                self._sort_controller(document)
        for pod in self.of_kind("Pod"):
            self._sort_pod(pod)

    def of_kind(self, kind: str) -> list[Document]:
        return [document for document in self.objects.values() if document["kind"] == kind]

    def drop(self, document: Document, reason: str) -> None:
        self.dropped.setdefault(reason, Counter())[_clean_name(document["kind"])] += 1

    def _add(self, source: Source) -> None:
        document = source.document
        kind = BY_KIND.get(document["kind"])
        group = document["apiVersion"].rpartition("/")[0]
        if kind is None or kind.kind not in READ_KINDS or group not in (kind.group(), "extensions"):
            self._add_other(source)
            return
        is_generated = document.get("type") in GENERATED_SECRETS
        document = _decode(source)
        key, metadata = identify(document), document["metadata"]
        is_generated |= key in GENERATED or f"{kind.kind}/*/{metadata['name']}" in GENERATED
        is_generated |= kind.kind == "PriorityClass" and metadata["name"].startswith("system-")
        namespace = metadata["name"] if kind.kind == "Namespace" else metadata.get("namespace")
        if reason := SYSTEM if is_generated else self._check_namespace(namespace):
            self.drop(document, reason)
            if kind.kind == "Pod" and _is_running(document):
                self.other_pods.append(document)
        else:
            if key in self.objects:
                self.drop(document, REPEATED)
            self.objects[key], self.origins[key] = document, source.origin

    def _add_other(self, source: Source) -> None:
        document = source.document
        self.drop(document, NO_EFFECT)
        namespace = str(get(document, "metadata.namespace", "default"))
        if document["kind"] == "ScaledObject":
            self.scaled_objects.append(document)
        is_template = document["kind"].endswith(("Secret", "Template", "Definition"))
        if (
            _mentions_pods(document.get("spec"), depth=3)
            and not is_template
            and not self._check_namespace(namespace)
        ):
            key = "/".join(map(_clean_name, (document["kind"], namespace, get(document, "metadata.name"))))
            self.untested[key] = "An operator creates its pods, and no operator runs here."
            self.origins[key] = source.origin

    def _check_namespace(self, namespace: str | None) -> str:
        """Return why the objects of a namespace are left out, or ""."""
        if namespace in SYSTEM_NAMESPACES:
            return SYSTEM
        return OTHER_NAMESPACE if namespace and self._namespaces and namespace not in self._namespaces else ""

    def _sort_controller(self, document: Document) -> None:
        key, owner = identify(document), find_controller(document)
        is_old_revision = document["kind"] == "ReplicaSet" and owner and not get(document, "spec.replicas")
        has_known_owner = owner in self.workloads or owner in self.untested
        if is_old_revision or (has_known_owner and document["kind"] in ("ReplicaSet", "Job")):
            self.drop(document, RECREATED)
            return
        self.untested.pop(owner, None)  # the operator has done its work
        if document["kind"] in BATCH:
            self.untested[key] = NOT_LASTING
        else:
            self.workloads[key] = document

    def _sort_pod(self, pod: Document) -> None:
        key, owner = find_workload_key(pod, self.workloads), find_controller(pod)
        is_hook = "helm.sh/hook" in get(pod, "metadata.annotations", ())
        if not owner and not is_hook and is_active(pod) and get(pod, "spec.restartPolicy") != "Never":
            self.workloads[key] = pod
        else:
            self.drop(pod, RECREATED if key in self.workloads else NO_EFFECT)
            if not owner and not is_hook and is_active(pod):
                self.untested[key] = NOT_LASTING
        if not _is_running(pod):
            return
        if key in self.workloads:
            self.pods.setdefault(key, []).append(pod)
            return
        self.other_pods.append(pod)
        if owner and not owner.startswith(("Job/", "Node/")):
            self.untested.setdefault(owner, "The input has its pods, but no controller that runs here.")
            self.origins.setdefault(owner, self.origins[identify(pod)])


def _mentions_pods(spec: object, depth: int) -> bool:
    if not isinstance(spec, dict) or not depth:
        return False
    return any(field in POD_FIELDS or _mentions_pods(value, depth - 1) for field, value in spec.items())


def _clean_name(name: object) -> str:
    """Nothing validates the names in a custom object, and they are printed in a terminal."""
    return re.sub(r"[^\w.:-]", "?", str(name)[:253], flags=re.ASCII)


def _is_running(pod: Document) -> bool:
    return bool(get(pod, "spec.nodeName")) and is_active(pod)


def _decode(source: Source) -> Document:
    """Convert an object to the current API version, and drop unknown fields. Raises InputError."""
    document, kind = source.document, BY_KIND[source.document["kind"]]
    if kind.kind in ("ConfigMap", "Secret"):
        document = replace_data(document)
    is_old = document["apiVersion"] != kind.api_version
    ignored = {"metadata": {"managedFields": None}} | (
        {} if kind.kind in ("Node", "Pod") else {"status": None}
    )
    try:
        document, _unknown = conformed(
            kind.kind, merged(document, ignored | {"apiVersion": kind.api_version})
        )
    except BadRequest as error:
        raise InputError(f"{source.origin}: {error}") from None
    metadata = document["metadata"]
    if not metadata.get("name"):
        if not metadata.get("generateName"):
            raise InputError(f"{source.origin}: This {kind.kind} has no metadata.name.")
        metadata = metadata | {"name": metadata["generateName"].rstrip("-.")}
    namespace = metadata.get("namespace") or "default" if kind.namespaced else None
    document = document | {"metadata": merged(metadata, {"namespace": namespace})}
    if kind.kind in CONTROLLERS and not get(document, "spec.template.spec.containers"):
        raise InputError(f"{source.origin}: The {kind.kind} {key_of(document)} has no containers.")
    if is_old and kind.kind in CONTROLLERS and not get(document, "spec.selector"):  # it was optional
        labels = get(document, "spec.template.metadata.labels", {})
        document = merged(document, {"spec": {"selector": {"matchLabels": labels}}})
    return document
