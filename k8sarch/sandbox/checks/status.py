"""Says in a sentence how something stands now. Every status line is made of such sentences, or of counts.

A lesson names a subject, and has no way to state something about it. So a status line is true whatever the
learner has done.
"""

from collections import Counter
from collections.abc import Callable
from fnmatch import fnmatchcase

from k8sarch.cluster import (
    RESOURCES,
    Change,
    CommandGiven,
    Document,
    RequestAnswered,
    RequestFailed,
    TerminalPrinted,
    condition_status,
    extract_typed_text,
    seconds,
)
from k8sarch.sandbox.checks.evidence import Evidence
from k8sarch.sandbox.checks.history import join_names, plural

RECENT = 5  # seconds of requests that the sentence about visitors covers
QUOTED_MAX = 120  # characters of a command or of its output
MACHINES_MAX = 4  # that are named in one status line
KINDS = {resource.plural: resource.kind for resource in RESOURCES}


def describe(evidence: Evidence, subject: str) -> str:
    """Return how a subject stands: one of SUBJECTS, "machines/PATTERN", or "RESOURCE/PATTERN" with a pattern
    for namespace/name."""
    kind, _, name = subject.partition("/")
    if kind == "machines":
        return machines(evidence, name)
    return objects(evidence, kind, name) if name else SUBJECTS[kind](evidence)


def is_subject(subject: str) -> bool:
    """Whether `describe` knows this subject."""
    kind, _, name = subject.partition("/")
    return kind == "machines" or kind in KINDS if name else kind in SUBJECTS


def quote_as_code(text: str) -> str:
    """Return the beginning of a text between backticks, which the page shows as code."""
    first = text[: QUOTED_MAX + 1].partition("\n")[0].replace("`", "'")
    return f"`{first[:QUOTED_MAX]} …`" if len(first) > QUOTED_MAX else f"`{first}`"


# The shop and the terminal


def visitors(evidence: Evidence, within: str = "") -> str:
    """Whether requests have failed lately. `within`: milliseconds; slower answers are told, too."""
    begun = evidence.at - seconds(RECENT)
    if any(change.at > begun for change in evidence.of(RequestFailed)[-1:]):
        return f"Requests have failed in the last {RECENT} s."
    if not within:
        return f"No request has failed in the last {RECENT} s."
    if any(change.at > begun for change in slow_answers(evidence, within)):
        return f"Visitors have waited for more than {within} ms in the last {RECENT} s."
    return f"No request has failed or taken more than {within} ms in the last {RECENT} s."


def slow_answers(evidence: Evidence, within: str) -> list[Change]:
    """Return the answers to visitors that took longer than `within` milliseconds."""
    return [change for change in evidence.of(RequestAnswered) if change.fact.latency > int(within) * 1_000]


def is_running(evidence: Evidence, since: int, line: str) -> bool:
    """Whether the last command from `since` on that matches the pattern `line` has not ended yet."""
    changes: list[Change[CommandGiven | TerminalPrinted]] = evidence.of(CommandGiven, TerminalPrinted)
    for change in reversed(changes):
        is_given = isinstance(change.fact, CommandGiven)
        typed = extract_typed_text(change.fact.line) if is_given else change.fact.line
        if change.at >= since and typed and fnmatchcase(typed, line):
            return is_given
    return False


# Machines and their programs


def machines(evidence: Evidence, pattern: str) -> str:
    """Which of these machines have power."""
    rows = {name: row for name, row in evidence.now["machines"].items() if fnmatchcase(name, pattern)}
    sentences = []
    for has_power, words in ((False, "no power"), (True, "power")):
        names = sorted(name for name, row in rows.items() if row["power"] == has_power)[:MACHINES_MAX]
        if names:
            sentences.append(f"{join_names(names)} {'has' if len(names) == 1 else 'have'} {words}.")
    return " ".join(sentences) or f"There is no machine {pattern}."


def etcd(evidence: Evidence) -> str:
    """Which member of etcd leads."""
    rows = [row for row in evidence.now["components"].values() if row["program"] == "etcd" and row["leads"]]
    leader = max(rows, key=lambda row: row["term"] or 0, default=None)
    if leader is None or leader["frozen"]:
        return "etcd has no working leader."
    return f"etcd on {leader['machine']} leads."


def leader(evidence: Evidence, program: str) -> str:
    """Which copies of the scheduler or the controller-manager are frozen, and which one leads."""
    rows = [row for row in evidence.now["components"].values() if row["program"] == program]
    frozen = [f"The {program} on {row['machine']} is frozen." for row in rows if row["frozen"]]
    awake = (row for row in rows if not row["frozen"])
    leading = [f"The {program} on {row['machine']} leads." for row in awake if row["leads"]]
    return " ".join([*frozen, *(leading or [f"No running {program} leads."])])


def load_balancer(evidence: Evidence) -> str:
    """Which API servers get no connections."""
    excluded = sorted(row["machine"] for row in evidence.now["components"].values() if row.get("left_out"))
    return (
        f"The load balancer leaves out {join_names(excluded)}."
        if excluded
        else "The load balancer uses every API server."
    )


SUBJECTS: dict[str, Callable[[Evidence], str]] = {
    "visitors": visitors,
    "etcd": etcd,
    "scheduler": lambda evidence: leader(evidence, "scheduler"),
    "controller-manager": lambda evidence: leader(evidence, "controller-manager"),
    "load-balancer": load_balancer,
}


# Objects


def objects(evidence: Evidence, resource: str, pattern: str) -> str:
    """How the stored objects stand whose namespace/name matches: all pods, or else the first one."""
    documents = evidence.objects(resource, pattern)
    if documents is None:
        return "No member of etcd runs."
    namespace, _, name = pattern.rpartition("/")
    kind, name, place = (
        KINDS.get(resource, "object"),
        name.rstrip("-*"),
        f" in {namespace}" if namespace else "",
    )
    if not documents:
        what = f"pod of {name}" if resource == "pods" else f"{kind} {name}".strip()
        return f"There is no {what}{place}."
    if resource == "pods":
        states = Counter(map(_state_of_pod, documents))
        return f"Pods of {name}: {join_names(f'{count} {state}' for state, count in sorted(states.items()))}."
    document = documents[0]
    subject = f"The {kind} {document['metadata']['name']}"
    if "deletionTimestamp" in document["metadata"]:
        return f"{subject} is being deleted."
    return f"{subject} {DETAILS[resource](document) if resource in DETAILS else 'exists'}."


def _state_of_pod(pod: Document) -> str:
    """`ready`, `not ready`, or the word of kubectl's column STATUS."""
    status = pod.get("status", {})
    if "deletionTimestamp" in pod["metadata"]:
        return "Terminating"
    if condition_status(pod, "Ready") == "True":
        return "ready"
    waiting = (
        container.get("state", {}).get("waiting", {}) for container in status.get("containerStatuses", ())
    )
    state = next(filter(None, (wait.get("reason") for wait in waiting)), status.get("phase", "Pending"))
    return "not ready" if state == "Running" else str(state)


def _describe_workload(document: Document) -> str:
    spec, status = document["spec"], document.get("status", {})
    image = quote_as_code(spec["template"]["spec"]["containers"][0].get("image", ""))
    return (
        f"asks for {plural(spec.get('replicas', 1), 'pod')} with the image {image}, and reports "
        f"{status.get('readyReplicas', 0)} ready and {status.get('updatedReplicas', 0)} up to date"
    )


def _describe_job(document: Document) -> str:
    status = document.get("status", {})
    counts = join_names(f"{status.get(name, 0)} {name}" for name in ("active", "failed", "succeeded"))
    return f"reports {counts} pods"


def _describe_node(document: Document) -> str:
    state = {"True": "Ready", "False": "NotReady"}.get(condition_status(document, "Ready") or "", "Unknown")
    return f"is {state}{', and takes no new pods' if document['spec'].get('unschedulable') else ''}"


DETAILS: dict[str, Callable[[Document], str]] = {
    "deployments": _describe_workload,
    "statefulsets": _describe_workload,
    "jobs": _describe_job,
    "nodes": _describe_node,
}
