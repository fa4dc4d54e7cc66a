"""`kubectl cordon`: marks nodes as unschedulable."""

from typing import ClassVar

from ...api.document import Document
from ...api.resource import Resource
from ...api.resources import Node
from ..verb import Verb


class Cordon(Verb):
    """Marks nodes as unschedulable."""

    usage = "kubectl cordon NODE…"
    flags: ClassVar[tuple[str, ...]] = ("selector", "dry-run")
    unschedulable: ClassVar[bool] = True

    @property
    def default_manager(self) -> str:
        return "kubectl"

    def check(self) -> None:
        words = [node_name(word) for word in self.arguments.words]
        if not words and not self.selectors:
            raise self.arguments.mistake(f"USAGE: {self.arguments.verb} NODE [flags]")
        if words and self.selectors:
            raise self.arguments.mistake("cannot specify both a node name and a --selector option")
        self.set_targets(["nodes", *words])

    def begin(self) -> None:
        self.visit_all()

    def process(self, document: Document, kind: type[Resource], name: str) -> None:
        word = "cordoned" if self.unschedulable else "uncordoned"
        if Node.unschedulable.of(document) == self.unschedulable:
            self.show(kind, document, f"already {word}")
        else:
            self.change(kind, document, {"spec": {"unschedulable": self.unschedulable or None}}, word)


def node_name(word: str) -> str:
    """Return the name from worker-1, node/worker-1, nodes/worker-1 or no/worker-1."""
    kind, slash, name = word.partition("/")
    return name if slash and kind in (Node.plural, Node.singular, *Node.short) else word
