"""How a class recovers from a class fault: groups, curves, figures and texts for the projector and the
console.

`projector_context()` contains no names, no ids and no order that would reveal a learner; `console_context()`
does.
"""

import threading
from dataclasses import dataclass, replace
from functools import cached_property
from statistics import median, median_high
from typing import Any

from cachetools import LRUCache
from django.utils.text import capfirst
from django.utils.translation import get_language, ngettext
from django.utils.translation import gettext as _

from courses.classroom.faults import curves, preparations
from courses.classroom.faults.curves import Band, Curve
from courses.formats import SECOND
from courses.models import ClassFault, FaultOutcome

CACHE_SIZE = 32
"""Recoveries that are cached."""

OUTLIERS_MAX = 6
"""Names beside the curves on the console: those furthest from the median of their group."""

# by the ID of a fault: the rows that its recovery was computed from, and that recovery
_recoveries: LRUCache[int, tuple[tuple[object, ...], "Recovery"]] = LRUCache(CACHE_SIZE)
_recoveries_lock = threading.Lock()


@dataclass(frozen=True, slots=True)
class GroupView:
    """A group in the chart. `number` selects colour and line style; `head` and `words` are the legend."""

    number: int
    head: str
    words: tuple[str, ...]
    thin: tuple[str, ...]
    bold: str
    band: Band


@dataclass(frozen=True, slots=True)
class ClusterView:
    """One cluster by name, with its line and the position of its label. `away` is its total distance from the
    median of its group.
    """

    name: str
    key: str
    group: GroupView
    line: str
    low: int
    away: float
    x: float
    y: float
    outcome: str = ""
    is_outlier: bool = False


class Recovery:
    """All outcomes of one class fault."""

    def __init__(self, class_fault: ClassFault, rows: list[FaultOutcome]) -> None:
        self.class_fault = class_fault
        self.rows = rows
        self.affected = [row for row in rows if row.state == FaultOutcome.DONE]
        self.refused = [row for row in rows if row.state == FaultOutcome.REFUSED]

    @cached_property
    def affected_curves(self) -> list[Curve]:
        """One curve for each cluster in `affected`, in the same order."""
        return [
            Curve(
                tuple((at, rate) for at, rate in row.curve),
                row.reached,
                row.membership.learner_id,
                row.membership.nickname,
            )
            for row in self.affected
        ]

    @cached_property
    def axis(self) -> curves.Axis:
        """The time axis grows with the class. Single clusters that have run ahead do not stretch it."""
        reached = [row.reached / SECOND for row in self.affected]
        return curves.axis_for(median_high(reached) if reached else 0)

    @cached_property
    def groups(self) -> list[GroupView]:
        """Clusters with the same preparation, the largest group first."""
        total = len(self.affected)
        views = []
        groups = preparations.group_by_preparation([row.prepared for row in self.affected], self.where)
        for number, group in enumerate(groups, start=1):
            band = Band(number, tuple(self.affected_curves[index] for index in group.members))
            # Sorted, so that the order reveals nobody.
            lines = sorted(curves.line_path(curve, self.axis) for curve in band.curves)
            bold = curves.path(band.middle(), self.axis)
            views.append(GroupView(number, group_heading(band, total), group.words, tuple(lines), bold, band))
        return views

    @property
    def where(self) -> str:
        """The zone or machine that the fault hit, in words."""
        words = [word for line in self.class_fault.lines for word in line.split()]
        for key in ("zone=", "machine="):
            targets = [word.removeprefix(key) for word in words if word.startswith(key)]
            if targets and key == "zone=":
                return non_breaking(_("zone %(zone)s") % {"zone": targets[0].upper()})
            if targets:
                return preparations.join_names(targets)
        return ""

    @cached_property
    def marks(self) -> list[curves.Mark]:
        """Events that the recoveries waited for, at their median times."""
        silent = [row.marks["silent"] / SECOND for row in self.affected if "silent" in row.marks]
        events = [(median(silent), _("grace period ends"))] if silent else []
        by_wait: dict[str, list[float]] = {}
        for row in self.affected:
            if "evicted" in row.marks:
                shortest, longest = dict(row.prepared).get("tolerations") or [None, None]
                text = (  # if they differ, it is unknown here whose ended first
                    _("tolerations of %(seconds)d s start to expire") % {"seconds": shortest}
                    if shortest is not None and shortest == longest
                    else _("tolerations start to expire")
                )
                by_wait.setdefault(text, []).append(row.marks["evicted"] / SECOND)
        return curves.marks([*events, *((median(times), text) for text, times in by_wait.items())], self.axis)

    @cached_property
    def figures(self) -> list[tuple[str, str]]:
        """(figure, description) pairs for the projector. A single group is not compared with others."""
        count, bands = len(self.affected), [group.band for group in self.groups]
        is_compared = len(bands) > 1
        best_low = f"{max(band.low for band in bands):.0f} %" if bands else "–"
        recovery_times = [band.back for band in bands if band.back is not None]
        spread = f"{max(recovery_times) - min(recovery_times):.0f} s" if len(recovery_times) > 1 else "–"
        is_incomplete = any(band.has_fallen and band.back is None for band in bands)
        healthy = sum(curve.back is not None or not curve.has_fallen for curve in self.affected_curves)
        healthy_text = _("%(some)d of %(all)d") % {"some": healthy, "all": count} if count else "–"
        spread_figure = (
            spread,
            _("between the first and the last group so far")
            if is_incomplete
            else _("between the first and the last group"),
        )
        return [
            (str(count), ngettext("cluster had the fault", "clusters had the fault", count)),
            (
                best_low,
                _("median of the lowest rates in the best group")
                if is_compared
                else _("median of the lowest rates"),
            ),
            *([spread_figure] if is_compared else []),
            (healthy_text, _("answered every request of the last 10 s")),
        ]

    @property
    def notes(self) -> list[str]:
        """Other remarks about the clusters, without names."""
        count = len(self.refused)
        note = ngettext(
            "The fault did not reach %(count)d cluster.", "The fault did not reach %(count)d clusters.", count
        )
        return [note % {"count": count}] if count else []

    def projector_context(self) -> dict[str, Any]:
        """The context for the projector."""
        is_mixed = len({group.band.back for group in self.groups}) > 1
        return {
            "class_fault": self.class_fault,
            "title": capfirst(self.class_fault.label),
            "asked": _("How had the clusters that recovered first been prepared?")
            if is_mixed
            else _("How do the clusters recover?"),
            "figures": self.figures,
            **self.chart_context(),
        }

    def console_context(self) -> dict[str, Any]:
        """The context for the console, with names."""
        return {"recovery": self, "class_fault": self.class_fault, **self.chart_context()}

    def chart_context(self) -> dict[str, Any]:
        """The context for the chart's template."""
        return {
            "groups": self.groups,
            "marks": self.marks,
            "notes": self.notes,
            "below": curves.time_ticks(self.axis),
            "beside": curves.rate_ticks(),
            "zero": self.axis.x_of(0),
            "chart": curves,
        }

    @cached_property
    def of_each(self) -> list["ClusterView"]:
        """Every cluster by name, those furthest from the median of their group first."""
        views = []
        for group in self.groups:
            middle = dict(group.band.middle())
            for curve in group.band.curves:
                distance = sum(abs(rate - middle.get(at, rate)) for at, rate in curve.drawn)
                x, y = label_position(curve, middle, self.axis)
                line = curves.line_path(curve, self.axis)
                views.append(ClusterView(curve.name, curve.key, group, line, curve.low, distance, x, y))
        views.sort(key=lambda view: (-view.away, view.name.casefold()))
        return [
            replace(
                view,
                outcome=describe_outcome(self.curve_of(view.key)),
                is_outlier=view.away > 0 and index < OUTLIERS_MAX,
            )
            for index, view in enumerate(views)
        ]

    def curve_of(self, key: str) -> Curve:
        return next(curve for curve in self.affected_curves if curve.key == key)


def label_position(curve: Curve, middle: dict[float, float], axis: curves.Axis) -> tuple[float, float]:
    """Where a curve is furthest from the median of its group. Its name is placed there."""
    shown = [point for point in curve.drawn if axis.first <= point[0] <= axis.last]
    at, rate = max(shown, key=lambda point: abs(point[1] - middle.get(point[0], point[1])), default=(0, 100))
    return axis.x_of(at) + 8, curves.y_of(rate) - 6


def group_heading(band: Band, total: int) -> str:
    """The first line of a group's legend. What it says is true of every cluster that it counts."""
    count, fallen = len(band.curves), [curve for curve in band.curves if curve.has_fallen]
    recovery_times = sorted(round(curve.back / SECOND) for curve in fallen if curve.back is not None)
    values: dict[str, object] = {"some": count, "all": total}
    if not fallen and band.reached < curves.LAST:
        return _("%(some)d of %(all)d, no request lost so far") % values
    if not fallen:
        return _("%(some)d of %(all)d, no request lost") % values
    if not recovery_times and len(fallen) == count:
        return _("%(some)d of %(all)d, not recovered yet") % values
    if len(recovery_times) < len(fallen):
        values["failing"] = len(fallen) - len(recovery_times)
        return _("%(some)d of %(all)d, %(failing)d of these not recovered yet") % values
    if band.whole:
        return _("%(some)d of %(all)d, %(whole)d of these lost no request") % {**values, "whole": band.whole}
    span = _("%(at)d s") if recovery_times[0] == recovery_times[-1] else _("%(at)d to %(last)d s")
    values["back"] = non_breaking(span % {"at": recovery_times[0], "last": recovery_times[-1]})
    return _("%(some)d of %(all)d, recovered after %(back)s") % values


def non_breaking(text: str) -> str:
    """Keep a figure and its unit on one line."""
    return text.replace(" ", "\u00a0")


def describe_outcome(curve: Curve) -> str:
    """The outcome of one cluster in words."""
    if not curve.has_fallen:
        return _("no request lost")
    if curve.back is None:
        return _("not recovered after %(at).0f s") % {"at": max(curve.reached, 0) / SECOND}
    return _("recovered after %(at).0f s") % {"at": curve.back / SECOND}


def load_recovery(class_fault: ClassFault) -> Recovery:
    """The recovery of a fault, cached until its rows change, because consoles and projectors ask every
    second.
    """
    states = class_fault.outcomes.order_by("pk").values_list("pk", "state", "reached", "membership__nickname")
    key = (get_language(), *states)
    with _recoveries_lock:
        cached = _recoveries.get(class_fault.pk)
    if cached is None or cached[0] != key:
        rows = list(class_fault.outcomes.select_related("membership").order_by("pk"))
        cached = (key, Recovery(class_fault, rows))
        with _recoveries_lock:
            _recoveries[class_fault.pk] = cached
    return cached[1]


def named_context(class_fault: ClassFault) -> dict[str, Any]:
    """The context for the page with names, which link to the clusters."""
    return {**load_recovery(class_fault).console_context(), "is_named": True}
