"""A cluster with hidden machines does not reveal why a node is silent until the task is done.

A page receives the same data for each cause, apart from the traffic of the shop's visitors.
"""

from functools import cache
from typing import Any
from uuid import UUID

from k8sarch.cluster import ClusterSpec, Tape, parse_command, seconds
from k8sarch.explain.scenes import SCENES
from k8sarch.sandbox.checks import Part
from k8sarch.sandbox.engine.core import frames
from k8sarch.sandbox.engine.core.sandbox import Sandbox
from k8sarch.sandbox.engine.core.tasks import TaskSpec
from k8sarch.sandbox.engine.core.worker import Worker
from k8sarch.sandbox.engine.delivery.component_views import view_of
from k8sarch.sandbox.engine.delivery.scene_feed import build_scene_tables
from k8sarch.sandbox.projection.reading import answer_read
from k8sarch.sandbox.protocol.requests import ComponentView, Read, ShowScene
from tests.support.workers import new_worker

POWER = "fault power_off machine=worker-2"
CABLE = "fault isolate machine=worker-2"
KUBELET = "fault kill_process machine=worker-2 process=kubelet"
# the numbers of changes: hidden ones count, too
NUMBERS = {"number", "after", "digest", "change", "born", "lease_change", "last_failure", "command"}
VISITOR_TABLES = {"traffic", "metrics", "visitors", "bands", "events"}
REFERENCES = (
    "machines/worker-2",
    "nodes/worker-2",
    "components/worker-2/kubelet",
    "services/shop/web",
    "leader/etcd",
    "waiting/worker-2",
    "missing/endpoint/shop/web/web-1",
)


def opened(cause: str) -> tuple[Worker, Sandbox]:
    """Open a watched sandbox one second after `cause`."""
    worker = new_worker()
    spec = ClusterSpec(seed=61, hidden="machines", past=(f"@29s {cause}",))
    sandbox = worker.open(UUID(int=1), Tape(spec), 0)
    sandbox.viewers = 1
    return worker, sandbox


def without_numbers(value: Any) -> Any:
    if isinstance(value, dict):
        named = {key: each for key, each in value.items() if not key.isdigit()}  # events have numbers as keys
        rest = [each for key, each in value.items() if key.isdigit()]
        kept = {key: without_numbers(each) for key, each in named.items() if key not in NUMBERS}
        return kept | ({"rows": without_numbers(rest)} if rest else {})
    if isinstance(value, list | tuple):
        return [None if isinstance(each, str) and each.isdigit() else without_numbers(each) for each in value]
    return value


@cache
def sent_after(cause: str) -> tuple[dict[str, Any], list[Any], list[Any]]:
    """Return what a page receives in two minutes: the final tables, the messages and the responses."""
    worker, sandbox = opened(cause)
    sent = [without_numbers(frames.build_projection(sandbox))]
    for second in range(31, 150):
        worker.run_until(sandbox, seconds(second))
        sent.append(without_numbers(frames.take_frame(sandbox, float(second))))
    answers = [worker.explain_state(sandbox, of) for of in REFERENCES]
    answers.append(answer_read(sandbox, Read("timers", "all")))
    answers.append(view_of(sandbox, ComponentView("messages", "components/worker-2/kubelet")))
    focuses = ("", "machines/worker-2")
    answers += [build_scene_tables(sandbox, ShowScene(name, focus)) for name in SCENES for focus in focuses]
    tables = frames.build_projection(sandbox)["tables"]
    return (
        without_numbers(tables),
        [*sent, without_numbers(frames.describe_branches(sandbox))],
        without_numbers(answers),
    )


def test_power_cut_and_isolation_are_indistinguishable():
    assert sent_after(POWER) == sent_after(CABLE)


def test_kubelet_crash_differs_only_in_visitor_traffic():
    crashed, _, answers = sent_after(KUBELET)
    cut, _, others = sent_after(POWER)

    assert {
        name: rows for name, rows in crashed.items() if name not in VISITOR_TABLES | {"turning_points"}
    } == {name: rows for name, rows in cut.items() if name not in VISITOR_TABLES | {"turning_points"}}
    assert answers == others
    assert crashed["nodes"]["worker-2"]["ready"] == "Unknown"
    assert crashed["machines"]["worker-2"]["power"]


def test_hidden_cluster_shows_neither_containers_nor_copies():
    worker, sandbox = opened(POWER)
    worker.run_until(sandbox, seconds(40))

    tables = frames.build_projection(sandbox)["tables"]
    scene = build_scene_tables(sandbox, ShowScene("cluster", "", system=True))

    assert tables["containers"] == tables["copies"] == scene["system_containers"] == {}
    assert not any(pod["stopped"] for pod in (tables["pods"] | scene["system_pods"]).values())
    assert not any(row["failed_on"] for row in tables["traffic"].values())


def test_only_components_are_named_as_writers_and_only_after_the_arrival():
    worker, sandbox = opened("kubectl run theirs --image=nginx")
    worker.execute(sandbox, parse_command("kubectl run mine --image=nginx"))
    worker.run_until(sandbox, seconds(35))

    pods = frames.build_projection(sandbox)["tables"]["pods"]

    assert [key for key, pod in pods.items() if "created_by" in pod or "bound_by" in pod] == ["default/mine"]
    assert "created_by" not in pods["default/mine"]


def test_causal_chain_ends_before_hidden_changes():
    worker, sandbox = opened(CABLE)
    worker.run_until(sandbox, seconds(100))

    unknown = worker.explain_state(sandbox, "nodes/worker-2")
    failed = worker.explain_state(
        sandbox, f"change/{sandbox.projection.tables['metrics']['shop']['last_failure']}"
    )

    assert [link["fact"] for link in unknown["links"]] == ["ObjectStored", "NodeSilent"]
    assert "hidden until the task is done" in failed["missing"]


def test_machines_are_revealed_when_the_task_is_done():
    worker, sandbox = opened(CABLE)
    worker.watch_task(sandbox, TaskSpec((Part("power_cut", {"machine": "worker-3"}),)))
    frames.take_frame(sandbox, 1.0)
    assert frames.build_projection(sandbox)["tables"]["machines"]["worker-2"]["cable"]
    assert frames.build_projection(sandbox)["tables"]["metrics"]["shop"]["hides"]

    worker.execute(sandbox, parse_command("fault power_off machine=worker-3"))
    frames.take_frame(sandbox, 9.0)

    assert sandbox.timeline.has_jumped  # so the next frame is a whole projection
    tables = frames.take_projection_after_jump(sandbox)["tables"]
    assert not tables["machines"]["worker-2"]["cable"]
    assert "hides" not in tables["metrics"]["shop"] and tables["containers"] and tables["copies"]
    assert any("pulled the cable" in row["text"] for row in tables["events"].values())
