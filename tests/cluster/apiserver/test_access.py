"""Who may do what: roles, impersonation, tokens of service accounts, and the questions of `kubectl auth`."""

import pytest

from k8sarch.cluster.apiserver.first_objects import first_objects
from tests.cluster.apiserver.worlds import Context, pod

ROBOT = "system:serviceaccount:shop:robot"
READER = {
    "metadata": {"name": "reader"},
    "rules": [{"apiGroups": [""], "resources": ["pods"], "verbs": ["get", "list"]}],
}


def binding(role, *subjects, kind="Role"):
    reference = {"apiGroup": "rbac.authorization.k8s.io", "kind": kind, "name": role}
    return {"metadata": {"name": f"{role}s"}, "roleRef": reference, "subjects": list(subjects)}


@pytest.fixture
def context():
    context = Context(content=first_objects(())).open_shop()
    context.ask("create", "serviceaccounts", "shop", body={"metadata": {"name": "robot"}})
    context.ask("create", "roles", "shop", body=READER)
    account = {"kind": "ServiceAccount", "name": "robot", "namespace": "shop"}
    context.ask("create", "rolebindings", "shop", body=binding("reader", account))
    return context


def test_an_extension_api_server_may_check_tokens_and_rights(context):
    """The manifest of metrics-server has this binding."""
    review = {"spec": {"token": "unknown"}}
    assert context.ask("create", "tokenreviews", None, body=review, user=ROBOT)[0] == 403

    account = {"kind": "ServiceAccount", "name": "robot", "namespace": "shop"}
    delegator = binding("system:auth-delegator", account, kind="ClusterRole")
    assert context.ask("create", "clusterrolebindings", body=delegator)[0] == 201

    assert context.ask("create", "tokenreviews", None, body=review, user=ROBOT)[0] == 201


def test_a_role_holds_in_its_namespace_only(context):
    assert context.ask("list", "pods", "shop", user=ROBOT)[0] == 200

    code, body = context.ask("list", "pods", "default", user=ROBOT)

    assert (code, body["reason"]) == (403, "Forbidden")
    assert body["message"] == (
        f'pods is forbidden: User "{ROBOT}" cannot list resource "pods" in API group "" '
        'in the namespace "default"'
    )
    assert context.ask("create", "pods", "shop", body=pod(), user=ROBOT)[0] == 403


def test_a_review_says_why(context):
    def may(verb, **options):
        spec = {"resourceAttributes": {"verb": verb, "resource": "pods", "namespace": "shop"}}
        return context.ask("create", "selfsubjectaccessreviews", body={"spec": spec}, **options)[1]["status"]

    why = 'RBAC: allowed by RoleBinding "readers/shop" of Role "reader" to ServiceAccount "robot/shop"'
    assert may("list", impersonateUser=ROBOT) == {"allowed": True, "reason": why}
    assert may("delete", impersonateUser=ROBOT) == {"allowed": False}
    assert may("delete", user="system:apiserver") == {"allowed": True}  # system:masters needs no role


def test_impersonation_is_a_right(context):
    code, body = context.ask("list", "pods", "shop", user=ROBOT, impersonateUser="ann")

    assert code == 403 and 'users "ann" is forbidden: User' in body["message"]
    _, review = context.ask("create", "selfsubjectreviews", body={}, impersonateUser="ann")
    assert review["status"]["userInfo"] == {"username": "ann", "groups": ["system:authenticated"]}


def test_a_token_stands_for_its_account_until_that_is_gone(context):
    body = {"spec": {"expirationSeconds": 1200}}
    code, answer = context.ask("create", "serviceaccounts", "shop", "robot", body, "token")
    token = answer["status"]["token"]

    assert code == 201 and token.startswith("ey") and token.count(".") == 2
    assert context.ask("list", "pods", "shop", token=token)[0] == 200
    assert context.ask("list", "nodes", token=token)[0] == 403
    _, review = context.ask("create", "tokenreviews", body={"spec": {"token": token}})
    assert review["status"]["user"]["username"] == ROBOT
    assert context.ask("list", "pods", "shop", token=token[:-2] + "xx")[0] == 401
    context.ask("delete", "serviceaccounts", "shop", "robot")
    assert context.ask("list", "pods", "shop", token=token)[0] == 401


def test_a_default_role_can_be_bound(context):
    ann = {"kind": "User", "name": "ann"}
    context.ask("create", "rolebindings", "shop", body=binding("edit", ann, kind="ClusterRole"))
    assert context.ask("create", "pods", "shop", body=pod(), user="ann")[0] == 201
    assert context.ask("list", "leases", "shop", user="ann")[0] == 200
    assert context.ask("list", "podtemplates", "shop", user="ann")[0] == 403


def test_the_components_beside_the_server_are_asked_how_they_are(context):
    _, body = context.ask("list", "componentstatuses")
    health = {each["metadata"]["name"]: each["conditions"][0]["status"] for each in body["items"]}

    assert health == {"controller-manager": "False", "etcd-0": "True", "scheduler": "False"}
    assert context.ask("get", "componentstatuses", None, "etcd-0", **{"as": "Table"})[1]["rows"][0]["cells"][
        1
    ] == ("Healthy")
    assert context.ask("get", "componentstatuses", None, "dns")[0] == 404


def test_a_binding_can_be_sent_to_its_older_path(context):
    context.ask("create", "pods", "shop", body=pod())
    body = {"metadata": {"name": "web-1"}, "target": {"kind": "Node", "name": "worker-1"}}

    assert context.ask("create", "bindings", "shop", body=body)[0] == 201
    assert context.ask("get", "pods", "shop", "web-1")[1]["spec"]["nodeName"] == "worker-1"
    assert context.ask("create", "bindings", "shop", body=5)[0] == 405
