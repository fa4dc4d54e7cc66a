"""Writes the ending of a story: its title, its figures, and what made it this bad."""

from collections.abc import Iterable, Iterator

from k8sarch.sandbox.projection.endings import faults, obstacles
from k8sarch.sandbox.projection.endings.faults import Fault
from k8sarch.sandbox.projection.endings.harm import OUTAGE_GAP, Placement, describe_placement, join_names
from k8sarch.sandbox.projection.endings.obstacles import Obstacle
from k8sarch.sandbox.projection.endings.story import Story, is_active, is_failing
from k8sarch.sandbox.projection.endings.waits import Path, list_waits
from k8sarch.sandbox.protocol.rows import Ending, EndingOutcome

LESSONS = faults.LESSONS | obstacles.LESSONS  # the numbers of all that an ending can name
ITEMS_SHOWN = 3  # commands, reasons and remedies
DELAY_MIN = 30  # seconds; an ordinary failover is shorter
HARMLESS_PROGRAMS = {
    "kube-proxy": "kube-proxy carries no traffic. Without it, its rules stay, but no longer follow the pods.",
    "kubelet": "Containers keep running without their kubelet.",
    "runtime": "Containers keep running without the container runtime, but none can start.",
}
RELAPSE = Obstacle("The trouble keeps coming back.")


def choose_title(story: Story, outcome: EndingOutcome, *, has_recent_errors: bool) -> str:
    harm = story.harm
    if outcome == "waiting":
        return "The cluster is still waiting."
    if outcome == "stuck" and RELAPSE in _list_obstacles(story, is_eviction_due=False):
        return "The cluster does not settle."
    if outcome == "stuck" and harm.requests and not has_recent_errors:
        return "Visitors are served, but the cluster needs you."
    if outcome == "stuck":
        return "The cluster cannot recover by itself."
    if harm.failed:
        return "Visitors are served again."
    return "No visitor got an error." if harm.requests else "The cluster has settled."


def build_ending(story: Story, outcome: EndingOutcome, commands: list[str]) -> Ending:
    """Return the card. `commands`: the sentences of those that belong to the story."""
    harm = story.harm
    blockers = [] if outcome == "well" else _list_obstacles(story, is_eviction_due=outcome == "waiting")
    remedies = _list_remedies(story.list_lasting_faults())
    remedies += [obstacle.remedy for obstacle in blockers]
    reasons = _select([*_explain_harm(story), *_explain_nodes(story)], ITEMS_SHOWN - 1)
    reasons += [obstacle.text for obstacle in blockers] or _explain_delay(story)
    lessons = (obstacle.lesson for obstacle in blockers if obstacle.lesson)
    return {
        "outcome": outcome,
        "commands": commands if len(commands) <= ITEMS_SHOWN else [commands[0], "…", commands[-1]],
        "requests": harm.requests,
        "failed": harm.failed,
        "slow": harm.slow,
        "outage": harm.duration,
        "served_meanwhile": harm.served_in_outages,
        "waits": [] if RELAPSE in blockers else list_waits(_choose_path(story, outcome)),
        "reasons": _select(reasons, ITEMS_SHOWN),
        "remedies": _select(remedies, ITEMS_SHOWN),
        "lesson": next(lessons, story.fault.choose_lesson(story.tables)),
    }


def _choose_path(story: Story, outcome: EndingOutcome) -> Path:
    """Return the path to the pod that ended the errors, or else to the last ready pod, or else the latest."""
    if outcome != "well":
        return story.waits.latest
    if story.relief and (story.harm.last_failure or 0) <= story.relief[-1].at + OUTAGE_GAP:
        return story.relief
    return story.waits.recovery or story.waits.latest


def _select(sentences: Iterable[str], count: int) -> list[str]:
    """Return the first different sentences."""
    return list(dict.fromkeys(filter(None, sentences)))[:count]


def _list_remedies(lasting: list[Fault]) -> list[str]:
    """Return one sentence for all machines that have the same fault."""
    machines: dict[Fault, list[str]] = {}
    for fault in lasting:
        machines.setdefault(fault._replace(machine=""), []).append(fault.machine)
    return [fault._replace(machine=join_names(names)).remedy for fault, names in machines.items()]


def _list_obstacles(story: Story, *, is_eviction_due: bool) -> list[Obstacle]:
    if obstacle := obstacles.find_cluster_obstacle(story.tables):
        return [obstacle]
    blockers = list(
        obstacles.list_pod_obstacles(story.tables, story.refusals, is_eviction_due=is_eviction_due)
    )
    return blockers if blockers or is_failing(story.tables) or story.is_troubled() else [RELAPSE]


def _explain_harm(story: Story) -> Iterator[str]:
    """Yield what made it this bad, or why the visitors noticed nothing."""
    harm, fault, tables = story.harm, story.fault, story.tables
    if harm.failed:
        if story.had_errors_before:
            yield "Visitors got errors before this, too."
        yield from harm.list_reasons()
    elif story.is_repair:
        is_worker = tables["machines"].get(fault.machine, {}).get("role") == "worker"
        if is_worker and story.placement and story.is_empty(fault.machine):
            yield f"Pods do not move back by themselves. Only new ones can go to {fault.machine}."
    elif fault.is_in_control_plane(tables):
        if harm.requests:
            yield "The requests of visitors do not pass through the control plane."
    else:
        yield HARMLESS_PROGRAMS.get(fault.process, "")
        if not fault.process:
            yield from _list_lost_workloads(story)


def _explain_delay(story: Story) -> list[str]:
    """Return a sentence if no pod could be replaced for a long part of the outage."""
    longest = story.blockages.most_common(1)
    return [
        f"For a while {past}, so no pod could be replaced." for past, count in longest if count >= DELAY_MIN
    ]


def _explain_nodes(story: Story) -> Iterator[str]:
    """Yield where the cluster's belief about a worker was wrong."""
    fault = story.fault
    node = story.tables["nodes"].get(fault.machine)
    is_unnoticed = node and node["ready"] == "True" and node["since"] < story.begun and not node["taints"]
    if is_unnoticed and not fault.process and fault.lasts(story.tables):
        yield f"{fault.machine} stayed Ready, so Kubernetes saw no reason to move pods."
    if story.unheard:
        names = join_names(story.unheard)
        yield f"Nothing was wrong with {names}: heartbeats got lost in the faulty control plane."


def _list_lost_workloads(story: Story) -> Iterator[str]:
    """Yield a sentence for each workload that has lost all its pods, although no visitor saw it."""
    pods = story.tables["pods"]
    placements: dict[str, Placement] = {}
    for key, (app, node) in story.placement.items():
        placements.setdefault(app, {})[key] = app, node
    for placement in placements.values():
        is_struck = all(node in story.harm.targets for _app, node in placement.values())
        if is_struck and not any(key in pods and is_active(pods[key]) for key in placement):
            yield describe_placement(placement)
