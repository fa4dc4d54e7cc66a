"""What admission plugins set and refuse. No controller runs here that could set it later."""

import pytest

from k8sarch.cluster.apiserver.first_objects import first_objects
from tests.cluster.apiserver.worlds import Context, pod


@pytest.fixture
def context():
    return Context(content=first_objects(())).open_shop()


def test_a_claim_gets_the_default_storage_class(context):
    spec = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}

    def chosen(name, **more):
        body = {"metadata": {"name": name}, "spec": {**spec, **more}}
        return context.ask("create", "persistentvolumeclaims", "shop", body=body)[1]["spec"][
            "storageClassName"
        ]

    assert chosen("any") == "standard"
    assert chosen("none", storageClassName="") == ""


def test_a_pod_takes_over_the_pull_secrets_of_its_account(context):
    account = {"metadata": {"name": "robot"}, "imagePullSecrets": [{"name": "registry"}]}
    context.ask("create", "serviceaccounts", "shop", body=account)
    body = pod()
    body = {**body, "spec": {**body["spec"], "serviceAccountName": "robot"}}

    assert context.ask("create", "pods", "shop", body=body)[1]["spec"]["imagePullSecrets"] == [
        {"name": "registry"}
    ]


def test_only_one_priority_class_can_be_the_default(context):
    def create(name):
        body = {"metadata": {"name": name}, "value": 1, "globalDefault": True}
        return context.ask("create", "priorityclasses", body=body)

    assert create("first")[0] == 201
    code, body = create("second")
    assert code == 403 and "PriorityClass first is already marked as default" in body["message"]


def test_the_nodes_of_a_pod_can_be_narrowed_only_while_it_has_scheduling_gates(context):
    body = pod()
    body = {**body, "spec": {**body["spec"], "schedulingGates": [{"name": "example.com/wait"}]}}
    context.ask("create", "pods", "shop", body=body)

    def patch(**spec):
        return context.ask("patch", "pods", "shop", "web-1", {"spec": spec}, patchType="merge")[0]

    assert patch(nodeSelector={"disk": "ssd"}) == 200
    assert patch(nodeSelector={"disk": "hdd"}) == 422
    assert patch(schedulingGates=None) == 200
    assert patch(nodeSelector={"disk": "ssd", "zone": "a"}) == 422


def test_a_limit_range_bounds_containers_and_claims(context):
    limits = [
        {"type": "Container", "max": {"cpu": "800m"}},
        {"type": "PersistentVolumeClaim", "max": {"storage": "1Gi"}},
    ]
    context.ask("create", "limitranges", "shop", body={"metadata": {"name": "a"}, "spec": {"limits": limits}})

    _, created = context.ask("create", "pods", "shop", body=pod())
    spec = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "2Gi"}}}
    body = {"metadata": {"name": "large"}, "spec": spec}
    code, refusal = context.ask("create", "persistentvolumeclaims", "shop", body=body)

    resources = created["spec"]["containers"][0]["resources"]
    assert (resources["limits"]["cpu"], resources["requests"]["cpu"]) == ("800m", "800m")
    assert code == 403
    assert "maximum storage usage per PersistentVolumeClaim is 1Gi, but request is 2Gi" in refusal["message"]
