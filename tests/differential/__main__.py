"""Plays scenarios on a cluster, and compares the outcomes with the recordings or records them."""

import argparse
import re
import signal
import sys
import tempfile
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from pathlib import Path
from queue import SimpleQueue

from tests.differential.fault_player import FaultPlayer, play_simulated
from tests.differential.fault_targets import RealMachines
from tests.differential.player import Player, has_waited_in_vain
from tests.differential.remote import ControlPlane, Remote, Runcluster
from tests.differential.scenarios import RECORDINGS, Outcome, Recording, Scenario, load_scenarios
from tests.differential.sequences import sequence

Report = Callable[[Scenario, Outcome], None]


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="python -m tests.differential", description=__doc__)
    parser.add_argument(
        "mode",
        choices=("simulated", "runcluster", "real", "record"),
        help="simulated: in this process, with the page's kubectl; runcluster: with the real kubectl; "
        "real: on a real control plane; record: the same, and write the recordings",
    )
    parser.add_argument("--bin", type=Path, help="the folder with kubectl, etcd and the kube-* servers")
    parser.add_argument("--only", default="", metavar="REGEX", help="select scenarios by name")
    parser.add_argument("--sequences", metavar="FIRST-LAST", help="play generated sequences instead")
    parser.add_argument("--recordings", type=Path, default=RECORDINGS, metavar="FOLDER")
    parser.add_argument("--plays", type=int, default=2, help="how often `record` plays each scenario (2)")
    parser.add_argument("--add", action="store_true", help="add plays to the recordings, not replace them")
    parser.add_argument("--jobs", type=int, default=10, help="scenarios at a time (10)")
    options = parser.parse_args()
    if options.mode != "simulated" and not (options.bin and (options.bin / "kubectl").exists()):
        parser.error(f"{options.mode} needs --bin with a folder that contains kubectl")
    if options.sequences and not re.fullmatch(r"\d+-\d+", options.sequences):
        parser.error("--sequences is a range of seeds, such as 1-300")
    return options


@contextmanager
def started(options: argparse.Namespace, workers: int = 3) -> Iterator[Remote]:
    with tempfile.TemporaryDirectory() as name:
        folder, binaries = Path(name), options.bin.resolve()
        is_real = options.mode != "runcluster"
        cluster = ControlPlane(folder, binaries, workers) if is_real else Runcluster(folder, binaries)
        try:
            cluster.start()
            yield cluster
        finally:
            cluster.stop()


def play(scenario: Scenario, cluster: Remote, report: Report, node: str = "worker-1") -> None:
    player = Player(scenario, cluster, node)
    report(scenario, player.play())
    player.clean_up()


def play_scenarios(scenarios: list[Scenario], options: argparse.Namespace, report: Report) -> None:
    """Scenarios with the same `alone` take turns on a cluster of their own. All others share one."""

    def play_group(alone: str) -> None:
        group = sorted((each for each in scenarios if each.alone == alone), key=lambda each: -each.lasts)
        with started(options) as cluster, ThreadPoolExecutor(1 if alone else options.jobs) as pool:
            for is_first in (True, False):
                some = [each for each in group if each.first == is_first]
                list(pool.map(lambda scenario: play(scenario, cluster, report), some))

    groups = {each.alone for each in scenarios}
    with ThreadPoolExecutor(len(groups)) as pool:
        list(pool.map(play_group, groups))


def play_faults(scenarios: list[Scenario], options: argparse.Namespace, report: Report) -> None:
    """The scenarios take turns on three control plane machines, which are repaired after each."""
    with tempfile.TemporaryDirectory() as folder:
        cluster = RealMachines(Path(folder), options.bin.resolve())
        try:
            cluster.start()
            for scenario in scenarios:
                player = FaultPlayer(scenario, cluster)
                report(scenario, player.play())
                cluster.repair()
                player.clean_up()
        finally:
            cluster.stop()


def play_sequences(scenarios: list[Scenario], options: argparse.Namespace, report: Report) -> None:
    """Each sequence has a node to itself."""
    workers = 3 if options.mode == "runcluster" else options.jobs
    nodes: SimpleQueue[str] = SimpleQueue()
    for number in range(1, workers + 1):
        nodes.put(f"worker-{number}")

    def play_one(scenario: Scenario) -> None:
        node = nodes.get()
        try:
            play(scenario, cluster, report, node)
        finally:
            nodes.put(node)

    with started(options, workers) as cluster, ThreadPoolExecutor(workers) as pool:
        list(pool.map(play_one, scenarios))


def main() -> int:
    options = parse_arguments()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))  # stops the servers
    if options.sequences:
        first, last = map(int, options.sequences.split("-"))
        scenarios = [sequence(seed) for seed in range(first, last + 1)]
    else:
        scenarios = load_scenarios()
    scenarios = [each for each in scenarios if re.search(options.only, each.name)]
    if options.mode == "runcluster":  # it serves only one API server
        scenarios = [scenario for scenario in scenarios if not scenario.leaders]
    recordings = {each.name: Recording(each.name, options.recordings) for each in scenarios}
    failed: set[str] = set()

    def report(scenario: Scenario, outcome: Outcome) -> None:
        recording = recordings[scenario.name]
        if options.mode == "record" and not has_waited_in_vain(outcome):
            recording.add(outcome)
            return
        known = scenario.known_differences if options.mode in ("simulated", "runcluster") else []
        differences = recording.differences(outcome, known)
        if options.mode == "simulated":  # the real kubectl lacks the differences of the page's
            differences += recording.find_resolved(outcome, known)
        if differences:
            failed.add(scenario.name)
            print(f"FAIL {scenario.name}", *differences, sep="\n  ", flush=True)

    if options.mode == "record" and not options.add:
        for recording in recordings.values():
            recording.clear()
    if options.mode == "simulated":
        for scenario in scenarios:
            report(scenario, play_simulated(scenario))
    else:
        faults = [scenario for scenario in scenarios if scenario.leaders]
        others = [scenario for scenario in scenarios if not scenario.leaders]
        for _ in range(options.plays if options.mode == "record" else 1):
            if others:
                (play_sequences if options.sequences else play_scenarios)(others, options, report)
            if faults:
                play_faults(faults, options, report)
    print(f"{len(scenarios) - len(failed)} passed, {len(failed)} failed")
    return 1 if failed or not scenarios else 0


if __name__ == "__main__":
    sys.exit(main())
