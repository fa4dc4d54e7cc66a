"""Decodes protobuf, in which Go clients send objects, to the documents that they would send as JSON.

`protobuf_fields.txt` lists every message with its fields: number, name, form and type.
`tests/support/protobuf_fields.py` writes it.
Source: apimachinery `pkg/runtime/serializer/protobuf`; the field numbers are those of k8s.io/api v0.37.0.
"""

import re
from base64 import b64encode
from collections.abc import Callable
from datetime import UTC, datetime, timedelta
from functools import cache
from pathlib import Path
from typing import Any, NamedTuple

import orjson
from google.protobuf.descriptor_pb2 import FieldDescriptorProto, FileDescriptorProto
from google.protobuf.descriptor_pool import DescriptorPool
from google.protobuf.message import DecodeError, Message
from google.protobuf.message_factory import GetMessageClass

from k8sarch.cluster import BadRequest, cost

MEDIA_TYPE = "application/vnd.kubernetes.protobuf"
MAGIC = b"k8s\0"
FIELDS = Path(__file__).parent / "protobuf_fields.txt"
PACKAGE = re.compile(r"k8s\.io\.(?:api|apimachinery\.pkg\.apis)\.(\w+)\.(\w+)\.(\w+)")
UNKNOWN = "k8s.io.apimachinery.pkg.runtime.Unknown"
META = "k8s.io.apimachinery.pkg.apis.meta.v1."
SCALARS = {
    "string": FieldDescriptorProto.TYPE_STRING,
    "bytes": FieldDescriptorProto.TYPE_BYTES,
    "bool": FieldDescriptorProto.TYPE_BOOL,
    "int": FieldDescriptorProto.TYPE_INT64,
    "double": FieldDescriptorProto.TYPE_DOUBLE,
}
VARINT, LENGTH = 0, 2  # wire types
FIXED_BYTES = {1: 8, 5: 4}  # of the other wire types
FIELD_COST = 4
EPOCH = datetime(1970, 1, 1, tzinfo=UTC)


class Field(NamedTuple):
    """A field of a message. `form`: "list", "map", "inline" (its own fields belong to the object around it),
    "pointer" (its zero value counts), or empty."""

    number: int
    name: str
    form: str
    type: str


@cache
def fields() -> dict[str, dict[str, Field]]:
    """Message → name → field."""
    table: dict[str, dict[str, Field]] = {}
    for line in FIELDS.read_text().splitlines():
        if line[0] != " ":
            message = table[line] = {}
            continue
        number, name, *form, kind = line.split()
        message[name] = Field(int(number), name, "".join(form), kind)
    return table


@cache
def pool() -> DescriptorPool:
    """All messages, for the protobuf library. A map is a list of its entries."""
    file = FileDescriptorProto(name="kubernetes", syntax="proto2")
    for name, message in fields().items():
        described = file.message_type.add(name=_identifier(name))
        for field in message.values():
            added = described.field.add(name=field.name, number=field.number)
            added.label = added.LABEL_REPEATED if field.form in ("list", "map") else added.LABEL_OPTIONAL
            _set_type(added, "map " * (field.form == "map") + field.type)
    for kind in sorted(
        {field.type for message in fields().values() for field in message.values() if field.form == "map"}
    ):
        entry = file.message_type.add(name=_identifier(f"map {kind}"))
        entry.field.add(name="key", number=1, label=1, type=SCALARS["string"])
        _set_type(entry.field.add(name="value", number=2, label=1), kind)
    pool = DescriptorPool()
    pool.Add(file)
    return pool


def _identifier(name: str) -> str:
    """The name of a message in the library, which allows no dots."""
    return re.sub(r"\W", "_", name)


def _set_type(field: FieldDescriptorProto, kind: str) -> None:
    """Set the type of a described field."""
    if kind in SCALARS:
        field.type = SCALARS[kind]
    else:
        field.type, field.type_name = field.TYPE_MESSAGE, f".{_identifier(kind)}"


@cache
def kinds() -> dict[tuple[str, str, str], str]:
    """(group without its domain, version, kind) → message."""
    return {(found[1], found[2], found[3]): name for name in fields() if (found := PACKAGE.fullmatch(name))}


def decoded(body: bytes) -> Any:
    """The document in a protobuf body; None if it is empty. Raises BadRequest, TooExpensive."""
    if not body:
        return None
    if not body.startswith(MAGIC):
        raise BadRequest("the object provided is unrecognized (must be of type protobuf): no magic number")
    try:
        envelope = _document_of(parsed(UNKNOWN, body.removeprefix(MAGIC)), UNKNOWN, is_raw=True)
        named = {key: envelope[key] for key in ("apiVersion", "kind")}
        group, _, version = named["apiVersion"].rpartition("/")
        place = (group.partition(".")[0] or "core", version, named["kind"])
        name = kinds().get(place) or f"{META}{named['kind']}"
        return {**named, **_document_of(parsed(name, envelope.get("raw", b"")), name)}
    except (DecodeError, KeyError, ValueError, OverflowError) as error:
        raise BadRequest(
            f"the object provided is unrecognized (must be of type protobuf): {error}"
        ) from error


def parsed(name: str, body: bytes) -> Message:
    """Parse a message. Raises KeyError if there is no such message, DecodeError if the body is not one."""
    _charge_fields(name, body)
    message = GetMessageClass(pool().FindMessageTypeByName(_identifier(name)))()
    message.ParseFromString(body)
    return message


@cache
def _numbered(name: str) -> dict[int, Field]:
    """The fields of a message by their numbers. `name` can be "map TYPE", for an entry of a map."""
    if name.startswith("map "):
        return {2: Field(2, "value", "", name.removeprefix("map "))}
    return {field.number: field for field in fields()[name].values()}


def _charge_fields(name: str, body: bytes) -> None:
    """Pay for each field of a message before the library expands it: two bytes can become a struct of 200.
    Raises TooExpensive, KeyError, DecodeError."""
    waiting = [(name, 0, len(body))]
    while waiting:
        name, place, end = waiting.pop()
        known = _numbered(name)
        while place < end:
            cost.charge(FIELD_COST)
            tag, place = _varint(body, place)
            if tag & 7 in FIXED_BYTES:
                place += FIXED_BYTES[tag & 7]
                continue
            if tag & 7 not in (VARINT, LENGTH):
                raise DecodeError(f"illegal wire type {tag & 7}")
            size, place = _varint(body, place)
            if tag & 7 == VARINT:
                continue
            field = known.get(tag >> 3)
            if place + size > end:
                raise DecodeError("unexpected EOF")
            if field is not None and (field.form == "map" or field.type not in SCALARS):
                waiting.append(("map " * (field.form == "map") + field.type, place, place + size))
            elif field is not None and field.type not in ("string", "bytes"):
                cost.charge(size)  # packed numbers
            place += size


def _varint(body: bytes, place: int) -> tuple[int, int]:
    """The number at `place`, and the place after it. Raises DecodeError."""
    number = 0
    for count, byte in enumerate(body[place : place + 10]):
        number |= (byte & 0x7F) << 7 * count
        if byte < 0x80:
            return number, place + count + 1
    raise DecodeError("unexpected EOF")


def _document_of(message: Message, name: str, *, is_raw: bool = False) -> Any:
    """A message as Go writes it in JSON: without zero values, unless a pointer holds them."""
    if name in SPECIAL:
        return SPECIAL[name](message)
    document: dict[str, Any] = {}
    for descriptor, value in message.ListFields():
        field = fields()[name][descriptor.name]
        if field.form == "list":
            document[field.name] = [_value_of(each, field.type, is_raw=is_raw) for each in value]
        elif field.form == "map":
            document[field.name] = {
                _text_of(each.key): _value_of(each.value, field.type, is_raw=is_raw) for each in value
            }
        elif field.form == "inline":
            document |= _document_of(value, field.type)
        else:
            plain = _value_of(value, field.type, is_raw=is_raw)
            if plain is not None and (field.form == "pointer" or isinstance(plain, dict | list) or plain):
                document[field.name] = plain
    return document


def _value_of(value: Any, kind: str, *, is_raw: bool) -> Any:
    """A value of a field, a list or a map."""
    if kind == "bytes":
        return value if is_raw else b64encode(value).decode()
    if kind == "string":
        return _text_of(value)
    return value if kind in SCALARS else _document_of(value, kind)


def _text_of(value: str | bytes) -> str:
    """Check a text. The library returns bytes if it is not UTF-8; this raises ValueError."""
    return value.decode() if isinstance(value, bytes) else value


def _time_of(message: Any) -> str | None:
    """A point in time; None for Go's zero time."""
    if not message.ListFields():
        return None
    instant = EPOCH + timedelta(seconds=message.seconds, microseconds=message.nanos // 1000)
    return instant.isoformat().replace("+00:00", "Z")


def _json_of(message: Any) -> Any:
    """JSON inside a message."""
    return orjson.loads(next((value for _, value in message.ListFields()), b"null"))


def _items_of(message: Any) -> list[str]:
    """A message that stands for a list of texts."""
    return [_text_of(item) for item in message.items]


SPECIAL: dict[str, Callable[[Any], Any]] = {
    f"{META}Time": _time_of,
    f"{META}MicroTime": _time_of,
    f"{META}Duration": lambda message: f"{message.duration / 1e9:g}s",
    f"{META}FieldsV1": _json_of,
    "k8s.io.apimachinery.pkg.runtime.RawExtension": _json_of,
    "k8s.io.apimachinery.pkg.api.resource.Quantity": lambda message: _text_of(message.string),
    "k8s.io.apimachinery.pkg.util.intstr.IntOrString": lambda message: (
        _text_of(message.strVal) if message.type else message.intVal
    ),
    "k8s.io.api.authentication.v1.ExtraValue": _items_of,
    "k8s.io.api.authorization.v1.ExtraValue": _items_of,
    "k8s.io.api.certificates.v1.ExtraValue": _items_of,
}
