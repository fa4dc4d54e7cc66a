"""Explains why a program does not run although its machine has power."""

import re

from k8sarch.cluster.commands import find_typed_line
from k8sarch.cluster.kernel.facts import CommandGiven, FileChanged, ProcessFailed, ProcessStopped
from k8sarch.cluster.kernel.journal import Change, F, Fact, has_fact
from k8sarch.cluster.kubelet.facts import ManifestRejected, PodAccepted, PodKilled
from k8sarch.cluster.runtime.facts import ImagePullFailed

from ..scope import STATIC_PODS, component_with_manifest
from .context import Context
from .records import Records
from .words import capital, program, sentence_of

STEPS_MAX = 20  # from a stop back to its command
SENDERS = {"learner": "you", "instructor": "the instructor", "colleague": "a colleague"}
VERBS = {"mv": "moved", "rm": "deleted"}


def last_obstacle(context: Context, address: str) -> int:
    """Return the number of the newest change that stopped a program or kept it from starting, or 0."""
    records, (machine, _, process) = context.records, address.partition("/")
    changes = context.world.state_changes
    stopped = max(changes.get(address, 0), changes.get(machine, 0))
    if context.world.process(address) is not None or not context.world.machines[machine].power:
        return stopped
    obstacles: list[Change] = [
        failure
        for failure in records.of_fact(ProcessFailed)
        if (failure.fact.machine, failure.fact.process) == (machine, process) and failure.number > stopped
    ]
    if process in STATIC_PODS:
        pod = f"kube-system/{STATIC_PODS[process]}-{machine}"
        since = context.change(records.last(PodAccepted, pod=pod))
        obstacles += [kill for kill in records.of_fact(PodKilled) if kill.fact.pod == pod]
        obstacles += [
            pull
            for pull in records.of_fact(ImagePullFailed)
            if pull.fact.node == machine and STATIC_PODS[process] in pull.fact.image
        ]
        obstacles = [obstacle for obstacle in obstacles if obstacle.number > max(since, stopped)]
        for rejection in reversed(records.of_fact(ManifestRejected)):
            if component_with_manifest(rejection.fact.node, rejection.fact.path) == address:
                edited = context.world.machines[machine].last_file_change(rejection.fact.path)
                if rejection.number > max(since, edited):
                    return rejection.number
                break
    if not obstacles:
        return stopped
    # In a crash loop the same error repeats, and its first occurrence is closest to the cause.
    last = max(obstacles, key=lambda obstacle: obstacle.number)
    return next(change.number for change in obstacles if is_same_failure(change.fact, last.fact))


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
    causes = trace_causes(context.records, change)
    name, file = capital(program(address)), find_nearest(causes, FileChanged)
    command, failure = find_nearest(causes, CommandGiven), find_nearest(causes, ProcessFailed)
    kill = find_nearest(causes, PodKilled)
    who = SENDERS[command.fact.sender] if command else "somebody"
    given = command.fact.line if command else ""
    typed = find_typed_line(given)
    since = f" since {who} {file_verb(file, given)} {file.fact.path}" if file else ""
    match change.fact:
        case ManifestRejected():
            return f"{name} does not run because its manifest has been invalid{since}."
        case ImagePullFailed(image=image):
            return f"{name} cannot start, because the image {image} cannot be pulled."
        case ProcessFailed(message=message):
            fails = f"has failed at every start{since}" if file else "fails when it starts"
            return sentence_of(f"{name} {fails}: {without_header(message)}")
        case ProcessStopped() if failure and failure is context.records.followed(change):
            return sentence_of(f"{name} exited with an error: {without_header(failure.fact.message)}")
        case ProcessStopped() | PodKilled() if file and kill:
            return f"{name} stopped because {who} {file_verb(file, given)} its manifest."
        case ProcessStopped() if typed and not typed.machine:
            return f"{name} stopped because {who} typed: {typed.text}"
    return ""


def trace_causes(records: Records, change: Change) -> list[Change]:
    """Return the chain that begins with `change`, newest first."""
    chain = [change]
    while len(chain) < STEPS_MAX and (cause := records.followed(chain[-1])):
        chain.append(cause)
    return chain


def find_nearest(chain: list[Change], kind: type[F]) -> Change[F] | None:
    return next((change for change in chain if has_fact(change, kind)), None)


def file_verb(file: Change[FileChanged], line: str) -> str:
    """Return the verb for what a typed line did to a file."""
    if file.fact.exists:
        return "changed"
    return next((VERBS[word] for word in re.findall(r"\w+", line) if word in VERBS), "removed")
