"""System pods stay out of the picture until they are asked for, and broken components say why."""

from uuid import UUID

import orjson
import pytest

from k8sarch.cluster import ClusterSpec, Tape, parse_command, parse_typed_command, seconds
from k8sarch.explain.scenes import SCENES
from k8sarch.sandbox.engine.core.frames import build_projection
from k8sarch.sandbox.engine.delivery.scene_feed import build_scene_tables
from k8sarch.sandbox.protocol.requests import ShowScene
from tests.support.workers import new_worker

MANIFEST = "/etc/kubernetes/manifests/kube-scheduler.yaml"
MOVE = f"ssh cp-1 sudo mv {MANIFEST} /tmp"
WRONG_FLAG = f"ssh cp-1 sudo sed -i s/--leader-elect/--leader/ {MANIFEST}"
INVALID = f"ssh cp-1 sudo sed -i s/kind:/kin:/ {MANIFEST}"
WRONG_IMAGE = f"ssh cp-1 sudo sed -i s/kube-scheduler:v.*/kube-scheduler:v9.9.9/ {MANIFEST}"
STOP = "ssh cp-1 sudo systemctl stop kubelet"


class Page:
    """What a page gets to know about a small cluster."""

    def __init__(self, **settings):
        self.worker = new_worker()
        spec = ClusterSpec(control_planes=1, workers=1, app="none", **settings)
        self.sandbox = self.worker.open(UUID(int=1), Tape(spec), 0)

    def give(self, line, wait=5):
        self.worker.execute(
            self.sandbox, (parse_command if line.startswith("fault") else parse_typed_command)(line)
        )
        self.worker.run_until(self.sandbox, self.sandbox.cluster.now + seconds(wait))

    @property
    def tables(self):
        return build_projection(self.sandbox)["tables"]

    @property
    def stops(self):
        return [row["event"] for row in self.tables["turning_points"].values() if row["event"] != "command"]

    def scene(self, name, focus="", *, system=False):
        return build_scene_tables(self.sandbox, ShowScene(name, focus, system))

    def why(self, of):
        return self.worker.explain_state(self.sandbox, of)


def test_nothing_about_system_pods_is_sent_unasked():
    page = Page()
    page.give("fault power_off machine=worker-1", 70)

    sent = orjson.dumps([page.tables, *(page.scene(name) for name in SCENES if name != "etcd")]).decode()

    assert "kube-system/" not in sent and "nodes/cp-1" not in sent
    assert list(page.tables["nodes"]) == ["worker-1"]


def test_learner_or_lesson_asks_for_system_pods():
    asked, lesson = Page().scene("cluster", system=True), Page(system_pods="all").tables

    assert asked["system_pods"].keys() == lesson["pods"].keys()
    assert {"coredns", "etcd", "kube-proxy"} < {row["app"] for row in asked["system_pods"].values()}
    assert asked["system_nodes"]["cp-1"]["ready"] == lesson["nodes"]["cp-1"]["ready"] == "True"
    assert {row["app"] for row in Page(system_pods="dns").tables["pods"].values()} == {"coredns"}


def test_own_pod_on_the_control_plane_is_shown():
    page = Page()
    page.give("kubectl taint node cp-1 node-role.kubernetes.io/control-plane-")
    page.give("kubectl cordon worker-1")
    page.give("kubectl run mine --image=nginx -n kube-system")

    assert page.tables["pods"]["kube-system/mine"]["node"] == "cp-1"
    assert "cp-1" in page.scene("scheduler")["nodes"]


def test_node_scene_opens_a_static_pod():
    tables = Page().scene("node", "components/cp-1/scheduler")

    assert tables["containers"]["kube-scheduler"]["state"] == "running"
    assert tables["subject"]["node"]["pod"] in tables["system_pods"]


@pytest.mark.parametrize(
    ("line", "program", "why", "stop", "answer"),
    [
        (MOVE, "scheduler", "gone", "process_stopped", "stopped because you moved its manifest."),
        (WRONG_FLAG, "scheduler", "failed", "process_failed", "unknown flag: --leader"),
        (INVALID, "scheduler", "invalid", "manifest_rejected", f"invalid since you changed {MANIFEST}"),
        (WRONG_IMAGE, "scheduler", "image", "image_pull_failed", "kube-scheduler:v9.9.9 cannot be pulled"),
        (STOP, "kubelet", "stopped", "process_stopped", f"stopped because you typed: {STOP}"),
    ],
    ids=["moved", "flag", "invalid", "image", "systemctl"],
)
def test_broken_component_says_why(line, program, why, stop, answer):
    page = Page()
    page.give(line, 40)

    row, found = page.tables["components"][f"cp-1/{program}"], page.why(f"components/cp-1/{program}")

    assert (row["running"], row["why"], page.stops) == (False, why, [stop])
    assert answer in found["message"]
    assert found["links"][-1]["message"] == f"You typed: {line}"


def test_pending_pod_leads_to_the_moved_manifest_until_it_is_back():
    page = Page()
    page.give(MOVE)
    page.give("kubectl run web --image=nginx")

    assert page.why("pods/default/web")["message"].endswith("because you moved its manifest.")

    page.give(f"ssh cp-1 sudo mv /tmp/kube-scheduler.yaml {MANIFEST}")
    assert page.stops[:2] == ["process_stopped", "process_started"]
    assert not page.tables["components"]["cp-1/scheduler"]["why"]


@pytest.mark.parametrize("line", [MOVE, WRONG_FLAG, INVALID, STOP])
def test_incident_hides_files_and_processes(line):
    page = Page(hidden="machines", past=(f"@10s {parse_typed_command(line).line()}",))
    page.give("kubectl run web --image=nginx")
    things = ("components/cp-1/scheduler", "pods/kube-system/kube-scheduler-cp-1", "pods/default/web")
    scenes = [page.scene(name, of, system=True) for name in ("cluster", "node") for of in things]

    sent = orjson.dumps([page.tables, scenes, [page.why(of) for of in things]]).decode()

    assert not all(row["running"] for row in page.sandbox.projection.tables["components"].values())
    assert [
        each for each in ("manifest", "unknown flag", "systemctl", '"running":false') if each in sent
    ] == []
    assert page.stops == []
