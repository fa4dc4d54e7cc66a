"""The base class of the verbs that make objects from their flags, such as `create` and `expose`.

With `--dry-run=client` nothing is sent: `-o yaml` prints the manifest, which people save and edit.
Source: `k8s.io/kubectl/pkg/cmd/create/create.go`, `pkg/cmd/util/helpers.go` (GetDryRunStrategy).
"""

from collections.abc import Callable, Sequence
from typing import Any

from ..api.document import Document
from ..api.resource import Resource
from ..client.client import OnReply, Reply
from .parser import UsageError
from .printers import charge_values, document_text, full_name
from .verb import REQUEST_TIMEOUT, Verb

DRY_RUNS = ("none", "client", "server")
CREATE_FLAGS = ("dry-run", "output")
FORMATS = ("", "name", "json", "yaml")
# Go writes some fields even if they are empty.
EMPTY_STATUS: dict[str, Document] = {
    **dict.fromkeys(("Deployment", "Pod", "Job", "CronJob", "ResourceQuota", "Namespace"), {}),
    **dict.fromkeys(("Service", "Ingress"), {"loadBalancer": {}}),
    "PodDisruptionBudget": dict.fromkeys(
        ("currentHealthy", "desiredHealthy", "disruptionsAllowed", "expectedPods"), 0
    ),
}


class CreatingVerb(Verb):
    """A verb that creates objects, one after another, so that a namespace exists before its contents."""

    waiting: tuple[
        tuple[Callable[..., None], tuple[object, ...]], ...
    ] = ()  # calls for the objects that come later

    def send_each(self, send: Callable[..., None], objects: Sequence[tuple[object, ...]]) -> None:
        """Call `send(*object)` for each object, as soon as the requests for the previous one are done."""
        self.waiting = tuple((send, each) for each in objects)
        self.pending = len(objects)
        self.send_next()

    def send_next(self) -> None:
        """Send the requests for the next object, if there is one."""
        if self.waiting:
            (send, arguments), *rest = self.waiting
            self.waiting = tuple(rest)
            send(*arguments)

    def request_done(self) -> None:
        self.send_next()
        super().request_done()

    def read_dry_run(self) -> None:
        """Read the flags that all these verbs have. Raises UsageError."""
        self.dry_run = self.arguments.flags.get("dry-run", "none")
        if self.dry_run not in DRY_RUNS:
            raise UsageError(
                f'error: Invalid dry-run value ({self.dry_run}). Must be "none", "server", or "client".'
            )
        self.format = self.arguments.flags.get("output", "")
        if self.format not in FORMATS:
            raise UsageError(
                f'error: unable to match a printer suitable for the output format "{self.format}", '
                "allowed formats are: json,name,yaml"
            )

    def make(
        self, kind: type[Resource], document: Document, operation: str, then: OnReply | None = None
    ) -> None:
        """Create an object, or only print it with `--dry-run=client`. `then` handles the reply; by default
        `made`."""
        if self.dry_run == "client":
            if kind.namespaced and "namespace" in self.arguments.flags:
                document = {
                    **document,
                    "metadata": {"namespace": self.namespace, **document.get("metadata", {})},
                }
            with self.printing():
                self.show(kind, as_go_writes(document), operation)
            self.request_done()
            return
        options = {"fieldManager": f"kubectl-{self.arguments.verb}", "fieldValidation": "Strict"}
        if self.dry_run == "server":
            options["dryRun"] = "All"
        self.client.create(
            kind.plural,
            document,
            (document.get("metadata") or {}).get("namespace") or self.namespace_for(kind),
            then=then or self.made,
            argument=(kind, operation),
            because=self.because,
            timeout=REQUEST_TIMEOUT,
            options=options,
        )

    def made(self, reply: Reply, asked: tuple[type[Resource], str]) -> None:
        """Handle the reply for one object."""
        if reply.ok:
            self.print_warnings(reply)
            self.show(asked[0], reply.body, asked[1])
        else:
            self.print_refusal(reply)
        self.request_done()

    def show(self, kind: type[Resource], document: Document, operation: str) -> None:
        """Print the object in the chosen format, or a line such as "pod/web created"."""
        name = full_name(kind, document["metadata"].get("name", ""))
        if self.format in ("json", "yaml"):
            with self.printing():
                self.output(document_text([document], True, self.format))
        elif self.format == "name":
            self.output(name)
        else:
            how = {"client": " (dry run)", "server": " (server dry run)"}.get(self.dry_run, "")
            self.output(f"{name} {operation}{how}")


def as_go_writes(document: Document) -> Document:
    """Add the empty fields that Go writes to a manifest."""
    result = {"metadata": {}, **document}
    kind = document.get("kind", "")
    if kind in EMPTY_STATUS:
        result["status"] = EMPTY_STATUS[kind]
        result.setdefault("spec", {})
    if kind == "Deployment" and isinstance(result["spec"], dict):
        result["spec"] = {"strategy": {}, **result["spec"]}
    charge_values(result, 1)
    return filled(result)


def filled(value: Any) -> Any:
    """Add the empty fields that Go writes to each container and each template in a value."""
    if isinstance(value, list):
        return [filled(each) for each in value]
    if not isinstance(value, dict):
        return value
    found = {key: filled(each) for key, each in value.items()}
    if isinstance(found.get("containers"), list):
        found["containers"] = [
            {"resources": {}, **each} if isinstance(each, dict) else each for each in found["containers"]
        ]
    for part in ("template", "jobTemplate"):
        if isinstance(found.get(part), dict):
            found[part] = {"metadata": {}, **found[part]}
    return found
