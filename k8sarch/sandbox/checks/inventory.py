"""Compares the objects of a cluster with those that the learner found: what was destroyed, who owns a pod,
and which rights were granted."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from fnmatch import fnmatchcase
from itertools import product
from typing import NamedTuple

from k8sarch.cluster import Document, values_of

Objects = dict[str, Document]
"""Objects by their reference, such as "deployments/shop/web" or "nodes/worker-1"."""

IMAGES = ".spec..image"
IDENTITY = (".metadata.uid", IMAGES)
BINDINGS = ("rolebindings/", "clusterrolebindings/")


@dataclass(frozen=True, slots=True)
class Kept:
    """Objects that must stay. The values at the paths `same` must still be there, and the paths `has` must
    not have become empty."""

    patterns: tuple[str, ...]
    same: tuple[str, ...]
    has: tuple[str, ...]

    def holds(self, before: Objects, removed: Objects, now: Objects) -> bool:
        """`removed`: what the setup has deleted. It counts only if a pattern is exactly its reference."""
        originals: Objects = {}
        for pattern in self.patterns:
            matches = {
                reference: before[reference] for reference in before if fnmatchcase(reference, pattern)
            }
            if not matches and pattern not in removed:
                return False
            originals |= matches or {pattern: removed[pattern]}
        return all(self.is_intact(original, now.get(reference)) for reference, original in originals.items())

    def is_intact(self, original: Document, present: Document | None) -> bool:
        if present is None or "deletionTimestamp" in present["metadata"]:
            return False
        for path in self.same:
            values = values_of(path, present)
            if any(value not in values for value in values_of(path, original)):
                return False
        return all(any(values_of(path, present)) for path in self.has if any(values_of(path, original)))


class Right(NamedTuple):
    """One thing that a user or a group may do. `namespace` is "" for the whole cluster."""

    subject: str
    namespace: str
    verb: str
    resource: str
    names: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class Grant:
    """Rights that a learner may give: those of the ClusterRole `role`, or else `verbs` on `resources`."""

    subjects: tuple[str, ...]
    namespace: str = ""
    role: str = ""
    verbs: tuple[str, ...] = ()
    resources: tuple[str, ...] = ()

    def covers(self, right: Right, before: Objects) -> bool:
        if right.subject not in self.subjects or self.namespace not in ("", right.namespace):
            return False
        own_rules = [{"verbs": self.verbs, "resources": self.resources}]
        rules = before.get(f"clusterroles/{self.role}", {}).get("rules") or own_rules
        return any(
            {right.verb, "*"}.intersection(rule["verbs"])
            and {right.resource, "*"}.intersection(targets(rule))
            for rule in rules
        )


def grants_only(grants: Iterable[Grant], before: Objects, now: Objects) -> bool:
    """Whether the `grants` cover every right that anybody has gained."""
    old_rights = set(_list_rights(before))
    return all(
        right in old_rights or any(grant.covers(right, before) for grant in grants)
        for right in _list_rights(now)
    )


def list_subjects(binding: Document) -> list[str]:
    """Return the names of the users and groups of a binding."""
    namespace = binding["metadata"].get("namespace")
    return [
        f"system:serviceaccount:{subject.get('namespace') or namespace}:{subject['name']}"
        if subject["kind"] == "ServiceAccount"
        else subject["name"]
        for subject in binding.get("subjects") or ()
    ]


def find_role(binding: Document) -> str:
    """Return the reference of the role of a binding."""
    role = binding["roleRef"]
    if role["kind"] == "Role":
        return f"roles/{binding['metadata'].get('namespace')}/{role['name']}"
    return f"clusterroles/{role['name']}"


def targets(rule: Document) -> list[str]:
    """The resources and the URLs of a rule."""
    return [*(rule.get("resources") or ()), *(rule.get("nonResourceURLs") or ())]


def find_workload(pod: str, objects: Objects) -> str:
    """Return the reference of the workload that has made the pod with this reference, or else its own."""
    owner = _find_controller(pod, objects)
    # Anybody can write an owner into a pod.
    images = values_of(IMAGES, objects.get(pod, {}))
    if not owner or owner.startswith("deployments/") or values_of(IMAGES, objects[owner]) != images:
        return pod
    return _find_controller(owner, objects) or owner


def _find_controller(reference: str, objects: Objects) -> str:
    metadata = objects.get(reference, {}).get("metadata", {})
    for owner in metadata.get("ownerReferences") or ():
        candidate = f"{owner['kind'].lower()}s/{metadata['namespace']}/{owner['name']}"
        if owner.get("controller") and candidate in objects:
            return candidate
    return ""


def _list_rights(objects: Objects) -> Iterator[Right]:
    for reference, binding in objects.items():
        if not reference.startswith(BINDINGS):
            continue
        namespace = binding["metadata"].get("namespace", "")
        for rule in objects.get(find_role(binding), {}).get("rules") or ():
            names = tuple(rule.get("resourceNames") or ())
            for subject, verb, target in product(list_subjects(binding), rule["verbs"], targets(rule)):
                yield Right(subject, namespace, verb, target, names)
