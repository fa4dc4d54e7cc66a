"""Some controllers in the controller-manager: what each reads and writes."""

from collections.abc import Mapping

from k8sarch.diagrams.dot import Box, Drawing, Line

LOOPS = (
    ("Deployment", "Deployment", "ReplicaSet"),
    ("ReplicaSet", "ReplicaSet, pods", "pods"),
    ("EndpointSlice", "Service, pods", "EndpointSlice"),
    ("node lifecycle", "Lease, Node", "condition, taint"),
    ("taint eviction", "Node, pods", "deletes pods"),
    ("garbage collector", "owner references", "deletes dependents"),
)
PITCH = 44


def drawing(data: Mapping[str, object]) -> Drawing:
    boxes = [
        Box(f"head-{key}", text, "", kind="plain", size=(108, 24), at=(across, 0), side="centre")
        for key, text, across in (
            ("reads", "reads", 56),
            ("loop", "controller", 212),
            ("writes", "writes", 372),
        )
    ]
    lines = []
    for number, (loop, reads, writes) in enumerate(LOOPS, start=1):
        down = number * PITCH - 8
        key = loop.replace(" ", "-")
        boxes += [
            Box(f"reads-{key}", "", reads, kind="object", size=(108, 28), at=(56, down), side="centre"),
            Box(f"loop-{key}", loop, "", "4.1", "controller-manager", (156, 34), (212, down)),
            Box(f"writes-{key}", "", writes, kind="object", size=(116, 28), at=(372, down), side="centre"),
        ]
        lines += [
            Line(f"reads-{key}:e", f"loop-{key}:w", kind="watches"),
            Line(f"loop-{key}:e", f"writes-{key}:w", kind="from-controller-manager"),
        ]
    return Drawing(
        title="Six of the loops in the controller-manager",
        message="; ".join(
            f"the {loop} loop reads {reads} and writes {writes}" for loop, reads, writes in LOOPS
        )
        + ". "
        "No loop calls another; each sees what the others wrote.",
        boxes=tuple(boxes),
        lines=tuple(lines),
        placed=True,
    )
