"""`kubectl rollout`: restarts, pauses, resumes or undoes the rollout of a workload, or prints its status or
history.

Source: `k8s.io/kubectl/pkg/cmd/rollout`, `pkg/polymorphichelpers/objectrestarter.go`, `objectpauser.go`,
`history.go`, `rollback.go`.
"""

from ...api.custom_kinds import CustomResource
from ...api.document import Document, get, replaced, without
from ...api.resource import Resource
from ...api.resources import BY_KIND, Deployment, ReplicaSet
from ...api.resources.deployment import REVISION
from ...api.schema import conformed
from ...api.selectors import format_selector, selector_of
from ...api.times import timestamp
from ...client.client import Reply
from ..descriptions.containers import template
from ..descriptions.text import LAST_APPLIED, prepared
from ..flags import subcommands
from ..parser import UsageError, int_or_string
from ..printers import full_name
from ..rollout_status import VIEWERS, Failed
from ..verb import CHANGE_CAUSE, FILE_FLAGS, TIMEOUT_MAX, WRITE_FLAGS, Reference, Verb, make_reference
from ..waiting import Waiter

RESTARTED_AT = ("spec", "template", "metadata", "annotations", "kubectl.kubernetes.io/restartedAt")
CAUSE = ("metadata", "annotations", CHANGE_CAUSE)
HASH = ("metadata", "labels", "pod-template-hash")
NOT_COPIED = (  # annotations that a rollback leaves as they are
    LAST_APPLIED,
    REVISION,
    "deployment.kubernetes.io/revision-history",
    "deployment.kubernetes.io/desired-replicas",
    "deployment.kubernetes.io/max-replicas",
    "deprecated.deployment.rollback.to",
)
Revisions = dict[int, Document]  # ReplicaSets or ControllerRevisions, by their number


class Rollout(Verb):
    """Controls the rollout of a Deployment, a StatefulSet or a DaemonSet."""

    usage = (
        "kubectl rollout restart|status|pause|resume|history|undo TYPE/NAME [--revision=N] [--to-revision=N]"
    )
    flags = (*FILE_FLAGS, *WRITE_FLAGS, "selector", "watch", "timeout", "revision", "to-revision")

    def check(self) -> None:
        self.action, *words = self.arguments.words or [""]
        if self.action not in subcommands("rollout"):
            raise self.arguments.mistake(f'unknown command "{self.action}"')
        if not words and not self.has_files:
            raise UsageError("error: required resource not specified")
        self.revision = self.arguments.number("to-revision" if self.action == "undo" else "revision") or 0
        if self.revision < 0 and self.action != "undo":
            raise UsageError(f"error: revision must be a positive integer: {self.revision}")
        self.limit = min(self.arguments.duration("timeout") or TIMEOUT_MAX, TIMEOUT_MAX)
        self.followed: list[Reference] = []
        self.set_targets(words, needs_name=False)

    def begin(self) -> None:
        self.visit_all()

    def found_nothing(self) -> None:
        self.notice(f"No resources found in {self.namespace} namespace.")

    def process(self, document: Document, kind: type[Resource], name: str) -> None:
        is_known = kind.kind in VIEWERS and BY_KIND[kind.kind] is kind
        if not is_known or (self.action in ("pause", "resume") and kind is not Deployment):
            self.print_error(f"error: {unsupported_message(self.action, kind, name)}")
        elif self.action == "restart":
            self.restart(kind, document)
        elif self.action == "status":
            self.followed.append(make_reference(kind, document))
        elif self.action in ("history", "undo"):
            self.list_revisions(kind, document)
        else:
            self.set_paused(document, self.action == "pause")

    def restart(self, kind: type[Resource], document: Document) -> None:
        """Replace all pods by changing an annotation in the template."""
        name, now = document["metadata"]["name"], timestamp(self.terminal.now)
        if get(document, "spec.paused"):
            why = "can't restart paused deployment (run rollout resume first)"
            self.print_error(f'error: {kind.qualified()} "{name}" {why}')
        elif get(document, RESTARTED_AT) == now:
            self.print_error(
                f"error: failed to create patch for {name}: if restart has already been triggered within the "
                "past second, please wait before attempting to trigger another"
            )
        else:
            self.change(kind, document, replaced({}, RESTARTED_AT, now), "restarted")

    def set_paused(self, document: Document, is_paused: bool) -> None:
        """Pause or resume the rollout. While it is paused, changes of the template have no effect."""
        if get(document, "spec.paused", False) == is_paused:
            state = "already paused" if is_paused else "not paused"
            self.print_error(f'error: deployments.apps "{document["metadata"]["name"]}" is {state}')
        else:
            self.change(Deployment, document, {"spec": {"paused": is_paused or None}}, f"{self.action}d")

    def report_write(self, reply: Reply, target: Reference) -> None:
        undo = f"failed restoring revision {self.revision}: "
        self.print_failure(reply, undo if self.action == "undo" else "failed to patch: ")

    # The status

    def end(self) -> None:
        """Follow the rollouts first."""
        followed, self.followed = self.followed, []
        if followed:
            Waiter(self, self.print_status, names_objects=False).start(followed, self.limit)
        else:
            super().end()

    def print_status(self, target: Reference, document: Document | None) -> bool:
        """Print the status, and return whether nothing more will follow."""
        try:
            if document is None:
                raise Failed("object has been deleted")
            running = get(document, ("metadata", "annotations", REVISION), "0")
            if self.revision and target.kind is Deployment and str(self.revision) != running:
                raise Failed(
                    f"desired revision ({self.revision}) is different from the running revision ({running})"
                )
            message, is_over = VIEWERS[target.kind.kind](document)
        except Failed as failure:
            self.print_error(f"error: {failure}")
            return True
        self.output(message)
        if is_over or self.arguments.flags.get("watch") == "false":
            return True
        self.flush()
        return False

    # The history

    def list_revisions(self, kind: type[Resource], document: Document) -> None:
        """Ask for the objects that hold the earlier templates."""
        revision_kind = ReplicaSet if kind is Deployment else BY_KIND["ControllerRevision"]
        options = {"labelSelector": format_selector(selector_of(document))}
        target = Reference(revision_kind, "", document["metadata"]["namespace"])
        self.request("list", target, self.on_revisions_reply, (kind, document), options=options)

    def on_revisions_reply(self, reply: Reply, asked: tuple[type[Resource], Document]) -> None:
        """Print the revisions, or go back to one."""
        kind, document = asked
        if reply.ok:
            revisions = {
                number: item
                for item in reply.body["items"]
                if isinstance(number := revision_number(item), int)
                if (Resource(item).controller or {}).get("uid") == document["metadata"]["uid"]
            }
            with self.printing():
                (self.show_history if self.action == "history" else self.undo)(kind, document, revisions)
        else:
            self.print_refusal(reply)
        self.request_done()

    def show_history(self, kind: type[Resource], document: Document, revisions: Revisions) -> None:
        """Print all revisions, or the template of one. Raises UsageError."""
        name = full_name(kind, document["metadata"]["name"])
        if self.revision and self.revision not in revisions:
            raise UsageError("error: unable to find the specified revision")
        if self.format.name:
            for number in [self.revision] if self.revision else sorted(revisions):
                self.show(kind, revisions[number], "")
        elif self.revision:
            pod_template = template_of(revisions[self.revision])
            if kind is Deployment and get(revisions[self.revision], CAUSE):
                pod_template = replaced(pod_template, CAUSE, get(revisions[self.revision], CAUSE))
            self.output(f"{name} with revision #{self.revision}\n{describe_template(pod_template)}\n")
        elif revisions:
            rows = [
                f"{number:<10}{get(revision, CAUSE) or '<none>'}"
                for number, revision in sorted(revisions.items())
            ]
            self.output("\n".join((f"{name} ", "REVISION  CHANGE-CAUSE", *rows, "")))
        else:
            self.output(f"{name} \nNo rollout history found.")

    def undo(self, kind: type[Resource], document: Document, revisions: Revisions) -> None:
        """Give the workload the template of an earlier revision. Raises UsageError."""
        if not self.revision and len(revisions) < 2:
            raise UsageError(
                f'error: no rollout history found for deployment "{document["metadata"]["name"]}"'
                if kind is Deployment
                else "error: no last revision to roll back to"
            )
        wanted = self.revision or sorted(revisions)[-2]
        if wanted not in revisions:
            raise UsageError(f"error: unable to find specified revision {wanted} in history")
        source = revisions[wanted]
        pod_template = template_of(source)
        if self.dry_run == "client":
            self.show(
                kind,
                document,
                f"{'' if kind is Deployment else 'will roll back to '}{describe_template(pod_template)}\n",
            )
        elif get(document, "spec.paused"):
            raise UsageError(
                "error: you cannot rollback a paused deployment; resume it first with "
                "'kubectl rollout resume' and try again"
            )
        elif without(pod_template, HASH) == document["spec"]["template"]:
            skipped = f"skipped rollback (current template already matches revision {self.revision})"
            self.show(kind, document, skipped)
        elif kind is Deployment:
            self.change(kind, document, rollback_patch(document, source), "rolled back", patch_type="json")
        else:
            self.change(kind, document, source.get("data") or {}, "rolled back")


def revision_number(revision: Document) -> int | str:
    """Return the number of a revision; a text if it has none."""
    return revision.get("revision") or int_or_string(
        get(revision, ("metadata", "annotations", REVISION), "0")
    )


def template_of(revision: Document) -> Document:
    """Return the pod template in a revision. Raises UsageError."""
    if "spec" in revision:  # a ReplicaSet
        return revision["spec"]["template"]
    pod_template = get(revision, "data.spec.template")
    if not isinstance(pod_template, dict):
        raise UsageError(f"error: unable to parse history {revision['metadata']['name']}")
    return conformed("PodTemplate", {"template": without(pod_template, ("$patch",))})[0]["template"]


def describe_template(pod_template: Document) -> str:
    return "\n".join(template(prepared({"spec": {"template": pod_template}})))


def rollback_patch(deployment: Document, replica_set: Document) -> list[Document]:
    """Return the JSON patch that gives a Deployment the template and the annotations of a ReplicaSet."""
    current, earlier = (get(document, "metadata.annotations", {}) for document in (deployment, replica_set))
    annotations = {key: value for key, value in current.items() if key in NOT_COPIED}
    annotations |= {key: value for key, value in earlier.items() if key not in NOT_COPIED}
    return [
        {"op": "replace", "path": "/spec/template", "value": without(replica_set["spec"]["template"], HASH)},
        {"op": "add", "path": "/metadata/annotations", "value": annotations},
    ]


def unsupported_message(action: str, kind: type[Resource], name: str) -> str:
    """Why an action is not possible for an object of this kind."""
    if issubclass(kind, CustomResource):
        scheme = '"pkg/scheme/scheme.go:28"'
        return f'no kind "{kind.kind}" is registered for version "{kind.api_version}" in scheme {scheme}'
    verb = {"restart": "restarting", "pause": "pausing", "resume": "resuming"}.get(action)
    if verb:
        return f'{kind.qualified()} "{name}" {verb} is not supported'
    if action == "status":
        return f"no status viewer has been implemented for {kind.qualified_kind()}"
    viewer = "history viewer" if action == "history" else "rollbacker"
    return f'no {viewer} has been implemented for "{kind.qualified_kind()}"'
