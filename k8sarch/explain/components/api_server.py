"""The inside of an API server: the stages of its last requests, its watch cache compared with etcd, and its
watches and clients.

`view` adds: `stages` (names, in order), `requests` ({asked, took, verb, where, name, user, client, code,
reason, reached, refused}: `reached` is the index of the last stage that the request passed or waits at,
`refused` whether it ended there), `watches` ({client, kind, selection, since, behind}), `clients` ({client,
requests, waiting, watches}), `cache` ({revision, stored, committed, objects}).

Source: apiserver `pkg/server/config.go` (DefaultBuildHandlerChain), `pkg/registry/generic/registry/store.go`.

Simplified: all admission plugins run in the mutating phase, like upstream's plugins with the same names. The
validating phase is empty, while upstream's ServiceAccount and Priority also run there. Defaults are set
during decoding, as upstream.
"""

from collections import Counter
from typing import Any

from k8sarch.cluster.apiserver.recent import HandledRequest
from k8sarch.cluster.apiserver.server import APIServer
from k8sarch.cluster.apiserver.stages import is_read_first
from k8sarch.cluster.cluster import Cluster
from k8sarch.cluster.etcd.member import EtcdMember
from k8sarch.cluster.kernel.clock import seconds

from .etcd import leader_of
from .reference import unpowered

# The stages in the drawing, and the stages of stages.py that each contains.
STAGES: tuple[tuple[str, tuple[str, ...]], ...] = (
    ("authentication", ("authentication",)),
    ("authorization", ("authorization",)),
    ("routing", ("routing",)),
    ("decoding and defaults", ("decoding",)),
    ("mutating admission", ("admission",)),
    ("precondition", ("precondition",)),
    ("validation", ("validation",)),
    ("validating admission", ()),
    ("storage", ("etcd",)),
)
STORAGE = len(STAGES) - 1
ADMISSION = 4
ROUTED = 2
REQUESTS_SHOWN = 12
RATE_WINDOW = seconds(10)
READS = ("get", "list", "watch")


def view(cluster: Cluster, address: str) -> dict[str, Any]:
    server = cluster.world.process_as(address, APIServer)
    machine = address.partition("/")[0]
    base: dict[str, Any] = {"title": f"API server on {machine}", "facts": [], "believes": []}
    if server is None:
        return base | {"absent": unpowered(cluster, address)}
    stored = store_revisions(cluster, machine)
    cache = {
        "revision": server.cache.revision,
        "stored": stored["own"],
        "committed": stored["latest"],
        "objects": server.cache.count(),
    }
    return base | {
        "facts": facts(server, cache),
        "believes": beliefs(cluster, server, cache),
        "cache": cache,
        "stages": [name for name, _ in STAGES],
        "requests": [request_row(each, cluster.now) for each in shown(server)],
        "refused": [request_row(each, cluster.now) for each in reversed(server.recent.refused)],
        "watches": watches(server),
        "clients": clients(cluster, server),
    }


def store_revisions(cluster: Cluster, machine: str) -> dict[str, int]:
    """Return the revision of this machine's etcd member, and the latest that any member has applied."""
    world = cluster.world
    members = [world.process_as(f"{name}/etcd", EtcdMember) for name in sorted(world.machines)]
    found = [member.store.revision for member in members if member is not None]
    own = world.process_as(f"{machine}/etcd", EtcdMember)
    return {"own": own.store.revision if own is not None else 0, "latest": max(found, default=0)}


def facts(server: APIServer, cache: dict[str, int]) -> list[list[str]]:
    """Return the line above the drawing."""
    under_way = sum(not each.code for each in server.recent.requests)
    ready = "yes" if server.is_ready else "no"
    why = "" if server.is_ready else "its cache is empty" if not server.cache.is_filled else "etcd is lost"
    return [
        ["Ready", ready, why],
        ["Watch cache", f"rev {cache['revision']}", f"{cache['objects']} objects"],
        ["Store", f"rev {cache['committed']}", ""],
        ["Watches", str(len(server.cache.all_watchers())), ""],
        ["Connections", str(len(server.connections)), ""],
        ["In flight", str(under_way), f"{len(server.pending)} wait for etcd" if server.pending else ""],
    ]


def beliefs(cluster: Cluster, server: APIServer, cache: dict[str, int]) -> list[dict[str, Any]]:
    """Compare the watch cache with etcd."""
    rows = [
        {
            "what": "the watch cache",
            "so": f"rev {cache['committed']}",
            "believed": f"rev {cache['revision']}",
            "differs": cache["revision"] != cache["committed"],
        }
    ]
    machine = server.machine.name
    members = {
        name: cluster.world.process_as(f"{name}/etcd", EtcdMember) for name in sorted(cluster.world.machines)
    }
    leader = leader_of(cluster, {name: each for name, each in members.items() if each is not None})
    own = members.get(machine)
    if own is not None:
        so = "nobody" if leader is None else f"{leader.machine.name} in term {leader.state.term}"
        who = own.state.leader.partition("/")[0]
        believed = f"{who} in term {own.state.term}" if who else "nobody"
        rows.append(
            {
                "what": f"its etcd on {machine}, who leads",
                "so": so,
                "believed": believed,
                "differs": so != believed,
            }
        )
    return rows


def shown(server: APIServer) -> list[HandledRequest]:
    """Return the last requests, newest first; those in progress come before all others."""
    requests = list(reversed(server.recent.requests))
    requests.sort(key=lambda each: each.code != 0)
    return requests[:REQUESTS_SHOWN]


def request_row(each: HandledRequest, now: int) -> dict[str, Any]:
    """Return one request; see the module for its fields."""
    stage, _, plugin = each.stage.partition(": ")
    place = next((place for place, (_, names) in enumerate(STAGES) if stage in names), STORAGE)
    skips: tuple[int, ...] = (ADMISSION,) if is_read_first(each.verb, each.reason) else ()
    if each.verb in READS:  # answered from the cache, or refused because the object does not exist
        skips, place = tuple(range(ROUTED + 1, STORAGE)), place if place <= ROUTED else STORAGE
    return {
        "asked": each.asked,
        "took": (each.answered or now) - each.asked,
        "verb": each.verb,
        "where": each.where,
        "what": each.name,
        "user": each.user,
        "client": each.client,
        "code": each.code,
        "reason": each.reason,
        "plugin": plugin,
        "reached": place if each.stage else STORAGE,
        "skips": list(skips),
        "refused": each.code >= 400,
    }


def watches(server: APIServer) -> list[dict[str, Any]]:
    """Return who watches what, and since which revision."""
    rows = []
    for watcher in server.cache.all_watchers():
        selection = watcher.selection
        words = [f"namespace {selection.namespace}"] if selection.namespace else []
        words += ["some fields"] if selection.fields else []
        words += ["some labels"] if selection.labels else []
        last = server.cache.history.get(watcher.kind.plural)
        newest = last[-1].revision if last else 0
        rows.append(
            {
                "client": watcher.client,
                "kind": watcher.kind.plural,
                "selection": ", ".join(words),
                "since": max(watcher.since, newest),
                "begun": watcher.since,
            }
        )
    return sorted(rows, key=lambda row: (row["client"], row["kind"]))


def clients(cluster: Cluster, server: APIServer) -> list[dict[str, Any]]:
    """Return the connected clients, with their watches and their requests within RATE_WINDOW."""
    since = cluster.now - RATE_WINDOW
    asked = Counter(each.client for each in server.recent.requests if each.asked >= since)
    waiting = Counter(each.client for each in server.recent.requests if not each.code)
    watching = Counter(watcher.client for watcher in server.cache.all_watchers())
    names = [name for name in server.connections if name != server.etcd]
    return [
        {
            "client": name,
            "requests": asked.get(name, 0),
            "waiting": waiting.get(name, 0),
            "watches": watching.get(name, 0),
        }
        for name in sorted(names, key=lambda name: (-asked.get(name, 0), name))
    ]
