"""Describes entries of etcd's log and requests to etcd: "lease worker-1", "pod status".

etcd only knows keys and opaque values, so this module decodes the Kubernetes objects in them.
"""

from typing import Any

from k8sarch.cluster.api.resources import BY_PLURAL
from k8sarch.cluster.apiserver.storage import ROOT, parse_key, writer_of
from k8sarch.cluster.etcd.messages import (
    Alarm,
    Command,
    Compact,
    Delete,
    Get,
    MemberChange,
    Put,
    Range,
    Txn,
)


def describe_entry(command: Command | None) -> str:
    """Describe the command of a log entry in a few words. None is the empty entry of a new leader."""
    if command is None:
        return "empty"
    request = command.request
    if isinstance(request, Compact):
        return "compact"
    if isinstance(request, Alarm):
        return f"{request.action} alarm"
    if isinstance(request, MemberChange):
        return f"member {request.action}"
    operation = main_operation(request)
    if isinstance(operation, Delete):
        return f"delete {short_name(operation.key)}"
    verb = "create" if any(compare.value == 0 for compare in request.compares) else "update"
    return describe_put(operation.key, operation.value, verb)


def main_operation(request: Txn) -> Any:
    """Return the operation on the object itself, without the other operations of a transaction."""
    operations: list[Put | Delete | Get] = list(request.success)
    writes = [operation for operation in operations if not isinstance(operation, Get)] or operations
    objects = [operation for operation in writes if parse_key(operation.key) is not None]
    return (objects or writes)[0]


def short_name(key: str) -> str:
    """Return a short name for a key: "/registry/leases/kube-node-lease/worker-1" → "lease worker-1"."""
    parsed_key = parse_key(key)
    if parsed_key is None:
        return key.removeprefix(ROOT)
    plural, name = parsed_key
    short = BY_PLURAL[plural].kind.lower() if plural in BY_PLURAL else plural
    if plural == "leases":
        return lease_name(name)
    if plural == "pods":
        return f"pod {name}"
    return f"{NAMES.get(plural, short)} {name.rpartition('/')[2]}"


NAMES = {"endpointslices": "slice", "replicasets": "replica set"}


def lease_name(name: str) -> str:
    """Return the name for a lease: with the node's name, or "leader lease"."""
    namespace, _, lease = name.partition("/")
    return f"lease {lease}" if namespace == "kube-node-lease" else "leader lease"


def describe_put(key: str, value: Any, verb: str) -> str:
    """Describe the purpose of a write, which depends on its author."""
    parsed_key = parse_key(key)
    if parsed_key is None or not isinstance(value, dict):
        return f"{verb} {short_name(key)}"
    plural, writer = parsed_key[0], writer_of(value)
    if plural == "leases":
        return short_name(key)
    if plural == "events":
        return "event"
    if value.get("metadata", {}).get("deletionTimestamp"):
        return f"end {short_name(key)}"
    if verb == "create":
        return f"create {parsed_key[1] if plural == 'pods' else parsed_key[1].rpartition('/')[2]}"
    if plural == "pods":
        if writer == "system:kube-scheduler":
            return f"bind {short_name(key)}"
        return f"status {short_name(key)}" if writer.startswith("system:node:") else short_name(key)
    return short_name(key)


def describe_request(request: Range | Txn | Compact) -> str:
    """Describe a client's request to etcd: "put lease worker-1", "read pod shop/web-x"."""
    if isinstance(request, Range):
        return f"{short_name(request.key)}{' and what follows' if request.end else ''}"
    if isinstance(request, Txn):
        operation = main_operation(request)
        verb = "delete" if isinstance(operation, Delete) else "put" if isinstance(operation, Put) else "read"
        return f"{verb} {short_name(operation.key)}"
    return f"compact before rev {request.revision}"
