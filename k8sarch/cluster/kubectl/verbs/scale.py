"""`kubectl scale`: changes the number of replicas."""

from ...api.document import Document, get
from ...api.resource import Resource
from ...client.client import Reply
from ..parser import UsageError
from ..verb import Verb


class Scale(Verb):
    """Changes the number of replicas."""

    usage = "kubectl scale TYPE NAME --replicas=N [--current-replicas=N]"
    flags = ("replicas", "current-replicas", "selector", "all")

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

    def handle_read(self, reply: Reply, target: tuple[type[Resource], str]) -> None:
        if reply.reason == "NotFound":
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
        else:
            self.change(kind, name, {"spec": {"replicas": self.replicas}}, "scaled", "scale", "merge")
