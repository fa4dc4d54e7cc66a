"""The tables behind a link: the scores of the scheduler, the plan of a controller, the stages and the Raft
round of a write, the votes of an election.
"""

from collections.abc import Iterable

from k8sarch.cluster.apiserver.admission import plugin_names, refusing_stage
from k8sarch.cluster.apiserver.facts import ObjectStored, RequestRefused
from k8sarch.cluster.apiserver.stages import STAGES, is_read_first
from k8sarch.cluster.controllers.facts import PlanMade
from k8sarch.cluster.etcd.facts import LeaderElected, VoteGranted
from k8sarch.cluster.kernel.cost import TooExpensive
from k8sarch.cluster.kernel.journal import Change, has_fact
from k8sarch.cluster.scheduler.facts import PodScheduledTo, PodUnschedulable

from ..records.differences import differences
from ..replies import EvidenceTable
from .fields import shown
from .records import Records, Write
from .words import CONTROLLERS, author_of, counted, machine_names, program, seconds_of

DIFFERENCES_MAX = 12
VERBS = {
    "create": "POST",
    "update": "PUT",
    "patch": "PATCH",
    "delete": "DELETE",
    "deletecollection": "DELETE",
}


def table(
    kind: str,
    title: str,
    head: list[str],
    rows: list[list[str]],
    notes: list[str] | None = None,
    mark: int | None = None,
) -> EvidenceTable:
    return {"kind": kind, "title": title, "head": head, "rows": rows, "notes": notes or [], "mark": mark}


def collect_evidence(records: Records, change: Change, plan: Change | None = None) -> list[EvidenceTable]:
    """Return the tables for a link, the most important first."""
    tables = collect_evidence(records, plan) if plan is not None else []
    if has_fact(change, ObjectStored):
        changed_fields = diff_table(records, change)
        tables += [
            *([changed_fields] if changed_fields else []),
            *request(change),
            *raft_round_tables(records, change),
        ]
    elif has_fact(change, PodScheduledTo):
        tables += scores(change.fact)
    elif has_fact(change, PodUnschedulable):
        tables.append(refusals(change.fact.refusals, f"Why no node could take {change.fact.pod}"))
    elif has_fact(change, PlanMade):
        tables.append(plan_table(change))
    elif has_fact(change, LeaderElected):
        tables.append(votes_table(records, change))
    elif has_fact(change, RequestRefused):
        tables.append(refused_request_table(change))
    return tables


# The scheduler


def scores(fact: PodScheduledTo) -> list[EvidenceTable]:
    """Return a table of nodes and plugins, with each score times its weight, and a table of the refused
    nodes."""
    rows, tables = [], []
    plugins = [(name, weight) for name, _, weight in fact.scores[0][2]] if fact.scores else []
    for name, total, parts in fact.scores:
        cells = {plugin: f"{score} × {weight}" for plugin, score, weight in parts}
        rows.append([name, *[cells.get(plugin, "") for plugin, _ in plugins], str(total)])
    if rows:
        mark = next((index for index, row in enumerate(rows) if row[0] == fact.node), None)
        notes = (
            ["The only node that passed is not scored."]
            if len(rows) == 1
            else [
                "A score lies between 0 and 100; the total is the sum of score × weight.",
                "Simplified: ImageLocality, which scores upstream, gives no points here.",
            ]
        )
        tables.append(
            table(
                "scores",
                f"The nodes that could take {fact.pod}",
                ["node", *[name for name, _ in plugins], "total"],
                rows,
                notes,
                mark,
            )
        )
    if fact.refusals:
        tables.append(refusals(fact.refusals, "The nodes that could not"))
    return tables


def refusals(verdicts: Iterable[Iterable[str]], title: str) -> EvidenceTable:
    """Return a table of nodes, plugins and reasons."""
    return table("refusals", title, ["node", "plugin", "reason"], [list(verdict) for verdict in verdicts])


# Controllers


def plan_table(change: Change[PlanMade]) -> EvidenceTable:
    """Return what a controller compared, and its steps."""
    fact = change.fact
    rows = [[what, desired, observed] for what, desired, observed in fact.compared]
    steps = [
        f"{verb} {resource}{f' {name}' if name else ''}{f' × {count}' if count > 1 else ''}"
        for count, verb, resource, name in fact.steps
    ]
    notes = [f"Decided at {seconds_of(change.at)} by {program(fact.by)}: {fact.sentence}."]
    notes += [f"Step {number}: {step}" for number, step in enumerate(steps, start=1)]
    return table(
        "plan",
        f"The plan of {CONTROLLERS.get(fact.controller, fact.controller)}",
        ["what", "desired", "observed"],
        rows,
        notes,
    )


# A write


def request(change: Write) -> list[EvidenceTable]:
    """Return the stages that a write has passed."""
    fact = change.fact
    if not fact.request:
        return []
    client, server, verb, resource, requested_at, agent = fact.request
    plural, _, part = resource.partition("/")
    operation = verb if verb in ("create", "delete") else "update"
    mutating, validating = (
        [
            name
            for name in plugin_names(phase, operation, plural, part or None)
            if name not in fact.plugins_off
        ]
        for phase in ("admit", "validate")
    )
    is_new = verb == "create" and not part
    stored = "removed" if fact.verb == "deleted" else "stored"
    descriptions = {
        "authentication": f"{fact.by}, from {client or 'the API server itself'}"
        + (f" ({agent})" if agent else ""),
        "routing": f"{VERBS.get(verb, verb)} {resource}",
        "authorization": f"may {verb} {resource}",
        "decoding": "understood",
        "admission": f"{', '.join(mutating)} had no objection",
        "validating admission": f"{', '.join(validating)} had no objection",
        "validation": "no rule broken",
        "precondition": "none: it is new" if is_new else "it is there, and is what the request names",
        "etcd": f"{stored} as rev {fact.revision}: the key "
        + ("was free" if is_new else "had not changed since it was read"),
    }
    rows = [[stage, descriptions[stage]] for stage in STAGES]
    notes = [
        f"Taken by {program(server)} at {seconds_of(requested_at)}; seen stored at {seconds_of(change.at)}, "
        f"{(change.at - requested_at) / 1000:.1f} ms later."
    ]
    return [table("request", "The stages of the request", ["stage", "outcome"], rows, notes)]


def raft_round_tables(records: Records, change: Write) -> list[EvidenceTable]:
    """Return the log entry, and the members that had it when it was committed."""
    fact = change.fact
    if not fact.round:
        return []
    term, index, leader, holders = fact.round
    rows = [["term", str(term)], ["log entry", str(index)]]
    notes = []
    if leader:
        rows += [
            ["leader", leader.partition("/")[0]],
            ["on the disk of", machine_names([holder.partition("/")[0] for holder in holders])],
        ]
        notes.append(f"{counted(len(holders), 'member')} had it on disk when the leader applied it.")
    else:
        notes.append(
            "The leader that committed it was gone before it applied it; who held the entry then is not "
            "recorded."
        )
    return [table("round", "The Raft round", ["what", "value"], rows, notes)]


def votes_table(records: Records, change: Change[LeaderElected]) -> EvidenceTable:
    """Return who voted for a leader, and when."""
    fact = change.fact
    voted_at = {
        other.fact.member: other.at
        for other in records.of_fact(VoteGranted)
        if other.fact.term == fact.term and other.fact.candidate == fact.member
    }
    rows = [
        [
            voter.partition("/")[0],
            "itself" if voter == fact.member else "yes",
            seconds_of(voted_at[voter]) if voter in voted_at else "",
        ]
        for voter in fact.voters
    ]
    late = [member for member in sorted(voted_at) if member not in fact.voters]
    rows += [
        [member.partition("/")[0], "yes, after the majority", seconds_of(voted_at[member])] for member in late
    ]
    quorum = fact.members // 2 + 1
    return table(
        "votes",
        f"The election of term {fact.term}",
        ["member", "vote", "given at"],
        rows,
        [f"{quorum} of {fact.members} are a majority; {fact.votes} had said yes at {seconds_of(change.at)}."],
    )


def refused_request_table(change: Change[RequestRefused]) -> EvidenceTable:
    """Return the stages that a refused write has passed, and the one that refused it."""
    fact = change.fact
    last_stage, _, plugin = fact.stage.partition(": ")
    last_stage = refusing_stage(plugin) if plugin else last_stage
    rows = []
    for stage in STAGES:
        if stage == last_stage:
            by = f"{plugin}: " if plugin else ""
            rows.append([stage, f"refused, {fact.code} {fact.reason or 'InternalError'}: {by}{fact.message}"])
            break
        if stage == "admission" and is_read_first(fact.verb, fact.reason):
            continue
        rows.append(
            [
                stage,
                f"{fact.user}, from {fact.client or 'the API server itself'}"
                if stage == "authentication"
                else f"{VERBS.get(fact.verb, fact.verb)} {fact.resource} {fact.name}".strip()
                if stage == "routing"
                else "passed",
            ]
        )
    notes = [
        f"Asked of {program(fact.server)} at {seconds_of(fact.asked)} by {author_of(fact)}; "
        f"answered at {seconds_of(change.at)}."
    ]
    return table("request", "The stages of the request", ["stage", "outcome"], rows, notes, len(rows) - 1)


def diff_table(records: Records, change: Write) -> EvidenceTable | None:
    """Return the fields that differ from the previous revision."""
    fact = change.fact
    if fact.verb != "updated":
        return None
    before = records.version_before(change)
    if before is None:
        return None
    try:
        changes = list(differences(before.fact.document, fact.document))
    except TooExpensive:  # the chain matters more
        return None
    changes.sort(key=lambda entry: (entry[0].endswith("Time"), "[Ready]" not in entry[0]))
    rows = [[path, shown(old), shown(new)] for path, old, new in changes[:DIFFERENCES_MAX]]
    more = len(changes) - len(rows)
    return (
        table(
            "diff",
            f"What rev {fact.revision} changed",
            ["field", "before", "after"],
            rows,
            [f"and {counted(more, 'other field')}"] if more > 0 else [],
        )
        if rows
        else None
    )
