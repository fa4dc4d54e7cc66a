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

EMPTY = "empty"


def describe_entry(command: Command | None) -> dict[str, str]:
    """Return {what, full, verb, key} for the command of a log entry; None is the empty entry of a new leader.
    `what` is short enough for a cell, `full` is a sentence, `verb` is create, update, delete, compact,
    alarm, member or empty."""
    if command is None:
        return {
            "what": EMPTY,
            "full": "The empty entry of a new leader: only an entry of its own term commits those before it.",
            "verb": EMPTY,
            "key": "",
        }
    request = command.request
    if isinstance(request, Compact):
        return {
            "what": "compact",
            "full": f"Forget what was before revision {request.revision}.",
            "verb": "compact",
            "key": "",
        }
    if isinstance(request, Alarm):
        full = f"{request.action.capitalize()} the alarm NOSPACE."
        return {"what": f"{request.action} alarm", "full": full, "verb": "alarm", "key": ""}
    if isinstance(request, MemberChange):
        full = f"Change the members: {request.action}."
        return {"what": f"member {request.action}", "full": full, "verb": "member", "key": ""}
    operation = main_operation(request)
    if isinstance(operation, Delete):
        name = short_name(operation.key)
        extent = " and what follows" if operation.end else ""
        full = f"Delete {operation.key}{extent}{describe_condition(request)}."
        return {"what": f"delete {name}", "full": full, "verb": "delete", "key": operation.key}
    verb = "create" if any(compare.value == 0 for compare in request.compares) else "update"
    writer = writer_of(operation.value) or "etcdctl"
    return {
        "what": describe_put(operation.key, operation.value, verb),
        "full": f"Put {operation.key}{describe_condition(request)}; written by {writer}.",
        "verb": verb,
        "key": operation.key,
    }


def main_operation(request: Txn) -> Any:
    """Return the operation on the object itself, without the other operations of a transaction."""
    operations: list[Put | Delete | Get] = list(request.success)
    writes = [operation for operation in operations if not isinstance(operation, Get)] or operations
    objects = [operation for operation in writes if parse_key(operation.key) is not None]
    return (objects or writes)[0]


def describe_condition(request: Txn) -> str:
    """Describe the condition of a transaction."""
    for compare in request.compares:
        if compare.target == "mod":
            return f", if its revision is still {compare.value}" if compare.value else ", if it is not there"
    return ""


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
