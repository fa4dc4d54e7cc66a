"""The base class of the kubectl verbs. An instance is one run of a command.

A verb defines `flags` (by long name), `usage`, `check()` and `begin()`. Each reply from the API server calls
one of its methods. It finishes with `end()` or `fail(text)`, or automatically after the last pending reply. A
verb refers only to picklable data, so that a running command is saved with the cluster.

Simplified: with `--as`, the groups follow from the user name, where the real kubectl also needs `--as-group`.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from typing import TYPE_CHECKING, Any, ClassVar

from ..api.document import Document
from ..api.resource import Resource
from ..api.resources.horizontalpodautoscaler import HorizontalPodAutoscalerV1, autoscaler_from_v1
from ..apiserver.certificates import UNTRUSTED
from ..apiserver.messages import Options
from ..client.client import Client, OnReply, Reply, Watcher
from ..kernel.clock import minutes, seconds
from ..kernel.cost import EVENT_COST_MAX, TooExpensive, budget
from ..kernel.journal import Causes, merge
from .local_port import LocalRequest
from .parser import Arguments, Target, UsageError, kind_of, targets
from .printers import OUTPUT_MAX, full_name

if TYPE_CHECKING:
    from .kubectl import Kubectl
    from .script import Run
    from .stream import Stream


NONE_FOUND = "No resources found"
# The API server reports a time-out after 60 s. kubectl itself would wait forever.
REQUEST_TIMEOUT = seconds(75)
TIMEOUT_MAX = minutes(60)  # of --timeout; until then, the command is part of every saved cluster
TOO_LARGE = "error: this is more than the terminal can process at once; ask for fewer or smaller objects"
SERVER = "load-balancer:6443"
SHELLS = ("sh", "bash", "ash", "dash", "zsh")
NO_ANSWER_TO_DIAL = "nobody answered"
REFUSED = f"The connection to the server {SERVER} was refused - did you specify the right host or port?"
UNABLE = "Unable to connect to the server: "
TROUBLES = {  # error of the client's connection → what kubectl prints
    NO_ANSWER_TO_DIAL: f"{UNABLE}dial tcp {SERVER}: i/o timeout",
    "the load balancer refuses connections": REFUSED,
    "it did not answer a ping for 15 s": f"{UNABLE}http2: client connection lost",
}
NOT_ANSWERED = f"{UNABLE}net/http: request canceled (Client.Timeout exceeded while awaiting headers)"
CLOSED = f"{UNABLE}EOF"


class OtherUser(Client):
    """Sends kubectl's requests as another user: with `--as`, which kubernetes-admin may do, or with the token
    of a service account (`--token`)."""

    def __init__(self, client: Client, user: str, token: str, groups: list[str]) -> None:
        self.client = client
        self.user = user or client.user
        self.options = {"token": token} if token else {}
        if groups:  # they do not follow from the name
            self.user = client.user
            self.options |= {"impersonateUser": user, "impersonateGroups": ",".join(groups)}

    def call(
        self,
        verb: str,
        resource: str,
        namespace: str | None,
        name: str | None,
        subresource: str | None,
        body: Any,
        options: Options | None,
        *rest: Any,
        **named: Any,
    ) -> None:
        """Send a request as the other user. The methods for each verb call this one."""
        with self.identified(options) as options:
            self.client.call(verb, resource, namespace, name, subresource, body, options, *rest, **named)

    def open_watch(self, informer: Watcher, options: Options | None, *rest: Any, **named: Any) -> None:
        """Start a watch as the other user."""
        with self.identified(options) as options:
            self.client.open_watch(informer, options, *rest, **named)

    @contextmanager
    def identified(self, options: Options | None) -> Iterator[Options]:
        """Lend the client the other user's name, and add its token and groups to a request's options."""
        own, self.client.user = self.client.user, self.user
        yield {**(options or {}), **self.options}
        self.client.user = own

    def close_watch(self, informer: Watcher) -> None:
        """End a watch."""
        self.client.close_watch(informer)

    def __getstate__(self) -> tuple[dict[str, object], dict[str, object]]:
        """Pickle would take the properties below for the slots of a Client, and could not restore them."""
        return vars(self), {"user": self.user}

    @property
    def informers(self) -> list[Watcher]:  # type: ignore[override]
        """The watches of the connection."""
        return self.client.informers

    @property
    def server(self) -> str | None:  # type: ignore[override]
        """The address of the connected API server."""
        return self.client.server


class HungUp(Client):
    """The client of an interrupted command. It sends nothing."""

    def __init__(self) -> None:
        """Create a client without a component."""

    def call(self, *asked: object, **named: Any) -> None:
        """Send nothing."""


class Verb:
    """One run of a kubectl command."""

    usage: ClassVar[str] = ""
    flags: ClassVar[tuple[str, ...]] = ()
    short: ClassVar[dict[str, str]] = {}  # letters that mean other flags than usual
    with_value: ClassVar[tuple[str, ...]] = ()  # flags that are switches elsewhere
    exit_code: int = 1  # if it has failed
    takes_command: ClassVar[bool] = False  # whether a command may follow after "--"
    ports: dict[int, int] = {}  # on which it listens → the port that it forwards to; see local_port.py

    def __init__(self, kubectl: Kubectl, arguments: Arguments) -> None:
        self.kubectl = kubectl
        user, token = arguments.flags.get("as", ""), arguments.flags.get("token", "")
        groups = arguments.values("as-group")
        self.client = OtherUser(kubectl.client, user, token, groups) if user or token else kubectl.client
        self.arguments = arguments
        self.run: Run | None = None  # the `Run` of a command in a script; see script.py
        self.streams: list[Stream] = []  # its open watches; see stream.py
        self.shown = 0  # how many of the texts in `printed` are shown already
        self.because: Causes = kubectl.world.because  # the user's command: the cause of all requests
        self.printed: list[str] = []
        self.size = 0  # characters in `printed` and `errors`
        self.number = 0  # among the commands of the terminal
        self.errors: list[str] = []  # error messages, printed at the end
        self.has_failed = False
        self.has_found = False  # whether the selector matched an object of any kind
        self.refusal_causes: Causes = ()  # causes of the refusals, latest first
        self.pending = 0  # number of pending replies

    # Defined by each verb

    def check(self) -> None:
        """Check the words and flags before anything is sent. Raises UsageError."""
        raise NotImplementedError(f"kubectl {self.arguments.verb} checks nothing")

    def begin(self) -> None:
        """Send the first requests."""
        raise NotImplementedError(f"kubectl {self.arguments.verb} does nothing")

    def serve(self, asked: LocalRequest) -> None:
        """Answer a request to one of its `ports`, now or later."""
        raise NotImplementedError(f"kubectl {self.arguments.verb} serves nothing")

    # Used by the verbs

    @property
    def namespace(self) -> str:
        """The namespace from the line, or that of the context."""
        return self.arguments.flags.get("namespace") or self.kubectl.namespace

    def namespace_for(self, kind: type[Resource]) -> str | None:
        """Return the namespace for requests about a kind; None if it is not namespaced."""
        return self.namespace if kind.namespaced else None

    def set_targets(self, words: list[str]) -> None:
        """Set the objects to work on. Each needs a name, unless --selector or --all is given. Raises
        UsageError."""
        self.wanted: list[Target] = targets(words)
        selects = "selector" in self.arguments.flags or self.arguments.has("all")
        if selects and any(name is not None for _, name in self.wanted):
            raise UsageError("error: name cannot be provided when a selector is specified")
        if not selects and any(name is None for _, name in self.wanted):
            raise UsageError("error: resource(s) were provided, but no name was specified")

    def manifests(self) -> list[tuple[type[Resource], Document]]:
        """Return the kind and the object of each manifest. Those of an unknown kind are reported, and left
        out. Raises UsageError if nothing is left."""
        found = []
        for place, document in enumerate(self.arguments.documents):
            source = self.arguments.sources[place] if self.arguments.sources else "STDIN"
            is_v1 = document.get("apiVersion") == HorizontalPodAutoscalerV1.api_version
            if is_v1 and isinstance(document.get("spec", {}), dict):
                document = autoscaler_from_v1(document)
            try:
                found.append((kind_of(document, source), document))
            except UsageError as error:
                self.print_error(error.text)
        if self.errors and not found:
            raise UsageError("\n".join(self.errors))
        return found

    def visit_all(self) -> None:
        """Call `visit(kind, name)` for each target. With a selector, list the matching objects first."""
        self.pending += 1  # keeps the command running until all requests are sent
        for kind, name in self.wanted:
            if name is not None:
                self.visit(kind, name)
                continue
            selector = self.arguments.flags.get("selector")
            self.pending += 1
            self.client.list(
                kind.plural,
                self.namespace_for(kind),
                {"labelSelector": selector} if selector else {},
                then=self.selected,
                argument=kind,
                because=self.because,
                timeout=REQUEST_TIMEOUT,
            )
        self.request_done()

    def selected(self, reply: Reply, kind: type[Resource]) -> None:
        """Visit the objects that match the selector."""
        if reply.ok:
            for document in reply.body["items"]:
                self.visit(kind, document["metadata"]["name"])
            self.has_found = self.has_found or bool(reply.body["items"])
            self.errors = [text for text in self.errors if text != NONE_FOUND]
            if not self.has_found:
                self.errors.append(NONE_FOUND)
        else:
            self.print_refusal(reply)
        self.request_done()

    def visit(self, kind: type[Resource], name: str) -> None:
        """Process one object. By default, read it and call `process`."""
        self.read(kind, name, self.handle_read)

    def handle_read(self, reply: Reply, target: tuple[type[Resource], str]) -> None:
        """Handle the reply to a read."""
        if reply.ok:
            self.process(reply.body, *target)
        else:
            self.print_refusal(reply)
        self.request_done()

    def process(self, document: Document, kind: type[Resource], name: str) -> None:
        """Process an object that was read."""
        raise NotImplementedError(f"kubectl {self.arguments.verb} reads nothing")

    def read(self, kind: type[Resource], name: str | None, then: OnReply) -> None:
        """Read an object. `then(reply, (kind, name))` is called with the reply."""
        self.pending += 1
        self.client.get(
            kind.plural,
            name or "",
            self.namespace_for(kind),
            then=then,
            argument=(kind, name),
            because=self.because,
            timeout=REQUEST_TIMEOUT,
        )

    def change(
        self,
        kind: type[Resource],
        name: str,
        patch: Any,
        operation: str,
        subresource: str | None = None,
        patch_type: str = "strategic",
    ) -> None:
        """Patch an object. On success, print "KIND/NAME operation"."""
        self.pending += 1
        options = {"fieldManager": f"kubectl-{self.arguments.verb}"}
        self.client.patch(
            kind.plural,
            name,
            self.namespace_for(kind),
            patch,
            subresource,
            patch_type,
            then=self.changed,
            argument=f"{full_name(kind, name)} {operation}",
            because=self.because,
            timeout=REQUEST_TIMEOUT,
            options=options,
        )

    def changed(self, reply: Reply, text: str) -> None:
        """Handle the reply to a write. `text` is printed on success."""
        if reply.ok:
            self.output_written(reply, text)
        else:
            self.print_refusal(reply)
        self.request_done()

    # Output

    def output(self, text: str) -> None:
        """Print text to the standard output, unless there is too much already."""
        if self.size < OUTPUT_MAX:
            self.printed.append(text[: OUTPUT_MAX - self.size])
            self.size += len(text) + 1

    @contextmanager
    def printing(self) -> Iterator[None]:
        """Give a budget to a block that formats objects. If that is exceeded, the rest of the block is left
        out, and the command fails."""
        try:
            with budget(EVENT_COST_MAX):
                yield
        except TooExpensive:
            self.print_error(TOO_LARGE)

    def flush(self) -> None:
        """Show what was printed since the last call, while the command continues."""
        texts, self.shown = self.printed[self.shown :], len(self.printed)
        if texts:
            self.kubectl.write(self, texts)

    def output_written(self, reply: Reply, text: str) -> None:
        """Print the warnings of the API server about a write, and then `text`."""
        self.print_warnings(reply)
        self.output(text)

    def print_error(self, text: str) -> None:
        """Print an error message, without duplicates. The exit code becomes 1."""
        if (self.size < OUTPUT_MAX or not self.errors) and text not in self.errors:
            self.errors.append(text)
            self.size += len(text) + 1
        self.has_failed = True

    def print_refusal(self, reply: Reply) -> None:
        """Print the error for a request that was refused or had no reply."""
        self.refusal_causes = merge(reply.because, self.refusal_causes)
        self.print_warnings(reply)
        self.print_error(refusal(reply))

    def print_warnings(self, reply: Reply) -> None:
        """Print the warnings of the API server."""
        for warning in reply.warnings:
            self.output(f"Warning: {warning}")

    def request_done(self) -> None:
        """Count a finished request. After the last one, the command ends."""
        self.pending -= 1
        if self.pending == 0:
            self.end()

    def end(self) -> None:
        """End the command."""
        exit_code = self.exit_code if self.has_failed else 0
        self.kubectl.ended(self, "\n".join((*self.printed, *self.errors)), exit_code)

    def hang_up(self) -> None:
        """Close the watches, and send no more requests."""
        for stream in list(self.streams):
            stream.close()
        self.client = HungUp()

    def fail(self, text: str) -> None:
        """End the command with an error."""
        self.print_error(text)
        self.end()


def is_shell(command: list[str]) -> bool:
    """Whether a command is a shell without a script, which would wait for input."""
    return len(command) == 1 and command[0].rpartition("/")[2] in SHELLS


def how_to_enter(pod: str, namespace: str, container: str, shell: str) -> str:
    """Return the command that opens a shell in a container. The terminal of the page runs it."""
    return f"To enter it: kubectl exec -it {pod} -n {namespace} -c {container} -- {shell}"


def refusal(reply: Reply) -> str:
    """Return kubectl's error message for a refused request.

    Source: `k8s.io/kubectl/pkg/cmd/util/helpers.go`, StandardErrorMessage and checkErr.
    """
    if reply.code == 0:
        return NOT_ANSWERED
    if reply.message.startswith(UNTRUSTED):
        return f"{UNABLE}{reply.message}"
    if "metadata" not in reply.body:  # not from a server: the client reports an error of its connection
        return TROUBLES.get(reply.message, CLOSED)
    if reply.reason == "Invalid":
        return invalid(reply.body)
    if reply.reason == "Unauthorized":
        return f"error: You must be logged in to the server ({reply.message})"
    return (
        f"Error from server ({reply.reason}): {reply.message}"
        if reply.reason
        else f"Error from server: {reply.message}"
    )


def invalid(status: Document) -> str:
    """Return the message for an invalid object: a single cause on the same line, several as a list."""
    details = status.get("details") or {}
    head = f'The {details.get("kind", "")} "{details.get("name", "")}" is invalid: '
    causes = [f"{cause.get('field', '')}: {cause['message']}" for cause in details.get("causes") or ()]
    if not causes:
        return f"The request is invalid: {status.get('message', '')}"
    return head + (causes[0] if len(causes) == 1 else "".join(f"\n* {cause}" for cause in causes))
