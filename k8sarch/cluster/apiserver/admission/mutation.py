"""What a policy or a webhook may change in an object."""

from ...api.custom_kinds import CustomResource
from ...api.document import Document
from ...api.other_versions import find_kind_version
from ...api.schema import conformed
from ...api.sizes import charge_document
from ..managed_fields import UNOWNED, UNOWNED_METADATA
from .attempt import Attempt


def apply_mutation(attempt: Attempt, mutated: Document) -> Document:
    """Return the object of `attempt` as a policy or a webhook has changed it, with its default values.

    Fields that the server controls do not change. A removed struct becomes empty.
    Raises StatusError and TooExpensive.
    """
    kind, original = attempt.kind, attempt.document
    if version := find_kind_version(kind, attempt.matched_version):
        mutated = version.converted(mutated)
    protected = ("apiVersion", "kind") if attempt.subresource == "status" else UNOWNED
    mutated = {**mutated, **{field: original[field] for field in protected if field in original}}
    charge_document(mutated, 3)
    if original["kind"] != kind.kind:  # what a subresource receives, such as a Scale
        decoded, _ = conformed(original["kind"], mutated)
        return {**decoded, "metadata": original["metadata"]}
    if issubclass(kind, CustomResource):
        decoded, _ = kind.decoded(mutated)
    else:
        decoded, _ = conformed(kind.kind, mutated, original)
    kind.check_decoded(decoded)
    empty_structs: Document = {field: {} for field, value in original.items() if isinstance(value, dict)}
    server_fields = {
        name: original["metadata"][name] for name in UNOWNED_METADATA if name in original["metadata"]
    }
    metadata = {**(decoded.get("metadata") or {}), **server_fields}
    return kind.defaulted({**empty_structs, **decoded, "metadata": metadata})
