"""Kinds that the API server only stores. Except for those of RBAC, no component acts on them.

Each entry has the facts that the published schema lacks. A kind that gets a controller moves to a file of its
own. Creating an object on which nothing acts returns a warning, and the page "What is not simulated" lists
these kinds.
Source of the columns: k8s `pkg/printers/internalversion/printers.go`.
"""

from collections.abc import Callable
from typing import Any

from ...kernel.clock import Instant
from ..document import Document, get
from ..pod_spec import defaulted_template, pod_spec_problems
from ..resource import AGE, NAME, Column, Resource
from ..role_validation import binding_problems, binding_update_problems, defaulted_binding, role_problems
from ..selectors import format_selector, from_map

Cell = Callable[[Any, Instant], str | int]


def value(path: str, missing: str | int = "<none>") -> Cell:
    """A cell with the value of a field. A list is joined by commas."""

    def cell(resource: Resource, now: Instant) -> str | int:
        found = get(resource.document, path)
        if isinstance(found, list | dict):
            return ",".join(map(str, found)) or missing
        return missing if found is None else found if isinstance(found, int) else str(found)

    return cell


def count(path: str) -> Cell:
    """A cell with the length of a list."""
    return lambda resource, now: len(get(resource.document, path) or ())


def text(name: str, path: str, missing: str = "<none>", wide: bool = False) -> Column:
    return Column(name, value(path, missing), wide)


def role_cell(binding: Resource, now: Instant) -> str:
    """The role that a binding gives."""
    role = binding.document.get("roleRef") or {}
    return f"{role.get('kind', '')}/{role.get('name', '')}"


def subjects_cell(kind: str) -> Cell:
    """The subjects of one kind in a binding."""

    def cell(binding: Resource, now: Instant) -> str:
        subjects = binding.document.get("subjects") or ()
        names = (
            f"{each.get('namespace', '')}/{each['name']}" if kind == "ServiceAccount" else each["name"]
            for each in subjects
            if each.get("kind") == kind
        )
        return ", ".join(names)

    return cell


WITH_STATUS = ("status",)


def kind(
    api_version: str,
    name: str,
    plural: str,
    short: tuple[str, ...] = (),
    columns: tuple[Column, ...] = (),
    **facts: Any,
) -> type[Resource]:
    """Make the class of a kind. `columns`: those between Name and Age, or all if Name is among them. `facts`:
    other attributes of Resource."""
    attributes = {
        "__slots__": (),
        "__module__": __name__,
        "api_version": api_version,
        "kind": name,
        "plural": plural,
        "singular": name.lower(),
        "short": short,
        "columns": columns if NAME in columns else (NAME, *columns, AGE),
        "has_effect": False,
        **facts,
    }
    # pickle looks for a class under its name in its module
    made = globals()[name] = type(name, (Resource,), attributes)
    return made


def containers_field(field: str) -> Cell:
    """Return a cell that lists `field` for all containers of a PodTemplate, separated by commas."""
    return lambda view, now: ",".join(
        each[field] for each in get(view.document, "template.spec.containers", ())
    )


def pod_labels_cell(template: Resource, now: Instant) -> str:
    labels = get(template.document, "template.metadata.labels", {})
    return format_selector(from_map(labels)) or "<none>"


def with_pod_defaults(_: type[Resource], document: Document) -> Document:
    return {**document, "template": defaulted_template(document.get("template") or {})}


PodTemplate = kind(
    "v1",
    "PodTemplate",
    "podtemplates",
    (),
    (
        NAME,
        Column("Containers", containers_field("name")),
        Column("Images", containers_field("image")),
        Column("Pod Labels", pod_labels_cell),
    ),
    returns_deleted=True,
    counts_generation=True,
    defaulted=classmethod(with_pod_defaults),
    problems=lambda view: pod_spec_problems(view.document["template"]["spec"], "template.spec"),
)
# The API server enforces these kinds. Their names may contain colons.
RULES: dict[str, Any] = {"has_effect": True, "name_rule": "path", "problems": role_problems}
BINDS = {
    **RULES,
    "defaulted": classmethod(defaulted_binding),
    "problems": binding_problems,
    "problems_of_update": binding_update_problems,
}
CREATED_AT = Column("Created At", value("metadata.creationTimestamp", "<unknown>"), type="date")
Role = kind("rbac.authorization.k8s.io/v1", "Role", "roles", (), (NAME, CREATED_AT), **RULES)
ClusterRole = kind(
    "rbac.authorization.k8s.io/v1",
    "ClusterRole",
    "clusterroles",
    (),
    (NAME, CREATED_AT),
    namespaced=False,
    **RULES,
)
BINDING = (
    NAME,
    Column("Role", role_cell),
    AGE,
    Column("Users", subjects_cell("User"), wide=True),
    Column("Groups", subjects_cell("Group"), wide=True),
    Column("ServiceAccounts", subjects_cell("ServiceAccount"), wide=True),
)
RoleBinding = kind("rbac.authorization.k8s.io/v1", "RoleBinding", "rolebindings", (), BINDING, **BINDS)
ClusterRoleBinding = kind(
    "rbac.authorization.k8s.io/v1",
    "ClusterRoleBinding",
    "clusterrolebindings",
    (),
    BINDING,
    namespaced=False,
    **BINDS,
)

STORED = (
    PodTemplate,
    Role,
    ClusterRole,
    RoleBinding,
    ClusterRoleBinding,
)
