"""The learner is the scheduler: binds the first pod of the queue, or reports that no node fits."""

from ..api.document import get, split_key
from ..kernel.clock import seconds
from ..kernel.component import RUNNING
from ..kernel.cost import EVENT_COST_MAX, TooExpensive, budget
from ..kernel.journal import Change, merge
from ..scheduler.facts import PodScheduledTo
from ..scheduler.framework import Choice, NoFit
from ..scheduler.scheduler import TOO_EXPENSIVE, AssumedPod, Scheduler, summarize_verdicts
from ..scheduler.snapshot import PodInfo
from .role import ALLOWED, SAME, WRONG, Judgement, Option, Role, Turn

ScoreParts = tuple[tuple[str, int, int], ...]  # plugin, score, weight

SCORERS = {
    "NodeResourcesFit": "more room overall",
    "NodeResourcesBalancedAllocation": "a better balance of CPU and memory",
    "PodTopologySpread": "fewer pods of this application",
}
FILTERS = {
    "NodeResourcesFit": "too little room",
    "TaintToleration": "a taint that it does not tolerate",
    "NodeAffinity": "a missing label",
}


class SchedulerRole(Role):
    name = program = "scheduler"
    title = "the scheduler"
    sentences = {"bind": "You bound the pod to {}", "reject": "You reported that no node fits"}
    settles = seconds(3)

    scheduler: Scheduler
    key = ""  # the pod of the last move
    decision: Change | None = None  # its binding with the scheduler's scores; only for the Scheduler scene

    def leader(self) -> Scheduler | None:
        schedulers = (self.world.process_as(f"{name}/scheduler", Scheduler) for name in self.world.machines)
        return next(
            (
                process
                for process in schedulers
                if process and process.alive == RUNNING and process.is_ready()
            ),
            None,
        )

    def is_available(self) -> bool:
        return self.leader() is not None

    def take_over(self) -> dict[str, str]:
        self.scheduler = self.leader() or self.scheduler
        self.scheduler.is_manual = True
        return {}

    def is_held(self) -> bool:
        return self.scheduler.alive == RUNNING and self.scheduler.is_ready()

    def hand_back(self) -> None:
        self.scheduler.is_manual = False
        self.scheduler.start_cycle()

    def first_key(self) -> str:
        queue = self.scheduler.queue
        due = (pod for key, pod in queue.pods.items() if queue.states[key] != "unschedulable")
        first = min(due, key=lambda pod: (-pod.priority, pod.since), default=None)
        return first.key if first else ""

    def workers(self) -> list[str]:
        nodes = self.scheduler.informers["nodes"].cache
        return [
            name
            for name, machine in self.world.machines.items()
            if machine.role == "worker" and name in nodes
        ]

    def turn(self) -> Turn | None:
        key = self.first_key()
        if not key:
            return None
        options = [Option(f"bind {name}", name, f"machines/{name}") for name in self.workers()]
        question = f"Which node gets `{split_key(key)[1]}`? Drag the pod there, or choose."
        return Turn(question, (*options, Option("reject", "No node fits")), subject=f"pods/{key}")

    def choose(self) -> tuple[PodInfo, Choice | NoFit]:
        pod = PodInfo(self.scheduler.informers["pods"].cache[self.first_key()])
        try:
            with budget(EVENT_COST_MAX):
                return pod, self.scheduler.framework.choose(pod, self.scheduler.new_cycle())
        except TooExpensive:
            return pod, NoFit(TOO_EXPENSIVE, ())

    def expected(self) -> str:
        outcome = self.choose()[1]
        return f"bind {outcome.node}" if isinstance(outcome, Choice) else "reject"

    def make(self, verb: str, name: str) -> Judgement:
        scheduler, (pod, outcome) = self.scheduler, self.choose()
        queued = scheduler.queue.take_out(pod.key)
        queued = queued._replace(because=merge(self.world.because, queued.because))
        pod_name = split_key(pod.key)[1]
        self.key, self.decision, path = pod.key, None, f"…/pods/{pod_name}"
        if verb == "reject":
            request = f"PATCH {path}/status\nPodScheduled: False, Unschedulable"
            if isinstance(outcome, NoFit):
                scheduler.mark_unschedulable(pod, queued, outcome, "")
                obstacles = describe_obstacles(outcome, self.workers())
                return Judgement(SAME, request, f"`{pod_name}` has to wait: {obstacles}.")
            scheduler.mark_unschedulable(pod, queued, NoFit("No node is available.", ()), "")
            return Judgement(WRONG, request, f"{outcome.node} passes every filter. Bind the pod there.")
        scheduler.snapshot.place(pod, name, is_assumed=True)
        scheduler.bind(AssumedPod(pod, queued, name, queued.because))
        table = outcome.table if isinstance(outcome, Choice) else ()
        fact = PodScheduledTo(
            pod.key, name, table, summarize_verdicts(outcome.verdicts), scheduler.address, 1
        )
        self.decision = Change(0, self.world.now, (), fact)
        grade, reason = grade_binding(pod_name, name, outcome)
        return Judgement(grade, f'POST {path}/binding\n{{"target": {{"name": "{name}"}}}}', reason)

    def effect(self) -> str:
        pod = self.scheduler.informers["pods"].cache.get(self.key)
        if pod is None:
            return "The pod is gone."
        if not pod["spec"].get("nodeName"):
            return "The pod stays Pending."
        if get(pod, "status.phase") == "Failed":
            reason = get(pod, "status.reason")
            return f"The API server stored the binding, but the kubelet refused the pod: Failed, `{reason}`."
        if not get(pod, "status.startTime"):
            return "No kubelet has reported on the pod."
        refusals = getattr(self.decision.fact, "refusals", ()) if self.decision else ()
        if any(node == pod["spec"]["nodeName"] for node, _, _ in refusals):
            return "The kubelet accepted the pod all the same: only the scheduler checks this rule."
        return "The kubelet accepted the pod."

    def is_done(self) -> bool:
        return not self.first_key()


def describe_obstacles(outcome: NoFit, workers: list[str]) -> str:
    """Return what keeps a pod off the workers, such as "too little room on worker-1 and worker-3"."""
    nodes: dict[str, list[str]] = {}
    for node, plugin, why in sorted(summarize_verdicts(outcome.verdicts)):
        if node in workers:
            nodes.setdefault(FILTERS.get(plugin, why), []).append(node)
    obstacles = (f"{obstacle} on {' and '.join(names)}" for obstacle, names in nodes.items())
    return ", and ".join(obstacles) or "no node fits"


def describe_advantages(best: ScoreParts, others: dict[str, ScoreParts]) -> str:
    """Return a sentence that names the best node's main advantage over each other node."""
    nodes: dict[str, list[str]] = {}
    for node, parts in others.items():
        pairs = zip(best, parts, strict=True)
        plugin = max(pairs, key=lambda pair: (pair[0][1] - pair[1][1]) * pair[0][2])[0][0]
        nodes.setdefault(SCORERS.get(plugin, "a higher score"), []).append(node)
    advantages = (f"{advantage} than {' and '.join(names)}" for advantage, names in nodes.items())
    return f"It had {', and '.join(advantages)}."


def grade_binding(pod: str, node: str, outcome: Choice | NoFit) -> tuple[str, str]:
    """Return the grade of a binding, and the reason. The reason names the pod."""
    for name, plugin, why in summarize_verdicts(outcome.verdicts):
        if name == node:
            return WRONG, f"The filter `{plugin}` rules out {node}: {why}."
    if isinstance(outcome, NoFit):
        return WRONG, outcome.message
    best, highest, best_parts = outcome.table[0]
    total, parts = next(((total, parts) for name, total, parts in outcome.table if name == node), (0, ()))
    if len(outcome.table) == 1:
        return SAME, f"For `{pod}`, only {node} passed every filter."
    if total == highest == outcome.table[1][1]:
        return SAME, f"For `{pod}`, no node was better than {node}."
    if total == highest:
        why = describe_advantages(parts, {name: others for name, _, others in outcome.table[1:3]})
        return SAME, f"For `{pod}`, {node} was best. {why}"
    if not parts:
        return ALLOWED, f"`{pod}` fits, but {best} was better."
    return ALLOWED, f"`{pod}` fits, but {best} was better. {describe_advantages(best_parts, {node: parts})}"
