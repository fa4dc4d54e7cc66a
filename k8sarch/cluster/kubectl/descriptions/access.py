"""Describes service accounts, certificate requests, roles and their bindings."""

from collections.abc import Iterable
from math import prod

from ...api.document import Document
from ...api.resources.certificatesigningrequest import CertificateSigningRequest, condition_cell
from ...api.selectors import format_selector, from_map
from ...api.times import human_duration
from ...api.x509 import parse_request, to_datetime
from ...kernel.clock import Instant, seconds
from ...kernel.cost import charge
from .text import Related, head, several

RULE_TITLES = ("Resources", "Non-Resource URLs", "Resource Names", "Verbs")
NAME_TITLES = {"DNS": "DNS Names", "Email": "Email Addresses", "URI": "URIs", "IP": "IP Addresses"}

Rule = tuple[str, str, str, str]  # group, resource, non-resource URL, name


def service_account(document: Document, related: Related, now: Instant) -> list[str]:
    secret_names = {secret["metadata"]["name"] for secret in related.get("secrets", ())}
    names = (reference["name"] for reference in document.get("imagePullSecrets") or ())
    secrets = (
        name if name in secret_names or "secrets" not in related else f"{name} (not found)" for name in names
    )
    return [*head(document), *several("Image pull secrets", secrets)]


def certificate_request(document: Document, related: Related, now: Instant) -> list[str]:
    view, metadata = CertificateSigningRequest(document), document["metadata"]
    try:
        request = parse_request(view.request)
    except ValueError as error:
        return [f"Name:\t{view.name}", f"Error parsing CSR: {error}"]
    lines = [
        f"Name:\t{view.name}",
        *(
            f"{key.title()}:\t{format_selector(from_map(metadata[key])) if metadata.get(key) else '<none>'}"
            for key in ("labels", "annotations")
        ),
        f"CreationTimestamp:\t{to_datetime(view.created):%a, %d %b %Y %H:%M:%S %z}",
        f"Requesting User:\t{view.username}",
        f"Signer:\t{view.signer}",
        *([f"Requested Duration:\t{human_duration(seconds(view.life))}"] if view.life else ()),
        f"Status:\t{condition_cell(view, now)}",
        "Subject:",
        f"\tCommon Name:\t{request.common_name}",
        "\tSerial Number:\t",
        *labelled_values("Organization", request.organizations),
    ]
    names = [
        line
        for type_, title in NAME_TITLES.items()
        for line in labelled_values(title, request.names_of(type_))
    ]
    return [*lines, *(["Subject Alternative Names:", *names] if names else ())]


def labelled_values(title: str, values: list[str]) -> list[str]:
    return [f"\t{'' if index else f'{title}:'}\t{value}" for index, value in enumerate(values)]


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
        char_count = sum(max(map(len, part)) for part in parts) + sum(
            10 + len(verb) for verb in rule.get("verbs") or ()
        )
        charge(count * (8 + char_count // 30))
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
        qualified_name = f"{plural}.{group}{slash}{part}" if group else resource
        rows.append((qualified_name, f"[{path}]", f"[{name}]", f"[{' '.join(allowed)}]"))
    return rows


def role(document: Document, related: Related, now: Instant) -> list[str]:
    """A Role or a ClusterRole."""
    underlines = tuple("-" * len(title) for title in RULE_TITLES)
    rows = (RULE_TITLES, underlines, *rule_rows(document.get("rules") or ()))
    return [*head(document, with_namespace=False), "PolicyRule:", *("  " + "\t".join(row) for row in rows)]


def binding(document: Document, related: Related, now: Instant) -> list[str]:
    """A RoleBinding or a ClusterRoleBinding."""
    role_ref = document.get("roleRef") or {}
    return [
        *head(document, with_namespace=False),
        "Role:",
        f"  Kind:\t{role_ref.get('kind', '')}",
        f"  Name:\t{role_ref.get('name', '')}",
        "Subjects:",
        "  Kind\tName\tNamespace",
        "  ----\t----\t---------",
        *(
            f"  {subject['kind']}\t{subject['name']}\t{subject.get('namespace', '')}"
            for subject in document.get("subjects") or ()
        ),
    ]
