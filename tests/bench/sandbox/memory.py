"""Memory of a class over two cluster hours: sandboxes in which something fails every few minutes.

The clusters run as fast as they can, in a process of their own. Between two cluster seconds old snapshots
move to the disk and the collector runs, as the host does it once a second.
"""

import json
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path
from uuid import UUID

from k8sarch.cluster import ClusterSpec, Tape, parse_command, seconds
from k8sarch.sandbox.engine.core.collector import Collector
from k8sarch.sandbox.engine.core.sandbox import Sandbox
from k8sarch.sandbox.engine.core.worker import Worker
from k8sarch.sandbox.limits import SNAPSHOTS_PACKED_PER_SECOND
from k8sarch.sandbox.timeline.snapshot_file import SnapshotFile
from tests.bench.sandbox.server import ROOT, Figure, resident

SANDBOXES = 30
HOURS = 2
ACT_PERIOD = 150  # cluster seconds between two commands: a fault every five minutes, and its end
COMMANDS = (
    "fault power_off machine=worker-2",
    "heal power_off machine=worker-2",
    "fault power_off machine=cp-1",
    "heal power_off machine=cp-1",
    "fault isolate machine=cp-2",
    "heal isolate machine=cp-2",
    "fault kill_process machine=cp-3 process=api-server",
    "kubectl scale deployment web --replicas=8 -n shop",
    "heal kill_process machine=cp-3 process=api-server",
    "kubectl scale deployment web --replicas=3 -n shop",
)


def memory_figures(sandboxes: int = SANDBOXES) -> Iterator[Figure]:
    """Resident memory of each sandbox after every hour, and how much the last hour added."""
    program = f"from tests.bench.sandbox.memory import print_hours; print_hours({sandboxes})"
    command = [sys.executable, "-c", program]
    result = subprocess.run(command, cwd=ROOT, check=True, capture_output=True, text=True)
    opened, *hours = json.loads(result.stdout)
    for hour, total in enumerate(hours, start=1):
        yield Figure(
            f"each of {sandboxes} busy sandboxes after {hour} h of cluster time",
            (total - opened) / sandboxes / 2**20,
            "MiB",
            (total - opened) / (hours[0] - opened),
            "hour 1",
            f"{total / 2**20:.0f} MiB in all" + ("; goal under 1.25 x" if hour > 1 else ""),
        )


def print_hours(count: int) -> None:
    """Print the resident bytes of this process as JSON: at the start, then after every hour."""
    worker, collector = Worker(), Collector()
    file = SnapshotFile(Path(tempfile.gettempdir()))
    worker.get_template(ClusterSpec()).finish()
    sizes = [resident()]
    sandboxes = [worker.open(UUID(int=number), Tape(ClusterSpec()), 0) for number in range(count)]
    for second in range(HOURS * 3600):
        for index, sandbox in enumerate(sandboxes):
            number, since = divmod(second - index, ACT_PERIOD)  # one sandbox a second
            if since == 0 and number >= 0:
                line = COMMANDS[number % len(COMMANDS)]
                worker.execute(sandbox, parse_command(line))
            run_second(worker, sandbox)
        for _ in range(SNAPSHOTS_PACKED_PER_SECOND):
            snapshot = worker.find_snapshot_to_pack()
            if snapshot is not None:
                snapshot.world = file.store(snapshot.world)
        collector.collect(worker.closed_count, is_idle=False)
        if (second + 1) % 3600 == 0:
            sizes.append(resident())
    print(json.dumps(sizes))


def run_second(worker: Worker, sandbox: Sandbox) -> None:
    """Let a second of cluster time pass and make its frame."""
    until = sandbox.playback.target = sandbox.cluster.now + seconds(1)
    while sandbox.cluster.now < until:
        worker.run_slice(sandbox, time.perf_counter() + 1)
    worker.take_update(sandbox, time.perf_counter())
    sandbox.output.notices.clear()
