"""A request that is being processed."""

from collections.abc import Callable

from ..api.document import Document
from ..api.resource import Resource
from ..etcd.messages import Range, Txn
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
        "question",
        "step",
        "when_fresh",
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
        self.question: Range | Txn  # its last request to etcd
        self.step: Callable[..., None]  # called with etcd's answer; set when etcd is asked
        self.when_fresh: Callable[..., None]  # of a read: called when the cache has caught up with etcd
        self.is_fresh = False  # whether `current` is known to be the newest version
        self.attempts = 0
        self.cached: Cached | None = None  # the object when the request arrived
        self.current: Document | None = None
        self.outcome: Outcome | None = None
        self.taken: frozenset[str] = frozenset()
        self.parent: Operation | None = None  # the deletecollection that this delete is a part of
        self.waits_for = 0  # the revision that the cache must reach first
        self.left = 0  # objects of a deletecollection that are not deleted yet
        self.items: list[Document] = []
