"""Clusters in other processes, in real time, with the real kubectl: a control plane, or `runcluster`."""

import base64
import http.client
import json
import os
import secrets
import shlex
import ssl
import subprocess
import sys
import threading
import time
from collections.abc import Callable
from contextlib import closing, suppress
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

import yaml

from k8sarch.cluster import Document
from tests.differential.kubelets import PROVISIONER, Kubelets
from tests.differential.resources import path_of
from tests.differential.targets import KUBECTL_TIMEOUT, NO_END, Handler, Target, input_flags, power_command
from tests.support.services import free_port

MANAGE = Path(__file__).parents[2] / "manage.py"
START_TIMEOUT = 300  # seconds
API_SERVER_FLAGS = """--bind-address=127.0.0.1 --tls-cert-file=ca.crt --tls-private-key-file=ca.key
    --client-ca-file=ca.crt --token-auth-file=tokens.csv --authorization-mode=Node,RBAC
    --enable-admission-plugins=NodeRestriction --allow-privileged --service-cluster-ip-range=10.96.0.0/12
    --service-account-key-file=ca.key --service-account-signing-key-file=ca.key
    --service-account-issuer=https://kubernetes.default.svc.cluster.local"""
MANAGER_FLAGS = """--kubeconfig=manager.conf --use-service-account-credentials
    --service-account-private-key-file=ca.key --root-ca-file=ca.crt --cluster-signing-cert-file=ca.crt
    --cluster-signing-key-file=ca.key --allocate-node-cidrs --cluster-cidr=10.244.0.0/16 --kube-api-qps=100
    --kube-api-burst=200 --flex-volume-plugin-dir=plugins"""


class Remote(Target):
    """A cluster whose files are in `folder`. `binaries` is the folder with kubectl and the servers."""

    def __init__(self, folder: Path, binaries: Path) -> None:
        self.folder, self.binaries = folder, binaries
        self.kubeconfig = folder / "admin.conf"
        self.processes: list[subprocess.Popen[bytes]] = []
        self.is_stopped = False
        self._local = threading.local()  # each thread has its own connection

    def start(self) -> None:
        """Read the kubeconfig. A subclass starts its processes first."""
        config = yaml.safe_load(self.kubeconfig.read_text(encoding="utf-8"))
        cluster, user = config["clusters"][0]["cluster"], config["users"][0]["user"]
        self._host = urlsplit(cluster["server"]).netloc
        self._headers = {"Authorization": f"Bearer {user['token']}"}
        authority = base64.b64decode(cluster["certificate-authority-data"]).decode()
        self._tls = ssl.create_default_context(cadata=authority)

    def stop(self) -> None:
        self.is_stopped = True
        for process in self.processes:
            process.kill()
            process.wait()

    def spawn(self, name: str, *command: str | Path) -> None:
        with (self.folder / f"{name}.log").open("w") as log:
            self.processes.append(subprocess.Popen(command, stdout=log, stderr=log, cwd=self.folder))

    def wait_for(self, name: str, has_started: Callable[[], bool]) -> None:
        """Raises RuntimeError with the end of each log if a process has ended, or after START_TIMEOUT."""
        end = self.now() + START_TIMEOUT
        while self.now() < end and all(process.poll() is None for process in self.processes):
            with suppress(OSError):
                if has_started():
                    return
            self.sleep(0.5)
        logs = "".join(f"\n{log.name}: {log.read_text()[-600:]}" for log in self.folder.glob("*.log"))
        raise RuntimeError(f"{name} did not start{logs}")

    def now(self) -> float:
        return time.monotonic()

    def sleep(self, duration: float) -> None:
        time.sleep(duration)

    def _connect(self) -> http.client.HTTPSConnection:
        return http.client.HTTPSConnection(self._host, context=self._tls, timeout=200)

    def call(
        self, method: str, path: str, body: Any = None, media_type: str = "application/json"
    ) -> tuple[int, Document]:
        data = json.dumps(body) if isinstance(body, dict) else body
        for _ in range(3):  # the server may have closed an idle connection
            try:
                connection = self._local.connection = (
                    getattr(self._local, "connection", None) or self._connect()
                )
                connection.request(method, path, data, {**self._headers, "Content-Type": media_type})
                response = connection.getresponse()
                text = response.read()
                return response.status, json.loads(text) if text.startswith(b"{") else {}
            except (OSError, http.client.HTTPException):
                self._local.connection = None
        raise ConnectionError(f"no answer to {method} {path}")

    def watch(self, resource: str, namespace: str, handle: Handler) -> Callable[[], None]:
        path, ended = path_of(resource, namespace), threading.Event()
        listed = self.call("GET", path)[1]
        for item in listed.get("items") or []:
            handle("ADDED", item)

        def follow(version: str) -> None:
            while not (self.is_stopped or ended.is_set()):
                with closing(self._connect()) as connection, suppress(OSError, http.client.HTTPException):
                    query = f"?watch=1&timeoutSeconds=30&resourceVersion={version}"
                    connection.request("GET", path + query, None, self._headers)
                    for event in map(json.loads, connection.getresponse()):
                        if event.get("type", "ERROR") == "ERROR":  # a refusal has no type
                            version = "0"
                            self.sleep(0.5)
                            break
                        version = event["object"]["metadata"]["resourceVersion"]
                        handle(event["type"], event["object"])

        threading.Thread(target=follow, args=(listed["metadata"]["resourceVersion"],), daemon=True).start()
        return ended.set

    def kubectl_command(self, arguments: str) -> list[str]:
        files = [f"--kubeconfig={self.kubeconfig}", f"--cache-dir={self.folder / 'cache'}"]
        return [str(self.binaries / "kubectl"), *files, *shlex.split(arguments)]

    def kubectl(self, arguments: str, manifests: str = "") -> tuple[str, int]:
        try:
            done = subprocess.run(
                self.kubectl_command(arguments) + (input_flags(arguments) if manifests else []),
                input=manifests,
                env={**os.environ, "TZ": "UTC"},
                timeout=KUBECTL_TIMEOUT,
                text=True,
                capture_output=True,
                check=False,
            )
        except subprocess.TimeoutExpired:
            return NO_END
        return f"{done.stdout}\n{done.stderr}", done.returncode


class Runcluster(Remote):
    """The simulated cluster of `manage.py runcluster`."""

    def start(self) -> None:
        self.spawn("runcluster", sys.executable, MANAGE, "runcluster", "--kubeconfig", self.kubeconfig)
        self.wait_for("runcluster", lambda: "Ready" in (self.folder / "runcluster.log").read_text())
        super().start()
        self.remove_kubeadm_objects()

    def set_power(self, node: str, is_on: bool) -> None:
        self.call("POST", "/k8sarch/faults", power_command(node, is_on))


class ControlPlane(Remote):
    """etcd, API server, controller manager and scheduler on loopback, set up much as kubeadm does it."""

    def __init__(self, folder: Path, binaries: Path, workers: int = 3) -> None:
        super().__init__(folder, binaries)
        self.workers = workers

    def start(self) -> None:
        client, peer, port = f"http://127.0.0.1:{free_port()}", f"http://127.0.0.1:{free_port()}", free_port()
        self._write_credentials(port)
        self._run(
            "etcd",
            f"""--data-dir=etcd --unsafe-no-fsync --listen-client-urls={client}
            --advertise-client-urls={client} --listen-peer-urls={peer} --initial-advertise-peer-urls={peer}
            --initial-cluster=default={peer}""",
        )
        self._run(
            "kube-apiserver",
            f"""{API_SERVER_FLAGS} --etcd-servers={client} --secure-port={port}
            --advertise-address=192.168.0.101""",
        )
        super().start()
        self.wait_for("kube-apiserver", lambda: self.call("GET", "/readyz")[0] == 200)
        # Long leases keep a busy machine from ending the two processes.
        common = "--secure-port=0 --leader-elect-lease-duration=150s --leader-elect-renew-deadline=120s"
        self._run("kube-controller-manager", f"{common} {MANAGER_FLAGS}")
        self._run("kube-scheduler", f"{common} --kubeconfig=scheduler.conf")
        self._kubelets = Kubelets(self, self.workers)
        self._install_addons()

    def set_power(self, node: str, is_on: bool) -> None:
        self._kubelets.set_power(node, is_on)

    def _run(self, program: str, flags: str) -> None:
        self.spawn(program, self.binaries / program, *flags.split())

    def _write_credentials(self, port: int) -> None:
        command = """openssl req -x509 -newkey rsa:2048 -nodes -keyout ca.key -out ca.crt -days 3650
            -subj /CN=kubernetes -addext subjectAltName=IP:127.0.0.1"""
        subprocess.run(command.split(), cwd=self.folder, check=True, capture_output=True)
        cluster = {
            "server": f"https://127.0.0.1:{port}",
            "certificate-authority-data": base64.b64encode((self.folder / "ca.crt").read_bytes()).decode(),
        }
        rows = []
        for name, user, groups in (
            ("admin", "kubernetes-admin", ",system:masters"),
            ("manager", "system:kube-controller-manager", ""),
            ("scheduler", "system:kube-scheduler", ""),
        ):
            token = secrets.token_hex(16)
            rows.append(f"{token},{user},{groups}\n")
            config = {
                "apiVersion": "v1",
                "kind": "Config",
                "clusters": [{"name": "real", "cluster": cluster}],
                "users": [{"name": user, "user": {"token": token}}],
                "contexts": [{"name": "real", "context": {"cluster": "real", "user": user}}],
                "current-context": "real",
            }
            (self.folder / f"{name}.conf").write_text(json.dumps(config))
        (self.folder / "tokens.csv").write_text("".join(rows))

    def _install_addons(self) -> None:
        """Add what the simulated cluster has from the start: a default class, and two DNS pods."""
        is_default = {"storageclass.kubernetes.io/is-default-class": "true"}
        storage = {
            "metadata": {"name": "standard", "annotations": is_default},
            "provisioner": PROVISIONER,
            "volumeBindingMode": "WaitForFirstConsumer",
        }
        self.call("POST", path_of("storageclasses"), storage)
        self.add_dns_pods()
        self.wait_for(
            "coredns", lambda: self.items("deployments", "kube-system")[0]["status"].get("readyReplicas") == 2
        )
