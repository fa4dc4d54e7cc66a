"""Distributes endpoints over EndpointSlices, with as few writes as possible.

All endpoints of a slice have the same ports. An endpoint stays in its slice, and a slice keeps its ports
while it has endpoints. Otherwise kube-proxy, which sees one write at a time, would lose endpoints between two
writes.

Source: staging/src/k8s.io/endpointslice/reconciler.go (reconcileByPortMapping, finalize).
"""

from typing import NamedTuple

from ..api.document import Document, get, key_of
from ..api.resource import Resource, owner_reference
from ..api.resources.endpointslice import SERVICE_NAME
from ..kernel.cost import charge
from .controller import Cache, controller_uid
from .plan import Create, Delete, Step, Update
from .service_pods import with_annotations

MANAGED_BY_LABEL = "endpointslice.kubernetes.io/managed-by"


class Group(NamedTuple):
    """Endpoints that have the same ports."""

    endpoints: list[Document]
    ports: list[Document]
    address_type: str = "IPv4"


class Template(NamedTuple):
    """What all slices of an `owner`, a Service or its Endpoints, have in common. `annotations` are set with
    each write, and cause none. `size`: the maximum number of endpoints in a slice."""

    owner: Resource
    labels: dict[str, str]
    annotations: dict[str, str | None]
    size: int


def managed_slices(service: str, managed_by: str, cache: Cache) -> list[Document]:
    """Return the slices of a Service that one controller manages, sorted by name."""
    slices = cache.group("endpointslices", "service", service).values()
    return sorted(
        (
            each
            for each in slices
            if each["metadata"]["labels"].get(MANAGED_BY_LABEL) == managed_by
            and "deletionTimestamp" not in each["metadata"]
        ),
        key=key_of,
    )


def slice_steps(template: Template, slices: list[Document], groups: list[Group]) -> list[Step]:
    """Return the steps after which `slices` contain the groups. A group without endpoints gets one slice."""
    labels = {**template.labels, SERVICE_NAME: template.owner.name}
    owned = [each for each in slices if template.owner.uid in controller_uid(each)]
    placed: list[tuple[Document | None, Group]] = []
    for group in groups:
        charge(1 + len(owned) // 5)
        alike = [each for each in owned if is_of_group(each, group)]
        placed += packed(group, alike, template.size)
    used = {key_of(each): True for each, _ in placed if each is not None}
    spare = [each for each in owned if key_of(each) not in used]
    creates: list[Step] = []
    updates: list[Step] = []
    for old, part in placed:
        if old is None and spare and spare[-1]["addressType"] == part.address_type:
            old = spare.pop()  # one update instead of a creation and a deletion
            used[key_of(old)] = True
        elif old and (old.get("endpoints") or []) == part.endpoints and old["metadata"]["labels"] == labels:
            continue
        metadata = {**(old["metadata"] if old else new_metadata(template.owner)), "labels": labels}
        document = with_annotations(slice_of(metadata, part), template.annotations)
        if old is None:
            creates.append(Create("endpointslices", document))
        else:
            updates.append(Update("endpointslices", document))
    deletes = [Delete("endpointslices", each) for each in slices if key_of(each) not in used]
    return [*creates, *updates, *deletes]


def is_of_group(endpoint_slice: Document, group: Group) -> bool:
    """Return whether a slice has the ports and the address type of a group."""
    ports = endpoint_slice.get("ports") or []
    return endpoint_slice["addressType"] == group.address_type and ports == group.ports


def packed(group: Group, slices: list[Document], size: int) -> list[tuple[Document | None, Group]]:
    """Return the slices that the group needs, each with its part of the group. None is a new slice."""
    if not group.endpoints:
        return [(slices[0] if slices else None, group)]
    left = {endpoint_key(endpoint): endpoint for endpoint in group.endpoints}
    changed: list[tuple[Document | None, list[Document]]] = []
    unchanged: list[tuple[Document | None, list[Document]]] = []
    for each in slices:
        before = each.get("endpoints") or []
        kept = [left.pop(key) for key in map(endpoint_key, before) if key in left]
        if kept:
            (unchanged if kept == before else changed).append((each, kept))
    new = list(left.values())
    # Slices that are written anyway are filled first. Another one is written only if it takes all the rest.
    for _, kept in sorted(changed, key=lambda pair: -len(pair[1])):
        room = max(size - len(kept), 0)
        kept += new[:room]
        del new[:room]
    whole, rest = new[: len(new) - len(new) % size], new[len(new) - len(new) % size :]
    fullest = max((kept for _, kept in unchanged if len(kept) + len(rest) <= size), key=len, default=None)
    (whole if fullest is None else fullest).extend(rest)
    created = [(None, whole[place : place + size]) for place in range(0, len(whole), size)]
    return [
        (each, group._replace(endpoints=sorted(endpoints, key=endpoint_key)))
        for each, endpoints in (*unchanged, *changed, *created)
    ]


def endpoint_key(endpoint: Document) -> tuple[str, str]:
    """Return what identifies an endpoint: its pod and its address."""
    return get(endpoint, "targetRef.name", ""), endpoint["addresses"][0]


def new_metadata(owner: Resource) -> Document:
    return {
        "generateName": f"{owner.name}-",
        "namespace": owner.namespace,
        "ownerReferences": [owner_reference(owner)],
    }


def slice_of(metadata: Document, part: Group) -> Document:
    lists = {"endpoints": part.endpoints, "ports": part.ports}
    return {
        "apiVersion": "discovery.k8s.io/v1",
        "kind": "EndpointSlice",
        "metadata": metadata,
        "addressType": part.address_type,
        **{field: items for field, items in lists.items() if items},
    }
