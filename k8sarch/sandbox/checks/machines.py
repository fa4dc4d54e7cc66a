"""Checks about machines and their programs: what was stopped, what the cluster believes, and what follows."""

from fnmatch import fnmatchcase

from k8sarch.cluster import (
    INTERRUPTED,
    Change,
    MachineCameUp,
    MachineWentDown,
    ProcessStopped,
    RequestFailed,
    RulesSynced,
    TerminalPrinted,
    condition_status,
)
from k8sarch.sandbox.checks import status
from k8sarch.sandbox.checks.evidence import Evidence, PartState, done, missed, todo, working
from k8sarch.sandbox.checks.history import (
    find_restart,
    first_instant,
    hold_duration,
    is_learners,
    learners_commands,
    outages,
    plural,
    program,
    seconds_text,
    stored,
)
from k8sarch.sandbox.projection.rows import Row

PROXY_SYNC_DELAY = 3_000_000  # microseconds; after that a running kube-proxy has applied a change


# Programs


def process_down(evidence: Evidence, since: int, process: str, machine: str = "") -> PartState:
    """The learner stopped or froze the process, and its machine kept its power. Without `machine` it may be
    any. A crash does not count, because a restart follows."""
    cuts = {(change.fact.machine, change.at) for change in evidence.of(MachineWentDown)}
    crashes = {
        (change.fact.machine, change.at)
        for change in evidence.of(ProcessStopped)
        if change.fact.process == process and change.fact.exit_code and not change.fact.is_held
    }
    name = f"{program(process)} on {machine}" if machine else program(process)
    problem = None
    for host, begun, ended in outages(evidence, process):
        if machine not in ("", host) or (ended is not None and ended < since):
            continue
        if (host, begun) in cuts:
            if ended is None and (machine or f"{host}/{process}" in evidence.now["components"]):
                problem = missed(begun, f"{host} has no power. Stop only one of its programs.")
        elif (host, begun) in crashes:
            problem = missed(begun, "A crash is followed by a restart. The program has to stay down.")
        elif is_learners(evidence, begun):
            return done(max(begun, since), f"{program(process)} on {host} is out of action.")
    return problem or todo(f"{name} is still running.")


def outage_lasted(evidence: Evidence, since: int, process: str, seconds: str) -> PartState:
    """The process ran again after an outage that had lasted that long."""
    name, span = program(process), int(seconds) * 1_000_000
    spans = [
        (begun, ended)
        for machine, begun, ended in outages(evidence, process)
        if f"{machine}/{process}" in evidence.now["components"] and begun >= evidence.arrival
    ]
    for begun, ended in spans:
        if ended is not None and ended - begun >= span:
            return done(ended, f"{name} is back. It was down for {seconds_text(ended - begun)}.")
    for begun, ended in spans:
        if ended is None and evidence.at - begun >= span:
            return todo(f"{name} has been down for more than {seconds} s. Start it again.")
        if ended is None:
            return working(f"{name} is down. Wait until {seconds} s have passed.")
    if not spans:
        return todo(f"{name} is still running.")
    begun, ended = spans[-1]
    return missed(ended or 0, f"{name} was down for only {seconds_text((ended or 0) - begun)}.")


def kubectl_refused(evidence: Evidence, since: int) -> PartState:
    """kubectl could not do what the learner asked for."""
    return _check_kubectl_outcome(evidence, since, is_refused=True)


def kubectl_answered(evidence: Evidence, since: int) -> PartState:
    """kubectl did what the learner asked for."""
    return _check_kubectl_outcome(evidence, since, is_refused=False)


def _check_kubectl_outcome(evidence: Evidence, since: int, is_refused: bool) -> PartState:
    lines = [change for change in evidence.of(TerminalPrinted) if change.at >= since]
    printed = [change for change in lines if "kubectl" in change.fact.line]
    for change in printed:
        if bool(change.fact.exit_code) == is_refused and change.fact.exit_code != INTERRUPTED:
            return done(change.at, "kubectl was refused." if is_refused else "kubectl got its answer.")
    if status.is_running(evidence, since, "*kubectl*"):
        return working("Your command has not ended yet.")
    return todo(f"kubectl has not {'failed' if is_refused else 'succeeded'} yet.")


# Machines


def power_cut(evidence: Evidence, since: int, machine: str) -> PartState:
    """The learner cut the power of the machine while pods ran there."""
    problem = None
    for cut in evidence.of(MachineWentDown):
        if cut.fact.machine != machine or cut.at < since or not is_learners(evidence, cut.at):
            continue
        if _find_lost_pods(evidence, machine, cut.at):
            return done(cut.at, f"{machine} has no power.")
        first_command_at = next(
            (change.at for change in learners_commands(evidence) if change.at >= since), cut.at
        )
        problem = missed(first_command_at, f"When {machine} lost its power, no pod was left there.")
    return problem or todo(status.machines(evidence, machine))


def machines_off(evidence: Evidence, since: int, machines: str, count: str = "1") -> PartState:
    """`count` machines have no power at the same time. `machines`: a pattern for their names."""
    off: set[str] = set()
    history = []
    changes: list[Change[MachineWentDown | MachineCameUp]] = evidence.of(MachineWentDown, MachineCameUp)
    for change in changes:
        if fnmatchcase(change.fact.machine, machines):
            if isinstance(change.fact, MachineWentDown):
                off.add(change.fact.machine)
            else:
                off.discard(change.fact.machine)
            history.append((change.at, len(off) >= int(count)))
    at = first_instant(history, since)
    return todo(status.machines(evidence, machines)) if at is None else done(at, "The power is off.")


def find_last_power_cut(evidence: Evidence, machine: str) -> Change | None:
    """Return the last time at which the machine lost its power."""
    cuts = [change for change in evidence.of(MachineWentDown) if change.fact.machine == machine]
    return cuts[-1] if cuts else None


def node_closed(evidence: Evidence, since: int, machine: str) -> PartState:
    """The node takes no new pods."""
    history = (
        (change.at, bool(change.fact.document["spec"].get("unschedulable")))
        for change in stored(evidence, "nodes")
        if change.fact.key == machine
    )
    at = first_instant(history, since)
    if at is None:
        return todo(status.objects(evidence, "nodes", machine))
    return done(at, f"{machine} takes no new pods.")


def node_unknown(evidence: Evidence, since: int, machine: str) -> PartState:
    """The cluster believes that the node is Unknown, while its machine runs without a kubelet."""
    at = _find_ready_status_time(evidence, machine, "Unknown", since)
    restarted_at = find_restart(evidence, "kubelet", since, machine)
    if at is not None:
        return done(at, f"{machine} is Unknown.")
    if restarted_at is not None:
        return missed(
            restarted_at, f"The kubelet ran again before the cluster noticed that {machine} was silent."
        )
    return working(status.objects(evidence, "nodes", machine))


def node_ready(evidence: Evidence, since: int, machine: str) -> PartState:
    """The node is Ready again."""
    at = _find_ready_status_time(evidence, machine, "True", since)
    if at is not None:
        return done(at, f"{machine} is Ready.")
    if not evidence.now["machines"].get(machine, {}).get("power"):
        return todo(status.machines(evidence, machine))
    is_down = any(host == machine and end is None for host, _, end in outages(evidence, "kubelet"))
    if is_down:
        return todo(f"The kubelet on {machine} is not running.")
    return working(f"The kubelet on {machine} is running. {status.objects(evidence, 'nodes', machine)}")


def _find_ready_status_time(evidence: Evidence, machine: str, ready: str, since: int) -> int | None:
    """Return the first instant from `since` on at which the node had this status of Ready."""
    nodes = (change for change in stored(evidence, "nodes") if change.fact.key == machine)
    return first_instant(
        ((change.at, condition_status(change.fact.document, "Ready") == ready) for change in nodes), since
    )


# Pods of a machine without power


def errors_over(evidence: Evidence, since: int) -> PartState:
    """Visitors got errors, and these have ended."""
    for point in evidence.turning_points.values():
        if point["event"] == "errors_over" and point["at"] >= since:
            failed = [change for change in evidence.of(RequestFailed) if change.at >= since]
            return done(point["at"], f"{plural(len(failed), 'request')} failed.")
    return working(status.visitors(evidence))


def pods_replaced_elsewhere(evidence: Evidence, since: int, machine: str) -> PartState:
    """The machine lost its power, and each of its pods has a ready replacement on another one."""
    cut = find_last_power_cut(evidence, machine)
    if cut is None:
        return todo(status.machines(evidence, machine))
    pods, ready = replaced(evidence, machine, cut.at)
    if ready:
        return done(ready[-1].at, "The lost pods were replaced on other workers.")
    marked = [key for key in pods if pods[key]["deleting"]]
    power_ons = [change for change in evidence.of(MachineCameUp) if change.fact.machine == machine]
    if power_ons and power_ons[-1].at > cut.at and len(marked) < len(pods):
        return missed(
            power_ons[-1].at,
            f"{machine} came back before its pods were deleted, so there was nothing to replace.",
        )
    return working(f"Lost pods that the cluster has deleted: {len(marked)} of {len(pods)}.")


def replaced(evidence: Evidence, machine: str, cut: int) -> tuple[dict[str, Row], list[Change]]:
    """Return the pods that the power cut ended, and for each a write that made a replacement ready; none
    before all of them have one."""
    pods = _find_lost_pods(evidence, machine, cut)
    if not pods or not all(
        pod["deleting"] and _replacement_ready(evidence, key, pod, machine) for key, pod in pods.items()
    ):
        return pods, []
    owners = {pod["owner"] for pod in pods.values()}
    fresh: set[str] = set()
    ready: dict[str, Change] = {}
    for change in stored(evidence, "pods"):
        document = change.fact.document
        owner = next((reference["name"] for reference in document["metadata"].get("ownerReferences", [])), "")
        if change.at <= cut or owner not in owners:
            continue
        if change.fact.verb == "created":
            fresh.add(change.fact.key)
        is_elsewhere = document["spec"].get("nodeName") != machine
        if change.fact.key in fresh and is_elsewhere and condition_status(document, "Ready") == "True":
            ready.setdefault(change.fact.key, change)
    return pods, sorted(ready.values())[: len(pods)] if len(ready) >= len(pods) else []


def _find_lost_pods(evidence: Evidence, machine: str, cut: int | None) -> dict[str, Row]:
    """Map the key of each pod that was on the machine when its power was cut to {owner, deleting,
    marked_at}."""
    pods: dict[str, Row] = {}
    if cut is None:
        return pods
    for change in stored(evidence, "pods"):
        key, document = change.fact.key, change.fact.document
        if document["spec"].get("nodeName") != machine:
            continue
        if change.at <= cut:
            if change.fact.verb == "deleted":
                pods.pop(key, None)
            else:
                owner = next(
                    (reference["name"] for reference in document["metadata"].get("ownerReferences", [])), ""
                )
                pods[key] = {"owner": owner, "deleting": False, "marked_at": None}
        elif key in pods and document["metadata"].get("deletionTimestamp") and not pods[key]["deleting"]:
            pods[key].update(deleting=True, marked_at=change.at)
    return {key: pod for key, pod in pods.items() if pod["owner"]}


def _replacement_ready(evidence: Evidence, key: str, pod: Row, machine: str) -> bool:
    """Whether the owner has a ready pod elsewhere that was created after this one was marked for deletion."""
    return any(
        row["owner"].endswith(f" {pod['owner']}")
        and row["created"] >= (pod["marked_at"] or 0)
        and row["ready"]
        and row["node"] not in ("", machine)
        for other, row in evidence.now["pods"].items()
        if other != key
    )


# Rules


def request_misled(evidence: Evidence, since: int, machine: str, seconds: str) -> PartState:
    """For that long, the old rules of the machine, whose kube-proxy did not run, led requests to a pod that
    is gone."""
    wait_ends_at = since + hold_duration(seconds)
    failed = [
        change
        for change in evidence.of(RequestFailed)
        if change.at > since + PROXY_SYNC_DELAY and change.fact.by == machine
    ]
    restarted_at = find_restart(evidence, "kube-proxy", since, machine)
    if failed and max(failed[0].at, wait_ends_at) <= (restarted_at or evidence.at):
        message = f"{plural(len(failed), 'request')} through {machine} failed."
        return done(max(failed[0].at, wait_ends_at), message)
    if restarted_at is not None:
        return missed(restarted_at, f"kube-proxy on {machine} ran again before {seconds} s had passed.")
    return working(f"Wait until {seconds} s have passed. {status.visitors(evidence)}")


def rules_current(evidence: Evidence, since: int, machine: str, service: str) -> PartState:
    """kube-proxy of the machine runs, and its rules lead to the pods of the Service that are ready."""
    restarted_at = find_restart(evidence, "kube-proxy", evidence.arrival, machine)
    if restarted_at is None:
        return todo(f"kube-proxy on {machine} is not running.")
    pods = evidence.now["pods"]
    ready = evidence.now["services"].get(service, {}).get("ready", [])
    rules = evidence.now["proxies"].get(machine, {}).get("rules", {}).get(service, [])
    if sorted(rules) != sorted(pods[key]["ip"] for key in ready if key in pods):
        return working(f"The rules of {machine} are not up to date.")
    synced = [change.at for change in evidence.of(RulesSynced) if change.fact.node == machine]
    return done(
        next((at for at in synced if at >= restarted_at), restarted_at), f"{machine} has the new rules."
    )
