"""Describes service accounts, roles and their bindings."""

from collections.abc import Iterable
from math import prod

from ...api.document import Document
from ...kernel.clock import Instant
from ...kernel.cost import charge
from .text import Related, head, several

RULE_TITLES = ("Resources", "Non-Resource URLs", "Resource Names", "Verbs")

Rule = tuple[str, str, str, str]  # group, resource, non-resource URL, name


def service_account(document: Document, related: Related, now: Instant) -> list[str]:
    secrets = (each["name"] for each in document.get("imagePullSecrets") or ())
    return [*head(document), *several("Image pull secrets", secrets)]


def rule_rows(rules: Iterable[Document]) -> list[tuple[str, str, str, str]]:
    """Return a row for each resource: name with group, non-resource URL, name of an object, verbs.

    Source: `k8s.io/kubectl/pkg/util/rbac` (BreakdownRule, CompactRules, SortableRuleSlice).
    """
    verbs: dict[Rule, dict[str, None]] = {}
    paths: list[
        tuple[Rule, Iterable[str]]
    ] = []  # kubectl merges rules for the same resource, but not for paths
    for rule in rules:
        parts = [rule.get(field) or [""] for field in ("apiGroups", "resources", "resourceNames")]
        count = prod(map(len, parts)) + len(rule.get("nonResourceURLs") or ())
        letters = sum(max(map(len, part)) for part in parts) + sum(
            10 + len(verb) for verb in rule.get("verbs") or ()
        )
        charge(count * (8 + letters // 30))
        paths += [(("", "", path, ""), rule.get("verbs") or []) for path in rule.get("nonResourceURLs") or ()]
        targets: list[Rule] = [
            (group, resource, "", name)
            for group in rule.get("apiGroups") or ()
            for resource in rule.get("resources") or ()
            for name in rule.get("resourceNames") or [""]
        ]
        for target in targets:
            verbs.setdefault(target, {}).update(dict.fromkeys(rule.get("verbs") or ()))
    rows = []
    for target, allowed in sorted(
        (*verbs.items(), *paths), key=lambda pair: [f"{part}]" for part in (" ".join(pair[1]), *pair[0])]
    ):
        group, resource, path, name = target
        plural, slash, part = resource.partition("/")
        place = f"{plural}.{group}{slash}{part}" if group else resource
        rows.append((place, f"[{path}]", f"[{name}]", f"[{' '.join(allowed)}]"))
    return rows


def role(document: Document, related: Related, now: Instant) -> list[str]:
    """A Role or a ClusterRole."""
    lines = tuple("-" * len(title) for title in RULE_TITLES)
    rows = (RULE_TITLES, lines, *rule_rows(document.get("rules") or ()))
    return [*head(document, with_namespace=False), "PolicyRule:", *("  " + "\t".join(row) for row in rows)]


def binding(document: Document, related: Related, now: Instant) -> list[str]:
    """A RoleBinding or a ClusterRoleBinding."""
    given = document.get("roleRef") or {}
    return [
        *head(document, with_namespace=False),
        "Role:",
        f"  Kind:\t{given.get('kind', '')}",
        f"  Name:\t{given.get('name', '')}",
        "Subjects:",
        "  Kind\tName\tNamespace",
        "  ----\t----\t---------",
        *(
            f"  {each['kind']}\t{each['name']}\t{each.get('namespace', '')}"
            for each in document.get("subjects") or ()
        ),
    ]
