"""Updates the status of ResourceQuotas: how much the objects of their namespaces use.

Source: pkg/controller/resourcequota/resource_quota_controller.go.

Simplified: only this controller updates the status, a moment after an object was admitted. Upstream, the API
server already does so when it admits the object. The status counts no Leases, although their limit applies.
"""

from collections.abc import Iterable, Iterator

from ..api.amounts import ZERO, Amounts, total
from ..api.custom_kinds import custom_kind
from ..api.document import Document
from ..api.pod_state import is_finished
from ..api.quota_usage import counted_plural, used_by
from ..api.resource import Resource
from ..api.resources import BY_PLURAL, Pod, ResourceQuota
from ..client.informer import Event
from ..kernel.clock import minutes
from .controller import DEFINITIONS, Cache, Controller, Watch
from .garbage_collector import COLLECTED
from .plan import Patch, Requeue, Step, Why

QUOTAS = "resourcequotas"
RESYNC_PERIOD = minutes(5)  # --resource-quota-sync-period


def is_counted(resource: str) -> bool:
    """Return whether a quota can count the objects of this built-in or custom resource."""
    kind = BY_PLURAL.get(resource)
    return kind is None or (kind.namespaced and resource in COLLECTED and resource != "leases")


def changed_quota(event: Event, cache: Cache) -> Iterable[str]:
    """Return the quota, and all others of its namespace if it is new or gone. Watch the kinds that it
    counts."""
    for resource in map(counted_plural, ResourceQuota(event.new or {}).hard):
        if resource in BY_PLURAL and is_counted(resource):
            cache.require(resource)
    return (event.key, *quotas_of_namespace(event, cache))


def quotas_of_namespace(event: Event, cache: Cache) -> Iterable[str]:
    """Return the quotas of the namespace in which an object was created or deleted, or has changed what
    it uses."""
    if not cache.all(QUOTAS):
        return ()
    if event.old and event.new and counted_parts(event.old) == counted_parts(event.new):
        return ()
    return cache.group(QUOTAS, "namespace", event.key.partition("/")[0])


def counted_parts(document: Document) -> object:
    """Return the parts of an object on which its usage depends."""
    if document["apiVersion"] != "v1" or document["kind"] not in ("Pod", "Service", "PersistentVolumeClaim"):
        return None
    return document["spec"], is_finished(document), "deletionTimestamp" in document["metadata"]


def counted_kind(resource: str, cache: Cache) -> type[Resource] | None:
    """Return the kind of a resource, or None if its objects are not counted."""
    if resource not in cache.informers or not is_counted(resource):
        return None
    definition = cache.find(DEFINITIONS, resource)
    return BY_PLURAL.get(resource) if definition is None else custom_kind(definition)


class ResourceQuotaController(Controller):
    """The keys are ResourceQuotas."""

    name = "resourcequota"
    source = "resourcequota-controller"

    def watch_of(self, resource: str) -> Watch | None:
        if not is_counted(resource):
            return None
        return Watch(resource, changed_quota if resource == QUOTAS else quotas_of_namespace)

    def reconcile(self, key: str, cache: Cache) -> Iterator[Step]:
        document = cache.find(QUOTAS, key)
        if document is None:
            return
        quota = ResourceQuota(document)
        counted = Amounts()
        for plural in dict.fromkeys(map(counted_plural, quota.hard)):
            if (kind := counted_kind(plural, cache)) is not None:
                objects = cache.group(plural, "namespace", quota.namespace).values()
                counted = total(counted, used_by(kind, objects, document, cache.now))
                if plural == "pods" and any(Pod(each).is_being_deleted for each in objects):
                    yield Requeue(RESYNC_PERIOD)
        used = {name: str(counted.get(name, ZERO)) for name in quota.hard}
        if quota.status_hard == quota.hard and quota.used == used:
            return
        yield Why(f"Quota {key} counts what the objects of its namespace use")
        gone = {name: None for name in quota.status_hard if name not in quota.hard}
        status = {"hard": {**quota.hard, **gone}, "used": {**used, **gone}}
        yield Patch(QUOTAS, key, {"status": status}, "status")
