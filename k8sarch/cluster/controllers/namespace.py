"""Deletes the contents of a terminating namespace, pods first, then removes its finalizer.

Source: pkg/controller/namespace/deletion/namespaced_resources_deleter.go, v1.34 (OrderedNamespaceDeletion).
"""

from collections import Counter
from collections.abc import Iterator

from ..api.document import Document, get, replaced
from ..api.resources import BY_PLURAL, RESOURCES
from ..api.times import timestamp
from ..kernel.clock import seconds
from .controller import DEFINITIONS, OWNED, Cache, Controller, Watch, itself
from .facts import counted_in_words
from .plan import Empty, Requeue, Step, Update, Why

NAMESPACED = tuple(
    resource.plural
    for resource in RESOURCES
    if resource.namespaced and resource.plural != "pods" and "deletecollection" in resource.verbs
)


SUCCEEDED = (
    (
        "NamespaceDeletionDiscoveryFailure",
        "False",
        "ResourcesDiscovered",
        "All resources successfully discovered",
    ),
    (
        "NamespaceDeletionGroupVersionParsingFailure",
        "False",
        "ParsedGroupVersions",
        "All legacy kube types successfully parsed",
    ),
    (
        "NamespaceDeletionContentFailure",
        "False",
        "ContentDeleted",
        "All content successfully deleted, may be waiting on finalization",
    ),
)


def with_group(resource: str) -> str:
    """Return the name of a resource with its API group: "ingresses.networking.k8s.io", "configmaps."."""
    known = BY_PLURAL.get(resource)
    group = "" if known is None else known.api_version.rpartition("/")[0]
    return resource if known is None else f"{resource}.{group}"


class NamespaceController(Controller):
    """The keys are names of namespaces."""

    name = "namespace"
    source = "namespace-controller"
    workers = 10
    watches = (Watch("namespaces", itself),)

    def on_kept(self, key: str, kept: list[tuple[str, Document]], cache: Cache) -> Update | None:
        namespace = cache.find("namespaces", key)
        if namespace is None:
            return None
        resources = Counter(resource for resource, _ in kept)
        finalizers = Counter(finalizer for _, each in kept for finalizer in each["metadata"]["finalizers"])
        left = [
            f"{with_group(resource)} has {count} resource instances" for resource, count in resources.items()
        ]
        waits = [f"{finalizer} in {count} resource instances" for finalizer, count in finalizers.items()]
        verdicts = (
            *SUCCEEDED,
            (
                "NamespaceContentRemaining",
                "True",
                "SomeResourcesRemain",
                f"Some resources are remaining: {', '.join(sorted(left))}",
            ),
            (
                "NamespaceFinalizersRemaining",
                "True",
                "SomeFinalizersRemain",
                f"Some content in the namespace has finalizers remaining: {', '.join(sorted(waits))}",
            ),
        )
        conditions = [
            {
                "type": type_,
                "status": status,
                "lastTransitionTime": timestamp(cache.now),
                "reason": reason,
                "message": message,
            }
            for type_, status, reason, message in verdicts
        ]
        known = get(namespace, "status.conditions", [])
        if [each.get("message") for each in known] == [each["message"] for each in conditions]:
            return None
        return Update("namespaces", replaced(namespace, "status.conditions", conditions), "status")

    def reconcile(self, key: str, cache: Cache) -> Iterator[Step]:
        namespace = cache.find("namespaces", key)
        if namespace is None or "deletionTimestamp" not in namespace["metadata"]:
            return
        finalizers = get(namespace, "spec.finalizers", [])
        if "kubernetes" not in finalizers:
            return
        pods = cache.group("pods", "namespace", key)
        if pods:
            graces = [remaining_grace(pod) for pod in pods.values()]
            yield Why(f"Namespace {key} is being deleted: first its {counted_in_words(len(pods), 'pod')}")
            yield Empty("pods", key)
            yield Requeue(seconds(max(graces) // 2 + 1))
            return
        yield Why(f"Namespace {key} is being deleted: everything in it goes")
        definitions = cache.all(DEFINITIONS)
        custom = [name for name, each in definitions.items() if each["spec"]["scope"] == "Namespaced"]
        for resource in (*NAMESPACED, *custom):
            yield Empty(resource, key)
        if any(cache.group(resource, "namespace", key) for resource in OWNED):
            yield Requeue(seconds(1))
            return
        left = [finalizer for finalizer in finalizers if finalizer != "kubernetes"]
        yield Update("namespaces", replaced(namespace, "spec.finalizers", left), "finalize")


def remaining_grace(pod: Document) -> int:
    """Return the grace period of a pod, in seconds."""
    grace = pod["metadata"].get("deletionGracePeriodSeconds")
    return pod["spec"].get("terminationGracePeriodSeconds", 30) if grace is None else grace
