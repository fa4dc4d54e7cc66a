"""The file of a full etcd database after each step that makes room in it."""

from collections.abc import Mapping

from k8sarch.diagrams.dot import Box, Drawing

OBJECTS, REPORTS = 76, 348  # pixels
ROWS = (
    ("The file is full.", "etcd refuses every write.", "old reports", "lost"),
    ("1. Delete", "The reports are still in the history.", "history", "object"),
    ("2. Compact", "The history is gone. The file is as large as before.", "free space", "standby"),
    ("3. Defragment", "Now the file is small.", "", ""),
    ("4. Disarm", "etcd accepts writes again.", "", ""),
)
PITCH = 82


def drawing(data: Mapping[str, object]) -> Drawing:
    boxes = []
    for row, (name, fact, rest, kind) in enumerate(ROWS):
        down = 20 + row * PITCH
        boxes.append(Box(f"step-{row}", name, fact, kind="plain", size=(424, 36), at=(217, down)))
        if row < len(ROWS) - 1:
            at = 5 + OBJECTS // 2, down + 36
            boxes.append(Box(f"objects-{row}", "", "objects", kind="in-etcd", size=(OBJECTS - 3, 30), at=at))
        if rest:
            across = 5 + OBJECTS + REPORTS // 2
            lesson = "2.1" if rest == "history" else ""
            boxes.append(Box(f"rest-{row}", "", rest, lesson, kind, (REPORTS, 30), (across, down + 36)))
    return Drawing(
        title="The file of etcd after each step",
        message="At first, old reports fill the file up to its limit. After deleting, they are still in the "
        "history. After compacting, the file has free space inside and is as large as before. After "
        "defragmenting, it is small. When the alarm is disarmed, etcd accepts writes again.",
        boxes=tuple(boxes),
        placed=True,
    )
