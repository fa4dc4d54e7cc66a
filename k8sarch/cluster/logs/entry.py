"""Formats the lines of a fact: as klog does, as zap does for etcd, and as logrus does for containerd.

A template is "LEVEL SOURCE TEXT"; containerd names no source. Its placeholders are the fields of the fact and
the names in VALUES. They are escaped for use between double quotes, after the filter that follows a colon.
`:raw` is not escaped.
"""

import json
from collections.abc import Callable
from dataclasses import dataclass
from functools import lru_cache
from string import Formatter
from typing import Any

from ..api.resources import BY_PLURAL
from ..api.times import klog_line, micro_timestamp
from ..etcd.facts import bytes_for_people, machine_of
from ..etcd.messages import Member
from ..kernel.addresses import node_address
from ..kernel.clock import Instant
from ..kernel.cost import charge
from ..kernel.tls import Endpoint
from ..kubelet.pod_status import duration_text
from ..runtime.images import pull_error

LINE_COST = 5
IN_CLUSTER = Endpoint("10.96.0.1", 443)  # for a program without a kubeconfig
METHODS = {"create": "Post", "update": "Put", "patch": "Patch", "delete": "Delete"}
REFUSED = "dial tcp {}: connect: connection refused"
GO_ERRORS = {  # by the reason that Client gives
    "no API server is reachable": "EOF",
    "it refuses connections": REFUSED,
    "it was closed": "unexpected EOF",
    "it does not answer": "dial tcp {}: i/o timeout",
    "it did not answer a ping for 15 s": "http2: client connection lost",
    "the API server did not answer in time": "context deadline exceeded",
}


@dataclass(slots=True, eq=False)
class Entry:
    """A fact in a log, and what its lines say about the process at `address`. It is never changed."""

    templates: tuple[str, ...]
    fact: Any
    size: int
    clock: Instant
    address: str
    version: str
    ports: tuple[int, ...]
    endpoint: Endpoint | None
    members: tuple[Member, ...]

    def lines(self) -> tuple[str, ...]:
        charge(LINE_COST * len(self.templates))
        return formatted(self)

    def member_id(self, address: str) -> str:
        return next((f"{each.id:x}" for each in self.members if each.address == address), "0")


@lru_cache(maxsize=512)  # a log that is followed is read again and again
def formatted(entry: Entry) -> tuple[str, ...]:
    return tuple(format_line(entry, template) for template in entry.templates)


def format_line(entry: Entry, template: str) -> str:
    parts = (
        text + (fill(entry, name, how) if name else "") for text, name, how, _ in Formatter().parse(template)
    )
    level, rest = "".join(parts).split(" ", 1)
    time = micro_timestamp(entry.clock)
    if entry.address.endswith("/runtime"):
        return f'time="{time[:-1]}000Z" level={level} msg={rest}'
    source, text = rest.split(" ", 1)
    if entry.address.endswith("/etcd"):
        origin = (
            '"logger":"raft","caller":"etcdserver/zap_raft.go:77"'
            if source == "raft"
            else f'"caller":"{source}"'
        )
        return f'{{"level":"{level}","ts":"{time}",{origin},"msg":{text}}}'
    return klog_line(level, entry.clock, source, text)


def fill(entry: Entry, name: str, how: str | None) -> str:
    value = getattr(entry.fact, name) if hasattr(entry.fact, name) else VALUES[name](entry)
    if how == "raw":
        return str(value).replace("\n", " ")
    if how == "id":
        return entry.member_id(str(value))
    return escaped(FILTERS[how](value) if how else value)


def escaped(value: object) -> str:
    return json.dumps(str(value))[1:-1]


def request_error(entry: Entry) -> str:
    """Return the error of a RequestFailed, as client-go words it."""
    failed, endpoint = entry.fact, entry.endpoint or IN_CLUSTER
    if failed.is_answered:
        return failed.why
    version = BY_PLURAL[failed.resource].api_version if failed.resource in BY_PLURAL else "v1"
    scope = failed.namespace and f"namespaces/{failed.namespace}"
    path = (
        "apis" if "/" in version else "api",
        version,
        scope,
        failed.resource,
        "" if failed.verb == "create" and not failed.subresource else failed.name,
        failed.subresource,
    )
    query = "?limit=500&resourceVersion=0" if failed.verb == "list" else ""
    error = GO_ERRORS.get(failed.why, "").format(endpoint.server) or failed.why
    return (
        f'{METHODS.get(failed.verb, "Get")} "{endpoint.url}/{"/".join(filter(None, path))}{query}": {error}'
    )


def go_type(resource: str) -> str:
    if kind := BY_PLURAL.get(resource):
        return f"*{kind.api_version.rpartition('/')[2]}.{kind.kind}"
    return "*v1.PartialObjectMetadata"


VALUES: dict[str, Callable[[Entry], object]] = {
    "version": lambda entry: entry.version,
    "host": lambda entry: machine_of(entry.address),
    "port": lambda entry: entry.ports[0] if entry.ports else 0,
    "self": lambda entry: entry.member_id(entry.address),
    "request_error": request_error,
    "pull_error": lambda entry: pull_error(entry.fact.image, entry.fact.why),
}
FILTERS: dict[str, Callable[[Any], object]] = {
    "bytes": bytes_for_people,
    "duration": duration_text,
    "ip": node_address,
    "name": lambda key: key.rpartition("/")[2],
    "namespace": lambda key: key.partition("/")[0],
    "nested": escaped,
    "previous": lambda term: term - 1,
    "release": lambda tag: tag.removeprefix("v").partition("-")[0],
    "seconds": lambda duration: f"{duration / 1e6:g}s",
    "title": str.title,
    "type": go_type,
    "word": lambda text: text.rpartition(" ")[2],
}
