"""The server of a load run: `manage.py up` of a checkout on a free port, and what it uses. Needs Linux."""

import asyncio
import os
import re
import sys
from collections.abc import AsyncIterator, Callable, Iterable, Iterator
from contextlib import asynccontextmanager, contextmanager, suppress
from dataclasses import dataclass
from pathlib import Path

from tests.bench.classroom.figures import BenchError

ROOT = Path(__file__).resolve().parents[3]
STOP_TIMEOUT = 20  # real seconds for its end
CLUSTERS = 5_000  # so many that the processor is the limit
RESTS, RESTS_FOR = 0.03, 3.0  # a server rests if it uses less than this share of a core for so many seconds
RESTS_WITHIN = 600.0  # real seconds
READY = re.compile(r"Ready\..*?(127\.0\.0\.1:\d+).*sign in as (\S+), password (\S+)", re.DOTALL)


@dataclass(frozen=True, slots=True)
class Served:
    """A running server: where it listens, and who teaches there."""

    pid: int
    log: Path
    address: str
    instructor: str
    password: str

    def cpu(self) -> float:
        """Its CPU seconds so far."""
        return cpu_of(self.pid)

    def memory(self) -> float:
        """Its resident memory in MiB."""
        return memory_of(self.pid)

    def errors(self) -> list[str]:
        """The errors that it logged, without their tracebacks and instants."""
        logged = self.log.read_text(errors="replace").splitlines()
        return [line.partition(" ERROR ")[2] for line in logged if " ERROR " in line]


@asynccontextmanager
async def serve(checkout: Path, folder: Path, *options: str, **environment: str) -> AsyncIterator[Served]:
    """Run `up` with these options and its data in `folder`. Raises BenchError if it does not start."""
    log, python = folder / "log", checkout / ".venv/bin/python"
    environment |= {"K8SARCH_DATA": str(folder), "K8SARCH_NO_VENV": "1", "K8SARCH_CLUSTERS": str(CLUSTERS)}
    with log.open("w") as stderr:
        process = await asyncio.create_subprocess_exec(
            *(
                python if checkout != ROOT and python.exists() else sys.executable,
                "manage.py",
                "up",
                "--port",
                "0",
                *options,
            ),
            cwd=checkout,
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
            raise BenchError(f"The server of {checkout} did not start:\n{output}{log.read_text()}")
        yield Served(process.pid, log, f"http://{ready[1]}", ready[2], ready[3])
    finally:
        with suppress(ProcessLookupError):
            process.terminate()
        try:
            await asyncio.wait_for(process.wait(), STOP_TIMEOUT)
        except TimeoutError:
            process.kill()
            await process.wait()


def cpu_of(pid: int) -> float:
    """CPU seconds of a process and its children; 0 if it has ended."""
    with suppress(OSError):
        fields = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
        own = sum(map(int, fields[11:15])) / os.sysconf("SC_CLK_TCK")  # with the children that have ended
        children = Path(f"/proc/{pid}/task/{pid}/children").read_text().split()
        return own + sum(cpu_of(int(child)) for child in children)
    return 0.0


def memory_of(pid: int) -> float:
    """The resident memory of a process in MiB."""
    return int(Path(f"/proc/{pid}/statm").read_text().split()[1]) * os.sysconf("SC_PAGE_SIZE") / 2**20


async def until_rests(cpu: Callable[[], float]) -> float:
    """Wait until `cpu()`, in seconds, has nearly stopped growing, and return it. Raises BenchError."""
    for _ in range(int(RESTS_WITHIN / RESTS_FOR)):
        before = cpu()
        await asyncio.sleep(RESTS_FOR)
        if cpu() - before < RESTS * RESTS_FOR:
            return cpu()
    raise BenchError(f"The server still computes after {RESTS_WITHIN:g} s.")


def pin(pid: int, cores: Iterable[int]) -> None:
    """Let all threads of a process run only on these cores."""
    for thread in Path(f"/proc/{pid}/task").iterdir():
        with suppress(ProcessLookupError):
            os.sched_setaffinity(int(thread.name), cores)


@contextmanager
def on_one_core(pid: int) -> Iterator[None]:
    """Pin a server to one core. Inside the block, this process keeps to the other cores, if there are any."""
    first, *others = cores = sorted(os.sched_getaffinity(0))
    pin(pid, [first])
    os.sched_setaffinity(0, others or cores)
    try:
        yield
    finally:
        os.sched_setaffinity(0, cores)
