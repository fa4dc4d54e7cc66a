"""The request that the Network scene draws."""

from k8sarch.explain.scenes import SCENES
from k8sarch.sandbox.engine.jobs.trial import Trial

FREEZE = "fault freeze machine=worker-1 process=kube-proxy"
DENY = """
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: deny, namespace: shop}
spec: {podSelector: {matchLabels: {app: api}}, policyTypes: [Ingress]}
"""
ISOLATE = """
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: isolate, namespace: shop}
spec: {podSelector: {matchLabels: {app: web}}, policyTypes: [Egress]}
"""
# Allows all egress and denies all ingress, for every pod.
SEND_ONLY = """
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: send-only, namespace: shop}
spec: {podSelector: {}, policyTypes: [Ingress, Egress], egress: [{}]}
"""
FILES = {"deny.yaml": DENY, "isolate.yaml": ISOLATE, "send-only.yaml": SEND_ONLY}
INGRESS = [
    "kubectl create deployment ingress --image=registry.k8s.io/ingress-nginx/controller:v1.11.0 -n shop",
    "kubectl expose deployment ingress --port=80 -n shop",
    "kubectl create ingress shop --rule=/*=web:80 --annotation=kubernetes.io/ingress.class=nginx -n shop",
    "run 60s",
]


def trial_of(*lines: str) -> Trial:
    return Trial({"seed": 7}, None, ["run 30s", *lines], FILES)


def path_of(trial: Trial, focus: str = "", *, hides: bool = False) -> dict:
    return SCENES["network"](trial.sandbox.cluster, focus, hides=hides)["path"]["shown"]


def curl(host: str) -> list[str]:
    return [f"kubectl exec deploy/web -n shop -- curl -sS -m 1 http://{host}", "run 2s"]


def test_healthy_shop_has_an_example_that_rests_whatever_the_focus():
    trial = trial_of()
    before = path_of(trial)
    trial.play(["run 20s"])

    assert (before["origin"], before["service"], before["fault"]) == ("example", "shop/web", "")
    assert before == path_of(trial) == path_of(trial, "services/none") == path_of(trial, "machines/cp-1")
    assert path_of(trial, "services/shop/d*")["service"] == "shop/db"


def test_outdated_rule_leads_to_a_pod_that_is_gone_unless_that_is_hidden():
    trial = trial_of(FREEZE, "kubectl delete pod {pod:web} -n shop", "run 60s")
    path, hidden = path_of(trial), path_of(trial, hides=True)

    assert (path["origin"], path["node"], path["fault"]) == ("visitor", "worker-1", "no_pod")
    assert path["is_stale"] and not hidden["is_stale"]
    assert hidden["fault"] in ("", "no_answer")


def test_curl_shows_the_names_that_were_tried():
    trial = trial_of(*curl("api.shop"))
    found = path_of(trial)
    trial.play(curl("nobody"))

    assert found["tried"] == ["api.shop.shop.svc.cluster.local", "api.shop.svc.cluster.local"]
    assert (found["origin"], found["status"]) == ("typed", 200)
    assert path_of(trial)["fault"] == "no_name"


def test_policy_is_named_unless_it_is_hidden():
    trial = trial_of("kubectl apply -f deny.yaml", "run 2s", *curl("api"))
    path, hidden = path_of(trial), path_of(trial, hides=True)

    assert (path["fault"], path["policies"]) == ("policy", ["shop/deny"])
    assert (hidden["fault"], hidden["policies"]) == ("no_answer", [])


def test_egress_policy_drops_at_the_sender_and_ingress_policy_at_the_receiver():
    egress = trial_of("kubectl apply -f isolate.yaml", "run 2s", *curl("api"))
    ingress = path_of(trial_of("kubectl apply -f send-only.yaml", "run 2s", *curl("api")))

    assert (path_of(egress)["policies"], path_of(egress)["is_egress"]) == (["shop/isolate"], True)
    assert (ingress["policies"], ingress["is_egress"]) == (["shop/send-only"], False)
    assert not path_of(egress, hides=True)["is_egress"]


def test_failed_lookup_names_the_service_that_was_not_reached():
    trial = trial_of(*curl("api"))
    assert path_of(trial)["unreached"] is None
    trial.play(["kubectl apply -f isolate.yaml", "run 2s"])

    for host in ("api", "api.shop", "api.shop.svc.cluster.local"):
        trial.play(curl(host))
        unreached = path_of(trial)["unreached"]
        assert (unreached["service"], unreached["ready_count"]) == ("shop/api", 3)
        assert [pod.startswith("shop/api-") for pod in unreached["pods"]] == [True] * 3
    trial.play(curl("nobody"))
    assert path_of(trial)["unreached"] is None


def test_request_to_an_ingress_controller_is_followed_to_its_backend():
    path = path_of(trial_of(*INGRESS, *curl("ingress/cart")))

    assert (path["ingress"], path["service"]) == ("ingress/cart", "shop/web")


def test_a_pod_in_the_host_network_is_reached_at_its_node():
    patch = """kubectl patch deploy web -n shop -p '{"spec":{"template":{"spec":{"hostNetwork":true}}}}'"""
    path = path_of(trial_of("kubectl scale deploy web -n shop --replicas=1", patch, "run 60s"))

    assert path["ip"].startswith("192.168.0.") and not path["fault"]


def test_missing_route_is_shown_unless_it_is_hidden():
    cluster = trial_of("ssh worker-3 ip route del 10.244.1.0/24", "run 1s").sandbox.cluster

    rows = SCENES["network"](cluster, "routes", hides=False)["routes"]

    assert {node: row["has_route"] for node, row in rows.items()} == {"worker-3": False, "worker-1": True}
    assert "routes" not in SCENES["network"](cluster, "routes", hides=True)
