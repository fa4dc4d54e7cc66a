"""A report as one HTML file. It has no scripts, and loads nothing."""

from collections.abc import Iterator, Mapping
from xml.etree.ElementTree import Element, tostring

from .report import Finding, Report
from .workloads import Workload

POLICY = "default-src 'none'; style-src 'unsafe-inline'"
STYLE = """
:root { color-scheme: light dark; font: 15px/1.5 system-ui, sans-serif; }
body { margin: 0; padding: 1rem max(1rem, 3vw); overflow-wrap: anywhere; }
p, li, pre { max-width: 50rem; }
h2 { margin-top: 2.5rem; }
pre { padding: 0.75rem; background: #8882; white-space: pre-wrap; }
section { overflow-x: auto; }
table { border-spacing: 3px; font-size: 0.8rem; overflow-wrap: normal; }
th[scope=row] { text-align: start; white-space: nowrap; }
td { padding: 0.5rem; border-radius: 6px; background: #8882; text-align: center; white-space: nowrap; }
.unaffected { background: light-dark(#e0f3ec, #14342a); color: light-dark(#0a7050, #55cda0); }
.degraded { background: light-dark(#fbf0da, #382b12); color: light-dark(#855300, #f2ba52); }
.down, .blocked, .stuck { background: light-dark(#fbe5df, #41201a); color: light-dark(#b12a12, #ff8166); }
"""


def render_html(report: Report, proofs: Mapping[str, str], errors: Mapping[str, str], *, name: str) -> str:
    """`proofs` has the verdict on each patch, by the key of its workload. `errors` says why a failure has no
    row, by its key. `name`: what was tested."""
    plan, findings = report.plan, report.list_findings()
    head = _tag(
        "head",
        Element("meta", charset="utf-8"),
        Element("meta", name="viewport", content="width=device-width, initial-scale=1"),
        Element("meta", {"http-equiv": "Content-Security-Policy"}, content=POLICY),
        _tag("title", f"Failure report: {name}"),
        _tag("style", STYLE),
    )
    facts = f"Workloads: {len(plan.workloads)}. Nodes: {plan.nodes}. Zones: {plan.zones}."
    main = _tag(
        "main",
        _tag("h1", report.headline),
        _tag("p", f"{name}, simulated by k8sarch. {facts} Programs are not run, and no nodes are added."),
    )
    if plan.workloads:
        main.append(_tag("section", _build_table(report), tabindex="0", title="Failures and workloads"))
    for workload in {finding.workload.key: finding.workload for finding in findings}.values():
        main.append(_tag("h2", _locate(report, workload.key)))
        for finding in findings:
            if finding.workload is workload:
                main.extend(_describe_finding(finding))
        main.extend(_describe_repair(report, workload, proofs.get(workload.key, "")))
    untested = [
        *(f"{_locate(report, key)}: {reason}" for key, reason in plan.untested.items()),
        *(f"{failure.title}: {errors[failure.key]}" for failure in plan.failures if failure.key in errors),
    ]
    lucky = list(filter(None, map(report.describe_luck, plan.workloads)))
    for title, items in (("Only luck", lucky), ("Not tested", untested), ("What we assumed", plan.assumed)):
        if items:
            main.extend([_tag("h2", title), _tag("ul", *(_tag("li", item) for item in items))])
    page = _tag("html", head, _tag("body", main), lang="en")
    return f"<!DOCTYPE html>\n{tostring(page, encoding='unicode', method='html')}\n"


def _tag(name: str, *content: str | Element, **attributes: str) -> Element:
    """Return an element with a text, or with other elements. Both are escaped when it is written."""
    element = Element(name, attributes)
    element.text = "".join(part for part in content if isinstance(part, str))
    element.extend(part for part in content if isinstance(part, Element))
    return element


def _locate(report: Report, key: str) -> str:
    return f"{key} ({report.origins[key]})" if key in report.origins else key


def _build_table(report: Report) -> Element:
    workloads = report.plan.workloads
    has_namespaces = len({workload.namespace for workload in workloads}) > 1
    names = (f"{entry.namespace}/{entry.name}" if has_namespaces else entry.name for entry in workloads)
    table = _tag("table", _tag("tr", *(_tag("th", name, scope="col") for name in ("What if …", *names))))
    for failure in report.plan.failures:
        line = _tag("tr", _tag("th", failure.title, scope="row"))
        if row := report.rows.get(failure.key):
            for cell in (row.cells[workload.key] for workload in workloads):
                line.append(_tag("td", cell.label, title=cell.summary, **{"class": cell.outcome.value}))
        else:
            line.append(_tag("td", "not tested", colspan=str(len(workloads))))
        table.append(line)
    return table


def _describe_finding(finding: Finding) -> Iterator[Element]:
    cell = finding.cell
    yield _tag("h3", cell.summary)
    yield _tag("p", f"When: {'; '.join(failure.title for failure in finding.failures)}.")
    if cell.steps:
        yield _tag("ol", *(_tag("li", f"After {step.time}: {step.message}") for step in cell.steps))
    for cause in cell.causes:
        yield _tag("p", f"{cause.title}. {cause.text} {cause.advice} (Lesson {cause.lesson})")


def _describe_repair(report: Report, workload: Workload, proof: str) -> Iterator[Element]:
    if repair := report.find_repair(workload):
        yield _tag("h3", "A patch")
        yield _tag("p", f"{' '.join(repair.changes)} {proof or 'This patch was not tried.'}")
        yield _tag("pre", repair.text)
        yield _tag("pre", "\n".join(repair.commands))
