"""Explains why nothing has happened yet: the running timers with their ends and consequences, and the
processes that are missing or unreachable, with what the cluster believes about them."""

from k8sarch.cluster.api.conditions import condition_status
from k8sarch.cluster.api.resources.lease import holder_address
from k8sarch.cluster.kernel.component import FROZEN

from ..replies import AbsentProcess, RunningTimer
from ..timers import ROUTINE, WAIT, Timer
from .context import Context
from .stops import last_obstacle
from .words import program, sentence_of

WAITS_MAX = 40
LEASES = {"scheduler": "kube-scheduler", "controller-manager": "kube-controller-manager"}


def waits(context: Context, about: tuple[str, ...] = ()) -> list[RunningTimer]:
    """Return the running timers. Those
    caused by a command of the learner come first, then the soonest; routine ones are last. `about`: only
    timers that concern one of these things."""
    if context.records.hides:
        return []
    timers = [wait(context, timer) for timer in context.timers if timer.then and timer.owner]
    if about:
        timers = [entry for entry in timers if any(names(entry, word) for word in about)]
    timers.sort(
        key=lambda entry: (not entry["yours"], entry["routine"], entry["due"], entry["owner"], entry["timer"])
    )
    return timers[:WAITS_MAX]


def wait(context: Context, timer: Timer) -> RunningTimer:
    """Return one timer as plain data."""
    change = next((cause for cause in map(context.records.find, timer.because) if cause is not None), None)
    component = context.world.process(timer.owner)
    is_frozen = component is not None and component.alive == FROZEN
    then = sentence_of(timer.then)
    return {
        "owner": timer.owner,
        "timer": timer.what,
        "about": timer.about,
        "since": timer.since,
        "due": timer.due,
        "then": f"{then} But {program(timer.owner)} is frozen." if is_frozen else then,
        "number": 0 if change is None else change.number,
        "yours": timer.is_touched
        or (timer.kind == WAIT and change is not None and context.records.leads_to_command(change)),
        "routine": timer.kind == ROUTINE,
    }


def names(wait: RunningTimer, word: str) -> bool:
    """Whether a timer concerns the thing with that name: it is about it, or its text contains the name as a
    whole word."""
    text = f"{wait['about']} {wait['timer']} {wait['then']}"
    index = text.find(word)
    while index >= 0:
        end = index + len(word)
        if (index == 0 or not is_name_character(text[index - 1])) and (
            end == len(text) or not is_name_character(text[end])
        ):
            return True
        index = text.find(word, index + 1)
    return False


def is_name_character(letter: str) -> bool:
    """Whether a letter can be part of a name."""
    return letter.isalnum() or letter == "-"


def list_absent(
    context: Context, programs: tuple[str, ...] = (), machines: tuple[str, ...] = ()
) -> list[AbsentProcess]:
    """Return the processes that are missing or unreachable.
    `programs` and `machines` limit the search if they are not empty."""
    absences: list[AbsentProcess] = []
    if context.records.hides:
        return absences
    for machine in context.world.machines.values():
        if machines and machine.name not in machines:
            continue
        for name in machine.programs:
            if name in ("dataplane", "containers", "systemd") or (programs and name not in programs):
                continue
            is_omitted = not programs and context.view.scope.omits_process(f"{machine.name}/{name}")
            if is_omitted and context.world.is_down(machine.name):
                continue
            problem = state_of(context, machine.name, name)
            if problem:
                number = last_obstacle(context, f"{machine.name}/{name}")
                change = context.records.find(number)
                absences.append(
                    {
                        "process": f"{machine.name}/{name}",
                        "so": problem,
                        "believed": describe_belief(context, machine.name, name),
                        "since": None if change is None else change.at,
                        "number": number,
                    }
                )
    return absences


def state_of(context: Context, machine: str, name: str) -> str:
    """Return what is wrong with a process; "" if it works."""
    host = context.world.machines[machine]
    if not host.power:
        return "its machine has no power"
    component = host.components.get(name)
    if component is None:
        return "it does not run"
    if component.alive == FROZEN:
        return "it is frozen"
    return "its machine is cut off from the network" if machine in context.world.links.cuts else ""


def describe_belief(context: Context, machine: str, name: str) -> str:
    """Return what the cluster believes about a process, from the stored objects."""
    if name in LEASES:
        lease = context.object("leases", f"kube-system/{LEASES[name]}")
        holder = "" if lease is None else holder_address(lease)
        if holder == f"{machine}/{name}":
            renewed = lease["spec"].get("renewTime", "") if lease else ""
            return f"holds the lease {LEASES[name]}, renewed {renewed}"
        return (
            f"the lease {LEASES[name]} is held by {holder}"
            if holder
            else f"nobody holds the lease {LEASES[name]}"
        )
    node = context.object("nodes", machine)
    if node is not None:
        ready = condition_status(node, "Ready") or "not said"
        return f"node {machine} is Ready={ready}"
    return "nothing is stored about it"


def last_stop_number(context: Context, missing: list[AbsentProcess]) -> int:
    """Return the newest change that stopped one of these processes."""
    return max((entry["number"] for entry in missing), default=0)
