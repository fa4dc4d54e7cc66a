"""Plays a scenario on a cluster with one worker, and keeps what the kubelet and systemd report."""

import json
import re
import shlex
from datetime import datetime
from functools import cache
from itertools import pairwise
from pathlib import Path
from typing import Any

import yaml

from k8sarch.cluster import Cluster, Document, TerminalPrinted, parse_command, parse_spec, seconds
from tests.differential import normalization
from tests.differential.node.machine import NODE, RealNode
from tests.differential.player import Player
from tests.differential.resources import manifest
from tests.differential.scenarios import Scenario, Step
from tests.differential.targets import InProcess

FOLDER = Path(__file__).parent
RECORDINGS = FOLDER / "recordings"
MANIFESTS = "/etc/kubernetes/manifests"
RULES = [
    (re.compile(pattern), replacement)
    for pattern, replacement in (
        (r"\b([0-9a-f]{64}|[0-9a-f]{32})\b", "ID"),
        (r"(?<=imageID = )\S+@", ""),  # the real worker's image was imported, so it has no repository
        (r"^\w{3} \d\d \d\d:\d\d:\d\d ", ""),
        (r"(Tasks|Memory|Mem peak|CPU|Duration): .*", r"\1: N"),
        (r"(?<=: [IWE])\d{4} [\d:.]{15} +\d+", " TIME PID"),
        (r"Consumed .* CPU time.*", "Consumed N CPU time"),
        (r"\b\d+m(?= v1\.)", "AGE"),
        (r"since \w{3} .* ago$", "since TIME"),
        (r"(?<=\w\[)\d\d+(?=\])|(?<=PID: )\d+|(?<=Process: )\d+|(?<=─) ?\d+|(?<=process )\d+", "PID"),
    )
]


class SimulatedNode(InProcess):
    """A fresh simulated cluster with one worker."""

    def __init__(self) -> None:
        super().__init__(cluster=Cluster.from_checkpoint(_fresh_cluster()))

    def ssh(self, command: str) -> tuple[str, int]:
        answer = self._execute(parse_command(f"ssh {NODE} {shlex.quote(command)}; echo $?"))
        assert isinstance(answer, TerminalPrinted), f"{command} did not end"
        printed, _, code = answer.text.rpartition("\n")
        return printed, int(code)


@cache
def _fresh_cluster() -> bytes:
    spec = parse_spec({"control_planes": 1, "workers": 1, "zones": 1, "seed": 1, "app": "none"})
    target = InProcess(cluster=Cluster(spec, keeps_history=False))
    target.cluster.run(seconds(10))
    target.kubectl("run pull --image=busybox:1.36 --restart=Never -- true")  # the real worker has the image
    target.cluster.execute(parse_command("ssh cp-1 systemctl stop kubelet"))
    target.sleep(1)
    target.kubectl("delete node cp-1")  # the real control plane runs outside of any node
    target.sleep(10)
    return target.cluster.checkpoint()


def load_node_scenarios() -> list[Scenario]:
    text = (FOLDER / "scenarios.yaml").read_text(encoding="utf-8")
    return [Scenario(**fields) for fields in yaml.safe_load_all(text)]


class NodePlayer(Player):
    """Adds the steps `ssh`, `static` and `runs`. `look` keeps what the kubelet writes."""

    target: RealNode | SimulatedNode

    def watched(self) -> list[str]:
        return ["pods"]

    def plain(self, line: str) -> str:
        for pattern, replacement in RULES:
            line = pattern.sub(replacement, line)
        return normalization.text(line, {}, keeps_nodes=True)

    def lines_of(self, selection: str) -> list[str]:
        resource, items = self.items(self.filled(selection))
        lines = set()
        for item in items:
            if resource != "events":
                name = item["metadata"]["name"]
                lines |= {f"{name} {path} = {value}" for path, value in normalization.flat(item["status"])}
            elif item.get("source", {}).get("component") == "kubelet":
                lines.add(
                    f"{item['involvedObject']['name']} {item['type']} {item['reason']} {item['message']}"
                )
        return sorted({self.plain(line) for line in lines})

    def ssh(self, command: str) -> tuple[str, int]:
        start = self.target.now()
        result = self.target.ssh(self.filled(command))
        self.action = (start, self.target.now())
        return result

    def step_ssh(self, command: str, step: Step) -> None:
        """Run a command on the worker, and keep its output (or the `unique` lines) and exit code."""
        printed, code = self.ssh(command)
        lines = [self.plain(line) for line in printed.splitlines() if line]
        lines += [f"exit code {code}"] if code else []
        self.keep(f"ssh {command}", sorted(set(lines)) if step.get("unique") else lines, step)

    def step_static(self, short: Document, step: Step) -> None:
        """Write the manifest of a static pod, from its short form."""
        pod = manifest(short)
        pod["metadata"]["namespace"] = self.namespace
        self.ssh(f"echo {shlex.quote(json.dumps(pod))} > {MANIFESTS}/{pod['metadata']['name']}.yaml")

    def step_runs(self, name: str, step: Step) -> None:
        """Keep how each run of a pod's first container ended, and the pause before the next one.

        A pause is rounded down to one of the delays of the back-off, because the emulated worker is slow.
        """
        runs: dict[str, dict[str, Any]] = {}  # by the time of the start
        for _, pod in list(self.changes["pods"]):
            if pod["metadata"]["name"] == name and (statuses := pod["status"].get("containerStatuses")):
                for state in (statuses[0]["lastState"], statuses[0]["state"]):
                    if run := state.get("terminated") or state.get("running"):
                        runs.setdefault(run["startedAt"], {}).update(run)
        lines = []
        for number, (run, following) in enumerate(pairwise(runs[start] for start in sorted(runs)), start=1):
            pause = datetime.fromisoformat(following["startedAt"]) - datetime.fromisoformat(run["finishedAt"])
            delay = max(delay for delay in (0, 10, 20, 40, 80, 160, 300) if delay <= pause.seconds)
            lines.append(f"run {number}: {run['reason']}, exit code {run['exitCode']}, pause of {delay} s")
        self.keep(f"runs {name}", lines, step)
