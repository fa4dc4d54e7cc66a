"""Deletes the contents of a terminating namespace, pods first, then removes its finalizer.

Source: pkg/controller/namespace/deletion/namespaced_resources_deleter.go, v1.34 (OrderedNamespaceDeletion).
"""

from collections import Counter
from collections.abc import Iterable, Iterator

from ..api.conditions import find_condition
from ..api.document import Document, get, replaced, without
from ..api.resources import BY_PLURAL, RESOURCES, APIService
from ..client.informer import Event
from ..kernel.clock import seconds
from .controller import DEFINITIONS, OWNED_RESOURCES, Cache, Controller, Watch, transition_time
from .facts import counted_in_words
from .plan import Empty, Requeue, Step, Update, Why

# namespaceDeletionGracePeriod: until then, every API server should refuse new objects in the namespace
GRACE_PERIOD = seconds(5)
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


def if_terminating(event: Event, cache: Cache) -> Iterable[str]:
    return (event.key,) if event.new and "deletionTimestamp" in event.new["metadata"] else ()


def all_terminating(event: Event, cache: Cache) -> Iterable[str]:
    return [key for key, each in cache.all("namespaces").items() if "deletionTimestamp" in each["metadata"]]


def discovery_failure(cache: Cache) -> str:
    """Return why some kinds are unknown, or "". A namespace could still contain objects of them."""
    services = [
        each for each in map(APIService, cache.all(APIService.plural).values()) if each.is_unavailable
    ]
    versions = sorted(f"{each.group_name}/{each.version}" for each in services)
    if not versions:
        return ""
    errors = ", ".join(f"{each}: stale GroupVersion discovery: {each}" for each in versions)
    return (
        f"Discovery failed for some groups, {len(versions)} failing: "
        f"unable to retrieve the complete list of server APIs: {errors}"
    )


def verdicts_on(kept: list[tuple[str, Document]], failure: str) -> Iterator[tuple[str, str, str, str]]:
    """Yield type, status, reason and message of the conditions. `kept`: what finalizers keep. `failure`: that
    of discovery."""
    discovered, *others = SUCCEEDED
    yield (discovered[0], "True", "DiscoveryFailed", failure) if failure else discovered
    yield from others
    content, waiting = "NamespaceContentRemaining", "NamespaceFinalizersRemaining"
    if not kept:
        yield content, "False", "ContentRemoved", "All content successfully removed"
        yield waiting, "False", "ContentHasNoFinalizers", "All content-preserving finalizers finished"
        return
    resources = Counter(with_group(resource) for resource, _ in kept)
    left = ", ".join(f"{name} has {count} resource instances" for name, count in sorted(resources.items()))
    yield content, "True", "SomeResourcesRemain", f"Some resources are remaining: {left}"
    finalizers = Counter(finalizer for _, each in kept for finalizer in each["metadata"]["finalizers"])
    left = ", ".join(f"{name} in {count} resource instances" for name, count in sorted(finalizers.items()))
    message = f"Some content in the namespace has finalizers remaining: {left}"
    yield waiting, "True", "SomeFinalizersRemain", message


def report(namespace: Document, kept: list[tuple[str, Document]], cache: Cache) -> Iterator[Update]:
    """Write the conditions if they have changed."""
    conditions = [
        {
            "type": type_,
            "status": status,
            "lastTransitionTime": transition_time(find_condition(namespace, type_) or {}, status, cache.now),
            "reason": reason,
            "message": message,
        }
        for type_, status, reason, message in verdicts_on(kept, discovery_failure(cache))
    ]
    if conditions != get(namespace, "status.conditions"):
        yield Update("namespaces", replaced(namespace, "status.conditions", conditions), "status")


class NamespaceController(Controller):
    """The keys are names of namespaces."""

    name = "namespace"
    source = "namespace-controller"
    workers = 10
    watches = (
        Watch("namespaces", if_terminating, GRACE_PERIOD),
        Watch(APIService.plural, all_terminating, GRACE_PERIOD),
    )

    def on_kept(self, key: str, kept: list[tuple[str, Document]], cache: Cache) -> Update | None:
        namespace = cache.find("namespaces", key)
        # While pods remain, upstream reports no remaining content.
        others = [(resource, each) for resource, each in kept if resource != "pods"]
        return None if namespace is None else next(report(namespace, others, cache), None)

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
            yield from report(namespace, [], cache)
            yield Requeue(seconds(max(graces) // 2 + 1))
            return
        yield Why(f"Namespace {key} is being deleted: everything in it goes")
        definitions = cache.all(DEFINITIONS)
        custom = [name for name, each in definitions.items() if each["spec"]["scope"] == "Namespaced"]
        for resource in (*NAMESPACED, *custom):
            yield Empty(resource, key)
        if any(cache.group(resource, "namespace", key) for resource in OWNED_RESOURCES):
            yield Requeue(seconds(1))
            return
        left = [finalizer for finalizer in finalizers if finalizer != "kubernetes"]
        yield from report(namespace, [], cache)
        if discovery_failure(cache):
            return
        finalized = without(replaced(namespace, "spec.finalizers", left), "metadata.resourceVersion")
        yield Update("namespaces", finalized, "finalize")


def remaining_grace(pod: Document) -> int:
    """Return the grace period of a pod, in seconds."""
    grace = pod["metadata"].get("deletionGracePeriodSeconds")
    return pod["spec"].get("terminationGracePeriodSeconds", 30) if grace is None else grace
