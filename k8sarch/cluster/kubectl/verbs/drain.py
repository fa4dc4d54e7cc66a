"""`kubectl drain`: cordons nodes, evicts their pods, and waits until these are gone.

Source: `k8s.io/kubectl/pkg/cmd/drain/drain.go`, `k8s.io/kubectl/pkg/drain/drain.go`, `filters.go`.
"""

from ...api.document import Document, get
from ...api.resource import Resource
from ...api.resources import Pod
from ...api.times import instant_of
from ...client.client import Reply
from ...kernel.clock import seconds
from ..parser import Arguments
from ..verb import DRY_RUNS, TIMEOUT_MAX, Reference, make_reference
from .cordon import Cordon

POLL_PERIOD = seconds(1)
EVICTION_RETRY_DELAY = seconds(5)
MIRROR = "kubernetes.io/config.mirror"
DAEMONS = "DaemonSet-managed Pods"
UNMANAGED = "Pods that declare no controller"


class Drain(Cordon):
    """Evicts all pods from nodes, one node after another."""

    usage = (
        "kubectl drain NODE… [--ignore-daemonsets] [--delete-emptydir-data] [--force] "
        "[--pod-selector=SELECTOR] [--grace-period=SECONDS] [--timeout=30s]"
    )
    flags = (
        *(*Cordon.flags, "ignore-daemonsets", "delete-emptydir-data", "force", "grace-period", "timeout"),
        *("pod-selector", "disable-eviction", "skip-wait-for-delete-timeout"),
    )

    def check(self) -> None:
        super().check()
        grace = self.arguments.number("grace-period")
        self.options: Document = {} if grace is None or grace < 0 else {"gracePeriodSeconds": grace}
        self.time_limit = min(self.arguments.duration("timeout") or TIMEOUT_MAX, TIMEOUT_MAX)
        self.skip_after = self.arguments.number("skip-wait-for-delete-timeout") or 0
        self.nodes: list[str] = []  # that are still to be drained
        self.node = ""  # the one that is being drained
        self.remaining: dict[Reference, str] = {}  # each of its pods that is not gone yet → its uid
        self.problems: list[str] = []  # with that node
        self.failed: dict[str, list[str]] = {}  # the problems of earlier nodes

    def process(self, document: Document, kind: type[Resource], name: str) -> None:
        super().process(document, kind, name)
        self.nodes.append(name)

    def end(self) -> None:
        """After all requests for one node, go on with the next."""
        if self.node:
            self.report_node()
        if self.nodes and not self.has_failed:
            self.node = self.nodes.pop(0)
            labels = self.arguments.flags.get("pod-selector", "")
            options = {"fieldSelector": f"spec.nodeName={self.node}", "labelSelector": labels}
            self.request("list", Reference(Pod, "", None), self.listed, options=options)
            return
        if self.failed:
            self.notice("\n ".join(("There are pending nodes to be drained:", *self.failed)))
            for problems in self.failed.values():
                self.print_error("\n".join(problems))
        super().end()

    def report_node(self) -> None:
        """Print whether the node is drained. If not, it stays cordoned."""
        node, problems = self.node, self.problems
        if not problems:
            self.output(f"node/{node} drained{DRY_RUNS[self.dry_run]}")
        else:
            why = problems[0] if len(problems) == 1 else f"[{', '.join(problems)}]"
            if self.remaining:
                pods = (f"pod/{pod.name}" for pod in self.remaining)
                self.notice(
                    "\n".join(
                        (f'There are pending pods in node "{node}" when an error occurred: {why}', *pods)
                    )
                )
            self.notice(f'error: unable to drain node "{node}" due to error: {why}, continuing command...')
            self.failed[node] = problems
        self.node, self.problems, self.remaining = "", [], {}

    def listed(self, reply: Reply, _: object) -> None:
        """Evict the pods, or report why this is not allowed."""
        if reply.ok:
            pods = [pod for pod in map(Pod, reply.body["items"]) if not self.is_skipped(pod.document)]
            to_evict, self.problems, warnings = filter_pods(pods, self.arguments)
            if not self.problems:
                if warnings:
                    self.warn("; ".join(warnings))
                self.deadline = self.terminal.now + self.time_limit
                self.remaining = {make_reference(Pod, pod.document): pod.uid for pod in to_evict}
                for pod in list(self.remaining):
                    self.pending += 1
                    self.evict(pod)
                self.flush()
        else:
            self.problems.append(reply.message)
        self.request_done()

    def is_skipped(self, pod: Document) -> bool:
        """Whether the pod should have been gone for longer than --skip-wait-for-delete-timeout."""
        due = instant_of(get(pod, "metadata.deletionTimestamp"))
        return self.skip_after > 0 and due is not None and self.terminal.now - due > seconds(self.skip_after)

    def evict(self, pod: Reference) -> None:
        """Send the eviction of one pod, or with --disable-eviction its deletion."""
        uses_eviction = not self.arguments.has("disable-eviction")
        if uses_eviction or self.dry_run == "client":
            self.output(f"evicting pod {pod.namespace}/{pod.name}{DRY_RUNS[self.dry_run]}")
        options = {**self.options, **self.write_options}
        if self.terminal.now >= self.deadline:
            self.problems.append(f"{eviction_error_prefix(pod)}: {self.timeout_message}")
        elif self.dry_run != "client" and uses_eviction:
            metadata = {"name": pod.name, "namespace": pod.namespace}
            body = {
                "apiVersion": "policy/v1",
                "kind": "Eviction",
                "metadata": metadata,
                "deleteOptions": self.options,
            }
            self.request("create", pod, self.evicted, pod, body, self.write_options, "eviction")
        elif self.dry_run != "client":
            self.request("delete", pod, self.evicted, pod, options=options)
        self.request_done()

    def evicted(self, reply: Reply, pod: Reference) -> None:
        """Handle the reply to an eviction. If there were too many requests, retry later."""
        if reply.reason == "TooManyRequests":
            self.notice(f"{eviction_error_prefix(pod)} (will retry after 5s): {reply.message}")
            self.flush()
            self.terminal.after(EVICTION_RETRY_DELAY, self.evict, pod, self.because)
            return
        if not reply.ok and reply.reason != "NotFound":
            self.problems.append(f"{eviction_error_prefix(pod)}: {reply.message}")
        elif self.dry_run == "none":
            self.fetch(pod, self.on_pod_check_reply)
        self.request_done()

    def check_again(self, pod: Reference) -> None:
        self.fetch(pod, self.on_pod_check_reply)
        self.request_done()

    def on_pod_check_reply(self, reply: Reply, pod: Reference) -> None:
        """The pod is gone if it was not found or has another uid. Otherwise check again after a second."""
        if reply.reason == "NotFound" or (reply.ok and reply.body["metadata"]["uid"] != self.remaining[pod]):
            del self.remaining[pod]
            self.output(
                f"pod/{pod.name} {'deleted' if self.arguments.has('disable-eviction') else 'evicted'}"
            )
            self.flush()
        elif not reply.ok or self.terminal.now >= self.deadline:
            self.problems.append(
                f'error when waiting for pod "{pod.name}" in namespace "{pod.namespace}" to terminate: '
                + ("context deadline exceeded" if reply.ok else reply.message)
            )
        elif self.is_skipped(reply.body):
            self.output(
                f'pod "{pod.name}" has DeletionTimestamp older than {self.skip_after} seconds, skipping'
            )
        else:
            self.terminal.after(POLL_PERIOD, self.check_again, pod, self.because)
            return
        self.request_done()

    @property
    def timeout_message(self) -> str:
        total = self.time_limit // seconds(1)
        hours, minutes = f"{total // 3600}h" * (total >= 3600), f"{total // 60 % 60}m" * (total >= 60)
        return f"global timeout reached: {hours}{minutes}{total % 60}s"


def eviction_error_prefix(pod: Reference) -> str:
    return f'error when evicting pods/"{pod.name}" -n "{pod.namespace}"'


def filter_pods(pods: list[Pod], arguments: Arguments) -> tuple[list[Pod], list[str], list[str]]:
    """Return the pods to evict, why that is not allowed, and warnings about what the flags allow."""
    to_evict: list[Pod] = []
    errors: dict[str, list[str]] = {}  # message → the keys of its pods
    warnings: dict[str, list[str]] = {}
    for pod in pods:
        error = warning = ""
        is_daemon = (pod.controller or {}).get("kind") == "DaemonSet" and not pod.is_terminal
        if is_daemon and arguments.has("ignore-daemonsets"):
            warning = f"ignoring {DAEMONS}"
        elif is_daemon:  # it would at once be created again on the same node
            error = f"{DAEMONS} (use --ignore-daemonsets to ignore)"
        elif MIRROR in pod.annotations:
            continue
        elif not pod.is_terminal and has_local_storage(pod) and not arguments.has("delete-emptydir-data"):
            error = "Pods with local storage (use --delete-emptydir-data to override)"
        elif not pod.is_terminal and pod.controller is None:
            warning = f"deleting {UNMANAGED}"
            error = "" if arguments.has("force") else f"{UNMANAGED} (use --force to override)"
        if error:
            errors.setdefault(f"cannot delete {error}", []).append(pod.key)
        elif warning:
            warnings.setdefault(warning, []).append(pod.key)
        if not is_daemon:
            to_evict.append(pod)
    return to_evict, format_messages(errors), format_messages(warnings)


def format_messages(messages: dict[str, list[str]]) -> list[str]:
    return [f"{text}: {', '.join(keys)}" for text, keys in messages.items()]


def has_local_storage(pod: Pod) -> bool:
    """Return whether the pod has an emptyDir volume, whose data would be lost."""
    return any("emptyDir" in volume for volume in pod.document["spec"].get("volumes") or ())
