"""`kubectl patch`: applies a patch in JSON or YAML to an object.

Source: `k8s.io/kubectl/pkg/cmd/patch/patch.go`.
"""

from typing import Any

from ...api.custom_kinds import CustomResource
from ...api.document import Document, without
from ...api.json_problems import find_json_error
from ...api.patches import patched
from ...api.resource import Resource
from ...api.yaml_documents import NotYaml, parse_yaml_documents
from ...client.client import Reply
from ..creating_verb import PATCH_TYPES
from ..parser import UsageError, parse_json
from ..verb import FILE_FLAGS, WRITE_FLAGS, Reference, Verb, make_reference


class Patch(Verb):
    """Applies a patch to objects."""

    usage = "kubectl patch TYPE NAME -p PATCH|--patch-file=FILE [--type=strategic|merge|json]"
    mentions_dry_run = False
    flags = (*FILE_FLAGS, *WRITE_FLAGS, "patch", "patch-file", "type", "subresource", "local")

    def check(self) -> None:
        flags = self.arguments.flags
        self.type = flags.get("type", "strategic").lower()
        if self.type not in PATCH_TYPES:
            raise UsageError(f'error: --type must be one of [{" ".join(PATCH_TYPES)}], not "{self.type}"')
        if flags.get("patch") and flags.get("patch-file"):
            raise UsageError("error: cannot specify --patch and --patch-file together")
        text = flags.get("patch") or self.arguments.files.get(flags.get("patch-file", ""))
        if not text:
            raise UsageError(
                "error: must specify --patch or --patch-file containing the contents of the patch"
            )
        self.content = parse_patch(text)
        self.set_targets(self.arguments.words)

    def begin(self) -> None:
        self.visit_all()

    def visit(self, target: Reference) -> None:
        if self.arguments.has("local"):
            super().visit(target)
        else:
            subresource = self.arguments.flags.get("subresource")
            self.request("get", target, self.handle_read, target, subresource=subresource)

    def process(self, document: Document, kind: type[Resource], name: str) -> None:
        patch = self.recorded(self.content) if isinstance(self.content, dict) else self.content
        if self.dry_run == "client" or self.arguments.has("local"):
            with self.printing():
                self.report(kind, document, patched(kind.kind, document, patch, self.type))
            return
        options, subresource = (
            {**self.write_options, "patchType": self.type},
            self.arguments.flags.get("subresource"),
        )
        self.request(
            "patch",
            make_reference(kind, document),
            self.patched,
            (kind, document),
            patch,
            options,
            subresource,
        )

    def patched(self, reply: Reply, asked: tuple[type[Resource], Document]) -> None:
        """Handle the reply for one object."""
        kind, before = asked
        if reply.ok:
            self.report(kind, before, reply.body)
        elif reply.reason == "UnsupportedMediaType" and issubclass(kind, CustomResource):
            type_name = f"{kind.api_version}, Kind={kind.kind}"
            self.print_failure(
                reply, f"application/strategic-merge-patch+json is not supported by {type_name}: "
            )
        else:
            self.print_refusal(reply)
        self.request_done()

    def report(self, kind: type[Resource], before: Document, after: Document) -> None:
        is_same = without(before, "metadata.managedFields") == without(after, "metadata.managedFields")
        if self.arguments.flags.get("subresource") == "scale" and not self.format.name:
            self.output(f"scale.autoscaling/{before['metadata']['name']} patched")
        else:
            self.show(kind, after, "patched (no change)" if is_same else "patched")


def parse_patch(text: str) -> Any:
    """Parse a patch. Raises UsageError."""
    if text.lstrip().startswith("{"):
        if problem := find_json_error(text):  # kubectl sends the text as it is
            raise UsageError(f"Error from server (BadRequest): {problem}")
        return parse_json(text)
    try:
        return next(iter(parse_yaml_documents(text)), None)
    except NotYaml as error:
        raise UsageError(f'error: unable to parse "{text}": yaml: {error}') from error
