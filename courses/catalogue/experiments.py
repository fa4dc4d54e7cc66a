"""The keys that sliders and challenges share: the lines of an experiment, its series and its figures."""

import re
from functools import cached_property
from inspect import signature
from typing import Annotated, Self

from pydantic import Field, model_validator

from courses.catalogue.document import Mistake, Model, require_known
from courses.catalogue.fields import NOT_EMPTY, Arguments, Focus, Number, OneOf, Scene, ScriptLines, Text
from k8sarch.explain.script import PROMPT
from k8sarch.sandbox.checks.experiments import STATISTICS, Experiment, Metric, RunPlan, Series
from k8sarch.sandbox.checks.gauges import GAUGES

WAIT = re.compile(r"run (\d{1,3}s|\$[a-z]+)")


class WrittenSeries(Model):
    """What a `gauge` measures in each second. The first two with a `label` get a chart up to `top`."""

    gauge: Annotated[str, OneOf("gauge", GAUGES)]
    arguments: Arguments = {}
    label: Text = ""
    tone: Annotated[str, OneOf("tone", ("ok", "wait", "fail"))] = ""
    top: Number = 1

    @model_validator(mode="after")
    def _check_arguments(self) -> Self:
        try:
            signature(GAUGES[self.gauge]).bind(None, **self.arguments)
        except TypeError as error:
            raise Mistake(f"{self.gauge!r} cannot be used like this: {error}", "gauge") from error
        return self


class WrittenMetric(Model):
    """One number that sums up the series `of`. With `at_least` or `at_most`, it is a goal."""

    label: Text
    series: str = Field(alias="of")
    statistic: Annotated[str, OneOf("statistic", STATISTICS)] = Field(alias="take")
    unit: Text = ""
    at_least: Number | None = None
    at_most: Number | None = None
    during: Number | None = None
    above: Number | None = None


class ExperimentKeys(Model):
    """`prepare` is played first. The `series` are measured during `run`, and the `figures` sum them up.
    `scene` and `focus` show the run, and are those of the lesson by default."""

    scene: Scene = ""
    focus: Focus = ""
    prepare: ScriptLines = ()
    run: ScriptLines
    written_series: Annotated[dict[str, WrittenSeries], NOT_EMPTY] = Field(alias="series")
    figures: Annotated[dict[str, WrittenMetric], NOT_EMPTY]

    @model_validator(mode="after")
    def _check_waits(self) -> Self:
        """An experiment has a fixed length, so it cannot wait for an event or for the end of a command."""
        waits = [line for line in (*self.prepare, *self.run) if line.startswith(("run ", "until ", PROMPT))]
        if not all(WAIT.fullmatch(line) for line in (*waits, self.run[-1])):
            raise Mistake("a wait is like 'run 30s', and 'run' ends with one", "run")
        return self

    @model_validator(mode="after")
    def _check_figures(self) -> Self:
        for name, figure in self.figures.items():
            require_known("series name", figure.series, self.written_series, "figures", name, "of")
        return self

    @cached_property
    def series(self) -> tuple[Series, ...]:
        return tuple(Series(name, **dict(series)) for name, series in self.written_series.items())

    @cached_property
    def metrics(self) -> tuple[Metric, ...]:
        return tuple(Metric(name, **dict(figure)) for name, figure in self.figures.items())

    def plan_run(self, experiment: Experiment, lesson_scene: str, lesson_focus: str) -> RunPlan:
        focus = self.focus or ("" if self.scene else lesson_focus)
        return RunPlan(experiment, self.metrics, self.scene or lesson_scene, focus)
