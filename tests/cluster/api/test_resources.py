"""Each kind: its defaults, its rules, what kubectl prints of it."""

import pytest

from k8sarch.cluster.api.base64_fields import first_error
from k8sarch.cluster.api.errors import BadRequest
from k8sarch.cluster.api.field_rules import field_problems
from k8sarch.cluster.api.resources import BY_KIND, BY_PLURAL, RESOURCES, Deployment, Node, Pod, Service
from k8sarch.cluster.kernel.clock import seconds


def pod(**container):
    return {
        "metadata": {"name": "a", "namespace": "shop"},
        "spec": {"containers": [{"name": "c", "image": "x", **container}]},
    }


def problem_messages(view):
    return [str(problem) for problem in (*field_problems(type(view), view.document), *view.problems())]


def test_the_lists_agree():
    assert set(BY_PLURAL) == {kind.plural for kind in RESOURCES} and set(BY_KIND) == {
        kind.kind for kind in RESOURCES
    }


def test_defaults_once_are_defaults_for_ever():
    for kind, document in (
        (Pod, pod(ports=[{"containerPort": 80}], readinessProbe={"httpGet": {"port": 80}})),
        (Deployment, {"metadata": {"name": "a"}, "spec": {"template": pod()}}),
        (Service, {"metadata": {"name": "a"}, "spec": {"ports": [{"port": 80}]}}),
    ):
        once = kind.defaulted(document)
        assert kind.defaulted(once) == once
        assert kind.defaulted(once)["spec"] == once["spec"]


def test_the_defaults_of_a_container():
    filled = Pod.defaulted(pod(ports=[{"containerPort": 80}], resources={"limits": {"cpu": "1"}}))["spec"][
        "containers"
    ][0]

    assert filled["imagePullPolicy"] == "Always" and filled["ports"] == [
        {"containerPort": 80, "protocol": "TCP"}
    ]
    assert filled["resources"]["requests"] == {"cpu": "1"}
    assert Pod.defaulted(pod(image="x:1"))["spec"]["containers"][0]["imagePullPolicy"] == "IfNotPresent"


@pytest.mark.parametrize(
    "resources, quality",
    [
        ({}, "BestEffort"),
        ({"requests": {"cpu": "1"}}, "Burstable"),
        ({"limits": {"cpu": "1", "memory": "1Gi"}}, "Guaranteed"),
        ({"limits": {"cpu": "1"}}, "Burstable"),
    ],
)
def test_quality_of_service(resources, quality):
    assert Pod.defaulted(pod(resources=resources))["status"]["qosClass"] == quality


@pytest.mark.parametrize(
    "container, problem",
    [
        ({"name": ""}, "spec.containers[0].name: Required value"),
        ({"image": ""}, "spec.containers[0].image: Required value"),
        ({"name": "C_"}, 'spec.containers[0].name: Invalid value: "C_": a lowercase RFC 1123 label'),
        (
            {"imagePullPolicy": "x"},
            'imagePullPolicy: Unsupported value: "x": supported values: "Always", "IfNotPresent", "Never"',
        ),
        (
            {"ports": [{"containerPort": 0}]},
            "ports[0].containerPort: Required value",
        ),
        (
            {"resources": {"requests": {"cpu": "2"}, "limits": {"cpu": "1"}}},
            "must be less than or equal to cpu limit of 1",
        ),
        ({"livenessProbe": {}}, "livenessProbe: Required value: must specify a handler type"),
    ],
)
def test_what_is_wrong_with_a_container(container, problem):
    assert any(problem in line for line in problem_messages(Pod(pod(**container))))


def required_terms(*terms):
    return {
        "nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": [*terms]}}
    }


def expressions(operator, *values, part="matchExpressions"):
    return {part: [{"key": "metadata.name", "operator": operator, "values": values}]}


def spread(**parts):
    return [{"maxSkew": 1, "topologyKey": "zone", "whenUnsatisfiable": "DoNotSchedule", **parts}]


@pytest.mark.parametrize(
    "spec, problem",
    [
        ({"affinity": required_terms()}, "nodeSelectorTerms: Required value: must have at least one"),
        ({"affinity": required_terms(expressions("x"))}, "operator: Invalid value"),
        ({"affinity": required_terms(expressions("Gt"))}, "values: Required value: must be specified single"),
        ({"affinity": required_terms(expressions("In"))}, "values: Required value: must be specified when"),
        (
            {"affinity": required_terms(expressions("In", part="matchFields"))},
            "matchFields[0].values: Required value: must be only one value",
        ),
        (
            {
                "affinity": {
                    "nodeAffinity": {"preferredDuringSchedulingIgnoredDuringExecution": [{"weight": 0}]}
                }
            },
            "[0].weight: Invalid value: 0: must be in the range 1-100",
        ),
        ({"topologySpreadConstraints": spread(maxSkew=0)}, "maxSkew: Invalid value: 0: must be greater than"),
        ({"topologySpreadConstraints": spread(topologyKey="")}, "topologyKey: Required value"),
        ({"topologySpreadConstraints": spread(whenUnsatisfiable="x")}, "Unsupported value"),
        (
            {"topologySpreadConstraints": spread(labelSelector=expressions("x"))},
            "labelSelector.matchExpressions[0].operator: Invalid value",
        ),
    ],
)
def test_what_the_scheduler_cannot_use_is_refused(spec, problem):
    document = pod()

    assert any(
        problem in line for line in problem_messages(Pod({**document, "spec": {**document["spec"], **spec}}))
    )


@pytest.mark.parametrize(
    "container, spec, problem",
    [
        ({"volumeMounts": [{"name": "v", "mountPath": "/v"}]}, {}, 'volumeMounts[0].name: Not found: "v"'),
        (
            {"volumeMounts": [{"name": "v", "mountPath": "/v"}] * 2},
            {"volumes": [{"name": "v"}]},
            'volumeMounts[1].mountPath: Invalid value: "/v": must be unique',
        ),
        ({}, {"volumes": [{"name": "v"}] * 2}, 'spec.volumes[1].name: Duplicate value: "v"'),
        (
            {},
            {"initContainers": [{"name": "i", "image": "x", "lifecycle": {}}]},
            "spec.initContainers[0].lifecycle: Forbidden: may not be set for init containers without",
        ),
    ],
)
def test_mounts_and_init_containers_are_checked(container, spec, problem):
    document = pod(**container)

    assert any(
        problem in line for line in problem_messages(Pod({**document, "spec": {**document["spec"], **spec}}))
    )


def test_a_pod_in_one_word():
    def word(status, **metadata):
        view = Pod({"metadata": {"name": "a", **metadata}, "spec": {"containers": [{}]}, "status": status})
        return Pod.columns[2].cell(view, 0)

    waiting = {"containerStatuses": [{"state": {"waiting": {"reason": "CrashLoopBackOff"}}}]}
    assert word({}) == "Pending" and word({"phase": "Running"}) == "Running"
    assert word({"phase": "Running", **waiting}) == "CrashLoopBackOff"
    assert word({"phase": "Failed", "reason": "Evicted"}) == "Evicted"
    assert (
        word({"phase": "Failed", "containerStatuses": [{"state": {"terminated": {"exitCode": 3}}}]})
        == "ExitCode:3"
    )
    assert word({"phase": "Running"}, deletionTimestamp="x") == "Terminating"


def test_a_pod_with_init_containers_in_its_columns():
    def cells(*inits, main, initialized="False"):
        names = [{"name": "one"}, {"name": "helper", "restartPolicy": "Always"}]
        status = {
            "phase": "Pending",
            "conditions": [{"type": "Initialized", "status": initialized}],
            "initContainerStatuses": [
                {"name": each["name"], **state} for each, state in zip(names, inits, strict=True)
            ],
            "containerStatuses": [{"name": "main", "state": main}],
        }
        spec = {"initContainers": names, "containers": [{"name": "main"}]}
        view = Pod({"metadata": {"name": "a"}, "spec": spec, "status": status})
        return tuple(column.cell(view, 0) for column in Pod.columns[1:3])

    waits = {"state": {"waiting": {"reason": "PodInitializing"}}}
    done = {"state": {"terminated": {"exitCode": 0, "reason": "Completed"}}}
    failed = {"state": {"terminated": {"exitCode": 1, "reason": "Error"}}}
    helps = {"state": {"running": {}}, "started": True, "ready": True}
    assert cells({"state": {"running": {}}}, waits, main=waits["state"]) == ("0/2", "Init:0/2")
    assert cells(failed, waits, main=waits["state"]) == ("0/2", "Init:Error")
    assert cells(done, waits, main=waits["state"]) == ("0/2", "Init:1/2")
    assert cells(done, helps, main=waits["state"], initialized="True") == ("1/2", "PodInitializing")
    assert cells(done, helps, main=failed["state"], initialized="True") == ("1/2", "Error")


def test_a_node_in_one_word():
    def word(**parts):
        return Node.columns[1].cell(Node({"metadata": {"name": "a"}, **parts}), 0)

    assert word() == "Unknown"
    assert word(status={"conditions": [{"type": "Ready", "status": "Unknown"}]}) == "NotReady"
    assert (
        word(status={"conditions": [{"type": "Ready", "status": "True"}]}, spec={"unschedulable": True})
        == "Ready,SchedulingDisabled"
    )


def test_every_kind_prints_a_bare_object():
    for kind in RESOURCES:
        bare = {"metadata": {"name": "a", "namespace": "b"}, "spec": {}, "involvedObject": {}}
        assert all(isinstance(column.cell(kind(bare), seconds(5)), str | int) for column in kind.columns)


def test_a_rolling_update_must_be_able_to_roll():
    def problems(**strategy):
        document = {
            "metadata": {"name": "a"},
            "spec": {
                "selector": {"matchLabels": {"a": "b"}},
                "strategy": strategy,
                "template": {
                    "metadata": {"labels": {"a": "b"}},
                    "spec": {"containers": [{"name": "c", "image": "x"}]},
                },
            },
        }
        return problem_messages(Deployment(Deployment.defaulted(document)))

    assert problems() == []
    assert problems(rollingUpdate={"maxSurge": 0, "maxUnavailable": 0}) == [
        "spec.strategy.rollingUpdate.maxUnavailable: Invalid value: 0: may not be 0 when `maxSurge` is 0"
    ]
    assert "valid percent" in problems(rollingUpdate={"maxSurge": "x%"})[0]
    assert (
        problems(type="Recreate", rollingUpdate={"maxSurge": 1}) == []
        or "may not be specified" in problems(type="Recreate", rollingUpdate={"maxSurge": 1})[0]
    )


def test_a_secret_encodes_what_was_given_as_text():
    secret = BY_KIND["Secret"]
    document = secret.defaulted({"data": {"a": "eA=="}, "stringData": {"b": "é"}})

    assert document == {"type": "Opaque", "data": {"a": "eA==", "b": "w6k="}}
    assert secret.defaulted(document) == document
    with pytest.raises(BadRequest, match="illegal base64 data at input byte 2"):
        secret.check_decoded({"data": {"a": "no base64"}})


@pytest.mark.parametrize(
    ("text", "at"),
    [
        ("eA==", None),
        ("eA\n==\n", None),
        ("eA", 0),
        ("eHh4e", 4),
        ("e===", 1),
        ("eA=", 3),
        ("eA=x", 2),
        ("eA==eA", 4),
        ("mysecret!", 8),
    ],
)
def test_base64_is_decoded_as_in_go(text, at):
    assert first_error(text) == at


def test_an_ephemeral_container_has_the_rules_of_a_container():
    document = {"spec": {"ephemeralContainers": [{"name": "debug"}]}}

    assert [*map(str, field_problems(Pod, document))] == ["spec.ephemeralContainers[0].image: Required value"]


def test_a_rule_of_an_admission_policy_needs_operations():
    rule = {"apiGroups": [""], "apiVersions": ["v1"], "resources": ["pods"]}
    document = {"spec": {"matchConstraints": {"resourceRules": [rule]}}}

    [problem] = field_problems(BY_KIND["ValidatingAdmissionPolicy"], document)

    assert str(problem) == "spec.matchConstraints.resourceRules[0].operations: Required value"


def test_an_update_keeps_the_traffic_policy_of_a_service_with_external_addresses():
    old = {"spec": {"type": "ClusterIP", "externalIPs": ["192.0.2.1"], "externalTrafficPolicy": "Local"}}

    new = Service.prepare_for_update({"spec": {**old["spec"], "selector": {"app": "web"}}}, old)

    assert new["spec"]["externalTrafficPolicy"] == "Local"
