"""MutatingAdmissionWebhook: programs in pods can change an object before it is stored.

If one has changed the object, the earlier plugins run once more, and then the webhooks with the
reinvocationPolicy IfNeeded that came before the change.
Source: apiserver `pkg/admission/plugin/webhook/mutating` (dispatcher.go, reinvocationcontext.go).
"""

from base64 import b64decode

import orjson

from ...api.document import Document
from ...api.errors import InternalError, StatusError
from ...api.patches import json_patched
from .attempt import Attempt, Objects
from .mutation import apply_mutation
from .request_matching import match_attempt, to_matched_version
from .webhooks import call_webhook, list_webhooks

VERBS = ("create", "update", "delete", "connect")
RESOURCES = ("*/*",)


def admit(attempt: Attempt, objects: Objects) -> Document:
    """Ask one webhook after the other, each about the object that the previous one returned."""
    for key, webhook in list_webhooks(objects, "mutatingwebhookconfigurations"):
        if attempt.is_repeated and key not in attempt.reinvoked:
            continue
        matched = match_attempt(attempt, objects, webhook, "rules")
        response = matched and call_webhook(key, webhook, matched, objects, may_patch=True)
        if not matched or not response:
            continue
        document = apply_webhook_patch(matched, response)
        attempt.record_call(key, webhook, document != attempt.document)
        if document != attempt.document:
            attempt = attempt._replace(document=document)
    return attempt.document


def apply_webhook_patch(attempt: Attempt, response: Document) -> Document:
    """The object with the patch of a webhook. Raises InternalError if it cannot be applied."""
    if not response.get("patch") or attempt.verb in ("delete", "connect"):
        return attempt.document
    try:
        operations = orjson.loads(b64decode(response["patch"]))
        return apply_mutation(
            attempt, json_patched(attempt.document["kind"], to_matched_version(attempt), operations)
        )
    except (StatusError, ValueError, TypeError) as error:
        raise InternalError(str(error)) from error
