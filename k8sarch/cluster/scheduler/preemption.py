"""Finds pods of lower priority whose deletion makes room for a pod that fits nowhere.

On each node where this can help, all pods of lower priority are removed from the snapshot. If the pod then
fits, they are put back one by one, the most important first, as long as it still fits. The remaining ones are
the victims. The node whose victims matter least is chosen.

Source: pkg/scheduler/framework/preemption, pkg/scheduler/framework/plugins/defaultpreemption (v1.34).
"""

from typing import NamedTuple

from ..api.document import Document, get
from ..api.selectors import from_label_selector, selects
from ..api.times import instant_of
from ..kernel.cost import EVENT_COST_MAX, TooExpensive, budget, charge, meter, unmetered
from .framework import Cycle, Framework, Verdict, no_fit_message
from .snapshot import NodeInfo, PodInfo

CANDIDATES_MAX = 100  # minCandidateNodesAbsolute
TRIAL_COST = 40  # of taking one pod away and putting it back, besides what the plugins charge
PRIORITY_OFFSET = 2**31  # makes every priority positive, so that fewer victims have a smaller sum
NOT_STARTED = 2**62
NEVER = "not eligible due to preemptionPolicy=Never."
WAITING = "not eligible due to a terminating pod on the nominated node."
NO_VICTIMS = ("No preemption victims found for incoming pod",)
TOO_EXPENSIVE = ("Preemption takes too long to simulate",)
NOT_HELPFUL = ("Preemption is not helpful for scheduling",)


class Candidate(NamedTuple):
    """A node, and the pods that must go. `violations`: how many of them a disruption budget protects."""

    node: str
    victims: tuple[PodInfo, ...]
    violations: int


def find_candidate(
    framework: Framework, pod: PodInfo, cycle: Cycle, verdicts: tuple[Verdict, ...], budgets: list[Document]
) -> Candidate | str:
    """Return the best candidate for a pod that every node refused, or upstream's message if there is none."""
    if pod.document["spec"].get("preemptionPolicy") == "Never":
        return NEVER
    has_victims = any(priority < pod.priority for priority in cycle.snapshot.priorities)
    candidates: list[Candidate] = []
    refused: list[Verdict] = []
    begun = meter.spent  # all nodes share one budget; the message counts those that were skipped
    # The search starts at a random node, so that the same nodes do not always lose their pods.
    start = framework.rng.below(len(verdicts)) if has_victims else 0
    for verdict in (*verdicts[start:], *verdicts[:start]):
        found: Candidate | tuple[str, ...] = NOT_HELPFUL
        if verdict.is_resolvable and not has_victims:
            found = NO_VICTIMS
        elif verdict.is_resolvable and len(candidates) < CANDIDATES_MAX:
            try:
                with budget(EVENT_COST_MAX - (meter.spent - begun)):
                    found = select_victims(framework, pod, cycle.snapshot.nodes[verdict.node], cycle, budgets)
            except TooExpensive:
                found = TOO_EXPENSIVE
        if isinstance(found, Candidate):
            candidates.append(found)
        else:
            refused.append(Verdict(verdict.node, "DefaultPreemption", found))
    return min(candidates, key=disruption_rank) if candidates else no_fit_message(len(cycle.nodes), refused)


def select_victims(
    framework: Framework, pod: PodInfo, node: NodeInfo, cycle: Cycle, budgets: list[Document]
) -> Candidate | tuple[str, ...]:
    """Return the victims on one node, or the reasons why the pod would not fit without them. Raises
    TooExpensive. The snapshot ends as it was."""
    snapshot, before = cycle.snapshot, dict(node.pods)
    assumed = {key: True for key in before if key in snapshot.assumed}
    lower = sorted((each for each in before.values() if each.priority < pod.priority), key=importance)
    if not lower:
        return NO_VICTIMS
    victims: list[PodInfo] = []
    violations = 0
    charge(TRIAL_COST * len(lower))
    snapshot.forget_counts()
    with unmetered():  # here and below: a budget must not end while the snapshot is being changed
        for each in lower:
            snapshot.remove(each.key)
    try:
        reasons = framework.reasons_against(pod, node, cycle)
        is_protected = {} if reasons else protected(lower, budgets)
        for each in () if reasons else sorted(lower, key=lambda each: not is_protected[each.key]):
            with unmetered():
                snapshot.place(each, node.name)
            if framework.reasons_against(pod, node, cycle):
                with unmetered():
                    snapshot.remove(each.key)
                victims.append(each)
                violations += is_protected[each.key]
    finally:
        with unmetered():
            for each in lower:
                if each.key not in node.pods:
                    snapshot.place(each, node.name)
        snapshot.assumed.update(assumed)
        node.pods = before
    return reasons or Candidate(node.name, tuple(victims), violations)


def importance(pod: PodInfo) -> tuple[int, int, str]:
    """Sort key: the most important pod first, which has the highest priority or is the oldest."""
    return -pod.priority, started(pod), pod.key


def started(pod: PodInfo) -> int:
    """Return when the kubelet started the pod. One that has not started counts as the youngest."""
    start = instant_of(get(pod.document, "status.startTime"))
    return NOT_STARTED if start is None else start


def protected(pods: list[PodInfo], budgets: list[Document]) -> dict[str, bool]:
    """Return for each pod whether its deletion violates a disruption budget, if those before it are deleted
    too."""
    left = [get(each, "status.disruptionsAllowed") or 0 for each in budgets]
    found = {}
    charge(3 * len(pods) * len(budgets))
    for pod in pods:
        found[pod.key] = False
        for place, each in enumerate(budgets):
            selector = from_label_selector(each["spec"].get("selector"))
            if each["metadata"]["namespace"] == pod.namespace and selects(selector, pod.labels):
                left[place] -= 1
                found[pod.key] = found[pod.key] or left[place] < 0
    return found


def disruption_rank(candidate: Candidate) -> tuple[int, int, int, int, int]:
    """Sort key: the least disruption first."""
    highest = max((pod.priority for pod in candidate.victims), default=0)
    return (
        candidate.violations,
        highest,
        sum(pod.priority + PRIORITY_OFFSET for pod in candidate.victims),
        len(candidate.victims),
        -min((started(pod) for pod in candidate.victims if pod.priority == highest), default=0),
    )
