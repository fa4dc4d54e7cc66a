"""PriorityClass: a name for a pod priority.

Source: `pkg/apis/scheduling/validation/validation.go`, `pkg/apis/scheduling/v1/helpers.go`.
"""

from collections.abc import Iterator

from ..document import Document
from ..errors import Problem, forbidden
from ..pod_spec import SYSTEM_CRITICAL
from ..resource import AGE, NAME, Column, Field, Resource
from ..validation import immutable

USER_VALUE_MAX = 1_000_000_000
SYSTEM_CLASSES = {"system-cluster-critical": SYSTEM_CRITICAL, "system-node-critical": 2_000_001_000}


class PriorityClass(Resource):
    """A name for a pod priority."""

    __slots__ = ()
    api_version, kind, plural, singular, short = (
        "scheduling.k8s.io/v1",
        "PriorityClass",
        "priorityclasses",
        "priorityclass",
        ("pc",),
    )
    namespaced = False
    counts_generation = True

    value = Field("value", int, default=0)
    is_global_default = Field("globalDefault", bool, default=False)
    preemption_policy = Field("preemptionPolicy", str, default="PreemptLowerPriority")

    columns = (
        NAME,
        Column("Value", lambda priority, now: priority.value, type="integer"),
        Column("Global-Default", lambda priority, now: str(priority.is_global_default).lower()),
        AGE,
        Column("PreemptionPolicy", lambda priority, now: priority.preemption_policy),
    )

    @classmethod
    def defaulted(cls, document: Document) -> Document:
        return {"value": 0, "preemptionPolicy": "PreemptLowerPriority", **document}

    def problems(self) -> Iterator[Problem]:
        if self.name.startswith("system-"):
            if SYSTEM_CLASSES.get(self.name) != self.value:
                yield forbidden(
                    "metadata.name",
                    "priority class names with 'system-' prefix are reserved for system use only. error: "
                    f"{self.name} is not a known system priority class",
                )
        elif self.value > USER_VALUE_MAX:
            yield forbidden("value", f"maximum allowed value of a user defined priority is {USER_VALUE_MAX}")

    def problems_of_update(self, old: "PriorityClass") -> Iterator[Problem]:
        if self.value != old.value:
            yield forbidden("value", "may not be changed in an update.")
        yield from immutable("preemptionPolicy", self.preemption_policy, old.preemption_policy)
