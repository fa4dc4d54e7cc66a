"""`kubectl kustomize` prints what the real one prints, byte for byte.

Each file in `kustomizations/` holds the files of one folder, and as `output` what the real kubectl printed
for it. To record that again: `python -m tests.cluster.kubectl.test_kustomize PATH_OF_KUBECTL`.
"""

import re
import shlex
import subprocess
import sys
import tempfile
from pathlib import Path

import pytest

from k8sarch.cluster import Cluster, ClusterSpec, seconds
from k8sarch.cluster.terminal.script import HOME
from tests.support.terminal import run

CASES = sorted((Path(__file__).parent / "kustomizations").glob("*.txt"))


def files_in(case: Path) -> dict[str, str]:
    _, *parts = re.split(r"(?m)^-- (\S+) --\n", case.read_text(encoding="utf-8"))
    return dict(zip(parts[::2], parts[1::2], strict=True))


@pytest.fixture(scope="module")
def checkpoint() -> bytes:
    cluster = Cluster(ClusterSpec(control_planes=1, workers=1, zones=1, seed=5, app="none"))
    cluster.run(seconds(10))
    return cluster.checkpoint()


def with_files(checkpoint: bytes, files: dict[str, str]) -> Cluster:
    cluster = Cluster.from_checkpoint(checkpoint)
    for name, text in files.items():
        run(cluster, f"mkdir -p {Path(name).parent}; printf %s {shlex.quote(text)} > {name}", 1)
    return cluster


@pytest.mark.parametrize("case", CASES, ids=lambda case: case.stem)
def test_the_output_is_that_of_the_real_kubectl(checkpoint, case):
    files = files_in(case)
    wanted = files.pop("output")

    assert run(with_files(checkpoint, files), "kubectl kustomize")[0] + "\n" == wanted


@pytest.mark.parametrize(
    ("fields", "words"),
    [
        ("replacements: []", "this terminal lacks the field replacements of Kustomize. Your own kubectl"),
        ("resources: [https://example.com/a]", "this terminal lacks the internet"),
        ("resources: [none.yaml]", "a/none.yaml: no such file or directory"),
        ("resources: [../pod.yaml]", "pod.yaml' is not in or below"),
        ("resources: [.]", "cycle detected"),
        ("resources: [pod.yaml, pod.yaml]", "already registered id: Pod.v1.[noGrp]/a.[noNs]"),
        ("resources: [kustomization.yaml]", "missing Resource metadata"),
        ("resources: [pod.yaml]\npatches: [{target: {name: (}, patch: '[{op: a}]'}]", "error parsing regexp"),
        ("resources: [pod.yaml]\npatches: [{target: {}, patch: '[{op: remove, path: /kind}]'}]", "missing"),
        ("configMapGenerator: [{name: a, behavior: merge}]", "does not exist; cannot merge or replace"),
    ],
)
def test_what_cannot_be_built_gets_an_error(checkpoint, fields, words):
    pod = "{apiVersion: v1, kind: Pod, metadata: {name: a}}"
    cluster = with_files(checkpoint, {"pod.yaml": pod, "a/pod.yaml": pod, "a/kustomization.yaml": fields})

    text, exit_code = run(cluster, "kubectl apply -k a")

    assert words in text and exit_code == 1


def test_bases_that_double_at_each_level_are_refused(checkpoint):
    files = {
        f"{level}/kustomization.yaml": f"resources: [../{level + 1}, ../{level + 1}]" for level in range(19)
    }
    cluster = with_files(checkpoint, {**files, "19/kustomization.yaml": "namePrefix: a"})

    assert run(cluster, "kubectl kustomize 0", 30)[0]


def record(kubectl: str, case: Path) -> None:
    files = files_in(case)
    files.pop("output", None)
    with tempfile.TemporaryDirectory() as folder:
        for name, text in files.items():
            Path(folder, name).parent.mkdir(exist_ok=True)
            Path(folder, name).write_text(text, encoding="utf-8")
        done = subprocess.run([kubectl, "kustomize"], cwd=folder, capture_output=True, text=True, check=False)
    files["output"] = (done.stderr + done.stdout).replace(folder, HOME)
    case.write_text("".join(f"-- {name} --\n{text}" for name, text in files.items()), encoding="utf-8")


if __name__ == "__main__":
    for each in CASES:
        record(sys.argv[1], each)
