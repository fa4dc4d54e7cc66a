"""StatefulSet: pods with names and storage of their own.

Source: `pkg/apis/apps/v1/defaults.go`, `pkg/apis/apps/validation/validation.go`.
"""

from collections.abc import Iterator

from ..document import Document
from ..errors import Problem, invalid, required, unsupported
from ..pod_spec import defaulted_template, pod_spec_problems
from ..resource import AGE, NAME, Column, Field, Resource, containers_cell, images_cell
from ..validation import immutable, workload_problems
from .deployment import resolve_int_or_percent, share_problems

ROLLING, ON_DELETE = "RollingUpdate", "OnDelete"
ORDERED, PARALLEL = "OrderedReady", "Parallel"
RETAIN, DELETE = "Retain", "Delete"
FIXED = ("selector", "volumeClaimTemplates", "serviceName", "podManagementPolicy")


class StatefulSet(Resource):
    """Keeps pods with fixed names running, each with its own storage."""

    __slots__ = ()
    api_version, kind, plural, singular, short = (
        "apps/v1",
        "StatefulSet",
        "statefulsets",
        "statefulset",
        ("sts",),
    )
    subresources = ("status", "scale")
    name_rule = "label"
    counts_generation = True
    categories = ("all",)

    replicas = Field("spec.replicas", int, default=1)
    selector = Field("spec.selector", dict)
    template = Field("spec.template", dict, default={})
    service_name = Field("spec.serviceName", str, default="")
    min_ready_seconds = Field("spec.minReadySeconds", int, default=0)
    revision_history_limit = Field("spec.revisionHistoryLimit", int, default=10)
    management = Field("spec.podManagementPolicy", str, default=ORDERED)
    strategy = Field("spec.updateStrategy.type", str, default=ROLLING)
    partition = Field("spec.updateStrategy.rollingUpdate.partition", int, default=0)
    max_unavailable = Field("spec.updateStrategy.rollingUpdate.maxUnavailable", object, default=1)
    first_ordinal = Field("spec.ordinals.start", int, default=0)
    claim_templates = Field("spec.volumeClaimTemplates", list, default=())
    claims_when_deleted = Field("spec.persistentVolumeClaimRetentionPolicy.whenDeleted", str, default=RETAIN)
    claims_when_scaled = Field("spec.persistentVolumeClaimRetentionPolicy.whenScaled", str, default=RETAIN)
    status_replicas = Field("status.replicas", int, default=0)
    ready_replicas = Field("status.readyReplicas", int, default=0)
    current_revision = Field("status.currentRevision", str, default="")

    columns = (
        NAME,
        Column("Ready", lambda stateful_set, now: f"{stateful_set.ready_replicas}/{stateful_set.replicas}"),
        AGE,
        Column("Containers", containers_cell, wide=True),
        Column("Images", images_cell, wide=True),
    )

    @classmethod
    def defaulted(cls, document: Document) -> Document:
        spec = document.get("spec") or {}
        filled = {
            "replicas": 1,
            "serviceName": "",
            "revisionHistoryLimit": 10,
            "podManagementPolicy": ORDERED,
            **spec,
        }
        strategy = {"type": ROLLING, **(spec.get("updateStrategy") or {})}
        # Upstream sets no defaults if the manifest has `type` but no `rollingUpdate`.
        is_chosen = "type" in (spec.get("updateStrategy") or {}) and "rollingUpdate" not in strategy
        if strategy["type"] == ROLLING and not is_chosen:
            rolling = strategy.get("rollingUpdate") or {}
            strategy["rollingUpdate"] = {"partition": 0, "maxUnavailable": 1, **rolling}
        filled["updateStrategy"] = strategy
        filled["persistentVolumeClaimRetentionPolicy"] = {
            "whenDeleted": RETAIN,
            "whenScaled": RETAIN,
            **(spec.get("persistentVolumeClaimRetentionPolicy") or {}),
        }
        if "template" in spec:
            filled["template"] = defaulted_template(spec["template"])
        if spec.get("volumeClaimTemplates"):
            filled["volumeClaimTemplates"] = [defaulted_claim(each) for each in spec["volumeClaimTemplates"]]
        return document if filled == spec else {**document, "spec": filled}

    @classmethod
    def prepare_for_create(cls, document: Document) -> Document:
        return {**document, "status": {"replicas": 0, "availableReplicas": 0}}

    def problems(self) -> Iterator[Problem]:
        spec = self.document["spec"]
        yield from workload_problems(spec, "StatefulSet")
        if "template" not in spec:
            yield required("spec.template")
        else:
            spec = self.template.get("spec") or {}
            names = dict.fromkeys(claim["metadata"].get("name") for claim in self.claim_templates)
            volumes = [each for each in spec.get("volumes") or () if each.get("name") not in names]
            volumes += [{"name": name, "persistentVolumeClaim": {}} for name in names]  # added to each pod
            yield from pod_spec_problems({**spec, "volumes": volumes}, "spec.template.spec")
        if self.management not in (ORDERED, PARALLEL):
            yield invalid("spec.podManagementPolicy", self.management, f"must be '{ORDERED}' or '{PARALLEL}'")
        if self.strategy not in (ROLLING, ON_DELETE):
            chosen = self.document["spec"]["updateStrategy"]
            yield invalid("spec.updateStrategy", chosen, f"must be '{ROLLING}' or '{ON_DELETE}'")
        path = "spec.updateStrategy.rollingUpdate.maxUnavailable"
        yield from share_problems(self.max_unavailable, path)
        if resolve_int_or_percent(self.max_unavailable, 100) == 0:
            yield invalid(path, self.max_unavailable, "cannot be 0")
        for path, number in (
            ("updateStrategy.rollingUpdate.partition", self.partition),
            ("ordinals.start", self.first_ordinal),
        ):
            if number < 0:
                yield invalid(f"spec.{path}", number, "must be greater than or equal to 0")
        for field, policy in (
            ("whenDeleted", self.claims_when_deleted),
            ("whenScaled", self.claims_when_scaled),
        ):
            if policy not in (RETAIN, DELETE):
                path = f"spec.persistentVolumeClaimRetentionPolicy.{field}"
                yield unsupported(path, policy, (RETAIN, DELETE))

    def problems_of_update(self, old: "StatefulSet") -> Iterator[Problem]:
        new_spec, old_spec = self.document["spec"], old.document["spec"]
        for field in FIXED:
            yield from immutable(f"spec.{field}", new_spec.get(field), old_spec.get(field))


def defaulted_claim(claim: Document) -> Document:
    """A claim template with all default values."""
    return {
        "apiVersion": "v1",
        "kind": "PersistentVolumeClaim",
        **claim,
        "metadata": claim.get("metadata") or {},
        "spec": {"volumeMode": "Filesystem", **(claim.get("spec") or {})},
        "status": {"phase": "Pending", **(claim.get("status") or {})},
    }
