"""Draws the picture of one instant for printing, in the style of the map.

Pure functions: tables of a projection in, a Drawing out. One unit is one px; an A4 page in landscape holds
WIDTH. If a worker has more pods than fit on a page, pods of one application in the same state are shown as a
number.
"""

from collections import Counter
from collections.abc import Iterator, Mapping
from typing import Any

from django.utils.translation import gettext as _

from k8sarch.diagrams import Box, Drawing
from k8sarch.sandbox.projection.pod_names import short_name
from k8sarch.sandbox.projection.pod_states import WORDS, state_of, style_of

Tables = Mapping[str, Mapping[str, Any]]
WIDTH = 1000
GAP = 12
PROGRAMS = {
    "etcd": "etcd",
    "scheduler": "scheduler",
    "api-server": "API server",
    "controller-manager": "manager",
}
NODE_PROGRAMS = {"kubelet": 64, "runtime": 66, "kube-proxy": 88}  # px of the width that holds each name
CONTROL_HEIGHT = 136
WORKERS_A_ROW = 4
POD, POD_PITCH = (76, 48), 56
PODS_A_ROW, POD_ROWS_MAX = 3, 4
HEAD, COMPONENT_HEIGHT, STRIP_HEIGHT = 30, 40, 56


def moment_drawing(tables: Tables, now: int, name: str) -> Drawing:
    """Draw the cluster at `now` (microseconds)."""
    control = [each for each, row in _in_order(tables["machines"]) if row["role"] == "control-plane"]
    workers = [each for each, row in _in_order(tables["machines"]) if row["role"] == "worker"]
    boxes = [*_control_plane(tables, now, control)]
    top = CONTROL_HEIGHT + 2 * GAP
    boxes += _rectangle("bus", _("requests and watch events"), "", "span", 0, top, WIDTH, 20)
    top += 20 + 2 * GAP
    for start in range(0, len(workers), WORKERS_A_ROW):
        row = workers[start : start + WORKERS_A_ROW]
        height = max(_worker_height(tables, each) for each in row)
        width = (WIDTH - GAP * (WORKERS_A_ROW - 1)) // WORKERS_A_ROW
        for index, each in enumerate(row):
            boxes += _worker(tables, now, each, index * (width + GAP), top, width, height)
        top += height + GAP
    waiting = [key for key, pod in _in_order(tables["pods"]) if not pod["node"]]
    if waiting:
        message = ", ".join(map(short_name, waiting[:30]))
        boxes += _rectangle(
            "tray",
            _("no node yet: {count}").format(count=len(waiting)),
            message,
            "waiting",
            0,
            top,
            WIDTH,
            44,
        )
    title = _("{name} at {seconds} s").format(name=name, seconds=f"{now / 1e6:.1f}")
    return Drawing(title, _summary_of(tables), tuple(boxes), placed=True)


def _summary_of(tables: Tables) -> str:
    """Summarize the instant: how the shop fares, and which machines have a problem."""
    metrics = next(iter(tables["metrics"].values()), None)
    sentences = []
    if metrics is not None and (metrics.get("desired") or "answered" in metrics):
        sentences.append(
            _("Requests answered: {success} %. Shop pods believed ready: {ready} of {desired}.").format(
                success=metrics["success"], ready=metrics["ready"], desired=metrics["desired"]
            )
        )
    if metrics is not None:
        sentences.append(
            _("The control plane is writable.")
            if metrics["writable"]
            else _("The control plane is not writable.")
        )
    for name, row in _in_order(tables["machines"]):
        word = _machine_word(tables, name, row)
        if row["role"] != "outside" and word not in ("Ready", "runs"):
            believed = tables["nodes"].get(name, {}).get("ready")
            sentences.append(
                _("{name}: {word}; the cluster believes Ready={believed}.").format(
                    name=name, word=word, believed=believed
                )
                if believed
                else f"{name}: {word}."
            )
    return " ".join(sentences)


def _control_plane(tables: Tables, now: int, names: list[str]) -> Iterator[Box]:
    """Draw the control plane machines side by side, each with its four components."""
    width = (WIDTH - GAP * (len(names) - 1)) // max(len(names), 1)
    each = (width - 3 * GAP) // 2
    for index, name in enumerate(names):
        left = index * (width + GAP)
        yield from _machine(tables, name, left, 0, width, CONTROL_HEIGHT)
        for number, (program, called) in enumerate(PROGRAMS.items()):
            across, down = left + GAP + number % 2 * (each + GAP), HEAD + number // 2 * (COMPONENT_HEIGHT + 8)
            yield from _component(tables, now, f"{name}/{program}", called, across, down, each)


def _worker(
    tables: Tables, now: int, name: str, left: int, top: int, width: int, height: int
) -> Iterator[Box]:
    """Draw a worker: its programs, what the cluster believes if that is wrong, and its pods."""
    yield from _machine(tables, name, left, top, width, height)
    across = left + 5
    for program, room in NODE_PROGRAMS.items():
        wide = (width - 20) * room // sum(NODE_PROGRAMS.values())
        yield from _component(tables, now, f"{name}/{program}", program, across, top + HEAD, wide)
        across += wide + 5
    down = top + HEAD + COMPONENT_HEIGHT + 6
    node = tables["nodes"].get(name)
    if node is not None and (node["ready"] != "True" or _is_lost(tables["machines"][name])):
        message = ", ".join(sorted({taint.partition(":")[2] for taint in node["taints"]}))
        believes = _("believed Ready={ready}").format(ready=node["ready"])
        yield from _rectangle(
            f"belief-{name}", believes, message, "unknown", left + 6, down, width - 12, STRIP_HEIGHT - 12
        )
    down += STRIP_HEIGHT
    for index, box in enumerate(_pod_boxes(tables, name)):
        across = left + width // 2 + (index % PODS_A_ROW - 1) * (POD[0] + 2)
        middle = down + POD[1] // 2 + index // PODS_A_ROW * POD_PITCH
        yield Box(
            f"pod-{name}-{index}",
            box.name,
            box.fact,
            "",
            box.kind,
            POD,
            (across, middle),
            "centre",
            box.shape,
        )


def _pod_boxes(tables: Tables, node: str) -> list[Box]:
    """Return a box for each pod, or for each application and state if there are too many."""
    pods = {key: pod for key, pod in _in_order(tables["pods"]) if pod["node"] == node}
    if len(pods) <= PODS_A_ROW * POD_ROWS_MAX:
        return [
            Box("", short_name(key), WORDS[state_of(pod)], kind=kind, shape=shape)
            for key, pod in pods.items()
            for kind, shape in [style_of(pod)]
        ]
    counted = Counter((pod["app"], state_of(pod), *style_of(pod)) for pod in pods.values())
    room = PODS_A_ROW * POD_ROWS_MAX
    shown = counted.most_common(room if len(counted) <= room else room - 1)
    boxes = [
        Box("", f"{count} {app}", WORDS[state], kind=kind, shape=shape)
        for (app, state, kind, shape), count in sorted(shown)
    ]
    more = len(pods) - sum(count for _group, count in shown)
    return boxes + ([Box("", _("{count} more").format(count=more))] if more else [])


def _worker_height(tables: Tables, name: str) -> int:
    rows = max(-(-len(_pod_boxes(tables, name)) // PODS_A_ROW), 1)
    return HEAD + COMPONENT_HEIGHT + 6 + STRIP_HEIGHT + rows * POD_PITCH


def _machine(tables: Tables, name: str, left: int, top: int, width: int, height: int) -> Iterator[Box]:
    """Draw the frame of a machine with its name and state."""
    row = tables["machines"][name]
    word = _machine_word(tables, name, row)
    kind = "machine-lost" if _is_lost(row) else "machine"
    yield from _rectangle(f"machine-{name}", f"{name}    {word}", "", kind, left, top, width, height)


def _component(
    tables: Tables, now: int, key: str, called: str, left: int, top: int, width: int
) -> Iterator[Box]:
    """Draw a process: working, standing by, or stopped."""
    row = tables["components"].get(key)
    if row is None:
        return
    works = row["running"] and tables["machines"][row["machine"]]["power"]
    word = ("frozen" if row["frozen"] else _fact_of(tables, now, row)) if works else _("stopped")
    kind = "stopped" if not works else "standby" if row["word"] == "stands by" else "component"
    yield from _rectangle(f"component-{key}", called, word, kind, left, top, width, COMPONENT_HEIGHT)


def _fact_of(tables: Tables, now: int, row: Mapping[str, Any]) -> str:
    """Return the text that the map shows below a component's name."""
    node = tables["nodes"].get(row["machine"])
    if row["program"] == "kubelet" and node is not None and node.get("renewed"):
        return _("{seconds} s ago").format(seconds=f"{(now - node['renewed']) / 1e6:.1f}")
    if row["program"] == "runtime":
        here = [
            pod
            for pod in tables["pods"].values()
            if pod["node"] == row["machine"] and pod["phase"] == "Running"
        ]
        return _("{count} running").format(count=len(here))
    return row["word"] or _("works")


def _rectangle(
    key: str, name: str, fact: str, kind: str, left: int, top: int, width: int, height: int
) -> Iterator[Box]:
    """A box by its upper left corner."""
    safe = "".join(sign if sign.isalnum() else "_" for sign in key)
    yield Box(safe, name, fact, "", kind, (width, height), (left + width // 2, top + height // 2))


def _machine_word(tables: Tables, name: str, row: Mapping[str, Any]) -> str:
    """Return the true state of a machine, in the words of the map."""
    if not row["power"]:
        return "no power"
    if not row["cable"]:
        return "no network"
    node = tables["nodes"].get(name)
    if node is None:
        return "runs"
    return {"True": "Ready", "False": "NotReady"}.get(node["ready"], "Unknown")


def _is_lost(row: Mapping[str, Any]) -> bool:
    """Whether the machine has no power or no network."""
    return not row["power"] or not row["cable"]


def _in_order(rows: Mapping[str, Any]) -> list[tuple[str, Any]]:
    """Sort in natural order: worker-2 before worker-10."""
    return sorted(rows.items(), key=lambda item: (len(item[0]), item[0]))
