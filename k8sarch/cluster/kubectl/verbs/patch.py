"""`kubectl patch`: applies a patch from the command line to an object.

Simplified: the patch must be JSON; the real kubectl also accepts YAML.
"""

from ...api.document import Document
from ...api.json_problems import json_problem
from ...api.resource import Resource
from ...client.client import Reply
from ..parser import UsageError, json_of
from ..printers import full_name
from ..verb import REQUEST_TIMEOUT, Verb

TYPES = ("json", "merge", "strategic")


class Patch(Verb):
    """Applies a patch to objects."""

    usage = "kubectl patch TYPE NAME -p PATCH [--type=strategic|merge|json] [--subresource=NAME]"
    flags = ("patch", "type", "subresource")

    def check(self) -> None:
        self.type = self.arguments.flags.get("type", "strategic")
        if self.type not in TYPES:
            raise UsageError(
                f'error: --type must be one of {list(TYPES)}, not "{self.type}"'.replace("'", "")
            )
        text = self.arguments.flags.get("patch")
        if not text:
            raise UsageError(
                "error: must specify --patch or --patch-file containing the contents of the patch"
            )
        problem = json_problem(text)
        if problem:  # kubectl sends the text as it is
            raise UsageError(f"Error from server (BadRequest): {problem}")
        self.content = json_of(text)
        self.set_targets(self.arguments.words)

    def begin(self) -> None:
        self.visit_all()

    def process(self, document: Document, kind: type[Resource], name: str) -> None:
        self.pending += 1
        self.client.patch(
            kind.plural,
            name,
            self.namespace_for(kind),
            self.content,
            self.arguments.flags.get("subresource"),
            kind=self.type,
            then=self.patched,
            argument=(kind, name, document),
            because=self.because,
            timeout=REQUEST_TIMEOUT,
            options={"fieldManager": "kubectl-patch"},
        )

    def patched(self, reply: Reply, target: tuple[type[Resource], str, Document]) -> None:
        """Handle the reply for one object."""
        kind, name, document = target
        if reply.ok:
            is_same = reply.body == document
            self.output_written(reply, f"{full_name(kind, name)} patched{' (no change)' if is_same else ''}")
        else:
            self.print_refusal(reply)
        self.request_done()
