"""The messages between API servers and their clients.

A client process has one connection to one API server and numbers its requests; (sender, id) identifies a
request. A watch starts like any other request: it gets one response (code 200, empty body), followed by
WatchEvents with the same number. Documents in messages are shared and never modified.
"""

from dataclasses import field
from typing import Any

from ..api.document import Document
from ..kernel.journal import Causes
from ..kernel.structs import struct
from ..kernel.tls import Certificate

Options = dict[str, Any]  # of a request; see Request
WatchEvent = tuple[str, Document, Causes]  # type, object, causes


@struct
class Request:
    """From a client to the API server: one operation on one resource.

    `verb`: get list watch create update patch delete deletecollection.
    `resource`: the plural, as in a path.
    `options`, most of them named like the parameters of an HTTP query: labelSelector, fieldSelector,
    resourceVersion, resourceVersionMatch, limit, continue, allowWatchBookmarks, timeoutSeconds, dryRun,
    fieldManager, fieldValidation, force, propagationPolicy, gracePeriodSeconds, preconditions ({"uid",
    "resourceVersion"}), and those of logs and commands. Besides these:
    - patchType: "merge", "strategic", "json" or "apply"
    - as: the form of the answer (tables.py)
    - apiVersion: the version of a custom kind
    - token, impersonateUser, impersonateGroups: who acts, if not `user`
    - forPath: (PATH,) if the request stands for one of a path outside the resources, and is authorized as
    that
    - isUpdate, for a patch: it stands for the update with which upstream's controller changes these fields
    - tracksFields: whether to keep managedFields
    - firstOf, for a watch: other resources, each of which sends one event when its first object exists
    `body`: a document, a patch (a list for "json"), or None. For a delete it can be DeleteOptions, which
    override `options`.
    `agent`, like the header User-Agent: the part of a program that sent the request ("replicaset"), if it has
    several.
    """

    id: int
    verb: str
    resource: str
    namespace: str | None = None
    name: str | None = None
    subresource: str | None = None
    body: Any = None
    options: Options = field(default_factory=dict)
    user: str = "system:anonymous"
    agent: str = ""
    certificate: Certificate | None = None  # of the connection


@struct
class Response:
    """From the API server to a client: the response to the request `id`.

    `body` is the object, the list ({"kind": "PodList", "items": […], "metadata": {"resourceVersion": …}}), or
    a Status. The items of a list are in key order. A log is {"text": …}, the result of a command {"stdout",
    "stderr", "exitCode"}.
    The message's `because` is the change that stored the object, when known. For a list, `causes` has the
    causes of each item by its key, and those of recently deleted objects.
    `warnings` are sentences for the person who sent the request.
    """

    id: int
    code: int
    body: Document
    causes: dict[str, tuple[int, ...]] = field(default_factory=dict)
    warnings: tuple[str, ...] = ()
    retry_after: int = 0  # seconds; the header of a request that flow control has rejected

    @property
    def ok(self) -> bool:
        """Whether the request succeeded."""
        return self.code < 400


@struct
class WatchEvents:
    """From the API server to a client: events in the order of revisions, each once.

    Each of `events` is (type, document, because), with the type ADDED, MODIFIED, DELETED or BOOKMARK.
    The document of a DELETED event has the revision of the deletion. A BOOKMARK has only kind, apiVersion and
    metadata.resourceVersion.
    """

    watch_id: int
    events: tuple[WatchEvent, ...]


@struct
class WatchEnded:
    """From the API server to a client: the watch has ended. The client can watch again from the last version
    that it received."""

    watch_id: int


@struct
class StopWatch:
    """From a client to the API server: end this watch, or this request that has timed out. Also the answer
    to events of a watch that the client does not know."""

    watch_id: int


@struct
class Ping:
    """HTTP/2's PING, sent by a client after a silence. The answer is a `Pong` with the same number."""

    id: int


@struct
class Pong:
    """The answer to a Ping."""

    id: int


@struct
class ReadyCheck:
    """`GET /readyz`, sent by the load balancer. The answer is a `Readiness` with the same number."""

    id: int


@struct
class Readiness:
    """The answer to a ReadyCheck: 200, or 500 with the name of the failed check."""

    id: int
    code: int
    failed: str = ""


@struct
class OpenConnection:
    """From a client to the load balancer: choose an API server. `avoid` is the address of one that just
    failed, or empty."""

    avoid: str = ""


@struct
class ConnectionOpened:
    """From the load balancer to a client: use the API server `backend` ("cp-2/api-server"), and send to it
    through the load balancer."""

    backend: str


@struct
class NoBackend:
    """From the load balancer to a client: no API server is available (in reality a refused or reset
    connection)."""
