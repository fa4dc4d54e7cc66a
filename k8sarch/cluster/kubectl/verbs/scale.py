"""`kubectl scale`: changes the number of replicas."""

from ...api.document import Document, get
from ...api.resource import Resource
from ...client.client import Reply
from ..parser import UsageError
from ..verb import FILE_FLAGS, WRITE_FLAGS, Reference, Verb, make_reference


class Scale(Verb):
    """Changes the number of replicas."""

    usage = "kubectl scale TYPE NAME --replicas=N [--current-replicas=N]"
    flags = (
        "replicas",
        "current-replicas",
        "selector",
        "all",
        "resource-version",
        *FILE_FLAGS,
        *WRITE_FLAGS,
    )

    @property
    def default_manager(self) -> str:
        return "kubectl"

    def check(self) -> None:
        replicas, self.current = self.arguments.number("replicas"), self.arguments.number("current-replicas")
        if replicas is None:
            raise UsageError('error: required flag(s) "replicas" not set')
        if replicas < 0:
            raise UsageError(
                "error: The --replicas=COUNT flag is required, and COUNT must be greater than or equal to 0"
            )
        self.replicas = replicas
        self.set_targets(self.arguments.words)

    def begin(self) -> None:
        self.visit_all()

    def found_nothing(self) -> None:
        self.print_error("error: no objects passed to scale")

    def handle_read(self, reply: Reply, target: Reference) -> None:
        if reply.reason == "NotFound" and len(self.wanted) == 1:
            self.print_error(f"error: no objects passed to scale {reply.message}")
            self.request_done()
        else:
            super().handle_read(reply, target)

    def process(self, document: Document, kind: type[Resource], name: str) -> None:
        now = get(document, "spec.replicas", 1)
        if (
            self.current is not None
            and self.current >= 0
            and now != self.current
            and "scale" in kind.subresources
        ):
            self.print_error(f"error: Expected replicas to be {self.current}, was {now}")
        elif self.dry_run == "client":
            self.show(kind, document, "scaled")
        else:
            patch: Document = {"spec": {"replicas": self.replicas}}
            if "resource-version" in self.arguments.flags:
                patch["metadata"] = {"resourceVersion": self.arguments.flags["resource-version"]}
            target = make_reference(kind, document)._replace(manifest=document)
            options = {**self.write_options, "patchType": "merge"}
            self.request("patch", target, self.scaled, target, patch, options, "scale")

    def scaled(self, reply: Reply, target: Reference) -> None:
        """Print the object, not its Scale."""
        document = target.manifest or {}
        if not reply.ok:
            self.print_refusal(reply)
        elif self.arguments.has("record"):
            self.change(target.kind, document, {}, "scaled", patch_type="merge")
        else:
            self.show(target.kind, document, "scaled")
        self.request_done()
