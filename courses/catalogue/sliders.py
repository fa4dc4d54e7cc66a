"""Read a `slider` block, and make the experiment for one position of it."""

import re
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path

from courses.catalogue import experiments, keys
from courses.catalogue.lesson import Lesson, LessonError, Setting, Slider
from courses.catalogue.yaml_text import Mapping
from courses.limits import SLIDER_POSITIONS_MAX
from k8sarch.cluster import ClusterSpec, SpecError, parse_spec
from k8sarch.explain.script import attach_documents
from k8sarch.sandbox.checks.experiments import Experiment, Recording

KEYS = experiments.EXPERIMENT_KEYS | {"ask", "cluster", "settings", "files", "solutions", "claims", "because"}
SETTING_KEYS = {"label", "values", "start", "unit"}
SMALL_CLUSTER = {"control_planes": "1", "workers": "2", "zones": "1"}
VARIABLE = re.compile(r"\$([a-z]+)")
CLAIM = re.compile(r"(\d+)(?:\.\.(\d+))?")


def read(name: str, content: str, path: Path | str, line: int) -> Slider:
    data = keys.mapping(content, KEYS, path, line)
    keys.name(name, "slider", path, line)
    slider = Slider(
        name=name,
        ask=keys.text(data, "ask", path, line),
        because=keys.text(data, "because", path, line),
        settings=tuple(_settings(data, path, line)),
        cluster=SMALL_CLUSTER | experiments.mapping(data, "cluster", path, line),
        files=experiments.mapping(data, "files", path, line),
        experiment=experiments.experiment_of(data, path, line),
        metrics=experiments.metrics_of(data, path, line),
        solutions=tuple(tuple(each.split()) for each in keys.lines(data, "solutions", path, line)),
        claims=tuple(_claims(data, path, line)),
    )
    if len(slider.settings) > 2 or len(slider.positions) > SLIDER_POSITIONS_MAX:
        raise LessonError(path, line, f"a slider has at most 2 settings and {SLIDER_POSITIONS_MAX} positions")
    for position in (*slider.solutions, *(claim[0] for claim in slider.claims)):
        if position not in slider.positions:
            raise LessonError(path, line, f"{' '.join(position)!r} is not a position of this slider")
    try:
        _spec(slider, slider.start)
    except SpecError as error:
        raise LessonError(path, line + keys.line_of(data, "cluster"), str(error)) from error
    return slider


def setup_at(lesson: Lesson, slider: Slider, position: tuple[str, ...]) -> tuple[ClusterSpec, Experiment]:
    """Return the cluster and the experiment for these values of the settings."""
    files = lesson.files | {name: _filled(text, slider, position) for name, text in slider.files.items()}
    prepare, run = (
        tuple(attach_documents(_filled(line, slider, position), files) for line in lines)
        for lines in (slider.experiment.prepare, slider.experiment.run)
    )
    return _spec(slider, position), replace(slider.experiment, prepare=prepare, run=run)


def false_claims(slider: Slider, position: tuple[str, ...], recording: Recording) -> list[str]:
    """Say where the `solutions` and `claims` of a slider differ from the run at this position."""
    values = {each.name: each.value(recording) for each in slider.metrics}
    found = [
        f"{name} is {values[name]}, not {least}..{most}"
        for at, name, least, most in slider.claims
        if at == position and not least <= values[name] <= most
    ]
    is_met = all(each.is_met(recording) for each in slider.metrics)
    if is_met != (position in slider.solutions):
        found.append(f"the goal is {'met' if is_met else 'missed'} with {values}")
    return [f"At {' '.join(position)}, {each}." for each in found]


def _filled(text: str, slider: Slider, position: tuple[str, ...]) -> str:
    values = {each.name: value for each, value in zip(slider.settings, position, strict=True)}
    return VARIABLE.sub(lambda match: values.get(match[1], match[0]), text)


def _spec(slider: Slider, position: tuple[str, ...]) -> ClusterSpec:
    return parse_spec(
        {
            key: _filled(value, slider, position) if isinstance(value, str) else value
            for key, value in slider.cluster.items()
        }
    )


def _settings(data: Mapping, path: Path | str, line: int) -> Iterator[Setting]:
    for name, each in experiments.entries(data, "settings", SETTING_KEYS, path, line).items():
        values = keys.lines(each, "values", path, line)
        if not VARIABLE.fullmatch(f"${name}") or len(values) < 2:
            message = "a setting has a name of lowercase letters, and two or more values"
            raise LessonError(path, line + each.lines["values"], message)
        start = experiments.one_of(each, "start", values, path, line) if "start" in each else values[0]
        label, unit = keys.text(each, "label", path, line), keys.optional_text(each, "unit", path, line)
        yield Setting(name, label, values, start, unit)


def _claims(data: Mapping, path: Path | str, line: int) -> Iterator[tuple[tuple[str, ...], str, int, int]]:
    if "claims" not in data:
        return
    for position, claims in experiments.entries(data, "claims", set(data["figures"]), path, line).items():
        for name, text in claims.items():
            match = CLAIM.fullmatch(str(text))
            if match is None:
                raise LessonError(path, line + claims.lines[name], "a claim is like 6 or 30..34")
            yield tuple(position.split()), name, int(match[1]), int(match[2] or match[1])
