"""The steps of a lesson, as static/js/lesson/steps.js and task_steps.js list them. Instants are
microseconds."""

import re
from collections.abc import Sequence
from dataclasses import dataclass
from html import unescape
from math import inf

from courses.rehearsal.stage import Content

SAME_MOMENT = 1_000_000
STRIP = re.compile(r'<div\s+class="strip"([^>]*)>')
SECTION = re.compile(r'<section\s+class="step\b[^>]*?id="([^"]+)"([^>]*)>(.*?)</section>', re.DOTALL)
DATA_ATTRIBUTE = re.compile(r'data-([\w-]+)(?:="([^"]*)")?')


@dataclass(frozen=True, slots=True)
class Section:
    """The element of a step. `data` has its data attributes, without the prefix."""

    id: str
    data: dict[str, str]
    html: str


@dataclass(frozen=True, slots=True)
class Step:
    """`at` is the instant that the picture shows, or infinity for the end of the history. A step of the task
    has the index of its `part`, or a turning `point`."""

    id: str
    section: Section
    at: float | None
    part: int | None = None
    point: Content | None = None


class Strip:
    """All steps, as the server has rendered them."""

    def __init__(self, html: str) -> None:
        self.html = html
        self.data = parse_data(STRIP.findall(html)[0])
        self.sections = {
            name: Section(name, parse_data(attributes), content)
            for name, attributes, content in SECTION.findall(html)
        }
        self.parts = [section for section in self.sections.values() if "task-part" in section.data]

    def list_steps(self, verdict: Content, points: Sequence[Content]) -> list[Step]:
        """The steps that the learner has reached or may go on to. `points` includes the commands."""
        task_steps = self.list_task_steps(verdict, points) if self.parts else []
        at = task_steps[0].at if task_steps else None
        steps = []
        for section in self.sections.values():
            if section.data.get("task-part") == "0":
                steps += task_steps
                at = inf
            elif section.data.keys().isdisjoint({"task-part", "stop"}):
                steps.append(Step(section.id, section, int(section.data.get("moment", 0)) or at))
            if "open" in section.data:
                break
        return steps

    def list_task_steps(self, verdict: Content, points: Sequence[Content]) -> list[Step]:
        """The parts and the turning points in the order of the learner's history."""
        command_times = [point["at"] for point in points if point["event"] == "command"]
        # Of several turning points at one instant, the picture shows the last.
        stops = {point["at"]: point for point in points if point["event"] != "command"}
        steps = []
        for instant, point in stops.items():
            section = self.sections.get(f"stop-{point.get('stop')}", self.sections["stop"])
            steps.append(Step(f"event-{point['number']}", section, instant, point=point))
        since = earliest = -inf
        for index, (section, part) in enumerate(zip(self.parts, verdict["parts"], strict=False)):
            until = part["at"] if part["state"] == "done" else inf
            at = since
            if "commands" in section.data:
                commanded_at = next((instant for instant in command_times if instant > since), inf)
                at = min(commanded_at - 1, until)
            elif since not in command_times:
                at = max((stop for stop in stops if since <= stop < since + SAME_MOMENT), default=since)
            earliest = max(at, earliest)
            steps.append(Step(section.id, section, earliest, part=index))
            since = until
        return sorted(steps, key=lambda step: step.at)


def parse_data(attributes: str) -> dict[str, str]:
    return {name: unescape(value) for name, value in DATA_ATTRIBUTE.findall(attributes)}
