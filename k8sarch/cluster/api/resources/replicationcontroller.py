"""ReplicationController: the predecessor of the ReplicaSet. Its selector is a plain map."""

from collections.abc import Iterator

from ..document import Document, replaced
from ..errors import Problem, invalid, required, unsupported
from ..pod_spec import defaulted_template, pod_spec_problems
from ..selectors import selector_of, selects
from .replicaset import ReplicaSet


class ReplicationController(ReplicaSet):
    """Keeps a number of pods of one template running, as a ReplicaSet does."""

    __slots__ = ()
    api_version, kind, plural, singular, short = (
        "v1",
        "ReplicationController",
        "replicationcontrollers",
        "replicationcontroller",
        ("rc",),
    )
    orphans_by_default = True
    selectable = ("status.replicas",)

    @classmethod
    def defaulted(cls, document: Document) -> Document:
        spec = document.get("spec") or {}
        filled = {"replicas": 1, **spec}
        labels = ((spec.get("template") or {}).get("metadata") or {}).get("labels")
        if "template" in spec:
            filled["template"] = defaulted_template(spec["template"])
        if labels and not spec.get("selector"):
            filled["selector"] = labels
        if labels and not document["metadata"].get("labels"):
            document = replaced(document, "metadata.labels", labels)
        return {**document, "spec": filled, "status": document.get("status") or {"replicas": 0}}

    def problems(self) -> Iterator[Problem]:
        if self.replicas < 0:
            yield invalid("spec.replicas", self.replicas, "must be greater than or equal to 0")
        labels = (self.template.get("metadata") or {}).get("labels") or {}
        if not self.selector:
            yield required("spec.selector")
        elif not selects(selector_of(self.document), labels):
            yield invalid(
                "spec.template.metadata.labels", labels, "`selector` does not match template `labels`"
            )
        if not self.template:
            yield required("spec.template")
            return
        pod = self.template.get("spec") or {}
        yield from pod_spec_problems(pod, "spec.template.spec")
        if pod.get("restartPolicy", "Always") != "Always":
            yield unsupported("spec.template.spec.restartPolicy", pod["restartPolicy"], ("Always",))

    def problems_of_update(self, old: ReplicaSet) -> Iterator[Problem]:
        """Unlike that of a ReplicaSet, the selector can change."""
        return iter(())
