"""The rows of the opened API server, a part of the Cluster scene.

- `requests`, by instant, verb and resource: the SHORT fields of `Entry` (cluster/apiserver/audit.py).
- `request`, with the key "shown": all fields of the request that is drawn, and its `key`.
- `access`, with the key "shown": the current binding and role of the last user that RBAC checked.
- `levels`, by name: the priority levels of the first server that is overloaded, or of any with the focus
  "api-server/load". `user` has the most requests there.

The focus "api-server/pods" chooses the last request for pods, and "api-server/KEY" that of a row.
"""

import re
from collections import Counter
from contextlib import suppress

from k8sarch.cluster.api.document import Document
from k8sarch.cluster.apiserver.audit import Entry
from k8sarch.cluster.apiserver.authentication import ADMINS, MASTERS, User
from k8sarch.cluster.apiserver.flow_control.levels import UNLIMITED
from k8sarch.cluster.apiserver.rbac import subject_of
from k8sarch.cluster.cluster import Cluster
from k8sarch.cluster.kernel.cost import TooExpensive, budget, unmetered
from k8sarch.explain.scenes.rows import Row, Tables
from k8sarch.explain.view import ClusterView

FOCUS = "api-server"
SHORT = ("at", "client", "user", "verb", "resource", "name", "code", "reason", "stage")
LONG = (*SHORT, "server", "agent", "namespace", "credential", "impersonates", "message", "revision")
GRANT = re.compile(r'allowed by (\w+) "([^"/]*)[^"]*" of (\w+) "([^"]*)"')
SEARCH_COST_MAX = 5_000
WORDS_MAX = 120  # characters of a rule


def tables(cluster: Cluster, focus: str, *, hides: bool) -> Tables:
    # A controller's refused request could reveal the cause of an incident.
    kept: list[Entry] = [each for each in cluster.world.traces.api if each.command or not hides]
    # What went well before the learner arrived is not news.
    kept = [each for each in kept if each.at >= cluster.spec.arrival or each.stage]
    entries = {f"{each.at}-{each.verb}-{each.resource.replace('/', '-')}": each for each in kept}
    wanted = focus.partition("/")[2]
    keys = (
        [key for key, each in entries.items() if wanted in (key, each.resource)]
        or [key for key, each in entries.items() if each.command or each.stage]
        or list(entries)
    )
    levels = {} if hides else priority_levels(cluster, wanted == "load")
    if not keys:
        return {"requests": {}, "request": {}, "access": {}, "levels": levels}
    shown = entries[keys[-1]]
    row = fields_of(shown, LONG) | {
        "key": keys[-1],
        "groups": list(shown.groups),
        "built_in": shown.grant == "built in",
        "changes": [list(each) for each in shown.changes],
        "webhooks": list(shown.webhooks),
    }
    asker: Entry | None = shown
    if shown.resource.endswith(("roles", "rolebindings")) and is_administrator(shown):
        others = (each for each in reversed(kept) if is_up_to_roles(each) and not is_administrator(each))
        asker = next(others, shown)
    return {
        "requests": {key: fields_of(each, SHORT) for key, each in entries.items()},
        "request": {"shown": row},
        "levels": levels,
        "access": {"shown": access(cluster, asker)} if asker and is_up_to_roles(asker) else {},
    }


def fields_of(entry: Entry, names: tuple[str, ...]) -> Row:
    """The longest name of a resource does not fit into the picture, so it has its short name."""
    resource = entry.resource.replace("certificatesigningrequests", "csr")
    return {name: getattr(entry, name) for name in names} | {"resource": resource}


def priority_levels(cluster: Cluster, is_wanted: bool) -> dict[str, Row]:
    servers = [
        each for each in ClusterView(cluster).processes("api-server") if is_wanted or each.overload.began
    ]
    if not servers:
        return {}
    server, rows = servers[0], {}
    for place, (name, level) in enumerate(server.flow_control.levels.items()):
        tickets = [each for each in server.flow_control.tickets.values() if each.level is level]
        users = Counter(each.user.name[:WORDS_MAX] for each in tickets)
        rows[name] = {
            "place": place,
            "server": server.machine.name,
            "seats": None if level.is_exempt or level.nominal >= UNLIMITED else level.nominal,
            "used": level.used,
            "waiting": sum(each.queue is not None for each in tickets),
            "rejected": level.rejected(),
            "rejects": any(each == name for each, _ in server.overload.rejections),
            "user": users.most_common(1)[0][0] if users else "",
        }
    return rows


def is_administrator(entry: Entry) -> bool:
    return entry.stage != "authorization" and not {ADMINS, MASTERS}.isdisjoint(entry.groups)


def is_up_to_roles(entry: Entry) -> bool:
    return entry.rule is not None or entry.stage == "authorization"


def access(cluster: Cluster, entry: Entry) -> Row:
    """Return the binding and role that allowed a request or, if it was refused, those that exist now."""
    row: Row = {"user": entry.user, "needs": f"{entry.verb} {entry.resource}", "namespace": entry.namespace}
    row |= {"binding": None, "role": None, "rule": "", "allows": False}
    if entry.rule is not None and (found := GRANT.search(entry.grant)):
        names = list(found.groups())
        return row | {"binding": names[:2], "role": names[2:], "rule": in_words(entry.rule), "allows": True}
    view, user = ClusterView(cluster), User(entry.user, entry.groups)
    roles = {("Role", each["metadata"]["name"]): each for each in view.objects("roles", entry.namespace)}
    with unmetered(), suppress(TooExpensive), budget(SEARCH_COST_MAX):
        bindings = [each for each in view.objects("rolebindings", entry.namespace) if subject_of(each, user)]
        if any(each["roleRef"]["kind"] != "Role" for each in bindings):
            roles |= {
                ("ClusterRole", each["metadata"]["name"]): each for each in view.objects("clusterroles")
            }
        bound = {(each["roleRef"]["kind"], each["roleRef"]["name"]): each for each in bindings}
        for role in bound or roles:
            rules = roles.get(role, {}).get("rules") or []
            rule = next(filter(entry.asked.is_in, rules), None)
            if role in bound or rule:
                row["binding"] = ["RoleBinding", bound[role]["metadata"]["name"]] if bound else None
                row["role"], row["allows"] = list(role) if role in roles else None, rule is not None
                row["rule"] = in_words(rule or rules[0]) if rules else ""
            if rule:
                break
    return row


def in_words(rule: Document) -> str:
    return f"{', '.join(rule.get('verbs') or ())}: {', '.join(rule.get('resources') or ())}"[:WORDS_MAX]
