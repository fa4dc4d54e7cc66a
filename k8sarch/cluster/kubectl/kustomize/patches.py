"""The patches of a kustomization: strategic merge patches and JSON patches, and the objects that they target.

Source: kustomize `api/internal/builtins/PatchTransformer.go`, `api/resmap/reswrangler.go` (Select),
`kyaml/yaml/merge2`.
"""

from typing import Any

from ...api.document import Document, get, thawed
from ...api.errors import StatusError
from ...api.patches import DIRECTIVE, hashable, json_patched, missing_from
from ...api.patterns import Patterns
from ...api.schema import ANY, Shape, shapes
from ...api.selectors import parse_labels, selects
from ...kernel.cost import charge
from .kustomization import Folder, KustomizeError
from .objects import Object, parse_documents, validate_document

SELECTORS = {"labelSelector": "metadata.labels", "annotationSelector": "metadata.annotations"}


def apply_patch(objects: list[Object], entry: Document, folder: Folder) -> None:
    """Apply one entry of `patches`. Raises KustomizeError."""
    if bool(entry.get("path")) == bool(entry.get("patch")):
        raise KustomizeError("must specify one of patch and path")
    text = entry.get("patch") or folder.read(entry["path"])
    for patch in parse_documents(text, entry.get("path", "patch")):
        if isinstance(patch, list) and "target" not in entry:
            raise KustomizeError(f"must specify a target for JSON patch {text.strip()}")
        if not isinstance(patch, list):
            validate_document(patch)
        targets = (
            selected(objects, entry["target"]) if "target" in entry else [named_by(objects, Object(patch))]
        )
        for target in targets:
            target.remember_name()
            if isinstance(patch, list):
                target.document = validate_document(with_operations(target, patch))
            elif patch.get(DIRECTIVE) == "delete":
                objects.remove(target)
            else:
                target.document = validate_document(with_changes(target, patch, entry.get("options", {})))


def named_by(objects: list[Object], patch: Object) -> Object:
    """Return the object that a strategic merge patch names. Raises KustomizeError."""
    found = [each for each in objects if each.is_or_was(patch)]
    if len(found) != 1:
        name = patch.identity
        raise KustomizeError(
            f'no resource matches strategic merge patch "{name}": {"multiple" if found else "no"} '
            f"matches for Id {name}; failed to find unique target for patch {name}"
        )
    return found[0]


def selected(objects: list[Object], target: Document) -> list[Object]:
    """Return the objects that match a target, whose names are regular expressions. Raises KustomizeError."""
    found, patterns = [], Patterns()
    for each in objects:
        names = (each.names[0], each.names[-1])
        values = {
            **{key: [getattr(each, key)] for key in ("group", "version", "kind")},
            "namespace": [namespace for namespace, _ in names],
            "name": [name for _, name in names],
        }
        if all(matches(patterns, target.get(key, ""), texts) for key, texts in values.items()) and all(
            has_entries(target.get(key, ""), get(each.document, path)) for key, path in SELECTORS.items()
        ):
            found.append(each)
    return found


def matches(patterns: Patterns, text: str, values: list[str]) -> bool:
    if not text:
        return True
    pattern = patterns[f"^(?:{text})$"]
    if pattern is None:
        raise KustomizeError(f"error parsing regexp: `{text}`")
    return any(map(pattern.matches, values))


def has_entries(selector: str, entries: Any) -> bool:
    charge(2 + len(selector))
    if not selector:
        return True
    texts = {key: str(value) for key, value in entries.items()} if isinstance(entries, dict) else {}
    charge(len(texts) + sum(map(len, texts.values())) // 10)
    try:
        return selects(parse_labels(selector), texts)
    except StatusError as error:
        raise KustomizeError(error.message) from error


def with_operations(target: Object, operations: list[Any]) -> Document:
    """Return an object after a JSON patch. Like Go's library, `replace` also adds a field to a mapping."""
    document = target.document
    for operation in operations:
        if not isinstance(operation, dict):
            raise KustomizeError("unable to parse SM or JSON patch: an operation must have op and path")
        verb, path = operation.get("op"), operation.get("path")
        adds = verb == "replace" and not str(path).rpartition("/")[2].isdecimal()
        try:
            document = json_patched(target.kind, document, [{**operation, "op": "add" if adds else verb}])
        except StatusError as error:
            raise KustomizeError(
                f"testing value {path} failed: test failed"
                if verb == "test"
                else f'{verb} operation does not apply: doc is missing path: "{path}": missing value'
            ) from error
        document = thawed(validate_document(document))
    return document


def with_changes(target: Object, patch: Document, options: Document) -> Document:
    """Return an object after a strategic merge patch. Only `options` let it change name or kind."""
    old = target.document
    new = validate_document(merged(old, patch, shapes().get(target.kind, ANY)))
    metadata = {key: value for key, value in new["metadata"].items() if key != "namespace"}
    metadata |= {key: old["metadata"][key] for key in ("namespace",) if key in old["metadata"]}
    if not options.get("allowNameChange"):
        metadata["name"] = target.name
    kind = new["kind"] if options.get("allowKindChange") else target.kind
    return {**new, "apiVersion": old.get("apiVersion", ""), "kind": kind, "metadata": metadata}


def merged(old: Any, patch: Any, shape: Shape) -> Any:
    """Return a value with the changes of a patch, or None if the patch deletes it. Unlike the API server,
    Kustomize puts the items that the patch names first."""
    charge(3)
    if isinstance(patch, list):
        return merged_list(old if isinstance(old, list) else [], patch, shape)
    if not isinstance(patch, dict):
        return patch
    if patch.get(DIRECTIVE) == "delete":
        return None
    result = dict(old) if isinstance(old, dict) and patch.get(DIRECTIVE) != "replace" else {}
    charge(len(result) // 8)
    for key, change in patch.items():
        inner = shape.fields.get(key, ANY) if shape.kind == "struct" else shape.item or ANY
        result[key] = merged(result.get(key), change, inner)
        if result[key] is None or key == DIRECTIVE:
            del result[key]
    return result


def merged_list(old: list[Any], patch: list[Any], shape: Shape) -> list[Any]:
    changes = [each for each in patch if each != {DIRECTIVE: "replace"}]
    key, item = shape.merge_key, shape.item or ANY
    if not shape.is_merged or len(changes) < len(patch):
        return [merged(None, each, ANY) for each in changes]
    if not key or not all(isinstance(each, dict) for each in (*old, *changes)):
        return [merged(None, each, ANY) for each in changes] + missing_from(old, changes)
    present = {hashable(each.get(key)): each for each in old}
    named = {hashable(each.get(key)): each for each in changes}
    first = [merged(present.get(name), each, item) for name, each in named.items()]
    return [
        each for each in (*first, *(each for each in old if hashable(each.get(key)) not in named)) if each
    ]
