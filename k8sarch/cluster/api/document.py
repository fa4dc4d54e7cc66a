"""API objects are JSON documents and are never modified. A change creates a copy that shares all unchanged
parts.

A path is dotted ("spec.nodeName"), or a tuple of keys if a key contains dots (("metadata", "labels",
"kubernetes.io/hostname")).

In tests, the store wraps its documents with `frozen`: dicts and lists whose mutators raise, so that a
mutation fails where it happens. `guard_documents(world)` switches this on. It is off in production because it
costs 30 us per document.
"""

from functools import lru_cache
from operator import is_
from typing import Any, NoReturn

from ..kernel.world import World

Document = dict[str, Any]
Path = str | tuple[str, ...]


@lru_cache(maxsize=512)
def keys_of(path: Path) -> tuple[str, ...]:
    """The path as a tuple of keys."""
    return tuple(path.split(".")) if isinstance(path, str) else path


def get(document: Document, path: Path, default: Any = None) -> Any:
    """The value at `path`, or `default` if any part of the path is missing."""
    value: Any = document
    for key in keys_of(path):
        if not isinstance(value, dict):
            return default
        value = value.get(key)
        if value is None:
            return default
    return value


def replaced(document: Document, path: Path, value: Any) -> Document:
    """A copy of the document with `value` at `path`. Missing dicts on the path are created."""
    key, *rest = keys_of(path)
    if rest:
        inner = document.get(key)
        value = replaced(inner if isinstance(inner, dict) else {}, tuple(rest), value)
    return {**document, key: value}


def without(document: Document, path: Path) -> Document:
    """A copy of the document without the value at `path`; the same document if there is none."""
    key, *rest = keys_of(path)
    if key not in document:
        return document
    if rest:
        inner = document[key]
        if not isinstance(inner, dict):
            return document
        trimmed = without(inner, tuple(rest))
        return document if trimmed is inner else {**document, key: trimmed}
    return {name: value for name, value in document.items() if name != key}


def merged(document: Document, changes: Document) -> Document:
    """The document with `changes` merged into it (RFC 7386): dicts are merged, None removes a key, everything
    else replaces."""
    result: Document | None = None  # created at the first difference, so that an unchanged document is shared
    for key, change in changes.items():
        inner = document.get(key)
        if isinstance(change, dict):
            change = merged(inner if isinstance(inner, dict) else {}, change)
        if change is inner and (change is not None or key not in document):
            continue
        if isinstance(change, str) and isinstance(inner, str) and change == inner:
            continue
        result = dict(document) if result is None else result
        if change is None:
            result.pop(key, None)
        else:
            result[key] = change
    return document if result is None else result


def sharing(old: Any, new: Any) -> Any:
    """Return `new`, with each part that equals the same part of `old` replaced by that very object.

    Many versions of an object are kept. This way they need little more memory than their differences.
    """
    if new is old:
        return old
    if isinstance(new, dict) and isinstance(old, dict):
        fields = dict(new)
        for key, value in new.items():
            if old.get(key, value) is not value:
                fields[key] = sharing(old[key], value)
        is_same = list(fields) == list(old) and all(map(is_, fields.values(), old.values()))
        return old if is_same else fields
    if isinstance(new, list) and isinstance(old, list):
        items = [*map(sharing, old, new), *new[len(old) :]]
        is_same = len(new) == len(old) and all(map(is_, items, old))
        return old if is_same else items
    return old if type(new) is type(old) and new == old else new


def key_of(document: Document) -> str:
    """The key of an object: "shop/web-abc" if it is namespaced, else "worker-1"."""
    metadata = document["metadata"]
    namespace = metadata.get("namespace")
    return f"{namespace}/{metadata['name']}" if namespace else metadata["name"]


def split_key(key: str) -> tuple[str | None, str]:
    """Split a key into namespace (None if there is none) and name."""
    namespace, slash, name = key.rpartition("/")
    return (namespace if slash else None), name


# Protection against mutations, for tests


class Mutated(TypeError):
    """Code tried to modify a shared document."""


def refuse(self: object, *arguments: object, **settings: object) -> NoReturn:
    """Replaces every mutator of a frozen document."""
    raise Mutated("this document is shared: make a changed copy with replaced(), without() or merged()")


class FrozenDict(dict[str, Any]):
    """A dict of a stored document."""

    __slots__ = ()
    __setitem__ = __delitem__ = __ior__ = clear = pop = popitem = setdefault = update = refuse

    def __reduce__(self) -> tuple[object, ...]:
        return FrozenDict, (dict(self),)

    def __deepcopy__(self, memo: object) -> Any:
        return thawed(self)


class FrozenList(list[Any]):
    """A list of a stored document."""

    __slots__ = ()
    __setitem__ = __delitem__ = __iadd__ = __imul__ = append = clear = extend = insert = pop = refuse
    remove = reverse = sort = refuse

    def __reduce__(self) -> tuple[object, ...]:
        return FrozenList, (list(self),)

    def __deepcopy__(self, memo: object) -> Any:
        return thawed(self)


def frozen(value: Any) -> Any:
    """Wrap every dict and list in the value so that it cannot be modified."""
    if isinstance(value, (FrozenDict, FrozenList)):
        return value
    if isinstance(value, dict):
        return FrozenDict((key, frozen(inner)) for key, inner in value.items())
    if isinstance(value, list):
        return FrozenList(frozen(inner) for inner in value)
    return value


def thawed(value: Any) -> Any:
    """Copy the value into plain dicts and lists."""
    if isinstance(value, dict):
        return {key: thawed(inner) for key, inner in value.items()}
    if isinstance(value, list):
        return [thawed(inner) for inner in value]
    return value


def guard_documents(world: World) -> None:
    """Make every API server of this world freeze the documents that it stores. For tests."""
    world.milestones["documents are guarded"] = 1


def are_guarded(world: World) -> bool:
    """Whether the documents of this world are frozen."""
    return "documents are guarded" in world.milestones
