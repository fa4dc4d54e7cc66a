"""Computes the outcome of a PUT, a PATCH or a Binding.

`writes.py` reads the object, sends the transaction, and repeats the computation with the newer object if
another write came first.
Source: apiserver `pkg/registry/rest/update.go`, `pkg/registry/generic/registry/store.go`, and the strategies
in `pkg/registry`.
"""

from functools import partial

from ..api.accepted_names import with_accepted_names
from ..api.custom_kinds import CustomResource
from ..api.document import Document, get, replaced, sharing, without
from ..api.errors import (
    BadRequest,
    Conflict,
    Invalid,
    NotFound,
    Problem,
    UnsupportedMediaType,
    first_problems,
    forbidden,
    invalid,
)
from ..api.field_rules import field_problems, object_metadata_problems, status_problems
from ..api.ignored_fields import OF_ANNOTATIONS, ignored_warnings
from ..api.patches import patched
from ..api.resource import Resource
from ..api.resources import CertificateSigningRequest, Pod
from ..api.resources.pod import UPDATES_ALLOWED
from ..api.schema import conformed
from ..api.times import timestamp
from ..api.validation import IMMUTABLE, metadata_update_problems
from ..api.warnings import object_warnings
from . import admission
from .authorization import asked_by, demand
from .creation import check_path, creation_outcome, decode_body, subresource_body
from .managed_fields import applied, is_apply, with_writer
from .messages import Request
from .outcome import Context, Keep, Outcome, Remove, Write
from .scale import scale_of, with_scale
from .service_addresses import with_addresses
from .watch_cache import DEFINITIONS

# A PUT creates a missing object of these kinds (AllowCreateOnUpdate).
CREATED_ON_UPDATE = (
    *("endpoints", "events", "leases", "limitranges", "services"),
    *("clusterrolebindings", "clusterroles", "rolebindings", "roles"),
)
EPHEMERAL = "spec.ephemeralContainers"
NON_SPEC_FIELDS = ("kind", "apiVersion", "metadata", "status")
KEPT_BY_STATUS = {"deployments": ("labels",), "pods": ("ownerReferences",)}
KEPT_METADATA = (
    "name",
    "namespace",
    "uid",
    "creationTimestamp",
    "generation",
    "deletionTimestamp",
    "deletionGracePeriodSeconds",
    "generateName",
    "resourceVersion",
)


def update_outcome(
    request: Request, kind: type[Resource], current: Document | None, context: Context
) -> Outcome:
    """Compute the new object of a PUT or PATCH, then admit and validate it. Raises StatusError."""
    if current is None:
        is_put = request.verb == "update" and kind.plural in CREATED_ON_UPDATE
        if (is_put or is_apply(request)) and not request.subresource:
            demand(context.user, asked_by(request)._replace(verb="create"), context.objects)
            return creation_outcome(request, kind, context)
        raise NotFound(kind.qualified(), request.name or "")
    warnings: tuple[str, ...] = ()
    if request.subresource == "scale":
        return scale_outcome(request, kind, current, context)
    decode = partial(decode_body, request, kind, old=current, drops_empty=context.is_from_outside)
    if is_apply(request):
        config, warnings = decode_body(request, kind, request.body, is_partial=True)
        if get(config, "metadata.managedFields"):
            raise BadRequest("metadata.managedFields must be nil")
        new = applied(request, kind, config, current, timestamp(context.now))
        new, _ = decode(sharing(current, new))
    elif request.verb == "patch":
        patch_type = request.options.get("patchType", "strategic")
        if patch_type == "strategic" and issubclass(kind, CustomResource):
            raise UnsupportedMediaType(
                "the body of the request was in an unknown format - accepted media types include: "
                "application/json-patch+json, application/merge-patch+json, application/apply-patch+yaml"
            )
        body = patched(kind.kind, current, request.body, patch_type)
        new, warnings = decode(sharing(current, body))
        check_patched_metadata(kind, new, current)
    elif not context.is_from_outside and kind.is_renewal(request.body, current):
        new = {**current, "spec": request.body["spec"]}
        return renewal_outcome(request, kind, new, current, context)
    else:
        new, warnings = decode(sharing(current, request.body))
        if context.is_from_outside:
            check_name(new, current)

    new = merge_metadata(request, kind, new, current)
    new = with_kept_parts(request, kind, new, current)
    if request.subresource in (None, "status", "approval", "ephemeralcontainers", "resize"):
        new = kind.defaulted(new)
    attempt = context.attempt("update", request, kind, new, current)
    new = admission.admit(attempt, context.objects)
    if request.subresource in (None, "ephemeralcontainers", "resize"):
        new = validate_update(kind, new, current, request.subresource)
    elif kind is CertificateSigningRequest:
        new = validate_csr_decision(new, current, request.subresource or "", context)
    elif issubclass(kind, CustomResource):
        problems = kind(new).problems_of_update(kind(current))
        if status_errors := [problem for problem in problems if problem.field.startswith("status")]:
            raise Invalid(kind.qualified_kind(), new["metadata"]["name"], status_errors)
    elif context.is_from_outside and (status_errors := status_problems(kind, new, current)):
        raise Invalid(kind.qualified_kind(), new["metadata"]["name"], status_errors)
    elif new["metadata"] is not current["metadata"]:
        validate_update(kind, new, current)
    if kind.plural == DEFINITIONS:
        new = with_accepted_names(new, context.objects.newest(DEFINITIONS), timestamp(context.now))
    admission.validate(attempt._replace(document=new), context.objects)
    warnings = (*warnings, *attempt.warnings)
    if request.subresource == "status":
        new = kind.with_times(new, current, timestamp(context.now))
    if is_removable(kind, new):
        return Remove(new, kind.claims(current))
    if new == current:
        return Keep(current, warnings)
    # Some kinds are configured by annotations.
    is_configured = kind.plural in OF_ANNOTATIONS and kind.annotations.of(new) != kind.annotations.of(current)
    is_configured |= new.get("spec") is not current.get("spec")
    if context.is_from_outside and not request.subresource and is_configured:
        # Upstream skips its warnings for a pod, most of whose fields an update cannot change.
        new_warnings = (
            ignored_warnings(kind.plural, new) if kind.plural == "pods" else object_warnings(kind, new)
        )
        warnings = (*warnings, *new_warnings)
    if issubclass(kind, CustomResource) and desired_state(new) != desired_state(current):
        warnings = (*warnings, *kind(new).ratcheting_warnings(current))
    new = with_writer(request, kind, new, current, timestamp(context.now))
    if not kind.needs_addresses or new["spec"] is current["spec"]:
        return Write(new, (), (), warnings)
    others = [
        other
        for other in context.objects.all("services")
        if other["metadata"]["uid"] != current["metadata"]["uid"]
    ]
    new = with_addresses(new, others, context.taken)
    old_claims, new_claims = kind.claims(current), kind.claims(new)
    return Write(
        new,
        tuple(claim for claim in new_claims if claim not in old_claims),
        tuple(claim for claim in old_claims if claim not in new_claims),
        warnings,
    )


def renewal_outcome(
    request: Request, kind: type[Resource], new: Document, current: Document, context: Context
) -> Write:
    """The outcome of a component's renewal of its Lease. Only what admission changes needs validation."""
    attempt = context.attempt("update", request, kind, new, current)
    admitted = admission.admit(attempt, context.objects)
    if admitted is not new:
        attempt = attempt._replace(document=validate_update(kind, admitted, current))
    admission.validate(attempt, context.objects)
    return Write(attempt.document)


def validate_csr_decision(new: Document, current: Document, subresource: str, context: Context) -> Document:
    """A certificate request after a write of its approval or its status. Raises Invalid."""
    old = CertificateSigningRequest(current)
    view = CertificateSigningRequest(
        CertificateSigningRequest(new).written_through(subresource, old, context.now)
    )
    if problems := first_problems(view.problems_of_status(subresource, old)):
        raise Invalid(view.qualified_kind(), view.name, problems)
    return validate_update(CertificateSigningRequest, view.document, current)


def check_name(new: Document, current: Document) -> None:
    """Raise BadRequest if the new object has no name."""
    if not get(new, "metadata.name"):
        name = current["metadata"]["name"]
        raise BadRequest(
            f"the name of the object ({name} based on URL) was undeterminable: name must be provided"
        )


def check_patched_metadata(kind: type[Resource], new: Document, current: Document) -> None:
    """Raise BadRequest if a patch removes the name, and Invalid if it changes the uid or marks the object as
    deleted."""
    sent, stored = new.get("metadata"), current["metadata"]
    if sent is stored:
        return
    check_name(new, current)
    if (uid := get(new, "metadata.uid")) and uid != stored["uid"]:
        raise Invalid(kind.qualified_kind(), stored["name"], [invalid("metadata.uid", uid, IMMUTABLE)])
    if "deletionTimestamp" not in stored:
        for field in ("deletionTimestamp", "deletionGracePeriodSeconds"):
            if (value := get(new, ("metadata", field))) is not None:
                raise Invalid(
                    kind.qualified_kind(), stored["name"], [invalid(f"metadata.{field}", value, IMMUTABLE)]
                )


def merge_metadata(request: Request, kind: type[Resource], new: Document, current: Document) -> Document:
    """The new object with the metadata that the server controls. Raises Conflict when the request is based on
    an older object."""
    if new.get("metadata") is current["metadata"]:
        return new
    sent, stored = new.get("metadata") or {}, current["metadata"]
    check_path(request, kind, sent)
    if kind.needs_version and request.verb == "update" and not sent.get("resourceVersion"):
        why = "must be specified for an update"
        raise Invalid(kind.qualified(), stored["name"], [invalid("metadata.resourceVersion", 0, why)])
    if sent.get("resourceVersion") not in (None, "", stored["resourceVersion"]):
        raise Conflict(kind.qualified(), stored["name"])
    if sent.get("uid") not in (None, "", stored["uid"]):
        raise Conflict(
            kind.qualified(),
            stored["name"],
            f"Precondition failed: UID in precondition: {sent['uid']}, UID in object meta: {stored['uid']}",
        )
    metadata = {key: value for key, value in sent.items() if key not in KEPT_METADATA and key != "selfLink"}
    server_fields = {key: stored[key] for key in (*KEPT_METADATA, "managedFields") if key in stored}
    metadata = {**server_fields, **metadata}
    return {**new, "metadata": stored if metadata == stored else metadata}


def with_kept_parts(request: Request, kind: type[Resource], new: Document, current: Document) -> Document:
    """Keep the parts that this path does not write: an object without its status, only the status, or only
    the finalizers of a namespace."""
    match request.subresource:
        case "status" | "approval":
            if new.get("status") is not current.get("status"):
                return {
                    **current,
                    "metadata": status_metadata(kind, new, current),
                    "status": new.get("status", {}),
                }
            metadata = status_metadata(kind, new, current)
            return current if metadata is current["metadata"] else {**current, "metadata": metadata}
        case "ephemeralcontainers":
            containers = (new.get("spec") or {}).get("ephemeralContainers") or []
            return {**current, "spec": {**current["spec"], "ephemeralContainers": containers}}
        case "resize":
            return with_resources(new, current)
        case "finalize":
            finalizers = get(new, "spec.finalizers")
            return {**current, "spec": {"finalizers": finalizers} if finalizers else {}}
    if "status" in kind.subresources and new.get("status") is not current.get("status"):
        new = dict(new)
        new.pop("status", None)
        if "status" in current:
            new["status"] = current["status"]
    return kind.prepare_for_update(new, current)


def status_metadata(kind: type[Resource], new: Document, current: Document) -> Document:
    """The metadata after a write of /status. Built-in kinds accept changes of it, except for some fields."""
    sent, stored = new["metadata"], current["metadata"]
    if sent is stored or issubclass(kind, CustomResource):
        return stored
    protected = KEPT_BY_STATUS.get(kind.plural, ())
    metadata = {field: value for field, value in sent.items() if field not in protected}
    metadata |= {field: stored[field] for field in protected if field in stored}
    return stored if metadata == stored else metadata


def with_resources(new: Document, current: Document) -> Document:
    """The current pod with the resources of the containers of the new one."""
    resources = {
        container["name"]: container.get("resources") or {}
        for container in (new.get("spec") or {}).get("containers") or ()
    }
    containers = [
        {**container, "resources": resources.get(container["name"], container.get("resources") or {})}
        for container in current["spec"]["containers"]
    ]
    return {**current, "spec": {**current["spec"], "containers": containers}}


def validate_update(
    kind: type[Resource], new: Document, current: Document, subresource: str | None = None
) -> Document:
    """The new object with its generation. Raises Invalid when it breaks a rule or changes an
    immutable field."""
    problems: list[Problem] = []
    if new["metadata"] is not current["metadata"]:
        problems += metadata_update_problems(new["metadata"], current["metadata"])
        problems += first_problems(object_metadata_problems(kind, new, current))
    is_changed = desired_state(new) != desired_state(current)
    if is_changed:
        view = kind(new)
        old = kind(current)
        problems += first_problems(
            view.problems_of_resize(old) if subresource == "resize" else view.problems_of_update(old)
        )
        if (
            kind is Pod
            and not subresource
            and not problems
            and get(new, EPHEMERAL) != get(current, EPHEMERAL)
        ):
            problems.append(forbidden("spec", UPDATES_ALLOWED))
        problems += field_problems(kind, new, current)
        problems += first_problems(view.problems())
    elif kind.counts_annotations:
        is_changed = kind(new).annotations != kind(current).annotations
    elif kind.counts_labels:
        is_changed = kind(new).labels != kind(current).labels
    if is_changed and kind.counts_generation:
        generation = current["metadata"].get("generation", 0) + 1
        new = {**new, "metadata": {**new["metadata"], "generation": generation}}
    if problems:
        raise Invalid(kind.qualified_kind(), new["metadata"]["name"], problems)
    return new


def desired_state(document: Document) -> Document:
    """The parts with the desired state: the spec, or what the kind has instead."""
    return {key: value for key, value in document.items() if key not in NON_SPEC_FIELDS}


def is_removable(kind: type[Resource], document: Document) -> bool:
    """Whether the update removed the last finalizer of a deleted object, so that it must be removed now.

    Source: `store.go`, ShouldDeleteDuringUpdate; for namespaces `namespace/storage`, which also considers
    their own finalizers.
    """
    metadata = document["metadata"]
    if (
        "deletionTimestamp" not in metadata
        or metadata.get("finalizers")
        or metadata.get("deletionGracePeriodSeconds")
    ):
        return False
    return not kind.has_own_finalizers(document)


def scale_outcome(request: Request, kind: type[Resource], current: Document, context: Context) -> Outcome:
    """The outcome of a PUT or PATCH of /scale. Admission sees the Scale, not the workload."""
    old, scale = scale_of(kind, current), request.body
    if request.verb == "patch":
        patch_type = "merge" if is_apply(request) else request.options.get("patchType", "merge")
        scale = patched("Scale", old, request.body, patch_type)
    if not isinstance(scale, dict):
        raise BadRequest("the object provided is unrecognized (must be of type Scale)")
    scale, _ = conformed("Scale", scale)
    scale = {
        **old,
        "metadata": {**old["metadata"], **scale.get("metadata", {})},
        "spec": scale.get("spec", {}),
    }
    attempt = context.attempt("update", request, kind, scale, old)
    scale = admission.admit(attempt, context.objects)
    new, now = with_scale(kind, current, scale), timestamp(context.now)
    if is_apply(request):
        new = applied(
            request, kind, replaced({}, kind.scale_paths[0], get(new, kind.scale_paths[0])), current, now
        )
    new = validate_update(kind, new, current)
    admission.validate(attempt._replace(document=scale), context.objects)
    if new == current:
        return Keep(current, tuple(attempt.warnings))
    return Write(with_writer(request, kind, new, current, now), warnings=tuple(attempt.warnings))


def binding_outcome(
    request: Request, kind: type[Resource], current: Document | None, context: Context
) -> Write:
    """The outcome of a POST of a Binding for a pod.

    Source: `pkg/registry/core/pod/storage/storage.go`, setPodHostAndAnnotations.
    """
    if current is None:
        raise NotFound(kind.qualified(), request.name or "")
    binding = subresource_body(request, "v1", "Binding")
    binding = admission.review(context.attempt("create", request, kind, binding, current), context.objects)
    target = binding.get("target") or {}
    node = target.get("name") or ""
    if target.get("kind") not in (None, "", "Node") or not node:
        raise BadRequest("target.name: Required value")
    name, pod = current["metadata"]["name"], Pod(current)
    uid = (binding.get("metadata") or {}).get("uid")
    if uid and uid != pod.uid:
        raise Conflict(
            "pods/binding",
            name,
            f"Precondition failed: UID in precondition: {uid}, UID in object meta: {pod.uid}",
        )
    if pod.is_being_deleted:
        raise Conflict("pods/binding", name, f"pod {name} is being deleted, cannot be assigned to a host")
    if pod.node_name:
        raise Conflict("pods/binding", name, f'pod {name} is already assigned to node "{pod.node_name}"')
    if current["spec"].get("schedulingGates"):
        raise Conflict("pods/binding", name, f"pod {name} has non-empty .spec.schedulingGates")
    others = [condition for condition in pod.conditions if condition.get("type") != "PodScheduled"]
    scheduled = {
        "type": "PodScheduled",
        "status": "True",
        "lastProbeTime": None,
        "lastTransitionTime": timestamp(context.now),
    }
    status = without(current.get("status") or {}, "nominatedNodeName")
    return Write(
        {
            **current,
            "spec": {**current["spec"], "nodeName": node},
            "status": {**status, "conditions": [*others, scheduled]},
        }
    )
