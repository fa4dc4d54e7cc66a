"""What an API server says about its load: `/metrics`, and the dump of its priority levels.

Source: apiserver `pkg/util/flowcontrol/metrics/metrics.go`, `apf_controller_debug.go`.
Simplified: `/metrics` of an API server has only six metrics of flow control, and no histograms. Of the debug
dumps, there is only `dump_priority_levels`.
"""

from __future__ import annotations

from collections import Counter
from typing import TYPE_CHECKING

from ...api.errors import NoSuchPath
from ...kernel.cost import charge

if TYPE_CHECKING:
    from .dispatcher import FlowControl

REPORTS = METRICS_PATH, DUMP_PATH = "/metrics", "/debug/api_priority_and_fairness/dump_priority_levels"
SUBSYSTEM = "API Priority and Fairness subsystem"
HELP = {
    "current_executing_requests": "Number of requests in initial (for a WATCH) or any (for a non-WATCH) "
    f"execution stage in the {SUBSYSTEM}",
    "current_executing_seats": "Concurrency (number of seats) occupied by the currently executing (initial "
    f"stage for a WATCH, any stage otherwise) requests in the {SUBSYSTEM}",
    "current_inqueue_requests": f"Number of requests currently pending in queues of the {SUBSYSTEM}",
    "dispatched_requests_total": f"Number of requests executed by {SUBSYSTEM}",
    "nominal_limit_seats": "Nominal number of execution seats configured for each priority level",
    "rejected_requests_total": f"Number of requests rejected by {SUBSYSTEM}",
}
COLUMNS = """PriorityLevelName ActiveQueues IsIdle IsQuiescing WaitingRequests ExecutingRequests
DispatchedRequests RejectedRequests TimedoutRequests CancelledRequests"""


def report(control: FlowControl, path: str) -> str:
    """The text at one of REPORTS. Raises NoSuchPath."""
    charge(len(control.tickets) + sum(20 + 10 * len(each.tallies) for each in control.levels.values()))
    if path == METRICS_PATH:
        return metrics(control) if control.is_fair else ""
    if not control.is_fair:
        raise NoSuchPath()
    return dump(control)


def metrics(control: FlowControl) -> str:
    series: dict[str, Counter[str]] = {name: Counter() for name in HELP}
    executing, seats, waiting, dispatched, nominal, rejected = series.values()
    for name, level in control.levels.items():
        nominal[f'priority_level="{name}"'] = level.nominal
        for schema, tally in level.tallies.items():
            labels = f'flow_schema="{schema}",priority_level="{name}"'
            executing[labels] = seats[labels] = 0
            dispatched[labels] = tally.dispatched
            if level.deck:
                waiting[labels] = 0
            rejected.update({f'{labels},reason="{why}"': count for why, count in tally.rejected.items()})
    for ticket in control.tickets.values():
        labels = f'flow_schema="{ticket.tally.schema}",priority_level="{ticket.level.name}"'
        if ticket.queue is None:
            executing[labels] += 1
            seats[labels] += ticket.seats
        else:
            waiting[labels] += 1
    lines = []
    for name, values in series.items():
        if values:
            full, type_ = f"apiserver_flowcontrol_{name}", "counter" if name.endswith("_total") else "gauge"
            lines += [f"# HELP {full} [BETA] {HELP[name]}\n", f"# TYPE {full} {type_}\n"]
            lines += [f"{full}{{{labels}}} {value}\n" for labels, value in sorted(values.items())]
    return "".join(lines)


def dump(control: FlowControl) -> str:
    counts = Counter((each.level.name, each.queue is None) for each in control.tickets.values())
    rows = [COLUMNS.split()]
    for name, level in sorted(control.levels.items()):
        waiting, executing = counts[name, False], counts[name, True]
        state = (name, len(level.queues), not waiting + executing, False, waiting, executing)
        dispatched = sum(each.dispatched for each in level.tallies.values())
        totals = (dispatched, level.rejected(), level.rejected("time-out"), level.rejected("cancelled"))
        rows.append([str(cell).lower() for cell in (*state, *totals)])
    widths = [max(map(len, column)) + 2 for column in zip(*rows, strict=True)]
    lines = (
        "".join(f"{cell},".ljust(width) for cell, width in zip(row, widths, strict=True)) for row in rows
    )
    return "".join(f"{line.rstrip(', ')}\n" for line in lines)
