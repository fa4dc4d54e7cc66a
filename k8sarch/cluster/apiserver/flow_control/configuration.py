"""Matches requests with FlowSchemas, and maintains the objects of API Priority and Fairness.

Within a minute, the server creates a default object again, and resets its spec unless the annotation
`apf.kubernetes.io/autoupdate-spec` is "false".
Source: apiserver `pkg/util/flowcontrol/rule.go`, `apf_controller.go`; k8s `pkg/registry/flowcontrol/ensurer`.
Simplified: besides the default ones, only the first 30 FlowSchemas and priority levels by name take effect.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING

from ...api.document import Document, get
from ...api.flow_defaults import LEVELS, MANDATORY, SCHEMAS
from ...api.resources.flowcontrol import VERSION, FlowSchema, PriorityLevelConfiguration, dangling_cell
from ...api.times import timestamp
from ...kernel.clock import Instant
from ...kernel.cost import charge
from ..authentication import ACCOUNT_PREFIX, APISERVER, User
from ..messages import Request
from ..rbac import Asked
from ..watch_cache import WatchCache

if TYPE_CHECKING:
    from ..server import APIServer

AUTOUPDATE = "apf.kubernetes.io/autoupdate-spec"
DEFAULTS = {FlowSchema.plural: SCHEMAS, PriorityLevelConfiguration.plural: LEVELS}
ADDED_MAX = 30


def default_objects() -> Iterator[Document]:
    for kind in (PriorityLevelConfiguration, FlowSchema):
        for name, spec in DEFAULTS[kind.plural].items():
            yield {
                "apiVersion": VERSION,
                "kind": kind.kind,
                "metadata": {"name": name, "generation": 1, "annotations": {AUTOUPDATE: "true"}},
                "spec": spec,
                "status": schema_status(level_of(spec), False, 0) if kind is FlowSchema else {},
            }


def names_in_effect(cache: WatchCache, plural: str) -> list[str]:
    """The mandatory objects are in effect even while they are deleted."""
    stored, defaults = cache.of_kind(plural), DEFAULTS[plural]
    charge(len(stored))
    added = sorted(name for name in stored if name not in defaults)[:ADDED_MAX]
    return [*(name for name in defaults if name in stored or name in MANDATORY), *added]


def spec_of(cache: WatchCache, plural: str, name: str) -> Document:
    document = cache.find(plural, name)
    return DEFAULTS[plural][name] if document is None else document["spec"]


def level_of(schema: Document) -> str:
    return schema["priorityLevelConfiguration"]["name"]


def matches(schema: Document, user: User, asked: Asked) -> bool:
    """Whether the spec of a FlowSchema applies to a request. Raises TooExpensive."""
    for rule in schema.get("rules") or ():
        charge(1)
        for action in rule.get("nonResourceRules" if asked.path else "resourceRules") or ():
            if is_action(action, asked) and names_user(rule, user):
                return True
    return False


def names_user(rule: Document, user: User) -> bool:
    charge(len(rule["subjects"]) * (1 + len(user.groups) // 20))
    return any(is_subject(subject, user) for subject in rule["subjects"])


def is_subject(subject: Document, user: User) -> bool:
    if subject["kind"] == "User":
        return subject["user"]["name"] in ("*", user.name)
    if subject["kind"] == "Group":
        return subject["group"]["name"] in ("*", *user.groups)
    account = subject["serviceAccount"]
    prefix = f"{ACCOUNT_PREFIX}{account['namespace']}:"
    return user.name.startswith(prefix) and account["name"] in ("*", user.name.removeprefix(prefix))


def is_action(rule: Document, asked: Asked) -> bool:
    def has(field: str, value: str) -> bool:
        values = rule.get(field) or ()
        charge(1 + len(values) // 20)
        return "*" in values or value in values

    if not has("verbs", asked.verb):
        return False
    if asked.path:
        charge(len(rule["nonResourceURLs"]))
        return any(f"{asked.path}/".startswith(f"{url.rstrip('/*')}/") for url in rule["nonResourceURLs"])
    is_in_scope = has("namespaces", asked.namespace) if asked.namespace else rule.get("clusterScope", False)
    return is_in_scope and has("apiGroups", asked.group) and has("resources", asked.resource)


def schema_status(level: str, is_dangling: bool, now: Instant) -> Document:
    end = "but there is no such object" if is_dangling else "and it exists"
    condition = {
        "type": "Dangling",
        "status": str(is_dangling),
        "lastTransitionTime": timestamp(now),
        "reason": "NotFound" if is_dangling else "Found",
        "message": f'This FlowSchema references the PriorityLevelConfiguration object named "{level}" {end}',
    }
    return {"conditions": [condition]}


def update_status(server: APIServer) -> None:
    """Correct the first FlowSchema whose condition Dangling is wrong. That write leads to the next call."""
    cache = server.cache
    for name in names_in_effect(cache, FlowSchema.plural):
        if schema := cache.find(FlowSchema.plural, name):
            level = level_of(schema["spec"])
            is_dangling = level not in cache.of_kind(PriorityLevelConfiguration.plural)
            if dangling_cell(FlowSchema(schema), 0) != str(is_dangling):
                body = {**schema, "status": schema_status(level, is_dangling, server.clock)}
                server.handle(
                    Request(0, "update", FlowSchema.plural, None, name, "status", body, {}, APISERVER), ""
                )
                return


def restore_defaults(server: APIServer) -> None:
    for default in default_objects():
        name = default["metadata"]["name"]
        current = server.cache.find(f"{default['kind'].lower()}s", name)
        if current is None:
            server.restoration.create(default)
        elif name not in MANDATORY and current["spec"] != default["spec"]:
            is_unedited = str(current["metadata"].get("generation") == 1).lower()
            if get(current, ("metadata", "annotations", AUTOUPDATE), is_unedited) == "true":
                server.restoration.write("update", {**current, "spec": default["spec"]})
