"""`kubectl rollout`: restarts, pauses, resumes or undoes the rollout of a Deployment, or prints its status or
history.

Source: `k8s.io/kubectl/pkg/polymorphichelpers/rollout_status.go`, `objectrestarter.go`, `objectpauser.go`,
`history.go`, `rollback.go`.

Simplified: `history`, `undo`, `pause` and `resume` know only Deployments.
"""

from ...api.document import Document, get, without
from ...api.resource import Resource
from ...api.resources import Deployment, ReplicaSet
from ...api.resources.deployment import REVISION
from ...api.selectors import format_selector, from_label_selector
from ...api.times import timestamp
from ...client.client import Reply
from ..descriptions.containers import template
from ..descriptions.text import LAST_APPLIED, prepared
from ..parser import UsageError, int_or_string
from ..rollout_status import VIEWERS, Failed
from ..stream import Stream
from ..verb import REQUEST_TIMEOUT, TIMEOUT_MAX, Verb

RESTARTED_AT = "kubectl.kubernetes.io/restartedAt"
CHANGE_CAUSE = "kubernetes.io/change-cause"
HASH = "pod-template-hash"
NOT_COPIED = (  # annotations that a rollback leaves as they are
    LAST_APPLIED,
    REVISION,
    "deployment.kubernetes.io/revision-history",
    "deployment.kubernetes.io/desired-replicas",
    "deployment.kubernetes.io/max-replicas",
    "deprecated.deployment.rollback.to",
)
ACTIONS = ("restart", "status", "pause", "resume", "history", "undo")
RESTARTED = ("Deployment", "DaemonSet", "StatefulSet")


class Rollout(Verb):
    """Controls the rollout of a Deployment."""

    usage = (
        "kubectl rollout restart|status|pause|resume|history|undo deployment/NAME "
        "[--revision=N] [--to-revision=N]"
    )
    flags = ("selector", "watch", "timeout", "revision", "to-revision")

    def check(self) -> None:
        self.action, *words = self.arguments.words or [""]
        if self.action not in ACTIONS:
            raise UsageError(
                f"error: unknown command \"{self.action}\"\nSee 'kubectl rollout -h' for help and examples"
            )
        if not words:
            raise UsageError("error: required resource not specified")
        self.revision = self.arguments.number("revision" if self.action == "history" else "to-revision") or 0
        self.limit = min(self.arguments.duration("timeout"), TIMEOUT_MAX)
        self.set_targets(words)

    def begin(self) -> None:
        self.visit_all()

    def process(self, document: Document, kind: type[Resource], name: str) -> None:
        if self.action == "restart" and kind.kind in RESTARTED:
            self.restart(kind, Deployment(document))
        elif self.action == "status" and kind.kind in VIEWERS:
            self.follow(document, kind)
        elif kind is not Deployment:
            self.print_error(f"error: {refusal(self.action, kind, name)}")
        elif self.action in ("history", "undo"):
            self.list_revisions(document)
        else:
            getattr(self, self.action)(Deployment(document))

    def restart(self, kind: type[Resource], deployment: Deployment) -> None:
        """Replace all pods by changing an annotation in the template."""
        if deployment.paused:
            self.print_error("error: can't restart paused deployment (run rollout resume first)")
            return
        now = timestamp(self.kubectl.now)
        if get(deployment.document, ("spec", "template", "metadata", "annotations", RESTARTED_AT)) == now:
            self.print_error(
                "error: if restart has already been triggered within the past second, please wait before "
                "attempting to trigger another"
            )
            return
        change = {"metadata": {"annotations": {RESTARTED_AT: now}}}
        self.change(kind, deployment.name, {"spec": {"template": change}}, "restarted")

    def pause(self, deployment: Deployment) -> None:
        """Pause the rollout: changes of the template have no effect until it is resumed."""
        if deployment.paused:
            self.print_error(f'error: deployments.apps "{deployment.name}" is already paused')
        else:
            self.change(Deployment, deployment.name, {"spec": {"paused": True}}, "paused")

    def resume(self, deployment: Deployment) -> None:
        """Resume the rollout."""
        if deployment.paused:
            self.change(Deployment, deployment.name, {"spec": {"paused": None}}, "resumed")
        else:
            self.print_error(f'error: deployments.apps "{deployment.name}" is not paused')

    def follow(self, document: Document, kind: type[Resource]) -> None:
        """Print the status of the rollout until it is complete."""
        if self.print_status(document, kind) or self.arguments.flags.get("watch") == "false":
            return
        self.flush()
        name, version = document["metadata"]["name"], document["metadata"]["resourceVersion"]
        options = {"fieldSelector": f"metadata.name={name}", "resourceVersion": version}
        stream = Stream(self, kind.plural, self.namespace, options, self.changed_to, kind)
        if self.limit:
            self.kubectl.after(self.limit, self.late, stream, self.because)

    def changed_to(self, type_: str, document: Document, stream: Stream) -> None:
        """Print what has changed."""
        if type_ == "DELETED":
            self.print_error("error: object has been deleted")
            stream.ended("")
        elif self.print_status(document, stream.argument):
            stream.ended("")

    def print_status(self, document: Document, kind: type[Resource]) -> bool:
        """Print the status, and return whether nothing more will follow."""
        try:
            message, is_over = VIEWERS[kind.kind](document)
        except Failed as failure:
            self.print_error(f"error: {failure}")
            return True
        self.output(message)
        return is_over

    def late(self, stream: Stream) -> None:
        """End the command when its time-out has passed."""
        if stream in self.streams:
            self.print_error("error: timed out waiting for the condition")
            stream.ended("")

    # The history

    def list_revisions(self, deployment: Document) -> None:
        """Ask for the ReplicaSets of a Deployment: each holds the template of one revision."""
        self.pending += 1
        self.client.list(
            ReplicaSet.plural,
            self.namespace,
            {"labelSelector": format_selector(from_label_selector(deployment["spec"]["selector"]))},
            then=self.revisions_listed,
            argument=deployment,
            because=self.because,
            timeout=REQUEST_TIMEOUT,
        )

    def revisions_listed(self, reply: Reply, deployment: Document) -> None:
        """Print the revisions, or go back to one."""
        if reply.ok:
            own = [ReplicaSet(each) for each in reply.body["items"]]
            uid = deployment["metadata"]["uid"]
            revisions = {
                number: each.document
                for each in own
                if isinstance(number := int_or_string(each.annotations.get(REVISION, "0")), int)
                if (each.controller or {}).get("uid") == uid
            }
            (self.show_history if self.action == "history" else self.undo)(Deployment(deployment), revisions)
        else:
            self.print_refusal(reply)
        self.request_done()

    def show_history(self, deployment: Deployment, revisions: dict[int, Document]) -> None:
        """Print all revisions, or the template of one."""
        name = f"deployment.apps/{deployment.name}"
        if self.revision:
            if self.revision not in revisions:
                self.print_error("error: unable to find the specified revision")
                return
            with self.printing():
                lines = template(prepared(revisions[self.revision]))
                self.output("\n".join((f"{name} with revision #{self.revision}", *lines)))
            return
        rows = [
            f"{revision:<10}{get(found, ('metadata', 'annotations', CHANGE_CAUSE)) or '<none>'}"
            for revision, found in sorted(revisions.items())
        ]
        self.output("\n".join((name, "REVISION  CHANGE-CAUSE", *rows)))

    def undo(self, deployment: Deployment, revisions: dict[int, Document]) -> None:
        """Give the Deployment the template of an earlier revision."""
        if deployment.paused:
            self.print_error(
                "error: you cannot rollback a paused deployment; resume it first with "
                "'kubectl rollout resume' and try again"
            )
            return
        latest = sorted(revisions)
        wanted = self.revision or (latest[-2] if len(latest) > 1 else 0)
        if wanted not in revisions:
            self.print_error(
                f"error: unable to find specified revision {wanted} in history"
                if wanted
                else f'error: no rollout history found for deployment "{deployment.name}"'
            )
            return
        source = revisions[wanted]
        found = without(source["spec"]["template"], ("metadata", "labels", HASH))
        if found == deployment.template:
            operation = f"skipped rollback (current template already matches revision {wanted})"
            self.output(f"deployment.apps/{deployment.name} {operation}")
            return
        annotations = {key: value for key, value in deployment.annotations.items() if key in NOT_COPIED}
        earlier = source["metadata"].get("annotations") or {}
        annotations |= {key: value for key, value in earlier.items() if key not in NOT_COPIED}
        patch = [
            {"op": "replace", "path": "/spec/template", "value": found},
            {"op": "replace", "path": "/metadata/annotations", "value": annotations},
        ]
        self.change(Deployment, deployment.name, patch, "rolled back", patch_type="json")


def refusal(action: str, kind: type[Resource], name: str) -> str:
    """Why an action is not possible for an object of this kind."""
    verb = {"restart": "restarting", "pause": "pausing", "resume": "resuming"}.get(action)
    if verb:
        return f'{kind.qualified()} "{name}" {verb} is not supported'
    viewer = {"status": "status viewer", "history": "history viewer", "undo": "rollbacker"}[action]
    return f"no {viewer} has been implemented for {kind.kind}"
