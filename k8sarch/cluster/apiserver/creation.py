"""Computes the object that a create request stores.

Source: apiserver `pkg/registry/rest/create.go`, and the strategies in `pkg/registry`.
"""

from typing import Any, NamedTuple

from ..api.accepted_names import with_accepted_names
from ..api.custom_kinds import CustomResource
from ..api.document import Document, get
from ..api.errors import BadRequest, Conflict, Forbidden, Invalid, PatchError, first_problems
from ..api.field_rules import field_problems, object_metadata_problems
from ..api.resource import Resource
from ..api.resources import BY_KIND, CertificateSigningRequest
from ..api.schema import conformed, strict_decoding_error
from ..api.sizes import charge_document
from ..api.times import timestamp
from ..api.warnings import name_warnings, object_warnings
from . import admission
from .admission import Objects
from .managed_fields import is_apply, with_creator
from .messages import Request
from .names import generated_name
from .outcome import Context, Write
from .service_addresses import with_addresses
from .watch_cache import DEFINITIONS


def decode_body(
    request: Request,
    kind: type[Resource],
    body: Any,
    old: Document | None = None,
    is_partial: bool = False,
    drops_empty: bool = False,
) -> tuple[Document, tuple[str, ...]]:
    """Check the body of a request. Returns the document without nulls and unknown fields, and warnings about
    the unknown fields. See `conformed` for the other arguments.

    Raises BadRequest when the body is not a document of this kind, or has unknown fields under
    fieldValidation=Strict.
    """
    if not isinstance(body, dict):
        raise BadRequest(f"the object provided is unrecognized (must be of type {kind.kind})")
    body_version, body_kind = body.get("apiVersion", kind.api_version), body.get("kind", kind.kind)
    if not isinstance(body_kind, str) or not isinstance(body_version, str):
        raise BadRequest("couldn't get version/kind; json parse error: apiVersion and kind must be strings")
    if body_kind != kind.kind:
        raise BadRequest(
            f'{body_kind} in version "{str(body_version).rpartition("/")[2]}" cannot be handled '
            f"as a {kind.kind}: "
            f'no kind "{body_kind}" is registered for the resource {kind.qualified()}'
        )
    if body_version != kind.api_version:
        raise BadRequest(
            f"the API version in the data ({body_version}) does not match the expected API version "
            f"({kind.api_version})"
        )
    if "apiVersion" not in body or "kind" not in body:
        if is_apply(request):
            raise BadRequest(
                f"invalid object type: {body.get('apiVersion', '/')}, Kind={body.get('kind', '')}"
            )
        body = {"apiVersion": kind.api_version, "kind": kind.kind, **body}
    if not is_partial:  # the result of the apply is paid for
        charge_document(body)
    if issubclass(kind, CustomResource):
        document, unknown = kind.decoded(body)
    else:
        document, unknown = conformed(kind.kind, body, old, is_partial=is_partial, drops_empty=drops_empty)
    if not isinstance(document.get("metadata", {}), dict):
        raise BadRequest(f"the object provided is unrecognized (must be of type {kind.kind})")
    kind.check_decoded(document)
    warnings: tuple[str, ...] = ()
    if unknown and is_apply(request):
        version = kind.api_version if kind.group() else f"/{kind.api_version}"
        object_name = f"{get(body, 'metadata.namespace', '')}/{request.name}; {version}"
        why = f".{unknown[0]}: field not declared in schema"
        raise PatchError(f"failed to create typed patch object ({object_name}, Kind={kind.kind}): {why}")
    if unknown:
        validation = request.options.get("fieldValidation", "Warn")
        if validation == "Strict":
            raise strict_decoding_error(kind.kind, kind.api_version, unknown)
        if validation != "Ignore":
            warnings = tuple(f'unknown field "{path}"' for path in unknown)
    return document, warnings


def subresource_body(request: Request, api_version: str, kind: str) -> Document:
    """The Binding, Eviction or TokenRequest in a request, with the name of its object. Raises BadRequest."""
    if not isinstance(request.body, dict | None):
        raise BadRequest(f"the object provided is unrecognized (must be of type {kind})")
    body, _ = conformed(kind, request.body or {})
    metadata = {"name": request.name, "namespace": request.namespace, **body.get("metadata", {})}
    if kind != "TokenRequest" and metadata["name"] != request.name:
        raise BadRequest(f"name in URL does not match name in {kind} object")
    return {**body, "apiVersion": api_version, "kind": kind, "metadata": metadata}


def check_path(request: Request, kind: type[Resource], metadata: Document) -> None:
    """Raise BadRequest when the namespace or name in the body differs from the path."""
    namespace = metadata.get("namespace")
    if kind.namespaced:
        if namespace and namespace != request.namespace:
            raise BadRequest(
                "the namespace of the provided object does not match the namespace sent on the request"
            )
    elif namespace:
        raise BadRequest(f"namespace is not allowed on objects of kind {kind.kind}: it is not namespaced")
    name = metadata.get("name")
    if request.name and name and name != request.name:
        raise BadRequest(
            f"the name of the object ({name}) does not match the name on the URL ({request.name})"
        )


def creation_outcome(request: Request, kind: type[Resource], context: Context) -> Write:
    """Decode, default, admit and validate a new object. Raises StatusError."""
    body = request.body
    cached = known_spec(body) if kind.shares_specs else None
    document, warnings = decode_body(
        request, kind, body, None if cached is None else cached.as_sent, drops_empty=context.is_from_outside
    )
    config = document
    sent_metadata = document.get("metadata") or {}
    check_path(request, kind, sent_metadata)
    if request.verb == "update" and sent_metadata.get("uid"):  # a PUT of an object that was deleted meanwhile
        why = f"Precondition failed: UID in precondition: {sent_metadata['uid']}, UID in object meta: "
        raise Conflict(kind.qualified(), request.name or "", why)
    if sent_metadata.get("resourceVersion") and request.verb != "update":
        raise BadRequest("resourceVersion should not be set on objects to be created")
    name = sent_metadata.get("name") or request.name or ""
    is_generated = not name and bool(sent_metadata.get("generateName"))
    if is_generated:
        name = generated_name(sent_metadata["generateName"], context.rng)
    if issubclass(kind, CustomResource) and get(
        context.objects.find(DEFINITIONS, kind.plural) or {}, "metadata.deletionTimestamp"
    ):
        why = "create not allowed while custom resource definition is terminating"
        raise Forbidden(kind.qualified(), name, why)
    metadata = {**sent_metadata, "name": name}
    if kind.namespaced:
        metadata["namespace"] = request.namespace
    metadata["uid"] = context.rng.uuid()
    metadata["creationTimestamp"] = timestamp(context.now)
    for field in (
        "resourceVersion",
        "deletionTimestamp",
        "deletionGracePeriodSeconds",
        "selfLink",
        "managedFields",
    ):
        metadata.pop(field, None)
    if kind.counts_generation:
        metadata["generation"] = 1
    else:
        metadata.pop("generation", None)
    document = kind.prepare_for_create({**document, "metadata": metadata})
    if cached is None:
        document = kind.defaulted(document)
    else:
        document = {**document, "spec": cached.defaulted["spec"], "status": cached.defaulted["status"]}
    as_defaulted = document
    attempt = context.attempt("create", request, kind, document, None)
    attempt = attempt._replace(name=name, is_name_generated=is_generated)
    document = admission.admit(attempt, context.objects)
    if kind is CertificateSigningRequest:
        document = CertificateSigningRequest.requested_by(document, *context.user)
    problems = first_problems(object_metadata_problems(kind, document, None))
    if cached is None or not has_known_containers(document, cached):
        problems += field_problems(kind, document)
        problems += first_problems(kind(document).problems_of_creation())
    if problems:
        raise Invalid(kind.qualified_kind(), name or sent_metadata.get("generateName", ""), problems)
    if kind.shares_specs and cached is None and not warnings:
        remember_spec(body, as_defaulted, document)
    if kind.needs_addresses:
        document = with_addresses(document, context.objects.all("services"), context.taken)
    if kind.plural == DEFINITIONS:
        document = with_accepted_names(document, context.objects.newest(DEFINITIONS), timestamp(context.now))
    admission.validate(attempt._replace(document=document), context.objects)
    if context.is_from_outside:
        warnings = (*warnings, *name_warnings(kind, name), *object_warnings(kind, document))
    if not kind.has_effect:
        warnings = (*warnings, f"this cluster stores a {kind.kind}, but no component acts on it")
    document = kind.with_times(document, None, metadata["creationTimestamp"])
    if request.options.get("tracksFields") or has_tracked_owner(kind, document, context.objects):
        document = with_creator(
            request, kind, document, config if is_apply(request) else as_defaulted, timestamp(context.now)
        )
    return Write(document, kind.claims(document), (), (*warnings, *attempt.warnings), is_new=True)


def has_tracked_owner(kind: type[Resource], document: Document, objects: Objects) -> bool:
    """Whether a controller creates the object for one that has managedFields. Pods are too many."""
    reference = None if kind.shares_specs else kind(document).controller
    owner_kind = reference and BY_KIND.get(reference["kind"])
    if not reference or not owner_kind:
        return False
    owner = objects.find(owner_kind.plural, f"{get(document, 'metadata.namespace')}/{reference['name']}")
    return owner is not None and "managedFields" in owner["metadata"]


class KnownSpec(NamedTuple):
    """A valid pod spec, before and after defaulting, and its containers after admission."""

    as_sent: Document
    defaulted: Document
    containers: list[Document]


KNOWN_SPECS_MAX = 64
POD_FIELDS = frozenset(("apiVersion", "kind", "metadata", "spec"))
# The pods of a ReplicaSet share the same spec object, which is never modified, so it needs to be checked only
# once. The cache belongs to the process and not to a world, and does not change any result.
KNOWN_SPECS: dict[int, KnownSpec] = {}


def known_spec(body: Any) -> KnownSpec | None:
    """The cached result for this pod's spec, or None."""
    if not isinstance(body, dict) or body.keys() - POD_FIELDS:
        return None
    cached = KNOWN_SPECS.get(id(body.get("spec")))
    return cached if cached is not None and cached.as_sent["spec"] is body.get("spec") else None


def has_known_containers(document: Document, known: KnownSpec) -> bool:
    """Whether admission returned the same containers as for the first pod with this spec, which was valid."""
    return document["spec"]["containers"] is known.containers


def remember_spec(body: Document, defaulted: Document, admitted: Document) -> None:
    """Cache that this pod's spec is valid."""
    if body.get("spec") is not None and not body.keys() - POD_FIELDS:
        if len(KNOWN_SPECS) >= KNOWN_SPECS_MAX:
            KNOWN_SPECS.clear()
        spec = body["spec"]
        KNOWN_SPECS[id(spec)] = KnownSpec(
            {"spec": spec},
            {"spec": defaulted["spec"], "status": defaulted["status"]},
            admitted["spec"]["containers"],
        )
