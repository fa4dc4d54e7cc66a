"""The base class of the verbs that make objects from files or flags, such as `create` and `expose`.

With `--dry-run=client` nothing is sent: `-o yaml` prints the manifest, which people save and edit.
Source: `k8s.io/kubectl/pkg/cmd/create/create.go`, `pkg/cmd/util/helpers.go` (GetValidationDirective),
`pkg/cmd/util/override_options.go`.
"""

from collections.abc import Callable, Sequence
from typing import Any

from ..api.document import Document, get, replaced
from ..api.errors import StatusError
from ..api.patches import patched
from ..api.resource import Resource
from ..apiserver.messages import Options
from ..client.client import OnReply
from .last_applied import with_last_applied
from .parser import BOOLEANS, UsageError, extract_objects, parse_json
from .printers import charge_values
from .verb import WRITE_FLAGS, Reference, Verb

CREATE_FLAGS = (*WRITE_FLAGS, "save-config", "validate")
OVERRIDE_FLAGS = ("overrides", "override-type")
PATCH_TYPES = ("json", "merge", "strategic")
VALIDATIONS = {"true": "Strict", "strict": "Strict", "warn": "Warn", "false": "Ignore", "ignore": "Ignore"}
# Go writes some fields even if they are empty.
EMPTY_STATUS: dict[str, Document] = {
    **dict.fromkeys(("Deployment", "Pod", "Job", "CronJob", "ResourceQuota", "Namespace"), {}),
    **dict.fromkeys(("Service", "Ingress"), {"loadBalancer": {}}),
    "HorizontalPodAutoscaler": {"currentMetrics": None, "desiredReplicas": 0},
    "PodDisruptionBudget": dict.fromkeys(
        ("currentHealthy", "desiredHealthy", "disruptionsAllowed", "expectedPods"), 0
    ),
}


class CreatingVerb(Verb):
    """A verb that creates objects, one after another, so that a namespace exists before its contents."""

    waiting: tuple[tuple[Callable[[Reference], None], Reference], ...] = ()  # the objects that come later

    def prepare(self) -> None:
        super().prepare()
        mode = self.arguments.flags.get("validate", "strict")
        if BOOLEANS.get(mode, mode) not in VALIDATIONS:
            raise UsageError(
                f'error: invalid - validate option "{mode}"; must be one of: strict (or true), warn, '
                "ignore (or false)"
            )
        self.validation = VALIDATIONS[BOOLEANS.get(mode, mode)]

    @property
    def write_options(self) -> Options:
        return {**super().write_options, "fieldValidation": self.validation}

    def send_each(self, send: Callable[[Reference], None], targets: Sequence[Reference]) -> None:
        """Call `send(target)` for each object, as soon as the requests for the previous one are done."""
        self.waiting = tuple((send, target) for target in targets)
        self.pending += 1
        self.request_done()

    def request_done(self) -> None:
        while self.pending == 1 and self.waiting:
            (send, target), self.waiting = self.waiting[0], self.waiting[1:]
            with self.printing():
                send(target)
        super().request_done()

    def apply_overrides(self, document: Document) -> Document:
        """Return an object with the changes of --overrides. Raises UsageError."""
        flags, kind = self.arguments.flags, document["kind"]
        patch_type = flags.get("override-type", "merge")
        if patch_type not in PATCH_TYPES:
            raise UsageError(f"error: invalid override type: {patch_type}")
        if not flags.get("overrides"):
            return document
        try:
            result = patched(kind, document, parse_json(flags["overrides"]), patch_type)
        except (UsageError, StatusError) as error:
            raise UsageError("error: Invalid JSON Patch") from error
        if not isinstance(result.get("metadata"), dict):
            raise UsageError("error: Invalid JSON Patch")
        return extract_objects([{**result, "kind": kind}])[0]

    def make(
        self, kind: type[Resource], document: Document, operation: str, then: OnReply | None = None
    ) -> None:
        """Create an object that was made from flags, or only print it with `--dry-run=client`."""
        if kind.namespaced and "namespace" in self.arguments.flags and self.arguments.verb != "autoscale":
            document = replaced(document, "metadata.namespace", self.namespace)
        namespace = get(document, "metadata.namespace") or self.namespace_for(kind)
        with self.printing():
            if self.dry_run == "client" or self.arguments.has("save-config"):
                document = add_go_empty_fields(document)
            self.create(
                Reference(kind, get(document, "metadata.name", ""), namespace, "", document), operation, then
            )

    def create(self, target: Reference, operation: str, then: OnReply | None = None) -> None:
        """Create the object of a manifest. `then` handles the reply; by default `written`."""
        document = self.annotated(target.manifest or {})
        if self.dry_run == "client":
            self.show(target.kind, document, operation)
        else:
            self.request(
                "create", target, then or self.written, (target, operation), document, self.write_options
            )

    def annotated(self, document: Document) -> Document:
        """Return an object with the annotations of --save-config and --record."""
        return self.recorded(with_last_applied(document) if self.arguments.has("save-config") else document)


def add_go_empty_fields(document: Document) -> Document:
    """Add the empty fields that Go writes to a manifest."""
    result = {"metadata": {}, **document}
    kind = document.get("kind", "")
    if kind in EMPTY_STATUS:
        result["status"] = EMPTY_STATUS[kind]
        result.setdefault("spec", {})
    if kind == "Deployment" and isinstance(result["spec"], dict):
        result["spec"] = {"strategy": {}, **result["spec"]}
    charge_values(result, 1)
    return add_nested_empty_fields(result)


def add_nested_empty_fields(value: Any) -> Any:
    """Add the empty fields that Go writes to each container and each template in a value."""
    if isinstance(value, list):
        return [add_nested_empty_fields(item) for item in value]
    if not isinstance(value, dict):
        return value
    result = {key: add_nested_empty_fields(item) for key, item in value.items()}
    if isinstance(result.get("containers"), list):
        result["containers"] = [
            {"resources": {}, **container} if isinstance(container, dict) else container
            for container in result["containers"]
        ]
    for part in ("template", "jobTemplate"):
        if isinstance(result.get(part), dict):
            result[part] = {"metadata": {}, **result[part]}
    return result
