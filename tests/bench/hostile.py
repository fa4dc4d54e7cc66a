"""`manage.py bench hostile`: the longest stall and the most memory that hostile input causes.

A stall is the CPU time of a step that the server cannot interrupt. The known cases run before the fuzzer.
"""

import gc
import resource
import signal
import sys
import tempfile
import time
import traceback
from collections.abc import Callable
from contextlib import closing, suppress
from functools import partial
from pathlib import Path
from random import Random
from typing import NoReturn

from hypothesis import HealthCheck, Phase, given, settings
from hypothesis import strategies as st

from k8sarch.sandbox.engine.core.collector import GC_THRESHOLDS
from tests.fuzz.cases import CASES
from tests.fuzz.entrances import ENTRANCES
from tests.fuzz.target import Step, Target

STALL_MAX = 0.25  # CPU seconds
MEGABYTES_MAX = 200
ATTACK_SECONDS_MAX = 15  # CPU seconds after which an attack is ended, because a step may never end


class Overtime(BaseException):
    """An attack took too long. It is no Exception, so that nothing catches it on the way."""


def end_attack(*_: object) -> NoReturn:
    raise Overtime


def peak_megabytes() -> float:
    """The most memory that this process has had."""
    peak = resource.getrusage(resource.RUSAGE_SELF).ru_maxrss
    return peak / (1e6 if sys.platform == "darwin" else 1e3)


class HostileRun:
    """Runs attacks, and keeps the inputs of each finding in a file."""

    def __init__(self, print_line: Callable[[str], None]) -> None:
        self.print_line = print_line
        self.folder = Path(tempfile.mkdtemp(prefix="k8sarch-findings-"))
        self.findings: list[str] = []
        self.attacks = self.inputs = 0
        self.longest = Step("nothing", 0.0, 0)
        with closing(Target()) as target:  # fills the caches of the process
            target.type("kubectl describe pods -A")
            target.show()
        gc.freeze()
        gc.set_threshold(*GC_THRESHOLDS)
        self.baseline = peak_megabytes()

    def run(self, minutes: float, entrances: list[str]) -> int:
        """Returns the number of findings."""
        signal.signal(signal.SIGVTALRM, end_attack)
        for name, case in CASES.items() if not entrances else ():
            step = self.attack(name, case)
            self.print_line(f"{name:44} {step.seconds:6.3f} s in {step.name}")
        ends = time.process_time() + minutes * 60

        @settings(
            max_examples=20,
            deadline=None,
            database=None,
            phases=[Phase.generate],
            suppress_health_check=list(HealthCheck),
        )
        @given(st.randoms(use_true_random=True))
        def fuzz(random: Random) -> None:
            if time.process_time() < ends:
                name = random.choice(entrances or sorted(ENTRANCES))
                self.attack(name, partial(ENTRANCES[name], random=random))

        while time.process_time() < ends:
            fuzz()
        self.print_line(f"{self.attacks} clusters got {self.inputs} inputs. Findings: {len(self.findings)}")
        self.print_line(
            f"Longest stall: {self.longest.seconds:.3f} s in {self.longest.name} (goal: {STALL_MAX} s)"
        )
        self.print_line(f"Most memory: {peak_megabytes() - self.baseline:.0f} MB (goal: {MEGABYTES_MAX} MB)")
        with suppress(OSError):  # it stays if it holds findings
            self.folder.rmdir()
        return len(self.findings)

    def attack(self, name: str, attack: Callable[[Target], None]) -> Step:
        """Attack a new cluster, report what it finds, and return the longest step."""
        before, problem, details = peak_megabytes(), "", ""
        with closing(Target()) as target:
            signal.setitimer(signal.ITIMER_VIRTUAL, ATTACK_SECONDS_MAX)
            try:
                attack(target)
                target.show()
            except Overtime:
                details = traceback.format_exc()
            except KeyboardInterrupt:
                raise
            except BaseException as error:  # noqa: BLE001 - any exception is a finding
                frame = traceback.extract_tb(error.__traceback__)[-1]
                problem = f"{type(error).__name__} in {Path(frame.filename).name}:{frame.lineno}"
                details = traceback.format_exc()
            finally:
                signal.setitimer(signal.ITIMER_VIRTUAL, 0)
        step = target.longest
        if not problem and step.seconds > STALL_MAX:
            problem = f"{step.seconds:.2f} s in {step.name}"
        if not problem and peak_megabytes() > max(before, self.baseline + MEGABYTES_MAX):
            problem = f"{peak_megabytes() - self.baseline:.0f} MB"
        if problem and problem not in self.findings:
            self.findings.append(problem)
            file = self.folder / f"{len(self.findings)}.txt"
            file.write_text("\n".join((*target.inputs, "", problem, details)))
            self.print_line(f"{name}: {problem}; see {file}")
        self.attacks, self.inputs = self.attacks + 1, self.inputs + len(target.inputs)
        if step.seconds > self.longest.seconds:
            self.longest = step._replace(name=f"{step.name} ({name})")
        gc.collect()
        return step
