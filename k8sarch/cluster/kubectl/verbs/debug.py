"""`kubectl debug`: adds a container with other tools to a running pod.

Source: `k8s.io/kubectl/pkg/cmd/debug/debug.go`.
Simplified: it does not attach to the new container, and neither copies pods nor debugs nodes. With -i, it
prints the `kubectl exec` command that opens a shell there, and the terminal of the page runs that.
"""

from ...api.document import Document, get
from ...api.resources import Pod
from ...client.client import Reply
from ...kernel.clock import ms
from ..parser import UsageError
from ..pod_verb import PodVerb
from ..verb import REQUEST_TIMEOUT, how_to_enter, is_shell

POLL = ms(500)
COLLECTIONS_MAX = 120  # a minute


class Debug(PodVerb):
    """Adds an ephemeral container to a pod."""

    usage = "kubectl debug POD --image=IMAGE [-c NAME] [--target=CONTAINER] [-- COMMAND [ARGUMENT…]]"
    flags = ("image", "container", "target", "stdin", "tty", "quiet", "profile", "env", "copy-to")
    takes_command = True

    def check(self) -> None:
        words, flags = self.arguments.words, self.arguments.flags
        if "image" not in flags:
            raise UsageError("error: you must specify --image when not using --copy-to.")
        if "copy-to" in flags:
            raise UsageError("error: --copy-to is not possible here; add a container to the pod itself")
        if len(words) != 1:
            raise UsageError("error: NAME is required for debug")
        if words[0].startswith(("node/", "nodes/", "no/")):
            raise UsageError("error: nodes cannot be debugged here: a container sees nothing of its machine")
        self.set_pod(words[0].removeprefix("pod/").removeprefix("pods/").removeprefix("po/"))

    def use(self, pod: Document) -> None:
        """Add the container."""
        self.polls = 0
        flags, present = self.arguments.flags, pod["spec"].get("ephemeralContainers") or []
        name = flags.get("container")
        if not name:
            name = f"debugger-{len(present) + 1}"
            self.output(f"Defaulting debug container name to {name}.")
        container: Document = {
            "name": name,
            "image": flags["image"],
            "imagePullPolicy": "IfNotPresent",
            "terminationMessagePolicy": "File",
        }
        if self.arguments.command:
            container["command"] = self.arguments.command
        variables = [pair.partition("=") for pair in self.arguments.values("env")]
        if variables:
            container["env"] = [{"name": key, "value": value} for key, _, value in variables]
        for flag in ("stdin", "tty"):
            if self.arguments.has(flag):
                container[flag] = True
        if "target" in flags:
            container["targetContainerName"] = flags["target"]
        self.pending += 1
        self.client.patch(
            Pod.plural,
            pod["metadata"]["name"],
            self.namespace,
            {"spec": {"ephemeralContainers": [container]}},
            "ephemeralcontainers",
            "strategic",
            then=self.added,
            argument=name,
            because=self.because,
            timeout=REQUEST_TIMEOUT,
        )

    def added(self, reply: Reply, name: str) -> None:
        """With -i, wait until the container runs, and print the command that opens a shell in it."""
        if not reply.ok:
            self.print_refusal(reply)
        elif self.arguments.has("stdin"):
            pod, command = reply.body["metadata"]["name"], self.arguments.command
            statuses = get(reply.body, "status.ephemeralContainerStatuses") or []
            if any(each["name"] == name and get(each, "state.running") for each in statuses):
                shell = command[0] if is_shell(command) else "sh"
                self.output(how_to_enter(pod, self.namespace, name, shell))
            elif self.polls < COLLECTIONS_MAX:
                self.polls += 1
                self.pending += 1
                self.kubectl.after(POLL, self.poll, (pod, name), self.because)
            else:
                self.print_error("error: timed out waiting for the condition")
        self.request_done()

    def poll(self, wanted: tuple[str, str]) -> None:
        """Read the pod again."""
        pod, name = wanted
        self.client.get(
            Pod.plural,
            pod,
            self.namespace,
            then=self.added,
            argument=name,
            because=self.because,
            timeout=REQUEST_TIMEOUT,
        )
