"""Deployments roll, scale, go back, and clean up."""

from tests.cluster.controllers.worlds import cluster, deployment

NEW_TEMPLATE = {"spec": {"template": {"metadata": {"annotations": {"version": "2"}}}}}


def replica_sets(context):
    return {
        key.partition("/")[2]: document["spec"]["replicas"]
        for key, document in context.see("replicasets").items()
    }


def condition(context, name, type_):
    conditions = context.see("deployments")[f"shop/{name}"]["status"]["conditions"]
    return next(each for each in conditions if each["type"] == type_)


def test_a_deployment_makes_one_replica_set_and_its_pods_get_ready():
    context = cluster()
    context.create(deployment(replicas=3))
    context.run(20)

    (replica_set,) = context.see("replicasets").values()
    pods = context.pods("web-")
    assert len(pods) == 3
    assert replica_set["metadata"]["labels"]["pod-template-hash"] in replica_set["metadata"]["name"]
    assert {pod["metadata"]["ownerReferences"][0]["uid"] for pod in pods} == {replica_set["metadata"]["uid"]}
    status = context.see("deployments")["shop/web"]["status"]
    assert (status["replicas"], status["readyReplicas"], status["availableReplicas"]) == (3, 3, 3)
    assert condition(context, "web", "Available")["reason"] == "MinimumReplicasAvailable"
    assert condition(context, "web", "Progressing")["reason"] == "NewReplicaSetAvailable"


def test_a_new_template_rolls_with_never_fewer_ready_than_wanted():
    context = cluster()
    context.create(deployment(replicas=3))
    context.run(20)
    old = next(iter(replica_sets(context)))
    context.ask("patch", "deployments", "web", "shop", NEW_TEMPLATE)
    fewest = 9
    for _ in range(200):
        context.run(0.1)
        ready = [
            pod
            for pod in context.pods()
            if any(
                each["type"] == "Ready" and each["status"] == "True"
                for each in pod["status"].get("conditions", ())
            )
        ]
        fewest = min(fewest, len(ready))

    sizes = replica_sets(context)
    assert sizes.pop(old) == 0
    assert list(sizes.values()) == [3]
    assert fewest == 3
    annotations = context.see("deployments")["shop/web"]["metadata"]["annotations"]
    assert annotations["deployment.kubernetes.io/revision"] == "2"


def test_going_back_gives_the_old_replica_set_a_new_revision():
    context = cluster()
    context.create(deployment(replicas=2))
    context.run(20)
    old = next(iter(replica_sets(context)))
    context.ask("patch", "deployments", "web", "shop", NEW_TEMPLATE)
    context.run(30)
    context.ask(
        "patch", "deployments", "web", "shop", {"spec": {"template": {"metadata": {"annotations": None}}}}
    )
    context.run(30)

    assert replica_sets(context)[old] == 2
    annotations = context.see("replicasets")[f"shop/{old}"]["metadata"]["annotations"]
    assert annotations["deployment.kubernetes.io/revision"] == "3"
    assert annotations["deployment.kubernetes.io/revision-history"] == "1"


def test_scaling_goes_up_and_down():
    context = cluster()
    context.create(deployment(replicas=2))
    context.run(20)
    context.ask("patch", "deployments", "web", "shop", {"spec": {"replicas": 5}})
    context.run(20)
    assert len(context.pods()) == 5
    context.ask("patch", "deployments", "web", "shop", {"spec": {"replicas": 1}})
    context.run(40)

    assert len(context.see("pods")) == 1
    assert list(replica_sets(context).values()) == [1]


def test_recreate_has_no_pod_of_the_new_template_beside_one_of_the_old():
    context = cluster()
    context.create(deployment(replicas=2, strategy={"type": "Recreate"}))
    context.run(20)
    context.ask("patch", "deployments", "web", "shop", NEW_TEMPLATE)
    owners_at_once = 0
    for _ in range(300):
        context.run(0.1)
        owners_at_once = max(
            owners_at_once,
            len(
                {
                    pod["metadata"]["labels"]["pod-template-hash"]
                    for pod in context.see("pods").values()
                    if pod["status"]["phase"] not in ("Succeeded", "Failed")
                }
            ),
        )

    assert owners_at_once == 1
    assert sorted(replica_sets(context).values()) == [0, 2]
    assert len(context.pods()) == 2


def test_a_template_that_never_gets_ready_runs_into_its_deadline():
    context = cluster()
    context.create(deployment(replicas=2, progressDeadlineSeconds=60))
    context.run(20)
    context.ask(
        "patch",
        "deployments",
        "web",
        "shop",
        {"spec": {"template": {"spec": {"nodeSelector": {"disk": "none"}}}}},
    )
    context.run(100)

    assert condition(context, "web", "Progressing")["reason"] == "ProgressDeadlineExceeded"
    assert sorted(replica_sets(context).values()) == [1, 2]


def test_a_paused_deployment_scales_but_does_not_roll():
    context = cluster()
    context.create(deployment(replicas=2))
    context.run(20)
    context.ask("patch", "deployments", "web", "shop", {"spec": {"paused": True}})
    context.ask("patch", "deployments", "web", "shop", NEW_TEMPLATE)
    context.ask("patch", "deployments", "web", "shop", {"spec": {"replicas": 4}})
    context.run(20)

    assert list(replica_sets(context).values()) == [4]
    assert condition(context, "web", "Progressing")["reason"] == "DeploymentPaused"
    context.ask("patch", "deployments", "web", "shop", {"spec": {"paused": False}})
    context.run(40)
    assert sorted(replica_sets(context).values()) == [0, 4]


def test_old_replica_sets_beyond_the_limit_are_deleted():
    context = cluster()
    context.create(deployment(replicas=1, revisionHistoryLimit=1))
    context.run(15)
    for version in ("2", "3", "4"):
        context.ask(
            "patch",
            "deployments",
            "web",
            "shop",
            {"spec": {"template": {"metadata": {"annotations": {"version": version}}}}},
        )
        context.run(20)

    assert sorted(replica_sets(context).values()) == [0, 1]
