"""Calls admission webhooks, which are programs in pods. Both plugins for webhooks use this module.

Source: apiserver `pkg/admission/plugin/webhook` (request/admissionreview.go, errors/statuserror.go),
`pkg/util/webhook`, `pkg/util/proxy/proxy.go`.
Simplified: certificates are not checked. Only the image `policy` decides, by rules that you write; an image
that is not known here allows everything. A webhook with a `url` never answers. A webhook decides as soon as
it is asked, and its answer arrives later.
"""

import re
from collections.abc import Iterator

import orjson

from ...api.cel import COST_MAX, Evaluation
from ...api.document import Document, get
from ...api.errors import DeniedByWebhook, InternalError
from ...api.sizes import charge_document
from ...kernel.clock import seconds
from ...kernel.cost import budget, charge
from ..proxied import pod_behind
from .attempt import Attempt, Objects
from .request_matching import ExpressionError, conditions_hold, variables_for

VERSION = "admission.k8s.io/v1"
HOST = re.compile(r"\w+://([^/:?#]*)")
WARNING_MAX = 256  # characters


class CallFailed(Exception):
    """A webhook did not answer, or its answer is invalid. The text says why."""


def list_webhooks(objects: Objects, plural: str) -> Iterator[tuple[str, Document]]:
    """Yield the webhooks of all configurations in order, each with a unique key."""
    for configuration in sorted(objects.all(plural), key=lambda document: document["metadata"]["name"]):
        for webhook in configuration.get("webhooks") or ():
            charge(1)
            if webhook.get("rules"):
                yield f"{plural}/{configuration['metadata']['name']}/{webhook['name']}", webhook


def call_webhook(
    key: str, webhook: Document, attempt: Attempt, objects: Objects, may_patch: bool = False
) -> Document | None:
    """Return the response of a webhook that allows the write; None if the webhook does not apply, or if its
    failure is ignored. Raises DeniedByWebhook, and InternalError if it fails."""
    name = webhook["name"]
    try:
        if not applies(webhook, attempt, objects):
            return None
        key = f"{key} again" if attempt.is_repeated else key
        if key not in objects.answers:
            objects.answers[key] = fetch_answer(webhook, attempt, objects)
        charge(10 + len(objects.answers[key]) // 20)
        response = parse_response(objects.answers[key], may_patch)
    except CallFailed as error:
        if webhook.get("failurePolicy") == "Ignore":
            return None
        raise InternalError(f'failed calling webhook "{name}": {error}') from error
    attempt.warnings.extend(str(warning)[:WARNING_MAX] for warning in response.get("warnings") or ())
    if response.get("allowed") is not True:
        raise DeniedByWebhook(name, response.get("status") or {})
    return response


def applies(webhook: Document, attempt: Attempt, objects: Objects) -> bool:
    """Whether the `matchConditions` of a webhook hold. Raises CallFailed."""
    try:
        with budget(COST_MAX):
            return conditions_hold(webhook, variables_for(attempt, objects), Evaluation())
    except ExpressionError as error:
        raise CallFailed(str(error)) from error


def fetch_answer(webhook: Document, attempt: Attempt, objects: Objects) -> str:
    """Return the body of a webhook's answer, or why there is none."""
    try:
        return post_review(webhook, attempt, objects)
    except CallFailed as error:
        return str(error)


def post_review(webhook: Document, attempt: Attempt, objects: Objects) -> str:
    """Send an AdmissionReview to a webhook. Returns the body of its answer. Raises CallFailed."""
    timeout, client_config = webhook.get("timeoutSeconds", 10), webhook.get("clientConfig") or {}
    service, url, path = client_config.get("service"), client_config.get("url") or "", ""
    if service:
        path = service.get("path") or "/"
        url = f"https://{service['name']}.{service['namespace']}.svc:{service.get('port', 443)}{path}"
    charge(len(url) // 20)
    error_prefix = f'failed to call webhook: Post "{url}?timeout={timeout}s": '
    if not service:
        host = HOST.match(url)
        raise CallFailed(f"{error_prefix}dial tcp: lookup {host and host[1]}: no such host")
    pod, port = choose_backend(service, objects, error_prefix)
    request = {**variables_for(attempt, objects)["request"], "uid": objects.new_uid()}
    charge(100)
    for document in (attempt.document, attempt.old):
        charge(charge_document(document).bytes // 200)
    review = {"kind": "AdmissionReview", "apiVersion": VERSION, "request": request}
    reply = objects.post(pod, port, path, orjson.dumps(review).decode(), seconds(timeout))
    if reply is None:
        raise CallFailed(f"{error_prefix}context deadline exceeded")
    if reply.error:
        raise CallFailed(
            f"{error_prefix}dial tcp {get(pod, 'status.podIP')}:{port}: connect: connection refused"
        )
    if reply.status == 500:
        why = f'an error on the server ("{reply.text.strip()}") has prevented the request from succeeding'
        raise CallFailed(f"failed to call webhook: {why}")
    if not reply.text.startswith("{"):  # a web server that knows neither TLS nor AdmissionReviews
        raise CallFailed(f"{error_prefix}http: server gave HTTP response to HTTPS client")
    return reply.text


def choose_backend(service: Document, objects: Objects, error_prefix: str) -> tuple[Document, int]:
    """Return a ready pod behind the Service of a webhook, and its port. Raises CallFailed."""
    stored_service = objects.find("services", f"{service['namespace']}/{service['name']}")
    if stored_service is None:
        raise CallFailed(f'{error_prefix}service "{service["name"]}" not found')
    port = service.get("port", 443)
    backend = pod_behind(stored_service, str(port), objects, objects.choose)
    if backend is None:
        address = f"{get(stored_service, 'spec.clusterIP')}:{port}"
        raise CallFailed(f"{error_prefix}dial tcp {address}: connect: connection refused")
    return backend


def parse_response(text: str, may_patch: bool) -> Document:
    """Return the response in the answer of a webhook. Raises CallFailed."""
    if not text.startswith("{"):
        raise CallFailed(text)
    try:
        review = orjson.loads(text)
    except orjson.JSONDecodeError as error:
        raise CallFailed(f"failed to call webhook: {error}") from error
    response = review.get("response")
    if not isinstance(response, dict):
        raise CallFailed("received invalid webhook response: webhook response was absent")
    warnings, status = response.get("warnings") or [], response.get("status") or {}
    if not isinstance(warnings, list) or not isinstance(status, dict):
        raise CallFailed("received invalid webhook response: cannot unmarshal its warnings or status")
    if response.get("patch") and not may_patch:
        why = "validating webhook may not return response.patch"
        raise CallFailed(f"received invalid webhook response: {why}")
    return response
