"""`kubectl replace`: replaces objects with those in manifests.

Source: `k8s.io/kubectl/pkg/cmd/replace/replace.go`, `k8s.io/cli-runtime/pkg/resource/helper.go` (Replace).
Simplified: `--force` is missing.
"""

from ...api.document import Document
from ...api.resource import Resource
from ...client.client import Reply
from ..creating_verb import CREATE_FLAGS, CreatingVerb
from ..parser import UsageError
from ..verb import REQUEST_TIMEOUT
from .create import no_file


class Replace(CreatingVerb):
    """Replaces objects."""

    usage = "kubectl replace -f FILE"
    flags = ("filename", *CREATE_FLAGS)

    def check(self) -> None:
        self.read_dry_run()
        path = self.arguments.flags.get("filename")
        if not self.arguments.documents:
            raise UsageError(
                "error: must specify --filename to replace" if path is None else no_file(self.arguments)
            )
        self.described = self.manifests()
        if not all((document.get("metadata") or {}).get("name") for _, document in self.described):
            raise UsageError("error: resource name may not be empty")

    def begin(self) -> None:
        self.send_each(self.send, self.described)

    def send(self, kind: type[Resource], document: Document) -> None:
        """Replace an object. Without a version in the manifest, get the stored one first."""
        metadata = document["metadata"]
        namespace = metadata.get("namespace") or self.namespace_for(kind)
        wanted = {**document, "metadata": {**metadata, **({"namespace": namespace} if namespace else {})}}
        if metadata.get("resourceVersion"):
            self.put(kind, wanted)
            return
        self.client.get(
            kind.plural,
            metadata["name"],
            namespace,
            then=self.found,
            argument=(kind, wanted),
            because=self.because,
            timeout=REQUEST_TIMEOUT,
        )

    def found(self, reply: Reply, wanted: tuple[type[Resource], Document]) -> None:
        """Replace the stored version."""
        kind, document = wanted
        if reply.ok:
            version = {"resourceVersion": reply.body["metadata"]["resourceVersion"]}
            self.put(kind, {**document, "metadata": {**document["metadata"], **version}})
        else:
            self.print_refusal(reply)
            self.request_done()

    def put(self, kind: type[Resource], document: Document) -> None:
        """Send the object."""
        if self.dry_run == "client":
            self.show(kind, document, "replaced")
            self.request_done()
            return
        self.client.update(
            kind.plural,
            document,
            then=self.made,
            argument=(kind, "replaced"),
            because=self.because,
            timeout=REQUEST_TIMEOUT,
            options={
                "fieldManager": "kubectl-replace",
                "fieldValidation": "Strict",
                **({"dryRun": "All"} if self.dry_run == "server" else {}),
            },
        )
