"""The cluster on a learner's page: the requests of static/js/sandbox/, and the time until they show."""

import asyncio
import re
import time
from collections.abc import Callable
from math import inf

from courses.rehearsal.stage import Content, Stage
from tests.bench.classroom.figures import BenchError, Timings, timed
from tests.bench.classroom.steps import SAME_MOMENT

APPROACH = 4  # real seconds to the last cluster second before a turning point; see actions/playback.js
SLOW_MOTION = 1.5  # real seconds for that last second
TIMEOUT = 120.0  # real seconds for one request
NAMESPACE_OPTION = re.compile(r"\s(-n|--namespace|--as)(=|\s+)?\S+")


class ClusterOnPage(Stage):
    """`points` has all turning points and commands of the history, also while an earlier instant is shown.
    With `reduces_motion`, time jumps to the next turning point."""

    def __init__(self, timings: Timings, on_message: Callable[[Content], None]) -> None:
        super().__init__(on_message)
        self.timings = timings
        self.reduces_motion = False
        self.speed = 1.0
        self.flags = dict.fromkeys(("paused", "searching", "approaching", "judging", "over", "past"), False)
        self.end = 0
        self.points: list[Content] = []
        self.reading_verbs: list[str] = []
        self.scene = ("", "")
        self.level = "map"
        self.latest: dict[str, Content] = {}  # the last message of each kind

    async def apply(self, content: Content) -> None:
        kind = content["kind"]
        self.latest[kind] = content
        self.timings.messages += 1
        if kind == "projection":
            self.flags = dict.fromkeys(self.flags, False)
            self.end = content.get("end", content["at"])
            self.reading_verbs = content.get("reading", self.reading_verbs)
        if kind in ("projection", "frame"):
            self.flags = {name: content.get(name, was) for name, was in self.flags.items()}
            self.speed = content.get("speed", self.speed)
        await super().apply(content)
        if not self.flags["past"]:
            self.end = self.at
            rows = self.tables.get("turning_points", {})
            self.points = [{"number": number, **row} for number, row in rows.items()]
            self.points.sort(key=lambda point: (point["at"], float(point["number"])))
        level = "closer" if self.speed < 1 else "map"
        if level != self.level:
            self.level = level
            await self.send({"do": "attend", "level": level})

    @property
    def is_at_rest(self) -> bool:
        """Whether the clock is paused, and that instant has been judged."""
        flags = self.flags
        return flags["paused"] and not (flags["approaching"] or flags["searching"] or flags["judging"])

    @property
    def current_point(self) -> Content | None:
        """The turning point at which the clock stands."""
        point = self.find_last_point(self.at)
        return None if self.flags["over"] or not point or point["event"] == "command" else point

    def find_last_point(self, at: float) -> Content | None:
        """Return the latest turning point or command that is less than a second before `at`."""
        return next((point for point in reversed(self.points) if 0 <= at - point["at"] < SAME_MOMENT), None)

    @property
    def approach_seconds(self) -> int:
        return 0 if self.reduces_motion else APPROACH

    def is_read_only_line(self, line: str) -> bool:
        command = NAMESPACE_OPTION.sub("", line).removeprefix("kubectl ")
        return command.startswith(tuple(self.reading_verbs))

    async def wait_for(self, condition: Callable[[], object], what: object) -> None:
        """Raises BenchError if the server refuses a request, or `condition()` does not become true."""
        try:
            async with asyncio.timeout(TIMEOUT):
                await self.until(lambda: bool(condition() or self.error))
        except TimeoutError:
            raise BenchError(f"A learner has waited {TIMEOUT:g} s for {what}.") from None
        if self.error:
            raise BenchError(f"A learner got an error while waiting for {what}: {self.error}")

    async def wait_until_at_rest(self) -> None:
        await self.wait_for(lambda: self.is_at_rest, "the clock to stop")

    async def click(self, request: Content, observe: Callable[[], object]) -> None:
        """Send a request, and time it until the value of `observe()` changes."""
        before = observe()
        with timed(self.timings.clicks):
            await self.send(request)
            await self.wait_for(lambda: observe() != before, request)

    async def show_scene(self, name: str, focus: str) -> None:
        if (name, focus) != self.scene:
            self.scene = name, focus
            await self.send({"do": "scene", "name": name, "focus": focus})

    async def go_to(self, at: float) -> None:
        """Show an instant. Infinity stands for the end of the history."""
        at = min(at, self.end)
        if at not in (self.at, -inf):
            await self.click({"do": "go", "at": at}, lambda: self.at)
            await self.wait_until_at_rest()

    async def run_until(self, at: int) -> None:
        await self.click({"do": "run_until", "what": "instant", "at": at}, lambda: self.at)
        await self.wait_until_at_rest()

    async def let_time_pass(self) -> None:
        """Run to the next turning point."""
        begun, begun_at = time.monotonic(), self.at
        request = {"do": "approach", "seconds": self.approach_seconds, "slower": False}
        with timed(self.timings.first_motions):
            await self.click(request, lambda: self.latest.get("frame"))
            await self.wait_for(lambda: self.at > begun_at or self.flags["over"], "the clock to move")
        await self.wait_until_at_rest()
        if self.current_point and not self.reduces_motion:
            nominal = calculate_nominal_duration((self.at - begun_at) / 1e6)
            self.timings.clock_delays.append(time.monotonic() - begun - nominal)

    async def send_fault(self, line: str, *, approaches: bool) -> None:
        """Start or end the fault of a line such as "fault power_off machine=worker-2"."""
        verb, fault, *settings = line.split()
        request: Content = {"do": "heal" if verb == "heal" else "inject", "fault": fault}
        request.update(setting.split("=") for setting in settings)
        if approaches:
            request["approach"] = self.approach_seconds
        await self.click(request, lambda: len(self.points))
        await self.wait_until_at_rest()

    async def type_command(self, line: str) -> None:
        """Run a line in the terminal. Unless it only reads, the clock then runs to the next turning point."""
        request: Content = {"do": "kubectl", "id": f"{id(self):x}-{self.number}", "line": line}
        if not self.is_read_only_line(line):
            request["approach"] = self.approach_seconds
        self.latest.pop("printed", None)
        self.latest.pop("frame", None)
        await self.click(request, lambda: "printed" in self.latest or "frame" in self.latest)
        # The command can still run when the clock stops.
        await self.wait_for(lambda: "frame" in self.latest and self.is_at_rest, f"the effect of {line}")
        if self.latest.get("printed", {}).get("failed") and "approach" in request:
            await self.send({"do": "pause"})

    async def make_move(self, line: str) -> None:
        """Make a move of a role, and wait for the next turn."""
        await self.click({"do": "move", "line": line}, lambda: (self.role.get("round"), self.last_move))
        await self.wait_for(lambda: self.role["state"] != "settling" and self.is_at_rest, "the next turn")

    async def ask_why(self, reference: str) -> None:
        self.latest.pop("because", None)
        await self.click({"do": "why", "of": reference, "unasked": False}, lambda: "because" in self.latest)


def calculate_nominal_duration(span: float) -> float:
    """The real seconds in which a clock that keeps up reaches a turning point `span` cluster seconds away."""
    last_second = min(span, 1)
    return min(span - last_second, APPROACH) + last_second * SLOW_MOTION
