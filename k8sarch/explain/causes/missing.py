"""Explains why something is missing: a node for a pod, or an endpoint of a Service."""

from k8sarch.cluster.api.document import Document
from k8sarch.cluster.api.resources import Pod
from k8sarch.cluster.api.selectors import from_map, selects
from k8sarch.cluster.apiserver.facts import ObjectStored
from k8sarch.cluster.client.facts import LeadershipLost
from k8sarch.cluster.kernel.journal import Change
from k8sarch.cluster.scheduler.facts import BindingFailed, PodScheduledTo, PodUnschedulable
from k8sarch.cluster.scheduler.queue import back_off
from k8sarch.cluster.scheduler.scheduler import Scheduler

from ..replies import EvidenceTable
from .context import Answer, Context
from .evidence import refusals, table
from .records import Write
from .sentences import endpoints_of
from .stops import why_stopped
from .waiting import last_stop_number, list_absent, waits
from .words import capital, counted, listed, program, seconds_of

DEFAULT_SCHEDULER = "default-scheduler"


def explain_unscheduled(context: Context, key: str, document: Document | None) -> Answer:
    """Explain why a pod has no node."""
    if document is None:
        return Answer(f"Why does {key} have no node?", missing=f"There is no pod {key} now.")
    node = document["spec"].get("nodeName")
    if node:
        return Answer(f"Why does {key} have no node?", missing=f"It has one: {node}.")
    answer = Answer(f"Why is {key} Pending?")
    versions = context.records.versions_of("pods", key)
    answer.number = versions[0].number if versions else 0
    name = document["spec"].get("schedulerName", DEFAULT_SCHEDULER)
    gates = [gate.get("name", "") for gate in document["spec"].get("schedulingGates") or ()]
    if gates:
        answer.message = (
            f"It is held back by its scheduling gates: {listed(gates)}. No scheduler looks at it until they "
            "are removed."
        )
        return answer
    if name != DEFAULT_SCHEDULER:
        answer.message = f"It asks for the scheduler {name}, and no scheduler of that name runs."
        return answer
    leaders = [scheduler for scheduler in context.view.processes("scheduler") if scheduler.election.leads]
    active = [scheduler for scheduler in leaders if context.is_running(scheduler.address)]
    if not active and not context.records.hides:
        return explain_no_scheduler(context, key, answer)
    verdict = last_verdict(context, key)
    if verdict is not None:
        answer.number, fact = verdict.number, verdict.fact
        if isinstance(fact, PodUnschedulable):
            answer.message = f"No node can take it: {fact.message}"
            answer.tables.append(refusals(fact.refusals, "Each node, and the plugin that refused it"))
        else:
            answer.message = f"The scheduler chose {fact.node}, and the binding is not stored yet."
    if not context.records.hides:
        answer.message = f"{answer.message} {describe_queue_position(context, active[0], key)}".strip()
    answer.waits = waits(context, (key,))
    return answer


def last_verdict(
    context: Context, key: str
) -> Change[PodUnschedulable | PodScheduledTo | BindingFailed] | None:
    """Return the last decision of a scheduler about a pod."""
    return context.records.last(PodUnschedulable, PodScheduledTo, BindingFailed, pod=key)


def explain_no_scheduler(context: Context, key: str, answer: Answer) -> Answer:
    """Explain that no scheduler works: which are missing, and what the cluster believes about them."""
    answer.absent = list_absent(context, ("scheduler",))
    answer.number = last_stop_number(context, answer.absent) or answer.number
    running = [
        scheduler
        for scheduler in context.view.processes("scheduler")
        if context.is_running(scheduler.address)
    ]
    if not running:
        last = max(answer.absent, key=lambda entry: entry["number"], default=None)
        reason = why_stopped(context, last["process"]) if last else ""
        answer.message = f"No scheduler runs, so nobody looks for a node. {reason}".strip()
    else:
        names, runs = listed([program(scheduler.address) for scheduler in running]), "runs and does"
        answer.message = (
            f"No scheduler leads: {names} {runs if len(running) == 1 else 'run and do'} not hold the lease. "
            "A scheduler can take it when nobody has renewed it for "
            f"{running[0].election.lease_validity // 1_000_000} s, even if it led before its restart."
        )
        lost = context.records.last(LeadershipLost, lease="kube-scheduler")
        if lost is not None and not answer.absent:
            answer.number = lost.number
        answer.waits = waits(context, ("kube-scheduler",))
    return answer


def describe_queue_position(context: Context, scheduler: Scheduler, key: str) -> str:
    """Describe the position of a pod in the scheduler's queue."""
    queue = scheduler.queue
    state, pod = queue.states.get(key), queue.pods.get(key)
    now = context.cluster.now
    if not scheduler.is_ready():
        return f"{capital(program(scheduler.address))} leads and has not read everything yet."
    match state:
        case "unschedulable" if pod:
            return f"The scheduler has tried {counted(pod.attempts, 'time')}."
        case "backing off" | "failed" if pod:
            left = max(pod.tried + back_off(pod.attempts) - now, 0)
            return f"It is in back-off after {counted(pod.attempts, 'attempt')}, for {seconds_of(left)} more."
        case "active":
            return "It stands in the active queue and waits for its turn."
    return "The scheduler has not seen it yet."


def explain_missing_endpoint(context: Context, service: str, pod: str) -> Answer:
    """Explain why a Service does not list a pod, or sends it no traffic."""
    title = f"Why is {pod} not an endpoint of Service {service.rpartition('/')[2]}?"
    document, pod_document = context.object("services", service), context.object("pods", pod)
    slices = [change for change in context.records.of_fact(ObjectStored) if is_slice_of(change, service)]
    with_pod = [change for change in slices if pod in endpoints_of(change.fact.document)]
    answer = Answer(title)
    if document is None:
        answer.missing = f"There is no Service {service}."
        return answer
    if pod_document is not None and not with_pod:
        return why_never_listed(context, document, service, pod_document, pod, answer)
    if not with_pod:
        answer.missing = f"Nothing is recorded about a pod {pod} behind {service}."
        return answer
    last = slices[-1]
    readiness = endpoints_of(last.fact.document)
    answer.tables.append(node_rules_table(context, service, pod))
    if readiness.get(pod):
        answer.message, answer.title = (
            "It is one: the slice says that it is ready.",
            f"Is {pod} an endpoint of {service}?",
        )
        answer.number = start_of_readiness(slices, pod, True)
    elif pod in readiness:
        answer.message = (
            "The slice names it and says that it is not ready; "
            "a kube-proxy that has received this sends it no traffic."
        )
        answer.number = start_of_readiness(slices, pod, False)
    else:
        answer.message = "The slice no longer names it."
        answer.number = next(change.number for change in slices if change.number > with_pod[-1].number)
    return answer


def is_slice_of(change: Write, service: str) -> bool:
    """Whether the change stored a slice of that Service."""
    fact = change.fact
    if fact.resource != "endpointslices":
        return False
    labels = fact.document["metadata"].get("labels") or {}
    return f"{fact.namespace}/{labels.get('kubernetes.io/service-name')}" == service


def start_of_readiness(slices: list[Write], pod: str, ready: bool) -> int:
    """Return the number of the change since which a slice has reported this readiness of a pod."""
    number = slices[-1].number
    for change in reversed(slices):
        if endpoints_of(change.fact.document).get(pod) is not ready:
            break
        number = change.number
    return number


def why_never_listed(
    context: Context, document: Document, service: str, found: Document, pod: str, answer: Answer
) -> Answer:
    """Explain why no slice ever listed a pod."""
    selector = document["spec"].get("selector") or {}
    labels = found["metadata"].get("labels") or {}
    if not selector:
        answer.missing = f"Service {service} has no selector: nobody chooses its endpoints."
    elif not selects(from_map(selector), labels):
        rows = [[key, str(value), labels.get(key, "none")] for key, value in selector.items()]
        answer.tables.append(
            table("plan", "Selector and labels", ["label", "the Service asks", "the pod has"], rows)
        )
        answer.message = f"Its labels do not match the selector of Service {service}."
        versions = context.records.versions_of("pods", pod)
        answer.number = versions[0].number if versions else 0
    elif Pod(found).is_terminal:
        answer.message = f"It has ended ({found['status']['phase']}), and such a pod cannot be an endpoint."
        versions = context.records.versions_of("pods", pod)
        answer.number = versions[-1].number if versions else 0
    elif not Pod(found).ip:
        answer.message = "It has no address yet, and only a pod with an address can be an endpoint."
        versions = context.records.versions_of("pods", pod)
        answer.number = versions[-1].number if versions else 0
        answer.waits = waits(context, (pod,))
    else:
        answer.absent = list_absent(context, ("controller-manager",))
        answer.message = "It matches and has an address; the EndpointSlice controller has not added it yet."
        answer.number = last_stop_number(context, answer.absent)
    return answer


def node_rules_table(context: Context, service: str, pod: str) -> EvidenceTable:
    """Return what the rules of each node say about a pod."""
    document = context.object("pods", pod)
    ip = Pod(document).ip if document is not None else ""
    rows = []
    for dataplane in context.view.processes("dataplane"):
        if context.view.scope.omits_node(dataplane.machine.name):
            continue
        rule = dataplane.rules.get(service)
        status = (
            "no rule"
            if rule is None
            else "named"
            if any(endpoint.pod == pod or (ip and endpoint.ip == ip) for endpoint in rule.endpoints)
            else "not named"
        )
        change = context.records.find(rule.change) if rule is not None else None
        rows.append([dataplane.machine.name, status, seconds_of(change.at) if change is not None else ""])
    return table("rules", "The rules of each node", ["node", pod, "written at"], rows)
