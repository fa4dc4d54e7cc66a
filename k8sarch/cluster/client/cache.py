"""Indices over an informer's cache, to find objects by something other than their key.

Groups and their members keep their order of insertion.
Source: client-go, tools/cache/thread_safe_store.go (Indexer).
"""

from collections.abc import Callable, Iterable

from ..api.document import Document

NOTHING: dict[str, Document] = {}


class Index:
    """Groups documents by values. `values_of(document)` must be a module-level function, because a world must
    pickle."""

    __slots__ = ("values_of", "groups", "values")

    def __init__(self, values_of: Callable[[Document], Iterable[str]]) -> None:
        self.values_of = values_of
        self.groups: dict[str, dict[str, Document]] = {}
        self.values: dict[str, tuple[str, ...]] = {}  # key → the values it is indexed by

    def put(self, key: str, document: Document) -> None:
        """Add an object, or a new version of it."""
        values = tuple(self.values_of(document))
        before = self.values.get(key, ())
        if values != before:
            self.remove(key)
            if not values:
                return
            self.values[key] = values
        groups = self.groups
        for value in values:
            group = groups.get(value)
            if group is None:
                groups[value] = {key: document}
            else:
                group[key] = document

    def remove(self, key: str) -> None:
        """Remove an object."""
        for value in dict.fromkeys(self.values.pop(key, ())):  # an object can name the same value twice
            group = self.groups[value]
            del group[key]
            if not group:
                del self.groups[value]

    def get(self, value: str) -> dict[str, Document]:
        """The documents with `value`, by key. Do not modify the result."""
        return self.groups.get(value, NOTHING)
