"""Steps: what a controller wants to have done. `reconcile` yields them, and the runner executes them in
order.

Steps are plain values. No step depends on the result of another. If one is refused, the runner drops the rest
and retries the key later.
"""

from typing import Any, NamedTuple

from ..api.document import Document
from ..kernel.clock import Duration
from ..kernel.journal import Causes, Fact


class Why(NamedTuple):
    """The reason for the steps that follow. It is recorded as the fact PlanMade, which is the cause of
    everything that the steps change.

    `because`: the causes of the decision; None for those of the key. `compared`: (what, desired, observed)
    for each difference that led to the decision.
    """

    message: str
    because: Causes | None = None
    compared: tuple[tuple[str, str, str], ...] = ()


class Create(NamedTuple):
    """Create an object."""

    resource: str
    document: Document


class Delete(NamedTuple):
    """Delete an object, with its uid as a precondition. An object that is already gone counts as success."""

    resource: str
    document: Document
    options: dict[str, Any] = {}


class Update(NamedTuple):
    """Replace an object. The API server refuses the update if the resourceVersion of the document is
    outdated."""

    resource: str
    document: Document
    subresource: str | None = None


class Patch(NamedTuple):
    """Merge `changes` into an object (RFC 7386). An object that is already gone counts as success."""

    resource: str
    key: str
    changes: Document
    subresource: str | None = None


class Empty(NamedTuple):
    """Delete all objects of a kind in a namespace.

    If finalizers keep some of them, the rest of the plan is dropped and the key is tried again 8 s later.
    """

    resource: str
    namespace: str


class VerifyGone(NamedTuple):
    """Read an object from the API server, not from the cache. If it still exists with `uid` (or with any
    uid, if empty), drop the rest of the plan."""

    resource: str
    key: str
    uid: str


class VerifyCurrent(NamedTuple):
    """Read an object from the API server. If it is newer than `document` from the cache, drop the rest of the
    plan."""

    resource: str
    document: Document


class Read(NamedTuple):
    """List the objects of `namespace` that match `selector`, for a resource without an informer.

    The controller receives them in `on_read`; none if the request fails. `key`: the key that is reconciled.
    """

    resource: str
    key: str
    namespace: str
    selector: str


class InParallel(NamedTuple):
    """Steps to run in parallel: first one, then two, four, eight, … as long as none is refused (slow
    start)."""

    steps: tuple[Create | Delete | Patch, ...]


class WriteEvent(NamedTuple):
    """Write a Kubernetes event about an object."""

    about: Document
    type: str  # Normal or Warning
    reason: str
    message: str


class Record(NamedTuple):
    """Record a fact. It becomes the cause of the steps that follow in this plan."""

    fact: Fact
    because: Causes | None = None


class StartTimer(NamedTuple):
    """Enqueue the key, or another `key`, after `delay`.

    `timer`: the name of the timer. `then`: a sentence that says what happens at its end. `fact`: a fact to
    record now.
    """

    timer: str
    delay: Duration
    then: str = ""
    fact: Fact | None = None
    because: Causes | None = None
    key: str = ""


class StopTimer(NamedTuple):
    """Stop a timer and record `fact`, if given."""

    timer: str
    fact: Fact | None = None


class Requeue(NamedTuple):
    """Enqueue the key again after `delay`, without a named timer. `keeps_causes`: whether the causes of this
    plan are also causes of the next one. Without a delay, it has an effect only after a request."""

    delay: Duration
    keeps_causes: bool = False


# the last step of a plan whose requests change what the next decision depends on
AGAIN = Requeue(0, keeps_causes=True)


# steps that send requests to the API server
RequestStep = Create | Delete | Update | Patch | Empty | VerifyGone | VerifyCurrent | Read | InParallel
Step = RequestStep | Why | WriteEvent | Record | StartTimer | StopTimer | Requeue


def is_denial(message: str) -> bool:
    """Return whether an error comes from admission, from validation, or from a name that is taken. Unlike a
    lost connection, these can refuse a step for hours while all other requests succeed."""
    reasons = (" is forbidden: ", " is invalid: ", ' webhook "', '" already exists')
    return any(words in message for words in reasons)
