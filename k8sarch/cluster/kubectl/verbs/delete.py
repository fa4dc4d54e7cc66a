"""`kubectl delete`: deletes objects, and waits until they are gone.

Source: `k8s.io/kubectl/pkg/cmd/delete/delete.go`.
"""

from ...client.client import Reply
from ..deletion import DELETE_FLAGS, Deletion
from ..refusals import when
from ..verb import FILE_FLAGS, SELECTORS, Reference, Verb
from ..waiting import Waiter, is_gone

IMMEDIATE = (
    "Immediate deletion does not wait for confirmation that the running resource has been terminated. The "
    "resource may continue to run on the cluster indefinitely."
)


class Delete(Verb):
    """Deletes objects."""

    usage = (
        "kubectl delete TYPE NAME…|-f FILE|-k FOLDER [--grace-period=SECONDS] [--force] [--wait=false] "
        "[--cascade=background|foreground|orphan]"
    )
    flags = (
        *(*FILE_FLAGS, *SELECTORS, *DELETE_FLAGS),
        *("all", "all-namespaces", "now", "ignore-not-found", "dry-run", "output", "raw"),
    )

    def check(self) -> None:
        if self.format.name not in ("", "name"):
            raise self.arguments.mistake(
                f"unexpected -o output mode: {self.format.name}. We only support '-o name'"
            )
        self.deletion = Deletion(self)
        self.set_targets(self.arguments.words)
        self.remaining: list[Reference] = []  # objects whose deletion has only begun
        is_selected = self.arguments.has("all") or bool(self.selectors)
        self.ignores_missing = (
            self.arguments.flags.get("ignore-not-found", str(is_selected).lower()) == "true"
        )

    def begin(self) -> None:
        if self.arguments.has("force") and self.deletion.options["gracePeriodSeconds"] == 0:
            self.warn(IMMEDIATE)
        self.visit_all()

    def found_nothing(self) -> None:
        self.output("No resources found")

    def visit(self, target: Reference) -> None:
        if not target.kind.namespaced and "namespace" in self.arguments.flags:
            self.warn("deleting cluster-scoped resources, not scoped to the provided namespace")
        if self.dry_run == "client":
            self.deletion.report(target)
        else:
            self.request("delete", target, self.deleted, target, options=self.deletion.options)

    def deleted(self, reply: Reply, target: Reference) -> None:
        """Handle the reply for one object."""
        if reply.ok:
            self.deletion.report(target)
            metadata = reply.body.get("metadata") or {}
            if metadata.get("deletionTimestamp"):
                self.remaining.append(target._replace(manifest={"metadata": {"uid": metadata["uid"]}}))
        elif reply.reason != "NotFound" or not self.ignores_missing:
            self.print_refusal(reply, when("deleting", target.source))
        self.request_done()

    def end(self) -> None:
        """Wait for the objects first, unless there was an error."""
        remaining, self.remaining = self.remaining, []
        waits = self.arguments.flags.get("wait") != "false" and self.dry_run == "none"
        if remaining and waits and not self.has_failed:
            self.flush()
            Waiter(self, is_gone, is_optional=True).start(remaining, self.deletion.timeout)
        else:
            super().end()
