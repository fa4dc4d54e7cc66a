"""configMapGenerator and secretGenerator.

Source: kustomize `api/internal/generators`, `api/kv/kv.go`, `api/resmap/reswrangler.go` (AbsorbAll),
`api/hasher/hasher.go`.
"""

import posixpath
from collections.abc import Iterator

from ...api.document import Document, get
from ..key_values import encoded, env_pairs, name_hash
from .kustomization import Folder, KustomizeError
from .objects import Object

GENERATED = {"configMapGenerator": "ConfigMap", "secretGenerator": "Secret"}
BASE64_WIDTH = 70


def generate(objects: list[Object], fields: Document, folder: Folder) -> None:
    """Add the ConfigMaps and Secrets of a kustomization. Raises KustomizeError."""
    for field, kind in GENERATED.items():
        for entry in fields.get(field, ()):
            made = generated(kind, entry, fields.get("generatorOptions", {}), folder)
            absorb(objects, made, entry.get("behavior", ""))


def generated(kind: str, entry: Document, common: Document, folder: Folder) -> Object:
    if not entry.get("name"):
        raise KustomizeError(f"a {kind.lower()} must have a name")
    data: dict[str, str] = {}
    for key, value in pairs_of(entry, folder):
        if key in data:
            raise KustomizeError(f"configmap {entry['name']} illegally repeats the key `{key}`")
        data[key] = wrapped(encoded(value)) if kind == "Secret" else value
    own = entry.get("options", {})
    metadata = {key: entry[key] for key in ("name", "namespace") if entry.get(key)}
    for part in ("labels", "annotations"):
        if values := common.get(part, {}) | own.get(part, {}):
            metadata[part] = values
    document: Document = {"apiVersion": "v1", "kind": kind, "metadata": metadata}
    if data or kind == "Secret":
        document["data"] = data
    if kind == "Secret":
        document["type"] = entry.get("type") or "Opaque"
    if common.get("immutable") or own.get("immutable"):
        document["immutable"] = True
    return Object(document, not (common.get("disableNameSuffixHash") or own.get("disableNameSuffixHash")))


def pairs_of(entry: Document, folder: Folder) -> Iterator[tuple[str, str]]:
    """Yield the keys and values of a generator."""
    for name in filter(None, (*entry.get("envs", ()), entry.get("env"))):
        yield from (
            (key, value or "") for key, value in env_pairs(source_text(folder, "env source files", name))
        )
    for literal in entry.get("literals", ()):
        key, equals, value = literal.partition("=")
        if not key or not equals:
            raise KustomizeError(
                f"loading KV pairs: literal sources [{' '.join(entry['literals'])}]: invalid literal source "
                f"{literal}, expected key=value"
            )
        is_quoted = len(value) > 1 and value[0] == value[-1] and value[0] in "\"'"
        yield key, value[1:-1] if is_quoted else value
    for source in entry.get("files", ()):
        key, _, name = source.rpartition("=")
        yield key or posixpath.basename(name), source_text(folder, "file sources", name)


def source_text(folder: Folder, what: str, name: str) -> str:
    try:
        return folder.read(name)
    except KustomizeError as error:
        raise KustomizeError(f"loading KV pairs: {what}: [{name}]: {error}") from error


def wrapped(text: str) -> str:
    """Break a long value of a Secret into lines."""
    if len(text) < BASE64_WIDTH:
        return text
    return "".join(f"{text[start : start + BASE64_WIDTH]}\n" for start in range(0, len(text), BASE64_WIDTH))


def absorb(objects: list[Object], made: Object, behavior: str) -> None:
    """Add a generated object, or let it change the one of a base."""
    old = next((each for each in objects if each.is_or_was(made)), None)
    changes = behavior in ("merge", "replace")
    if old is None and changes:
        raise KustomizeError(
            f"merging from generator: id {made.identity} does not exist; cannot merge or replace"
        )
    if old is None:
        objects.append(made)
        return
    if not changes:
        raise KustomizeError(
            f"merging from generator: id {made.identity} exists; behavior must be merge or replace"
        )
    for path in ("metadata.labels", "metadata.annotations", *(["data"] if behavior == "merge" else [])):
        before = get(old.document, path)
        if isinstance(before, dict) and before:
            holder = made.document if path == "data" else made.document["metadata"]
            holder[path.rpartition(".")[2]] = before | get(made.document, path, {})
    made.document["metadata"] |= {
        key: value for key, value in old.document["metadata"].items() if key in ("name", "namespace")
    }
    old.document, old.needs_hash = made.document, old.needs_hash and made.needs_hash


def add_hashes(objects: list[Object]) -> None:
    """Append the hash of its content to the name of each generated object."""
    for each in objects:
        if each.needs_hash:
            document = each.document
            content = {"kind": each.kind, "name": "", "data": document.get("data", "")}
            if each.kind == "Secret":
                content["type"] = document.get("type", "")
            content |= {key: document[key] for key in ("binaryData", "stringData") if key in document}
            each.rename(f"{each.name}-{name_hash(content)}")
