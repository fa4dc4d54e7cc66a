"""The charts and figures of an experiment, and the response with its frames."""

import gzip
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from itertools import groupby
from math import ceil

from django.http import HttpRequest, HttpResponse

from k8sarch.sandbox.api import ExperimentState
from k8sarch.sandbox.checks.experiments import Failure, Metric, Recording, Series, find_first_failure

CHARTS_MAX = 2


@dataclass(frozen=True, slots=True)
class Chart:
    """`path` is an SVG path, in seconds and in units of the series below `top`."""

    series: Series
    top: int
    path: str
    values: Sequence[float]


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


def report_of(
    series: Iterable[Series], metrics: Sequence[Metric], own: Recording, other: Recording | None = None
) -> RunReport:
    """The rows also have the figures of the `other` run."""
    seconds = max(map(len, own.series.values()))
    return RunReport(
        seconds,
        [_chart(each, own.series[each.name]) for each in series if each.label][:CHARTS_MAX],
        [
            Row(each, each.value(own), each.value(other) if other else None, each.is_met(own))
            for each in metrics
        ],
        [(at, f"{at / seconds:.1%}", text) for at, text in own.marks],
        find_first_failure(metrics, own),
    )


def _chart(series: Series, values: Sequence[float]) -> Chart:
    top = ceil(max(series.top, *values))
    steps = "".join(f"V{top - value:g}h{len(list(same))}" for value, same in groupby(values))
    return Chart(series, top, f"M0 {top - values[0]:g}{steps}", values)


def frames_response(request: HttpRequest, state: ExperimentState) -> HttpResponse:
    """Return the frames of a run. The status 202 asks the page to try again."""
    if state.run is None:
        return HttpResponse(state.error, status=503 if state.error else 202, content_type="text/plain")
    if "gzip" not in request.headers.get("Accept-Encoding", ""):
        return HttpResponse(gzip.decompress(state.run.frames), content_type="application/json")
    headers = {"Content-Encoding": "gzip", "Vary": "Accept-Encoding"}
    return HttpResponse(state.run.frames, content_type="application/json", headers=headers)
