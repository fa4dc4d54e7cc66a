"""The facts that kube-proxy records."""

from dataclasses import dataclass

from ..kernel.journal import Fact, Notice


@dataclass(frozen=True, slots=True)
class RulesSynced(Fact):
    """The rules of a Service were updated. `endpoints`: the pod addresses to which connections from this
    node now go."""

    node: str
    service: str
    endpoints: tuple[str, ...]

    def describe(self) -> str:
        count = len(self.endpoints)
        where = (
            f"{count} endpoint{'s' if count != 1 else ''} ({', '.join(self.endpoints)})"
            if count
            else "nowhere: it is refused"
        )
        return f"The rules of {self.node} now lead {self.service} to {where}"


@dataclass(frozen=True, slots=True)
class RulesRemoved(Fact):
    """The rules of a deleted Service were removed."""

    node: str
    service: str

    def describe(self) -> str:
        return f"{self.node} no longer has rules for {self.service}"


@dataclass(frozen=True, slots=True)
class CachesSynced(Notice):
    """kube-proxy has read all Services and EndpointSlices."""
