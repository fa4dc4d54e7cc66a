"""Namespace: a scope for names."""

from ..document import Document, without
from ..resource import AGE, ALL_VERBS, NAME, Column, Field, Resource

NAME_LABEL = "kubernetes.io/metadata.name"
IMMORTAL = ("default", "kube-system", "kube-public")


class Namespace(Resource):
    """A scope for names. Deleting it deletes everything in it."""

    __slots__ = ()
    api_version, kind, plural, singular, short = "v1", "Namespace", "namespaces", "namespace", ("ns",)
    namespaced = False
    subresources = ("status", "finalize")
    verbs = tuple(verb for verb in ALL_VERBS if verb != "deletecollection")
    deletes_contents = True
    name_rule = "label"
    selectable = ("status.phase",)

    phase = Field("status.phase", str, default="Active")

    columns = (NAME, Column("Status", lambda namespace, now: namespace.phase), AGE)

    @classmethod
    def prepare_for_create(cls, document: Document) -> Document:
        return {**document, "spec": {"finalizers": ["kubernetes"]}, "status": {"phase": "Active"}}

    @classmethod
    def prepare_for_update(cls, document: Document, current: Document) -> Document:
        """Only the subresource `finalize` changes the spec."""
        return (
            document if document.get("spec") == current.get("spec") else {**document, "spec": current["spec"]}
        )

    @classmethod
    def prepare_for_delete(cls, document: Document) -> Document:
        document = without(document, "metadata.deletionGracePeriodSeconds")
        return {**document, "status": {**(document.get("status") or {}), "phase": "Terminating"}}

    @classmethod
    def has_own_finalizers(cls, document: Document) -> bool:
        return bool(document["spec"].get("finalizers"))

    @classmethod
    def defaulted(cls, document: Document) -> Document:
        metadata = document["metadata"]
        labels = metadata.get("labels") or {}
        if labels.get(NAME_LABEL) == metadata.get("name"):
            return document
        return {**document, "metadata": {**metadata, "labels": {**labels, NAME_LABEL: metadata.get("name")}}}
