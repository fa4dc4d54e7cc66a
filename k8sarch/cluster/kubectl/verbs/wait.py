"""`kubectl wait`: waits until objects meet a condition, are created, or are deleted.

Source: `k8s.io/kubectl/pkg/cmd/wait/wait.go`, `condition.go`, `json.go`, `delete.go`.
"""

from ...api import jsonpath
from ...api.document import Document, get
from ...client.client import Reply
from ...kernel.clock import ms
from ..output import OUTPUT_FLAGS
from ..parser import UsageError
from ..verb import FILE_FLAGS, SELECTORS, TIMEOUT_MAX, TOO_LARGE, Reference, Verb
from ..waiting import Waiter, is_gone

TIMEOUT = "30s"
# A real kubelet notices a started container half a second later on average, and ours at once. Without this
# pause, the next command of a script would reach a fast server before it listens.
READY_PAUSE = ms(500)


class Wait(Verb):
    """Waits until objects meet a condition."""

    usage = (
        "kubectl wait TYPE/NAME|TYPE -l SELECTOR [--timeout=30s] "
        "--for=condition=Ready|create|delete|jsonpath='{.status.phase}'=Running"
    )
    flags = (*FILE_FLAGS, *SELECTORS, *OUTPUT_FLAGS, "for", "timeout", "all", "all-namespaces")

    def check(self) -> None:
        self.read_condition(self.arguments.flags.get("for", ""))
        is_endless = self.arguments.flags.get("timeout", "").startswith("-")
        self.limit = (
            TIMEOUT_MAX if is_endless else min(self.arguments.duration("timeout", TIMEOUT), TIMEOUT_MAX)
        )
        self.set_targets(self.arguments.words)
        self.awaited: list[Reference] = []

    def read_condition(self, text: str) -> None:
        """Set what to wait for. Raises UsageError."""
        self.what, _, rest = text.partition("=")
        self.what, self.name, self.value = self.what.lower(), "", "true"
        if self.what == "condition" and rest:
            name, equals, value = rest.partition("=")
            self.name, self.value = name.lower(), value.lower() if equals else "true"
        elif self.what == "jsonpath" and rest:
            path, _, value = rest.rpartition("}")
            if not path:
                path, _, value = rest.partition("=")
            self.value = value.removeprefix("=").strip("\"'")
            try:
                self.template = jsonpath.parse_template("{" + path.removeprefix("{") + "}")
            except jsonpath.Invalid as error:
                raise UsageError(f"error: {error}") from error
        elif text.lower() not in ("delete", "create"):
            raise UsageError(f'error: unrecognized condition: "{text}"')

    def begin(self) -> None:
        self.visit_all()

    def found_nothing(self) -> None:
        if self.what != "delete":
            self.print_error("error: no matching resources found")

    def handle_read(self, reply: Reply, target: Reference) -> None:
        """Keep an object to wait for."""
        if reply.ok:
            self.awaited.append(
                target._replace(manifest={"metadata": {"uid": reply.body["metadata"].get("uid")}})
            )
        elif reply.reason == "NotFound" and self.what == "create":
            self.awaited.append(target)
        elif reply.reason != "NotFound" or self.what != "delete":
            self.print_refusal(reply)
        self.request_done()

    def end(self) -> None:
        """Wait for the objects first."""
        awaited, self.awaited = self.awaited, []
        if awaited:
            pause = READY_PAUSE if self.name == "ready" else 0
            waiter = Waiter(self, self.is_met, self.met, names_objects=self.what != "create", pause=pause)
            waiter.start(awaited, self.limit)
        else:
            super().end()

    def met(self, target: Reference, document: Document | None) -> None:
        if TOO_LARGE not in self.errors:
            self.show(target.kind, document or {"metadata": {"name": target.name}}, "condition met")
        if len(self.wanted) > 1 or self.has_found:
            self.flush()

    def is_met(self, target: Reference, document: Document | None) -> bool:
        """Whether the object meets the condition."""
        if self.what == "delete":
            return is_gone(target, document)
        if document is None or self.what == "create":
            return document is not None
        if self.what == "jsonpath":
            with self.printing():
                text = jsonpath.render_template(self.template, document)
                return text == self.value if self.value else bool(text)
            return True  # it is too expensive, and the command has failed
        conditions = get(document, "status.conditions")
        return isinstance(conditions, list) and any(  # a custom resource can have anything there
            isinstance(condition, dict)
            and str(condition.get("type", "")).lower() == self.name
            and str(condition.get("status", "")).lower() == self.value
            and is_current(condition, document)
            for condition in conditions
        )


def is_current(condition: Document, document: Document) -> bool:
    """Whether a condition is about the present generation of its object, as far as one can tell."""
    observed = condition.get("observedGeneration", get(document, "status.observedGeneration"))
    # A static pod reports 0, which upstream leaves out of the JSON.
    return (
        not observed or not isinstance(observed, int) or observed >= get(document, "metadata.generation", 0)
    )
