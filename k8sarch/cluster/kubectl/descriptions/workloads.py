"""Describes the workloads that are not in pods.py, and autoscalers."""

from collections.abc import Iterable

from ...api.document import Document, get
from ...api.resources.horizontalpodautoscaler import source_of
from ...api.selectors import format_selector, selector_of
from ...api.times import human_duration, instant_of
from ...kernel.clock import Instant
from .containers import template
from .text import Related, conditions, controlled_by, head, is_owner, labels, time_text

PHASES = {"Running": "Running", "Pending": "Waiting", "Succeeded": "Succeeded", "Failed": "Failed"}
NUMBERS = {
    "Desired Number of Nodes Scheduled": "desiredNumberScheduled",
    "Current Number of Nodes Scheduled": "currentNumberScheduled",
    "Number of Nodes Scheduled with Up-to-date Pods": "updatedNumberScheduled",
    "Number of Nodes Scheduled with Available Pods": "numberAvailable",
    "Number of Nodes Misscheduled": "numberMisscheduled",
}


def given(title: str, value: object, suffix: str = "") -> list[str]:
    """A line with a value, if there is one."""
    return [] if value is None or value == "" else [f"{title}:\t{value}{suffix}"]


def pods_status(document: Document, pods: Iterable[Document]) -> str:
    """How many pods of a workload are in each phase."""
    phases = [get(each, "status.phase") for each in pods if is_owner(document, each)]
    return "Pods Status:\t" + " / ".join(f"{phases.count(phase)} {name}" for phase, name in PHASES.items())


def daemon_set(document: Document, related: Related, now: Instant) -> list[str]:
    status = document.get("status") or {}
    selector = get(document, "spec.template.spec.nodeSelector") or {}
    return [
        *head(document)[:2],
        f"Selector:\t{format_selector(selector_of(document))}",
        f"Node-Selector:\t{','.join(map('='.join, sorted(selector.items()))) or '<none>'}",
        *head(document, with_namespace=False)[1:],
        *(f"{title}: {status.get(field, 0)}" for title, field in NUMBERS.items()),
        pods_status(document, related["pods"]),
        *template(document),
    ]


def stateful_set(document: Document, related: Related, now: Instant) -> list[str]:
    spec, metadata = document["spec"], document["metadata"]
    partition = get(spec, "updateStrategy.rollingUpdate.partition")
    lines = [
        f"Name:\t{metadata['name']}",
        f"Namespace:\t{metadata['namespace']}",
        f"CreationTimestamp:\t{time_text(metadata['creationTimestamp'])}",
        f"Selector:\t{format_selector(selector_of(document))}",
        *head(document)[2:],
        f"Replicas:\t{spec.get('replicas', 1)} desired | {get(document, 'status.replicas', 0)} total",
        f"Update Strategy:\t{get(spec, 'updateStrategy.type', '')}",
        *given("  Partition", partition),
        pods_status(document, related["pods"]),
        *template(document),
    ]
    claims = spec.get("volumeClaimTemplates") or ()
    lines.append("Volume Claims:" if claims else "Volume Claims:\t<none>")
    for claim in claims:
        named = claim["metadata"]
        lines += [
            f"  Name:\t{named['name']}",
            f"  StorageClass:\t{get(claim, 'spec.storageClassName', '')}",
            *labels("  Labels", named.get("labels")),
            *labels("  Annotations", named.get("annotations")),
            f"  Capacity:\t{get(claim, 'spec.resources.requests.storage', '<default>')}",
            f"  Access Modes:\t[{' '.join(get(claim, 'spec.accessModes', ()))}]",
        ]
    return lines


def replica_set(document: Document, related: Related, now: Instant) -> list[str]:
    """A ReplicaSet or a ReplicationController."""
    metadata = document["metadata"]
    return [
        f"Name:\t{metadata['name']}",
        f"Namespace:\t{metadata['namespace']}",
        f"Selector:\t{format_selector(selector_of(document))}",
        *head(document)[2:],
        *controlled_by(document),
        f"Replicas:\t{get(document, 'status.replicas', 0)} current / {document['spec']['replicas']} desired",
        pods_status(document, related["pods"]),
        *template(document),
        *conditions(document),
    ]


def job(document: Document, related: Related, now: Instant) -> list[str]:
    metadata, spec, status = document["metadata"], document["spec"], document.get("status") or {}
    began, ended = status.get("startTime"), status.get("completionTime")
    counts = (
        f"{status.get('active', 0)} Active ({status.get('ready', 0)} Ready) / "
        f"{status.get('succeeded', 0)} Succeeded / {status.get('failed', 0)} Failed"
    )
    return [
        f"Name:\t{metadata['name']}",
        f"Namespace:\t{metadata['namespace']}",
        f"Selector:\t{format_selector(selector_of(document))}",
        *head(document)[2:],
        *controlled_by(document),
        *given("Parallelism", spec.get("parallelism")),
        f"Completions:\t{spec.get('completions', '<unset>')}",
        *given("Completion Mode", spec.get("completionMode")),
        *given("Suspend", str(spec.get("suspend", False)).lower()),
        *given("Backoff Limit", spec.get("backoffLimit")),
        *given("TTL Seconds After Finished", spec.get("ttlSecondsAfterFinished")),
        *given("Start Time", time_text(began) if began else None),
        *given("Completed At", time_text(ended) if ended else None),
        *given(
            "Duration",
            human_duration((instant_of(ended) or 0) - (instant_of(began) or 0)) if began and ended else None,
        ),
        *given("Active Deadline Seconds", spec.get("activeDeadlineSeconds"), "s"),
        f"Pods Statuses:\t{counts}",
        *(
            [f"Completed Indexes:\t{status.get('completedIndexes') or '<none>'}"]
            if spec.get("completionMode") == "Indexed"
            else []
        ),
        *template(document),
    ]


def cron_job(document: Document, related: Related, now: Instant) -> list[str]:
    spec, status = document["spec"], document.get("status") or {}
    of_job = get(spec, "jobTemplate.spec") or {}
    last = status.get("lastScheduleTime")
    return [
        *head(document),
        f"Schedule:\t{spec['schedule']}",
        *given("Time Zone", spec.get("timeZone")),
        f"Concurrency Policy:\t{spec.get('concurrencyPolicy', '')}",
        f"Suspend:\t{spec.get('suspend', False)}",
        f"Successful Job History Limit:\t{spec.get('successfulJobsHistoryLimit', '<unset>')}",
        f"Failed Job History Limit:\t{spec.get('failedJobsHistoryLimit', '<unset>')}",
        f"Starting Deadline Seconds:\t{spec.get('startingDeadlineSeconds', '<unset>')}"
        + ("s" if "startingDeadlineSeconds" in spec else ""),
        "Selector:\t<unset>",
        f"Parallelism:\t{of_job.get('parallelism', '<unset>')}",
        f"Completions:\t{of_job.get('completions', '<unset>')}",
        *given("Active Deadline Seconds", of_job.get("activeDeadlineSeconds"), "s"),
        *template({"spec": of_job}),
        f"Last Schedule Time:\t{time_text(last) if last else '<unset>'}",
        f"Active Jobs:\t{', '.join(each['name'] for each in status.get('active') or ()) or '<none>'}",
    ]


def autoscaler(document: Document, related: Related, now: Instant) -> list[str]:
    spec, status = document["spec"], document.get("status") or {}
    target, known = spec["scaleTargetRef"], status.get("currentMetrics") or ()
    lines = [
        *head(document),
        f"CreationTimestamp:\t{time_text(document['metadata']['creationTimestamp'])}",
        f"Reference:\t{target['kind']}/{target['name']}",
        "Metrics:\t( current / target )",
    ]
    for place, metric in enumerate(spec.get("metrics") or ()):
        source = source_of(metric)
        current = source_of(known[place]).get("current", {}) if place < len(known) else {}
        lines.append(metric_line(metric["type"], source, current))
    lines += [f"Min replicas:\t{spec.get('minReplicas', '<unset>')}", f"Max replicas:\t{spec['maxReplicas']}"]
    for direction, title in (("scaleUp", "Scale Up"), ("scaleDown", "Scale Down")):
        rules = get(spec, f"behavior.{direction}")
        if rules:
            lines += ["Behavior:"] if direction == "scaleUp" else []
            window = rules.get("stabilizationWindowSeconds")
            lines += [
                f"  {title}:",
                f"    Stabilization Window: {'<default>' if window is None else f'{window} seconds'}",
                f"    Select Policy: {rules.get('selectPolicy', 'Max')}",
                "    Policies:",
                *(
                    f"      - Type: {each['type']}\tValue: {each['value']}\tPeriod: {each['periodSeconds']} "
                    "seconds"
                    for each in rules["policies"]
                ),
            ]
    size = f"{status.get('currentReplicas', 0)} current / {status.get('desiredReplicas', 0)} desired"
    lines.append(f"{target['kind']} pods:\t{size}")
    if status.get("conditions"):
        lines += ["Conditions:", "  Type\tStatus\tReason\tMessage", "  ----\t------\t------\t-------"]
        lines += [
            f"  {each['type']}\t{each['status']}\t{each.get('reason', '')}\t{each.get('message', '')}"
            for each in status["conditions"]
        ]
    return lines


def metric_line(type_: str, source: Document, current: Document) -> str:
    """Current and desired value of a metric."""
    target = source.get("target") or {}
    where = f" of container {source['container']}" if source.get("container") else ""
    name = f'"{get(source, "metric.name", "")}"' if type_ in ("Pods", "Object", "External") else ""
    what = name or f"resource {source.get('name')}{where}"
    if target.get("averageUtilization") is not None:
        found = current.get("averageUtilization")
        value = "<unknown>" if found is None else f"{found}% ({current.get('averageValue')})"
        return f"  {what} on pods  (as a percentage of request):\t{value} / {target['averageUtilization']}%"
    field = "averageValue" if target.get("averageValue") is not None else "value"
    return f"  {what} on pods:\t{current.get(field, '<unknown>')} / {target.get(field)}"
