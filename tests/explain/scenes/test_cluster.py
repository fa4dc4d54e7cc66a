"""The steps after a command, and the holders of the Leases."""

from k8sarch.explain.scenes import SCENES
from k8sarch.sandbox.engine.jobs.trial import Trial

CREATE = "kubectl create deployment hello --image=shop/web"


def tables_after(*lines: str, hides: bool = False) -> dict:
    cluster = Trial({"seed": 7}, None, lines, {}).sandbox.cluster
    return SCENES["cluster"](cluster, "", hides=hides)


def requests_after(*lines: str) -> list[str]:
    steps = sorted(tables_after(*lines)["steps"].items(), key=lambda step: step[1]["number"])
    return [f"{key}: {row['request'].partition(' to ')[0]}" for key, row in steps]


def test_new_cluster_has_leaders_and_no_steps():
    tables = tables_after("run 5s")

    assert tables["steps"] == {}
    assert set(tables["leases"]) == {"scheduler", "controller-manager"}


def test_steps_of_a_deployment_stay_while_the_learner_only_reads():
    assert requests_after(CREATE, "run 5s", "kubectl get pods", "run 1s") == [
        "kubectl: create Deployment",
        "etcd: store",
        "controller-manager: create Pod",
        "scheduler: bind",
        "kubelet: a pod for this node",
    ]


def test_kubelet_starts_a_replacement_after_the_scheduler_has_bound_it():
    steps = requests_after("kubectl delete pod {pod:web} -n shop", "run 5s")

    assert steps[-2:] == ["scheduler: bind", "kubelet: a pod for this node"]


def test_fault_replaces_the_steps_of_the_command_before_it():
    steps = requests_after(CREATE, "run 5s", "fault power_off machine=worker-2", "run 70s")

    assert steps == ["controller-manager: taint worker-2", "etcd: store"]


def test_step_says_that_a_taint_was_removed():
    lines = ("fault power_off machine=worker-2", "run 70s", "heal power_off machine=worker-2", "run 60s")

    assert tables_after(*lines)["steps"]["controller-manager"]["result"] == "removed the taint"


def test_tainted_node_has_the_toleration_of_its_pods():
    tables = tables_after("fault power_off machine=worker-2", "run 70s")

    assert tables["tolerations"] == {"worker-2": {"seconds": 300}}


def test_work_of_a_kubelet_is_not_told_if_machines_are_hidden():
    assert "kubelet" not in tables_after(CREATE, "run 5s", hides=True)["steps"]


def test_versions_are_those_of_the_running_programs():
    edit = "ssh cp-1 sed -i s/v1.36.2/v1.37.0/ /etc/kubernetes/manifests/kube-apiserver.yaml"
    spec = {"control_planes": 1, "workers": 1, "app": "none", "version": "v1.36.2"}
    cluster = Trial(spec, None, (edit, "run 5s"), {}).sandbox.cluster

    versions = SCENES["cluster"](cluster, "", hides=False)["versions"]

    assert versions["cp-1/api-server"] == {"version": "v1.37.0"}
    assert versions["cp-1/kubelet"] == {"version": "v1.36.2"}
    assert SCENES["cluster"](cluster, "", hides=True)["versions"] == {}
