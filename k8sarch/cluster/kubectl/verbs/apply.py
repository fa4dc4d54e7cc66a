"""`kubectl apply`: creates or updates objects from manifests.

By default kubectl computes a patch (see last_applied.py). With `--server-side` it sends the manifest, and the
API server merges it.

Source: `k8s.io/kubectl/pkg/cmd/apply` (apply.go, patcher.go, prune.go, apply_view_last_applied.go,
apply_set_last_applied.go), `pkg/util/prune/prune.go`.
"""

from typing import ClassVar, NamedTuple

from ...api.custom_kinds import CustomResource
from ...api.document import Document, get, replaced, without
from ...api.patches import patched
from ...api.resource import Resource
from ...api.schema import ANY, shapes
from ...client.client import Reply
from ..creating_verb import CreatingVerb
from ..deletion import DELETE_FLAGS, Deletion
from ..descriptions.text import LAST_APPLIED
from ..last_applied import ANNOTATION, annotation_for, last_applied, three_way_patch, with_last_applied
from ..output import MANAGED_FIELDS
from ..parser import UsageError, kind_of, resolve_kind, unsupported_error
from ..printers import document_text, go_json
from ..refusals import when
from ..verb import FILE_FLAGS, WRITE_FLAGS, Reference, make_reference

CONFLICT_ADVICE = """
Please review the fields above--they currently have other managers. Here
are the ways you can resolve this warning:
* If you intend to manage all of these fields, please re-run the apply
  command with the `--force-conflicts` flag.
* If you do not intend to manage all of the fields, please edit your
  manifest to remove references to the fields that should keep their
  current managers.
* You may co-own fields by updating your manifest to match the existing
  value; in this case, you'll become the manager if the other manager(s)
  stop managing the field (remove it from their configuration).
See https://kubernetes.io/docs/reference/using-api/server-side-apply/#conflicts"""
NO_ANNOTATION = (
    f"is missing the {LAST_APPLIED} annotation which is required by kubectl apply. kubectl apply should only "
    "be used on resources created declaratively by either kubectl create --save-config or kubectl apply. The "
    "missing annotation will be patched automatically."
)
DEFAULT_PRUNED_KINDS = (
    "cm ep pvc po rc secrets svc jobs cj ing ds deploy rs sts ns pv"  # without --prune-allowlist
)
APPLY_FLAGS = (*FILE_FLAGS, "selector", "server-side", "force-conflicts", "field-manager")


class PendingWrite(NamedTuple):
    """A request that applies one manifest."""

    target: Reference
    operation: str  # printed on success, such as "created"
    live: Document | None = None  # the object before the request
    error_context: str = ""  # printed before the error of the server


class Apply(CreatingVerb):
    """Creates or updates objects from manifests."""

    usage = (
        "kubectl apply -f FILE|-k FOLDER [--dry-run=client|server] [--server-side] [--prune -l SELECTOR]\n"
        "kubectl apply view-last-applied TYPE/NAME\n"
        "kubectl apply set-last-applied -f FILE"
    )
    flags: ClassVar[tuple[str, ...]] = (
        *(*APPLY_FLAGS, *WRITE_FLAGS, *DELETE_FLAGS),
        *("validate", "all", "prune", "prune-allowlist", "subresource", "create-annotation"),
    )

    @property
    def default_manager(self) -> str:
        return "kubectl" if self.arguments.has("server-side") else "kubectl-client-side-apply"

    def check(self) -> None:
        arguments = self.arguments
        self.action = arguments.path.partition(" ")[2]
        self.results: list[Document] = []
        self.has_pruned = False
        if self.action == "edit-last-applied":
            raise unsupported_error(f"kubectl {arguments.path}")
        if self.action:
            self.set_targets(arguments.words[1:])
            return
        if arguments.words:
            raise arguments.mistake(f"Unexpected args: [{' '.join(arguments.words)}]")
        if not self.has_files:
            raise UsageError("error: must specify one of -f and -k")
        self.check_flags()
        self.deletion = Deletion(self)
        self.wanted = self.manifests()
        self.pruned_kinds = [parse_allowlist_kind(text) for text in arguments.values("prune-allowlist")]
        if arguments.has("prune") and not self.pruned_kinds:
            self.pruned_kinds = [resolve_kind(word) for word in DEFAULT_PRUNED_KINDS.split()]

    def check_flags(self) -> None:
        """Raise UsageError for flags that contradict each other."""
        has = self.arguments.has
        is_server_side = has("server-side")
        mistakes = {
            "--force-conflicts only works with --server-side": has("force-conflicts") and not is_server_side,
            "--dry-run=client doesn't work with --server-side (did you mean --dry-run=server instead?)": (
                is_server_side and self.dry_run == "client"
            ),
            "--force cannot be used with --server-side": is_server_side and has("force"),
            "--dry-run=server cannot be used with --force": self.dry_run == "server" and has("force"),
            "cannot set --all and --selector at the same time": has("all") and has("selector"),
            "all resources selected for prune without explicitly passing --all. To prune all resources, pass "
            "the --all flag. If you did not mean to prune all resources, specify a label selector": (
                has("prune") and not has("all") and not has("selector")
            ),
            "--subresource can only be specified for --server-side": has("subresource")
            and not is_server_side,
        }
        for text, applies in mistakes.items():
            if applies:
                raise UsageError(f"error: {text}")

    def begin(self) -> None:
        if self.action == "view-last-applied":
            self.visit_all()
        else:
            self.send_each(self.send, self.wanted)

    def send(self, target: Reference) -> None:
        """Send the manifest, or get the object to find out whether it exists."""
        generate_name = get(target.manifest or {}, "metadata.generateName")
        if not target.name and generate_name:
            self.print_error(f"error: from {generate_name}: cannot use generate name with apply")
        elif not target.name:
            self.print_error(f"error: {retrieval_error_context(target)}resource name may not be empty")
        elif self.arguments.has("server-side"):
            self.send_manifest(target, live=None)
        else:
            self.fetch(target, self.on_get_reply)

    def send_manifest(self, target: Reference, live: Document | None) -> None:
        """Let the server apply the manifest."""
        options = {**self.write_options, "patchType": "apply", "force": self.arguments.has("force-conflicts")}
        write = PendingWrite(target, "serverside-applied", live)
        manifest = self.recorded(target.manifest or {})
        subresource = self.arguments.flags.get("subresource")
        self.request("patch", target, self.on_write_reply, write, manifest, options, subresource)

    def desired_object(self, target: Reference) -> Document:
        """Return what the object should become."""
        return with_last_applied(self.recorded(target.manifest or {}))

    def on_get_reply(self, reply: Reply, target: Reference) -> None:
        """Create the object if it does not exist, or else patch it."""
        with self.printing():
            if reply.ok and self.action:
                self.set_last_applied(target, reply.body)
            elif reply.ok:
                self.update(target, reply.body)
            elif reply.reason == "NotFound" and not self.action:
                self.create_object(target, "created")
            else:
                self.print_refusal(reply, retrieval_error_context(target))
        self.request_done()

    def create_object(self, target: Reference, operation: str) -> None:
        """Create an object."""
        document = self.desired_object(target)
        if self.dry_run == "client":
            self.report_applied(target, operation, live=None, result=document)
        else:
            write = PendingWrite(target, operation, error_context=when("creating", target.source))
            self.request("create", target, self.on_write_reply, write, document, self.write_options)

    def update(self, target: Reference, live: Document) -> None:
        """Patch an object that exists."""
        kind = target.kind
        self.check_live(target, live)
        is_custom = issubclass(kind, CustomResource)
        shape = ANY if is_custom else shapes().get(kind.kind, ANY)
        patch = three_way_patch(last_applied(live), self.desired_object(target), live, shape)
        patch_type = "merge" if is_custom else "strategic"
        if self.dry_run == "client":
            self.report_applied(target, "configured", live, patched(kind.kind, live, patch, patch_type))
        elif not patch:
            self.report_applied(target, "unchanged", live, live)
        else:
            context = f"error when applying patch:\n{go_json(patch)}\nto:\n{describe_target(target)}\n"
            context += f'for: "{target.source}": {when("patching", target.source)}'
            options = {**self.write_options, "patchType": patch_type}
            write = PendingWrite(target, "configured", live, context)
            self.request("patch", target, self.on_write_reply, write, patch, options)

    def check_live(self, target: Reference, live: Document) -> None:
        """Warn about an object that was not applied before."""
        if get(live, ANNOTATION) is None:
            self.warn(f"resource {target.kind.plural.partition('.')[0]}/{target.name} {NO_ANNOTATION}")

    def on_write_reply(self, reply: Reply, write: PendingWrite) -> None:
        """Report the result for one object. With --force, replace an object that cannot be patched."""
        target, operation, live, context = write
        if reply.ok:
            self.report_applied(target, operation, live, reply.body)
        elif reply.reason == "Conflict" and self.arguments.has("server-side"):
            self.refusal_causes = reply.because
            self.print_error(f"error: {reply.message}{CONFLICT_ADVICE}")
        elif live is not None and reply.reason in ("Conflict", "Invalid") and self.arguments.has("force"):
            self.deletion.delete_and_wait(target, self.recreate_object)
        else:
            self.print_refusal(reply, context)
        self.request_done()

    def recreate_object(self, target: Reference) -> None:
        self.create_object(target, "configured")

    def report_applied(
        self, target: Reference, operation: str, live: Document | None, result: Document
    ) -> None:
        """Report an object that was applied."""
        if get(result, "metadata.deletionTimestamp"):
            self.warn(f"Detected changes to resource {target.name} which is currently being deleted.")
        self.results.append(result)
        if not self.format.shows_objects:
            self.show(target.kind, result, operation)

    def end(self) -> None:
        """Prune, and then print the objects."""
        if self.arguments.has("prune") and not (self.has_pruned or self.has_failed):
            self.has_pruned = True
            self.send_each(self.list_prunable, self.prunable_collections())
            return
        if self.format.shows_objects and self.results:
            with self.printing():
                self.output(self.format.formatted(self.results, len(self.results) == 1))
        super().end()

    # --prune: delete what was applied earlier, and is missing from the manifests now

    def prunable_collections(self) -> list[Reference]:
        """Return the collections to look through."""
        namespaces = sorted({target.namespace for target in self.wanted if target.namespace})
        kinds = self.pruned_kinds
        return [
            *(Reference(kind, "", name) for name in namespaces for kind in kinds if kind.namespaced),
            *(Reference(kind, "", None) for kind in kinds if not kind.namespaced),
        ]

    def list_prunable(self, target: Reference) -> None:
        self.request("list", target, self.on_list_reply, target.kind, options=self.selectors)

    def on_list_reply(self, reply: Reply, kind: type[Resource]) -> None:
        """Delete the listed objects that were applied earlier, but not by this command."""
        applied_uids = {get(result, "metadata.uid") for result in self.results}
        if not reply.ok:
            self.print_failure(reply, f"error pruning {kind.api_version}, Kind={kind.kind}: ")
        documents = reply.body["items"] if reply.ok else ()
        for document in documents:
            if get(document, ANNOTATION) is None or document["metadata"]["uid"] in applied_uids:
                continue
            if self.dry_run == "client":
                self.show(kind, document, "pruned")
            else:
                target = make_reference(kind, document)._replace(manifest=document)
                self.request("delete", target, self.on_delete_reply, target, options=self.deletion.options)
        self.request_done()

    def on_delete_reply(self, reply: Reply, target: Reference) -> None:
        if reply.ok:
            self.show(target.kind, without(target.manifest or {}, MANAGED_FIELDS), "pruned")
        else:
            self.print_refusal(reply)
        self.request_done()

    # The subcommands

    def process(self, document: Document, kind: type[Resource], name: str) -> None:
        """Print the last applied manifest."""
        if get(document, ANNOTATION) is None:
            self.print_error(f"error: no last-applied-configuration annotation found on resource: {name}")
            return
        with self.printing():
            self.output(document_text([last_applied(document)], True, self.format.name or "yaml"))

    def set_last_applied(self, target: Reference, live: Document) -> None:
        if get(live, ANNOTATION) is None and not self.arguments.has("create-annotation"):
            raise self.arguments.mistake(
                f"no last-applied-configuration annotation found on resource: {target.name}, to create the "
                "annotation, run the command with --create-annotation"
            )
        patch = replaced({}, ANNOTATION, annotation_for(target.manifest or {}))
        self.change(target.kind, live, patch, "configured", patch_type="merge")


def parse_allowlist_kind(text: str) -> type[Resource]:
    """Parse a value of --prune-allowlist, such as core/v1/ConfigMap. Raises UsageError."""
    version, _, kind = text.rpartition("/")
    if text.count("/") != 2:
        raise UsageError(
            f"error: invalid GroupVersionKind format: {text}, please follow <group/version/kind>"
        )
    return kind_of({"apiVersion": version.removeprefix("core/"), "kind": kind})


def describe_target(target: Reference) -> str:
    """Return how the errors of apply name an object."""
    kind = target.kind
    version = kind.api_version if kind.group() else f"/{kind.api_version}"
    plural = kind.plural.partition(".")[0]
    return (
        f'Resource: "{version}, Resource={plural}", GroupVersionKind: "{version}, Kind={kind.kind}"\n'
        f'Name: "{target.name}", Namespace: "{target.namespace or ""}"'
    )


def retrieval_error_context(target: Reference) -> str:
    return (
        f"error when retrieving current configuration of:\n{describe_target(target)}\n"
        f'from server for: "{target.source}": '
    )
