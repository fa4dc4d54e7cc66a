"""Restores the objects that belong to the API server, after somebody has deleted or changed them.

The default roles and bindings and the system priority classes are restored when the server starts. The
Service `kubernetes` with its endpoints, and the server's two ConfigMaps, are restored within ten seconds.
Source: k8s `pkg/registry/rbac/rest/storage_rbac.go`, `pkg/registry/scheduling/rest/storage_scheduling.go`,
`pkg/controlplane/controller`; component-helpers `auth/rbac/reconciliation`.
"""

from __future__ import annotations

from contextlib import suppress
from typing import TYPE_CHECKING

from ..api.document import Document, get, key_of, split_key
from ..api.resources import BY_KIND
from ..etcd.messages import KeyValue
from ..kernel.clock import seconds
from ..kernel.component import Part
from ..kernel.cost import EVENT_COST_MAX, TooExpensive, budget
from ..kernel.journal import Causes
from .authentication import APISERVER
from .bootstrap_policy import AUTOUPDATE
from .escalation import PROTECTED, uncovered
from .messages import Request
from .storage import decoded, place_of

if TYPE_CHECKING:
    from .server import APIServer

PERIOD = seconds(10)  # DefaultEndpointReconcilerInterval
AT_START = (*PROTECTED, "priorityclasses")
# (resource, key) → the fields that are restored if they differ
ALWAYS = {
    ("services", "default/kubernetes"): (),
    ("endpoints", "default/kubernetes"): ("subsets",),
    ("endpointslices", "default/kubernetes"): ("endpoints", "ports"),
    ("configmaps", "kube-system/extension-apiserver-authentication"): ("data",),
    ("configmaps", "kube-system/kube-apiserver-legacy-service-account-token-tracking"): (),
}
THEN = "Then it restores the objects that belong to it, such as the Service kubernetes."


class Restoration(Part):
    """`originals`: the first entries in etcd."""

    __slots__ = ("server", "originals", "has_started")

    def __init__(self, server: APIServer, originals: tuple[KeyValue, ...]) -> None:
        self.server = server
        self.originals = originals
        self.has_started = False

    def start(self) -> None:
        """Restore everything, once the server has read all objects for the first time."""
        if not self.has_started:
            self.has_started = True
            self.server.world.because = self.server.reflector.filled_by
            self.restore(AT_START)

    def changed(self, because: Causes) -> None:
        """One of the objects in ALWAYS was written or deleted."""
        server = self.server
        if "restoration" not in server.armed:
            server.arm("restoration", PERIOD - server.world.now % PERIOD, self.restore, (), because, THEN)

    def restore(self, resources: tuple[str, ...]) -> None:
        """Restore the objects in ALWAYS, and those of `resources`."""
        world = self.server.world
        because = world.because
        for entry in self.originals:
            place = place_of(entry.key)
            if place is not None and (place in ALWAYS or place[0] in resources):
                world.because = because
                with suppress(TooExpensive), budget(EVENT_COST_MAX // 10):  # a role can be very large
                    self.restore_one(decoded(entry), self.server.cache.find(*place), ALWAYS.get(place, ()))

    def restore_one(self, original: Document, current: Document | None, fields: tuple[str, ...]) -> None:
        if current is original:
            return
        if current is None:
            metadata = {key: value for key, value in original["metadata"].items() if key != "resourceVersion"}
            self.write("create", {**original, "metadata": metadata})
        elif get(current, ("metadata", "annotations", AUTOUPDATE)) == "false":
            return
        elif current.get("roleRef") != original.get("roleRef"):
            self.write("delete", current)  # the role of a binding cannot change
            self.server.after(seconds(1), self.restore, (BY_KIND[current["kind"]].plural,))
        else:
            wanted = {**current, **{field: original[field] for field in fields}}
            if BY_KIND[current["kind"]].plural in PROTECTED:
                wanted = with_defaults(current, original)
            if wanted != current:
                self.write("update", wanted)

    def write(self, verb: str, document: Document) -> None:
        resource, body = BY_KIND[document["kind"]].plural, None if verb == "delete" else document
        request = Request(0, verb, resource, *split_key(key_of(document)), body=body, user=APISERVER)
        self.server.handle(request, "")


def with_defaults(current: Document, original: Document) -> Document:
    """A role or a binding with everything that it lacks of its original. What was added stays."""
    metadata = current["metadata"]
    maps = {key: {**original["metadata"][key], **metadata.get(key, {})} for key in ("labels", "annotations")}
    wanted = {**current, "metadata": {**metadata, **maps}}
    if "aggregationRule" in original:
        selectors = get(current, "aggregationRule.clusterRoleSelectors", [])
        lacking = [
            each for each in original["aggregationRule"]["clusterRoleSelectors"] if each not in selectors
        ]
        wanted["aggregationRule"] = {"clusterRoleSelectors": [*selectors, *lacking]}
    elif "rules" in original:
        rules = current.get("rules") or []
        wanted.pop("aggregationRule", None)
        wanted["rules"] = [*rules, *(rule for rule in original["rules"] if uncovered([rule], rules))]
    elif "subjects" in original:
        subjects = current.get("subjects") or []
        wanted["subjects"] = [*subjects, *(each for each in original["subjects"] if each not in subjects)]
    return wanted
