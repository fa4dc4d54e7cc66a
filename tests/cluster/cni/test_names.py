"""What a program in a pod finds under a name, and where its connections arrive."""

import pytest

from k8sarch.cluster.cni.connections import REFUSED, TIMED_OUT, Connection, connect
from k8sarch.cluster.cni.names import Found, cluster_resolver, resolve
from tests.cluster.kubelet.worlds import Small


def service(name, **spec):
    return {"apiVersion": "v1", "kind": "Service", "metadata": {"name": name}, "spec": spec}


@pytest.fixture(scope="module")
def small() -> Small:
    """Two pods "web" on two workers, and Services of every type."""
    small = Small(workers=2)
    for name in ("web-0", "web-1"):
        container = {"name": "web", "image": "nginx", "ports": [{"name": "http", "containerPort": 8080}]}
        spec = {"hostname": name, "subdomain": "all", "containers": [container]}
        metadata = {"name": name, "labels": {"app": "web"}}
        small.call(
            "create",
            "pods",
            {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": spec},
            "default",
        )
    app, named = {"app": "web"}, {"port": 80, "targetPort": "http"}
    for document in (
        service("web", selector=app, type="NodePort", ports=[{**named, "nodePort": 30123}]),
        service("all", selector=app, clusterIP="None"),
        service("other", type="ExternalName", externalName="web.default.svc.cluster.local"),
        service("away", type="ExternalName", externalName="db.example.com"),
        service("none", selector={"app": "nobody"}, ports=[{"port": 80}]),
        service("same", selector=app, sessionAffinity="ClientIP", ports=[{"port": 80}]),
        service("near", selector=app, internalTrafficPolicy="Local", ports=[{"port": 80}]),
    ):
        assert small.call("create", "services", document, "default").ok
    small.run(20)
    return small


def look_up(small, name, namespace="default"):
    return resolve(small.world.process("worker-1/containers"), cluster_resolver(namespace), name)


def open_connection(small, address, port):
    return connect(small.world.process("worker-1/containers"), "10.244.1.200", address, port)


def address_of(small, name):
    return small.call("get", "services", name, "default").body["spec"]["clusterIP"]


def test_a_short_name_is_completed_with_the_domains_of_the_namespace(small):
    found = Found("web.default.svc.cluster.local", (address_of(small, "web"),))

    for name in ("web", "web.default", "WEB.default.svc", "web.default.svc.cluster.local."):
        assert look_up(small, name) == found
    assert look_up(small, "web.default", "shop") == found
    assert look_up(small, "web", "shop") is None
    assert look_up(small, "web.") is None
    assert look_up(small, "10-244-1-9.default.pod").addresses == ("10.244.1.9",)
    assert look_up(small, "10-244-1-x.default.pod") is None


def test_a_headless_service_stands_for_its_pods(small):
    ips = tuple(sorted(small.pod(name)["status"]["podIP"] for name in ("web-0", "web-1")))

    assert look_up(small, "all").addresses == ips
    assert look_up(small, "web-1.all").addresses == (small.pod("web-1")["status"]["podIP"],)
    assert look_up(small, "web-2.all") is None


def test_an_external_name_leads_to_another_name(small):
    assert look_up(small, "other") == Found(
        "web.default.svc.cluster.local",
        (address_of(small, "web"),),
        ("other.default.svc.cluster.local",),
    )
    assert look_up(small, "away") == Found("db.example.com", (), ("away.default.svc.cluster.local",))


def test_a_connection_arrives_at_a_pod_and_its_target_port(small):
    ips = [small.pod(name)["status"]["podIP"] for name in ("web-0", "web-1")]

    reached = {open_connection(small, address_of(small, "web"), 80) for _ in range(20)}
    assert reached == {Connection(ip, 8080) for ip in ips}
    assert open_connection(small, "192.168.0.2", 30123) in reached
    assert open_connection(small, ips[0], 5432) == Connection(ips[0], 5432)


def test_a_connection_without_an_end_is_refused_or_times_out(small):
    assert open_connection(small, address_of(small, "none"), 80).error == REFUSED
    assert open_connection(small, "192.168.0.2", 30999) == Connection("192.168.0.2", 30999)  # the node itself
    programs = small.world.process("worker-1/containers").programs
    assert programs.ask_pod("192.168.0.2", 30999, "10.244.1.2", "/").error == REFUSED
    assert open_connection(small, address_of(small, "web"), 81).error == TIMED_OUT
    assert open_connection(small, "192.0.2.1", 80).error == TIMED_OUT


def test_a_local_traffic_policy_allows_only_pods_on_the_same_node(small):
    reached = {open_connection(small, address_of(small, "near"), 80).ip for _ in range(20)}

    assert reached == {
        pod["status"]["podIP"]
        for pod in (small.pod("web-0"), small.pod("web-1"))
        if pod["spec"]["nodeName"] == "worker-1"
    }


def test_an_ingress_controller_passes_requests_to_the_service_of_their_host(small):
    rules = []
    for name in ("same", "web", "none"):
        backend = {"service": {"name": name, "port": {"number": 80}}}
        route = {"path": "/", "pathType": "Prefix", "backend": backend}
        rules.append({"host": f"{name}.example.com", "http": {"paths": [route]}})
    metadata = {"name": "shop"}
    controller = {"name": "main", "image": "registry.k8s.io/ingress-nginx/controller:v1.12.0"}
    controller["args"] = ["--watch-ingress-without-class"]
    for resource, api, kind, spec in (
        ("ingresses", "networking.k8s.io/v1", "Ingress", {"rules": rules}),
        ("pods", "v1", "Pod", {"containers": [controller]}),
    ):
        document = {"apiVersion": api, "kind": kind, "metadata": metadata, "spec": spec}
        assert small.call("create", resource, document, "default").ok
    small.run(20)

    ip, programs = small.pod("shop")["status"]["podIP"], small.world.process("worker-1/containers").programs
    status = {
        name: programs.ask_pod(ip, 80, "10.244.1.200", "/", f"{name}.example.com").status
        for name in ("same", "web", "none", "other")
    }
    assert status == {"same": 200, "web": 502, "none": 503, "other": 404}


def test_with_session_affinity_a_client_keeps_its_pod(small):
    assert len({open_connection(small, address_of(small, "same"), 80) for _ in range(20)}) == 1
