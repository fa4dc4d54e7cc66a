"""The files in deploy/: the published schemas and our own API server accept the manifests, and the lesson
7.5 shows the same ones. No test builds the image or starts a container."""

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
from k8sarch.cli.programs import find_kubectl, find_postgresql
from tests.support.servers import ROOT
from tests.support.services import PostgreSQL
from tests.support.timeouts import TIMEOUT

DEPLOY = ROOT / "deploy"
BASE, DEMO = DEPLOY / "kubernetes" / "base", DEPLOY / "kubernetes" / "overlays" / "demo"
needs_kubectl = pytest.mark.needs("kubectl")


def loaded(path):
    return yaml.safe_load(path.read_text(encoding="utf-8"))


def base_settings():
    generator = loaded(BASE / "kustomization.yaml")["configMapGenerator"][0]
    return dict(literal.split("=") for literal in generator["literals"])


def rendered(folder):
    done = subprocess.run(
        [find_kubectl(), "kustomize", folder], capture_output=True, text=True, timeout=TIMEOUT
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
            [program, *options, *arguments], capture_output=True, text=True, timeout=2 * TIMEOUT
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

    assert {"Namespace", "Secret", "Deployment", "Job", "CronJob"} <= {
        document["kind"] for document in documents
    }
    for document in documents:
        schemas.validate(document, schemas.latest_version(), strict=True)


@needs_kubectl
@pytest.mark.server
def test_demo_runs_in_the_simulated_cluster_and_can_be_upgraded(kubectl, tmp_path):
    timeout = f"--timeout={TIMEOUT}s"

    def running():
        pods = json.loads(kubectl("get", "pods", "-l", "app!=k8sarch-migrate", "-o", "json"))["items"]
        return {pod["metadata"]["name"]: pod["metadata"]["labels"]["app"] for pod in pods}

    kubectl("apply", "-k", DEMO)
    kubectl("wait", "job/k8sarch-migrate", "--for=condition=Complete", timeout)
    kubectl("wait", "deployment/k8sarch", "--for=jsonpath={.status.readyReplicas}=3", timeout)
    kubectl("wait", "pods", "-l", "app!=k8sarch-migrate", "--for=condition=Ready", timeout)
    first = running()
    assert sorted(first.values()) == [*["k8sarch"] * 3, *["k8sarch-caddy"] * 2, "postgres", "valkey"]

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


def test_compose_bounds_memory_logs_and_hangs():
    services = loaded(DEPLOY / "compose.yaml")["services"]

    for name, service in services.items():
        assert service["mem_limit"] and service["logging"]["options"]["max-size"], name
        assert all("size=" in each for each in service.get("tmpfs", ())), name
        mounted = [each.partition(":")[0] for each in service.get("volumes", ()) if each.startswith("./")]
        assert all((DEPLOY / each).is_file() for each in mounted), name
    assert int(services["server-1"]["environment"]["K8SARCH_EXITS_IF_BLOCKED"]) > 0
    assert {"backup", "remove-old"} <= services.keys()


def test_a_process_whose_event_loop_hangs_in_c_exits():
    script = """
import asyncio
from k8sarch.site.monitoring import exit_if_blocked
loop = asyncio.new_event_loop()
exit_if_blocked(loop, 1)
loop.call_soon(sum, range(10**12))
loop.run_forever()
"""
    done = subprocess.run(
        [sys.executable, "-c", script], cwd=ROOT, capture_output=True, text=True, timeout=TIMEOUT
    )

    assert done.returncode == 1 and "Timeout" in done.stderr and "run_forever" in done.stderr


def test_daily_waits_for_its_hour_and_goes_on_after_a_failure(tmp_path):
    """Other programs stand in for the clock: it is 04:00, and the third sleep ends the script."""
    programs = {"date": "echo 1767240000", "sleep": "echo $1 >> slept; [ $(wc -l < slept) -lt 3 ]"}
    for name, text in programs.items():
        (tmp_path / name).write_text(f"#!/bin/sh\n{text}\n")
        (tmp_path / name).chmod(0o700)
    environment = {"PATH": f"{tmp_path}:{os.environ['PATH']}"}

    command = [shutil.which("sh"), DEPLOY / "daily.sh", "3", "false"]
    done = subprocess.run(command, cwd=tmp_path, env=environment, capture_output=True, text=True)

    assert (tmp_path / "slept").read_text().split() == [str(23 * 3600)] * 3
    assert done.stderr == "Failed with status 1: false\n" * 2


@pytest.mark.needs("PostgreSQL")
def test_backup_keeps_the_newest_dumps_and_removes_none_after_a_failure(tmp_path):
    folder, server = tmp_path / "backups", PostgreSQL(tmp_path / "postgresql.log")
    folder.mkdir()
    for day in (1, 2, 3):
        (folder / f"k8sarch-2020-01-0{day}.dump").touch()
    path = f"{os.path.dirname(find_postgresql('pg_dump'))}:{os.environ['PATH']}"

    def back_up(kept: str = "2") -> tuple[int, list]:
        environment = {"PATH": path, "DATABASE_URL": server.url, "BACKUPS_KEPT": kept}
        done = subprocess.run([shutil.which("sh"), BASE / "backup.sh", folder], env=environment)
        return done.returncode, sorted(folder.iterdir())

    try:
        failed, before = back_up()
        server.start().rows("CREATE TABLE marks AS SELECT 1 AS id")
        server.rows("CREATE TABLE sharding_process AS SELECT 1 AS id")
        status, (old, new) = back_up()
        mode, dump = new.stat().st_mode & 0o777, new.read_bytes()
        _status, unlimited = back_up(kept="0")
    finally:
        server.remove()

    assert failed and len(before) == 3
    assert (status, old.name, mode) == (0, "k8sarch-2020-01-03.dump", 0o600)
    assert b"CREATE TABLE public.marks" in dump
    assert b"COPY public.marks" in dump and b"COPY public.sharding_process" not in dump
    assert {old, new} <= set(unlimited)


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
