"""What the editor offers at the cursor of an unfinished manifest."""

import pytest

from k8sarch.cluster import Cluster, ClusterSpec
from k8sarch.explain.completion import unchanged_files
from k8sarch.explain.manifest_fields import suggest_fields
from k8sarch.explain.manifest_problems import find_problems

POD = "apiVersion: v1\nkind: Pod\nspec:\n"


@pytest.fixture(scope="module")
def cluster() -> Cluster:
    return Cluster(ClusterSpec(control_planes=1, workers=1, zones=1, app="none"))


@pytest.mark.parametrize(
    ("text", "place", "first"),
    [
        ("", "", ["apiVersion", "kind", "metadata"]),
        ("apiVersion: apps/v1\nkind: D", "kind", ["DaemonSet", "Deployment"]),
        ("kind: Deployment\napiVersion: ", "apiVersion", ["apps/v1"]),
        (f"{POD}  containers:\n  - name: a\n    ima", "spec.containers", ["image", "imagePullPolicy"]),
        (f"{POD}  containers:\n  - name: a\n    image: b\n    image", "spec.containers", ["imagePullPolicy"]),
        (f"{POD}  containers:\n    - name: a\n  hostN", "spec", ["hostNetwork"]),
        (f"{POD}  hostNetwork: ", "spec.hostNetwork", ["false", "true"]),
        (f"{POD}---\nkind: ConfigMap\nim", "", ["immutable"]),
        (f"{POD}  nothing:\n    ", "spec.nothing", []),
        (f"{POD}  # a comment", "", []),
        ("[{", "", []),
    ],
)
def test_what_fits_at_the_cursor_is_offered(cluster, text, place, first):
    found = suggest_fields(cluster, text)
    assert found["place"] == place
    assert [each["name"] for each in found["fields"]][: len(first) or None] == first


def test_a_field_comes_with_its_type_and_help_and_needed_ones_come_first(cluster):
    field = suggest_fields(cluster, f"{POD}  ")["fields"][0]
    assert (field["name"], field["type"], field["needed"]) == ("containers", "[]Container", True)
    assert field["help"].startswith("List of containers belonging to the pod.")
    assert suggest_fields(cluster, f"{POD}  nodeName: ")["about"]["type"] == "string"


def test_problems_name_the_start_of_their_document(cluster):
    pod = "apiVersion: v1\nkind: Pod\n"
    unknown, wrong_type = find_problems(cluster, f"{pod}colour: red\n---\n{pod}spec: 3\n---\nkind: Other\n")

    assert unknown == {"start": 0, "message": 'unknown field "colour"'}
    assert wrong_type["start"] == 4 and "cannot unmarshal number" in wrong_type["message"]
    assert find_problems(cluster, "a: b\n c: d")[0]["message"].startswith("yaml: line 2:")


def test_a_file_of_a_lesson_is_no_longer_given_once_it_is_edited():
    cluster = Cluster(ClusterSpec(control_planes=1, workers=1, zones=1))
    cluster.workstation_process("kubectl").shell.keep_files((("edited.yaml", "mine"), ("read.yaml", "given")))
    given = dict.fromkeys(("edited.yaml", "read.yaml", "new.yaml"), "given")

    assert list(unchanged_files(cluster, given)) == ["read.yaml", "new.yaml"]
