"""The arguments of an admission plugin: the write, and the objects that it may look up."""

from typing import Any, NamedTuple, Protocol

from ...api.document import Document
from ...api.errors import Forbidden
from ...api.resource import Resource
from ...kernel.clock import Duration, Instant
from ..authentication import User
from ..settings import AccessSettings


class NotYet(Forbidden):
    """A plugin misses an object that a controller is about to create. The server tries again for a moment."""


class Attempt(NamedTuple):
    """A request that is being checked. `verb`: create, update, delete or connect. `document` is the object
    that would be stored, or the Scale, Eviction, Binding or options that a subresource receives. `old` is
    None if the request creates the object. Plugins can add `warnings` for the client.

    `is_repeated`: whether the plugins run for the second time, because a policy or a webhook changed the
    object. `reinvoked`: the policies and webhooks that are called again in that case. `reinvocable`: those
    that have asked for it.
    """

    verb: str
    kind: type[Resource]
    subresource: str | None
    namespace: str | None
    name: str
    user: User
    document: Document
    old: Document | None
    warnings: list[str]
    reinvoked: list[str]
    reinvocable: list[str]
    is_dry_run: bool
    is_name_generated: bool = False
    is_repeated: bool = False
    matched_version: str = ""  # the apiVersion in which a policy or a webhook sees it, if that is another

    def record_call(self, key: str, caller: Document, has_changed: bool) -> None:
        """Note that the policy or webhook `caller` was called. A change is shown to the earlier ones that
        have the reinvocationPolicy IfNeeded."""
        if has_changed:
            self.reinvoked.extend(self.reinvocable)
            self.reinvocable.clear()
        if caller.get("reinvocationPolicy") == "IfNeeded":
            self.reinvocable.append(key)

    @property
    def name_so_far(self) -> str:
        """The name for the errors of mutating plugins, which run before a name is generated."""
        return self.document["metadata"]["generateName"] if self.is_name_generated else self.name


class Objects(Protocol):
    """Looks up other objects for the checks of a request, and sends requests to webhooks.

    `answers`: the answers of the webhooks to the present write. `waited`: how long they took.
    `changes`: each plugin that changed the object, with the document before and after it.
    """

    settings: AccessSettings
    answers: dict[str, str]
    waited: Duration
    changes: list[tuple[str, Document, Document]]

    @property
    def now(self) -> Instant:
        """The time by the clock of the API server."""

    def find(self, plural: str, key: str) -> Document | None:
        """The object of that key, or None."""

    def all(self, plural: str) -> list[Document]:
        """All objects of a kind."""

    def allows(self, user: User, verb: str, group: str, resource: str, name: str) -> bool:
        """Whether a user has a right in the whole cluster."""

    def bindings(self, namespace: str, kind: str, name: str) -> list[Document]:
        """The RoleBindings in a namespace, or the ClusterRoleBindings for "", of a "User" or a "Group"."""

    def newest(self, plural: str) -> list[Document]:
        """All objects of a kind, including the writes of this server that are not committed yet."""

    def new_uid(self) -> str:
        """A new unique ID."""

    def choose(self, count: int) -> int:
        """A random number below `count`."""

    def post(self, pod: Document, port: int, path: str, content: str, timeout: Duration) -> Any:
        """Send a request to a program in a pod. Returns its `Reply`, or None after the timeout."""
