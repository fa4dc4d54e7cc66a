"""References to the things that a question can be about:

pods/NS/NAME  nodes/NAME  machines/NAME  components/MACHINE/PROGRAM  services/NS/NAME
workloads/NS/NAME  workloads/ReplicaSet/NS/NAME     as rows of the projection are named
change/N                            one change
object/RESOURCE/[NS/]NAME           any object, existing or gone; RESOURCE is the plural
field/RESOURCE/[NS/]NAME/PATH       one field: spec.nodeName, status.conditions[Ready].status
request/N                           a request of a user, answered or failed
leader/etcd  leader/kube-scheduler  leader/kube-controller-manager
missing/schedule/NS/POD             a node for a pod
missing/endpoint/NS/SERVICE/POD     an endpoint of a Service, of the same namespace
missing/object/RESOURCE/[NS/]NAME   something that is gone
waiting  waiting/REFERENCE          why nothing has happened yet, at all or to one thing
"""

from k8sarch.cluster.api.resources import BY_PLURAL, RESOURCES
from k8sarch.cluster.cluster import Cluster

from ..knowledge import HIDDEN_MESSAGE
from . import questions
from .context import Answer, Context, UnknownReference
from .missing import explain_missing_endpoint, explain_unscheduled
from .requests import request_answer

OF_MAX = 400
TABLES = (
    "pods",
    "nodes",
    "machines",
    "components",
    "services",
    "workloads",
    "change",
    "object",
    "field",
    "request",
    "leader",
    "missing",
    "waiting",
)

STATES = ("components", "request", "leader", "missing", "waiting")  # questions about machines and processes


def answer_question(context: Context, of: str) -> Answer:
    """Answer the question about a reference. Raises UnknownReference."""
    table, _, rest = of.partition("/")
    if context.records.hides and table == "machines":
        table = "nodes"  # what the cluster knows of a machine
    elif context.records.hides and table in STATES:
        return Answer(f"What about {rest or 'this'}?", missing=HIDDEN_MESSAGE)
    match table:
        case "pods" | "services" | "nodes":
            return questions.object_answer(context, table, rest)
        case "workloads":
            return questions.object_answer(context, *find_subject(of))
        case "machines":
            return questions.machine(context, rest)
        case "components":
            return questions.explain_component(context, rest)
        case "change":
            return questions.change_answer(context, rest)
        case "object":
            return questions.object_answer(context, *resource_and_key(rest)[:2])
        case "field":
            return questions.field_answer(context, *resource_and_key(rest))
        case "request" if rest.isascii() and rest.isdigit() and len(rest) < 16:
            return request_answer(context, int(rest))
        case "leader":
            return questions.explain_leader(context, rest)
        case "missing":
            return missing(context, rest)
        case "waiting":
            return questions.waiting_answer(context, *find_subject(rest))
    raise UnknownReference(f"{of[:80]!r} names nothing that can be asked about.")


def find_subject(of: str) -> tuple[str, str]:
    """Return the table and the key of the thing that a reference is about. The table of an object is the
    plural of its kind."""
    match of.split("/"):
        case ["workloads", _, namespace, name]:
            return "replicasets", f"{namespace}/{name}"
        case ["workloads", *key]:
            return "deployments", "/".join(key)
        case ["missing", "schedule", *key]:
            return "pods", "/".join(key)
        case ["missing", "endpoint", namespace, _, pod]:
            return "pods", f"{namespace}/{pod}"
        case ["object" | "field", resource, *key] | ["missing", "object", resource, *key] if (
            resource in BY_PLURAL
        ):
            return resource, "/".join(key[: 2 if BY_PLURAL[resource].namespaced else 1])
    table, _, rest = of.partition("/")
    return table, rest


def resource_and_key(text: str) -> tuple[str, str, str]:
    """Split RESOURCE/[NS/]NAME[/PATH]. Raises UnknownReference."""
    resource, _, rest = text.partition("/")
    kind = BY_PLURAL.get(resource)
    if kind is None:
        raise UnknownReference(
            f"{resource[:40]!r} is not a resource of this cluster; it has {', '.join(BY_PLURAL)}."
        )
    parts = rest.split("/", 2 if kind.namespaced else 1)
    count = 2 if kind.namespaced else 1
    if len(parts) < count or not all(parts[:count]):
        raise UnknownReference(f"{rest[:80]!r} names no {kind.kind}.")
    return resource, "/".join(parts[:count]), parts[count] if len(parts) > count else ""


def missing(context: Context, text: str) -> Answer:
    """Answer a question about missing/… Raises UnknownReference."""
    what, _, rest = text.partition("/")
    parts = rest.split("/")
    if what == "schedule" and len(parts) == 2:
        return explain_unscheduled(context, rest, context.object("pods", rest))
    if what == "endpoint" and len(parts) == 3:
        return explain_missing_endpoint(context, f"{parts[0]}/{parts[1]}", f"{parts[0]}/{parts[2]}")
    if what == "object":
        resource, key, _ = resource_and_key(rest)
        return (
            questions.explain_missing_object(context, resource, key)
            if context.object(resource, key) is None
            else (questions.object_answer(context, resource, key))
        )
    raise UnknownReference(f"{text[:80]!r} names nothing that could be missing.")


def named_by(cluster: Cluster, word: str) -> str:
    """Return the reference for `word`, which may be a reference, or a kind in any of its names with a name:
    pod/web-7, node/worker-2, deployment/web, po/shop/web-7. The name may also be only the beginning. Raises
    UnknownReference."""
    table, _, rest = word.partition("/")
    if table in TABLES and not (table in BY_PLURAL and rest):
        return word
    plural = next(
        (kind.plural for kind in RESOURCES if table.lower() in (kind.kind.lower(), kind.plural, *kind.short)),
        None,
    )
    if plural is None or not rest:
        raise UnknownReference(
            f"{word[:80]!r} names nothing that can be asked about; try pod/NAME or change/NUMBER."
        )
    context = Context(cluster)
    context.records.versions_of(plural, "")
    gone = [key for resource, key in context.records.versions or () if resource == plural]
    keys = [*context.stored[plural], *sorted(gone)]
    for fits in (str.__eq__, str.startswith):
        for key in keys:
            if fits(key, rest) or fits(key.rpartition("/")[2], rest):
                return f"object/{plural}/{key}"
    raise UnknownReference(f"There is no {BY_PLURAL[plural].kind} {rest[:80]!r}, and there was none.")
