"""The outcome of a write: an object to store, an object to remove, or no change."""

from ..api.document import Document
from ..api.errors import success
from ..api.resource import Resource
from ..kernel.clock import Instant
from ..kernel.rng import Rng
from ..kernel.structs import struct
from .admission import Attempt, Objects
from .authentication import User
from .messages import Request
from .scale import scale_of


@struct
class Write:
    """Store `document`. `claims` are keys that must be free and are written with it; `freed` are claims that
    it gives up."""

    document: Document
    claims: tuple[str, ...] = ()
    freed: tuple[str, ...] = ()
    warnings: tuple[str, ...] = ()
    is_new: bool = False


@struct
class Remove:
    """Remove the object. `document` is its last state, and `claims` are deleted with it."""

    document: Document
    claims: tuple[str, ...] = ()


@struct
class Keep:
    """No change: the object stays `document`."""

    document: Document
    warnings: tuple[str, ...] = ()


Outcome = Write | Remove | Keep


@struct
class Reserve:
    """Store `document`, the new status of another object, before the outcome `then`. If that object has
    changed meanwhile, the request is decided again."""

    kind: type[Resource]
    document: Document
    then: Outcome


@struct
class Context:
    """The context in which the outcome of a write is computed, besides the request and the object."""

    now: Instant
    rng: Rng
    objects: Objects
    user: User
    taken: frozenset[str] = frozenset()  # claims that were taken in an earlier attempt
    is_from_outside: bool = False  # whether a person sent the request, and not a component

    def attempt(
        self, verb: str, request: Request, kind: type[Resource], document: Document, old: Document | None
    ) -> Attempt:
        """The request as the admission plugins get it."""
        place = request.subresource, request.namespace, request.name or ""
        is_dry_run = bool(request.options.get("dryRun"))
        return Attempt(verb, kind, *place, self.user, document, old, [], [], [], is_dry_run)


def response_of(
    request: Request, kind: type[Resource], outcome: Outcome, stored: Document
) -> tuple[int, Document]:
    """The status code and body of the response. `stored` is the object as stored, or its last state."""
    if request.subresource == "scale":
        return 200, scale_of(kind, stored)
    if request.subresource in ("binding", "eviction"):
        return 201, {"kind": "Status", "apiVersion": "v1", "metadata": {}, "status": "Success", "code": 201}
    if request.verb == "create" or (isinstance(outcome, Write) and outcome.is_new):
        return 201, stored
    if request.verb == "delete" and isinstance(outcome, Remove):
        if kind.returns_deleted:
            return 200, stored
        metadata = stored["metadata"]
        return 200, success(kind.qualified(), metadata["name"], metadata.get("uid", ""))
    return 200, stored
