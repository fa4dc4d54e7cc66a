"""How objects are stored in etcd: their keys and values.

Source: k8s `staging/src/k8s.io/apiserver/pkg/storage/etcd3/store.go`; keys as in `pkg/registry`.
A value is the object's document without resourceVersion, which is the revision of the key, and with
`writtenBy`, the user who wrote it (upstream: metadata.managedFields). A claim is a key for something that
only one object may have, such as an IP address. It is written and deleted together with its object.
"""

from functools import lru_cache
from typing import Any

from ..api.document import Document
from ..api.resource import Resource
from ..api.resources import RESOURCES
from ..etcd.messages import KeyValue, prefix_end
from ..kernel.structs import struct
from .shared_objects import FIRST_REVISION, SharedDocument
from .watch_cache import Cached

ROOT = "/registry/"
END = prefix_end(ROOT)
HEALTH_KEY = "/registry/health"
WRITTEN_BY = "writtenBy"
FOLDERS = {resource.plural: f"{ROOT}{resource.stored_as or resource.plural}/" for resource in RESOURCES}
PLURAL_BY_FOLDER = {
    folder.removeprefix(ROOT).partition("/")[0]: (plural, len(folder)) for plural, folder in FOLDERS.items()
}


def etcd_key(kind: type[Resource], namespace: str | None, name: str) -> str:
    """The key of an object in etcd."""
    folder = folder_of(kind)
    return f"{folder}{namespace}/{name}" if kind.namespaced else folder + name


def folder_of(kind: type[Resource], namespace: str | None = None) -> str:
    """The key prefix of all objects of a kind, or of those in one namespace."""
    return folder_of_plural(kind.plural, namespace)


def folder_of_plural(resource: str, namespace: str | None = None) -> str:
    """Like `folder_of`, for "pods" or "websites.example.com"."""
    folder = FOLDERS.get(resource)
    if folder is None:  # a custom kind: GROUP/PLURAL
        plural, _, group = resource.partition(".")
        folder = f"{ROOT}{group}/{plural}/"
    return f"{folder}{namespace}/" if namespace else folder


@lru_cache(maxsize=1_024)
def parse_key(key: str) -> tuple[str, str] | None:
    """Return the plural of the kind and the object key ("shop/web-1") for an etcd key, or None if it is not
    the key of an object. Cached, because every API server asks at each revision."""
    if not key.startswith(ROOT):
        return None
    group_or_kind, _, rest = key[len(ROOT) :].partition("/")
    built_in = PLURAL_BY_FOLDER.get(group_or_kind)
    if built_in is not None:
        plural, prefix_length = built_in
        return plural, key[prefix_length:]
    if "." not in group_or_kind:
        return None
    plural, _, rest = rest.partition("/")
    return f"{plural}.{group_or_kind}", rest


def encode(document: Document, user: str, before: Cached | None = None) -> Document:
    """Return the value to store in etcd. It shares unchanged metadata with the value of `before`, because
    etcd keeps hundreds of revisions, and most of them only renew a Lease or change a status."""
    metadata = document["metadata"]
    if before is not None and before.value is not None and metadata is before.document["metadata"]:
        metadata = before.value["metadata"]
    elif "resourceVersion" in metadata:
        metadata = metadata.copy()
        del metadata["resourceVersion"]
    return {**document, "metadata": metadata, WRITTEN_BY: user}


@struct
class Decoded:
    """A value from etcd with its decoded document."""

    value: Any
    document: Document


DECODE_CACHE_MAX = 256
# Shares decoded documents between the API servers and the response to the writer, so there is one document
# instead of four, and identical objects need not be compared or checked again. The cache belongs to the
# process and not to a world, and does not change any result.
DECODE_CACHE: dict[tuple[int, int], Decoded] = {}


def decode(key_value: KeyValue, revision: int = 0) -> Document:
    """Return the document in a value from etcd. For a deleted object, `revision` is the revision of its
    deletion."""
    value, version = key_value.value, revision or key_value.mod_revision
    if type(value) is SharedDocument and version == FIRST_REVISION:
        return value.decoded
    cached = DECODE_CACHE.get((id(value), version))
    if cached is not None and cached.value is value:
        return cached.document
    document = value.copy()
    document.pop(WRITTEN_BY, None)
    document["metadata"] = {**document["metadata"], "resourceVersion": str(version)}
    if len(DECODE_CACHE) >= DECODE_CACHE_MAX:
        DECODE_CACHE.clear()
    DECODE_CACHE[id(value), version] = Decoded(value, document)
    return document


def writer_of(value: Any) -> str:
    """The user who wrote a value, or "" if that is no object."""
    return value.get(WRITTEN_BY, "") if isinstance(value, dict) else ""
