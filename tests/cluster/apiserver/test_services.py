"""The fields that the API server fills in a Service."""

import pytest

from tests.cluster.apiserver.worlds import Context


@pytest.fixture
def context():
    return Context().open_shop()


def create(context, name="web", **spec):
    spec = {"selector": {"app": name}, "ports": [{"port": 80}], **spec}
    return context.ask("create", "services", "shop", body={"metadata": {"name": name}, "spec": spec})


def test_a_service_gives_up_its_node_port_with_its_type(context):
    _, body = create(context, type="NodePort")
    assert body["spec"]["ports"][0]["nodePort"] == 30086

    _, body = context.ask("patch", "services", "shop", "web", {"spec": {"type": "ClusterIP"}})
    assert "nodePort" not in body["spec"]["ports"][0] and "externalTrafficPolicy" not in body["spec"]
    assert body["spec"]["clusterIP"] == "10.96.1.1"
    assert create(context, "api", type="NodePort")[1]["spec"]["ports"][0]["nodePort"] == 30086


def test_a_replaced_service_keeps_what_was_assigned(context):
    _, before = create(context, type="NodePort")
    spec = {"type": "NodePort", "selector": {"app": "other"}, "ports": [{"port": 80}]}

    code, body = context.ask("update", "services", "shop", "web", {"metadata": {"name": "web"}, "spec": spec})

    assert code == 200
    assert body["spec"] == {**before["spec"], "selector": {"app": "other"}}


def test_udp_and_tcp_share_a_node_port(context):
    ports = [{"name": name, "port": 53, "protocol": name.upper()} for name in ("tcp", "udp")]

    _, body = create(context, type="NodePort", ports=ports)

    assert [port["nodePort"] for port in body["spec"]["ports"]] == [30086, 30086]


@pytest.mark.parametrize(
    ("spec", "message"),
    [
        (
            {"ipFamilyPolicy": "RequireDualStack"},
            'spec.ipFamilyPolicy: Invalid value: "RequireDualStack": this cluster is not configured for '
            "dual-stack services",
        ),
        (
            {"ipFamilies": ["IPv6"]},
            'spec.ipFamilies[0]: Invalid value: "IPv6": not configured on this cluster',
        ),
        (
            {"ports": [{"port": 80, "nodePort": 30080}]},
            "spec.ports[0].nodePort: Forbidden: may not be used when `type` is 'ClusterIP'",
        ),
    ],
)
def test_a_service_that_the_cluster_cannot_serve_is_refused(context, spec, message):
    code, body = create(context, **spec)

    assert code == 422 and message in body["message"]
