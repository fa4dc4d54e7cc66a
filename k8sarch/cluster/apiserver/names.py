"""Names that the API server generates.

The n-th object with a given `generateName` has the same name whatever else happened in the cluster, and
whichever API server creates it. So a saved command still finds its pod when a new release times things
differently.

Source: apiserver `pkg/storage/names/generate.go`.
"""

from ..api.errors import StatusError
from ..kernel.rng import Rng
from .messages import Request

SUFFIX_LETTERS = "bcdfghjklmnpqrstvwxz2456789"
SUFFIX_LENGTH = 5
GENERATED_BASE_MAX = 58


def generated_name(base: str, rng: Rng) -> str:
    """`base` and five random letters that cannot form a word."""
    return base[:GENERATED_BASE_MAX] + "".join(rng.pick(SUFFIX_LETTERS) for _ in range(SUFFIX_LENGTH))


def series_of(request: Request) -> str | None:
    """The series that names the object of a request, or None if no name is generated."""
    if request.verb != "create" or request.subresource or request.name or not isinstance(request.body, dict):
        return None
    metadata = request.body.get("metadata")
    if not isinstance(metadata, dict) or metadata.get("name"):
        return None
    base = metadata.get("generateName")
    if not isinstance(base, str):
        return None
    return f"{request.resource}/{request.namespace}/{base[:GENERATED_BASE_MAX]}"


def can_depend_on_name(error: StatusError) -> bool:
    """Whether rules of a user refused an object. The next attempt then needs another generated name."""
    return error.stage.endswith(("AdmissionWebhook", "AdmissionPolicy"))
