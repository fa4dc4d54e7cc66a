"""DaemonSet: one pod of a template on each matching node."""

from collections.abc import Iterator

from ..document import Document, replaced
from ..errors import Problem, invalid, required, unsupported
from ..pod_spec import defaulted_template, pod_spec_problems
from ..resource import AGE, NAME, Column, Field, Resource, containers_cell, images_cell
from ..selectors import format_selector, from_label_selector
from ..validation import immutable, workload_problems
from .deployment import resolve_int_or_percent, share_problems

ROLLING, ON_DELETE = "RollingUpdate", "OnDelete"
TEMPLATE_GENERATION = "deprecated.daemonset.template.generation"


class DaemonSet(Resource):
    """Keeps one pod of a template running on each node that matches it."""

    __slots__ = ()
    api_version, kind, plural, singular, short = "apps/v1", "DaemonSet", "daemonsets", "daemonset", ("ds",)
    subresources = ("status",)
    counts_generation = True
    categories = ("all",)

    selector = Field("spec.selector", dict)
    template = Field("spec.template", dict, default={})
    min_ready_seconds = Field("spec.minReadySeconds", int, default=0)
    revision_history_limit = Field("spec.revisionHistoryLimit", int, default=10)
    strategy = Field("spec.updateStrategy.type", str, default=ROLLING)
    max_surge = Field("spec.updateStrategy.rollingUpdate.maxSurge", object, default=0)
    max_unavailable = Field("spec.updateStrategy.rollingUpdate.maxUnavailable", object, default=1)
    desired = Field("status.desiredNumberScheduled", int, default=0)
    current = Field("status.currentNumberScheduled", int, default=0)
    ready = Field("status.numberReady", int, default=0)
    updated = Field("status.updatedNumberScheduled", int, default=0)
    available = Field("status.numberAvailable", int, default=0)

    columns = (
        NAME,
        Column("Desired", lambda daemon_set, now: daemon_set.desired, type="integer"),
        Column("Current", lambda daemon_set, now: daemon_set.current, type="integer"),
        Column("Ready", lambda daemon_set, now: daemon_set.ready, type="integer"),
        Column("Up-to-date", lambda daemon_set, now: daemon_set.updated, type="integer"),
        Column("Available", lambda daemon_set, now: daemon_set.available, type="integer"),
        Column(
            "Node Selector",
            lambda daemon_set, now: ",".join(map("=".join, daemon_set.node_selector.items())) or "<none>",
        ),
        AGE,
        Column("Containers", containers_cell, wide=True),
        Column("Images", images_cell, wide=True),
        Column(
            "Selector",
            lambda daemon_set, now: format_selector(from_label_selector(daemon_set.selector)),
            wide=True,
        ),
    )

    @property
    def node_selector(self) -> Document:
        return (self.template.get("spec") or {}).get("nodeSelector") or {}

    @property
    def template_generation(self) -> str:
        """How often the template was changed, plus one."""
        return self.annotations.get(TEMPLATE_GENERATION, "1")

    @classmethod
    def defaulted(cls, document: Document) -> Document:
        spec = document.get("spec") or {}
        filled = {"revisionHistoryLimit": 10, **spec}
        strategy = {"type": ROLLING, **(spec.get("updateStrategy") or {})}
        if strategy["type"] == ROLLING:
            rolling = strategy.get("rollingUpdate") or {}
            strategy["rollingUpdate"] = {"maxUnavailable": 1, "maxSurge": 0, **rolling}
        filled["updateStrategy"] = strategy
        if "template" in spec:
            filled["template"] = defaulted_template(spec["template"])
        return document if filled == spec else {**document, "spec": filled}

    @classmethod
    def prepare_for_create(cls, document: Document) -> Document:
        status = dict.fromkeys(
            ("currentNumberScheduled", "desiredNumberScheduled", "numberMisscheduled", "numberReady"), 0
        )
        document = replaced(document, ("metadata", "annotations", TEMPLATE_GENERATION), "1")
        return {**document, "status": status}

    @classmethod
    def prepare_for_update(cls, document: Document, current: Document) -> Document:
        generation = int(DaemonSet(current).template_generation)
        if DaemonSet(cls.defaulted(document)).template != DaemonSet(current).template:
            generation += 1
        return replaced(document, ("metadata", "annotations", TEMPLATE_GENERATION), str(generation))

    def problems(self) -> Iterator[Problem]:
        spec = self.document["spec"]
        yield from workload_problems(spec, "DaemonSet")
        if "template" not in spec:
            yield required("spec.template")
        else:
            yield from pod_spec_problems(self.template.get("spec") or {}, "spec.template.spec")
        yield from strategy_problems(spec.get("updateStrategy") or {})

    def problems_of_update(self, old: "DaemonSet") -> Iterator[Problem]:
        yield from immutable("spec.selector", self.selector, old.selector)


def strategy_problems(strategy: Document) -> Iterator[Problem]:
    """Validate the update strategy."""
    kind, rolling = strategy.get("type", ROLLING), strategy.get("rollingUpdate") or {}
    if kind not in (ROLLING, ON_DELETE):
        yield unsupported("spec.updateStrategy.type", kind, (ON_DELETE, ROLLING))
    elif kind == ROLLING:
        path = "spec.updateStrategy.rollingUpdate"
        unavailable, surge = rolling.get("maxUnavailable", 0), rolling.get("maxSurge", 0)
        yield from share_problems(unavailable, f"{path}.maxUnavailable")
        yield from share_problems(surge, f"{path}.maxSurge")
        amounts = resolve_int_or_percent(unavailable, 100), resolve_int_or_percent(surge, 100)
        if all(amounts):
            yield invalid(f"{path}.maxSurge", surge, "may not be set when maxUnavailable is non-zero")
        elif amounts == (0, 0):
            yield required(f"{path}.maxUnavailable", "cannot be 0 when maxSurge is 0")
