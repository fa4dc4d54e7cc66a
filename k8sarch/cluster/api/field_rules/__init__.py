"""Validates each struct wherever it occurs. For example, a probe has the same rules in a Pod and a CronJob.

A table maps the name of a struct in the published schema to the rules of its fields. Rules that need the
whole object, or its previous version, belong to the class of its kind.
Simplified: some errors have a different field path or wording than upstream's. Only the common volume types
are validated.
"""

from collections.abc import Iterator
from typing import Any

from ..custom_kinds import CustomResource
from ..document import Document
from ..errors import Problem, first_problems, invalid, required
from ..resource import Resource
from ..schema import Shape, shapes
from ..validation import metadata_problems
from . import cluster, network, pods, storage
from .rule import WHOLE, Implied, Required, Rules, not_negative

RULES: dict[str, Rules] = pods.RULES | storage.RULES | network.RULES | cluster.RULES
EXTENSIONS = ("admissionregistration.k8s.io", "apiextensions.k8s.io", "apiregistration.k8s.io")
STANDARD_FINALIZERS = ("kubernetes", "orphan", "foregroundDeletion")
REPLICA_BOUNDS = (
    *((field, "status.replicas") for field in ("updatedReplicas", "readyReplicas", "availableReplicas")),
    ("availableReplicas", "readyReplicas"),
)
EMPTY: tuple[object, ...] = ("", [], None)


def field_problems(kind: type[Resource], document: Document, old: Document | None = None) -> list[Problem]:
    """Validate everything in an object except its status. Structs that it shares with `old` are skipped.
    Custom kinds have no field rules."""
    if issubclass(kind, CustomResource):
        return []
    wanted = {field: value for field, value in document.items() if field != "status"}
    return first_problems(struct_problems(shapes()[kind.kind], wanted, old, ""))


def object_metadata_problems(
    kind: type[Resource], document: Document, old: Document | None
) -> Iterator[Problem]:
    """Validate the metadata of an object. Only the kinds in k8s.io/api demand a domain in a finalizer."""
    metadata = document["metadata"]
    yield from metadata_problems(metadata, kind.name_rule)
    yield from kind(document).problems_of_metadata(old and kind(old))
    if metadata.get("finalizers") and not issubclass(kind, CustomResource) and kind.group() not in EXTENSIONS:
        for number, name in enumerate(metadata["finalizers"]):
            if "/" not in name and name not in STANDARD_FINALIZERS:
                detail = "name is neither a standard finalizer name nor is it fully qualified"
                yield invalid(f"metadata.finalizers[{number}]", name, detail)


def status_problems(kind: type[Resource], document: Document, old: Document) -> list[Problem]:
    """Validate the status of an object of a built-in kind: no counter is negative, and addresses are
    valid."""
    status = document.get("status") or {}
    counters = [(f"status.{field}", value) for field, value in status.items() if type(value) is int]
    return first_problems(
        (problem for path, value in counters for problem in not_negative(value, path)),
        pods.status_problems(status, old["status"]) if kind.plural == "pods" else (),
        replica_problems(status) if "scale" in kind.subresources else (),
    )


def replica_problems(status: Document) -> Iterator[Problem]:
    """Check that a workload reports no more pods in some state than it has."""
    for field, bound in REPLICA_BOUNDS:
        if (count := status.get(field, 0)) > status.get(bound.removeprefix("status."), 0):
            yield invalid(f"status.{field}", count, f"cannot be greater than {bound}")


def struct_problems(shape: Shape, struct: Document, old: Any, path: str) -> Iterator[Problem]:
    """Apply the rules of a struct, and of all structs in it."""
    prefix = f"{path}." if path else ""
    for field, rules in RULES.get(shape.name, {}).items():
        value, here = (struct, path) if field == WHOLE else (struct.get(field), prefix + field)
        for rule in rules:
            if isinstance(rule, Required):
                if value in EMPTY:
                    yield required(here, rule.detail)
                    break
            elif isinstance(rule, Implied):
                if value is None:
                    yield from struct_problems(shape.fields[field], shape.fields[field].required, None, here)
            elif value is not None:
                yield from rule(value, here)
    for field, value in struct.items():
        if not isinstance(value, dict | list) or (inner := shape.fields.get(field)) is None:
            continue
        before = old.get(field) if old else None
        if value is before:
            continue
        if inner.kind == "struct" and isinstance(value, dict):
            yield from struct_problems(inner, value, before, prefix + field)
        elif inner.kind == "list" and inner.item is not None and inner.item.kind == "struct":
            for place, item in enumerate(value):
                yield from struct_problems(inner.item, item, None, f"{prefix}{field}[{place}]")
