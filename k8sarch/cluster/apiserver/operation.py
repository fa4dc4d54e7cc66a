"""A request that is being processed."""

from typing import Any

from ..api.resource import Resource
from ..kernel.clock import Instant
from ..kernel.journal import Causes
from .authentication import User
from .messages import Request
from .outcome import Outcome
from .watch_cache import Cached


class Operation:
    """A request that is being processed, and its progress."""

    __slots__ = (
        "request",
        "client",
        "kind",
        "user",
        "because",
        "asked",
        "key",
        "step",
        "is_fresh",
        "attempts",
        "cached",
        "current",
        "outcome",
        "taken",
        "parent",
        "waits_for",
        "left",
        "items",
    )

    def __init__(
        self, request: Request, client: str, kind: type[Resource], user: User, because: Causes, asked: Instant
    ) -> None:
        self.request = request
        self.client = client
        self.kind = kind
        self.user = user
        self.because = because
        self.asked = asked
        self.key = ""
        self.step: Any = None  # called with etcd's answer
        self.is_fresh = False  # whether `current` is known to be the newest version
        self.attempts = 0
        self.cached: Cached | None = None  # the object when the request arrived
        self.current: dict | None = None
        self.outcome: Outcome | None = None
        self.taken: frozenset[str] = frozenset()
        self.parent: Operation | None = None  # the deletecollection that this delete is a part of
        self.waits_for = 0  # the revision that the cache must reach first
        self.left = 0  # objects of a deletecollection that are not deleted yet
        self.items: list[dict] = []
