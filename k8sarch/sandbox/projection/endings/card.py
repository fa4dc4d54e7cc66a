"""Writes the ending of a story: its title, its figures, and what made it this bad."""

from collections.abc import Iterable, Iterator

from k8sarch.sandbox.projection.endings import faults, obstacles
from k8sarch.sandbox.projection.endings.harm import Placement, describe_placement, join_names
from k8sarch.sandbox.projection.endings.obstacles import Obstacle
from k8sarch.sandbox.projection.endings.story import Story, is_active
from k8sarch.sandbox.projection.endings.waits import list_waits
from k8sarch.sandbox.protocol.rows import Ending, EndingOutcome

LESSONS = faults.LESSONS | obstacles.LESSONS  # the numbers of all that an ending can name
ITEMS_SHOWN = 3  # commands, reasons and remedies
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
    remedies = [fault.remedy for fault in story.list_lasting_faults()]
    remedies += [obstacle.remedy for obstacle in blockers]
    reasons = _select([*_explain_harm(story), *_explain_silence(story)], ITEMS_SHOWN - bool(blockers))
    lessons = (obstacle.lesson for obstacle in blockers if obstacle.lesson)
    path = story.recovery if outcome == "well" and story.recovery else story.waits.latest
    return {
        "outcome": outcome,
        "commands": commands[-ITEMS_SHOWN:],
        "requests": harm.requests,
        "failed": harm.failed,
        "slow": harm.slow,
        "outage": harm.duration,
        "served_meanwhile": harm.served_in_outages,
        "waits": [] if RELAPSE in blockers else list_waits(path),
        "reasons": _select([*reasons, *(obstacle.text for obstacle in blockers)], ITEMS_SHOWN),
        "remedies": _select(remedies, ITEMS_SHOWN),
        "lesson": next(lessons, story.fault.choose_lesson(story.tables)),
    }


def _select(sentences: Iterable[str], count: int) -> list[str]:
    """Return the first different sentences."""
    return list(dict.fromkeys(filter(None, sentences)))[:count]


def _list_obstacles(story: Story, *, is_eviction_due: bool) -> list[Obstacle]:
    if obstacle := obstacles.find_cluster_obstacle(story.tables):
        return [obstacle]
    blockers = list(
        obstacles.list_pod_obstacles(story.tables, story.refusals, is_eviction_due=is_eviction_due)
    )
    is_failing = story.tables["metrics"].get("shop", {}).get("success") not in (None, 100)
    return blockers if blockers or is_failing or story.is_troubled() else [RELAPSE]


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


def _explain_silence(story: Story) -> Iterator[str]:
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
