"""The annotation in which `kubectl apply` keeps a manifest, and the patch that it computes from that.

The patch compares three versions. It sets what differs between the stored object and the new manifest, and
removes what only the last manifest had. Fields that others have set are kept.

Source: `k8s.io/kubectl/pkg/util/apply.go`; apimachinery `pkg/util/strategicpatch/patch.go`
(CreateThreeWayMergePatch), `pkg/util/jsonmergepatch/patch.go`.
"""

from typing import Any

import orjson

from ..api.document import Document, get, replaced
from ..api.errors import StatusError
from ..api.patches import DIRECTIVE, ORDER, REMOVE, RETAIN_KEYS, hashable, missing_from
from ..api.schema import ANY, Shape
from ..api.sizes import charge_document
from ..kernel.cost import charge
from .descriptions.text import LAST_APPLIED
from .printers import go_json

ANNOTATION = ("metadata", "annotations", LAST_APPLIED)
# Of these types, a patch removes the fields that it does not name: they are alternatives.
RETAINING = ("DeploymentStrategy", "Volume", "PodResourceClaim")


def last_applied(document: Document) -> Document:
    """Return the last applied manifest. Return an empty dict if the annotation is missing or invalid."""
    try:
        before = orjson.loads(get(document, ANNOTATION) or "{}")
        charge_document(before)
    except (orjson.JSONDecodeError, StatusError):
        return {}
    return before if isinstance(before, dict) else {}


def annotation_for(manifest: Document) -> str:
    """Return the text of a manifest in its annotation."""
    others = dict(get(manifest, "metadata.annotations", {}))
    others.pop(LAST_APPLIED, None)
    return go_json(replaced(manifest, "metadata.annotations", others)) + "\n"


def with_last_applied(manifest: Document) -> Document:
    """Return the manifest with itself in its annotation."""
    return replaced(manifest, ANNOTATION, annotation_for(manifest))


def three_way_patch(last: Document, new: Document, live: Document, shape: Shape) -> Document:
    """Return the strategic merge patch for an object; with the shape ANY, the merge patch."""
    charge(1 + (len(new) + len(last)) // 2)
    patch: Document = {key: None for key in last if key not in new}
    for key, value in new.items():
        inner = shape.fields.get(key, ANY) if shape.kind == "struct" else shape.item or ANY
        was, now = last.get(key), live.get(key)
        if isinstance(value, dict) and isinstance(now, dict):
            if changes := three_way_patch(was if isinstance(was, dict) else {}, value, now, inner):
                patch[key] = changes
        elif inner.is_merged and isinstance(value, list) and isinstance(now, list):
            patch |= list_patch(key, was if isinstance(was, list) else [], value, now, inner)
        elif (key not in live or value != now) and not is_like_missing(key, value):
            patch[key] = value
    if patch and shape.name in RETAINING:
        patch[RETAIN_KEYS] = sorted(key for key, value in new.items() if value is not None)
    return patch


def is_like_missing(key: str, value: Any) -> bool:
    """Whether this empty field cannot differ, because Go treats it like a missing one."""
    return value == {} and key in ("resources", "status", "metadata", "spec", "loadBalancer", "annotations")


def list_patch(key: str, last: list[Any], new: list[Any], live: list[Any], shape: Shape) -> Document:
    """Return the entries of a patch for the field `key`, a list whose items are merged."""
    merge_key = shape.merge_key
    if not merge_key:
        added, gone = missing_from(new, live), missing_from(last, new)
        return {name: items for name, items in ((key, added), (REMOVE + key, gone)) if items}
    if not all(isinstance(each, dict) and merge_key in each for each in new):
        return {key: new}  # the server says what is wrong
    were, wanted, present = (
        {hashable(each.get(merge_key)): each for each in items if isinstance(each, dict)}
        for items in (last, new, live)
    )
    changes = []
    for name, item in wanted.items():
        if name not in present:
            changes.append(item)
        elif change := three_way_patch(were.get(name, {}), item, present[name], shape.item or ANY):
            changes.append({**change, merge_key: item[merge_key]})
    changes += [
        {DIRECTIVE: "delete", merge_key: each.get(merge_key)}
        for name, each in were.items()
        if name not in wanted
    ]
    if not changes and list(wanted) == list(present):
        return {}
    return {
        ORDER + key: [{merge_key: each[merge_key]} for each in new],
        **({key: changes} if changes else {}),
    }
