"""The files in deploy/: the published schemas and our own API server accept the manifests, and the lesson
"How this site runs" shows the same ones. No test builds the image or starts a container."""

import json
import os
import re
import shutil
import subprocess
import sys

import pytest
import yaml
from kubernetes_validate import utils as schemas

from courses import catalogue
from k8sarch.cli.programs import find_kubectl
from tests.support.patience import PATIENCE
from tests.support.servers import ROOT

DEPLOY = ROOT / "deploy"
BASE, DEMO = DEPLOY / "kubernetes" / "base", DEPLOY / "kubernetes" / "overlays" / "demo"
needs_kubectl = pytest.mark.needs("kubectl")


def loaded(path):
    return yaml.safe_load(path.read_text(encoding="utf-8"))


def base_settings():
    [generator] = loaded(BASE / "kustomization.yaml")["configMapGenerator"]
    return dict(literal.split("=") for literal in generator["literals"])


def rendered(folder):
    done = subprocess.run(
        [find_kubectl(), "kustomize", folder], capture_output=True, text=True, timeout=PATIENCE
    )
    assert (done.returncode, done.stderr) == (0, "")
    return list(yaml.safe_load_all(done.stdout))


def documented_overlay(folder):
    """Write the overlay that the documentation gives to operators, beside a copy of the base."""
    text = (ROOT / "docs/how-to/kubernetes.md").read_text(encoding="utf-8")
    shutil.copytree(BASE, folder / "base")
    overlay = folder / "overlays" / "school"
    overlay.mkdir(parents=True)
    for name, content in re.findall(r"```\w+\n# ([\w.]+)\n(.*?)```", text, re.DOTALL):
        (overlay / name).write_text(content)
    return overlay


@pytest.fixture
def kubectl(tmp_path):
    """A function that runs the real kubectl against a new simulated cluster, and returns its output."""
    program, kubeconfig = find_kubectl(), tmp_path / "kubeconfig"
    # Not at full speed: the finished Job must still be there when the test asks for it.
    command = [sys.executable, ROOT / "manage.py", "runcluster", "--speed", "5", "--kubeconfig", kubeconfig]
    environment = {**os.environ, "K8SARCH_NO_VENV": "1"}

    def run(*arguments):
        options = ["--kubeconfig", kubeconfig, "--cache-dir", tmp_path / "cache", "-n", "k8sarch-demo"]
        done = subprocess.run(
            [program, *options, *arguments], capture_output=True, text=True, timeout=2 * PATIENCE
        )
        # Pod Security prints its warnings there.
        assert (done.returncode, done.stderr) == (0, "")
        return done.stdout

    with subprocess.Popen(command, env=environment, stdout=subprocess.PIPE, text=True) as process:
        try:
            assert any(line.startswith("Ready ") for line in process.stdout)
            yield run
        finally:
            process.terminate()


@needs_kubectl
@pytest.mark.slow
@pytest.mark.parametrize("overlay", ["demo", "readme"])
def test_overlay_matches_the_published_schemas(overlay, tmp_path):
    documents = rendered(DEMO if overlay == "demo" else documented_overlay(tmp_path))

    assert {"Namespace", "Secret", "Deployment", "Job"} <= {document["kind"] for document in documents}
    for document in documents:
        schemas.validate(document, schemas.latest_version(), strict=True)


@needs_kubectl
@pytest.mark.server
def test_demo_runs_in_the_simulated_cluster_and_can_be_upgraded(kubectl, tmp_path):
    timeout = f"--timeout={PATIENCE}s"

    def running():
        pods = json.loads(kubectl("get", "pods", "-l", "app!=k8sarch-migrate", "-o", "json"))["items"]
        return {pod["metadata"]["name"]: pod["metadata"]["labels"]["app"] for pod in pods}

    kubectl("apply", "-k", DEMO)
    kubectl("wait", "job/k8sarch-migrate", "--for=condition=Complete", timeout)
    kubectl("wait", "deployment/k8sarch", "--for=jsonpath={.status.readyReplicas}=3", timeout)
    kubectl("wait", "pods", "-l", "app!=k8sarch-migrate", "--for=condition=Ready", timeout)
    first = running()
    assert sorted(first.values()) == ["k8sarch", "k8sarch", "k8sarch", "postgres", "valkey"]

    kubectl("apply", "-k", DEMO)
    assert running() == first
    assert kubectl("get", "deployment/k8sarch", "-o", "jsonpath={.spec.replicas}") == "3"

    # The documented upgrade: a new image changes the template of the Job, which is immutable.
    upgraded = shutil.copytree(DEPLOY / "kubernetes", tmp_path / "kubernetes") / "overlays" / "demo"
    kustomization = upgraded / "kustomization.yaml"
    kustomization.write_text(kustomization.read_text().replace("newTag: dev", "newTag: next"))
    kubectl("delete", "job/k8sarch-migrate", "--ignore-not-found")
    kubectl("apply", "-k", upgraded)
    kubectl("wait", "job/k8sarch-migrate", "--for=condition=Complete", timeout)
    assert "successfully rolled out" in kubectl("rollout", "status", "deployment/k8sarch", timeout)


def test_grace_period_exceeds_the_drain_timeout():
    pod = loaded(BASE / "deployment.yaml")["spec"]["template"]["spec"]
    server = loaded(DEPLOY / "compose.yaml")["services"]["server-1"]

    # The lesson names these two numbers.
    assert (base_settings()["K8SARCH_LEAVES_WITHIN"], pod["terminationGracePeriodSeconds"]) == ("7200", 7260)
    assert server["environment"]["K8SARCH_LEAVES_WITHIN"].endswith(":-7200}")
    assert server["stop_grace_period"] == "7260s"


def test_build_context_contains_exactly_what_the_image_copies():
    lines = re.findall(r"^COPY (?!--from)(.+) \S+$", (DEPLOY / "Containerfile").read_text(), re.MULTILINE)
    copied = set(" ".join(lines).split())
    sent = re.findall(r"^!(.+)$", (DEPLOY / "Containerfile.dockerignore").read_text(), re.MULTILINE)

    assert sorted(copied) == sorted(sent)
    assert [name for name in copied if not (ROOT / name).exists()] == []


def test_lesson_matches_the_base_manifests_and_settings():
    course = catalogue.read(catalogue.CONTENT)
    lesson = course.numbered("7.5")
    names = ("deployment", "service", "autoscaler", "budget")
    manifests = "---\n".join((BASE / f"{name}.yaml").read_text(encoding="utf-8") for name in names)
    [settings] = course.clusters[lesson.cluster]["objects"]

    assert lesson.files["servers.yaml"].strip() == manifests.strip(), "copy the files into the lesson"
    assert settings["data"] == base_settings()
