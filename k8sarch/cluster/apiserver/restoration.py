"""Restores the objects that belong to the API server, after somebody has deleted or changed them.

The default roles and bindings and the system priority classes are restored when the server starts. The
Service `kubernetes` with its endpoints, and the server's two ConfigMaps, are checked every ten seconds.

The endpoints are the API servers that have a lease. A server renews its own if it has received a revision
from etcd since the last check. Upstream the leases are keys in etcd; here they are kept beside it, to save
writes.
Source: k8s `pkg/registry/rbac/rest/storage_rbac.go`, `pkg/registry/scheduling/rest/storage_scheduling.go`,
`pkg/controlplane/controller`, `pkg/controlplane/reconcilers/lease.go`; component-helpers
`auth/rbac/reconciliation`.
"""

from __future__ import annotations

from contextlib import suppress
from typing import TYPE_CHECKING

from ..api.document import Document, get, key_of, split_key
from ..api.resources import BY_KIND
from ..api.resources.service import api_server_address
from ..etcd.messages import KeyValue
from ..kernel.clock import seconds
from ..kernel.component import Part
from ..kernel.cost import EVENT_COST_MAX, TooExpensive, budget
from ..kernel.journal import Causes
from .authentication import APISERVER
from .bootstrap_policy import AUTOUPDATE
from .escalation import PROTECTED, uncovered
from .flow_control.configuration import restore_defaults
from .messages import Request
from .storage import decode, parse_key

if TYPE_CHECKING:
    from .server import APIServer

PERIOD = seconds(10)  # DefaultEndpointReconcilerInterval
LEASE_LIFE = seconds(15)  # DefaultEndpointReconcilerTTL
RESTORED_AT_START = (*PROTECTED, "priorityclasses")
# (resource, key) → the fields that are restored if they differ
RESTORED_FIELDS = {
    ("services", "default/kubernetes"): (),
    ("endpoints", "default/kubernetes"): ("subsets",),
    ("endpointslices", "default/kubernetes"): ("endpoints", "ports"),
    ("configmaps", "kube-system/extension-apiserver-authentication"): ("data",),
    ("configmaps", "kube-system/kube-apiserver-legacy-service-account-token-tracking"): (),
}
THEN = "Then it checks the Service kubernetes, and the other objects that belong to it."


class Restoration(Part):
    """`originals`: the first entries in etcd."""

    __slots__ = ("server", "originals", "checked", "revision")

    def __init__(self, server: APIServer, originals: tuple[KeyValue, ...]) -> None:
        self.server = server
        self.originals = originals
        self.checked = tuple(entry for entry in originals if parse_key(entry.key) in RESTORED_FIELDS)
        self.revision = 0  # of the cache at the last check

    def start(self) -> None:
        """Restore the roles, once the server has read all objects for the first time."""
        server = self.server
        if self.originals and not self.revision:
            self.revision = server.cache.revision
            server.world.because = server.reflector.filled_by
            self.restore(RESTORED_AT_START)
            restore_defaults(server)
            self.renew_lease()
            server.arm("restoration", PERIOD, self.check, then=THEN)

    def restore(self, resources: tuple[str, ...]) -> None:
        """Restore the objects of these resources."""
        world = self.server.world
        because = world.because
        for entry in self.originals:
            location = parse_key(entry.key)
            if location is not None and location[0] in resources:
                world.because = because
                self.restore_bounded(decode(entry), location)

    def renew_lease(self) -> None:
        world = self.server.world
        world.milestones[f"lease of {self.server.machine.name}"] = world.now + LEASE_LIFE

    def has_lease(self, machine: str) -> bool:
        world = self.server.world
        return world.milestones.get(f"lease of {machine}", LEASE_LIFE) > world.now

    def check(self, _: None) -> None:
        """Renew the lease, and restore the objects in ALWAYS."""
        server, world, cache = self.server, self.server.world, self.server.cache
        server.arm("restoration", PERIOD, self.check, then=THEN)
        if self.revision == cache.revision or not server.is_ready:
            return
        self.revision, had_lease = cache.revision, self.has_lease(server.machine.name)
        self.renew_lease()
        if not had_lease:
            return  # after a failure of etcd, the others have yet to renew theirs
        machines = [name for name, machine in world.machines.items() if machine.role == "control-plane"]
        absent = [
            api_server_address(number) for number, name in enumerate(machines, 1) if not self.has_lease(name)
        ]
        for entry in self.checked:
            location = parse_key(entry.key)
            assert location is not None, "it is in ALWAYS"
            desired, current = (
                without_addresses(decode(entry), absent),
                cache.of_kind(location[0]).get(location[1]),
            )
            if current is None or any(
                current.document.get(field) != desired[field] for field in RESTORED_FIELDS[location]
            ):
                world.because = self.causes(location, machines)
                self.restore_bounded(desired, location)

    def causes(self, place: tuple[str, str], machines: list[str]) -> Causes:
        """Why an object is not as it should be: somebody wrote it, or a server has stopped or returned."""
        server, (resource, key) = self.server, place
        current = server.cache.of_kind(resource).get(key)
        if current is None:
            return server.cache.removals(resource).get(key, ())
        names = (
            name for machine in machines for name in (machine, f"{machine}/api-server", f"{machine}/etcd")
        )
        return server.changed_since(max(current.because, default=0), *names) or current.because

    def restore_bounded(self, original: Document, place: tuple[str, str]) -> None:
        with suppress(TooExpensive), budget(EVENT_COST_MAX // 10):  # a role can be very large
            self.restore_one(original, self.server.cache.find(*place), RESTORED_FIELDS.get(place, ()))

    def restore_one(self, original: Document, current: Document | None, fields: tuple[str, ...]) -> None:
        if current is original:
            return
        if current is None:
            self.create(original)
        elif get(current, ("metadata", "annotations", AUTOUPDATE)) == "false":
            return
        elif current.get("roleRef") != original.get("roleRef"):
            self.write("delete", current)  # the role of a binding cannot change
            self.server.after(seconds(1), self.create, original)
        else:
            desired = {**current, **{field: original[field] for field in fields}}
            if BY_KIND[current["kind"]].plural in PROTECTED:
                desired = with_defaults(current, original)
            if desired != current:
                self.write("update", desired)

    def create(self, original: Document) -> None:
        """Create an object again. This is tried only once: a finalizer can keep the old one for ever."""
        metadata = {key: value for key, value in original["metadata"].items() if key != "resourceVersion"}
        self.write("create", {**original, "metadata": metadata})

    def write(self, verb: str, document: Document) -> None:
        resource, body = BY_KIND[document["kind"]].plural, None if verb == "delete" else document
        request = Request(0, verb, resource, *split_key(key_of(document)), body=body, user=APISERVER)
        self.server.handle(request, "")


def without_addresses(document: Document, absent: list[str]) -> Document:
    """Endpoints or an EndpointSlice without some addresses. Other objects are returned as they are."""
    if absent and "subsets" in document:
        subset = document["subsets"][0]
        remaining = [address for address in subset["addresses"] if address["ip"] not in absent]
        return {**document, "subsets": [{**subset, "addresses": remaining}]}
    if absent and "endpoints" in document:
        return {
            **document,
            "endpoints": [
                endpoint for endpoint in document["endpoints"] if endpoint["addresses"][0] not in absent
            ],
        }
    return document


def with_defaults(current: Document, original: Document) -> Document:
    """A role or a binding with everything that it lacks of its original. What was added stays."""
    metadata = current["metadata"]
    maps = {key: {**original["metadata"][key], **metadata.get(key, {})} for key in ("labels", "annotations")}
    desired = {**current, "metadata": {**metadata, **maps}}
    if "aggregationRule" in original:
        selectors = get(current, "aggregationRule.clusterRoleSelectors", [])
        missing = [
            selector
            for selector in original["aggregationRule"]["clusterRoleSelectors"]
            if selector not in selectors
        ]
        desired["aggregationRule"] = {"clusterRoleSelectors": [*selectors, *missing]}
    elif "rules" in original:
        rules = current.get("rules") or []
        desired.pop("aggregationRule", None)
        desired["rules"] = [*rules, *(rule for rule in original["rules"] if uncovered([rule], rules))]
    elif "subjects" in original:
        subjects = current.get("subjects") or []
        desired["subjects"] = [
            *subjects,
            *(subject for subject in original["subjects"] if subject not in subjects),
        ]
    return desired
