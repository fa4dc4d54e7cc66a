"""The block `slider`: an experiment with settings, which the learner moves."""

import re
from itertools import product
from typing import Annotated, Any, ClassVar, Self

from pydantic import ValidateAs, model_validator

from courses.catalogue.document import Derived, Expected, Mistake, Model, NamedModel, require_known
from courses.catalogue.experiments import ExperimentKeys
from courses.catalogue.fields import NOT_EMPTY, Line, Lines, OneOrMore, Text, must_match
from courses.limits import SLIDER_POSITIONS_MAX
from k8sarch.cluster import ClusterSpec, CommandError, SpecError, parse_spec
from k8sarch.explain.script import attach_documents, parse_script
from k8sarch.sandbox.checks.experiments import Experiment, Recording

SMALL_CLUSTER = {"control_planes": "1", "workers": "2", "zones": "1"}
VARIABLE = re.compile(r"\$([a-z]+)")
BOUNDS = re.compile(r"(\d+)(?:\.\.(\d+))?")


def _parse_bounds(text: str) -> tuple[int, int]:
    match = BOUNDS.fullmatch(text)
    if match is None:
        raise Expected("like 6 or 30..34")
    return int(match[1]), int(match[2] or match[1])


Position = tuple[str, ...]  # one value of each setting
Bounds = Annotated[tuple[int, int], ValidateAs(str, _parse_bounds)]
SettingName = Annotated[str, must_match("[a-z]+", "a name of lowercase letters")]


class Setting(Model):
    """What a slider changes. The thumb stands at `start`, by default at the first value."""

    name: Derived[str] = ""
    label: Text
    values: Lines
    start: str = ""
    unit: Text = ""

    @model_validator(mode="after")
    def _check_values(self) -> Self:
        if len(self.values) < 2:
            raise Mistake("a setting has two or more values", "values")
        if "start" in self.model_fields_set:
            require_known("value", self.start, self.values, "start")
        return self

    @property
    def index(self) -> int:
        return self.values.index(self.start)


def _name_settings(settings: dict[str, Setting]) -> tuple[Setting, ...]:
    """Give each setting its name and its start."""
    return tuple(
        setting.replace(name=name, start=setting.start or setting.values[0])
        for name, setting in settings.items()
    )


class Slider(NamedModel, ExperimentKeys):
    """An experiment with one or two `settings`. A position has one value of each, with a space between them.
    The `solutions` are the positions that meet the goal. `claims` has the figures that the text rests on.
    """

    kind: ClassVar[str] = "slider"

    ask: Text
    because: Text
    settings: Annotated[
        tuple[Setting, ...], ValidateAs(Annotated[dict[SettingName, Setting], NOT_EMPTY], _name_settings)
    ]
    cluster: dict[str, Any] = {}
    prepare: Lines = ()  # these become scripts when their $settings are filled in
    run: Lines
    files: dict[str, str] = {}
    solutions: OneOrMore[Annotated[Position, ValidateAs(Line, lambda text: tuple(text.split()))]]
    claims: Annotated[dict[str, dict[str, Bounds]], NOT_EMPTY] = {}

    @model_validator(mode="after")
    def _check_positions(self) -> Self:
        if len(self.settings) > 2 or len(self.positions) > SLIDER_POSITIONS_MAX:
            raise Mistake(f"a slider has at most 2 settings and {SLIDER_POSITIONS_MAX} positions")
        for position in self.solutions:
            self._require_position(position, "solutions")
        for text, bounds_by_figure in self.claims.items():
            self._require_position(tuple(text.split()), "claims", text)
            for name in bounds_by_figure:
                require_known("figure", name, self.figures, "claims", text, name)
        return self

    def _require_position(self, position: Position, *keys: str) -> None:
        if position not in self.positions:
            raise Mistake(f"{' '.join(position)!r} is not a position of this slider", *keys)

    @model_validator(mode="after")
    def _check_start(self) -> Self:
        try:
            self._build_spec(self.start)
        except SpecError as error:
            raise Mistake(str(error), "cluster") from error
        for key, lines in (("prepare", self.prepare), ("run", self.run)):
            try:
                parse_script((self._fill(line, self.start) for line in lines), awaits=True)
            except CommandError as error:
                raise Mistake(str(error), key) from error
        return self

    @property
    def positions(self) -> list[Position]:
        return list(product(*(setting.values for setting in self.settings)))

    @property
    def start(self) -> Position:
        return tuple(setting.start for setting in self.settings)

    @property
    def solved(self) -> Self:
        """The slider at its first solution."""
        return self.moved_to(self.solutions[0])

    @property
    def query(self) -> str:
        """The position of its thumbs, as its form sends it."""
        return "&".join(f"at={setting.index}" for setting in self.settings)

    def moved_to(self, position: Position) -> Self:
        """The slider with its thumbs at `position`."""
        pairs = zip(self.settings, position, strict=True)
        return self.replace(settings=tuple(setting.replace(start=value) for setting, value in pairs))

    def build_run(self, position: Position, lesson_files: dict[str, str]) -> tuple[ClusterSpec, Experiment]:
        """Return the cluster and the experiment for these values of the settings."""
        files = lesson_files | {name: self._fill(text, position) for name, text in self.files.items()}
        prepare = tuple(attach_documents(self._fill(line, position), files) for line in self.prepare)
        run = tuple(attach_documents(self._fill(line, position), files) for line in self.run)
        return self._build_spec(position), Experiment(prepare, run, self.series)

    def find_false_claims(self, position: Position, recording: Recording) -> list[str]:
        """Say where the `solutions` and `claims` differ from the run at this position."""
        values = {metric.name: metric.value(recording) for metric in self.metrics}
        differences = [
            f"{name} is {values[name]}, not {least}..{most}"
            for text, bounds_by_figure in self.claims.items()
            for name, (least, most) in bounds_by_figure.items()
            if tuple(text.split()) == position and not least <= values[name] <= most
        ]
        is_met = all(metric.is_met(recording) for metric in self.metrics)
        if is_met != (position in self.solutions):
            differences.append(f"the goal is {'met' if is_met else 'missed'} with {values}")
        return [f"At {' '.join(position)}, {difference}." for difference in differences]

    def _fill(self, text: str, position: Position) -> str:
        """Replace each $setting in `text` by its value."""
        values = {setting.name: value for setting, value in zip(self.settings, position, strict=True)}
        return VARIABLE.sub(lambda match: values.get(match[1], match[0]), text)

    def _build_spec(self, position: Position) -> ClusterSpec:
        cluster = {
            key: self._fill(value, position) if isinstance(value, str) else value
            for key, value in self.cluster.items()
        }
        return parse_spec(SMALL_CLUSTER | cluster)
