"""`kubectl wait`: waits until objects meet a condition or are deleted.

Source: `k8s.io/kubectl/pkg/cmd/wait/wait.go`, `condition.go`, `json.go`, `delete.go`.
Simplified: it polls twice a second; the real one watches.
"""

from ...api import jsonpath
from ...api.document import Document, get
from ...api.resource import Resource
from ...client.client import Reply
from ...kernel.clock import ms
from ..parser import UsageError
from ..printers import full_name
from ..verb import TIMEOUT_MAX, TOO_LARGE, Verb

POLL = ms(500)
TIMEOUT = "30s"


class Wait(Verb):
    """Waits until objects meet a condition."""

    usage = (
        "kubectl wait TYPE/NAME|TYPE -l SELECTOR [--timeout=30s] "
        "--for=condition=Ready|delete|jsonpath='{.status.phase}'=Running"
    )
    flags = ("for", "timeout", "selector", "all")

    def check(self) -> None:
        self.read_condition(self.arguments.flags.get("for", ""))
        self.limit = min(self.arguments.duration("timeout", TIMEOUT), TIMEOUT_MAX)
        self.set_targets(self.arguments.words)

    def read_condition(self, text: str) -> None:
        """Set what to wait for. Raises UsageError."""
        self.what, _, rest = text.partition("=")
        self.name, self.value = "", "true"
        if self.what == "condition" and rest:
            name, equals, value = rest.partition("=")
            self.name, self.value = name.lower(), value.lower() if equals else "true"
        elif self.what == "jsonpath" and rest:
            path, _, value = rest.rpartition("}")
            if not path:
                path, _, value = rest.partition("=")
            self.value = value.removeprefix("=")
            try:
                self.template = jsonpath.parsed("{" + path.removeprefix("{") + "}")
            except jsonpath.Invalid as error:
                raise UsageError(f"error: {error}") from error
        elif text not in ("delete", "create"):
            raise UsageError(f'error: unrecognized condition: "{text}"')

    def begin(self) -> None:
        self.deadline = self.kubectl.world.now + self.limit
        self.visit_all()

    def handle_read(self, reply: Reply, target: tuple[type[Resource], str]) -> None:
        """Check an object, and check again later if it does not meet the condition yet."""
        kind, name = target
        is_missing = reply.reason == "NotFound"
        if not reply.ok and not (is_missing and self.what in ("delete", "create")):
            self.print_refusal(reply)
        elif is_missing if self.what == "delete" else reply.ok and self.is_met(reply.body):
            self.output(f"{full_name(kind, name)} condition met")
            if self.pending > 1:
                self.flush()
        elif self.kubectl.world.now >= self.deadline:
            self.print_error(f"error: timed out waiting for the condition on {kind.plural}/{name}")
        elif TOO_LARGE not in self.errors:
            self.pending += 1
            self.kubectl.after(POLL, self.poll, target, self.because)
        self.request_done()

    def poll(self, target: tuple[type[Resource], str]) -> None:
        """Read the object once more."""
        self.visit(*target)
        self.pending -= 1

    def is_met(self, document: Document) -> bool:
        """Whether the object meets the condition."""
        if self.what == "create":
            return True
        if self.what == "jsonpath":
            found = ""
            with self.printing():
                found = jsonpath.rendered(self.template, document)
            return found == self.value if self.value else bool(found)
        conditions = get(document, "status.conditions")
        return isinstance(conditions, list) and any(  # a custom resource can have anything there
            isinstance(each, dict)
            and str(each.get("type", "")).lower() == self.name
            and str(each.get("status", "")).lower() == self.value
            for each in conditions
        )
