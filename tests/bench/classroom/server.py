"""The server of a load run: `manage.py up` on a free port, and what it uses. Needs Linux."""

import asyncio
import os
import re
import sys
from collections.abc import AsyncIterator, Callable, Collection, Iterable, Iterator
from contextlib import asynccontextmanager, contextmanager, suppress
from dataclasses import dataclass
from itertools import cycle
from pathlib import Path

from tests.bench.classroom.figures import BenchError

ROOT = Path(__file__).resolve().parents[3]
STOP_TIMEOUT = 20  # real seconds for its end
CLUSTERS = 5_000  # so many that the processor is the limit
RESTS, RESTS_FOR = 0.03, 3.0  # a server rests if it uses less than this share of a core for so many seconds
RESTS_WITHIN = 60.0  # real seconds
READY = re.compile(r"Ready\..*?(127\.0\.0\.1:\d+).*sign in as (\S+), password (\S+)", re.DOTALL)


@dataclass(frozen=True, slots=True)
class Served:
    """A running server: where it listens, and who teaches there."""

    pid: int
    log: Path
    address: str
    instructor: str
    password: str

    def errors(self) -> list[str]:
        """The errors that it logged, without their tracebacks and instants."""
        logged = self.log.read_text(errors="replace").splitlines()
        return [line.partition(" ERROR ")[2] for line in logged if " ERROR " in line]


@asynccontextmanager
async def serve(folder: Path, port: int = 0) -> AsyncIterator[Served]:
    """Run `up` without its warm-up, with its data in `folder`. Raises BenchError if it does not start."""
    log = folder / "log"
    command = [sys.executable, "manage.py", "up", "--port", str(port), "--no-warm-up", "--empty-demo"]
    environment = {"K8SARCH_DATA": str(folder), "K8SARCH_NO_VENV": "1", "K8SARCH_CLUSTERS": str(CLUSTERS)}
    with log.open("a") as stderr:
        process = await asyncio.create_subprocess_exec(
            *command,
            cwd=ROOT,
            env=os.environ | environment,
            stdout=asyncio.subprocess.PIPE,
            stderr=stderr,
        )
    try:
        assert process.stdout is not None, "it was asked for a pipe"
        try:
            output = (await process.stdout.readuntil(b"Ctrl-C")).decode()
        except asyncio.IncompleteReadError as error:
            output = error.partial.decode()
        if not (ready := READY.search(output)):
            raise BenchError(f"The server did not start:\n{output}{log.read_text()}")
        yield Served(process.pid, log, f"http://{ready[1]}", ready[2], ready[3])
    finally:
        with suppress(ProcessLookupError):
            process.terminate()
        try:
            await asyncio.wait_for(process.wait(), STOP_TIMEOUT)
        except TimeoutError:
            process.kill()
            await process.wait()


def list_family(pid: int) -> list[int]:
    """A process and all its descendants."""
    children = []
    with suppress(OSError):  # it has ended
        for thread in Path(f"/proc/{pid}/task").iterdir():
            with suppress(OSError):
                children += (thread / "children").read_text().split()
    return [pid, *(member for child in children for member in list_family(int(child)))]


def sum_fields(pid: int, file: str, fields: slice) -> int:
    """Add up numbers from a file in /proc, over a process and its descendants. Their names are skipped."""
    total = 0
    for member in list_family(pid):
        with suppress(OSError):
            numbers = Path(f"/proc/{member}/{file}").read_text().rpartition(")")[2].split()
            total += sum(map(int, numbers[fields]))
    return total


def cpu_of(pid: int) -> float:
    """The CPU seconds of a process and its descendants, with those that have ended."""
    return sum_fields(pid, "stat", slice(11, 15)) / os.sysconf("SC_CLK_TCK")


def memory_of(pid: int) -> float:
    """The resident memory of a process and its descendants, in MiB."""
    return sum_fields(pid, "statm", slice(1, 2)) * os.sysconf("SC_PAGE_SIZE") / 2**20


async def until_rests(cpu: Callable[[], float], timeout: float = RESTS_WITHIN) -> float:
    """Wait until `cpu()`, in seconds, has nearly stopped growing, and return it. Raises BenchError."""
    for _ in range(int(timeout / RESTS_FOR)):
        before = cpu()
        await asyncio.sleep(RESTS_FOR)
        if cpu() - before < RESTS * RESTS_FOR:
            return cpu()
    raise BenchError(f"The server still computes after {timeout:g} s.")


def pin(pid: int, cores: Iterable[int]) -> None:
    """Let all threads of a process and of its descendants run only on these cores."""
    for member in list_family(pid):
        for thread in Path(f"/proc/{member}/task").glob("*"):
            with suppress(ProcessLookupError):
                os.sched_setaffinity(int(thread.name), cores)


@contextmanager
def on_one_core_each(pids: Collection[int]) -> Iterator[None]:
    """Pin each server with its workers to one core. This process keeps to the others, if there are any."""
    cores = sorted(os.sched_getaffinity(0))
    for pid, core in zip(pids, cycle(cores)):
        pin(pid, [core])
    os.sched_setaffinity(0, cores[len(pids) :] or cores)
    try:
        yield
    finally:
        os.sched_setaffinity(0, cores)
        for pid in pids:
            pin(pid, cores)
