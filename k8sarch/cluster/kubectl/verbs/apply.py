"""`kubectl apply -f - DOCUMENT`: creates or updates objects from manifests.

The manifest is stored in an annotation. The next apply compares three versions: fields that are missing from
the new manifest but were in the last one are removed; fields set by others are kept.

Source: `k8s.io/kubectl/pkg/cmd/apply`.

Simplified: server-side apply is missing, and errors do not repeat the file and the patch.
"""

from typing import Any, ClassVar

import orjson

from ...api.custom_kinds import CustomResource
from ...api.document import Document, without
from ...api.patches import hashable
from ...api.resource import Resource
from ...api.schema import ANY, Shape, shapes
from ...client.client import Reply
from ..creating_verb import CREATE_FLAGS, CreatingVerb
from ..descriptions.text import LAST_APPLIED
from ..parser import UsageError
from ..verb import REQUEST_TIMEOUT
from .create import no_file


class Apply(CreatingVerb):
    """Creates or updates objects from manifests."""

    usage = "kubectl apply -f - DOCUMENT [--dry-run=client|server]"
    flags: ClassVar[tuple[str, ...]] = ("filename", *CREATE_FLAGS)

    def check(self) -> None:
        self.read_dry_run()
        if self.arguments.words:
            raise UsageError(
                f"error: Unexpected args: [{' '.join(self.arguments.words)}]\n"
                "See 'kubectl apply -h' for help and examples"
            )
        if not self.arguments.documents:
            path = self.arguments.flags.get("filename")
            raise UsageError(
                "error: must specify one of -f and -k" if path is None else no_file(self.arguments)
            )
        self.described: list[tuple[type[Resource], str, Document]] = []
        for kind, document in self.manifests():
            name = (document.get("metadata") or {}).get("name")
            if not isinstance(name, str) or not name:
                raise UsageError(
                    "error: error when retrieving current configuration: resource name may not be empty"
                )
            self.described.append((kind, name, document))

    def begin(self) -> None:
        self.send_each(self.send, self.described)

    def send(self, kind: type[Resource], name: str, document: Document) -> None:
        """Get an object, to find out whether it exists."""
        self.client.get(
            kind.plural,
            name,
            self.namespace_of(kind, document),
            then=self.found,
            argument=(kind, name, document),
            because=self.because,
            timeout=REQUEST_TIMEOUT,
        )

    def namespace_of(self, kind: type[Resource], document: Document) -> str | None:
        """Return the namespace from the manifest, or the default one."""
        return document["metadata"].get("namespace") or self.namespace_for(kind)

    def written(self, document: Document) -> Document:
        """Return what is sent for a manifest."""
        return with_last_applied(document)

    def found(self, reply: Reply, wanted: tuple[type[Resource], str, Document]) -> None:
        """Create the object if it does not exist, or else patch it."""
        kind, name, document = wanted
        namespace = self.namespace_of(kind, document)
        written = self.written(document)
        options = {"fieldManager": "kubectl-client-side-apply", "fieldValidation": "Strict"}
        if self.dry_run == "server":
            options["dryRun"] = "All"
        if self.dry_run == "client" and (reply.ok or reply.reason == "NotFound"):
            self.show(kind, reply.body if reply.ok else document, "configured" if reply.ok else "created")
            self.request_done()
        elif reply.reason == "NotFound":
            self.client.create(
                kind.plural,
                written,
                namespace,
                then=self.applied,
                argument=(kind, None),
                because=self.because,
                timeout=REQUEST_TIMEOUT,
                options=options,
            )
        elif not reply.ok:
            self.applied(reply, (kind, None))
        else:
            last = (reply.body["metadata"].get("annotations") or {}).get(LAST_APPLIED)
            before = last_applied(last)
            is_custom = issubclass(kind, CustomResource)
            shape = ANY if is_custom else shapes().get(kind.kind, ANY)
            patch = difference(before, written, shape)
            self.client.patch(
                kind.plural,
                name,
                namespace,
                patch,
                kind="merge" if is_custom else "strategic",
                then=self.applied,
                argument=(kind, reply.body),
                because=self.because,
                timeout=REQUEST_TIMEOUT,
                options=options,
            )

    def applied(self, reply: Reply, done: tuple[type[Resource], Document | None]) -> None:
        """Handle the reply for one object. `done`: its kind, and the object before if there was one."""
        kind, was = done
        operation = "created"
        if reply.ok and was is not None:
            before, after = (without(each, ("metadata", "managedFields")) for each in (was, reply.body))
            operation = "unchanged" if before == after else "configured"
        self.made(reply, (kind, operation))


def last_applied(last: str | None) -> Document:
    """Return the last applied manifest. Return an empty dict if the annotation is missing or invalid."""
    try:
        before = orjson.loads(last) if last else {}
    except orjson.JSONDecodeError:
        return {}
    return before if isinstance(before, dict) else {}


def with_last_applied(document: Document) -> Document:
    """Return the manifest with itself in its last-applied annotation."""
    metadata = document["metadata"]
    annotations = {
        key: value for key, value in (metadata.get("annotations") or {}).items() if key != LAST_APPLIED
    }
    written = orjson.dumps(document, option=orjson.OPT_SORT_KEYS).decode() + "\n"
    return {**document, "metadata": {**metadata, "annotations": {**annotations, LAST_APPLIED: written}}}


def difference(before: Document, after: Document, shape: Shape) -> Document:
    """Return the strategic merge patch that sets everything in `after` and removes what is only in
    `before`."""
    patch: dict[str, Any] = {}
    for key, value in after.items():
        inner = shape.fields.get(key, ANY) if shape.kind == "struct" else shape.item or ANY
        was = before.get(key)
        if isinstance(value, dict):
            patch[key] = difference(was if isinstance(was, dict) else {}, value, inner)
        elif isinstance(value, list) and inner.is_merged and inner.merge_key:
            patch[key] = list_difference(was if isinstance(was, list) else [], value, inner)
        else:
            patch[key] = value
    patch |= {key: None for key in before if key not in after}
    return patch


def list_difference(before: list[Document], after: list[Document], shape: Shape) -> list[Document]:
    """Return the patch for a list whose items are merged by key."""
    key, item = shape.merge_key, shape.item or ANY
    were = {hashable(each.get(key)): each for each in before if isinstance(each, dict)}
    are = {hashable(each.get(key)) for each in after if isinstance(each, dict)}
    changes = [
        difference(were.get(hashable(each.get(key)), {}), each, item) if isinstance(each, dict) else each
        for each in after
    ]
    gone = [each.get(key) for name, each in were.items() if name not in are]
    return changes + [{"$patch": "delete", key: name} for name in gone]
