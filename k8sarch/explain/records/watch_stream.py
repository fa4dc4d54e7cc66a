"""The events of one watch: those that the client got, and those that have not reached it yet.

The watcher is an informer of a client. The events come from an API server's watch cache, filtered by the
informer's selection. The informer's own version says which of them it has got. So during a partition the
record shows both the last event that it saw and those that it missed.
"""

from typing import Any, cast

from k8sarch.cluster.apiserver.facts import ObjectStored
from k8sarch.cluster.cluster import Cluster
from k8sarch.cluster.controllers.manager import ControllerManager
from k8sarch.cluster.kubelet.kubelet import Kubelet
from k8sarch.cluster.proxy.kube_proxy import KubeProxy
from k8sarch.cluster.scheduler.scheduler import Scheduler

from ..components.reference import UnknownPlace
from ..replies import AbsentView, WatchRecord, WatchStreamEvent
from .watching import events_for, freshest_server

WINDOW = 60
CLIENTS = ("scheduler", "controller-manager", "kubelet", "kube-proxy")


def view(cluster: Cluster, of: str, before: int = 0) -> WatchRecord | AbsentView:
    """Return the events of a watcher ("watchers/worker-2/kubelet/pods"), or of a component's first one."""
    watchers = list_watchers(cluster)
    if not watchers:
        return {"title": "Watch stream", "absent": "Nobody watches at this instant."}
    names = list(watchers)
    chosen = next(
        (
            name
            for name in names
            if name == of or name.startswith(f"watchers{of.removeprefix('components')}/")
        ),
        "",
    )
    if not chosen:
        if of.startswith("watchers/"):
            raise UnknownPlace(f"{of[:80]!r} names no watcher that exists at this instant.")
        chosen = names[0]
    informer = watchers[chosen]
    component = informer.client.component
    title = f"What {component.address} is told of {informer.resource}"
    selectors = ", ".join(f"{name} {value}" for name, value in informer.selection.items())
    selection = selectors or (f"namespace {informer.namespace}" if informer.namespace else "all")
    server = freshest_server(cluster)
    if server is None:
        reason = "No API server runs whose watch cache could be read."
        return {"title": title, "of": chosen, "choices": names, "selection": selection, "absent": reason}
    version = int(informer.version or 0)
    sent_events = events_for(server, informer)
    sent_events = [event for event in sent_events if not before or event["revision"] < before]
    recorded = find_write_times(cluster, {event["revision"] for event in sent_events[-WINDOW:]})
    events: list[WatchStreamEvent] = []
    for event in reversed(sent_events[-WINDOW:]):
        at, change = recorded.get(event["revision"], (None, None))
        events.append(
            {
                "revision": event["revision"],
                "type": event["type"],
                "key": event["key"],
                "at": at,
                "change": change,
                "seen": event["revision"] <= version,
            }
        )
    return {
        "title": title,
        "of": chosen,
        "choices": names,
        "selection": selection,
        "events": events,
        "version": version,
        "newest": server.cache.revision,
        "server": informer.client.server,
        "more": len(sent_events) > WINDOW,
        "behind": sum(not event["seen"] for event in events),
    }


def list_watchers(cluster: Cluster) -> dict[str, Any]:
    """Return every informer of every running component by its reference, in the order of the machines."""
    watchers: dict[str, Any] = {}
    for machine in cluster.world.machines.values():
        for process in CLIENTS:
            component = cast(
                "Kubelet | KubeProxy | Scheduler | ControllerManager | None", machine.components.get(process)
            )
            if component is not None:
                for informer in component.client.informers:
                    watchers.setdefault(f"watchers/{component.address}/{informer.resource}", informer)
    return watchers


def find_write_times(cluster: Cluster, revisions: set[int]) -> dict[int, tuple[int, int]]:
    """Return the instant and the change of each of these revisions that is still recorded."""
    return {
        change.fact.revision: (change.at, change.number)
        for change in cluster.world.journal.recent()
        if isinstance(change.fact, ObjectStored) and change.fact.revision in revisions
    }
