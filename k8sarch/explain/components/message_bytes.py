"""One message as bytes: its text, and the bytes of each field.

The text is canonical JSON in UTF-8 (keys in the order of the message, no spaces), cut at BYTES_MAX. A watch
response has one JSON object per line, as in the API. A request or response has method, path, code and body.
Messages of etcd have the field names of our code.

Simplified: upstream's programs use HTTP/2 and, for known types, protobuf with the API server. etcd's members
use protobuf (raftpb) over HTTP, its clients protobuf over gRPC. kubectl and other clients see JSON.
"""

from typing import Any

import orjson

from k8sarch.cluster.api.resources import BY_PLURAL
from k8sarch.cluster.apiserver import messages as api
from k8sarch.cluster.cluster import Cluster
from k8sarch.cluster.kernel.component import ConnectionClosed, ConnectionRefused
from k8sarch.cluster.kernel.cost import charge
from k8sarch.cluster.runtime import messages as runtime

from ..replies import AbsentView, BytesField, BytesView
from . import messages as wire
from .messages import Message, kind_of, row
from .reference import UnknownPlace
from .sequence import default_lifelines

REFERENCE = "message/"
BYTES_MAX = 4_096
FIELDS_MAX = 160
VALUE_LETTERS_MAX = 60
VALUE_COST = 3  # units of the cost meter

UPSTREAM = {
    "raft": "Upstream sends this as protobuf (raftpb.Message) on a stream between the members; an entry's "
    "data is the protobuf of an InternalRaftRequest, which holds the object's bytes as they are stored. What "
    "AppendEntries calls previous_index and previous_term are index and logTerm of a MsgApp.",
    "store": "Upstream sends this as protobuf over gRPC (etcdserverpb); the value is the object in protobuf.",
    "request": "Upstream's components send built-in kinds as protobuf (application/vnd.kubernetes.protobuf) "
    "over HTTP/2, and so do some verbs of kubectl, such as create deployment and drain; kubectl get, kubectl "
    "apply and custom resources use JSON as shown. Method and path are HTTP/2 headers. No field says who "
    "asks: the certificate or the token does.",
    "watch": "As a client that asks for JSON gets it: one object a line, in a response that does not end. "
    "Upstream's own components ask for protobuf frames instead.",
    "cri": "Upstream sends this as protobuf over gRPC on a socket of the machine (the Container Runtime "
    "Interface). Simplified: CreateContainer and StartContainer are one call here, and exits are reported at "
    "once, whereas upstream's kubelet finds them in a list that it requests every second.",
    "registry": "Upstream this is HTTPS: the manifest of the image and each layer that is missing are a GET "
    "of their own (OCI Distribution).",
    "connection": "Upstream sends no such text: a connection is made by the handshakes of TCP and TLS and "
    "ends with FIN or RST; a watch that its client ends is a RST_STREAM frame of HTTP/2.",
    "ours": "Upstream has no such message. Simplified: once a container answers steadily, the kubelet here "
    "stops probing it until this message says that the answer has changed; upstream probes in every period.",
    "probe": "Upstream sends an HTTP request of a few header lines, or a PING frame of HTTP/2.",
    "traffic": "Upstream this is the application's own traffic, here HTTP, in packets that rules rewrite.",
}
FAMILIES: dict[type, str] = {
    **dict.fromkeys((runtime.Probe, runtime.ProbeResult), "probe"),
    **dict.fromkeys((runtime.FetchImage, runtime.ImageLayers), "registry"),
    **dict.fromkeys((api.OpenConnection, api.ConnectionOpened, api.NoBackend, api.StopWatch), "connection"),
    **dict.fromkeys((ConnectionClosed, ConnectionRefused), "connection"),
    runtime.ServingChanged: "ours",
}
METHODS = {
    "get": "GET",
    "list": "GET",
    "watch": "GET",
    "create": "POST",
    "update": "PUT",
    "patch": "PATCH",
    "delete": "DELETE",
    "deletecollection": "DELETE",
}


def build_bytes_view(cluster: Cluster, of: str, messages: list[Message]) -> BytesView | AbsentView:
    """Return the view of the message "message/ID", or of the last message of a component. Raises
    UnknownPlace."""
    message = find_message(cluster, of, messages)
    if message is None:
        why = (
            "This message is no longer kept."
            if of.startswith(REFERENCE)
            else "No message has passed here yet."
        )
        return {"title": "Bytes", "absent": why}
    text, fields = written(lines_of(message.content))
    previous_id, next_id = find_neighbours(message, messages)
    excerpt = text.encode()[:BYTES_MAX].decode(errors="ignore")
    return {
        "title": wire.describe(message.content),
        "facts": [
            ("From", message.sender, ""),
            ("To", message.to, ""),
            ("Bytes", str(len(text.encode())), "as JSON"),
        ],
        "row": row(message),
        "previous": previous_id,
        "next": next_id,
        "text": excerpt,
        "size": len(text.encode()),
        "fields": fields[:FIELDS_MAX],
        "upstream": UPSTREAM[family(message)],
    }


def find_neighbours(message: Message, messages: list[Message]) -> tuple[str, str]:
    """Return the IDs of the previous and the next message between the same two programs; "" if there is
    none."""
    ends = {message.sender, message.to}
    ids = [message.id for message in messages if {message.sender, message.to} == ends]
    index = ids.index(message.id)
    previous_id = ids[index - 1] if index else ""
    next_id = ids[index + 1] if index + 1 < len(ids) else ""
    return previous_id, next_id


def find_message(cluster: Cluster, of: str, messages: list[Message]) -> Message | None:
    """Return the message that a reference names, or None."""
    if of.startswith(REFERENCE):
        name = of.removeprefix(REFERENCE)
        sent = name.partition(":")[0]
        if not (sent.isascii() and sent.isdigit() and len(sent) < 18):
            raise UnknownPlace(f"{of[:80]!r} names no message.")
        return next(
            (message for message in messages if message.sent == int(sent) and message.id == name), None
        )
    lines = default_lifelines(cluster, of, messages)
    address = of.removeprefix("components/")
    candidates = [message for message in messages if message.sender in lines and message.to in lines]
    candidates = [
        message for message in candidates if address not in lines or address in (message.sender, message.to)
    ]
    return candidates[-1] if candidates else None


def family(message: Message) -> str:
    """Return the key of UPSTREAM for a message."""
    known_family = FAMILIES.get(type(message.content))
    if known_family:
        return known_family
    kind = kind_of(message.content)
    if kind in ("raft", "traffic"):
        return kind
    module = type(message.content).__module__
    if module.endswith("etcd.messages"):
        return "store"
    if module.endswith("runtime.messages"):
        return "cri"
    return kind if kind in UPSTREAM else "request"


def lines_of(content: Any) -> list[Any]:
    """Return the JSON values that are sent, one per line."""
    match content:
        case api.WatchEvents():
            return [{"type": kind, "object": document} for kind, document, _ in content.events]
        case api.Request():
            return [
                {
                    "method": METHODS[content.verb],
                    "path": path_of(content),
                    "user": content.user,
                    "options": content.options,
                    "body": content.body,
                }
            ]
        case api.Response():
            return [{"code": content.code, "body": content.body}]
    return [plain(content)]


def plain(value: Any) -> Any:
    """Convert a message to JSON values. Named fields become an object with the name of the message as `kind`.
    Causes are left out, because only the simulation knows them."""
    charge(VALUE_COST)
    if hasattr(value, "__match_args__"):  # a dataclass or a named tuple
        fields = {name: plain(getattr(value, name)) for name in value.__match_args__ if name != "because"}
        return {"kind": type(value).__name__, **fields}
    if isinstance(value, list | tuple):
        return [plain(item) for item in value]
    if isinstance(value, dict):
        return {str(name): plain(item) for name, item in value.items()}
    return value if value is None or isinstance(value, str | int | float | bool) else str(value)


def path_of(request: api.Request) -> str:
    """Return the HTTP path of a request."""
    kind = BY_PLURAL.get(request.resource)
    version = kind.api_version if kind is not None else "v1"
    parts = ["apis" if "/" in version else "api", version]
    if request.namespace:
        parts += ["namespaces", request.namespace]
    parts += [part for part in (request.resource, request.name, request.subresource) if part]
    return "/" + "/".join(parts)


def written(lines: list[Any]) -> tuple[str, list[BytesField]]:
    """Return the text of the lines, and the position of each field in its bytes."""
    parts: list[str] = []
    fields: list[BytesField] = []
    length = 0

    def put(text: str) -> None:
        nonlocal length
        parts.append(text)
        length += len(text.encode())

    def write(value: Any, name: str, depth: int, at: int) -> None:
        charge(VALUE_COST)
        field: BytesField = {"name": name, "value": "", "at": at, "from": length, "to": 0, "depth": depth}
        if depth >= 0:
            fields.append(field)
        if isinstance(value, dict):
            put("{")
            for index, key in enumerate(value):
                put("," if index else "")
                start = length
                put(orjson.dumps(str(key)).decode() + ":")
                write(value[key], str(key), depth + 1, start)
            put("}")
        elif isinstance(value, list | tuple):
            put("[")
            for index, item in enumerate(value):
                if index:
                    put(",")
                write(item, f"[{index}]", depth + 1, length)
            put("]")
        else:
            text = orjson.dumps(value).decode()
            put(text)
            field["value"] = text if len(text) <= VALUE_LETTERS_MAX else text[:VALUE_LETTERS_MAX] + "…"
        field["to"] = length

    for value in lines:
        write(value, "", -1, length)
        put("\n")
    return "".join(parts), fields
