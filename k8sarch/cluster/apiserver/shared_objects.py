"""The objects that are the same in all clusters of a process, such as the default roles.

They exist once in memory. A snapshot or a checkpoint contains only their keys, and gets the same objects
again when it is restored.
"""

from typing import Any

from ..api.document import Document, FrozenDict, frozen

FIRST_REVISION = 1  # under which etcd has the objects of a new cluster


def is_original(document: Document) -> bool:
    """Whether a stored object has been there since the cluster was made, and was never changed."""
    return document["metadata"].get("resourceVersion") == str(FIRST_REVISION)


class SharedDocument(FrozenDict):
    """A document that is pickled by reference. The value in etcd also has its `decoded` form."""

    __slots__ = ("key", "decoded")
    key: str
    decoded: "SharedDocument"

    def __reduce__(self) -> tuple[Any, ...]:
        return shared_document, (self.key, self.decoded is self)


VALUES: dict[str, SharedDocument] = {}  # by their keys in etcd


def share(key: str, value: Document, decoded: Document) -> SharedDocument:
    """Enter the value of a key and its decoded form. Returns the shared value."""
    shared = VALUES[key] = SharedDocument(frozen(value))
    metadata = frozen({**shared["metadata"], "resourceVersion": decoded["metadata"]["resourceVersion"]})
    document = SharedDocument({**{field: shared[field] for field in decoded}, "metadata": metadata})
    shared.key = document.key = key
    shared.decoded = document.decoded = document
    return shared


def shared_document(key: str, is_decoded: bool) -> SharedDocument:
    return VALUES[key].decoded if is_decoded else VALUES[key]
