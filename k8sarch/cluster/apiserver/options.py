"""Validates the options of an HTTP request: its query, and the DeleteOptions in its body.

Source: apimachinery `pkg/apis/meta/v1/validation/validation.go`,
`pkg/apis/meta/internalversion/validation/validation.go`.
"""

from collections.abc import Iterator
from dataclasses import replace

from ..api.document import Document, get
from ..api.errors import BadRequest, Invalid, Problem, forbidden, invalid, unsupported
from ..api.resource import Resource
from ..api.schema import conformed
from ..api.selectors import parse_fields, parse_labels
from .messages import Options, Request
from .reads import request_version, selection_of

MANAGER_MAX = 128  # bytes
VALIDATIONS = ("", "Ignore", "Strict", "Warn")
NOT_OLDER = "NotOlderThan"


def with_checked_options(request: Request, kind: type[Resource] | None) -> Request:
    """The request, with the `dryRun` of its DeleteOptions as an option. `kind` is None for a custom kind.
    Raises BadRequest, Invalid."""
    verb, options = request.verb, request.options
    if verb == "watch":  # its response begins before the API server has seen it
        parse_labels(options.get("labelSelector", ""))
        parse_fields(options.get("fieldSelector", ""))
        request_version(request)
        if kind is not None:
            selection_of(request, kind)
        check("ListOptions", watch_problems(options))
    elif verb in ("list", "deletecollection"):
        check("ListOptions", list_problems(options))
    if verb.startswith("delete") or request.subresource == "eviction":
        asked = delete_options_in(request)
        check("DeleteOptions", delete_problems(options, asked))
        if asked.get("dryRun"):
            return replace(request, options={**options, "dryRun": "All"})
    if verb in ("create", "update", "patch"):
        check(f"{verb.title()}Options", write_problems(options))
    return request


def check(kind: str, problems: Iterator[Problem]) -> None:
    """Raise Invalid if there are problems."""
    if found := list(problems):
        raise Invalid(f"{kind}.meta.k8s.io", "", found)


def list_problems(options: Options) -> Iterator[Problem]:
    if options.get("continue") and options.get("resourceVersion", "0") not in ("", "0"):
        raise BadRequest("specifying resource version is not allowed when using continue")
    if "sendInitialEvents" in options:
        yield forbidden("sendInitialEvents", "sendInitialEvents is forbidden for list")


def watch_problems(options: Options) -> Iterator[Problem]:
    field = "resourceVersionMatch"
    match = options.get(field)
    if "sendInitialEvents" in options and match != NOT_OLDER:
        yield forbidden(field, f"sendInitialEvents requires setting {field} to {NOT_OLDER}")
    if match and "sendInitialEvents" not in options:
        yield forbidden(field, f"{field} is forbidden for watch unless sendInitialEvents is provided")
    if match and match != NOT_OLDER:
        yield unsupported(field, match, (NOT_OLDER,))
    if match and options.get("continue"):
        yield forbidden(field, f"{field} is forbidden when continue is provided")


def dry_run_problems(values: list[str]) -> Iterator[Problem]:
    if any(each != "All" for each in values):
        yield unsupported("dryRun", values, ("All",))


def write_problems(options: Options) -> Iterator[Problem]:
    if "force" in options and options.get("patchType", "apply") != "apply":
        yield forbidden("force", "may not be specified for non-apply patch")
    manager = options.get("fieldManager", "")
    if len(manager.encode()) > MANAGER_MAX:
        yield Problem("Too long", "fieldManager", None, f"may not be more than {MANAGER_MAX} bytes")
    for place, letter in enumerate(manager[:MANAGER_MAX]):
        if not letter.isprintable():
            yield invalid(
                "fieldManager", manager, f"invalid character U+{ord(letter):04X} (at position {place})"
            )
    yield from dry_run_problems([options.get("dryRun", "All")])
    if options.get("fieldValidation", "") not in VALIDATIONS:
        yield unsupported("fieldValidation", options["fieldValidation"], VALIDATIONS)


def delete_options_in(request: Request) -> Document:
    """The DeleteOptions in the body of a deletion or an eviction. Raises BadRequest."""
    body = get(request.body, "deleteOptions") if request.subresource == "eviction" else request.body
    return conformed("DeleteOptions", body)[0] if isinstance(body, dict) else {}


def delete_problems(options: Options, asked: Document) -> Iterator[Problem]:
    if "orphanDependents" in asked and "propagationPolicy" in asked:
        why = "orphanDependents and deletionPropagation cannot be both set"
        yield invalid("propagationPolicy", asked["propagationPolicy"], why)
    yield from dry_run_problems([*asked.get("dryRun", ()), options.get("dryRun", "All")])
