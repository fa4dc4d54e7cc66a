"""The report: the rows so far, what follows from them, and how two reports differ."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from k8sarch.cluster.api.pod_spec import host_ports
from k8sarch.cluster.api.selectors import document_selects
from k8sarch.cluster.kernel.clock import Duration, seconds

from .causes import Cause
from .cells import Cell, Outcome
from .plan import Failure, Plan
from .repairs import Repair, suggest_repair
from .rows import Row
from .workloads import Workload, find_pod_labels, is_zone_label, list_spreading_rules


class Finding(NamedTuple):
    """The worst cell of a workload with this first cause, and all the failures that have that cause."""

    workload: Workload
    cell: Cell
    failures: list[Failure]


class Difference(NamedTuple):
    """A cell before and after a repair. `after` is None if the workload is no longer ready."""

    workload: Workload
    failure: Failure
    before: Cell
    after: Cell | None

    @property
    def is_better(self) -> bool:
        return self.after is not None and self.after.severity < self.before.severity


@dataclass(frozen=True, slots=True)
class Report:
    """A plan with the rows that were played so far, by the keys of their failures. `origins` has file and
    line of the workloads, if they are known."""

    plan: Plan
    rows: dict[str, Row] = field(default_factory=dict)
    origins: Mapping[str, str] = field(default_factory=dict)

    def list_cells(self, workload: Workload) -> list[tuple[Failure, Cell]]:
        """Return the cells of a workload in the order of the plan."""
        rows = (self.rows[failure.key] for failure in self.plan.failures if failure.key in self.rows)
        return [(row.failure, row.cells[workload.key]) for row in rows]

    @property
    def headline(self) -> str:
        if not self.plan.workloads:
            return "Nothing could be tested"
        count = sum(any(cell.exceeds() for cell in row.cells.values()) for row in self.rows.values())
        if not count:
            return f"None of {len(self.rows)} failures takes a tested workload down"
        verbs = "takes a workload down or needs" if count == 1 else "take a workload down or need"
        return f"{count} of {len(self.rows)} failures {verbs} a person"

    def list_findings(self, max_downtime: Duration = 0) -> list[Finding]:
        """Return what exceeds the limit, the worst first."""
        findings = []
        for workload in self.plan.workloads:
            by_cause: dict[Cause, list[tuple[Failure, Cell]]] = {}
            for failure, cell in self.list_cells(workload):
                if cell.exceeds(max_downtime):
                    by_cause.setdefault(cell.causes[0], []).append((failure, cell))
            for entries in by_cause.values():
                entries.sort(key=lambda entry: entry[1].severity, reverse=True)
                findings.append(Finding(workload, entries[0][1], [failure for failure, _cell in entries]))
        return sorted(findings, key=lambda finding: finding.cell.severity[0], reverse=True)

    def find_repair(self, workload: Workload) -> Repair | None:
        """Return one patch against all that is wrong with a workload. It is not proved yet."""
        cells = [cell for _failure, cell in self.list_cells(workload) if cell.exceeds()]
        causes = {cause for cell in cells for cause in cell.causes}
        if not any(cell.causes[0] == Cause.NO_CAPACITY for cell in cells):  # lower requests are a last resort
            causes.discard(Cause.NO_CAPACITY)
        return suggest_repair(workload, causes, has_zones=self.plan.zones > 1)

    def describe_luck(self, workload: Workload) -> str:
        """Return a warning if only its placement saved a workload from a lost node or zone, or ""."""
        if workload.replicas < 2 or workload.kind == "DaemonSet":
            return ""
        labels, rules = find_pod_labels(workload.document), list_spreading_rules(workload.pod_spec)
        keys = [rule["topologyKey"] for rule in rules if document_selects(rule.get("labelSelector"), labels)]
        has_rule = {
            "node": bool(keys or host_ports(workload.pod_spec)),
            "zone": any(map(is_zone_label, keys)),
        }
        cells = self.list_cells(workload)
        lucky = []
        for kind in ("node", "zone"):
            downtimes = [cell.downtime for failure, cell in cells if failure.kind == kind]
            is_complete = len(downtimes) == sum(failure.kind == kind for failure in self.plan.failures)
            if downtimes and is_complete and not any(downtimes) and not has_rule[kind]:
                lucky.append(f"{kind}s")
        if not lucky:
            return ""
        return (
            f"Only a lucky placement protects {workload.name}: no spread constraint or anti-affinity "
            f"distributes its pods over the {' or '.join(lucky)}."
        )

    def select_replays(self, workload: Workload, repaired: Plan) -> list[Failure]:
        """Return the failures that prove a repair: those that hit the workload before, and those that can
        hit it where its pods are now."""
        failed = [failure.key for failure, cell in self.list_cells(workload) if cell.exceeds()]
        nodes = {node for other in repaired.workloads if other.key == workload.key for node in other.nodes}
        return [
            failure
            for failure in repaired.failures
            if failure.key in failed or failure.kind == "restart" or nodes.intersection(failure.machines)
        ]

    def compare(self, repaired: "Report") -> Iterator[Difference]:
        """Yield the cells of the replayed rows that end in another way, if one of the two is a finding."""
        for key, row in repaired.rows.items():
            for workload in self.plan.workloads if key in self.rows else ():
                before, after = self.rows[key].cells[workload.key], row.cells.get(workload.key)
                if after is None or (
                    before.outcome != after.outcome and (before.exceeds() or after.exceeds())
                ):
                    yield Difference(workload, row.failure, before, after)

    def judge_repair(self, workload: Workload, repaired: "Report") -> str:
        """Return in a sentence what the replays of a repair have shown."""
        if reason := repaired.plan.untested.get(workload.key):
            return f"The patch does not help: {workload.name} no longer becomes ready. {reason}"
        differences = list(self.compare(repaired))
        harmed = sorted(
            {entry.workload.name for entry in differences if not entry.is_better} - {workload.name}
        )
        harm = f" But it gets worse for {', '.join(harmed)}." if harmed else ""
        cells = [cell for _failure, cell in repaired.list_cells(workload) if cell.exceeds()]
        if not cells:
            return f"The patch helps: no failure takes {workload.name} down or needs a person any more.{harm}"
        before = max(cell.severity for _failure, cell in self.list_cells(workload))
        worst = max(cells, key=lambda cell: cell.severity)
        has_fewer = len(cells) < sum(cell.exceeds() for _failure, cell in self.list_cells(workload))
        helps = worst.severity[0] < before[0] or (worst.severity[0] == before[0] and has_fewer)
        return (
            f"The patch {'helps only in part' if helps else 'does not help'}. At worst: {worst.summary}{harm}"
        )

    def plain(self) -> dict[str, Any]:
        """Return the report as data that JSON can hold. Times are in seconds."""
        return {
            "headline": self.headline,
            "nodes": self.plan.nodes,
            "zones": self.plan.zones,
            "assumed": list(self.plan.assumed),
            "failures": [{"key": failure.key, "title": failure.title} for failure in self.plan.failures],
            "workloads": list(map(self._describe_workload, self.plan.workloads)),
            "untested": [
                {"key": key, "origin": self.origins.get(key, ""), "reason": reason}
                for key, reason in self.plan.untested.items()
            ],
        }

    def describe_finding(self, finding: Finding) -> dict[str, Any]:
        """Return a finding as data that JSON can hold."""
        return {
            "workload": finding.workload.key,
            "origin": self.origins.get(finding.workload.key, ""),
            "failures": [failure.key for failure in finding.failures],
            **_describe_cell(finding.cell),
        }

    def _describe_workload(self, workload: Workload) -> dict[str, Any]:
        repair = self.find_repair(workload)
        return {
            "key": workload.key,
            "origin": self.origins.get(workload.key, ""),
            "replicas": workload.replicas,
            "luck": self.describe_luck(workload),
            "repair": repair and {"changes": repair.changes, "commands": repair.commands},
            "cells": {failure.key: _describe_cell(cell) for failure, cell in self.list_cells(workload)},
        }


def _describe_cell(cell: Cell) -> dict[str, Any]:
    is_open_ended = cell.outcome == Outcome.STUCK and cell.downtime
    return {
        "outcome": cell.outcome.value,
        "label": cell.label,
        "summary": cell.summary,
        "downtime": None if is_open_ended else cell.downtime / seconds(1),
        "causes": [
            {
                "key": cause.name.lower(),
                "title": cause.title,
                "text": cause.text,
                "advice": cause.advice,
                "lesson": cause.lesson,
            }
            for cause in cell.causes
        ],
        "steps": [{"after": step.after / seconds(1), "message": step.message} for step in cell.steps],
    }
