"""The errors of the API with Kubernetes' reasons, codes and messages.

Source: apimachinery `pkg/api/errors/errors.go` and `pkg/util/validation/field/errors.go` (v0.34.1).
`resource` is the plural with its group, `deployments.apps`. `kind` is written the same way,
`Deployment.apps`.
"""

from collections.abc import Iterable
from itertools import chain, islice
from typing import Any, ClassVar, NamedTuple

import orjson

from .document import Document

OMITTED = object()  # the value of a problem that does not print it, because it is large
PROBLEMS_MAX = 100  # of one object; validation stops there
# Characters. Errors repeat what the client sent, and the journal keeps them.
TEXT_MAX = 4 * 1024  # of one problem
MESSAGE_MAX = 32 * 1024  # of a Status


class Problem(NamedTuple):
    """One validation error of one field."""

    type: str  # "Required value", "Invalid value", "Duplicate value", "Unsupported value", "Forbidden", …
    field: str  # spec.containers[0].name
    value: object = None
    detail: str = ""

    def __str__(self) -> str:
        if self.value is OMITTED or self.type in (
            "Required value",
            "Forbidden",
            "Too long",
            "Internal error",
        ):
            body = self.type
        elif isinstance(self.value, str):
            body = f'{self.type}: "{self.value}"'
        else:
            body = f"{self.type}: {orjson.dumps(self.value, default=str).decode()}"
        return f"{shortened(self.field)}: {shortened(body)}" + (
            f": {shortened(self.detail)}" * bool(self.detail)
        )

    def cause(self) -> dict[str, str]:
        """The problem as an entry of `details.causes`."""
        field = shortened(self.field)
        message = str(self).removeprefix(f"{field}: ")
        return {"reason": CAUSES.get(self.type, "FieldValueInvalid"), "message": message, "field": field}


def shortened(text: str, most: int = TEXT_MAX) -> str:
    """The beginning of a text that is too long for an error."""
    return text if len(text) <= most else f"{text[:most]}..."


def first_problems(*groups: Iterable[Problem]) -> list[Problem]:
    """The first PROBLEMS_MAX problems. The others are not computed."""
    return list(islice(chain(*groups), PROBLEMS_MAX))


CAUSES = {
    "Required value": "FieldValueRequired",
    "Invalid value": "FieldValueInvalid",
    "Duplicate value": "FieldValueDuplicate",
    "Unsupported value": "FieldValueNotSupported",
    "Forbidden": "FieldValueForbidden",
    "Too long": "FieldValueTooLong",
    "Too many": "FieldValueTooMany",
    "Not found": "FieldValueNotFound",
    "Internal error": "InternalError",
}


def required(field: str, detail: str = "") -> Problem:
    """A required field is missing."""
    return Problem("Required value", field, None, detail)


def invalid(field: str, value: object, detail: str) -> Problem:
    """A value breaks a rule."""
    return Problem("Invalid value", field, value, detail)


def forbidden(field: str, detail: str) -> Problem:
    """A field may not be set, or may not be changed."""
    return Problem("Forbidden", field, None, detail)


def duplicate(field: str, value: object) -> Problem:
    """A value must be unique, but occurs twice."""
    return Problem("Duplicate value", field, value)


def too_many(field: str, count: int, most: int) -> Problem:
    """Describe a list with too many items."""
    return Problem("Too many", field, count, f"must have at most {most} items")


def unsupported(field: str, value: object, supported: Iterable[str]) -> Problem:
    """A value is not one of the `supported` ones."""
    return Problem(
        "Unsupported value", field, value, "supported values: " + ", ".join(f'"{each}"' for each in supported)
    )


class StatusError(Exception):
    """An error that the client receives as a Status document."""

    code = 500
    reason = "InternalError"
    stage = ""  # the stage of the pipeline that refused it, if it does not follow from the reason
    warnings: tuple[str, ...] = ()  # for the client

    def __init__(self, message: str, details: dict[str, Any] | None = None) -> None:
        self.message = shortened(message, MESSAGE_MAX)
        super().__init__(self.message)
        self.details = details or {}

    def status(self) -> dict[str, Any]:
        document: Document = {
            "kind": "Status",
            "apiVersion": "v1",
            "metadata": {},
            "status": "Failure",
            "message": self.message,
            "reason": self.reason,
        }
        if self.details:
            document["details"] = self.details
        document["code"] = self.code
        return document


def object_details(resource: str, name: str) -> dict[str, Any]:
    """`details` that identify an object: {name, group, kind}, without empty values."""
    plural, _, group = resource.partition(".")
    named = {"name": name, "group": group, "kind": plural}
    return {key: shortened(value) for key, value in named.items() if value}


class BadRequest(StatusError):
    """400: the request is malformed."""

    code, reason = 400, "BadRequest"


class Unauthorized(StatusError):
    """401: the request is not authenticated."""

    code, reason = 401, "Unauthorized"

    def __init__(self, message: str = "Unauthorized") -> None:
        super().__init__(message)


class Forbidden(StatusError):
    """403: the user may not do this, or nobody may do it now."""

    code, reason = 403, "Forbidden"

    def __init__(
        self, resource: str, name: str, why: str, causes: list[dict[str, str]] | None = None
    ) -> None:
        quoted = f' "{name}"' if name else ""
        details = object_details(resource, name)
        if causes:
            details["causes"] = causes
        super().__init__(f"{resource}{quoted} is forbidden: {why}", details)


class DeniedByPolicy(Forbidden):
    """An admission policy refused the request, with a reason of its choice."""

    CODES: ClassVar[dict[str, int]] = {"Unauthorized": 401, "RequestEntityTooLarge": 413, "Invalid": 422}

    def __init__(self, resource: str, name: str, why: str, reason: str) -> None:
        super().__init__(resource, name, why, [{"message": shortened(why)}])
        self.reason = reason
        self.code = self.CODES.get(reason, 403)


class DeniedByWebhook(StatusError):
    """An admission webhook denied the request. `status`: the Status in its answer.

    Source: apiserver `pkg/admission/plugin/webhook/errors/statuserror.go`.
    """

    def __init__(self, webhook: str, status: dict[str, Any]) -> None:
        why = status.get("message") or status.get("reason")
        denied = f'admission webhook "{webhook}" denied the request'
        super().__init__(f"{denied}: {why}" if why else f"{denied} without explanation")
        code = status.get("code")
        self.code = code if isinstance(code, int) and 400 <= code < 600 else 400
        self.reason = str(status.get("reason") or "")


class NotFound(StatusError):
    """404: the object does not exist."""

    code, reason = 404, "NotFound"

    def __init__(self, resource: str, name: str) -> None:
        super().__init__(f'{resource} "{name}" not found', object_details(resource, name))


class NoSuchPath(StatusError):
    """404: the resource or path does not exist."""

    code, reason = 404, "NotFound"

    def __init__(self) -> None:
        super().__init__("the server could not find the requested resource")


class MethodNotAllowed(StatusError):
    """405: the resource does not support this verb."""

    code, reason = 405, "MethodNotAllowed"

    def __init__(self, resource: str, verb: str) -> None:
        super().__init__(
            f'{verb} is not supported on resources of kind "{resource}"', object_details(resource, "")
        )


class AlreadyExists(StatusError):
    """409: the name is already in use."""

    code, reason = 409, "AlreadyExists"

    def __init__(self, resource: str, name: str) -> None:
        super().__init__(f'{resource} "{name}" already exists', object_details(resource, name))


MODIFIED = "the object has been modified; please apply your changes to the latest version and try again"


class Conflict(StatusError):
    """409: the write is based on an old version of the object."""

    code, reason = 409, "Conflict"

    def __init__(self, resource: str, name: str, why: str = MODIFIED) -> None:
        super().__init__(
            f'Operation cannot be fulfilled on {resource} "{name}": {why}', object_details(resource, name)
        )


class Expired(StatusError):
    """410: the requested version is no longer kept."""

    code, reason = 410, "Expired"


class RequestEntityTooLarge(StatusError):
    """413: the body is too large, or has too many parts."""

    code, reason = 413, "RequestEntityTooLarge"

    def __init__(self, why: str) -> None:
        super().__init__(f"Request entity too large: {why}")


class UnsupportedMediaType(StatusError):
    """415: the format of the body is not supported."""

    code, reason = 415, "UnsupportedMediaType"


class Invalid(StatusError):
    """422: the object is invalid. Lists its problems, as many as fit into a message."""

    code, reason = 422, "Invalid"

    def __init__(self, kind: str, name: str, problems: Iterable[Problem]) -> None:
        causes, messages, room = [], [], MESSAGE_MAX
        for problem in first_problems(problems):
            if (cause := problem.cause()) in causes:
                continue
            causes.append(cause)
            messages.append(f"{cause['field']}: {cause['message']}")
            room -= len(messages[-1])
            if room < 0:
                break
        text = messages[0] if len(messages) == 1 else f"[{', '.join(messages)}]"
        details = object_details(kind, name)
        details["causes"] = causes
        super().__init__(f'{kind} "{shortened(name)}" is invalid: {text}', details)


class TooManyRequests(StatusError):
    """429: the client should retry after some seconds."""

    code, reason = 429, "TooManyRequests"

    def __init__(
        self, message: str = "too many requests, please try again later.", retry_after: int = 1
    ) -> None:
        super().__init__(message, {"retryAfterSeconds": retry_after})


class InternalError(StatusError):
    """500: something behind the API server failed."""

    code, reason = 500, "InternalError"

    def __init__(self, why: str) -> None:
        super().__init__(f"Internal error occurred: {why}", {"causes": [{"message": shortened(why)}]})


class StoreError(StatusError):
    """500 with etcd's own message and no reason, as the API server reports an error of its store."""

    code, reason = 500, ""


class PatchError(StatusError):
    """500 without a reason: a patch does not fit the schema. Upstream reports that as its own error."""

    code, reason = 500, ""


class BackendError(StatusError):
    """500 without a reason: a kubelet or another server behind the API server cannot be reached."""

    code, reason = 500, ""


class ServiceUnavailable(StatusError):
    """503: the API server cannot serve requests now."""

    code, reason = 503, "ServiceUnavailable"


class Timeout(StatusError):
    """504: there was no answer in time. A write may or may not have happened."""

    code, reason = 504, "Timeout"

    def __init__(
        self, message: str, retry_after: int = 0, causes: list[dict[str, str]] | None = None
    ) -> None:
        details: dict[str, Any] = {"causes": causes} if causes else {}
        if retry_after:
            details["retryAfterSeconds"] = retry_after
        super().__init__(f"Timeout: {message}", details)


def success(resource: str, name: str, uid: str = "") -> dict[str, Any]:
    """The Status that answers a delete which removed its object at once."""
    details = object_details(resource, name)
    if uid:
        details["uid"] = uid
    return {"kind": "Status", "apiVersion": "v1", "metadata": {}, "status": "Success", "details": details}
