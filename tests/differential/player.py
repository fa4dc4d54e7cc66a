"""Plays one scenario on one cluster."""

import json
import re
from datetime import datetime
from functools import partial

from k8sarch.cluster import Document
from tests.differential import normalization
from tests.differential.resources import RESOURCES, manifest, path_of
from tests.differential.scenarios import Outcome, Scenario, Step
from tests.differential.targets import Target

QUIET = 2.5  # seconds without a change before objects are compared
HASH_LABELS = ("pod-template-hash", "controller.kubernetes.io/hash", "controller-revision-hash")
NOT_ON_TIME = re.compile(r"(never comes|(comes|ends) after \d+ s)$")


class Player:
    """Each verb of a step is a method `step_VERB`. `node` is what `$NODE` stands for."""

    def __init__(self, scenario: Scenario, target: Target, node: str = "worker-1") -> None:
        self.scenario, self.target, self.node = scenario, target, node
        self.namespace = scenario.name
        self.outcome: Outcome = {}
        self.number = 0  # of the current step
        self.hashes: dict[str, tuple[str, int]] = {}
        self.changes: dict[str, list[tuple[str, Document]]] = {}
        self.action = self.power_action = (target.now(), target.now())  # when the last one began and ended

    def play(self) -> Outcome:
        self.target.call("POST", path_of("namespaces"), {"metadata": {"name": self.namespace}})
        self.wait("serviceaccounts/default 1", 60)
        self.wait("configmaps/kube-root-ca.crt 1", 60)
        watches = [
            self.target.watch(resource, self.namespace, partial(self.take, resource))
            for resource in self.watched()
        ]
        try:
            for number, step in enumerate(self.scenario.steps, start=1):
                self.number, verb = number, next(iter(step))
                getattr(self, f"step_{verb}")(step[verb], step)
                self.target.sleep(step.get("pause", 0))
        finally:
            for stop in watches:
                stop()
        return self.outcome

    def clean_up(self) -> None:
        """Leave the cluster ready for another scenario."""
        self.target.call("DELETE", path_of("namespaces", name=self.namespace))
        for line in self.scenario.cleanup:
            self.kubectl(line)
        if self.scenario.alone:
            self.wait("pods 0", 60)

    def watched(self) -> list[str]:
        """The resources that steps trace, and those whose names contain the hash of a template."""
        resources = {step["trace"].split()[0] for step in self.scenario.steps if "trace" in step}
        words = f"{self.namespace} {self.scenario.steps}".lower()
        if "deploy" in words:
            resources.add("replicasets")
        if re.search("statefulset|daemonset", words):
            resources.add("controllerrevisions")
        return sorted(resources)

    def take(self, resource: str, change: str, item: Document) -> None:
        self.changes.setdefault(resource, []).append((change, item))
        labels = item["metadata"].get("labels", {})
        value = next((labels[key] for key in HASH_LABELS if key in labels), None)
        if resource in ("replicasets", "controllerrevisions") and value and value not in self.hashes:
            owner = item["metadata"]["name"].rpartition("-")[0]
            self.hashes[value] = (owner, 1 + sum(other == owner for other, _ in list(self.hashes.values())))

    def plain(self, line: str) -> str:
        return normalization.text(line, self.hashes, self.scenario.nodes)

    def keep(self, name: str, lines: list[str], step: Step) -> None:
        """Keep the lines that the step's `only` and `omit` let through."""
        only, omit = step.get("only", ""), step.get("omit", "(?!)")
        kept = [line for line in lines if re.search(only, line) and not re.search(omit, line)]
        self.outcome[f"{self.number} {name}"] = kept

    def items(self, selection: str) -> tuple[str, list[Document]]:
        """The resource and the objects of `RESOURCE[/PATTERN][@NAMESPACE]`.

        Without a pattern, an object outside namespaces must have the scenario's name in its own.
        """
        selection, _, namespace = selection.partition("@")
        resource, _, pattern = selection.partition("/")
        if not pattern:
            pattern = ".*" if RESOURCES[resource].is_namespaced else f".*{self.namespace}.*"
        items = self.target.items(resource, namespace or self.namespace)
        return resource, [item for item in items if re.fullmatch(pattern, item["metadata"]["name"])]

    def filled(self, line: str) -> str:
        """Replace $NS, $NODE, $(name SELECTION) and $(uid SELECTION)."""

        def field(found: re.Match[str]) -> str:
            items = self.items(found[2])[1]
            return items[0]["metadata"][found[1]] if items else "missing"

        line = line.replace("$NS", self.namespace).replace("$NODE", self.node)
        return re.sub(r"\$\((name|uid) (\S+)\)", field, line)

    def kubectl(self, line: str, manifests: str = "") -> tuple[str, int]:
        start = self.target.now()
        result = self.target.kubectl(f"-n {self.namespace} {self.filled(line)}", self.filled(manifests))
        self.action = (start, self.target.now())
        return result

    def wait(self, condition: str, timeout: float) -> bool:
        """Wait until `SELECTION [PATH=PATTERN…] COUNT` holds: exactly COUNT objects have these fields."""
        selection, *fields, count = self.filled(condition).split()
        wanted = [f"{re.escape(path)}={value}" for path, _, value in (each.partition("=") for each in fields)]

        def matches(item: Document) -> bool:
            lines = [f"{path}={value}" for path, value in normalization.flat(item)]
            return all(any(re.fullmatch(pattern, line) for line in lines) for pattern in wanted)

        end = self.target.now() + timeout
        while self.target.now() < end:
            if sum(map(matches, self.items(selection)[1])) == int(count):
                return True
            self.target.sleep(0.5 if timeout < 200 else 1)
        return False

    def step_make(self, shorts: Document | list[Document], step: Step) -> None:
        """Create objects, or pass them to the verb `by`. With `fails`, the error is part of the outcome."""
        shorts = shorts if isinstance(shorts, list) else [shorts]
        manifests = "\n---\n".join(json.dumps(manifest(short)) for short in shorts)
        printed, _ = self.kubectl(step.get("by", "create"), manifests)
        output = normalization.output(printed, is_description=False)
        lines = [self.plain(line) for line in output if not line.endswith(" created")]
        if lines or step.get("fails"):
            names = " ".join("/".join(next(iter(short.items()))) for short in shorts)
            self.keep(f"make {names}", lines, step)

    def step_k(self, line: str, step: Step) -> None:
        """Run kubectl, and keep its output (the last `tail` lines, or the `unique` ones) and exit code."""
        printed, code = self.kubectl(line)
        lines = [self.plain(each) for each in normalization.output(printed, line.startswith("describe"))]
        lines = lines[-step.get("tail", 0) :] + ([f"exit code {code}"] if code else [])
        self.keep(f"kubectl {line}", sorted(set(lines)) if step.get("unique") else lines, step)

    def step_until(self, condition: str, step: Step) -> None:
        """Wait. With `takes: [LOW, HIGH]`, also check the seconds since the last action."""
        low, high = step.get("takes", (0, 0))
        has_come = self.wait(condition, step.get("seconds", high + 90))
        start, end = self.power_action if "since" in step else self.action
        took = self.target.now() - start
        line = "comes" if has_come else "never comes"
        if has_come and high:
            line = "comes in time" if low <= took <= high + end - start else f"comes after {took:.0f} s"
        self.keep(f"until {condition}", [line], step)

    def step_mark(self, _: str, step: Step) -> None:
        """Start the clock for `takes`."""
        self.action = (self.target.now(), self.target.now())

    def step_sleep(self, duration: float, step: Step) -> None:
        self.target.sleep(duration)

    def step_power(self, words: str, step: Step) -> None:
        node, state = words.split()
        self.action = self.power_action = (self.target.now(), self.target.now())
        self.target.set_power(node, state == "on")

    def step_look(self, selections: str, step: Step) -> None:
        """Wait until nothing has changed for `quiet` seconds, and keep every field, or every event.

        With `settled`, the time does not count while a kubelet starts or stops a pod. If that takes
        too long, the play is not recorded.
        """
        seen: Outcome | None = None
        since, end = 0.0, self.target.now() + step.get("seconds", 20)
        while True:
            found = {each: self.lines_of(each) for each in selections.split()}
            if found != seen or (step.get("settled") and any(map(awaits_kubelet, self.items("pods")[1]))):
                seen, since = found, self.target.now()
            if self.target.now() > min(since + step.get("quiet", QUIET), end):
                break
            self.target.sleep(0.9)
        if step.get("settled") and self.target.now() > end:
            self.keep("until settled", ["never comes"], {})
        for selection, lines in found.items():
            self.keep(f"look {selection}", lines, step)

    def lines_of(self, selection: str) -> list[str]:
        resource, items = self.items(self.filled(selection))
        if resource == "events":
            return normalization.events(items, self.plain)
        return normalization.objects(resource, items, self.plain)

    def step_trace(self, words: str, step: Step) -> None:
        """`RESOURCE PATH…`: keep every change of these fields, for each object or `together`."""
        resource, *paths = words.split()
        last: dict[str, str] = {}
        rows: dict[str, list[str]] = {}
        for change, item in list(self.changes.get(resource, ())):
            fields, name = dict(normalization.flat(item)), item["metadata"]["name"]
            value = "gone" if change == "DELETED" else "/".join(fields.get(path, "-") for path in paths)
            if last.get(name) != value:
                last[name] = value
                row, entry = ("all", f"{name}={value}") if step.get("together") else (name, value)
                rows.setdefault(row, []).append(entry)
        lines = sorted(self.plain(f"{name}: {' > '.join(row)}") for name, row in rows.items())
        self.keep(f"trace {words}", lines, step)

    def step_gaps(self, selection: str, step: Step) -> None:
        """Keep the seconds between the end of a pod and the creation of the next, rounded down to tens."""
        pods = sorted(self.items(selection)[1], key=lambda pod: pod["metadata"]["creationTimestamp"])
        ends = [pod["status"]["containerStatuses"][0]["state"]["terminated"]["finishedAt"] for pod in pods]
        starts = [pod["metadata"]["creationTimestamp"] for pod in pods[1:]]
        gaps = [
            (datetime.fromisoformat(start) - datetime.fromisoformat(end)).seconds
            for end, start in zip(ends, starts, strict=False)
        ]
        self.keep(f"gaps {selection}", [" ".join(str((gap + 1) // 10 * 10) for gap in gaps)], step)


def awaits_kubelet(pod: Document) -> bool:
    """Whether the kubelet of a pod has still to start it, or to stop it."""
    statuses = pod["status"].get("containerStatuses") or [{"state": {"waiting": {}}}]
    waiting = statuses[0]["state"].get("waiting")
    is_starting = waiting is not None and waiting.get("reason") in (None, "ContainerCreating")
    return "nodeName" in pod["spec"] and (is_starting or "deletionTimestamp" in pod["metadata"])


def has_waited_in_vain(outcome: Outcome) -> bool:
    """Whether a step that waits failed. Such a play of a real control plane is a mistake in the scenario."""
    return any(NOT_ON_TIME.search(line) for lines in outcome.values() for line in lines)
