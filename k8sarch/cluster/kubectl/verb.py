"""The base class of the kubectl verbs. An instance is one run of a command.

A verb defines `flags` (by long name), `usage`, `check()` and `begin()`. Each reply from the API server calls
one of its methods. It finishes with `end()` or `fail(text)`, or automatically after the last pending reply. A
verb refers only to picklable data, so that a running command is saved with the cluster.

Source: `k8s.io/cli-runtime/pkg/resource/builder.go`, `k8s.io/kubectl/pkg/cmd/util/helpers.go`.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import TYPE_CHECKING, Any, ClassVar, NamedTuple

from ..api.custom_kinds import CustomResource
from ..api.document import Document, get, merged, replaced
from ..api.errors import StatusError
from ..api.patches import patched
from ..api.resource import Resource
from ..api.resources.horizontalpodautoscaler import HorizontalPodAutoscalerV1, autoscaler_from_v1
from ..api.schema import conformed
from ..api.selectors import parse_labels, selects
from ..apiserver.messages import Options
from ..client.client import Client, OnReply, Reply
from ..kernel.clock import Duration, minutes, seconds
from ..kernel.cost import EVENT_COST_MAX, TooExpensive, budget
from ..kernel.journal import Causes, merge
from .command_client import CommandClient, DisconnectedClient
from .kubeconfig import ConfigFiles, identity
from .local_port import LocalRequest
from .output import OUTPUT_FLAGS, Notice, OutputFormat, join_output
from .parser import Arguments, UsageError, kind_of, parse_go_duration, parse_targets
from .printers import OUTPUT_MAX, full_name
from .protocols import ScriptRun, Terminal
from .refusals import is_from_server, is_unreachable, refusal, sole_refusal

if TYPE_CHECKING:
    from .stream import Stream


# The API server reports a time-out after 60 s. kubectl itself would wait forever.
REQUEST_TIMEOUT = seconds(75)
TIMEOUT_MAX = minutes(60)  # of --timeout; until then, the command is part of every saved cluster
TOO_LARGE = "error: this is more than the terminal can process at once; ask for fewer or smaller objects"
SHELLS = ("sh", "bash", "ash", "dash", "zsh")
FILE_FLAGS = ("filename", "kustomize", "recursive")
WRITE_FLAGS = ("dry-run", "field-manager", "record", *OUTPUT_FLAGS)
SELECTORS = {"selector": "labelSelector", "field-selector": "fieldSelector"}
DRY_RUNS = {"none": "", "client": " (dry run)", "server": " (server dry run)"}  # what follows a result
CHANGE_CAUSE = "kubernetes.io/change-cause"


class Reference(NamedTuple):
    """An object that a command names, or all of a kind. One from a file has its `source` and `manifest`."""

    kind: type[Resource]
    name: str  # empty for all objects
    namespace: str | None
    source: str = ""
    manifest: Document | None = None


class Verb:
    """One run of a kubectl command."""

    usage: ClassVar[str] = ""
    flags: ClassVar[tuple[str, ...]] = ()  # those of the real command that it implements; see flags.py
    formats: ClassVar[tuple[str, ...]] = ()  # of --output, besides the usual ones
    mentions_dry_run: ClassVar[bool] = True  # after its result
    exit_code: int = 1  # if it has failed
    takes_command: ClassVar[bool] = False  # whether a command may follow after "--"
    ports: dict[int, int] = {}  # on which it listens → the port that it forwards to; see local_port.py

    def __init__(self, terminal: Terminal, arguments: Arguments) -> None:
        self.terminal = terminal
        self.arguments = arguments
        self.run: ScriptRun | None = None  # only a command in a script has one
        self.streams: list[Stream] = []  # its open watches; see stream.py
        self.shown = 0  # how many of the texts in `printed` are shown already
        self.because: Causes = terminal.world.because  # the user's command: the cause of all requests
        self.printed: list[str] = []
        self.size = 0  # characters in `printed` and `errors`
        self.number = 0  # among the commands of the terminal
        self.errors: list[str] = []  # error messages, printed at the end
        self.sole_error = ""  # how the first of them is worded if no other follows
        self.warnings: dict[str, None] = {}
        self.has_failed = False
        self.has_found = False  # whether the selector matched an object of any kind
        self.has_shown = False  # whether an object was printed
        self.lists = 0  # number of pending lists of objects that match the selector
        self.refusal_causes: Causes = ()  # causes of the refusals, latest first
        self.pending = 0  # number of pending replies

    def prepare(self) -> None:
        """Read the flags that many verbs have. Raises UsageError."""
        flags, config = self.arguments.flags, self.config_files()
        context = config.context_for(self.arguments)
        self.namespace = flags.get("namespace") or context.get("namespace") or "default"
        self.verbosity = self.arguments.number("v") or 0
        self.request_timeout = parse_request_timeout(flags.get("request-timeout", "0"))
        self.endpoint = config.endpoint(context, self.arguments)
        options = identity(self.endpoint, self.arguments)
        self.client: Client = CommandClient(self, self.endpoint, options, self.request_timeout)
        self.format = OutputFormat(self.arguments, self.formats)
        self.dry_run = flags.get("dry-run", "none")
        if self.dry_run not in DRY_RUNS:
            raise UsageError(
                f'error: Invalid dry-run value ({self.dry_run}). Must be "none", "server", or "client".'
            )
        if self.arguments.has("local") and self.dry_run == "server":
            raise UsageError(
                "error: cannot specify --local and --dry-run=server - did you mean --dry-run=client?"
            )
        if self.arguments.has("record"):
            self.notice("Flag --record has been deprecated, --record will be removed in the future")

    def config_files(self, may_create: bool = False) -> ConfigFiles:
        """Read the kubeconfig of the shell in which the command runs. Raises UsageError."""
        run, terminal = self.run, self.terminal
        files, task = (run.tasks.files, run.task) if run else (terminal.files, terminal.task)
        return ConfigFiles(files, task, self.arguments.flags.get("kubeconfig", ""), may_create)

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

    def found_nothing(self) -> None:
        """Report that the selector matches no object."""

    @property
    def default_manager(self) -> str:
        """The name of the verb in managedFields."""
        return f"kubectl-{self.arguments.verb}"

    # Choosing objects

    def namespace_for(self, kind: type[Resource]) -> str | None:
        """Return the namespace for requests about a kind; None if it is not namespaced."""
        return self.namespace if kind.namespaced else None

    @property
    def selectors(self) -> Options:
        """The options of a list for --selector and --field-selector."""
        flags = self.arguments.flags
        return {option: flags[flag] for flag, option in SELECTORS.items() if flags.get(flag)}

    @property
    def has_files(self) -> bool:
        """Whether the line has -f or -k."""
        return "filename" in self.arguments.flags or "kustomize" in self.arguments.flags

    def set_targets(self, words: list[str], needs_name: bool = True) -> None:
        """Set the objects to work on: those in the files, or those that the words name. If `needs_name`, a
        kind alone is only allowed with a selector or --all. Raises UsageError."""
        if self.has_files:
            if words:
                raise UsageError(
                    "error: when paths, URLs, or stdin is provided as input, you may not specify resource "
                    "arguments as well"
                )
            self.wanted = self.manifests()
            if not all(target.name for target in self.wanted):
                raise UsageError("error: resource name may not be empty")
            return
        if self.arguments.has("local"):
            raise UsageError("error: you must specify resources by --filename when --local is set.")
        all_namespaces = self.arguments.has("all-namespaces")
        self.wanted = [
            Reference(kind, name or "", None if all_namespaces else self.namespace_for(kind))
            for kind, name in parse_targets(words)
        ]
        named_targets = [target for target in self.wanted if target.name]
        if self.selectors and self.arguments.has("all"):
            raise UsageError("error: cannot set --all and --selector at the same time")
        is_selected = bool(self.selectors) or self.arguments.has("all")
        if is_selected and named_targets:
            raise UsageError("error: name cannot be provided when a selector is specified")
        if all_namespaces and any(target.kind.namespaced for target in named_targets):
            raise UsageError("error: a resource cannot be retrieved by name across all namespaces")
        if needs_name and not is_selected and not named_targets:
            raise UsageError("error: resource(s) were provided, but no name was specified")

    def manifests(self) -> list[Reference]:
        """Return the objects in the files that match --selector. Those of an unknown kind or of another
        namespace are reported, and left out. Raises UsageError if nothing is left."""
        targets = []
        for index, document in enumerate(self.arguments.documents):
            try:
                source = self.arguments.sources[index] if self.arguments.sources else "STDIN"
                targets.append(self.reference_to(document, source))
            except UsageError as error:
                self.print_error(error.text)
        if "labelSelector" in self.selectors:
            try:
                selector = parse_labels(self.selectors["labelSelector"])
            except StatusError as error:
                raise UsageError(f"error: {error.message}") from error
            targets = [
                target
                for target in targets
                if selects(selector, get(target.manifest or {}, "metadata.labels"))
            ]
        if not targets:
            raise UsageError(
                "\n".join(self.error_lines()) or f"error: no objects passed to {self.arguments.verb}"
            )
        return targets

    def reference_to(self, document: Document, source: str) -> Reference:
        """Return the object of a manifest, which gets the namespace of the line. Raises UsageError."""
        is_v1 = document.get("apiVersion") == HorizontalPodAutoscalerV1.api_version
        if is_v1 and isinstance(document.get("spec", {}), dict):
            document = autoscaler_from_v1(document)
        kind, flag_namespace = kind_of(document, source), self.arguments.flags.get("namespace")
        namespace = get(document, "metadata.namespace") or self.namespace if kind.namespaced else None
        if namespace and flag_namespace and namespace != flag_namespace:
            raise UsageError(
                f'error: the namespace from the provided object "{namespace}" does not match the namespace '
                f"\"{flag_namespace}\". You must pass '--namespace={namespace}' to perform this operation."
            )
        if not self.arguments.has("local"):
            document = merged(document, {"metadata": {"namespace": namespace}})
        return Reference(kind, get(document, "metadata.name", ""), namespace, source, document)

    def visit_all(self) -> None:
        """Call `visit` for each target. With a selector, list the matching objects first."""
        self.pending += 1  # keeps the command running until all requests are sent
        for target in self.wanted:
            if target.name:
                self.visit(target)
                continue
            self.pending += 1
            self.lists += 1
            self.client.list(
                target.kind.plural,
                target.namespace,
                with_api_version(target.kind, self.selectors),
                then=self.selected,
                argument=target.kind,
                because=self.because,
                timeout=REQUEST_TIMEOUT,
            )
        self.request_done()

    def selected(self, reply: Reply, kind: type[Resource]) -> None:
        """Visit the objects that match the selector."""
        self.lists -= 1
        if reply.ok:
            for document in reply.body["items"]:
                self.has_found = True
                self.visit(make_reference(kind, document))
        else:
            self.print_refused_list(reply, kind)
        if not (self.lists or self.has_found or self.has_failed):
            self.found_nothing()
        self.request_done()

    def visit(self, target: Reference) -> None:
        """Process one object. By default, read it and call `process`; with --local, use its manifest."""
        if self.arguments.has("local"):
            self.process_manifest(target)
        else:
            self.fetch(target, self.handle_read)

    def process_manifest(self, target: Reference) -> None:
        """Process an object as its file describes it."""
        kind, document = target.kind, target.manifest or {}
        with self.printing():
            if not issubclass(kind, CustomResource):
                document = conformed(kind.kind, document)[0]
            self.process(document, kind, target.name)

    def handle_read(self, reply: Reply, target: Reference) -> None:
        """Handle the reply to a read."""
        if reply.ok:
            self.process(reply.body, target.kind, target.name)
        else:
            self.print_refusal(reply)
        self.request_done()

    def process(self, document: Document, kind: type[Resource], name: str) -> None:
        """Process an object that was read."""
        raise NotImplementedError(f"kubectl {self.arguments.verb} reads nothing")

    # Requests

    def request(
        self,
        verb: str,
        target: Reference,
        then: OnReply,
        argument: object = None,
        body: Any = None,
        options: Options | None = None,
        subresource: str | None = None,
    ) -> None:
        """Send a request about an object. `then(reply, argument)` must call `request_done`."""
        self.pending += 1
        self.client.call(
            verb,
            target.kind.plural,
            target.namespace,
            target.name or None,
            subresource,
            body,
            with_api_version(target.kind, options),
            then,
            argument,
            self.because,
            REQUEST_TIMEOUT,
        )

    def fetch(self, target: Reference, then: OnReply) -> None:
        """Read an object. `then(reply, target)` is called with the reply."""
        self.request("get", target, then, target)

    def read(self, kind: type[Resource], name: str | None, then: OnReply) -> None:
        """Read an object in the namespace of the line."""
        self.fetch(Reference(kind, name or "", self.namespace_for(kind)), then)

    @property
    def manager(self) -> str:
        """The field manager of the command's writes."""
        return self.arguments.flags.get("field-manager") or self.default_manager

    @property
    def write_options(self) -> Options:
        """The options of a write for --dry-run=server."""
        return {"dryRun": "All"} if self.dry_run == "server" else {}

    def recorded(self, document: Document) -> Document:
        """Return an object or a merge patch, with the annotation of --record if that is set."""
        if not self.arguments.has("record"):
            return document
        return replaced(
            document, ("metadata", "annotations", CHANGE_CAUSE), self.arguments.line.partition(" {")[0]
        )

    def change(
        self,
        kind: type[Resource],
        document: Document,
        patch: Any,
        operation: str,
        subresource: str | None = None,
        patch_type: str = "strategic",
        then: OnReply | None = None,
    ) -> None:
        """Patch an object, or only its copy with --dry-run=client and --local. `then` handles the reply; by
        default `written`, which prints "KIND/NAME operation"."""
        if isinstance(patch, dict) and not subresource:
            patch = self.recorded(patch)
        if self.dry_run == "client" or self.arguments.has("local"):
            with self.printing():
                self.show(kind, patched(kind.kind, document, patch, patch_type), operation)
            return
        options = {**self.write_options, "patchType": patch_type}
        target = make_reference(kind, document)
        self.request("patch", target, then or self.written, (target, operation), patch, options, subresource)

    def written(self, reply: Reply, asked: tuple[Reference, str]) -> None:
        """Handle the reply to a write. `asked`: the object, and the operation to print on success."""
        if reply.ok:
            self.show(asked[0].kind, reply.body, asked[1])
        else:
            self.report_write(reply, asked[0])
        self.request_done()

    def report_write(self, reply: Reply, target: Reference) -> None:
        """Print why a write failed."""
        self.print_refusal(reply)

    # Output

    def output(self, text: str) -> None:
        """Print text to the standard output, unless there is too much already."""
        if self.size < OUTPUT_MAX:
            self.printed.append(type(text)(text[: OUTPUT_MAX - self.size]))
            self.size += len(text) + 1

    def notice(self, text: str) -> None:
        """Print text to the standard error. The command does not fail."""
        self.output(Notice(text))

    def warn(self, text: str) -> None:
        """Print a warning, once."""
        if text not in self.warnings and self.size < OUTPUT_MAX:
            self.warnings[text] = None
            self.notice(f"Warning: {text}")

    def show(self, kind: type[Resource], document: Document, operation: str) -> None:
        """Print an object in the format of --output, or a line such as "pod/web created"."""
        if not self.format.shows_objects:
            name = full_name(kind, get(document, "metadata.name", ""))
            suffix = DRY_RUNS[self.dry_run] if self.mentions_dry_run else ""
            self.output(name if self.format.name else f"{name} {operation}{suffix}")
            return
        if self.has_shown and self.format.name == "yaml":
            self.output("---")
        self.has_shown = True
        with self.printing():
            self.output(self.format.formatted([document]))

    @contextmanager
    def printing(self) -> Iterator[None]:
        """Give a budget to a block that formats objects. If that is exceeded, or the block raises an error,
        the rest of it is left out, and the command fails."""
        try:
            with budget(EVENT_COST_MAX):
                yield
        except TooExpensive:
            self.print_error(TOO_LARGE)
        except UsageError as error:
            self.print_error(error.text)
        except StatusError as error:
            self.print_error(f"error: {error.message}")

    def print_all(self, print_one: Callable[[Any], None], items: list[Any]) -> None:
        """Call `print_one` for each item, in as many events as their cost needs. It must print only after its
        last charge, because it is called again for the item at which the budget of an event ends."""
        self.pending += 1
        self.print_next((print_one, items))

    def print_next(self, work: tuple[Callable[[Any], None], list[Any]]) -> None:
        print_one, items = work
        with self.printing():
            for index, item in enumerate(items):
                if self.size >= OUTPUT_MAX or self not in self.terminal.running:
                    break
                try:
                    print_one(item)
                except TooExpensive:
                    if index == 0:
                        raise
                    self.terminal.after(0, self.print_next, (print_one, items[index:]))
                    return
        self.request_done()

    def flush(self) -> None:
        """Show what was printed since the last call, while the command continues."""
        texts, self.shown = self.printed[self.shown :], len(self.printed)
        if texts and self in self.terminal.running:
            self.terminal.write(self, texts)

    def print_error(self, text: str, sole: str = "") -> None:
        """Print an error message, without duplicates. `sole`: its wording if it stays the only one. The exit
        code becomes 1."""
        if not self.errors:
            self.sole_error = sole or text
        if (self.size < OUTPUT_MAX or not self.errors) and text not in self.errors:
            self.errors.append(text)
            self.size += len(text) + 1
        self.has_failed = True

    def print_refusal(self, reply: Reply, context: str = "") -> None:
        """Print the error for a request that was refused or had no reply. `context`: see `refusal`."""
        self.refusal_causes = merge(reply.because, self.refusal_causes)
        self.print_error(refusal(reply, context), sole_refusal(reply, context))

    def print_refused_list(self, reply: Reply, kind: type[Resource]) -> None:
        """Print the error for a request that may have had selectors. If they are wrong, repeat them."""
        if reply.reason != "BadRequest" or not self.selectors:
            self.print_refusal(reply)
            return
        version = kind.api_version if kind.group() else f"/{kind.api_version}"
        labels, fields = (self.selectors.get(option, "") for option in SELECTORS.values())
        self.print_error(
            f'Error from server (BadRequest): Unable to find "{version}, Resource={kind.plural}" that '
            f'match label selector "{labels}", field selector "{fields}": {reply.message}'
        )

    def print_failure(self, reply: Reply, words: str) -> None:
        """Print a refusal as an error of kubectl's own: `words`, and then the message."""
        if is_unreachable(reply) and isinstance(self.client, CommandClient) and self.client.last_request:
            words += f"{self.client.last_request.describe(self.terminal.world)}: "
        elif not is_from_server(reply):
            self.print_refusal(reply)
            return
        self.refusal_causes = merge(reply.because, self.refusal_causes)
        self.print_error(f"error: {words}{reply.message}")

    def error_lines(self) -> list[str]:
        """Return the errors as kubectl prints them: only a single one begins with "error: "."""
        if len(self.errors) == 1:
            return [self.sole_error]
        return [text.removeprefix("error: ") for text in self.errors]

    def request_done(self) -> None:
        """Count a finished request. After the last one, the command ends."""
        self.pending -= 1
        if self.pending == 0:
            self.end()

    def end(self) -> None:
        """End the command."""
        if self.warnings and self.arguments.has("warnings-as-errors") and not self.has_failed:
            count = len(self.warnings)
            self.print_error(f"error: {count} warning{'s' * (count > 1)} received")
        text = join_output([*self.printed, *self.error_lines()]).removesuffix("\n")
        self.terminal.ended(self, text, self.exit_code if self.has_failed else 0)

    def hang_up(self) -> None:
        """Close the watches, and send no more requests."""
        for stream in list(self.streams):
            stream.close()
        self.client = DisconnectedClient()

    def fail(self, text: str) -> None:
        """End the command with an error."""
        self.print_error(text)
        self.end()


def make_reference(kind: type[Resource], document: Document) -> Reference:
    """Return the reference to a stored object."""
    return Reference(kind, document["metadata"]["name"], document["metadata"].get("namespace"))


def with_api_version(kind: type[Resource], options: Options | None) -> Options:
    """Return the options of a request, with the version if the kind is a custom one."""
    version = {"apiVersion": kind.api_version.rpartition("/")[2]} if issubclass(kind, CustomResource) else {}
    return {**version, **(options or {})}


def parse_request_timeout(text: str) -> Duration:
    """Parse --request-timeout, where a number means seconds. Raises UsageError."""
    try:
        return parse_go_duration(f"{text}s" if text.isdecimal() else text)
    except ValueError as error:
        raise UsageError(
            "error: Invalid timeout value. Timeout must be a single integer in seconds, or an integer "
            "followed by a corresponding time unit (e.g. 1s | 2m | 3h)"
        ) from error


def is_shell(command: list[str]) -> bool:
    """Whether a command is a shell without a script, which would wait for input."""
    return len(command) == 1 and command[0].rpartition("/")[2] in SHELLS


def exec_hint(pod: str, namespace: str, container: str, shell: str) -> str:
    """Return the command that opens a shell in a container. The terminal of the page runs it."""
    return f"To enter it: kubectl exec -it {pod} -n {namespace} -c {container} -- {shell}"
