"""The path of a write through the API server, and the error with which each stage can refuse it."""

from collections.abc import Mapping

from k8sarch.diagrams.dot import Box, Drawing, Line

STAGES = (
    ("authentication", "who asks?", "401", "Unauthorized"),
    ("authorization", "may they?", "403", "Forbidden"),
    ("admission", "change it, or refuse it", "403", "Forbidden"),
    ("validation", "is it well formed?", "422", "Invalid"),
    ("storage", "is it still the version you read?", "409", "Conflict"),
)


def drawing(data: Mapping[str, object]) -> Drawing:
    boxes = [Box("request", "kubectl", "a write", "0.1", "you", size=(210, 42), at=(120, 0))]
    lines = []
    above = "request"
    for number, (name, question, code, reason) in enumerate(STAGES, start=1):
        down = number * 62
        boxes.append(Box(name, name, question, "1.1", "in-api-server", size=(210, 42), at=(120, down)))
        boxes.append(
            Box(f"no-{name}", f"{code} {reason}", "", kind="refusal", size=(136, 30), at=(345, down))
        )
        lines += [Line(f"{above}:s", f"{name}:n"), Line(f"{name}:e", f"no-{name}:w", kind="loses")]
        above = name
    down = (len(STAGES) + 1) * 62
    boxes.append(
        Box("etcd", "etcd", "the object has a new revision", "2.2", "etcd", size=(210, 42), at=(120, down))
    )
    boxes.append(Box("watchers", "watchers", "hear of it", "4.1", "object", size=(136, 42), at=(345, down)))
    lines += [Line(f"{above}:s", "etcd:n"), Line("etcd:e", "watchers:w", kind="watches")]
    return Drawing(
        title="The path of one write through the API server",
        message="A write passes authentication, authorization, admission, validation and storage, in this "
        "order. Refused there, it comes back with 401, 403, 403, 422 or 409. Once etcd holds it, "
        "it has a revision, and every watcher hears of it through the API server.",
        boxes=tuple(boxes),
        lines=tuple(lines),
        placed=True,
    )
