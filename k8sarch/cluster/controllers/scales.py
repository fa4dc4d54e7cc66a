"""Finds the Scale of a workload of any kind, for autoscalers and disruption budgets.

Source: client-go, scale/client.go; apiextensions-apiserver, pkg/registry/customresource/etcd.go, v1.34.
"""

from typing import NamedTuple

from ..api.document import Document, get
from ..api.errors import StatusError
from ..api.resources import BY_KIND
from ..api.selectors import Selector, parse_labels, selector_of
from ..kernel.cost import charge
from .controller import DEFINITIONS, Cache


class NoScale(Exception):
    """A reference does not lead to a Scale. The text says why."""


class NotScalable(NoScale):
    """The kind has no scale subresource. `resource`: its plural with its group."""

    def __init__(self, resource: str) -> None:
        super().__init__("the server could not find the requested resource")
        self.resource = resource


class NoObject(NoScale):
    """The kind can be scaled, but the object does not exist."""


class Scale(NamedTuple):
    """`selector`: that of its pods; None if a custom resource has no valid one."""

    resource: str
    document: Document
    replicas: int
    selector: Selector | None


def find_scale(reference: Document, namespace: str, cache: Cache) -> Scale:
    """Return the Scale of the object with this apiVersion, kind and name. Raises NoScale."""
    group, name = reference.get("apiVersion", "").rpartition("/")[0], reference["name"]
    kind = BY_KIND.get(reference["kind"])
    if kind is not None and kind.group() == group:
        if "scale" not in kind.subresources:
            raise NotScalable(kind.qualified())
        document = cache.find(kind.plural, f"{namespace}/{name}")
        if document is None:
            raise NoObject(f'{kind.qualified()} "{name}" not found')
        return Scale(kind.plural, document, get(document, "spec.replicas", 1), selector_of(document))
    charge(1 + len(cache.all(DEFINITIONS)) // 2)
    for resource, definition in cache.all(DEFINITIONS).items():
        spec = definition["spec"]
        if (spec["group"], spec["names"]["kind"]) == (group, reference["kind"]):
            return custom_scale(resource, spec["versions"], cache.find(resource, f"{namespace}/{name}"), name)
    raise NoScale(f'no matches for kind "{reference["kind"]}" in group "{group}"')


def custom_scale(resource: str, versions: list[Document], document: Document | None, name: str) -> Scale:
    """Return the Scale of a custom resource, from the paths in its definition. Raises NoScale."""
    paths = next(filter(None, (get(version, "subresources.scale") for version in versions)), None)
    if paths is None:
        raise NotScalable(resource)
    if document is None:
        raise NoObject(f'{resource} "{name}" not found')
    path = paths["specReplicasPath"]
    replicas = get(document, path.removeprefix("."))
    if not isinstance(replicas, int):
        raise NoScale(f'Internal error occurred: the spec replicas field "{path}" does not exist')
    text = get(document, paths.get("labelSelectorPath", "").removeprefix("."))
    try:
        selector = parse_labels(text) if text and isinstance(text, str) else None
    except StatusError:
        selector = None
    return Scale(resource, document, replicas, selector)
