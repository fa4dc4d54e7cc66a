"""The discovery documents: /version, /api, /apis, /api/v1 and /apis/GROUP/VERSION.

`kinds`: all kinds that the cluster serves, built-in and custom.

Source: apiserver `pkg/endpoints/discovery`; `k8s.io/api/apidiscovery/v2` for the aggregated form.
"""

import re

from ..api.document import Document
from ..api.errors import NoSuchPath
from ..api.resource import Resource
from ..api.resources import SERVED
from ..api.schema import RELEASE
from ..kernel.world import World
from .metrics import METRICS
from .routes import PARTS

VERSION: Document = {
    "major": "1",
    "minor": RELEASE.split(".")[1],
    "gitVersion": RELEASE,
    "gitCommit": "",
    "gitTreeState": "clean",
    "buildDate": "1970-01-01T00:00:00Z",
    "goVersion": "",
    "compiler": "",
    "platform": "linux/amd64",
}
VERSION_PATTERN = re.compile(r"v(\d{1,9})(?:(alpha|beta)(\d{1,9}))?")
STAGES = ("", "beta", "alpha")
SUBRESOURCE_GVKS = {
    "scale": ("Scale", "autoscaling", "v1"),
    "binding": ("Binding", "", "v1"),
    "eviction": ("Eviction", "policy", "v1"),
    "exec": ("PodExecOptions", "", "v1"),
    "attach": ("PodAttachOptions", "", "v1"),
    "portforward": ("PodPortForwardOptions", "", "v1"),
    "proxy": ("PodProxyOptions", "", "v1"),
    "token": ("TokenRequest", "authentication.k8s.io", "v1"),
}


Kinds = tuple[type[Resource], ...]


def version_info(version: str) -> Document:
    """The document at /version, for a program with this version."""
    return {**VERSION, "minor": "".join(version.split(".")[1:2]), "gitVersion": version}


def served_version(world: World, server: str | None = None) -> Document:
    """The version of the API server at an address, or else of the first one that runs."""
    for name, machine in world.machines.items():
        if server in (None, f"{name}/api-server") and "api-server" in machine.invocations:
            return version_info(machine.invocations["api-server"].version)
    return VERSION


def discovery_document(
    path: str, server_address: str = "", is_aggregated: bool = False, custom: Kinds = ()
) -> Document:
    """The document at a discovery path. `custom`: the custom kinds of the cluster. Raises NoSuchPath."""
    kinds = (*SERVED, *METRICS.values(), *custom)
    match path.strip("/").split("/"):
        case ["version"]:
            return VERSION
        case ["api"]:
            return aggregated_document([""], kinds) if is_aggregated else api_versions(server_address)
        case ["apis"]:
            return aggregated_document(group_names(kinds), kinds) if is_aggregated else group_list(kinds)
        case ["api", "v1"]:
            return resource_list("v1", kinds)
        case ["apis", group]:
            return group_document(group, kinds)
        case ["apis", group, version]:
            return resource_list(f"{group}/{version}", kinds)
    raise NoSuchPath()


def api_versions(server_address: str) -> Document:
    """/api."""
    return {
        "kind": "APIVersions",
        "versions": ["v1"],
        "serverAddressByClientCIDRs": [{"clientCIDR": "0.0.0.0/0", "serverAddress": server_address}],
    }


def group_names(kinds: Kinds) -> list[str]:
    """All groups except the core group, sorted."""
    return sorted({kind.group(): True for kind in kinds if kind.group()})


def group_list(kinds: Kinds) -> Document:
    """/apis."""
    return {
        "kind": "APIGroupList",
        "apiVersion": "v1",
        "groups": [group_entry(group, kinds) for group in group_names(kinds)],
    }


def versions_of(group: str, kinds: Kinds) -> list[str]:
    """The versions of a group, the preferred one first: "apps/v1"."""
    versions = dict.fromkeys(kind.api_version for kind in kinds if kind.group() == group)
    return sorted(versions, key=version_sort_key)


def version_sort_key(group_version: str) -> tuple[int, int, int]:
    """The sort key of a version. The order is v2, v1, v1beta2, v1beta1, v1alpha1, others.

    Source: apimachinery `pkg/version/helpers.go` (CompareKubeAwareVersionStrings).
    """
    parts = VERSION_PATTERN.fullmatch(group_version.rpartition("/")[2])
    if parts is None:
        return 3, 0, 0
    return STAGES.index(parts[2] or ""), -int(parts[1]), -int(parts[3] or 0)


def group_entry(group: str, kinds: Kinds) -> Document:
    """An API group as an entry of /apis."""
    versions = [
        {"groupVersion": version, "version": version.rpartition("/")[2]}
        for version in versions_of(group, kinds)
    ]
    return {"name": group, "versions": versions, "preferredVersion": versions[0]}


def group_document(group: str, kinds: Kinds) -> Document:
    """/apis/GROUP."""
    if group not in group_names(kinds):
        raise NoSuchPath()
    return {"kind": "APIGroup", "apiVersion": "v1", **group_entry(group, kinds)}


def kinds_in(group_version: str, kinds: Kinds) -> list[type[Resource]]:
    """The kinds of a group and version. Raises NoSuchPath when there are none."""
    matching = [kind for kind in kinds if kind.api_version == group_version]
    if not matching:
        raise NoSuchPath()
    return matching


def path_name(kind: type[Resource]) -> str:
    """The plural in a path. Only the `plural` of a custom kind includes the group."""
    return kind.plural.partition(".")[0]


def resource_list(group_version: str, kinds: Kinds) -> Document:
    """/api/v1 or /apis/GROUP/VERSION."""
    resources: list[Document] = []
    for kind in kinds_in(group_version, kinds):
        entry: Document = {
            "name": path_name(kind),
            "singularName": kind.singular,
            "namespaced": kind.namespaced,
            "kind": kind.kind,
            "verbs": list(kind.verbs),
        }
        if kind.short:
            entry["shortNames"] = list(kind.short)
        if kind.categories is not None:
            entry["categories"] = list(kind.categories)
        resources.append(entry)
        resources += [subresource_entry(kind, subresource) for subresource in kind.subresources]
    return {
        "kind": "APIResourceList",
        "apiVersion": "v1",
        "groupVersion": group_version,
        "resources": resources,
    }


def subresource_entry(kind: type[Resource], part: str) -> Document:
    """A subresource in an APIResourceList."""
    entry: Document = {
        "name": f"{path_name(kind)}/{part}",
        "singularName": "",
        "namespaced": kind.namespaced,
        "kind": kind.kind,
        "verbs": sorted(PARTS[part]),
    }
    if part in SUBRESOURCE_GVKS:
        name, group, version = SUBRESOURCE_GVKS[part]
        entry |= {"kind": name, "group": group, "version": version}
    return entry


def aggregated_document(groups: list[str], kinds: Kinds) -> Document:
    """/api or /apis as an APIGroupDiscoveryList."""
    items = []
    for group in groups:
        items.append(
            {
                "metadata": {"name": group} if group else {},
                "versions": [
                    {
                        "version": version.rpartition("/")[2],
                        "freshness": "Current",
                        "resources": list(map(aggregated_entry, kinds_in(version, kinds))),
                    }
                    for version in versions_of(group, kinds)
                ],
            }
        )
    return {
        "kind": "APIGroupDiscoveryList",
        "apiVersion": "apidiscovery.k8s.io/v2",
        "metadata": {},
        "items": items,
    }


def aggregated_entry(kind: type[Resource]) -> Document:
    """One kind in an APIGroupDiscoveryList."""
    group, _, version = kind.api_version.rpartition("/")
    entry: Document = {
        "resource": path_name(kind),
        "responseKind": {"group": group, "version": version, "kind": kind.kind},
        "scope": "Namespaced" if kind.namespaced else "Cluster",
        "singularResource": kind.singular,
        "verbs": list(kind.verbs),
    }
    if kind.short:
        entry["shortNames"] = list(kind.short)
    if kind.categories:
        entry["categories"] = list(kind.categories)
    subresources = []
    for part in kind.subresources:
        name, part_group, part_version = SUBRESOURCE_GVKS.get(part, (kind.kind, group, version))
        subresources.append(
            {
                "subresource": part,
                "responseKind": {"group": part_group, "version": part_version, "kind": name},
                "verbs": sorted(PARTS[part]),
            }
        )
    if subresources:
        entry["subresources"] = subresources
    return entry
