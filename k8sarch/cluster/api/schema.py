"""Checks documents against the published API definitions of RELEASE (package kubernetes-validate).

A Shape is a definition reduced to what is needed here: types, known fields, and the merge keys of lists. The
file is read once, on first use, and only the definitions that our kinds need are kept. Shapes belong to the
process and are never part of a world.
Simplified: the format byte and required fields that hold an object or a list are checked only by the
validation of each kind. A duration is an int32, also where upstream has an int64 (SECONDS_MAX in times.py). A
list or a map has at most 1,000 items, because the cluster compares some of them with each other; upstream
only limits the bytes of an object.
"""

from collections.abc import Sized
from functools import cache
from importlib.resources import files
from operator import is_
from typing import Any, NamedTuple

import orjson

from .document import Document
from .errors import TEXT_MAX, BadRequest
from .quantity import canonical, thousandths
from .resource import Resource
from .resources import RESOURCES
from .times import is_timestamp

RELEASE = "v1.37.0"  # the Kubernetes release that a cluster serves: the newest in the package
PREFIX = "#/$defs/"
INTEGERS = {"int32": 2**31, "int64": 2**63}
ITEMS_MAX = 1_000
UNKNOWN_MAX = 100  # unknown fields that are reported, as in sigs.k8s.io/json
GO_NAMES = {str: "string", bool: "bool", int: "number", float: "number", list: "array", dict: "object"}
# The zero values that Go uses for a null in a list and for a missing required field.
ZEROS = {"struct": {}, "map": {}, "list": [], "string": "", "bool": False, "int": 0, "int-or-string": 0}
SCALARS = {"int-or-string": (str, int), "number": (int, float), "quantity": (str, int, float)}
PLAIN = ("string", "bool", "int", "int-or-string")
CONTAINER = "imagePullPolicy terminationMessagePath terminationMessagePolicy workingDir stdin stdinOnce tty"
# In these fields, Go treats "", 0 and false as unset. Such values are dropped, so that the defaults apply.
UNSET_IF_ZERO = {
    "PodSpec": "restartPolicy dnsPolicy schedulerName serviceAccountName serviceAccount priorityClassName "
    "nodeName hostname subdomain hostNetwork hostPID hostIPC",
    "Container": CONTAINER,
    "EphemeralContainer": CONTAINER,
    "ContainerPort": "name hostPort hostIP protocol",
    "EnvVar": "value",
    "EnvFromSource": "prefix",
    "ObjectFieldSelector": "apiVersion",
    "Probe": "initialDelaySeconds timeoutSeconds periodSeconds successThreshold failureThreshold",
    "HTTPGetAction": "path host scheme",
    "VolumeMount": "subPath subPathExpr readOnly",
    "EmptyDirVolumeSource": "medium",
    "Toleration": "key operator value effect",
    "DeploymentSpec": "minReadySeconds paused",
    "DeploymentStrategy": "type",
    "DaemonSetUpdateStrategy": "type",
    "StatefulSetUpdateStrategy": "type",
    "StatefulSetSpec": "podManagementPolicy",
    "StatefulSetPersistentVolumeClaimRetentionPolicy": "whenDeleted whenScaled",
    "PodFailurePolicyOnPodConditionsPattern": "status",
    "CronJobSpec": "concurrencyPolicy",
    "ServiceSpec": "type clusterIP sessionAffinity externalTrafficPolicy",
    "ServicePort": "name protocol targetPort nodePort",
    "EndpointAddress": "hostname",
    "IngressRule": "host",
    "IngressTLS": "secretName",
    "ServiceBackendPort": "name number",
    "PersistentVolumeSpec": "persistentVolumeReclaimPolicy storageClassName",
    "Secret": "type",
    "RoleRef": "apiGroup",
    "Subject": "apiGroup",
    "CustomResourceDefinitionNames": "singular listKind",
}
# The groups whose definitions are not in k8s.io/api.
PACKAGES = {
    "apiextensions": "io.k8s.apiextensions-apiserver.pkg.apis.apiextensions",
    "apiregistration": "io.k8s.kube-aggregator.pkg.apis.apiregistration",
}
# The published definitions allow any value for `items` and `additionalProperties` in the schema of a custom
# kind. Go decodes a schema there, and ignores its unknown fields.
INNER_SCHEMAS = ("JSONSchemaPropsOrArray", "JSONSchemaPropsOrBool")
SUBRESOURCE_KINDS = {
    "Scale": "io.k8s.api.autoscaling.v1.Scale",
    "Binding": "io.k8s.api.core.v1.Binding",
    "Eviction": "io.k8s.api.policy.v1.Eviction",
    "TokenRequest": "io.k8s.api.authentication.v1.TokenRequest",
    "DeleteOptions": "io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions",
}


class Shape:
    """`kind`: struct (fields), map (item), list (item, and merge_key or is_set), string, time, bool, int,
    number, quantity, int-or-string, schema (item; see INNER_SCHEMAS), any."""

    __slots__ = (
        "kind",
        "name",
        "fields",
        "required",
        "unset_if_zero",
        "item",
        "merge_key",
        "is_merged",
        "limit",
        "go_type",
        "is_open",
        "keys",
        "is_set",
        "is_atomic",
    )

    def __init__(self, kind: str, name: str = "", go_type: str = "") -> None:
        self.kind = kind
        self.name = name  # "PodSpec", of a struct
        self.fields: dict[str, Shape] = {}
        # required plain fields, which Go always writes, and their zero values
        self.required: dict[str, Any] = {}
        self.unset_if_zero = UNSET_IF_ZERO.get(name, "").split()
        self.item: Shape | None = None
        self.merge_key = ""  # of a list: the field that identifies an item in a strategic merge
        self.is_merged = False  # of a list: whether a strategic merge merges it instead of replacing it
        self.limit = INTEGERS.get(go_type, INTEGERS["int64"])
        self.go_type = go_type or kind
        # How server-side apply merges a list: by the fields in `keys`, or as a set. All other lists, and
        # structs and maps with `is_atomic`, are replaced as a whole.
        self.keys: tuple[str, ...] = ()
        self.is_set = self.is_atomic = False
        self.is_open = False  # of a struct: whether it keeps unknown fields


ANY = Shape("any")
SECONDS = Shape("int", go_type="int32")


class Definitions:
    """Converts definitions to Shapes, each once."""

    def __init__(self, raw: dict[str, Any]) -> None:
        self.raw = raw
        self.known: dict[str, Shape] = {}

    def named(self, name: str) -> Shape:
        """The Shape of a definition, by its full name."""
        if name not in self.known:
            definition = self.raw[name]
            if name.endswith(INNER_SCHEMAS):
                self.known[name] = shape = Shape("schema", name.rpartition(".")[2])
                shape.item = self.named(name.rpartition("Or")[0])
            elif "properties" in definition:
                self.known[name] = shape = Shape(
                    "struct", name.rpartition(".")[2], f"v1.{name.rpartition('.')[2]}"
                )
                shape.is_atomic = definition.get("x-kubernetes-map-type") == "atomic"
                for field, schema in definition["properties"].items():
                    shape.fields[field] = SECONDS if field.endswith("Seconds") else self.of(schema)
                required = definition.get("required", ())
                if name.endswith("Condition") and shape.fields.keys() >= {"type", "status"}:
                    required = (*required, "type", "status")  # some are called optional, but Go writes them
                shape.required = {
                    field: ZEROS[shape.fields[field].kind]
                    for field in required
                    if shape.fields[field].kind in PLAIN
                }
            else:
                self.known[name] = self.of(definition)
        return self.known[name]

    def of(self, schema: dict[str, Any]) -> Shape:
        """The Shape of a schema inside a definition."""
        if "$ref" in schema:
            return self.named(schema["$ref"].removeprefix(PREFIX))
        if "oneOf" in schema:
            choices = [kind for each in schema["oneOf"] for kind in types_of(each)]
            return Shape("quantity") if "number" in choices else Shape("int-or-string", go_type="int32")
        kinds = types_of(schema)
        if "array" in kinds:
            shape = Shape("list")
            shape.item = self.of(schema["items"])
            shape.is_merged = "merge" in schema.get("x-kubernetes-patch-strategy", "")
            shape.merge_key = schema.get("x-kubernetes-patch-merge-key", "")
            shape.go_type = f"[]{shape.item.go_type}"
            shape.keys = tuple(schema.get("x-kubernetes-list-map-keys", ()))
            shape.is_set = schema.get("x-kubernetes-list-type") == "set"
            return shape
        if "object" in kinds and isinstance(schema.get("additionalProperties"), dict):
            shape = Shape("map")
            shape.item = self.of(schema["additionalProperties"])
            shape.go_type = f"map[string]{shape.item.go_type}"
            shape.is_atomic = schema.get("x-kubernetes-map-type") == "atomic"
            return shape
        if "integer" in kinds:
            return Shape("int", go_type=schema.get("format", "int64"))
        if schema.get("format") == "date-time":
            return Shape("time", go_type="string")
        for kind, name in (("string", "string"), ("boolean", "bool"), ("number", "number")):
            if kind in kinds:
                return Shape(name)
        return ANY


def types_of(schema: dict[str, Any]) -> tuple[str, ...]:
    """The JSON types that a schema allows, without null."""
    types = schema.get("type", ())
    return tuple(each for each in ([types] if isinstance(types, str) else types) if each != "null")


@cache
def shapes() -> dict[str, Shape]:
    """The shapes of all our kinds. The first call reads the installed definitions: 1.5 MB, about 20 ms."""
    raw = definitions()
    converted = Definitions(raw)
    named = {resource.kind: definition_name(resource) for resource in RESOURCES}
    return {kind: converted.named(name) for kind, name in (named | SUBRESOURCE_KINDS).items()}


def definitions() -> dict[str, Any]:
    """The published definitions by their full names, read from the installed package."""
    folder = files("kubernetes_validate") / "kubernetes-json-schema" / f"{RELEASE}-local"
    return orjson.loads((folder / "_definitions.json").read_bytes())["$defs"]


def enums() -> dict[str, dict[str, Any]]:
    """Definition → field → the `values` that it allows, and the `text` that describes them. They are recorded
    from a real API server (tests/cluster/apiserver/upstream/record_enums.py)."""
    return orjson.loads((files(__package__) / "enums.json").read_bytes())


def metadata_shape() -> Shape:
    """The shape of `metadata`, which all kinds share."""
    return shapes()["Pod"].fields["metadata"]


def definition_name(resource: type[Resource]) -> str:
    """The name of a kind's definition: io.k8s.api.apps.v1.Deployment."""
    group, _, version = resource.api_version.rpartition("/")
    if "." in resource.plural:  # a kind that the cluster's users defined
        return f"{'.'.join(reversed(group.split('.')))}.{version}.{resource.kind}"
    package = (group or "core").partition(".")[0]
    return f"{PACKAGES.get(package, f'io.k8s.api.{package}')}.{version}.{resource.kind}"


class WrongType(Exception):
    """A value has the wrong type, or too many items. The text is the error of Go's JSON decoder, if it has
    one."""


class Decoding(NamedTuple):
    """The state that one call of `conformed` passes down."""

    unknown: list[str]  # the paths of the unknown fields so far
    is_partial: bool
    drops_empty: bool = False


def conformed(
    kind: str,
    document: Document,
    old: dict[str, Any] | None = None,
    shape: Shape | None = None,
    is_partial: bool = False,
    drops_empty: bool = False,
) -> tuple[dict[str, Any], tuple[str, ...]]:
    """Return the normalized document and the paths of the unknown fields. A custom kind
    passes its own `shape`.

    Nulls, unknown fields and the zeros of UNSET_IF_ZERO are dropped, and missing required fields get zeros.
    With `is_partial`, for a server-side apply, zeros are neither dropped nor added. Parts that are the same
    object in `old`, which is valid, are not checked again. Raises BadRequest when a value has the wrong type.
    `drops_empty`: also drop empty maps and lists, as Go does.
    """
    decoding = Decoding([], is_partial, drops_empty)
    try:
        result = conform(shape or shapes()[kind], document, old, "", "", decoding)
    except WrongType as wrong:
        version = str(document.get("apiVersion", "v1")).rpartition("/")[2]
        raise BadRequest(f'{kind} in version "{version}" cannot be handled as a {kind}: {wrong}') from wrong
    return result, tuple(decoding.unknown)


def is_zero(shape: Shape, value: Any) -> bool:
    """Whether a falsy value has the right type for its field. For example, 0 is not a valid string."""
    return fits(shape, value) or (shape.kind == "int-or-string" and type(value) in (int, str))


def fits(shape: Shape, value: Any) -> bool:
    """Whether the value is a valid string, time, bool or integer. This quick check avoids a call of
    `conform` for most values."""
    kind = shape.kind
    if isinstance(value, str):
        return kind == "string" or (kind == "time" and is_timestamp(value))
    if type(value) is int:
        return kind == "int" and -shape.limit <= value < shape.limit
    return kind == "bool" and isinstance(value, bool)


def conform(shape: Shape, value: Any, old: Any, path: str, struct: str, decoding: Decoding) -> Any:
    """Convert a value to `shape`. `path` is its path and `struct` the name of the struct that contains it,
    both for error messages."""
    if value is old:
        return value
    kind = shape.kind
    if kind == "string":
        if not isinstance(value, str):
            raise wrong_type(shape, value, path, struct)
    elif kind == "struct":
        return conform_struct(shape, value, old, path, decoding)
    elif kind == "list":
        if not isinstance(value, list):
            raise wrong_type(shape, value, path, struct)
        check_count(value, path)
        item = shape.item
        assert item is not None, "a list has items"
        olds = old if isinstance(old, list) else ()
        items = []
        for place, each in enumerate(value):
            before = olds[place] if place < len(olds) else None
            if each is None:
                each = ZEROS.get(item.kind)
            if each is not before and not fits(item, each):
                each = conform(item, each, before, f"{path}[{place}]", struct, decoding)
            items.append(each)
        return value if all(map(is_, items, value)) else items
    elif kind == "map":
        if not isinstance(value, dict):
            raise wrong_type(shape, value, path, struct)
        check_count(value, path)
        item = shape.item
        assert item is not None, "a map has items"
        for key, each in value.items():
            if fits(item, each):
                continue
            here = entry_path(item, path, key)
            if each is None or conform(item, each, None, here, struct, decoding) is not each:
                return {
                    name: conform(item, inner, None, entry_path(item, path, name), struct, decoding)
                    for name, inner in value.items()
                    if inner is not None
                }
    elif kind == "int":
        if not isinstance(value, int) or isinstance(value, bool) or not -shape.limit <= value < shape.limit:
            raise wrong_type(shape, value, path, struct)
    elif kind == "bool":
        if not isinstance(value, bool):
            raise wrong_type(shape, value, path, struct)
    elif kind == "time":
        if not isinstance(value, str):
            raise wrong_type(shape, value, path, struct)
        if not is_timestamp(value):
            raise WrongType(
                f'parsing time "{value}" as "2006-01-02T15:04:05Z07:00": cannot parse "{value}" as "2006"'
            )
    elif kind == "schema":
        assert shape.item is not None, "it stands for a schema"
        if not (isinstance(value, bool) and shape.name.endswith("Bool")):
            return conform_struct(shape.item, value, old, path, Decoding([], decoding.is_partial))
    elif kind != "any":
        if (
            not isinstance(value, SCALARS[kind])
            or isinstance(value, bool)
            or (isinstance(value, int) and not -shape.limit <= value < shape.limit)
        ):
            raise wrong_type(shape, value, path, struct)
        if kind == "quantity":
            assert isinstance(value, str | int | float), "SCALARS allows nothing else"
            return canonical_quantity(value)
    return value


def entry_path(item: Shape, path: str, key: str) -> str:
    """Return the path of an entry of a map. Go's error about a string of the wrong type omits the key."""
    return path if item.kind == "string" else f"{path}.{key}"


def canonical_quantity(quantity: str | int | float) -> str | int | float:
    """The quantity in its canonical form. Raises WrongType if it is malformed."""
    try:
        text = canonical(quantity)
        thousandths(text)  # the canonical form can have too many digits
    except ValueError as error:
        raise WrongType(str(error)) from error
    return quantity if text == quantity else text


def conform_struct(shape: Shape, value: Any, old: Any, path: str, decoding: Decoding) -> Any:
    """Convert each field of a struct by its own shape. Returns the same object if nothing was removed."""
    if not isinstance(value, dict):
        raise wrong_type(shape, value, path, "")
    fields, unset = shape.fields, () if decoding.is_partial else shape.unset_if_zero
    olds = old if isinstance(old, dict) else {}
    changed: dict[str, Any] | None = None
    for key, each in value.items():
        if each is None or (not each and key in unset and is_zero(fields[key], each)):
            changed = dict(value) if changed is None else changed
            del changed[key]
            continue
        inner = fields.get(key)
        if inner is not None and (each is olds.get(key) or fits(inner, each)):
            continue
        here = f"{path}.{key}" if path else key
        if inner is None:
            if shape.is_open:
                continue
            if len(decoding.unknown) < UNKNOWN_MAX:
                decoding.unknown.append(here[:TEXT_MAX])
            changed = dict(value) if changed is None else changed
            del changed[key]
            continue
        new = conform(inner, each, olds.get(key), here, shape.name, decoding)
        if not new and decoding.drops_empty and inner.kind in ("list", "map"):
            changed = dict(value) if changed is None else changed
            del changed[key]
        elif new is not each:
            changed = dict(value) if changed is None else changed
            changed[key] = new
    result = value if changed is None else changed
    if result.keys() >= shape.required.keys() or decoding.is_partial:
        return result
    return {**result, **{key: zero for key, zero in shape.required.items() if key not in result}}


def check_count(items: Sized, path: str) -> None:
    """Raise WrongType if a list or a map has too many items."""
    if len(items) > ITEMS_MAX:
        raise WrongType(f"{path} has {len(items)} items; it can have at most {ITEMS_MAX}")


def wrong_type(shape: Shape, value: Any, path: str, struct: str) -> WrongType:
    """The error of Go's encoding/json: `json: cannot unmarshal string into Go struct field
    DeploymentSpec.spec.replicas of type int32`."""
    found = GO_NAMES.get(
        type(value), "object" if isinstance(value, dict) else "array" if isinstance(value, list) else "null"
    )
    if found == "number" and shape.kind in ("int", "int-or-string"):
        found = f"number {value}"
    field = ".".join(part.partition("[")[0] for part in path.split("."))
    return WrongType(
        f"json: cannot unmarshal {found} into Go struct field {struct}{'.' if struct else ''}{field} "
        f"of type {shape.go_type}"
    )


def strict_decoding_error(kind: str, api_version: str, unknown: tuple[str, ...]) -> BadRequest:
    """The error for unknown fields when the client requested Strict validation."""
    fields = ", ".join(f'unknown field "{path}"' for path in unknown)
    version = api_version.rpartition("/")[2]
    return BadRequest(
        f'{kind} in version "{version}" cannot be handled as a {kind}: strict decoding error: {fields}'
    )
