"""The access rules that the sandbox app delegates to another app, which registers a `SandboxPolicy`."""

from typing import Protocol
from uuid import UUID

from django.contrib.auth.models import AnonymousUser, User
from django.core.exceptions import ImproperlyConfigured

from k8sarch.sandbox.models import SandboxRecord
from k8sarch.sandbox.protocol.requests import Right
from k8sarch.site.devices import Device


class SandboxPolicy(Protocol):
    """The methods are synchronous and may query the database. An `owner` is an owner ID."""

    def may_watch(self, *, user: User | AnonymousUser, owner: str) -> bool:
        """Whether `user` may watch the sandboxes of another person."""

    def is_hidden_from(self, record: SandboxRecord, user: User | AnonymousUser) -> bool:
        """Whether this sandbox is an exception to `may_watch`."""

    def right_in_copy(self, *, user: User | AnonymousUser, sandbox_id: UUID) -> Right | None:
        """Return the right of `user` in a sandbox of the kind HELP (see web/rights.py), or None."""

    def is_member(self, *, owner: str | None) -> bool:
        """Whether the owner has an account or is in a class. Other visitors have lower limits."""

    def command_refusal(self, record: SandboxRecord) -> str:
        """Return why a sandbox takes no more commands, from any page or client, or "". Then it cannot move in
        time or start over either."""

    def export_refusal(self, record: SandboxRecord) -> str:
        """Return why the history of a sandbox has to stay where it is, or "". Then it cannot be shared,
        exported or deleted, and takes no API clients."""

    def device_refusal(self, record: SandboxRecord, device: Device) -> str:
        """Return why its owner can neither see nor change a sandbox on this device, or ""."""

    def page_url(self, record: SandboxRecord) -> str:
        """Return the URL of the page that a sandbox belongs to, or "". Its owner's commands go to the
        WebSocket of that page."""

    def find_lesson(self, number: str) -> tuple[str, str] | None:
        """Return the title and the URL of the lesson with a number such as "6.1", or None."""

    def define_term(self, term: str) -> str:
        """Return the sentence that explains a term, or "". Unlike the others, it must not query."""


_policy: SandboxPolicy | None = None


def register_policy(policy: SandboxPolicy) -> None:
    """Call this in `AppConfig.ready()`."""
    global _policy
    _policy = policy


def get_policy() -> SandboxPolicy:
    """Return the registered policy. Raises ImproperlyConfigured if there is none."""
    if _policy is None:
        raise ImproperlyConfigured("No app has registered a SandboxPolicy.")
    return _policy
