"""Prints the report of `whatif`. A terminal is narrow, so workloads are rows, with their worst cells."""

from collections.abc import Mapping, Sequence

from rich import box
from rich.console import Console
from rich.padding import Padding
from rich.table import Table
from rich.text import Text

from k8sarch.whatif import Finding, Outcome, Report, Workload

COLUMNS = {
    "node": "A node dies",
    "zone": "A zone is lost",
    "drain": "Drain",
    "restart": "Restart",
    "control-plane": "No control plane",
}
STYLES = {Outcome.UNAFFECTED: "green", Outcome.UNTESTED: "dim", Outcome.DEGRADED: "yellow"}
FAILURES_SHOWN = 3


def print_report(
    console: Console, report: Report, findings: Sequence[Finding], proofs: Mapping[str, str]
) -> None:
    """`proofs` says what the replays have shown of each patch, by the key of its workload."""
    plan = report.plan
    console.print(report.headline, style="bold")
    if plan.workloads:
        console.print(build_table(report))
    for workload in {finding.workload.key: finding.workload for finding in findings}.values():
        for finding in findings:
            if finding.workload is workload:
                print_finding(console, report, finding)
        print_repair(console, report, workload, proofs.get(workload.key, ""))
        console.print()
    for workload in plan.workloads:
        if luck := report.describe_luck(workload):
            console.print(f"{locate(report, workload.key)}{luck}", soft_wrap=True)
    for key, reason in plan.untested.items():
        console.print(f"{locate(report, key)}{key} was not tested. {reason}", soft_wrap=True)
    print_list(console, "Assumed", plan.assumed)


def print_list(console: Console, title: str, sentences: Sequence[str]) -> None:
    if sentences:
        console.print(f"\n{title}", style="bold")
    for sentence in sentences:
        print_indented(console, sentence, "dim")


def build_table(report: Report) -> Table:
    kinds = [kind for kind in COLUMNS if any(failure.kind == kind for failure in report.plan.failures)]
    table = Table(box=box.SIMPLE_HEAD, pad_edge=False, collapse_padding=True)
    for heading in ("Workload", "Pods", *(COLUMNS[kind] for kind in kinds)):
        table.add_column(heading, overflow="fold")
    has_namespaces = len({workload.namespace for workload in report.plan.workloads}) > 1
    for workload in report.plan.workloads:
        cells = report.list_cells(workload)
        worst = [
            max((cell for failure, cell in cells if failure.kind == kind), key=lambda cell: cell.severity)
            for kind in kinds
        ]
        name = f"{workload.namespace}/{workload.name}" if has_namespaces else workload.name
        texts = (Text(cell.label, STYLES.get(cell.outcome, "red")) for cell in worst)
        table.add_row(name, str(workload.replicas), *texts)
    return table


def print_finding(console: Console, report: Report, finding: Finding) -> None:
    cell, titles = finding.cell, [failure.title for failure in finding.failures]
    console.print(f"{locate(report, finding.workload.key)}{cell.summary}", style="bold", soft_wrap=True)
    more = f"; {len(titles) - FAILURES_SHOWN} more" if len(titles) > FAILURES_SHOWN else ""
    print_indented(console, f"When: {'; '.join(titles[:FAILURES_SHOWN])}{more}.")
    for cause in cell.causes:
        print_indented(console, f"{cause.title}. {cause.text} {cause.advice} (Lesson {cause.lesson})")


def print_repair(console: Console, report: Report, workload: Workload, proof: str) -> None:
    if repair := report.find_repair(workload):
        verdict = proof or "Add --prove to try this patch; --json has its commands."
        print_indented(console, f"Patch: {' '.join(repair.changes)} {verdict}", "cyan")
        if proof:
            console.print(Padding(repair.text, (0, 0, 0, 4), expand=False))


def print_indented(console: Console, text: str, style: str = "") -> None:
    console.print(Padding(text, (0, 0, 0, 2), expand=False), style=style)


def locate(report: Report, key: str) -> str:
    return f"{report.origins[key]}: " if key in report.origins else ""
