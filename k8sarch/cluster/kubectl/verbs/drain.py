"""`kubectl drain`: cordons a node, evicts its pods, and waits until they are gone.

Source: `k8s.io/kubectl/pkg/cmd/drain/drain.go`, `k8s.io/kubectl/pkg/drain/drain.go`, `filters.go`.

Simplified: one node at a time; without --timeout, it waits ten minutes, not forever.
"""

from ...api.resources import Node, Pod
from ...client.client import Reply
from ...kernel.clock import minutes, parse_duration, seconds
from ..parser import UsageError
from ..verb import REQUEST_TIMEOUT, Verb
from .cordon import node_name

POLL = seconds(1)
RETRY_TOO_MANY = seconds(5)
WAIT_MAX = minutes(10)
MIRROR = "kubernetes.io/config.mirror"
SWITCHES = ("ignore-daemonsets", "delete-emptydir-data", "force")


class Drain(Verb):
    """Evicts all pods from a node."""

    usage = (
        "kubectl drain NODE [--ignore-daemonsets] [--delete-emptydir-data] [--force] "
        "[--grace-period=SECONDS] [--timeout=30s]"
    )
    flags = (*SWITCHES, "grace-period", "timeout")

    def check(self) -> None:
        if len(self.arguments.words) != 1:
            raise UsageError("error: USAGE: drain NODE [flags]\nSee 'kubectl drain -h' for help and examples")
        self.node = node_name(self.arguments.words[0])
        self.grace = self.arguments.number("grace-period")
        self.timeout = self.arguments.flags.get("timeout", "0s")
        try:
            self.time_limit = parse_duration(self.timeout) or WAIT_MAX
        except ValueError as error:
            raise UsageError(
                f'error: invalid argument "{self.timeout}" for "--timeout" flag: '
                f'time: invalid duration "{self.timeout}"\n'
                "See 'kubectl drain --help' for usage."
            ) from error
        self.remaining: dict[str, str] = {}  # key of each pod that is not gone yet → its uid
        self.deadline = 0

    def begin(self) -> None:
        self.client.get(
            "nodes", self.node, None, then=self.got_node, because=self.because, timeout=REQUEST_TIMEOUT
        )

    def got_node(self, reply: Reply, _: object) -> None:
        """Cordon the node, unless it already is."""
        if not reply.ok:
            self.print_refusal(reply)
            self.end()
        elif Node.unschedulable.of(reply.body):
            self.output(f"node/{self.node} already cordoned")
            self.list_pods()
        else:
            self.client.patch(
                "nodes",
                self.node,
                None,
                {"spec": {"unschedulable": True}},
                kind="strategic",
                then=self.cordoned,
                because=self.because,
                timeout=REQUEST_TIMEOUT,
            )

    def cordoned(self, reply: Reply, _: object) -> None:
        """Handle the reply to the cordon."""
        if reply.ok:
            self.output(f"node/{self.node} cordoned")
            self.list_pods()
        else:
            self.print_refusal(reply)
            self.end()

    def list_pods(self) -> None:
        """List the pods on the node."""
        self.client.list(
            "pods",
            None,
            {"fieldSelector": f"spec.nodeName={self.node}"},
            then=self.listed,
            because=self.because,
            timeout=REQUEST_TIMEOUT,
        )

    def listed(self, reply: Reply, _: object) -> None:
        """Evict the pods, or report why this is not allowed."""
        if not reply.ok:
            self.print_refusal(reply)
            self.end()
            return
        pods = [pod for pod in map(Pod, reply.body["items"]) if MIRROR not in pod.annotations]
        given = [switch for switch in SWITCHES if self.arguments.has(switch)]
        reasons, warnings = check_evictable(pods, given)
        if reasons:
            self.give_up(reasons)
            return
        if warnings:
            self.output(f"Warning: {'; '.join(warnings)}")
        self.deadline = self.kubectl.world.now + self.time_limit
        for pod in pods:
            if not is_daemon(pod):
                self.remaining[pod.key] = pod.uid
        for key in list(self.remaining):
            self.evict(key)
        self.end_if_empty()

    def give_up(self, reasons: list[str]) -> None:
        """Report why the node is not drained. It stays cordoned."""
        self.remaining.clear()
        why = reasons[0] if len(reasons) == 1 else f"[{', '.join(reasons)}]"
        self.print_error(
            f'error: unable to drain node "{self.node}" due to error: {why}, continuing command...'
        )
        self.print_error(f"There are pending nodes to be drained:\n {self.node}")
        self.fail("\n".join(reasons))

    def evict(self, key: str) -> None:
        """Send the eviction of one pod."""
        if key not in self.remaining:
            return
        namespace, _, name = key.partition("/")
        self.output(f"evicting pod {key}")
        options = {} if self.grace is None or self.grace < 0 else {"gracePeriodSeconds": self.grace}
        eviction = {
            "apiVersion": "policy/v1",
            "kind": "Eviction",
            "metadata": {"name": name, "namespace": namespace},
            "deleteOptions": options,
        }
        self.client.create(
            "pods",
            eviction,
            namespace,
            name,
            "eviction",
            then=self.evicted,
            argument=key,
            because=self.because,
            timeout=REQUEST_TIMEOUT,
        )

    def evicted(self, reply: Reply, key: str) -> None:
        """Handle the reply to an eviction. If there were too many requests, retry later."""
        if key not in self.remaining:
            return
        namespace, _, name = key.partition("/")
        if reply.reason == "TooManyRequests" and self.kubectl.world.now < self.deadline:
            self.output(
                f'error when evicting pods/"{name}" -n "{namespace}" (will retry after 5s): {reply.message}'
            )
            self.kubectl.after(RETRY_TOO_MANY, self.evict, key, self.because)
        elif reply.ok or reply.reason == "NotFound":
            self.check_pod(key)
        else:
            self.give_up([f'error when evicting pods/"{name}" -n "{namespace}": {reply.message}'])

    def check_pod(self, key: str) -> None:
        """Check whether the pod still exists."""
        if key in self.remaining:
            namespace, _, name = key.partition("/")
            self.client.get(
                "pods",
                name,
                namespace,
                then=self.pod_checked,
                argument=key,
                because=self.because,
                timeout=REQUEST_TIMEOUT,
            )

    def pod_checked(self, reply: Reply, key: str) -> None:
        """The pod is gone if it was not found or has another uid. Otherwise check again after a second."""
        if key not in self.remaining:
            return
        namespace, _, name = key.partition("/")
        if reply.reason == "NotFound" or (reply.ok and reply.body["metadata"]["uid"] != self.remaining[key]):
            del self.remaining[key]
            self.output(f"pod/{name} evicted")
            self.end_if_empty()
        elif not reply.ok:
            self.give_up([f"{timeout_message(key)}: {reply.message}"])
        elif self.kubectl.world.now >= self.deadline:
            waited = self.arguments.flags.get("timeout", "10m0s")
            self.give_up(
                [f"{timeout_message(pod)}: global timeout reached: {waited}" for pod in self.remaining]
            )
        else:
            self.kubectl.after(POLL, self.check_pod, key, self.because)

    def end_if_empty(self) -> None:
        """End the command after the last pod."""
        if not self.remaining:
            self.output(f"node/{self.node} drained")
            self.end()


def timeout_message(key: str) -> str:
    """Return the start of the error message for a pod that did not terminate."""
    namespace, _, name = key.partition("/")
    return f'error when waiting for pod "{name}" in namespace "{namespace}" to terminate'


def check_evictable(pods: list[Pod], given: list[str]) -> tuple[list[str], list[str]]:
    """Return why the pods must not be evicted with the switches `given`, and warnings for what these
    switches allow."""
    daemons = [pod.key for pod in pods if is_daemon(pod)]
    local = [pod.key for pod in pods if not is_daemon(pod) and has_local_storage(pod) and not pod.is_terminal]
    unmanaged = [pod.key for pod in pods if pod.controller is None and not pod.is_terminal]
    asked = (
        (
            daemons,
            "ignore-daemonsets",
            "ignoring DaemonSet-managed Pods",
            "cannot delete DaemonSet-managed Pods (use --ignore-daemonsets to ignore)",
        ),
        (
            local,
            "delete-emptydir-data",
            "",
            "cannot delete Pods with local storage (use --delete-emptydir-data to override)",
        ),
        (
            unmanaged,
            "force",
            "deleting Pods that declare no controller",
            "cannot delete Pods that declare no controller (use --force to override)",
        ),
    )
    reasons = [
        f"{reason}: {', '.join(keys)}" for keys, switch, _, reason in asked if keys and switch not in given
    ]
    warnings = [
        f"{warning}: {', '.join(keys)}"
        for keys, switch, warning, _ in asked
        if keys and warning and switch in given
    ]
    return reasons, warnings


def is_daemon(pod: Pod) -> bool:
    """Return whether a DaemonSet manages the pod. It would immediately be recreated on the same node."""
    return (pod.controller or {}).get("kind") == "DaemonSet"


def has_local_storage(pod: Pod) -> bool:
    """Return whether the pod has an emptyDir volume, whose data would be lost."""
    return any("emptyDir" in volume for volume in pod.document["spec"].get("volumes") or ())
