"""The three patch formats: merge patch, strategic merge patch and JSON patch.

Nothing that comes in is modified. The result shares all parts that the patch does not change.
Source: RFC 7386; apimachinery `pkg/util/strategicpatch/patch.go`; RFC 6902 (by the library jsonpatch);
apiserver `pkg/endpoints/handlers/patch.go` (maxJSONPatchOperations), `pkg/server/config.go`
(JSONPatchMaxCopyBytes).
"""

from operator import itemgetter
from typing import Any

import jsonpatch
import orjson

from ..kernel.cost import charge, charge_bytes
from .document import Document, merged, thawed
from .errors import BadRequest, Invalid, PatchError, RequestEntityTooLarge, UnsupportedMediaType
from .go_text import go_text
from .schema import ANY, Shape, shapes
from .sizes import charge_document

OPERATIONS_MAX = 10_000
OPERATION_COST = 25
# total of all copy operations of a patch, since each can double the object
COPIED_BYTES_MAX = 3 * 1024 * 1024
DIRECTIVE, RETAIN_KEYS, ORDER, REMOVE = (
    "$patch",
    "$retainKeys",
    "$setElementOrder/",
    "$deleteFromPrimitiveList/",
)
REFUSED = "the server rejected our request due to an error in our request"


def patched(kind: str, document: Document, patch: Any, patch_type: str) -> Document:
    """Apply a patch to the document. `patch_type`: merge, strategic or json. Raises BadRequest, Invalid,
    UnsupportedMediaType, TooExpensive."""
    if patch_type == "json":
        return json_patched(kind, document, patch)
    if not isinstance(patch, dict):
        raise BadRequest(
            f"json: cannot unmarshal {'array' if isinstance(patch, list) else 'value'} into Go value of type "
            "map[string]interface {}"
        )
    if patch_type == "merge":
        return merged(document, patch)
    if patch_type == "strategic":
        return strategically_merged(document, patch, shapes().get(kind, ANY))
    raise UnsupportedMediaType(
        "the body of the request was in an unknown format - accepted media types include: "
        "application/json-patch+json, application/merge-patch+json, application/strategic-merge-patch+json"
    )


def json_patched(kind: str, document: Document, operations: Any) -> Document:
    """Apply all operations, or none. If one cannot be applied, the error has upstream's message, which does
    not give the reason."""
    if not isinstance(operations, list):
        raise BadRequest(
            "error decoding patch: json: cannot unmarshal object into Go value of type jsonpatch.Patch"
        )
    if len(operations) > OPERATIONS_MAX:
        raise RequestEntityTooLarge(
            f"The allowed maximum operations in a JSON patch is {OPERATIONS_MAX}, got {len(operations)}"
        )
    charge_document(document)
    charge(len(operations) * OPERATION_COST + charge_document(operations).bytes // 50)
    result: Any = thawed(document)
    copied = 0
    try:
        for operation in jsonpatch.JsonPatch(operations):  # validates all operations first
            if operation["op"] != "copy":
                result = jsonpatch.JsonPatch([operation]).apply(result, in_place=True)
                continue
            text = orjson.dumps(jsonpatch.JsonPointer(operation["from"]).resolve(result))
            copied += len(text)
            charge(OPERATION_COST + sum(map(text.count, b",[{")))
            if copied > COPIED_BYTES_MAX:
                raise jsonpatch.JsonPatchConflict(f"the copies exceed {COPIED_BYTES_MAX} bytes")
            result = with_value_added(result, operation["path"], orjson.loads(text))
        orjson.dumps(result)  # raises TypeError if the operations nested it too deeply
    except (
        jsonpatch.JsonPatchException,
        jsonpatch.JsonPointerException,
        TypeError,
        ValueError,
        LookupError,
        AttributeError,
        RecursionError,
    ) as error:
        refusal = Invalid(kind, document["metadata"]["name"], ())
        refusal.message, refusal.details = REFUSED, {}
        raise refusal from error
    if not isinstance(result, dict):
        raise BadRequest("json: cannot unmarshal value into Go value of type map[string]interface {}")
    return result


def with_value_added(document: Any, path: str, value: Any) -> Any:
    """Apply an `add` operation whose value is used nowhere else. The library would copy the value once more,
    which takes 20 times as long as the rest of a large patch."""
    addition = jsonpatch.JsonPatch([{"op": "add", "path": path, "value": None}])
    document = addition.apply(document, in_place=True)
    holder, key = jsonpatch.JsonPointer(path).to_last(document)
    if key is None:
        return value
    holder[-1 if key == "-" else key] = value
    return document


def strategically_merged(document: Document, patch: Document, shape: Shape) -> Document:
    """Merge the patch into the document: dicts are merged, lists are merged by key if their schema says so,
    None removes a key."""
    if DIRECTIVE in patch:
        rest = {key: value for key, value in patch.items() if key != DIRECTIVE}
        match patch[DIRECTIVE]:
            case "replace":
                return rest
            case "delete":
                return {}
            case "merge":
                patch = rest
            case other:
                raise BadRequest(f"unrecognized value for {DIRECTIVE}: {other}")
    charge(1 + (len(document) + len(patch)) // 8)  # a patch can name the same item again and again
    result = dict(document)
    if RETAIN_KEYS in patch:
        retained = {key for key in checked_list(patch[RETAIN_KEYS], "retainKeys") if isinstance(key, str)}
        result = {key: value for key, value in result.items() if key in retained}
    for key, change in patch.items():
        if key[:1] == "$":
            if key == RETAIN_KEYS or key.startswith(ORDER):
                continue
            if key.startswith(REMOVE):
                name = key.removeprefix(REMOVE)
                result[name] = missing_from(checked_list(result.get(name), "primitive list"), change)
                continue
        if change is None:
            result.pop(key, None)
            continue
        if not isinstance(change, (dict, list)):
            result[key] = change
            continue
        inner = (
            shape.fields.get(key, ANY)
            if shape.kind == "struct"
            else shape.item or ANY
            if shape.kind == "map"
            else ANY
        )
        current = result.get(key)
        if isinstance(change, dict):
            result[key] = strategically_merged(current if isinstance(current, dict) else {}, change, inner)
        elif inner.is_merged:
            result[key] = merged_list(
                current if isinstance(current, list) else [],
                change,
                inner,
                checked_list(patch.get(ORDER + key), "setElementOrder list"),
            )
        else:
            result[key] = change
    return result


def checked_list(value: Any, what: str) -> list[Any]:
    """Return the value, or an empty list for None. Raises BadRequest if it is not a list."""
    if value is None:
        return []
    if not isinstance(value, list):
        raise BadRequest(f"invalid patch format of {what}")
    return value


def hashable(value: Any) -> bytes:
    """A hashable form of a JSON value, equal for equal values. Used for lookups, because a patch can name
    thousands of items."""
    text = orjson.dumps(value, option=orjson.OPT_SORT_KEYS)
    charge_bytes(len(text))
    return text


def missing_from(items: list[Any], others: Any) -> list[Any]:
    """The items that are not in `others`. Raises BadRequest."""
    if not isinstance(others, list):
        raise BadRequest("json: cannot unmarshal value into Go value of type []interface {}")
    keys = set(map(hashable, others))
    return [item for item in items if hashable(item) not in keys]


def merged_list(current: list[Any], changes: list[Any], shape: Shape, order: list[Any]) -> list[Any]:
    """Merge two lists, by their merge key or as sets of plain values."""
    if not shape.merge_key:
        return current + missing_from(changes, current)
    merge_key = shape.merge_key
    item_shape = shape.item or ANY
    for item in (*current, *changes):
        if not isinstance(item, dict):
            raise BadRequest(f"map: {item!r} does not contain declared merge key: {merge_key}")
    result: list[Any] = list(current)
    places: dict[bytes, list[int]] = {}  # mark of the merge key → positions of its items
    for place, item in enumerate(result):
        places.setdefault(hashable(item.get(merge_key)), []).append(place)
    for change in changes:
        directive = change.get(DIRECTIVE)
        if directive == "replace" and len(change) == 1:
            return [item for item in changes if DIRECTIVE not in item]
        name = change.get(merge_key)
        if name is None:
            raise PatchError(f"map: {go_text(change)} does not contain declared merge key: {merge_key}")
        found = places.setdefault(hashable(name), [])
        if directive == "delete":
            for place in found:
                result[place] = None
            found.clear()
        elif found:
            result[found[0]] = strategically_merged(result[found[0]], change, item_shape)
        else:
            found.append(len(result))
            result.append(strategically_merged({}, change, item_shape))
    result = [item for item in result if item is not None]
    return ordered(result, order, merge_key) if order else result


def ordered(items: list[Document], order: list[Any], merge_key: str) -> list[Document]:
    """Sort the items in the order that the patch gives. Items that it does not name stay behind their
    predecessor."""
    ranks: dict[bytes, int] = {}
    for rank, each in enumerate(order):
        ranks.setdefault(hashable(each.get(merge_key) if isinstance(each, dict) else each), rank)
    # (rank, a named item and the unnamed ones after it)
    groups: list[tuple[int, list[Document]]] = [(-1, [])]
    for item in items:
        found = ranks.get(hashable(item.get(merge_key)))
        if found is None:
            groups[-1][1].append(item)
        else:
            groups.append((found, [item]))
    return [item for _, group in sorted(groups, key=itemgetter(0)) for item in group]
