"""`kubectl replace`: replaces objects with those in manifests. With `--force`, it deletes them first.

Source: `k8s.io/kubectl/pkg/cmd/replace/replace.go`, `k8s.io/cli-runtime/pkg/resource/helper.go` (Replace).
"""

from ...api.document import get, replaced, without
from ...client.client import Reply
from ..creating_verb import CREATE_FLAGS, CreatingVerb
from ..deletion import DELETE_FLAGS, Deletion
from ..parser import UsageError
from ..refusals import when
from ..verb import FILE_FLAGS, Reference

VERSION = "metadata.resourceVersion"


class Replace(CreatingVerb):
    """Replaces objects."""

    usage = "kubectl replace -f FILE [--force]"
    flags = (*FILE_FLAGS, *CREATE_FLAGS, *DELETE_FLAGS, "subresource", "raw")

    def check(self) -> None:
        if not self.has_files:
            raise UsageError("error: must specify one of -f and -k")
        for flag in ("grace-period", "timeout"):
            if flag in self.arguments.flags and not self.arguments.has("force"):
                raise UsageError(f"error: --{flag} must have --force specified")
        if self.arguments.has("force") and self.dry_run != "none":
            raise UsageError("error: --dry-run can not be used when --force is set")
        self.deletion = Deletion(self)
        self.deletion.options.pop("gracePeriodSeconds", None)
        grace = self.arguments.number("grace-period")
        if grace is not None and grace >= 0:
            self.deletion.options["gracePeriodSeconds"] = max(grace, 1)
        self.set_targets([])

    def begin(self) -> None:
        self.send_each(self.send, self.wanted)

    def send(self, target: Reference) -> None:
        """Replace an object. Without a version in the manifest, get the stored one first."""
        manifest = target.manifest or {}
        if self.arguments.has("force"):
            self.deletion.delete_and_wait(target, self.create_again)
        elif self.dry_run == "client":
            self.show(target.kind, manifest, "replaced")
        elif get(manifest, VERSION):
            self.put(target)
        else:
            self.fetch(target, self.found)

    def create_again(self, target: Reference) -> None:
        self.create(target._replace(source="", manifest=without(target.manifest or {}, VERSION)), "replaced")

    def found(self, reply: Reply, target: Reference) -> None:
        """Replace the stored version. If there is none, the server says so again."""
        if reply.ok:
            target = target._replace(
                manifest=replaced(target.manifest or {}, VERSION, get(reply.body, VERSION))
            )
        self.put(target)
        self.request_done()

    def put(self, target: Reference) -> None:
        """Send the object."""
        document, part = self.annotated(target.manifest or {}), self.arguments.flags.get("subresource")
        self.request("update", target, self.written, (target, "replaced"), document, self.write_options, part)

    def report_write(self, reply: Reply, target: Reference) -> None:
        self.print_refusal(reply, when("replacing", target.source))
