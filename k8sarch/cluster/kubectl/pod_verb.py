"""The base class of the verbs that work on one pod, such as `logs` and `exec`.

The pod can be given by what owns it: `deployment/web`.
Source: `k8s.io/kubectl/pkg/polymorphichelpers/attachablepodforobject.go`, `pkg/cmd/util/podcmd/podcmd.go`.
"""

from ..api.custom_kinds import CustomResource
from ..api.document import Document, get
from ..api.pod_state import is_ready
from ..api.resource import Resource
from ..api.resources import Pod, Service
from ..api.selectors import format_selector, from_label_selector, from_map
from ..client.client import OnReply, Reply
from .parser import Target, go_type_of, parse_target
from .verb import REQUEST_TIMEOUT, Reference, Verb

DEFAULT_CONTAINER = "kubectl.kubernetes.io/default-container"
CONTAINERS = {"containers": "", "ephemeralContainers": " (ephem)", "initContainers": " (init)"}


class PodVerb(Verb):
    """A verb that works on one pod."""

    def set_pod(self, word: str) -> None:
        """Set the pod to work on: NAME or TYPE/NAME. Raises UsageError."""
        self.target: Target = parse_target(word) if "/" in word else (Pod, word)

    def begin(self) -> None:
        self.read(*self.target, self.target_read)

    def target_read(self, reply: Reply, target: Reference) -> None:
        """Use the pod, or list the pods that the object selects."""
        kind = target.kind
        if not reply.ok:
            self.print_refusal(reply)
        elif kind is Pod:
            self.use(reply.body)
        else:
            labels = pod_selector_text(kind, reply.body)
            if labels:
                self.list_pods(labels)
            else:
                action = "get the logs from" if self.arguments.verb == "logs" else "attach to"
                reason = f"selector for {go_type_of(kind)} not implemented"
                if kind is Service:
                    reason = f"invalid service '{self.target[1]}': Service is defined without a selector"
                self.print_error(f"error: cannot {action} {go_type_of(kind)}: {reason}")
        self.request_done()

    def list_pods(self, labels: str) -> None:
        """Ask for the pods with these labels."""
        self.pending += 1
        self.client.list(
            Pod.plural,
            self.namespace,
            {"labelSelector": labels},
            then=self.pods_listed,
            because=self.because,
            timeout=REQUEST_TIMEOUT,
        )

    def pods_listed(self, reply: Reply, _: object) -> None:
        """Use one of the pods."""
        if not reply.ok:
            self.print_refusal(reply)
        elif not reply.body["items"]:
            self.print_error("error: timed out waiting for the condition")
        else:
            self.use_one_of(reply.body["items"])
        self.request_done()

    def use_one_of(self, pods: list[Document]) -> None:
        """Work on the best of several pods."""
        self.use(max(pods, key=pod_rank))

    def use(self, pod: Document) -> None:
        """Work on the pod."""
        raise NotImplementedError(f"kubectl {self.arguments.verb} uses no pod")

    def exec(self, pod: str, container: str, command: list[str], then: OnReply, stdin: str = "") -> None:
        """Run a command in a container. `then(reply, None)` is called when it has ended."""
        self.pending += 1
        self.client.call(
            "get",
            Pod.plural,
            self.namespace,
            pod,
            "exec",
            {"stdin": stdin},
            {"container": container, "command": command},
            then,
            None,
            self.because,
            REQUEST_TIMEOUT,
        )

    def print_result(self, reply: Reply, _: object) -> None:
        """Print what a command printed, and its exit code if it failed."""
        if reply.ok:
            text = reply.body["stdout"] + reply.body["stderr"]
            if text:
                self.output(text.removesuffix("\n"))
            if reply.body["exitCode"]:
                self.exit_code = reply.body["exitCode"]
                self.print_error(f"command terminated with exit code {self.exit_code}")
        else:
            self.print_exec_refusal(reply)
        self.request_done()

    def print_exec_refusal(self, reply: Reply) -> None:
        """Print why a command was not run."""
        if "text" in reply.body:
            self.print_error(f"error: unable to upgrade connection: {reply.body['text']}")
        else:
            self.print_refusal(reply)

    def choose_container(self, pod: Document) -> str:
        """The container that the user named, or the default one of the pod. Returns "" after an error."""
        names = [name for name, _ in containers_of(pod)]
        wanted = self.arguments.flags.get("container")
        if wanted:
            if wanted in names:
                return wanted
            self.print_error(f"error: container {wanted} is not valid for pod {pod['metadata']['name']}")
            return ""
        default = get(pod, ("metadata", "annotations", DEFAULT_CONTAINER))
        if default in names:
            return default
        if len(names) > 1:
            labels = [f"{name}{kind}" for name, kind in containers_of(pod)]
            self.notice(f'Defaulted container "{names[0]}" out of: {", ".join(labels)}')
        return names[0]


def containers_of(pod: Document) -> list[tuple[str, str]]:
    """The names of all containers of a pod, each with kubectl's mark for its type: ("setup", " (init)")."""
    return [
        (container["name"], suffix)
        for field, suffix in CONTAINERS.items()
        for container in pod["spec"].get(field) or ()
    ]


def pod_selector_text(kind: type[Resource], document: Document) -> str:
    """The selector of the pods that belong to an object, or "" if it has none."""
    selector = get(document, "spec.selector")
    if not selector or issubclass(kind, CustomResource):
        return ""
    is_map = kind.api_version == "v1"  # of a Service or a ReplicationController
    return format_selector(from_map(selector) if is_map else from_label_selector(selector))


def pod_rank(pod: Document) -> tuple[bool, bool, bool]:
    """The sort key by which kubectl chooses a pod: the highest wins (ActivePods in `podutils`)."""
    return bool(get(pod, "spec.nodeName")), get(pod, "status.phase") == "Running", is_ready(pod)
