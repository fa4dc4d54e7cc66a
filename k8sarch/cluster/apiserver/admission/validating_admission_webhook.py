"""ValidatingAdmissionWebhook: programs in pods are asked whether they allow a write.

A write fails if a webhook denies it, or does not answer and has the failurePolicy Fail.
Source: apiserver `pkg/admission/plugin/webhook/validating/dispatcher.go`.
"""

from .attempt import Attempt, Objects
from .request_matching import match_attempt
from .webhooks import call_webhook, list_webhooks

VERBS = ("create", "update", "delete", "connect")
RESOURCES = ("*/*",)


def validate(attempt: Attempt, objects: Objects) -> None:
    """Ask all webhooks at the same time."""
    waited_before = longest = objects.waited
    try:
        for key, webhook in list_webhooks(objects, "validatingwebhookconfigurations"):
            objects.waited = waited_before
            if matched := match_attempt(attempt, objects, webhook, "rules"):
                call_webhook(key, webhook, matched, objects)
            longest = max(longest, objects.waited)
    finally:
        objects.waited = max(longest, objects.waited)
