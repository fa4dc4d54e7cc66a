"""Server-side apply, and metadata.managedFields: who set which field of an object.

A field is named by its path, as in FieldsV1: ("f:spec", "f:containers", 'k:{"name":"web"}', "f:image").
Source: structured-merge-diff `merge/update.go`, `typed/tofieldset.go`, `fieldpath`; apimachinery
`pkg/util/managedfields`.
Simplified: to save memory, the objects that a new cluster starts with get managedFields only when you change
them, and the pods of controllers have none.
"""

from collections.abc import Iterable, Iterator
from functools import cached_property
from typing import Any

import orjson

from ..api.custom_kinds import CustomResource
from ..api.document import Document, get, replaced, without
from ..api.errors import (
    MESSAGE_MAX,
    PROBLEMS_MAX,
    Conflict,
    Invalid,
    StatusError,
    object_details,
    required,
    shortened,
)
from ..api.resource import Resource
from ..api.schema import ANY, Shape, shapes
from ..api.sizes import charge_document
from ..kernel.cost import charge
from .authentication import ADD_ON_PREFIX, APISERVER, NODE_PREFIX, is_controller
from .messages import Request

APPLY, UPDATE = "Apply", "Update"
KUBECTL, LAST_APPLIED = "kubectl", "kubectl.kubernetes.io/last-applied-configuration"
BEFORE = "before-first-apply"
# Fields without an owner: they identify the object, or the server sets them.
UNOWNED = ("apiVersion", "kind", "status")
UNOWNED_METADATA = (
    "name",
    "namespace",
    "uid",
    "creationTimestamp",
    "generation",
    "managedFields",
    "resourceVersion",
    "selfLink",
    "deletionTimestamp",
    "deletionGracePeriodSeconds",
)
ORDER = ("operation", "time", "manager", "apiVersion", "subresource")  # of the entries
# The structs that an empty object has in Go, so that no update adds them
ALWAYS_PRESENT = (
    "f:metadata",
    "f:spec",
    "f:status",
    "f:template",
    "f:jobTemplate",
    "f:strategy",
    "f:updateStrategy",
)
CLEARED: list[Document] = [{}]  # removes all entries; an update without entries keeps the stored ones
MISSING_KEYS = {"protocol": "TCP"}  # the defaults of keys that identify list items
PRESENT = object()  # stands for an item or a key whose own fields have entries too

Path = tuple[str, ...]
Fields = dict[Path, Any]


# The fields of a document


def shape_for(kind: type[Resource]) -> Shape:
    """The Shape of a kind."""
    return kind.shape if issubclass(kind, CustomResource) else shapes()[kind.kind]


def fields_of(
    kind: type[Resource], document: Document, is_status: bool = False, is_update: bool = False
) -> Fields:
    """All fields that a write can own, with their values. `is_status`: it is a write of /status.
    `is_update`: it is no apply, and so also owns the maps, lists and structs that it adds."""
    metadata = document.get("metadata") or {}
    if is_status:
        owned = {"status": document["status"]} if document.get("status") else {}
    else:
        unowned = UNOWNED if "status" in kind.subresources else ("apiVersion", "kind")
        owned = {key: value for key, value in document.items() if key not in unowned}
    owned["metadata"] = {key: value for key, value in metadata.items() if key not in UNOWNED_METADATA}
    if not owned["metadata"]:
        del owned["metadata"]
    return dict(walk(shape_for(kind), owned, (), is_update)) if owned else {}


def inner_of(shape: Shape, key: str) -> Shape:
    """The Shape of a field or a map's value."""
    return shape.fields.get(key, ANY) if shape.kind == "struct" else shape.item or ANY


def is_merged(shape: Shape, value: Any) -> bool:
    """Whether the parts of the value can have different managers."""
    if isinstance(value, dict):
        return bool(value) and not shape.is_atomic
    return isinstance(value, list) and bool(value) and bool(shape.keys or shape.is_set)


def mark_of(shape: Shape, item: Any) -> str:
    """The element of a path that names an item of a merged list."""
    if not shape.keys:
        mark = "v:" + orjson.dumps(item).decode()
    else:
        item = item if isinstance(item, dict) else {}
        keys = {key: item.get(key, MISSING_KEYS.get(key)) for key in shape.keys}
        mark = "k:" + orjson.dumps(keys, option=orjson.OPT_SORT_KEYS).decode()
    charge(1 + len(shape.keys) // 4 + len(mark) // 100)
    return mark


def parts_of(shape: Shape, value: Any) -> Iterator[tuple[str, Shape, Any]]:
    """The parts of a merged value: their path element, Shape and value."""
    if isinstance(value, dict):
        for key, each in value.items():
            yield f"f:{key}", inner_of(shape, key), each
    else:
        for each in value:
            yield mark_of(shape, each), shape.item or ANY, each


def walk(shape: Shape, value: Any, path: Path, is_update: bool) -> Iterator[tuple[Path, Any]]:
    """Yield the path and value of every field that a manager owns after setting `value` at `path`."""
    charge(2 + len(path) // 4)
    if not is_merged(shape, value):
        yield path, PRESENT if is_update and value == {} and not shape.is_atomic else value
        return
    if is_update and path and path[-1] not in ALWAYS_PRESENT:
        yield path, PRESENT
    for mark, inner, each in parts_of(shape, value):
        if shape.kind != "struct":
            yield (*path, mark), PRESENT
        yield from walk(inner, each, (*path, mark), is_update)


def readable(path: Path) -> str:
    """A path as errors show it: .spec.containers[name="web"].image."""
    text = ""
    for mark in path:
        charge(1 + len(mark) // 20)
        form, _, rest = mark.partition(":")
        if form == "f":
            text += f".{rest}"
        elif form == "v":
            text += f"[={rest}]"
        else:
            keys = orjson.loads(rest)
            text += f"[{','.join(f'{key}={orjson.dumps(value).decode()}' for key, value in keys.items())}]"
    return shortened(text)


# FieldsV1


def encoded(paths: Iterable[Path]) -> Document:
    """Paths as FieldsV1: nested objects, in which "." stands for the object itself."""
    tree: Document = {}
    listed = dict.fromkeys(paths)
    charge(len(listed) + sum(map(len, listed)) // 5)
    for path in listed:
        here = tree
        for mark in path:
            here = here.setdefault(mark, {})
    for path in listed:
        here = tree
        for mark in path:
            here = here[mark]
        if here:
            here["."] = {}
    return tree


def decoded(tree: Any, path: Path = ()) -> Iterator[Path]:
    """The paths in FieldsV1."""
    charge(1 + len(path) // 8)
    if not isinstance(tree, dict) or not tree:
        yield path
        return
    for mark, inner in tree.items():
        if mark == ".":
            yield path
        else:
            yield from decoded(inner, (*path, mark))


def reaches(tree: Any, path: Path) -> bool:
    """Whether FieldsV1 has a path, or fields below it."""
    for mark in path:
        if not isinstance(tree, dict) or mark not in tree:
            return False
        tree = tree[mark]
    return True


class Manager:
    """An entry of managedFields: a manager, and the fields that it owns."""

    def __init__(self, entry: Document) -> None:
        self.entry = entry

    @cached_property
    def owned(self) -> dict[Path, None]:
        """The paths of its fields. Most writes concern one manager, so the others are not decoded."""
        return dict.fromkeys(decoded(self.entry["fieldsV1"])) if self.entry.get("fieldsV1") else {}

    def release(self, paths: dict[Path, None]) -> None:
        """Give up these fields."""
        tree = self.entry.get("fieldsV1") or {}
        charge(1 + len(paths) // 2)
        if any(reaches(tree, path) for path in paths):
            self.owned = {path: None for path in self.owned if path not in paths}

    def is_for(self, writer: Document) -> bool:
        """Whether it is the entry of this writer."""
        return all(self.entry.get(key) == writer.get(key) for key in ("manager", "operation", "subresource"))

    def described(self) -> str:
        """The manager as the message of a conflict names it."""
        name = f'"{shortened(self.entry.get("manager", ""))}"'
        if self.entry.get("subresource"):
            name += f' with subresource "{self.entry["subresource"]}"'
        is_update = self.entry.get("operation") == UPDATE
        return shortened(f"{name} using {self.entry.get('apiVersion')}" if is_update else name)


def managers_of(document: Document) -> list[Manager]:
    """The managers of an object."""
    return [Manager(entry) for entry in get(document, "metadata.managedFields", ())]


def with_managers(document: Document, managers: list[Manager], writer: Document, now: str) -> Document:
    """The object with the entries of its managers. Among the changed ones, only that of `writer` gets a
    new time."""
    entries = []
    for manager in managers:
        fields = encoded(manager.owned) if "owned" in vars(manager) else manager.entry.get("fieldsV1")
        if fields and fields == manager.entry.get("fieldsV1"):
            entries.append(manager.entry)
        elif fields:
            time = now if manager.is_for(writer) else manager.entry.get("time", now)
            entries.append({**manager.entry, "time": time, "fieldsType": "FieldsV1", "fieldsV1": fields})
    entries.sort(key=lambda entry: [entry.get(key, "") for key in ORDER])
    if entries == get(document, "metadata.managedFields", []):
        return document
    return (
        replaced(document, "metadata.managedFields", entries)
        if entries
        else without(document, "metadata.managedFields")
    )


def entry_of(managers: list[Manager], writer: Document) -> Manager:
    """The entry of a writer; a new one if there is none."""
    for manager in managers:
        if manager.is_for(writer):
            return manager
    managers.append(Manager(writer))
    return managers[-1]


def program_of(user: str) -> str:
    """The default manager of a component: the name of its program, which its user agent begins with."""
    if user.startswith(NODE_PREFIX):
        return "kubelet"
    if is_controller(user):
        return (
            user.removeprefix(ADD_ON_PREFIX) if user.startswith(ADD_ON_PREFIX) else "kube-controller-manager"
        )
    return "kube-apiserver" if user == APISERVER else user.removeprefix("system:")


def writer_of(request: Request, kind: type[Resource], operation: str) -> Document:
    """The fields that identify the entry for the sender of a request."""
    name = str(request.options.get("fieldManager") or program_of(request.user))
    writer = {"manager": name, "operation": operation, "apiVersion": kind.api_version}
    return {**writer, "subresource": request.subresource} if request.subresource else writer


# Writes


def is_apply(request: Request) -> bool:
    """Whether the request is a server-side apply. Raises Invalid if it has no fieldManager."""
    if request.verb != "patch" or request.options.get("patchType") != "apply":
        return False
    if not request.options.get("fieldManager"):
        problem = required("fieldManager", "is required for apply patch")
        raise Invalid("PatchOptions.meta.k8s.io", "", [problem])
    return True


def with_creator(
    request: Request, kind: type[Resource], new: Document, config: Document, now: str
) -> Document:
    """A new object with its first manager. It owns the fields in `config`, not those that admission added."""
    writer = writer_of(request, kind, APPLY if is_apply(request) else UPDATE)
    manager = Manager(writer)
    manager.owned = dict.fromkeys(fields_of(kind, config, is_update=not is_apply(request)))
    return with_managers(new, [manager], writer, now)


def with_writer(
    request: Request, kind: type[Resource], new: Document, current: Document, now: str
) -> Document:
    """The object after an update: its sender becomes the only owner of the changed fields."""
    is_tracked = request.options.get("tracksFields") or get(current, "metadata.managedFields")
    if get(new, "metadata.managedFields") == CLEARED:
        return without(new, "metadata.managedFields")
    if not is_tracked or is_apply(request):
        return new
    is_status = request.subresource == "status"
    before, after = (
        fields_of(kind, each, is_status, is_update=True) for each in differing_parts(current, new)
    )
    changed = {path: None for path, value in after.items() if path not in before or before[path] != value}
    lost = {**changed, **{path: None for path in before if path not in after}}
    if not lost:
        return new
    managers = managers_of(new)
    for manager in managers:
        manager.release(lost)
    writer = writer_of(request, kind, UPDATE)
    if changed:
        entry_of(managers, writer).owned |= changed
    return with_managers(new, managers, writer, now)


def differing_parts(current: Document, new: Document) -> list[Document]:
    """Two versions of an object, without the top-level fields that they share."""
    return [
        {key: value for key, value in each.items() if current.get(key) is not new.get(key)}
        for each in (current, new)
    ]


def applied(request: Request, kind: type[Resource], config: Document, live: Document, now: str) -> Document:
    """The object after a server-side apply of `config`. Raises Conflict if it changes fields of other
    managers, unless it is forced."""
    writer = writer_of(request, kind, APPLY)
    name = writer["manager"]
    managers = managers_of(live)
    is_status = request.subresource == "status"
    wanted, present = fields_of(kind, config, is_status), fields_of(kind, live, is_status)
    if not managers:
        before = {"manager": BEFORE, "operation": UPDATE, "apiVersion": kind.api_version}
        entry_of(managers, before).owned = dict.fromkeys(present)
    mine = entry_of(managers, writer)
    others = [manager for manager in managers if manager is not mine]
    changed = [path for path, value in wanted.items() if path in present and present[path] != value]
    charge(len(others) * len(changed) // 5)
    conflicts = [(manager, path) for manager in others for path in changed if path in manager.owned]
    if conflicts and request.options.get("force") not in (True, "true"):
        allowed = last_applied(kind, live) if name == KUBECTL else {}
        refused = [(manager, path) for manager, path in conflicts if path not in allowed]
        if refused:
            raise conflict(kind, live["metadata"]["name"], refused)
    for manager, path in conflicts:
        manager.owned.pop(path, None)
    charge(
        sum(len(path) ** 2 for paths in (wanted, *(each.owned for each in managers)) for path in paths) // 20
    )
    # Also remove the enclosing structs. Otherwise their defaults, which nobody owns, would keep them.
    gone = {
        path[:length]: None
        for path in mine.owned
        if path not in wanted
        for length in range(min(2, len(path)), len(path) + 1)
    }
    kept = {
        path[:length]: None
        for paths in (wanted, *(manager.owned for manager in others))
        for path in paths
        for length in range(len(path) + 1)
    }
    mine.owned = dict.fromkeys(wanted)
    shape = shape_for(kind)
    merged = merge(shape, pruned(shape, live, (), gone, kept), config)
    if name == KUBECTL and get(live, ("metadata", "annotations", LAST_APPLIED)):
        text = orjson.dumps(without(config, ("metadata", "annotations", LAST_APPLIED))).decode()
        merged = replaced(merged, ("metadata", "annotations", LAST_APPLIED), text + "\n")
    merged = with_managers(merged, managers, writer, now)
    return (
        merged
        if get(merged, "metadata.managedFields")
        else replaced(merged, "metadata.managedFields", CLEARED)
    )


def last_applied(kind: type[Resource], live: Document) -> Fields:
    """The fields that a client-side `kubectl apply` has set, from its annotation."""
    try:
        document = orjson.loads(get(live, ("metadata", "annotations", LAST_APPLIED)) or b"{}")
        charge_document(document)
        return fields_of(kind, document)
    except (orjson.JSONDecodeError, AttributeError, StatusError):
        return {}


def conflict(kind: type[Resource], name: str, conflicts: list[tuple[Manager, Path]]) -> Conflict:
    """The error that names the other managers and their fields."""
    error, count, conflicts = Conflict(kind.qualified(), name), len(conflicts), conflicts[:PROBLEMS_MAX]
    causes = [
        {
            "reason": "FieldManagerConflict",
            "message": f"conflict with {manager.described()}",
            "field": readable(path),
        }
        for manager, path in conflicts
    ]
    error.details = {**object_details(kind.qualified(), name), "causes": causes}
    if len(causes) == 1:
        summary = f"1 conflict: {causes[0]['message']}: {causes[0]['field']}"
    else:
        fields: dict[str, list[str]] = {}
        for manager, path in conflicts:
            fields.setdefault(manager.described(), []).append(f"- {readable(path)}")
        parts = [f"conflicts with {who}:\n" + "\n".join(fields[who]) for who in sorted(fields)]
        summary = f"{count} conflicts: " + "\n".join(parts)
    error.message = shortened(f"Apply failed with {summary}", MESSAGE_MAX)
    return error


def merge(shape: Shape, old: Any, new: Any) -> Any:
    """`old` with the fields of `new`."""
    if isinstance(new, dict) and isinstance(old, dict) and not shape.is_atomic:
        charge(1 + len(old) // 20)  # a list can name the same item again and again
        changes = {key: merge(inner_of(shape, key), old.get(key), each) for key, each in new.items()}
        return {**old, **changes}
    if not isinstance(new, list) or not isinstance(old, list) or not (shape.keys or shape.is_set):
        return new
    items = {mark_of(shape, each): each for each in old}
    for each in new:
        mark = mark_of(shape, each)
        items[mark] = merge(shape.item or ANY, items.get(mark), each)
    return list(items.values())


def pruned(shape: Shape, value: Any, path: Path, gone: Fields, kept: Fields) -> Any:
    """The value without the paths in `gone`. Paths in `kept` stay."""
    if not is_merged(shape, value):
        return value
    left = []
    for mark, inner, each in parts_of(shape, value):
        here = (*path, mark)
        if here in gone and here not in kept:
            continue
        rest = pruned(inner, each, here, gone, kept)
        if rest or rest is each or here in kept:  # remove what became empty
            left.append((mark, rest))
    if isinstance(value, dict):
        return {mark.removeprefix("f:"): each for mark, each in left}
    return [each for _, each in left]
