"""Endpoints, namespaces, pods of nodes that are gone, and who leads."""

from k8sarch.cluster.api.taints import toleration_seconds
from k8sarch.cluster.kernel.clock import seconds
from tests.cluster.controllers.worlds import cluster, deployment, service


def endpoints_of(context):
    return [
        endpoint
        for document in context.see("endpointslices").values()
        for endpoint in document.get("endpoints") or ()
    ]


def test_ready_pods_stand_in_the_slice_with_node_and_address():
    context = cluster()
    context.create(service(), deployment(replicas=2))
    context.run(20)

    endpoints = endpoints_of(context)
    assert [each["conditions"] for each in endpoints] == [
        {"ready": True, "serving": True, "terminating": False}
    ] * 2
    assert sorted(each["addresses"][0] for each in endpoints) == sorted(
        pod["status"]["podIP"] for pod in context.pods()
    )


def test_a_pod_that_is_being_deleted_is_terminating_and_not_ready_at_once():
    context = cluster()
    context.create(service(), deployment(replicas=2))
    context.run(20)
    name = context.pods()[0]["metadata"]["name"]
    context.ask("delete", "pods", name, "shop")
    context.run(0.05)

    (endpoint,) = [each for each in endpoints_of(context) if each["targetRef"]["name"] == name]
    assert endpoint["conditions"] == {"ready": False, "serving": True, "terminating": True}


def test_a_namespace_goes_when_it_is_empty():
    context = cluster()
    context.create(service(), deployment(replicas=2))
    context.run(20)
    context.ask("delete", "namespaces", "shop")
    assert context.see("namespaces")["shop"]["status"]["phase"] == "Terminating"
    context.run(90)

    assert "shop" not in context.see("namespaces")
    assert not context.see("pods")
    assert not context.see("deployments")
    assert not context.see("services")


def test_the_pods_of_a_node_that_was_removed_are_collected():
    context = cluster(workers=3)
    context.create(deployment(replicas=3))
    context.run(20)
    context.world.machine("worker-2").power_off()
    context.run(5)
    context.ask("delete", "nodes", "worker-2", None)
    context.run(70)

    assert all(pod["spec"]["nodeName"] != "worker-2" for pod in context.see("pods").values())
    assert len(context.pods()) == 3


def test_another_controller_manager_takes_over_when_the_leader_dies():
    context = cluster(control_planes=3)
    context.create(deployment(replicas=2))
    context.run(20)
    first = context.leader("controller-manager")
    died = context.world.now
    context.world.machine(first).stop("controller-manager")
    context.run(25)

    second = context.leader("controller-manager")
    assert second != first
    taken = [change for change in context.changes("LeadershipAcquired") if change.at > died][0]
    assert seconds(13) <= taken.at - died <= seconds(20)
    behind = [type(context.world.journal.find(number).fact).__name__ for number in taken.because]
    assert "ProcessStopped" in behind
    context.ask("patch", "deployments", "web", "shop", {"spec": {"replicas": 3}})
    context.run(20)
    assert len(context.pods()) == 3


def test_a_leader_without_a_network_stops_before_another_begins():
    context = cluster(control_planes=3)
    first = context.leader("scheduler")
    context.world.machine(first).cut_cable()
    context.run(60)

    lost = [change for change in context.changes("LeadershipLost") if change.fact.lease == "kube-scheduler"]
    taken = [
        change for change in context.changes("LeadershipAcquired") if change.fact.lease == "kube-scheduler"
    ]
    assert lost[0].at < taken[-1].at
    behind = [type(context.world.journal.find(number).fact).__name__ for number in lost[0].because]
    assert behind == ["RoutineStored", "CableCut"]
    assert context.leader("scheduler") != first


def test_of_several_tolerations_for_one_taint_the_first_counts():
    taint = {"key": "node.kubernetes.io/unreachable", "effect": "NoExecute"}
    other = {**taint, "key": "node.kubernetes.io/not-ready"}
    long = {"operator": "Exists", "tolerationSeconds": 300}
    short = {"operator": "Exists", "key": taint["key"], "tolerationSeconds": 30}

    assert toleration_seconds([long, short], [taint]) == 300
    assert toleration_seconds([short, long], [taint]) == 30
    assert toleration_seconds([short, long], [taint, other]) == 30
    assert toleration_seconds([{"operator": "Exists"}, short], [taint]) is None
