"""The request that the opened API server draws."""

from k8sarch.explain.scenes import SCENES
from k8sarch.sandbox.engine.jobs.trial import Trial

READ = "kubectl get pods -n shop --as=system:serviceaccount:shop:bot"
ROLE = "kubectl create role reader --verb=list --resource=pods -n shop"
BINDING = "kubectl create rolebinding bots --role=reader --serviceaccount=shop:bot -n shop"


def tables_after(trial: Trial, *lines: str, hides: bool = False, focus: str = "api-server") -> dict:
    trial.play([*lines, "run 2s"])
    return SCENES["cluster"](trial.sandbox.cluster, focus, hides=hides)


def new_trial() -> Trial:
    return Trial({"seed": 7}, None, ["run 30s"], {})


def test_role_and_binding_appear_one_after_the_other():
    trial = new_trial()
    refused, unbound = tables_after(trial, READ), tables_after(trial, ROLE)["access"]["shown"]
    allowed = tables_after(trial, BINDING, "run 1s", READ)

    assert refused["request"]["shown"]["stage"] == "authorization"
    assert refused["request"]["shown"]["impersonates"]
    assert (unbound["role"], unbound["binding"]) == (["Role", "reader"], None)
    assert allowed["access"]["shown"]["binding"] == ["RoleBinding", "bots"]
    assert [row["code"] for row in allowed["requests"].values()][-4:] == [403, 201, 201, 200]
    assert tables_after(trial, "run 30s") == allowed == tables_after(trial, focus="api-server/nothing")


def test_admission_names_what_it_changed():
    request = tables_after(new_trial(), "kubectl run one --image=nginx")["request"]["shown"]

    assert ["DefaultTolerationSeconds", "spec.tolerations"] in request["changes"]


def test_refused_controller_is_shown_unless_it_is_hidden():
    trial = new_trial()
    lines = ["kubectl create quota few --hard=pods=7 -n shop", "run 2s"]
    shown = tables_after(trial, *lines, "kubectl scale deployment web --replicas=5 -n shop")

    assert shown["request"]["shown"]["stage"] == "admission: ResourceQuota"
    assert all(row["code"] < 400 for row in tables_after(trial, hides=True)["requests"].values())


def test_request_that_reaches_no_server_is_shown():
    faults = [f"fault kill_process machine=cp-{number} process=api-server" for number in (1, 2, 3)]
    tables = tables_after(new_trial(), *faults, "run 1s", "kubectl get pods")

    assert tables["request"]["shown"]["stage"] == "connection"
