"""Plays a scenario that disturbs the control plane."""

from collections.abc import Callable
from functools import partial
from itertools import product

from tests.differential import normalization
from tests.differential.fault_targets import MACHINES, Background, FaultTarget, SimulatedMachines
from tests.differential.player import Player
from tests.differential.resources import path_of
from tests.differential.scenarios import Outcome, Scenario, Step
from tests.differential.targets import InProcess

ELECTED = {"scheduler": "/readyz", "controller-manager": "/healthz"}  # with the path that says "started"
TIMEOUT = 15  # seconds that a step waits beyond the end of `takes`


def play_simulated(scenario: Scenario) -> Outcome:
    """Play any scenario on a fresh simulated cluster."""
    if scenario.leaders:
        return FaultPlayer(scenario, SimulatedMachines()).play()
    return Player(scenario, InProcess()).play()


def describe_time(took: float | None, step: Step, verb: str = "comes") -> str:
    """Say whether so many seconds are within the step's `takes`. None stands for never."""
    low, high = step["takes"]
    if took is None:
        return f"never {verb}"
    return f"{verb} in time" if low <= took <= high else f"{verb} after {took:.0f} s"


class FaultPlayer(Player):
    """Adds the steps that disturb and observe processes. Their `takes` counts from the last disturbance."""

    target: FaultTarget

    def __init__(self, scenario: Scenario, target: FaultTarget) -> None:
        super().__init__(scenario, target)
        self.holders: dict[str, str] = {}  # of the two Leases, at the start
        self.background: list[tuple[int, Step, float, Background]] = []  # with the number and time of a step

    def play(self) -> Outcome:
        self.elect(self.scenario.leaders)
        self.target.exits.clear()
        try:
            return super().play()
        finally:
            self.collect_background()

    def watched(self) -> list[str]:
        """A fault may end a watch, so only a scenario that traces has any."""
        return super().watched() if any("trace" in step for step in self.scenario.steps) else []

    def plain(self, line: str) -> str:
        for machine in MACHINES:
            line = line.replace(self.target.address(machine), f"{machine}:6443")
        return super().plain(line)

    def filled(self, line: str) -> str:
        """Also replace $A, $B and $C by the flag that selects this machine's API server."""
        for machine in MACHINES:
            line = line.replace(f"${machine}", f"--server=https://{self.target.address(machine)}")
        return super().filled(line)

    def poll(self, condition: Callable[[], object], timeout: float) -> bool:
        """Return whether the condition comes true within so many seconds. It is asked at least once."""
        end = self.target.now() + timeout
        while not condition():
            if self.target.now() >= end:
                return False
            self.target.sleep(0.5)
        return True

    def since_fault(self) -> float:
        return self.target.now() - self.power_action[0]

    def time_left(self, step: Step) -> float:
        return step["takes"][1] + TIMEOUT - self.since_fault()

    def read_holder(self, name: str) -> str:
        lease = self.target.call("GET", path_of("leases", "kube-system", f"kube-{name}"))[1]
        return lease.get("spec", {}).get("holderIdentity") or ""

    def has_status(self, process: str, path: str, status: str) -> bool:
        return self.target.probe(process, path).status == status

    def elect(self, machine: str) -> None:
        """Give both Leases to the processes of one machine, and let the others follow."""
        followers = [f"{name}@{other}" for name, other in product(ELECTED, MACHINES) if other != machine]
        for process in followers:
            self.target.disturb("kill", process)
        for name in ELECTED:
            self.target.call("DELETE", path_of("leases", "kube-system", f"kube-{name}"))
        for name in ELECTED:
            assert self.poll(partial(self.read_holder, name), 60), f"no {name} leads"
            self.holders[name] = self.read_holder(name)
        for process in followers:
            self.target.disturb("start", process)
        for process in followers:
            has_started = partial(self.has_status, process, ELECTED[process.partition("@")[0]], "200")
            assert self.poll(has_started, 60), f"{process} did not start"

    def disturb(self, processes: str, step: Step) -> None:
        self.action = self.power_action = (self.target.now(), self.target.now())
        for process in processes.split():
            self.target.disturb(next(iter(step)), process)

    step_kill = step_terminate = step_start = step_freeze = step_resume = disturb

    def step_at(self, second: float, step: Step) -> None:
        """Wait until so many seconds have passed since the last disturbance."""
        self.target.sleep(max(second - self.since_fault(), 0))

    def step_probe(self, words: str, step: Step) -> None:
        """`PROCESS PATH…`: keep each status, and the lines but for checks that pass (unless `?verbose`)."""
        process, *paths = words.split()
        lines = []
        for path in paths:
            answer = self.target.probe(process, path)
            shown = [line for line in answer.lines if "?verbose" in path or not line.startswith("[+]")]
            lines += [f"{path} {line}" for line in (f"status: {answer.status}", *shown)]
        self.keep(f"probe {words}", lines, step)

    def step_becomes(self, words: str, step: Step) -> None:
        """`PROCESS PATH STATUS`: wait until a health endpoint answers so."""
        has_come = self.poll(partial(self.has_status, *words.split()), self.time_left(step))
        self.keep(f"becomes {words}", [describe_time(self.since_fault() if has_come else None, step)], step)

    def step_takeover(self, names: str, step: Step) -> None:
        """Wait until the Leases of these components have other holders than at the start."""
        took: dict[str, float | None] = dict.fromkeys(names.split())

        def have_changed() -> bool:
            for name in took:
                if took[name] is None and self.read_holder(name) not in ("", self.holders[name]):
                    took[name] = self.since_fault()
            return None not in took.values()

        self.poll(have_changed, self.time_left(step))
        self.keep(f"takeover {names}", [f"{name} {describe_time(took[name], step)}" for name in took], step)

    def step_holders(self, names: str, step: Step) -> None:
        """Keep whether the Leases of these components have the same holders as at the start."""
        lines = []
        for name in names.split():
            known = {self.holders[name]: "the first leader", "": "nobody"}
            lines.append(f"{name}: {known.get(self.read_holder(name), 'another')}")
        self.keep(f"holders {names}", lines, step)

    def step_exit(self, process: str, step: Step) -> None:
        """Wait until a process has exited, and keep whether that was in time."""

        def find_exit() -> float | None:
            since = self.power_action[0]
            times = (end.at - since for end in self.target.exits if end.process == process)
            return next((took for took in times if took >= 0), None)

        self.poll(lambda: find_exit() is not None, self.time_left(step))
        self.keep(f"exit {process}", [describe_time(find_exit(), step)], step)

    def step_exits(self, _: str, step: Step) -> None:
        """Keep which processes have exited since the start, and with which code."""
        lines = {f"{end.process} has exited with code {end.code}" for end in self.target.exits}
        self.keep("exits", sorted(lines), step)

    def step_background(self, line: str, step: Step) -> None:
        """Start kubectl. After the last step, keep its output, and whether it ended within `takes`."""
        command = self.target.start_kubectl(f"-n {self.namespace} {self.filled(line)}")
        self.background.append((self.number, step, self.target.now(), command))

    def collect_background(self) -> None:
        for number, step, start, command in self.background:
            if command.ended is None:
                command.interrupt()
                self.poll(partial(getattr, command, "ended"), TIMEOUT)
                ending = ["still runs"]
            else:
                timing = describe_time(command.ended - start, step, "ends") if "takes" in step else "ends"
                ending = [timing, *([f"exit code {command.code}"] if command.code else [])]
            lines = [self.plain(line) for line in normalization.output(command.output, is_description=False)]
            self.number = number
            self.keep(f"background {step['background']}", lines + ending, step)
