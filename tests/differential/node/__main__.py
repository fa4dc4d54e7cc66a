"""Plays the scenarios on a real worker in a virtual machine, and writes their recordings."""

import argparse
import re
import signal
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path

from tests.differential.node.machine import RealNode
from tests.differential.node.player import RECORDINGS, NodePlayer, load_node_scenarios
from tests.differential.player import has_waited_in_vain
from tests.differential.scenarios import Recording, Scenario


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="python -m tests.differential.node", description=__doc__)
    parser.add_argument("--bin", type=Path, required=True, help="the folder with kubelet and the servers")
    parser.add_argument("--root", type=Path, required=True, help="the folder with the worker's Debian")
    parser.add_argument("--only", default="", metavar="REGEX", help="select scenarios by name")
    parser.add_argument("--add", action="store_true", help="add a play to the recordings, not replace them")
    parser.add_argument("--jobs", type=int, default=2, help="scenarios at a time (2)")
    return parser.parse_args()


def record(node: RealNode, adds: bool, scenario: Scenario) -> bool:
    """Play a scenario. Returns whether it was recorded, which needs every `until` to come in time."""
    player, recording = NodePlayer(scenario, node), Recording(scenario.name, RECORDINGS)
    outcome = player.play()
    player.clean_up()
    if has_waited_in_vain(outcome):
        print(f"FAIL {scenario.name}", *recording.differences(outcome), sep="\n  ", flush=True)
        return False
    if not adds:
        recording.clear()
    recording.add(outcome)
    return True


def main() -> int:
    options = parse_arguments()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))  # stops the servers and the virtual machine
    scenarios = [scenario for scenario in load_node_scenarios() if re.search(options.only, scenario.name)]
    with tempfile.TemporaryDirectory() as folder:
        node = RealNode(Path(folder), options.bin.resolve(), options.root.resolve())
        play = partial(record, node, options.add)
        try:
            node.start()
            with ThreadPoolExecutor(options.jobs) as pool:
                results = list(pool.map(play, [scenario for scenario in scenarios if not scenario.alone]))
            results += [play(scenario) for scenario in scenarios if scenario.alone]
        finally:
            node.stop()
    print(f"{sum(results)} recorded, {results.count(False)} failed")
    return 0 if results and all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
