"""The rows of the opened API server, which is a focus of the scene "cluster".

The focus "api-server/pods" chooses the last request for pods, and "api-server/KEY" that of a row.
"api-server/load" shows only the priority levels, even if no server is overloaded.
"""

import re
from collections import Counter
from contextlib import suppress
from typing import TypedDict

from k8sarch.cluster.api.document import Document
from k8sarch.cluster.apiserver.audit import Entry
from k8sarch.cluster.apiserver.authentication import ADMINS, MASTERS, User
from k8sarch.cluster.apiserver.flow_control.levels import UNLIMITED
from k8sarch.cluster.apiserver.rbac import subject_of
from k8sarch.cluster.cluster import Cluster
from k8sarch.cluster.kernel.cost import TooExpensive, budget, unmetered
from k8sarch.explain.view import ClusterView

FOCUS = "api-server"
GRANT = re.compile(r'allowed by (\w+) "([^"/]*)[^"]*" of (\w+) "([^"]*)"')
SEARCH_COST_MAX = 5_000
TEXT_MAX = 120  # characters of a rule


class RecentRequestRow(TypedDict):
    """A request in the list. The fields are those of `Entry` (cluster/apiserver/audit.py)."""

    at: int
    client: str
    user: str
    verb: str
    resource: str
    name: str
    code: int
    reason: str
    stage: str


class ShownRequestRow(RecentRequestRow):
    """The request whose stages are drawn."""

    key: str  # of its row in the list
    server: str
    agent: str
    namespace: str
    credential: str
    impersonates: bool
    message: str
    revision: str
    groups: list[str]
    built_in: bool  # whether it was allowed without a role
    changes: list[tuple[str, str]]
    webhooks: list[str]


class AccessRow(TypedDict):
    """The current binding and role of the last user that RBAC checked."""

    user: str
    needs: str  # verb and resource
    namespace: str
    binding: tuple[str, str] | None  # kind and name
    role: tuple[str, str] | None
    rule: str
    allows: bool


class PriorityLevelRow(TypedDict):
    place: int  # its position among the levels
    server: str
    seats: int | None  # None without a limit
    used: int
    waiting: int
    rejected: int
    rejects: bool  # whether it has rejected a request in the present overload
    user: str  # who has the most requests in it


class ApiServerTables(TypedDict, total=False):
    requests: dict[str, RecentRequestRow]  # by instant, verb and resource
    request: dict[str, ShownRequestRow]  # one row, "shown"
    access: dict[str, AccessRow]  # one row, "shown"
    levels: dict[str, PriorityLevelRow]  # by name


def build_tables(cluster: Cluster, focus: str, *, hides: bool) -> ApiServerTables:
    # A controller's refused request could reveal the cause of an incident.
    recent: list[Entry] = [entry for entry in cluster.world.traces.api if entry.command or not hides]
    # What went well before the learner arrived is not news.
    recent = [entry for entry in recent if entry.at >= cluster.spec.arrival or entry.stage]
    entries = {f"{entry.at}-{entry.verb}-{entry.resource.replace('/', '-')}": entry for entry in recent}
    wanted = focus.partition("/")[2]
    keys = (
        [key for key, entry in entries.items() if wanted in (key, entry.resource)]
        or [key for key, entry in entries.items() if entry.command or entry.stage]
        or list(entries)
    )
    levels = {} if hides else build_level_rows(cluster, any_server=wanted == "load")
    if not keys:
        return {"requests": {}, "request": {}, "access": {}, "levels": levels}
    shown = checked = entries[keys[-1]]
    if shown.resource.endswith(("roles", "rolebindings")) and is_administrator(shown):
        # Show what this change of the roles means for the last ordinary user.
        others = (
            entry for entry in reversed(recent) if is_decided_by_roles(entry) and not is_administrator(entry)
        )
        checked = next(others, shown)
    return {
        "requests": {key: build_recent_row(entry) for key, entry in entries.items()},
        "request": {"shown": build_shown_row(keys[-1], shown)},
        "levels": levels,
        "access": {"shown": build_access_row(cluster, checked)} if is_decided_by_roles(checked) else {},
    }


def build_recent_row(entry: Entry) -> RecentRequestRow:
    return {
        "at": entry.at,
        "client": entry.client,
        "user": entry.user,
        "verb": entry.verb,
        # The longest name of a resource does not fit into the picture.
        "resource": entry.resource.replace("certificatesigningrequests", "csr"),
        "name": entry.name,
        "code": entry.code,
        "reason": entry.reason,
        "stage": entry.stage,
    }


def build_shown_row(key: str, entry: Entry) -> ShownRequestRow:
    return {
        **build_recent_row(entry),
        "key": key,
        "server": entry.server,
        "agent": entry.agent,
        "namespace": entry.namespace,
        "credential": entry.credential,
        "impersonates": entry.impersonates,
        "message": entry.message,
        "revision": entry.revision,
        "groups": list(entry.groups),
        "built_in": entry.grant == "built in",
        "changes": list(entry.changes),
        "webhooks": list(entry.webhooks),
    }


def build_level_rows(cluster: Cluster, *, any_server: bool) -> dict[str, PriorityLevelRow]:
    """Return the priority levels of the first overloaded server or, with `any_server`, of the first one."""
    servers = ClusterView(cluster).processes("api-server")
    server = next((server for server in servers if any_server or server.overload.began), None)
    if server is None:
        return {}
    rows: dict[str, PriorityLevelRow] = {}
    for position, (name, level) in enumerate(server.flow_control.levels.items()):
        tickets = [ticket for ticket in server.flow_control.tickets.values() if ticket.level is level]
        users = Counter(ticket.user.name[:TEXT_MAX] for ticket in tickets)
        rows[name] = {
            "place": position,
            "server": server.machine.name,
            "seats": None if level.is_exempt or level.nominal >= UNLIMITED else level.nominal,
            "used": level.used,
            "waiting": sum(ticket.queue is not None for ticket in tickets),
            "rejected": level.rejected(),
            "rejects": any(level_name == name for level_name, _ in server.overload.rejections),
            "user": users.most_common(1)[0][0] if users else "",
        }
    return rows


def is_administrator(entry: Entry) -> bool:
    return entry.stage != "authorization" and not {ADMINS, MASTERS}.isdisjoint(entry.groups)


def is_decided_by_roles(entry: Entry) -> bool:
    return entry.rule is not None or entry.stage == "authorization"


def build_access_row(cluster: Cluster, entry: Entry) -> AccessRow:
    """Return the binding and role that allowed a request or, if it was refused, those that exist now."""
    row: AccessRow = {
        "user": entry.user,
        "needs": f"{entry.verb} {entry.resource}",
        "namespace": entry.namespace,
        "binding": None,
        "role": None,
        "rule": "",
        "allows": False,
    }
    if entry.rule is not None and (grant := GRANT.search(entry.grant)):
        row["binding"] = (grant[1], grant[2])
        row["role"] = (grant[3], grant[4])
        row["rule"] = format_rule(entry.rule)
        row["allows"] = True
        return row
    view, user = ClusterView(cluster), User(entry.user, entry.groups)
    roles = {("Role", role["metadata"]["name"]): role for role in view.objects("roles", entry.namespace)}
    with unmetered(), suppress(TooExpensive), budget(SEARCH_COST_MAX):
        bindings = {
            (binding["roleRef"]["kind"], binding["roleRef"]["name"]): binding
            for binding in view.objects("rolebindings", entry.namespace)
            if subject_of(binding, user)
        }
        if any(kind != "Role" for kind, _ in bindings):
            roles |= {
                ("ClusterRole", role["metadata"]["name"]): role for role in view.objects("clusterroles")
            }
        for role_key in bindings or roles:
            rules = roles.get(role_key, {}).get("rules") or []
            rule = next(filter(entry.asked.is_in, rules), None)
            if role_key in bindings or rule:
                row["binding"] = ("RoleBinding", bindings[role_key]["metadata"]["name"]) if bindings else None
                row["role"] = role_key if role_key in roles else None
                row["rule"] = format_rule(rule or rules[0]) if rules else ""
                row["allows"] = rule is not None
            if rule:
                break
    return row


def format_rule(rule: Document) -> str:
    return f"{', '.join(rule.get('verbs') or ())}: {', '.join(rule.get('resources') or ())}"[:TEXT_MAX]
