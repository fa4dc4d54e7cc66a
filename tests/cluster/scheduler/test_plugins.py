"""Each plugin's answer, against upstream's formulas."""

import pytest

from k8sarch.cluster.kernel.rng import Rng
from k8sarch.cluster.scheduler.framework import Choice, Cycle, Framework, NoFit, nodes_to_find
from k8sarch.cluster.scheduler.plugins import PLUGINS
from k8sarch.cluster.scheduler.plugins.pod_topology_spread import WEIGHTS, PodTopologySpread
from k8sarch.cluster.scheduler.preemption import find_candidate
from k8sarch.cluster.scheduler.snapshot import PodInfo, Snapshot, requests_of
from k8sarch.cluster.scheduler.volumes import Volumes


def node(name, cpu="4", memory="8Gi", pods="110", labels=None, taints=None, unschedulable=False):
    return {
        "metadata": {"name": name, "labels": {"kubernetes.io/hostname": name, **(labels or {})}},
        "spec": {"taints": taints or [], "unschedulable": unschedulable},
        "status": {"allocatable": {"cpu": cpu, "memory": memory, "pods": pods}},
    }


def pod(name="p", cpu=None, memory=None, labels=None, owner=None, **spec):
    requests = {key: value for key, value in (("cpu", cpu), ("memory", memory)) if value is not None}
    metadata = {"name": name, "namespace": "shop", "uid": name, "labels": labels or {}}
    if owner:
        metadata["ownerReferences"] = [
            {"kind": "ReplicaSet", "name": owner, "uid": owner, "controller": True}
        ]
    return PodInfo(
        {
            "metadata": metadata,
            "spec": {"containers": [{"name": "c", "resources": {"requests": requests}}], **spec},
        }
    )


def decide(wanted, nodes, placed=(), services=None, replica_sets=None):
    snapshot = Snapshot()
    for document in nodes:
        snapshot.update(document["metadata"]["name"], document)
    for there, name in placed:
        snapshot.place(there, name)
    cycle = Cycle(snapshot, snapshot.known_nodes(), services or {}, replica_sets or {}, Volumes({}))
    return Framework(tuple(plugin() for plugin in PLUGINS), Rng(1, "test")).choose(wanted, cycle)


def scores_of(choice, plugin):
    return {name: score for name, _, columns in choice.table for each, score, _ in columns if each == plugin}


def test_the_worked_example():
    choice = decide(pod(cpu="500m", memory="512Mi"), [node("a"), node("b", cpu="2")])

    assert scores_of(choice, "NodeResourcesFit") == {"a": 90, "b": 84}
    assert scores_of(choice, "NodeResourcesBalancedAllocation") == {"a": 73, "b": 70}
    assert scores_of(choice, "TaintToleration") == {"a": 100, "b": 100}
    assert choice.node == "a"
    assert [row[1] for row in choice.table] == [90 + 73 + 300, 84 + 70 + 300]


@pytest.mark.parametrize(
    "value, limit, fits", [("5", "4", True), ("5", "5", False), ("5", "x", False), ("9" * 63, "4", False)]
)
def test_a_node_label_is_compared_as_an_int64(value, limit, fits):
    greater = {"matchExpressions": [{"key": "disks", "operator": "Gt", "values": [limit]}]}
    affinity = {"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": [greater]}}

    choice = decide(pod(affinity={"nodeAffinity": affinity}), [node("a", labels={"disks": value})])

    assert isinstance(choice, Choice) == fits


def test_without_requests_containers_count_for_a_little_in_scores_and_balance_is_left_out():
    choice = decide(pod(), [node("a"), node("b")])

    assert scores_of(choice, "NodeResourcesFit") == {"a": 97, "b": 97}  # cpu 97, memory 97
    assert scores_of(choice, "NodeResourcesBalancedAllocation") == {}


def test_the_message_counts_reasons_and_sorts_them():
    outcome = decide(
        pod(cpu="5"),
        [
            node("a", unschedulable=True),
            node("b", unschedulable=True),
            node("c"),
            node("d", taints=[{"key": "node.kubernetes.io/unreachable", "effect": "NoSchedule"}]),
        ],
    )

    assert isinstance(outcome, NoFit)
    assert outcome.message == (
        "0/4 nodes are available: 1 Insufficient cpu, "
        "1 node(s) had untolerated taint(s), "
        "2 node(s) were unschedulable."
    )


def test_no_nodes_has_its_own_message():
    assert decide(pod(), []).message == "no nodes available to schedule pods"


def test_what_fits_exactly_fits():
    assert isinstance(decide(pod(cpu="4", memory="8Gi"), [node("a")]), Choice)
    outcome = decide(
        pod(cpu="1", memory="1Gi"), [node("a", pods="1")], [(pod("there", cpu="3500m", memory="7680Mi"), "a")]
    )
    assert outcome.verdicts[0].reasons == ("Too many pods", "Insufficient cpu", "Insufficient memory")


def test_tolerations_open_what_taints_close():
    taints = [{"key": "gpu", "value": "yes", "effect": "NoSchedule"}]
    assert isinstance(decide(pod(), [node("a", taints=taints)]), NoFit)
    for toleration in (
        {"key": "gpu", "value": "yes"},
        {"key": "gpu", "operator": "Exists"},
        {"operator": "Exists"},
    ):
        assert isinstance(decide(pod(tolerations=[toleration]), [node("a", taints=taints)]), Choice)
    assert isinstance(
        decide(pod(tolerations=[{"key": "gpu", "value": "no"}]), [node("a", taints=taints)]), NoFit
    )


def test_fewer_taints_of_the_soft_kind_are_better():
    choice = decide(pod(), [node("a", taints=[{"key": "slow", "effect": "PreferNoSchedule"}]), node("b")])

    assert scores_of(choice, "TaintToleration") == {"a": 0, "b": 100}


def test_required_labels_and_preferred_labels():
    nodes = [node("a", labels={"disk": "ssd"}), node("b", labels={"disk": "hdd"})]
    assert decide(pod(nodeSelector={"disk": "ssd"}), nodes).node == "a"
    preferred = {
        "nodeAffinity": {
            "preferredDuringSchedulingIgnoredDuringExecution": [
                {
                    "weight": 30,
                    "preference": {
                        "matchExpressions": [{"key": "disk", "operator": "In", "values": ["hdd"]}]
                    },
                }
            ]
        }
    }
    choice = decide(pod(affinity=preferred), nodes)
    assert scores_of(choice, "NodeAffinity") == {"a": 0, "b": 100}
    required = {
        "nodeAffinity": {
            "requiredDuringSchedulingIgnoredDuringExecution": {
                "nodeSelectorTerms": [
                    {
                        "matchExpressions": [
                            {"key": "size", "operator": "NotIn", "values": ["small"]},
                            {"key": "disk", "operator": "Exists"},
                        ]
                    },
                    {},
                ]
            }
        }
    }
    assert isinstance(decide(pod(affinity=required), [node("c")]), NoFit)
    assert isinstance(decide(pod(affinity=required), nodes), Choice)


def test_replicas_spread_over_nodes_by_the_systems_defaults():
    replica_sets = {"shop/web": {"spec": {"selector": {"matchLabels": {"app": "web"}}}}}
    there = [
        (pod("one", labels={"app": "web"}), "a"),
        (pod("two", labels={"app": "web"}), "a"),
        (pod("three", labels={"app": "web"}), "b"),
    ]
    choice = decide(
        pod("four", labels={"app": "web"}, owner="web"),
        [node("a"), node("b"), node("c")],
        there,
        {},
        replica_sets,
    )

    # hostname: weight ln(5) = 1.609; raw 2·1.609+2 = 5.2 → 5, 1·1.609+2 = 3.6 → 4, 0+2 = 2
    assert WEIGHTS[3] == 1609
    assert scores_of(choice, "PodTopologySpread") == {"a": 40, "b": 60, "c": 100}
    assert choice.node == "c"


def test_a_hard_constraint_refuses_a_zone_that_is_ahead():
    zones = [node("a", labels={"zone": "1"}), node("b", labels={"zone": "2"}), node("c")]
    constraint = {
        "maxSkew": 1,
        "topologyKey": "zone",
        "whenUnsatisfiable": "DoNotSchedule",
        "labelSelector": {"matchLabels": {"app": "web"}},
    }
    there = [(pod("one", labels={"app": "web"}), "a")]
    choice = decide(pod("two", labels={"app": "web"}, topologySpreadConstraints=[constraint]), zones, there)

    assert choice.node == "b"
    assert {verdict.node: verdict.reasons[0] for verdict in choice.verdicts} == {
        "a": "node(s) didn't match pod topology spread constraints",
        "c": "node(s) didn't match pod topology spread constraints (missing required label)",
    }
    assert all(verdict.plugin == PodTopologySpread.name for verdict in choice.verdicts)


def test_ties_are_broken_by_the_dice_and_not_by_the_name():
    chosen = {
        Framework(tuple(plugin() for plugin in PLUGINS), Rng(seed, "dice"))
        .choose(pod(), cycle_of([node("a"), node("b"), node("c")]))
        .node
        for seed in range(20)
    }

    assert chosen == {"a", "b", "c"}


def cycle_of(nodes):
    snapshot = Snapshot()
    for document in nodes:
        snapshot.update(document["metadata"]["name"], document)
    return Cycle(snapshot, snapshot.known_nodes(), {}, {}, Volumes({}))


def test_how_many_nodes_are_looked_for():
    assert [nodes_to_find(count) for count in (5, 99, 100, 500, 1000, 5000, 6000)] == [
        5,
        99,
        100,
        230,
        420,
        500,
        300,
    ]


def test_init_containers_and_sidecars_count_as_upstream_counts_them():
    def container(cpu, **more):
        return {"resources": {"requests": {"cpu": cpu}}, **more}

    spec = {
        "containers": [container("300m"), container("200m")],
        "initContainers": [container("100m", restartPolicy="Always"), container("700m")],
    }
    assert requests_of(spec).cpu == 800


def test_a_pod_that_is_assumed_counts_and_is_forgotten_when_its_binding_fails():
    snapshot = Snapshot()
    snapshot.update("a", node("a"))
    snapshot.place(pod("p", cpu="1"), "a", is_assumed=True)
    assert snapshot.nodes["a"].used_cpu == 1000
    snapshot.place(pod("p", cpu="1"), "a")
    assert (snapshot.nodes["a"].used_cpu, snapshot.assumed) == (1000, {})
    snapshot.remove("shop/p")
    assert (snapshot.nodes["a"].used_cpu, snapshot.nodes["a"].pods) == (0, {})


def near(*, labels, key="kubernetes.io/hostname", apart=False, weight=0, **term):
    """The affinity of a pod for others with these labels."""
    wanted = {"topologyKey": key, "labelSelector": {"matchLabels": labels}, **term}
    kind = "preferred" if weight else "required"
    terms = [{"weight": weight, "podAffinityTerm": wanted} if weight else wanted]
    return {
        "podAntiAffinity" if apart else "podAffinity": {
            f"{kind}DuringSchedulingIgnoredDuringExecution": terms
        }
    }


def test_pod_affinity_and_anti_affinity():
    nodes, web = [node("a"), node("b")], {"app": "web"}
    placed = [(pod("w", labels=web), "a")]

    assert decide(pod(affinity=near(labels=web)), nodes, placed).node == "a"
    assert decide(pod(affinity=near(labels=web, apart=True)), nodes, placed).node == "b"
    assert decide(pod(affinity=near(labels=web, apart=True, key="none")), nodes, placed).verdicts == ()
    assert decide(pod(affinity=near(labels=web)), nodes).message == (
        "0/2 nodes are available: 2 node(s) didn't match pod affinity rules."
    )


def test_the_first_pod_of_a_group_may_run_anywhere():
    web = {"app": "web"}

    assert isinstance(decide(pod(labels=web, affinity=near(labels=web)), [node("a")]), Choice)
    assert isinstance(decide(pod(labels=web, affinity=near(labels=web, key="none")), [node("a")]), NoFit)


def test_anti_affinity_also_keeps_others_away():
    lonely = pod("lonely", affinity=near(labels={"app": "web"}, apart=True))

    found = decide(pod(labels={"app": "web"}), [node("a")], [(lonely, "a")])

    assert found.message.startswith(
        "0/1 nodes are available: 1 node(s) didn't satisfy existing pods anti-affinity rules."
    )
    assert isinstance(decide(pod(labels={"app": "db"}), [node("a")], [(lonely, "a")]), Choice)


def test_terms_select_pods_of_their_namespaces():
    nodes, web = [node("a")], {"app": "web"}
    placed = [(pod("w", labels=web), "a")]
    other = {"namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": "other"}}}

    assert isinstance(decide(pod(affinity=near(labels=web, namespaces=["other"])), nodes, placed), NoFit)
    assert isinstance(decide(pod(affinity=near(labels=web, **other)), nodes, placed), NoFit)
    assert isinstance(decide(pod(affinity=near(labels=web, namespaceSelector={})), nodes, placed), Choice)


def test_preferred_terms_count_by_weight():
    nodes, web = [node("a"), node("b"), node("c")], {"app": "web"}
    placed = [(pod("w", labels=web), "a"), (pod("x", labels={"app": "db"}), "b")]
    wishes = {
        **near(labels=web, weight=10),
        **near(labels={"app": "db"}, weight=10, apart=True),
    }

    choice = decide(pod(affinity=wishes), nodes, placed)

    assert scores_of(choice, "InterPodAffinity") == {"a": 100, "b": 0, "c": 50}


def test_two_pods_cannot_have_the_same_port_of_a_node():
    def with_port(name, **port):
        return pod(name, containers=[{"name": "c", "ports": [{"containerPort": 80, **port}]}])

    placed = [(with_port("one", hostPort=8080), "a")]

    assert "didn't have free ports" in decide(with_port("two", hostPort=8080), [node("a")], placed).message
    assert isinstance(decide(with_port("two", hostPort=8080, protocol="UDP"), [node("a")], placed), Choice)
    assert isinstance(decide(with_port("two"), [node("a")], placed), Choice)


@pytest.mark.parametrize(
    ("taken", "wanted", "fits"),
    [("0.0.0.0", "10.0.0.1", False), ("10.0.0.1", "0.0.0.0", False), ("10.0.0.1", "10.0.0.2", True)],
)
def test_host_port_on_every_address_conflicts_with_that_on_one_address(taken, wanted, fits):
    def on_address(name, address):
        port = {"containerPort": 80, "hostPort": 8080, "hostIP": address}
        return pod(name, containers=[{"name": "c", "ports": [port]}])

    decision = decide(on_address("two", wanted), [node("a")], [(on_address("one", taken), "a")])

    assert isinstance(decision, Choice) == fits


def test_other_resources_are_counted():
    gpu = {"resources": {"requests": {"nvidia.com/gpu": 1}}}
    there = node("a")
    there["status"]["allocatable"]["nvidia.com/gpu"] = "1"

    assert isinstance(decide(pod(containers=[gpu]), [there]), Choice)
    assert "1 Insufficient nvidia.com/gpu" in decide(pod(containers=[gpu]), [node("a")]).message
    assert isinstance(decide(pod(containers=[gpu]), [there], [(pod("one", containers=[gpu]), "a")]), NoFit)


def room_for(wanted, nodes, placed, budgets=()):
    """What preemption finds for a pod that fits nowhere."""
    snapshot = Snapshot()
    for document in nodes:
        snapshot.update(document["metadata"]["name"], document)
    for there, name in placed:
        snapshot.place(there, name)
    cycle = Cycle(snapshot, snapshot.known_nodes(), {}, {}, Volumes({}))
    framework = Framework(tuple(plugin() for plugin in PLUGINS), Rng(1, "test"))
    outcome = framework.choose(wanted, cycle)
    before = {name: (list(each.pods), each.used_cpu) for name, each in snapshot.nodes.items()}
    found = find_candidate(framework, wanted, cycle, outcome.verdicts, list(budgets))
    assert {name: (list(each.pods), each.used_cpu) for name, each in snapshot.nodes.items()} == before
    return found if isinstance(found, str) else (found.node, [victim.key for victim in found.victims])


def test_preemption_takes_the_node_with_the_least_harm():
    placed = [
        (pod("a1", cpu="2", priority=5), "a"),
        (pod("a2", cpu="2", priority=1), "a"),
        (pod("b1", cpu="4", priority=2), "b"),
    ]
    nodes = [node("a"), node("b")]

    assert room_for(pod(cpu="2", priority=9), nodes, placed) == ("a", ["shop/a2"])
    assert room_for(pod(cpu="4", priority=9), nodes, placed) == ("b", ["shop/b1"])
    assert room_for(pod(cpu="2", priority=9, preemptionPolicy="Never"), nodes, placed) == (
        "not eligible due to preemptionPolicy=Never."
    )


def test_preemption_spares_pods_with_a_disruption_budget():
    budget = {
        "metadata": {"namespace": "shop"},
        "spec": {"selector": {"matchLabels": {"app": "db"}}},
        "status": {"disruptionsAllowed": 0},
    }
    placed = [(pod("db", cpu="4", labels={"app": "db"}), "a"), (pod("web", cpu="4", priority=3), "b")]

    assert room_for(pod(cpu="2", priority=9), [node("a"), node("b")], placed) == ("a", ["shop/db"])
    assert room_for(pod(cpu="2", priority=9), [node("a"), node("b")], placed, [budget]) == ("b", ["shop/web"])


def test_preemption_says_why_it_does_not_help():
    nodes = [node("a"), node("b", unschedulable=True), node("c", cpu="1")]

    assert room_for(pod(cpu="4", priority=9), nodes, [(pod("x", cpu="1", priority=9), "a")]) == (
        "0/3 nodes are available: 1 No preemption victims found for incoming pod, "
        "2 Preemption is not helpful for scheduling."
    )


def test_kept_results_do_not_change_a_decision():
    snapshot = Snapshot()
    for number in range(6):
        snapshot.update(f"n{number}", node(f"n{number}", cpu="2", labels={"disk": "hdd"}))
    kept, new = (Framework(tuple(plugin() for plugin in PLUGINS), Rng(1, "test")) for _ in range(2))
    changes = {
        5: ("n0", node("n0", cpu="8", labels={"disk": "hdd"})),
        9: ("n1", node("n1", taints=[{"key": "slow", "effect": "PreferNoSchedule"}])),
        13: ("n2", node("n2", unschedulable=True)),
        17: ("n3", None),
        20: ("n3", node("n3")),
    }
    on_hdd = {"matchExpressions": [{"key": "disk", "operator": "In", "values": ["hdd"]}]}
    required = {"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": [on_hdd]}}
    preferred = {"preferredDuringSchedulingIgnoredDuringExecution": [{"weight": 9, "preference": on_hdd}]}
    specs = (
        {},
        {"nodeSelector": {"disk": "hdd"}},
        {"tolerations": [{"key": "slow", "operator": "Exists"}]},
        {"affinity": {"nodeAffinity": required}},
        {"affinity": {"nodeAffinity": preferred}},
        {"containers": [{"name": "c", "ports": [{"containerPort": 80, "hostPort": 80}]}]},
        {"containers": [{"name": "c"}]},
    )
    for number in range(28):
        snapshot.update(*changes.get(number, ("n5", node("n5"))))
        wanted = pod(f"p{number}", cpu="300m", **specs[number % len(specs)])
        cycle = Cycle(snapshot, snapshot.known_nodes(), {}, {}, Volumes({}))
        choice = kept.choose(wanted, cycle)
        results, snapshot.results = snapshot.results, {}

        assert choice == new.choose(wanted, cycle)
        snapshot.results = results
        snapshot.place(wanted, choice.node)
