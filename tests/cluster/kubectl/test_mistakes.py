"""What beginners mistype is answered in the words of the real kubectl 1.32. Nothing stops the cluster."""

import json

import pytest

from k8sarch.cluster import Cluster, ClusterSpec
from k8sarch.cluster.commands import parse_command
from k8sarch.cluster.kernel.clock import seconds
from k8sarch.cluster.kernel.facts import TerminalPrinted

SEE = "\nSee 'kubectl {} -h' for help and examples"
OLD = '{"apiVersion": "batch/v1beta1", "kind": "CronJob", "metadata": {"name": "old"}}'
NOTE = '{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "note"}}'
NO_OLD = (
    'error: resource mapping not found for name: "old" namespace: "" from "STDIN": '
    'no matches for kind "CronJob" in version "batch/v1beta1"\nensure CRDs are installed first'
)
ANY = {"type": "object", "x-kubernetes-preserve-unknown-fields": True}
MISTAKES = {
    "apply deployment.yaml": "error: Unexpected args: [deployment.yaml]" + SEE.format("apply"),
    f"apply -f - {OLD}": NO_OLD,
    f"create -f - [{OLD}, {NOTE}]": f"configmap/note created\n{NO_OLD}",
    'apply -f - {"kind": "Pod", "metadata": {"name": "x"}}': (
        'error: error validating "STDIN": error validating data: apiVersion not set; if you choose to ignore '
        "these errors, turn validation off with --validate=false"
    ),
    "get pods --server-print=false": (
        "error: this terminal lacks the flag --server-print of kubectl get. "
        'Your own kubectl has it: click "Connect kubectl" to use that.'
    ),
    "create deployment": 'error: required flag(s) "image" not set',
    "create pod x --image=nginx": "error: unknown flag: --image\nSee 'kubectl create --help' for usage.",
    "create service web": 'error: unknown command "web"' + SEE.format("create service"),
    "exec web": "error: you must specify at least one command for the container",
    "get pods -l a=b=c": (
        'Error from server (BadRequest): Unable to find "/v1, Resource=pods" that match label selector '
        '"a=b=c", field selector "": '
        "unable to parse requirement: found '', expected: identifier after ','"
    ),
    "logs web": 'error: error from server (NotFound): pods "web" not found in namespace "default"',
    "logs -l app=web": "No resources found in default namespace.",
    f"patch node x -p '{{\"a\":{'9' * 5_000}}}'": (
        "Error from server (BadRequest): a number has more digits than the server can read"
    ),
    "replace -f -": "error: no objects passed to replace",
    "rollout status": "error: required resource not specified",
    "run web": 'error: required flag(s) "image" not set',
    "scale deployment/web --replicas=3": 'error: no objects passed to scale deployments.apps "web" not found',
}


@pytest.fixture(scope="module")
def cluster():
    cluster = Cluster(ClusterSpec(seed=1, workers=1, control_planes=1, app="none"))
    cluster.run(seconds(5))
    return cluster


def answer(cluster, line):
    """What kubectl prints within a second."""
    cluster.take_changes()
    cluster.execute(parse_command(line))
    cluster.run(cluster.now + seconds(1))
    (printed,) = (
        change.fact.text for change in cluster.take_changes() if isinstance(change.fact, TerminalPrinted)
    )
    return printed


@pytest.mark.parametrize("line", MISTAKES)
def test_a_mistake_gets_the_error_of_kubectl(cluster, line):
    assert answer(cluster, f"kubectl {line}") == MISTAKES[line]


def test_custom_resources_of_any_shape_and_name_stop_no_command(cluster):
    definition = {
        "apiVersion": "apiextensions.k8s.io/v1",
        "kind": "CustomResourceDefinition",
        "metadata": {"name": "services.example.com"},
        "spec": {
            "group": "example.com",
            "scope": "Namespaced",
            "names": {"plural": "services", "kind": "Service", "shortNames": ["odd"]},
            "versions": [{"name": "v1", "served": True, "storage": True, "schema": {"openAPIV3Schema": ANY}}],
        },
    }
    odd = {"apiVersion": "example.com/v1", "kind": "Service", "metadata": {"name": "a"}}
    printed = [
        answer(cluster, f"kubectl {line}")
        for line in (
            f"apply -f - {json.dumps(definition)}",
            f"apply -f - {json.dumps({**odd, 'spec': {'template': 'x'}, 'status': 'lit'})}",
            "describe odd a",
            "explain odd",
            "api-resources --api-group=example.com -o name",
            "set image odd/a a=b",
            "logs odd/a",
            "wait --for=condition=Ready odd/a --timeout=0s",
        )
    ]

    assert printed[1] == "service.example.com/a created"
    assert "Status:      lit" in printed[2]
    assert "KIND:       Service" in printed[3]
    assert printed[4] == "services.example.com"
    assert printed[7].startswith("error: condition not met")
