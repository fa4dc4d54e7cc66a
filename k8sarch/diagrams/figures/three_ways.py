"""Three machines with four components each, and how each component survives the loss of one machine."""

from collections.abc import Mapping

from k8sarch.diagrams.dot import Box, Drawing

ROWS = (
    ("API server", "1.1", "all three work; the load balancer skips a dead one", ("works", "works", "works")),
    ("etcd", "2.2", "two of three must agree; a new leader in 1 to 3 s", ("follows", "leads", "follows")),
    (
        "scheduler",
        "3.1",
        "one works; a standby takes over after 15 s",
        ("leads", "stands by", "stands by"),
    ),
    (
        "controller manager",
        "4.1",
        "like the scheduler, with its own Lease and leader",
        ("stands by", "stands by", "leads"),
    ),
)
COLUMNS = (72, 216, 360)
PITCH = 88


def drawing(data: Mapping[str, object]) -> Drawing:
    boxes = []
    for row, (name, lesson, rule, words) in enumerate(ROWS):
        down = 20 + row * PITCH
        key = name.replace(" ", "-").lower()
        boxes.append(Box(f"{key}-rule", name, rule, kind="plain", size=(424, 36), at=(217, down)))
        for number, (across, word) in enumerate(zip(COLUMNS, words, strict=True), start=1):
            kind = "standby" if word == "stands by" else key
            boxes.append(Box(f"{key}-{number}", "", word, lesson, kind, (134, 34), (across, down + 40)))
    return Drawing(
        title="Three of everything, three different ways",
        message="All three API servers work; the load balancer sends the clients of a lost one to another. "
        "Two of three etcd members must agree; when the leader is lost, another is elected in 1 "
        "to 3 s. One scheduler and one controller manager lead, the others stand by until the "
        "Lease of the leader has not been renewed for 15 s.",
        boxes=tuple(boxes),
        placed=True,
    )
