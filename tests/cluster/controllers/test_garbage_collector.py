"""What belongs to nobody goes; how, is the deleter's choice."""

import pytest

from tests.cluster.controllers.worlds import cluster, deployment, service


@pytest.mark.parametrize("policy", ["Background", "Foreground"])
def test_a_deleted_deployment_takes_everything_with_it(policy):
    context = cluster()
    context.create(deployment(replicas=2))
    context.run(20)
    context.ask("delete", "deployments", "web", "shop", {"propagationPolicy": policy})
    if policy == "Foreground":
        assert "deletionTimestamp" in context.see("deployments")["shop/web"]["metadata"]
    context.run(60)

    assert not context.see("deployments")
    assert not context.see("replicasets")
    assert not context.see("pods")


def test_foreground_deletes_the_owner_last():
    context = cluster()
    context.create(deployment(replicas=2))
    context.run(20)
    context.ask("delete", "deployments", "web", "shop", {"propagationPolicy": "Foreground"})
    context.run(60)

    gone = [
        change.fact.resource for change in context.changes("ObjectStored") if change.fact.verb == "deleted"
    ]
    assert [resource for resource in gone if resource != "endpointslices"] == [
        "pods",
        "pods",
        "replicasets",
        "deployments",
    ]


def test_orphan_leaves_the_replica_set_and_its_pods():
    context = cluster()
    context.create(deployment(replicas=2))
    context.run(20)
    context.ask("delete", "deployments", "web", "shop", {"propagationPolicy": "Orphan"})
    context.run(30)

    assert not context.see("deployments")
    (replica_set,) = context.see("replicasets").values()
    assert not replica_set["metadata"].get("ownerReferences")
    assert len(context.pods()) == 2


def test_an_endpoint_slice_goes_with_its_service():
    context = cluster()
    context.create(service())
    context.run(2)
    assert len(context.see("endpointslices")) == 1
    context.ask("delete", "services", "web", "shop")
    context.run(2)

    assert not context.see("endpointslices")
