"""What a scenario is played on, and the simulated cluster that runs in this process, in cluster time."""

import json
import re
from abc import ABC, abstractmethod
from collections.abc import Callable
from functools import cache
from typing import Any

import orjson

from k8sarch.cluster import (
    ApiAnswered,
    ApiCall,
    ApiStreamed,
    ApiStreamEnded,
    Change,
    Cluster,
    Command,
    Document,
    Script,
    TerminalPrinted,
    parse_command,
    parse_spec,
    seconds,
)
from k8sarch.cluster.apiserver.authentication import ADMINS, MASTERS
from k8sarch.cluster.installation import pki
from tests.differential.resources import path_of

Handler = Callable[[str, Document], None]  # takes ADDED, MODIFIED or DELETED, and the object
KUBECTL_TIMEOUT = 150  # seconds
OF_KUBEADM = re.compile(r"kubeadm.*|kubelet-config|cluster-info|kube-proxy|kindnet|(system:)?coredns")
NO_END = ("kubectl did not end", 1)


class Target(ABC):
    """A cluster with the workers worker-1 to worker-3."""

    @abstractmethod
    def now(self) -> float:
        """Return the cluster's time in seconds since some start."""

    @abstractmethod
    def sleep(self, duration: float) -> None:
        """Let so many of the cluster's seconds pass."""

    @abstractmethod
    def call(self, method: str, path: str, body: Any = None) -> tuple[int, Document]:
        """Send a request as the administrator. Returns the status code and the body."""

    @abstractmethod
    def watch(self, resource: str, namespace: str, handle: Handler) -> Callable[[], None]:
        """Report every object that exists, and every later change. Returns a function that stops this."""

    @abstractmethod
    def kubectl(self, arguments: str, manifests: str = "") -> tuple[str, int]:
        """Run kubectl, with `manifests` as its input if there are any. Returns its output and exit code."""

    @abstractmethod
    def set_power(self, node: str, is_on: bool) -> None: ...

    def items(self, resource: str, namespace: str = "") -> list[Document]:
        return self.call("GET", path_of(resource, namespace))[1].get("items") or []

    def remove_kubeadm_objects(self) -> None:
        """Make a simulated cluster like the recorded one, which was not installed by kubeadm: its control
        plane runs outside of any node, and it has no add-ons. The static pods go on running."""
        admins = {"op": "add", "path": "/subjects/-", "value": {"kind": "Group", "name": ADMINS}}
        self.kubectl(f"patch clusterrolebinding cluster-admin --type=json -p '{json.dumps([admins])}'")
        self.kubectl("delete nodes -l node-role.kubernetes.io/control-plane")
        self.kubectl("delete daemonsets,deployments --all -n kube-system")
        self.kubectl("delete pods --all -n kube-system --force")
        for resource in (
            "configmaps",
            "serviceaccounts",
            "roles",
            "rolebindings",
            "clusterroles",
            "clusterrolebindings",
        ):
            for metadata in (each["metadata"] for each in self.items(resource)):
                if OF_KUBEADM.fullmatch(metadata["name"]):
                    self.call(
                        "DELETE", f"{path_of(resource, metadata.get('namespace', ''))}/{metadata['name']}"
                    )
        self.add_dns_pods()
        self.sleep(10)

    def add_dns_pods(self) -> None:
        """Create the two pods that stood for CoreDNS in the recorded cluster."""
        labels = {"k8s-app": "kube-dns"}
        resources = {"requests": {"cpu": "100m", "memory": "70Mi"}, "limits": {"memory": "170Mi"}}
        container = {"name": "coredns", "image": "coredns/coredns", "resources": resources}
        pod = {"priorityClassName": "system-cluster-critical", "containers": [container]}
        template = {"metadata": {"labels": labels}, "spec": pod}
        spec = {"replicas": 2, "selector": {"matchLabels": labels}, "template": template}
        self.call(
            "POST", path_of("deployments", "kube-system"), {"metadata": {"name": "coredns"}, "spec": spec}
        )


def input_flags(arguments: str) -> list[str]:
    """The flags with which kubectl reads manifests. Without validation, it need not download the schemas."""
    validates = {"create", "apply", "replace"} & set(arguments.split())
    return [*(["--validate=false"] if validates else []), "-f", "-"]


def power_command(node: str, is_on: bool) -> str:
    return f"{'heal' if is_on else 'fault'} power_off machine={node}"


def sign_in_as_master(cluster: Cluster) -> None:
    """Put the terminal's administrator into system:masters, like the one who made the recordings."""
    read = cluster.world.machine("cp-1").files.content
    credentials = pki.embed(*pki.sign(read, pki.Profile("kubernetes-admin", (MASTERS,)), "recorded", 0))
    server = pki.server_url(cluster.configuration, "cp-1")
    text = pki.kubeconfig_text(read, server, "kubernetes-admin", credentials)
    cluster.workstation_process("kubectl").shell.files.write(pki.HOME_CONFIG, text)


@cache
def _fresh_cluster(seed: int) -> bytes:
    """A checkpoint of the cluster that `runcluster` starts, without what the recorded one lacks."""
    spec = parse_spec(
        {
            "control_planes": 3,
            "workers": 3,
            "zones": 1,
            "seed": seed,
            "app": "none",
        }
    )
    cluster = Cluster(spec, keeps_history=False)
    cluster.run(seconds(10))
    InProcess(cluster=cluster).remove_kubeadm_objects()
    sign_in_as_master(cluster)
    return cluster.checkpoint()


class InProcess(Target):
    """A fresh simulated cluster, with the kubectl of the page."""

    def __init__(self, seed: int = 1, cluster: Cluster | None = None) -> None:
        self.cluster = cluster or Cluster.from_checkpoint(_fresh_cluster(seed))
        self._calls = 0
        self._answer: ApiAnswered | TerminalPrinted | None = None
        self._watches: dict[int, Handler] = {}

    def now(self) -> float:
        return self.cluster.now / seconds(1)

    def sleep(self, duration: float) -> None:
        self.cluster.run(self.cluster.now + round(duration * seconds(1)))
        for change in self.cluster.take_changes():
            self._take(change)

    def _take(self, change: Change) -> None:
        match fact := change.fact:
            case ApiAnswered() | TerminalPrinted():
                self._answer = fact
            case ApiStreamed() if fact.call in self._watches:
                self._watches[fact.call](fact.type, _copy(fact.document))
            case ApiStreamEnded() if fact.call in self._watches:
                raise RuntimeError("the cluster ended a watch")

    def call(self, method: str, path: str, body: Any = None) -> tuple[int, Document]:
        self._calls += 1
        answer = self._execute(ApiCall(self._calls, method, path, body))
        assert isinstance(answer, ApiAnswered), f"no answer to {method} {path}"
        return answer.code, _copy(answer.body)

    def watch(self, resource: str, namespace: str, handle: Handler) -> Callable[[], None]:
        call = self._calls + 1
        self._watches[call] = handle
        self.call("GET", f"{path_of(resource, namespace)}?watch=1&timeoutSeconds=1800")

        def stop() -> None:
            del self._watches[call]

        return stop

    def kubectl(self, arguments: str, manifests: str = "") -> tuple[str, int]:
        line = f"kubectl {arguments}"
        script = Script(f"{line} {' '.join(input_flags(arguments))} <<'END'\n{manifests}\nEND")
        answer = self._execute(script if manifests else parse_command(line))
        return (answer.text, answer.exit_code) if isinstance(answer, TerminalPrinted) else NO_END

    def set_power(self, node: str, is_on: bool) -> None:
        self.cluster.execute(parse_command(power_command(node, is_on)))

    def _execute(self, command: Command) -> ApiAnswered | TerminalPrinted | None:
        self._answer, end = None, self.now() + KUBECTL_TIMEOUT
        self.cluster.execute(command)
        while self._answer is None and self.now() < end:
            self.sleep(0.01)
        return self._answer


def _copy(document: Document) -> Document:
    """The document as a client gets it over the network."""
    return orjson.loads(orjson.dumps(document))
