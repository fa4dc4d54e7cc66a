"""The commands of etcdctl for keys: get, put, del and watch.

Source: etcd `etcdctl/ctlv3/command` of v3.6.5. The output was compared with etcdctl 3.4.16.

Simplified: an object is printed as JSON with its resourceVersion. In a real cluster most values are protobuf
and need a decoder. `put` writes only short texts, and only outside /registry/. `del` with two keys does not
wait for two seconds first.
"""

from base64 import b64encode
from collections.abc import Iterator, Mapping, Sequence

from ..apiserver.direct_reads import format_json
from ..apiserver.storage import ROOT, decode
from ..etcd.messages import (
    DELETE,
    ETCDCTL,
    Delete,
    Get,
    KeyValue,
    Put,
    Range,
    Txn,
    WatchCancelled,
    WatchCreated,
    WatchResponse,
)
from ..kernel.clock import seconds
from ..kernel.cost import charge, charge_bytes
from ..shell.call import Outcome, Pause
from .command_line import (
    ToolError,
    UsageError,
    format_fields,
    not_simulated,
    replace_unencodable,
    to_json,
    without_empty,
)
from .connection import WATCH_PERIOD, Connection, Header

OUTPUT_MAX = 100_000  # characters
TEXT_MAX = 10_000  # characters of a value
LAST_CHARACTER = chr(0x10FFFF)
NO_KEY = "etcdserver: key is not provided"
REGISTRY_WRITE_ERROR = (
    f"[simulated] etcdctl put cannot write under {ROOT} in this cluster. Real etcd accepts any value there. "
    "If the API server cannot decode it, lists with that object fail until the key is deleted with etcdctl."
)
POD_WATCH_TIMEOUT = seconds(20)
POD_WATCH_ENDED_MESSAGE = (
    "[simulated] Here kubectl exec shows output only when its command ends, so this watch ended after 20 s. "
    "To follow it live, run it on the machine with ssh."
)
CANCELED_STATUS = 5  # ExitInterrupted


def get(etcd: Connection, words: list[str]) -> None:
    line = etcd.line
    key, end = parse_range(etcd, words, "get")
    if line.get("count-only") and line.get("write-out") != "fields":
        raise UsageError("--count-only is only for `--write-out=fields`")
    options = line.number("rev"), line.number("limit"), line.get("consistency") == "s"
    exchange = etcd.exchange(lambda number: Range(number, key, end, *options))
    reply = exchange.reply
    charge(2 * reply.count)
    pairs = list(with_values(etcd, () if line.get("count-only") else reply.key_values))
    has_more = len(reply.key_values) < reply.count
    text = "\n".join(value if line.get("print-value-only") else f"{kv.key}\n{value}" for kv, value in pairs)
    document = {"kvs": [key_document(*pair) for pair in pairs], "more": has_more, "count": reply.count}
    fields = "".join(key_fields(*pair) for pair in pairs) + format_fields(
        {"More": has_more, "Count": reply.count}
    )
    print_reply(etcd, exchange.header, reply.revision, text, without_empty(document), fields)


def put(etcd: Connection, words: list[str]) -> None:
    session = etcd.session
    if len(words) == 1 and session.input is None:
        session.input = replace_unencodable(etcd.call.read())
    if len(words) < 2 and not session.input:
        raise UsageError("put command needs 1 argument and input from stdin or 2 arguments")
    key, value = words[0], session.input or words[1]
    if not key:
        raise ToolError(NO_KEY)
    if key.startswith(ROOT):
        raise ToolError(REGISTRY_WRITE_ERROR)
    if len(value) > TEXT_MAX:
        raise ToolError(f"[simulated] A value can have at most {TEXT_MAX} characters.")
    exchange = etcd.exchange(lambda number: Txn(number, (), (Get(key), Put(key, value)), (), (ETCDCTL,)))
    text, fields = "OK", ""
    document: dict[str, object] = {}
    for previous, old in with_values(etcd, exchange.reply.results[0] if etcd.line.get("prev-kv") else ()):
        text, document = f"OK\n{key}\n{old}", {"prev_kv": key_document(previous, old)}
        fields = key_fields(previous, old, "Prev")
    print_reply(etcd, exchange.header, exchange.reply.revision, text, document, fields)


def delete(etcd: Connection, words: list[str]) -> None:
    key, end = parse_range(etcd, words if len(words) <= 2 else [], "del")
    exchange = etcd.exchange(lambda number: Txn(number, (), (Delete(key, end),), (), (ETCDCTL,)))
    (deleted,) = exchange.reply.results
    pairs = list(with_values(etcd, deleted if etcd.line.get("prev-kv") else ()))
    text = "\n".join([str(len(deleted)), *(f"{kv.key}\n{value}" for kv, value in pairs)])
    document = {"deleted": len(deleted), "prev_kvs": [key_document(*pair) for pair in pairs]}
    fields = format_fields({"Deleted": len(deleted)}) + "".join(key_fields(*pair, "Prev") for pair in pairs)
    print_reply(etcd, exchange.header, exchange.reply.revision, text, without_empty(document), fields)


def watch(etcd: Connection, words: list[str]) -> Outcome:
    """Print the next revision, and wait for more."""
    if not words:
        raise UsageError("bad number of arguments")
    if "--" in etcd.call.arguments:
        raise not_simulated("A command after --")
    if len(words) > 1 and etcd.line.get("prefix"):
        raise UsageError("`range_end` and `--prefix` are mutually exclusive")
    stream = etcd.follow(*parse_range(etcd, words, "watch"))
    message, header = stream.unread.popleft() if stream.unread else (None, (0, 0, 0))
    if isinstance(message, WatchCreated):
        stream.revision = stream.revision or message.revision + 1
    elif isinstance(message, WatchResponse):
        stream.revision = message.revision + 1
        print_events(etcd, header, message)
    elif isinstance(message, WatchCancelled) or stream.leader_due <= etcd.world.now:
        etcd.print(f"watch was canceled ({message.why if message else 'etcdserver: no leader'})", 2)
        etcd.print("Error: watch is canceled by the server", 2)
        return CANCELED_STATUS
    if etcd.call.host.log is not None and etcd.world.now >= etcd.call.task.began + POD_WATCH_TIMEOUT:
        etcd.print(POD_WATCH_ENDED_MESSAGE, 2)
        return 0
    return Pause(0 if stream.unread else WATCH_PERIOD, etcd.session)


def parse_range(etcd: Connection, words: list[str], command: str) -> tuple[str, str]:
    """Return the first key and the `end` of a request. Raises ToolError."""
    is_prefix, is_from_key = etcd.line.get("prefix"), etcd.line.get("from-key")
    if not words:
        raise UsageError(f"{command} command needs one argument as key and an optional argument as range_end")
    if is_prefix and is_from_key:
        raise UsageError("`--prefix` and `--from-key` cannot be set at the same time, choose one")
    key, end, *_ = *words, ""
    if is_prefix or is_from_key:
        if len(words) > 1:
            raise UsageError(
                "too many arguments, only accept one argument when `--prefix` or `--from-key` is set"
            )
        return key, (key if is_prefix else "") + LAST_CHARACTER
    if not key and command != "watch":
        raise ToolError(NO_KEY)
    return key, end


# Output


def print_reply(
    etcd: Connection, header: Header, revision: int, text: str, document: Mapping[str, object], fields: str
) -> None:
    """Print `text`, `document` or `fields`, as --write-out says. Raises ToolError."""
    head = header_document(header, revision)
    match etcd.line.get("write-out"):
        case "table":
            raise ToolError("table not supported as output format")
        case "json":  # a watch has a header of its own
            etcd.print(to_json(document if "Header" in document else {"header": head, **document}))
        case "fields":
            names = "ClusterID", "MemberID", "Revision", "RaftTerm"
            etcd.print((format_fields(dict(zip(names, head.values(), strict=True))) + fields).rstrip("\n"))
        case _:
            etcd.print(text)


def print_events(etcd: Connection, header: Header, response: WatchResponse) -> None:
    lines, documents, fields = [], [], ""
    for index, event in enumerate(response.events):
        if is_output_full(etcd, len(fields), len(response.events) - index):
            break
        current, previous = event.key_value, event.previous
        value = value_text(current)
        document: dict[str, object] = {"type": int(event.kind == DELETE), "kv": key_document(current, value)}
        lines.append(event.kind)
        fields += f'"Type" : {event.kind}\n'
        if previous and etcd.line.get("prev-kv"):
            old = value_text(previous)
            document["prev_kv"] = key_document(previous, old)
            lines += previous.key, old
            fields += key_fields(previous, old, "Prev")
        documents.append(without_empty(document))
        lines += current.key, value
        fields += key_fields(current, value)
    body = {"Header": header_document(header, response.revision), "Events": documents}
    flags = {"CompactRevision": 0, "Canceled": False, "Created": False}
    print_reply(etcd, header, response.revision, "\n".join(lines), {**body, **flags}, fields)


def with_values(etcd: Connection, key_values: Sequence[KeyValue]) -> Iterator[tuple[KeyValue, str]]:
    """Yield keys with the text of their values, until the output is full."""
    size = 0
    for index, key_value in enumerate(key_values):
        if is_output_full(etcd, size, len(key_values) - index):
            return
        value = "" if etcd.line.get("keys-only") else value_text(key_value)
        size += len(key_value.key) + len(value)
        yield key_value, value


def is_output_full(etcd: Connection, size: int, keys_left: int) -> bool:
    """Whether `size` characters are enough. If so, say what is missing."""
    if size > OUTPUT_MAX:
        etcd.print(f"[simulated] {keys_left} more keys are left out.", 2)
    return size > OUTPUT_MAX


def value_text(found: KeyValue) -> str:
    text = format_json(decode(found)) if isinstance(found.value, dict) else found.value or ""
    charge_bytes(len(text))
    return text


def header_document(header: Header, revision: int) -> dict[str, int]:
    cluster, member, term = header
    return {"cluster_id": cluster, "member_id": member, "revision": revision, "raft_term": term}


def key_document(found: KeyValue, value: str) -> dict[str, object]:
    key, value = (b64encode(text.encode()).decode() for text in (found.key, value))
    revisions = {"create_revision": found.create_revision, "mod_revision": found.mod_revision}
    return without_empty({"key": key, **revisions, "version": found.version, "value": value})


def key_fields(found: KeyValue, value: str, prefix: str = "") -> str:
    revisions = {"CreateRevision": found.create_revision, "ModRevision": found.mod_revision}
    fields = {"Key": found.key, **revisions, "Version": found.version, "Value": value, "Lease": 0}
    return format_fields({prefix + name: field for name, field in fields.items()})
