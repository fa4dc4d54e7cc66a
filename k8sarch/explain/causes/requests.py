"""Explains why a user's request failed or succeeded: which node's rules applied to each hop, which endpoint
they chose, and why it was or was not in the rules.

The rules that applied are the node's last RulesSynced before the end of the request. The runtimes' sandboxes
tell which pod had which address.
"""

from k8sarch.cluster.api.document import Document
from k8sarch.cluster.kernel.journal import Change, has_fact
from k8sarch.cluster.outside.facts import RequestAnswered, RequestFailed, VisitorsSent
from k8sarch.cluster.proxy.facts import RulesRemoved, RulesSynced

from .context import Answer, Context
from .evidence import table
from .sentences import pod_at
from .words import counted, listed, seconds_of


def request_answer(context: Context, number: int) -> Answer:
    """Answer `request/N`."""
    change = context.records.last(RequestFailed, RequestAnswered, request=number)
    if change is None:
        return Answer(
            f"What became of request {number}?",
            missing=f"Nothing is recorded about request {number}, or it is too old.",
        )
    if has_fact(change, RequestAnswered):
        return explain_success(context, change)
    assert has_fact(change, RequestFailed), "only these two were searched for"
    return explain_failure(context, change)


def explain_failure(context: Context, change: Change[RequestFailed]) -> Answer:
    """Explain a failed request."""
    fact = change.fact
    source, _, target = fact.hop.partition(">")
    answer = Answer(f"Why did request {fact.request} fail?", change.number)
    if not fact.by:
        answer.message = f"It failed on its way from {source} to {target}: {fact.why}."
        return answer
    namespace = find_visited_service(context, change.number).partition("/")[0]
    service = f"{namespace}/{target}"
    rule = find_rules(context, fact.by, service, change.number)
    rows = [
        ["leg", f"{source} to {target}"],
        ["by the rules of", fact.by],
        ["endpoint", fact.at_pod or "none"],
    ]
    notes: list[str] = []
    if rule is not None:
        endpoints: tuple[str, ...] = rule.fact.endpoints
        rows += [
            ["rules written at", seconds_of(rule.at)],
            [
                "they named",
                listed([pod_at(context.records, ip, rule.number + 1) for ip in endpoints], 12) or "nobody",
            ],
        ]
    if fact.at_pod:
        answer.message = (
            f"The rules of {fact.by} chose {fact.at_pod}: {fact.why}. "
            f"{why_still_named(context, fact, service, change, rule)}"
        )
    else:
        answer.message = f"The rules of {fact.by} named no endpoint for {service}: {fact.why}."
        if rule is not None:
            answer.message += f" They were written at {seconds_of(rule.at)}."
    answer.tables.append(table("request", "The leg that failed", ["what", "value"], rows, notes))
    return answer


def why_still_named(
    context: Context, fact: RequestFailed, service: str, change: Change, rule: Change[RulesSynced] | None
) -> str:
    """Explain why the rules still contained an endpoint that did not answer."""
    cause = context.records.find(change.because[0]) if change.because else None
    dropped = find_drop_from_rules(context, fact.by, service, fact.at_pod, change.number)
    words = []
    if rule is not None:
        words.append(f"They were written at {seconds_of(rule.at)}")
    if cause is not None and rule is not None and cause.number > rule.number:
        words.append(f"what ended it came later, at {seconds_of(cause.at)}")
    if dropped is not None:
        words.append(
            f"they dropped it at {seconds_of(dropped.at)}, {seconds_of(dropped.at - change.at)} after this "
            "request"
        )
    elif rule is not None:
        words.append("they still name it")
    return f"{', '.join(words)}." if words else ""


def find_drop_from_rules(context: Context, node: str, service: str, pod: str, number: int) -> Change | None:
    """Return the next rules of a node that do not contain the pod."""
    for change in context.records.of_fact(RulesSynced):
        fact = change.fact
        if (
            change.number > number
            and fact.node == node
            and fact.service == service
            and pod not in [pod_at(context.records, ip, change.number) for ip in fact.endpoints]
        ):
            return change
    return None


def explain_success(context: Context, change: Change[RequestAnswered]) -> Answer:
    """Explain a successful request: each hop with the rules that chose its endpoint."""
    fact = change.fact
    rows: list[list[str]] = []
    node, caller = fact.entry, "users"
    visited = find_visited_service(context, change.number)
    namespace, _, name = visited.partition("/")
    for pod in fact.path:
        app = app_of(context, pod) if rows else name
        rule = find_rules(context, node, f"{namespace}/{app}", change.number)
        endpoint_count = len(rule.fact.endpoints) if rule is not None else 0
        rows.append(
            [
                f"{caller} to {app}",
                node,
                f"1 of {endpoint_count}" if endpoint_count else "",
                pod,
                seconds_of(rule.at) if rule is not None else "",
            ]
        )
        node, caller = node_of(context, pod), app
    answer = Answer(
        f"Why did request {fact.request} come through?",
        change.number,
        f"It came in by {fact.entry} and {counted(len(fact.path), 'pod')} worked on it: "
        f"{listed(list(fact.path))}; "
        f"{fact.latency / 1000:.1f} ms in all.",
    )
    answer.tables.append(
        table(
            "request", "Its way in", ["leg", "by the rules of", "chose", "endpoint", "rules written at"], rows
        )
    )
    first = find_rules(context, fact.entry, visited, change.number)
    answer.number = first.number if first is not None else change.number
    return answer


def find_visited_service(context: Context, number: int) -> str:
    """Return the Service that the visitors called at the change `number`."""
    later = (change for change in context.records.of_fact(VisitorsSent) if change.number > number)
    return next((change.fact.previous for change in later), context.cluster.visited_service)


def find_rules(context: Context, node: str, service: str, number: int) -> Change[RulesSynced] | None:
    """Return the node's rules for a Service that applied at the change `number`."""
    change = context.records.last(RulesSynced, RulesRemoved, before=number, node=node, service=service)
    return change if change is not None and has_fact(change, RulesSynced) else None


def document_of(context: Context, pod: str) -> Document:
    """Return the current or last document of a pod."""
    document = context.object("pods", pod)
    if document is None:
        versions = context.records.versions_of("pods", pod)
        document = versions[-1].fact.document if versions else None
    return document or {"metadata": {}, "spec": {}}


def app_of(context: Context, pod: str) -> str:
    """Return the app that a pod belongs to."""
    labels = document_of(context, pod)["metadata"].get("labels") or {}
    return labels.get("app", pod.rpartition("/")[2].rsplit("-", 2)[0])


def node_of(context: Context, pod: str) -> str:
    return document_of(context, pod)["spec"].get("nodeName", "")
