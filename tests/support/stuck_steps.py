"""Kills a process in the middle of a step, as the watchdog finds it afterwards."""

import subprocess
import sys
from uuid import UUID

from k8sarch.sandbox.stuck_step import BEGUN

IN_A_STEP = """
import sys
from pathlib import Path
from uuid import UUID
from k8sarch.sandbox.watchdog import Watchdog
dog = Watchdog(report_after=float(sys.argv[5]))
dog.open(Path(sys.argv[1]))
with dog.step(UUID(sys.argv[2]), "A", int(sys.argv[3]), 50_000_000):
    print("computing", flush=True)
    exec(sys.argv[4])
"""
NEVER_ENDS = "sum(range(10**15))"  # runs in C, which does not check for signals


def die_in_a_step(folder, sandbox_id: UUID, commands: int, doing: str) -> None:
    """A process begins a step and is killed in it; if the step never ends, after it is marked as stuck."""
    report_after = "0.1" if doing == NEVER_ENDS else "600"
    arguments = [str(folder), str(sandbox_id), str(commands), doing, report_after]
    process = subprocess.Popen(
        [sys.executable, "-c", IN_A_STEP, *arguments], stdin=subprocess.PIPE, stdout=subprocess.PIPE
    )
    process.stdout.readline()
    while doing == NEVER_ENDS and not BEGUN.unpack_from((folder / "running-step").read_bytes())[1]:
        pass
    process.kill()
    process.communicate()
