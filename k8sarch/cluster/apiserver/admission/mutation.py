"""What a policy or a webhook may change in an object."""

from ...api.custom_kinds import CustomResource
from ...api.document import Document
from ...api.other_versions import converters
from ...api.schema import conformed
from ...api.sizes import charge_document
from ..managed_fields import UNOWNED, UNOWNED_METADATA
from .attempt import Attempt


def accepted(attempt: Attempt, new: Document) -> Document:
    """The changed object with its default values. Fields that the server controls do not change. A removed
    struct becomes empty. Raises StatusError, TooExpensive."""
    kind, document = attempt.kind, attempt.document
    if other := converters(kind, attempt.matched_version):
        new = other.converted(new)
    kept = ("apiVersion", "kind") if attempt.subresource == "status" else UNOWNED
    new = {**new, **{field: document[field] for field in kept if field in document}}
    charge_document(new, 3)
    if document["kind"] != kind.kind:  # what a subresource receives, such as a Scale
        return {**conformed(document["kind"], new)[0], "metadata": document["metadata"]}
    decoded = kind.decoded(new) if issubclass(kind, CustomResource) else conformed(kind.kind, new, document)
    kind.check_decoded(decoded[0])
    emptied: Document = {field: {} for field, value in document.items() if isinstance(value, dict)}
    old, metadata = document["metadata"], decoded[0].get("metadata") or {}
    ours = {field: old[field] for field in UNOWNED_METADATA if field in old}
    return kind.defaulted({**emptied, **decoded[0], "metadata": {**metadata, **ours}})
