"""Explains why a program does not run although its machine has power."""

import re

from k8sarch.cluster.kernel.facts import ProcessFailed
from k8sarch.cluster.kernel.journal import Change, Fact
from k8sarch.cluster.kubelet.facts import PodKilled

from ..scope import STATIC_PODS, component_with_manifest
from .context import Context
from .records import Records, name_of
from .words import capital, program, sentence_of

STEPS_MAX = 20  # from a stop back to its command
VERBS = {"mv": "moved", "rm": "deleted"}


def last_obstacle(context: Context, address: str) -> int:
    """Return the number of the newest change that stopped a program or kept it from starting, or 0."""
    records, (machine, _, process) = context.records, address.partition("/")
    changes = context.world.state_changes
    stopped = max(changes.get(address, 0), changes.get(machine, 0))
    if context.world.process(address) is not None or not context.world.machines[machine].power:
        return stopped
    found = [
        each
        for each in records.of_fact("ProcessFailed")
        if (each.fact.machine, each.fact.process) == (machine, process) and each.number > stopped
    ]
    if process in STATIC_PODS:
        pod = f"kube-system/{STATIC_PODS[process]}-{machine}"
        since = context.change(records.last("PodAccepted", pod=pod))
        found += [each for each in records.of_fact("PodKilled") if each.fact.pod == pod]
        found += [
            each
            for each in records.of_fact("ImagePullFailed")
            if each.fact.node == machine and STATIC_PODS[process] in each.fact.image
        ]
        found = [each for each in found if each.number > max(since, stopped)]
        for each in reversed(records.of_fact("ManifestRejected")):
            if component_with_manifest(each.fact.node, each.fact.path) == address:
                if each.number > max(since, context.world.machines[machine].last_file_change(each.fact.path)):
                    return each.number
                break
    if not found:
        return stopped
    # In a crash loop the same error repeats, and its first occurrence is closest to the cause.
    last = max(found, key=lambda each: each.number)
    return next(change.number for change in found if is_same_failure(change.fact, last.fact))


def is_same_failure(first: Fact, second: Fact) -> bool:
    """Whether two facts report the same failure, whenever it happened and to whichever instance of a pod."""
    if isinstance(first, ProcessFailed) and isinstance(second, ProcessFailed):
        return without_header(first.message) == without_header(second.message)
    if isinstance(first, PodKilled) and isinstance(second, PodKilled):
        return first.why == second.why
    return first == second


def without_header(line: str) -> str:
    """Return a line of klog without its time and its place in the source."""
    return re.sub(r"^[IWEF]\d{4} [^\]]*\] ", "", line)


def why_stopped(context: Context, address: str) -> str:
    """Return a sentence about the file, error or typed command that keeps a program from running, or ""."""
    change = context.records.find(last_obstacle(context, address))
    if change is None or context.world.process(address) is not None:
        return ""
    causes = causes_of(context.records, change)
    name, command, file = capital(program(address)), causes.get("CommandGiven"), causes.get("FileChanged")
    who, is_typed, line = command.fact.describes.partition(" typed: ") if command else ("", "", "")
    who = who.lower() if is_typed else "somebody"
    since = f" since {who} {done_to(file, line)} {file.fact.path}" if file else ""
    match name_of(change):
        case "ManifestRejected":
            return f"{name} does not run because its manifest has been invalid{since}."
        case "ImagePullFailed":
            return f"{name} cannot start, because the image {change.fact.image} cannot be pulled."
        case "ProcessFailed":
            fails = f"has failed at every start{since}" if file else "fails when it starts"
            return sentence_of(f"{name} {fails}: {without_header(change.fact.message)}")
        case "ProcessStopped" if (cause := context.records.followed(change)) and cause is causes.get(
            "ProcessFailed"
        ):
            return sentence_of(f"{name} exited with an error: {without_header(cause.fact.message)}")
        case "ProcessStopped" | "PodKilled" if file and "PodKilled" in causes:
            return f"{name} stopped because {who} {done_to(file, line)} its manifest."
        case "ProcessStopped" if is_typed:
            return f"{name} stopped because {who} typed: {line}"
    return ""


def causes_of(records: Records, change: Change | None) -> dict[str, Change]:
    """Return the nearest change of each kind in the chain that begins with `change`."""
    found: dict[str, Change] = {}
    for _ in range(STEPS_MAX):
        if change is None:
            break
        found.setdefault(name_of(change), change)
        change = records.followed(change)
    return found


def done_to(file: Change, line: str) -> str:
    """Return the verb for what a typed line did to a file."""
    if file.fact.exists:
        return "changed"
    return next((VERBS[word] for word in re.findall(r"\w+", line) if word in VERBS), "removed")
