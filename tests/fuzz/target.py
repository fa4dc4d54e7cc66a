"""A sandbox without a server, which measures each step that the server could not interrupt."""

import time
from collections.abc import Callable
from contextlib import suppress
from typing import Any, NamedTuple, TypeVar
from uuid import UUID

import orjson

from k8sarch.cluster import (
    Cluster,
    CommandError,
    Tape,
    WorldSnapshot,
    cost,
    parse_command,
    parse_spec,
    seconds,
)
from k8sarch.cluster.kernel.files import FileFault
from k8sarch.explain import ClusterView
from k8sarch.explain.scenes import SCENES
from k8sarch.sandbox.engine.core.frames import build_projection
from k8sarch.sandbox.engine.core.template import Template
from k8sarch.sandbox.engine.core.worker import Worker
from k8sarch.sandbox.engine.delivery.scene_feed import build_scene_tables
from k8sarch.sandbox.limits import CLIENT_BODY_BYTES_MAX, CLIENT_NODES_MAX, find_size_problem
from k8sarch.sandbox.protocol.commands import build_command
from k8sarch.sandbox.protocol.messages import encode
from k8sarch.sandbox.protocol.parsing import parse_request
from k8sarch.sandbox.protocol.requests import CommandRequest, RequestError, ShowScene

SPEC = {"control_planes": 1, "workers": 2, "zones": 2, "seed": 7}
# An input that keeps a cluster busy only slows down its own clock, so a run ends after this much work.
EVENTS_MAX = 3_000
COST_MAX = 600_000
STEP_COST_MAX = 5 * cost.EVENT_COST_MAX // 2  # about 0.25 s
templates: dict[bytes, Template] = {}  # the warm cluster, for all targets of this process

Result = TypeVar("Result")


class Step(NamedTuple):
    """A piece of work: what it was, its CPU seconds, and its units on the cost meter."""

    name: str
    seconds: float
    cost: int


def letters_in(value: Any) -> int:
    """The length of the strings in a document. It is not serialized, because it may repeat a long one."""
    if isinstance(value, dict):
        return sum(len(key) + letters_in(item) for key, item in value.items())
    if isinstance(value, list):
        return sum(map(letters_in, value))
    return len(value) if isinstance(value, str) else 0


class Target:
    """`inputs` lists what it was given, to reproduce a finding. `longest` and `costliest` are its worst
    steps. Refusals are expected; every other exception is a finding."""

    def __init__(self) -> None:
        self.worker = Worker()
        self.worker.templates = templates
        self.sandbox = self.worker.open(UUID(int=1), Tape(parse_spec(SPEC)), 0)
        self.view = ClusterView(self.cluster)
        self.inputs: list[str] = []
        self.longest = self.costliest = Step("nothing", 0.0, 0)

    @property
    def cluster(self) -> Cluster:
        return self.sandbox.cluster

    def step(self, name: str, function: Callable[..., Result], *arguments: Any) -> Result:
        """Call `function`, and measure it."""
        begun, spent = time.thread_time(), cost.meter.spent
        try:
            return function(*arguments)
        finally:
            step = Step(name, time.thread_time() - begun, cost.meter.spent - spent)
            if step.seconds > self.longest.seconds:
                self.longest = step
            if step.cost > self.costliest.cost:
                self.costliest = step

    def send(self, **message: object) -> None:
        """Send a message of a page. Only commands are carried out."""
        if letters_in(message) > CLIENT_BODY_BYTES_MAX:
            return
        text = orjson.dumps(message).decode()
        self.inputs.append(text)
        with suppress(RequestError):
            request = self.step("reading a message", parse_request, text)
            if isinstance(request, CommandRequest):
                self._give(self.step("building a command", build_command, request, {}).line())

    def type(self, line: str) -> None:
        """Type into the terminal."""
        self.send(do="kubectl", id="a", line=line)

    def call(self, method: str, path: str, body: Any = None, media_type: str = "application/json") -> None:
        """Send a request as a real kubectl does, unless the gateway refuses its size."""
        if find_size_problem(body, CLIENT_NODES_MAX) or letters_in(body) > CLIENT_BODY_BYTES_MAX:
            return
        text = orjson.dumps(body).decode()
        if len(text) <= CLIENT_BODY_BYTES_MAX:
            self.command(f"api {len(self.inputs) + 1} {method} {path} {media_type} {text}")

    def write(self, machine: str, path: str, text: str) -> None:
        """Write a file on a machine, as a script could."""
        self.inputs.append(f"write {machine}:{path} {orjson.dumps(text).decode()}")
        with suppress(FileFault):
            self.cluster.world.machines[machine].files.write(path, text)

    def command(self, line: str) -> None:
        """Give a command as a line of a tape."""
        self.inputs.append(line)
        self._give(line)

    def _give(self, line: str) -> None:
        while self.step("an event", self._next_event, self.cluster.now):  # as the host does before a command
            pass
        with suppress(CommandError):
            command = self.step("reading a command", parse_command, line)
            self.step("checking a command", command.check, self.cluster)
            self.step("a command", self.worker.execute, self.sandbox, command, "a")
        self.run(0.1)

    def run(self, duration: float) -> None:
        """Let some seconds of cluster time pass, event by event."""
        if duration > 0.1:
            self.inputs.append(f"run {duration}s")
        until, affordable = self.cluster.now + int(seconds(1) * duration), cost.meter.spent + COST_MAX
        for _ in range(EVENTS_MAX):
            if not self.step("an event", self._next_event, until) or cost.meter.spent > affordable:
                return

    def _next_event(self, until: int) -> int:
        happened = self.cluster.run(until, events_max=1)
        self.sandbox.absorb()
        return happened

    def show(self) -> None:
        """Do what the server does for a page that shows the cluster."""
        sandbox, explain = self.sandbox, self.worker.answer_within_budget
        self.step("the projection", lambda: encode(build_projection(sandbox)))
        self.step("a snapshot", WorldSnapshot, (self.cluster, sandbox.projection))
        for name in SCENES:
            with suppress(RequestError):
                self.step(f"the scene {name}", explain, sandbox, build_scene_tables, sandbox, ShowScene(name))
        for key in list(sandbox.projection.tables["pods"])[-2:]:
            with suppress(RequestError):
                # without older history, which the server replays in many small steps
                question = self.worker.explain_state, sandbox, f"pods/{key}", lambda *_: []
                self.step("a question", explain, sandbox, *question)

    def close(self) -> None:
        for cluster in self.sandbox.timeline.clusters():
            cluster.dispose()
