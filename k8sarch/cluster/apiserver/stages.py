"""The stages of a write request, in order, and the stage at which a request was refused.

Routing comes after authorization: a user without permission gets a 403 even for a resource that does not
exist. Preconditions (the object exists and has the requested version or uid) are checked before validation.
etcd compares last: the key must be unchanged since it was read, or still be free.
Source: apiserver `pkg/server/config.go` (DefaultBuildHandlerChain), `pkg/registry/generic/registry/store.go`
(Update compares the version after the mutating admission and before BeforeUpdate and the validating
admission). Impersonation counts as authorization.
"""

from ..api.errors import StatusError

STAGES = (
    "authentication",
    "authorization",
    "routing",
    "decoding",
    "admission",
    "precondition",
    "validation",
    "validating admission",
    "etcd",
)
OF_REASON = {
    "Unauthorized": "authentication",
    "MethodNotAllowed": "routing",
    "BadRequest": "decoding",
    "RequestEntityTooLarge": "decoding",
    "UnsupportedMediaType": "decoding",
    "Invalid": "validation",
    "NotFound": "precondition",
    "Conflict": "precondition",
    "AlreadyExists": "etcd",
    "TooManyRequests": "precondition",
}


def is_read_first(verb: str, reason: str) -> bool:
    """Whether the request was refused before admission, because an update reads the object first."""
    return reason == "NotFound" and verb in ("update", "patch")


def stage_of(error: StatusError) -> str:
    """The stage that raised `error`. For admission it includes the plugin: "admission: NodeRestriction"."""
    return error.stage or OF_REASON.get(error.reason, "etcd")
