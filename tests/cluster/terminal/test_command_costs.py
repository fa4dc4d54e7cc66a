"""No line in the terminal makes one event expensive, or raises an exception."""

import json
import shlex
from difflib import unified_diff

import orjson
import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from k8sarch.cluster import ApiCall, Cluster, ClusterSpec, changes_nothing, parse_typed_command, seconds
from k8sarch.cluster.kernel.cost import EVENT_COST_MAX
from k8sarch.cluster.kubectl.parser import TOO_LONG, UsageError, split_words
from k8sarch.cluster.kubectl.printers import OUTPUT_MAX, aligned, document_text
from k8sarch.cluster.kubectl.verb import TOO_LARGE
from k8sarch.cluster.kubectl.verbs import VERBS
from k8sarch.cluster.kubectl.verbs.diff import diff_hunks
from k8sarch.cluster.terminal.terminal import NO_PROCESS, RUNNING_MAX
from tests.bench.verbs import LINES, find_verb
from tests.cluster.runtime.worlds import costliest_event

pytestmark = pytest.mark.slow

NAMES = [f"a{number}" for number in range(200)]
CONFIG_MAPS = {
    "text": "an ordinary line of text\n" * 30_000,
    "tabs": "\t" * 5_000,
    "wide": "x" * 100_000 + "\tb\n" + "a\tb\n" * 5_000,
}
SCHEMA = {
    "type": "object",
    "x-kubernetes-preserve-unknown-fields": True,
    "properties": {"size": {"type": "integer", "enum": [1, 2]}},
}
OBJECTS = [
    *(
        ("api/v1/namespaces/default/configmaps", "ConfigMap", name, {"data": {"a": text}})
        for name, text in CONFIG_MAPS.items()
    ),
    (
        "apis/rbac.authorization.k8s.io/v1/clusterroles",
        "ClusterRole",
        "product",
        {"rules": [dict.fromkeys(("apiGroups", "resources", "resourceNames", "verbs"), NAMES)]},
    ),
    (
        "apis/apiextensions.k8s.io/v1/customresourcedefinitions",
        "CustomResourceDefinition",
        "things.a.io",
        {
            "spec": {
                "group": "a.io",
                "scope": "Cluster",
                "names": {"plural": "things", "kind": "Thing"},
                "versions": [
                    {"name": "v1", "served": True, "storage": True, "schema": {"openAPIV3Schema": SCHEMA}}
                ],
            }
        },
    ),
    ("apis/a.io/v1/things", "Thing", "odd", dict.fromkeys(("rows", "text", "response", "object"), 1)),
]


@pytest.fixture(scope="module")
def checkpoint() -> bytes:
    cluster = Cluster(ClusterSpec(control_planes=1, workers=1, zones=1, seed=5, app="none"))
    cluster.run(seconds(20))
    cluster.execute(parse_typed_command("run box --image=busybox -- sleep 9999"))
    for path, kind, name, fields in OBJECTS:
        version = "v1" if path.startswith("api/") else "/".join(path.split("/")[1:3])
        document = {"apiVersion": version, "kind": kind, "metadata": {"name": name}, **fields}
        cluster.execute(ApiCall(1, "POST", f"/{path}", document))
        cluster.run(cluster.now + seconds(3))
    return cluster.checkpoint()


@pytest.fixture
def cluster(checkpoint) -> Cluster:
    return Cluster.from_checkpoint(checkpoint)


def run(cluster: Cluster, line: str, wait: int = 2) -> str:
    """What a line prints."""
    cluster.take_changes()
    cluster.execute(parse_typed_command(line))
    assert costliest_event(cluster.world, cluster.now + seconds(wait)) < 1.1 * EVENT_COST_MAX
    (fact,) = [each.fact for each in cluster.take_changes() if type(each.fact).__name__ == "TerminalPrinted"]
    return fact.text


def manifest(version: str, kind: str) -> str:
    return orjson.dumps({"apiVersion": version, "kind": kind, "metadata": {"name": "a"}, "spec": 1}).decode()


@pytest.mark.parametrize(
    "line",
    [
        f"kubectl get pods{' ' * 2_000_000}x\nx",
        f"echo {'curl ' * 400_000}\n",
        f"kubectl {'x' * 2_000_000}",
        f"kubectl exec -{'it' * 30_000}",
        f"kubectl get pods -o 'jsonpath={{.a[?({' ' * 4_000}x)x]}}'",
    ],
    ids=lambda line: line[:20],
)
def test_a_line_is_read_in_linear_time(cluster, line):
    """With an expression that takes quadratic time, this would not end for hours."""
    assert changes_nothing(line)
    assert run(cluster, line)


ANSWERS = {
    "describe cm wide": TOO_LARGE,
    "describe clusterrole product": TOO_LARGE,
    f"get cm text -o jsonpath={'{.data}' * 500}": TOO_LARGE,
    f"get clusterroles -o jsonpath={{{'..' * 20}a}}": TOO_LARGE,
    f"wait clusterrole product --for=jsonpath={{{'..' * 20}a}}": TOO_LARGE,
    f"get cm -o custom-columns={'A:.data,' * 500}B:.kind": TOO_LARGE,
    f"get {'po,' * 20_000}po": TOO_LARGE,
    f"get {'a ' * 3_000}": TOO_LONG,
    f"get all {'a ' * 500}": "names at most",
    f"get cm -o jsonpath='{'{range @}' * 400}'": "ranges within each other",
    "get cm text -o yaml | grep -c ordinary": "30000",
    f"get cm -o go-template='{'{{range $.items}}' * 19}{'{{end}}' * 19}'": TOO_LARGE,
    f"get cm text -o go-template='{'{{.data}}' * 400}'": TOO_LARGE,
    f"get cm -o go-template='{{{{{'(' * 1_000}}}}}'": "max expression depth",
    f"get cm -o go-template='{'{{if 1}}' * 200}{'{{end}}' * 200}'": "maximum template depth",
    f"set image --local a=b -f - {manifest('apps/v1', 'Deployment')}": "cannot unmarshal number",
    f"expose --port=1 -f - {manifest('v1', 'Service')}": "cannot unmarshal number",
    "explain crd --recursive": "openAPIV3Schema",
    "describe cm tabs": "BinaryData",
    "get cm -o jsonpath='{.items[?(@.data<@.data)]}done'": "done",
    "get thing odd -o name --sort-by=.object": "thing.a.io/odd",
    "get --raw /apis/a.io/v1/things/odd": '"response":1',
    "explain things": "enum: 1, 2",
    f"port-forward box {'9' * 5_000}": "value out of range",
    "rollout status deployment/none --timeout=x": "invalid duration",
    """run a --image=a --overrides='{"metadata":null}' --dry-run=client -n a""": "Invalid JSON Patch",
    """run a --image=a --overrides='{"spec":{"containers":[1]}}' --dry-run=client""": "pod/a created",
    f"create --dry-run=client -f - {manifest('apps/v1', 'Deployment')}": "(dry run)",
    f"apply -f - {manifest('autoscaling/v1', 'HorizontalPodAutoscaler')}": "no matches for kind",
}


@pytest.mark.parametrize("line", ANSWERS, ids=lambda line: line[:40])
def test_a_hostile_line_gets_an_answer(cluster, line):
    assert ANSWERS[line] in run(cluster, line)


@pytest.mark.parametrize("place", ["kubectl exec box -- sh -c", "ssh cp-1", "bash -c"])
def test_a_long_loop_takes_cluster_time(cluster, place):
    assert run(cluster, f"{place} 'for i in $(seq 2500); do :; done; echo $i'", 70) == "2500"


def test_only_so_many_commands_run_at_once(cluster):
    for _ in range(RUNNING_MAX):
        cluster.execute(parse_typed_command("get pods -w"))

    assert run(cluster, "get nodes") == NO_PROCESS


def test_a_status_without_the_usual_fields_is_described(cluster):
    patch = '{"status":{"conditions":[{"type":"A","status":"True"}]}}'
    run(cluster, f"patch ns default --subresource=status -p '{patch}'")

    assert "LastTransitionTime" in run(cluster, "describe ns default")


def test_one_wide_cell_does_not_multiply_a_table():
    assert len(aligned([["x" * 100_000, "b"], *[["a", "b"]] * 1_000])) < 2 * OUTPUT_MAX


@settings(max_examples=300)
@given(st.text("ab \t\\'\"", max_size=10))
def test_words_are_split_as_shlex_splits_them(text):
    try:
        wanted = shlex.split(text)
    except ValueError:
        with pytest.raises(UsageError):
            split_words(text)
    else:
        assert split_words(text) == wanted


@settings(max_examples=100)
@given(st.text("abc", max_size=20), st.text("abc", max_size=20))
def test_a_difference_is_printed_as_difflib_prints_it(before, after):
    assert list(diff_hunks(list(before), list(after))) == list(unified_diff(before, after, lineterm=""))[2:]


def test_a_list_in_json_is_indented_by_four_spaces():
    items = [{"a": [1, {"b": " c\n"}], "d": {}}, {"e": []}]
    whole = {"apiVersion": "v1", "items": items, "kind": "List", "metadata": {"resourceVersion": ""}}

    assert document_text(items, False, "json") == json.dumps(whole, indent=4)


def test_many_descriptions_are_printed_in_several_events(cluster):
    labels = {f"l{number}": "v" for number in range(1_000)}
    for number in range(30):
        document = {"metadata": {"name": f"many-{number}", "labels": labels}}
        cluster.execute(ApiCall(number, "POST", "/api/v1/namespaces/default/configmaps", document))
    cluster.run(cluster.now + seconds(1))

    assert run(cluster, "kubectl describe cm many > /dev/null; echo $?") == "0"


def test_every_verb_is_in_the_benchmark():
    assert {find_verb(line) for line in LINES} == VERBS.keys()
