"""The requests of the visitors."""

from __future__ import annotations

from typing import TYPE_CHECKING, Literal

from k8sarch.cluster import Change, Fact, RequestAnswered, RequestFailed, VisitorsSent
from k8sarch.sandbox.projection.application import get_own_service
from k8sarch.sandbox.projection.folds.api_server import update_ready_count
from k8sarch.sandbox.projection.rows import Fold
from k8sarch.sandbox.projection.visitors import RUNS_MAX, runs_to_join
from k8sarch.sandbox.protocol.rows import PodTraffic, VisitorsRow

if TYPE_CHECKING:
    from k8sarch.sandbox.projection.projection import Projection

SHOP_HOPS = ("users>web", "web>api", "api>db")
SECOND = 1_000_000  # microseconds
WINDOW = 10_000_000  # microseconds for which rates and success are computed


def _visitors_sent(projection: Projection, change: Change, fact: VisitorsSent) -> None:
    """The rates begin anew, and the figures may count other pods."""
    projection.answers.clear()
    for hop in list(projection.tables["traffic"]):
        projection.remove("traffic", hop)
    projection.set("metrics", "shop", service=None if fact.is_shop else fact.service)
    update_ready_count(projection)


def _request_answered(projection: Projection, change: Change, fact: RequestAnswered) -> None:
    projection.totals[0] += 1
    projection.answers.append((change.at, True, fact.latency, tuple(fact.path)))
    count_visit(projection, change.at, "served")
    _count_traffic(projection, change)


def _request_failed(projection: Projection, change: Change, fact: RequestFailed) -> None:
    """A failed request. An outage causes hundreds, so the list of events shows the first one at each pod,
    and the next one only after WINDOW without a failure there."""
    projection.totals[1] += 1
    failure = (fact.hop, fact.at_pod)
    recent = [answer for answer in projection.answers if answer[0] >= change.at - WINDOW]
    if not any(path[:2] == failure for _, answered, _, path in recent if not answered):
        projection.add_event(change, "event", f"pods/{fact.at_pod}" if fact.at_pod else "", warning=True)
    projection.answers.append((change.at, False, 0, (*failure, fact.by or fact.entry)))
    projection.set("metrics", "shop", last_failure=change.number)
    count_visit(projection, change.at, "failed")
    _count_traffic(projection, change)


def count_visit(projection: Projection, at: int, outcome: Literal["served", "failed"]) -> None:
    """Add a visitor to the last run, or begin a new one if the outcome differs."""
    runs = projection.tables["visitors"]
    served, failed = (1, 0) if outcome == "served" else (0, 1)
    last = next(reversed(runs), None)
    if last is not None and runs[last][outcome]:
        _extend_run(projection, last, {"end": at, "served": served, "failed": failed})
        return
    projection.set("visitors", str(sum(projection.totals)), start=at, end=at, served=served, failed=failed)
    if len(runs) > RUNS_MAX:
        first, second = runs_to_join(runs, at)
        _extend_run(projection, first, runs[second])
        projection.remove("visitors", second)


def _extend_run(projection: Projection, key: str, later: VisitorsRow) -> None:
    run = projection.tables["visitors"][key]
    served, failed = run["served"] + later["served"], run["failed"] + later["failed"]
    projection.set("visitors", key, end=later["end"], served=served, failed=failed)


def _count_traffic(projection: Projection, change: Change) -> None:
    """Compute success, latency and rates of the last ten seconds."""
    oldest = change.at - WINDOW
    while projection.answers and projection.answers[0][0] < oldest:
        del projection.answers[0]
    latencies = sorted([latency for _, answered, latency, _ in projection.answers if answered])
    success = round(100 * len(latencies) / len(projection.answers))
    low = projection.tables["metrics"].get("shop", {}).get("low")
    projection.set(
        "metrics",
        "shop",
        success=success,
        answered=projection.totals[0],
        failed=projection.totals[1],
        latency=latencies[(len(latencies) * 95) // 100] if latencies else None,
        low=success if low is None else min(low, success),
    )
    projection.set_band("answered", change.at, "ok" if success == 100 else "failing")
    if (
        success == 100
        and len(projection.answers) > 1
        and projection.answers[-2][0] // SECOND == change.at // SECOND
    ):
        return  # steady rates once a second: they are half of what an idle page is sent
    service = get_own_service(projection.tables)
    hops = (f"users>{service.partition('/')[2]}",) if service else SHOP_HOPS
    per_pod: list[dict[str, list[int]]] = [{} for _ in hops]  # for each hop: pod → [answered, failed]
    failed_on: dict[str, set[str]] = {hop: set() for hop in hops}
    for _, answered, _, path in projection.answers:
        if answered:
            for counts, pod in zip(per_pod, path, strict=False):
                pod_counts = counts.get(pod)
                if pod_counts is None:
                    counts[pod] = [1, 0]
                else:
                    pod_counts[0] += 1
        elif path[1] and path[0] in hops:
            per_pod[hops.index(path[0])].setdefault(path[1], [0, 0])[1] += 1
        elif path[2] and path[0] in hops and not projection.hides:  # the machine may be the hidden cause
            failed_on[path[0]].add(path[2])
    seconds = max(min(change.at, WINDOW) / 1_000_000, 1)
    for hop, counts in zip(hops, per_pod, strict=True):
        pods: dict[str, PodTraffic] = {}
        for pod, (answered_count, failed_count) in counts.items():
            pods[pod] = {"rate": round(answered_count / seconds, 1)}
            if failed_count:
                pods[pod]["failed"] = round(failed_count / seconds, 1)
        rate = round(sum([row["rate"] for row in pods.values()]), 1)
        projection.set("traffic", hop, rate=rate, per_pod=pods, failed_on=sorted(failed_on[hop]))


FOLDS: dict[type[Fact], Fold] = {
    RequestAnswered: _request_answered,
    RequestFailed: _request_failed,
    VisitorsSent: _visitors_sent,
}
