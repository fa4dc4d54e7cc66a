"""The arguments of an admission plugin: the write, and the objects that it may look up."""

from typing import Any, NamedTuple, Protocol

from ...api.document import Document
from ...api.resource import Resource
from ...kernel.clock import Duration
from ..authentication import User


class Attempt(NamedTuple):
    """A write that is being checked. `verb`: create, update or delete. `old` is None for a create. `document`
    is the object that would be stored. Plugins can add `warnings` for the client.

    `is_repeated`: whether the plugins run for the second time, because a webhook changed the object.
    `reinvoked`: the webhooks that are called again in that case.
    """

    verb: str
    kind: type[Resource]
    subresource: str | None
    namespace: str | None
    name: str
    user: User
    document: Document
    old: Document | None
    asked: Document  # the body of the request, which for a subresource is not the object
    warnings: list[str]
    reinvoked: list[str]
    is_dry_run: bool
    is_repeated: bool = False

    @property
    def name_so_far(self) -> str:
        """The name for the errors of mutating plugins, which run before a name is generated."""
        return self.document["metadata"].get("generateName") or self.name


class Objects(Protocol):
    """Looks up other objects for the checks of a request, and sends requests to webhooks.

    `answers`: the answers of the webhooks to the present write. `waited`: how long they took.
    `changes`: each plugin that changed the object, with the document before and after it.
    """

    answers: dict[str, str]
    waited: Duration
    changes: list[tuple[str, Document, Document]]

    def find(self, plural: str, key: str) -> Document | None:
        """The object of that key, or None."""

    def all(self, plural: str) -> list[Document]:
        """All objects of a kind."""

    def newest(self, plural: str) -> list[Document]:
        """All objects of a kind, including the writes of this server that are not committed yet."""

    def new_uid(self) -> str:
        """A new unique ID."""

    def choose(self, count: int) -> int:
        """A random number below `count`."""

    def post(self, pod: Document, port: int, path: str, content: str, timeout: Duration) -> Any:
        """Send a request to a program in a pod. Returns its `Reply`, or None after the timeout."""
