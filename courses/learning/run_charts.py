"""The charts and figures of an experiment, and the response with its frames."""

import gzip
from collections.abc import Sequence
from dataclasses import dataclass
from itertools import groupby
from math import ceil

from django.http import HttpRequest, HttpResponse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from k8sarch.sandbox.api import ExperimentState
from k8sarch.sandbox.checks.experiments import Failure, Metric, Recording, Series, find_first_failure

CHARTS_MAX = 2
OUTAGES = {
    "shop_works": gettext_lazy("Visitors of the shop do not get their page."),
    "quorum": gettext_lazy("etcd cannot store writes."),
}
"""What 0 means, for the gauges that measure yes or no."""


@dataclass(frozen=True, slots=True)
class Chart:
    """`path` is an SVG path, in seconds and in units of the series below `top`."""

    series: Series
    top: int
    path: str
    readings: list[str]  # one for each second


@dataclass(frozen=True, slots=True)
class Row:
    metric: Metric
    value: float
    other: float | None
    is_met: bool


@dataclass(frozen=True, slots=True)
class RunReport:
    """Each of the `marks` has its second, its position such as "12.5%", and its text."""

    seconds: int
    charts: list[Chart]
    rows: list[Row]
    marks: list[tuple[int, str, str]]
    failure: Failure | None
    symptom: str  # what the failure looks like, if a series can tell


def report_of(
    series: Sequence[Series], metrics: Sequence[Metric], own: Recording, other: Recording | None = None
) -> RunReport:
    """The rows also have the figures of the `other` run."""
    seconds = max(map(len, own.series.values()))
    failure = find_first_failure(metrics, own)
    return RunReport(
        seconds,
        [_chart(each, own.series[each.name]) for each in series if each.label][:CHARTS_MAX],
        [
            Row(each, each.value(own), each.value(other) if other else None, each.is_met(own))
            for each in metrics
        ],
        [(at, f"{at / seconds:.1%}", text) for at, text in own.marks],
        failure,
        _describe_symptom(series, own, failure) if failure else "",
    )


def _chart(series: Series, values: Sequence[float]) -> Chart:
    top = ceil(max(series.top, *values))
    steps = "".join(f"V{top - value:g}h{len(list(same))}" for value, same in groupby(values))
    if series.gauge in OUTAGES:
        readings = [_("yes") if value else _("no") for value in values]
    else:
        readings = [f"{value:g}" for value in values]
    return Chart(series, top, f"M0 {top - values[0]:g}{steps}", readings)


def _describe_symptom(series: Sequence[Series], recording: Recording, failure: Failure) -> str:
    failed = next(each for each in series if each.name == failure.metric.series)
    value = recording.series[failed.name][failure.second - 1]
    if failed.gauge in OUTAGES and not value:
        return str(OUTAGES[failed.gauge])
    return f"{failed.label}: {value:g}." if failed.label else ""


def frames_response(request: HttpRequest, state: ExperimentState) -> HttpResponse:
    """Return the frames of a run. The status 202 asks the page to try again."""
    if state.run is None:
        return HttpResponse(state.error, status=503 if state.error else 202, content_type="text/plain")
    if "gzip" not in request.headers.get("Accept-Encoding", ""):
        return HttpResponse(gzip.decompress(state.run.frames), content_type="application/json")
    headers = {"Content-Encoding": "gzip", "Vary": "Accept-Encoding"}
    return HttpResponse(state.run.frames, content_type="application/json", headers=headers)
