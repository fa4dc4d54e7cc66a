"""API Priority and Fairness. The story api_overload has the default configuration under load."""

import json
import pickle

import pytest

from k8sarch.cluster import Cluster, ClusterSpec
from k8sarch.cluster.api.flow_defaults import ALL
from k8sarch.cluster.api.resources.flowcontrol import VERSION
from k8sarch.cluster.apiserver.flow_control.levels import deal
from k8sarch.explain.scenes import SCENES
from k8sarch.explain.script import list_sentences
from k8sarch.explain.story import Player

# With api_speed=10, this list is several seconds of work.
CURL = "curl -sk https://kubernetes.default.svc/apis/rbac.authorization.k8s.io/v1/clusterroles"
SCRIPT = f"for i in $(seq 20); do {CURL} -I & done; sleep 999"
FLOOD = f"kubectl run flood --image=alpine/curl --command -- sh -c '{SCRIPT}'"
READ = "kubectl get namespace default -o name"
REJECTED = "(TooManyRequests): the server has received too many requests and has asked us to try again later"


def play(player: Player, line: str, duration: str = "1s") -> str:
    changes = player.play(line) + player.play(f"run {duration}")
    return "\n".join(sentence for change in changes for sentence in list_sentences(change.fact))


def started(seats: int = 6) -> Player:
    player = Player(
        Cluster(ClusterSpec(control_planes=1, workers=1, app="none", api_seats=seats, api_speed=10))
    )
    player.play("run 30s")
    play(
        player,
        "kubectl create clusterrolebinding a --clusterrole=cluster-admin --user=system:anonymous --user=bob",
    )
    return player


def server_of(player: Player):
    return player.cluster.world.process("cp-1/api-server")


def patch(name: str, spec: dict) -> str:
    return f"kubectl patch {name} --type=merge -p '{json.dumps({'spec': spec})}'"


def queuing(**fields: int) -> str:
    return patch(
        "prioritylevelconfiguration/global-default", {"limited": {"limitResponse": {"queuing": fields}}}
    )


def test_shares_divide_the_seats():
    text = play(started(600), "kubectl get --raw /metrics")

    assert 'nominal_limit_seats{priority_level="workload-low"} 245' in text
    for schema in ("system-leader-election", "system-node-high", "system-nodes", "kube-scheduler"):
        assert f'dispatched_requests_total{{flow_schema="{schema}"' in text


def test_hand_has_different_queues():
    assert sorted(deal("bob", 8, 8)) == list(range(8))
    assert deal("bob", 128, 6) != deal("eve", 128, 6)


def test_full_queues_reject_only_their_flow():
    player = started()
    play(player, queuing(queueLengthLimit=1))

    assert "system:anonymous with 429: its queues of global-default are full" in play(player, FLOOD, "10s")
    assert "bob with 429" not in play(player, f"{READ} --as=bob")
    row = SCENES["cluster"](player.cluster, "api-server", hides=False)["levels"]["global-default"]
    assert (row["waiting"], row["rejects"], row["user"]) == (7, True, "system:anonymous")
    assert not SCENES["cluster"](player.cluster, "api-server", hides=True)["levels"]
    assert pickle.loads(pickle.dumps(player.cluster.world)).run(player.cluster.now * 2)


def test_schema_moves_a_user_to_another_level():
    player = started()
    rule = {"subjects": [{"kind": "User", "user": {"name": "system:anonymous"}}], **ALL}
    spec = {"priorityLevelConfiguration": {"name": "catch-all"}, "rules": [rule]}
    schema = {"apiVersion": VERSION, "kind": "FlowSchema", "metadata": {"name": "strangers"}, "spec": spec}
    play(player, f"{READ} --as=system:anonymous")
    play(player, f"kubectl apply -f - {json.dumps(schema)}")

    assert "system:anonymous with 429: all seats of catch-all are taken" in play(player, FLOOD, "10s")
    assert "namespace/default" in play(player, f"{READ} --as=bob")


def test_without_fairness_one_client_locks_out_the_others():
    player = started(15)
    edit = "s/allow-privileged=true/enable-priority-and-fairness=false/"
    play(player, f"ssh cp-1 sudo sed -i {edit} /etc/kubernetes/manifests/kube-apiserver.yaml", "90s")
    play(player, FLOOD, "10s")

    assert REJECTED not in play(player, f"{READ} --as=bob", "9s")  # it retries ten times
    assert f"{REJECTED} (get namespaces default)" in play(player, "run 2s")
    logs = "ssh cp-1 kubectl --kubeconfig /etc/kubernetes/super-admin.conf logs flood"  # it is exempt
    assert "Retry-After: 1" in play(player, logs)
    play(player, "run 60s")
    assert "504 Gateway Timeout" in play(player, logs)
    assert "namespace/default" in play(player, f"{READ} --as=bob")


def test_command_in_a_container_waits_for_the_answer_or_gives_up():
    player = started()
    play(player, "kubectl run one --image=alpine/curl --command -- sleep 999", "15s")

    assert "200 OK" not in play(player, f"kubectl exec one -- {CURL} -I", "3s")
    assert "200 OK" in play(player, "run 15s")
    assert "exit code 28" in play(player, f"kubectl exec one -- {CURL} -m 1", "3s")
    assert all(each.client != "container" for each in server_of(player).flow_control.tickets.values())


def test_defaults_are_restored_unless_they_are_annotated():
    player = started()
    play(player, "kubectl annotate flowschema probes apf.kubernetes.io/autoupdate-spec=false --overwrite")
    for name in ("probes", "system-nodes"):
        play(player, patch(f"flowschema/{name}", {"priorityLevelConfiguration": {"name": "gone"}}))
    play(player, "kubectl delete prioritylevelconfiguration catch-all", "61s")
    rows = [line.split() for line in play(player, "kubectl get flowschemas", "3s").splitlines()]

    found = {row[0]: (row[1], row[-1]) for row in rows}
    assert found["probes"] == ("gone", "True")
    assert found["system-nodes"] == ("system", "False")
    assert found["catch-all"] == ("catch-all", "False")


@pytest.mark.parametrize(
    "line, error",
    [
        (queuing(queues=2), "should not be greater than queues (2)"),
        (patch("flowschema/catch-all", {"matchingPrecedence": 5}), "must equal the fixed value"),
        (patch("flowschema/probes", {"rules": [{"subjects": [{"kind": "User"}]}]}), "user is required"),
    ],
)
def test_invalid_configuration_is_refused(line, error):
    assert error in play(started(), line)
