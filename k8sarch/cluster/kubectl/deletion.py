"""The flags that say how to delete an object, for `delete`, `replace --force` and `apply --force`.

Source: `k8s.io/kubectl/pkg/cmd/delete/delete.go`, `delete_flags.go`.
"""

from collections.abc import Callable
from typing import Any

from ..api.document import Document
from ..client.client import Reply
from .parser import Arguments, UsageError
from .printers import full_name, qualified_singular
from .refusals import when
from .verb import DRY_RUNS, TIMEOUT_MAX, Reference, Verb
from .waiting import Waiter, is_gone

DELETE_FLAGS = ("cascade", "force", "grace-period", "timeout", "wait")
POLICIES = {
    "background": "Background",
    "foreground": "Foreground",
    "orphan": "Orphan",
    "true": "Background",
    "false": "Orphan",
}


class Deletion:
    """How a command deletes. `options`: those of its requests. Raises UsageError."""

    def __init__(self, verb: Verb) -> None:
        self.verb, arguments = verb, verb.arguments
        cascade = arguments.flags.get("cascade", "background")
        if cascade not in POLICIES:
            raise UsageError(
                f'error: invalid cascade value ({cascade}). Must be "background", "foreground", or "orphan"'
            )
        if cascade in ("true", "false"):
            new = POLICIES[cascade].lower()
            old = f"--cascade={cascade} is deprecated (boolean value)"
            verb.notice(f"warning: {old} and can be replaced with --cascade={new}.")
        self.options: dict[str, Any] = {"propagationPolicy": POLICIES[cascade]}
        if verb.dry_run == "server":
            self.options["dryRun"] = "All"
        grace = grace_period(arguments)
        if grace >= 0:
            self.options["gracePeriodSeconds"] = grace
        self.timeout = min(arguments.duration("timeout") or TIMEOUT_MAX, TIMEOUT_MAX)

    def report(self, target: Reference) -> None:
        """Print that an object is deleted."""
        verb = self.verb
        if verb.format.name == "name":
            verb.output(full_name(target.kind, target.name))
            return
        is_forced = verb.arguments.verb == "delete" and self.options.get("gracePeriodSeconds") == 0
        word = "force deleted" if is_forced else "deleted"
        place = f" from {target.namespace} namespace" if target.namespace else ""
        verb.output(
            f'{qualified_singular(target.kind)} "{target.name}" {word}{place}{DRY_RUNS[verb.dry_run]}'
        )

    def delete_and_wait(self, target: Reference, then: Callable[[Reference], None]) -> None:
        """Delete an object if it exists, and call `then(target)` when it is gone."""
        self.then = then
        self.verb.request("delete", target, self.deleted, target, options=self.options)

    def deleted(self, reply: Reply, target: Reference) -> None:
        if reply.ok and self.verb.arguments.verb == "replace":
            self.report(target)
        if reply.ok or reply.reason == "NotFound":
            Waiter(self.verb, is_gone, self.gone).start([target], self.timeout)
        else:
            self.verb.print_refusal(reply, when("deleting", target.source))
        self.verb.request_done()

    def gone(self, target: Reference, _: Document | None) -> None:
        with self.verb.printing():
            self.then(target)


def grace_period(arguments: Arguments) -> int:
    """Return the grace period in seconds, or -1 for the object's own. Raises UsageError."""
    asked = arguments.number("grace-period")
    grace, force = -1 if asked is None else asked, arguments.has("force") and arguments.verb != "apply"
    if arguments.has("now"):
        if grace != -1:
            raise UsageError("error: --now and --grace-period cannot be specified together")
        return 1
    if force and grace > 0:
        raise UsageError("error: --force and --grace-period greater than 0 cannot be specified together")
    if force and grace < 0:
        return 0
    return 1 if grace == 0 and not force else grace
