"""Compares the informers of a client with the watch cache of the most up-to-date API server."""

from typing import Any

from k8sarch.cluster.api.resource import Resource
from k8sarch.cluster.api.resources import BY_PLURAL
from k8sarch.cluster.api.selectors import parse_fields, parse_labels
from k8sarch.cluster.apiserver.server import APIServer
from k8sarch.cluster.apiserver.watch_cache import Selection, Watcher
from k8sarch.cluster.client.informer import Informer
from k8sarch.cluster.cluster import Cluster

from ..view import ClusterView


def freshest_server(cluster: Cluster) -> APIServer | None:
    """Return the most up-to-date API server; None if none has filled its cache."""
    servers = [server for server in ClusterView(cluster).processes("api-server") if server.cache.is_filled]
    return max(servers, key=lambda server: server.cache.revision, default=None)


def events_for(server: APIServer, informer: Informer) -> list[dict[str, Any]]:
    """Return the events in the watch cache that `informer` gets, oldest first: {revision, type, key}."""
    kind = BY_PLURAL.get(informer.resource, Resource)
    labels, fields = informer.selection.get("labelSelector"), informer.selection.get("fieldSelector")
    selection = Selection(
        informer.namespace, parse_labels(labels) if labels else (), parse_fields(fields) if fields else ()
    )
    watcher = Watcher(informer.client.component.address, 0, kind, selection, 0, False, 0, {})
    events = []
    for cached_event in server.cache.history.get(informer.resource, ()):
        event = watcher.event_for(cached_event)
        if event is not None:
            metadata = event[1]["metadata"]
            namespace = metadata.get("namespace")
            events.append(
                {
                    "revision": cached_event.revision,
                    "type": event[0],
                    "key": f"{namespace}/{metadata['name']}" if namespace else metadata["name"],
                }
            )
    return events
