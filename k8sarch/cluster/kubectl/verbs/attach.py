"""`kubectl attach`: prints what a container prints from now on.

Source: `k8s.io/kubectl/pkg/cmd/attach/attach.go`.
Simplified: it does not attach to a shell. With `-i`, it prints the `kubectl exec` command that opens another
one, and the terminal of the page runs that.
"""

from ...api.document import Document, get
from ...api.pod_state import is_finished
from ...api.resources import Pod
from ...client.client import Reply
from ..parser import UsageError, resolve_kind
from ..pod_verb import PodVerb, containers_of
from ..stream import Stream
from ..verb import REQUEST_TIMEOUT, exec_hint

WARNING = (
    "All commands and output from this session will be recorded in container logs, including credentials and "
    "sensitive information passed through the command prompt.\n"
    "If you don't see a command prompt, try pressing enter."
)


class Attach(PodVerb):
    """Prints the output of a container."""

    usage = "kubectl attach POD|TYPE/NAME [-c CONTAINER] [-it]"
    flags = ("container", "stdin", "tty", "quiet", "pod-running-timeout")

    def check(self) -> None:
        words = self.arguments.words
        if not words:
            raise UsageError("error: at least 1 argument is required for attach")
        if len(words) > 2:
            raise UsageError(
                f"error: expected POD, TYPE/NAME, or TYPE NAME, (at most 2 arguments) saw {len(words)}: "
                f"[{' '.join(words)}]"
            )
        if len(words) == 2:
            self.target = resolve_kind(words[0]), words[1]
        else:
            self.set_pod(words[0])

    def use(self, pod: Document) -> None:
        """Check whether the container runs."""
        name, phase = pod["metadata"]["name"], get(pod, "status.phase")
        if is_finished(pod):
            self.print_error(f"error: cannot attach a container in a completed pod; current phase is {phase}")
            return
        wanted = self.arguments.flags.get("container")
        if wanted and wanted not in dict(containers_of(pod)):
            self.print_error(
                f"error: cannot attach to the container: container {wanted} not found in pod {name}"
            )
            return
        container = self.choose_container(pod)
        self.pending += 1
        self.client.call(
            "get",
            Pod.plural,
            self.namespace,
            name,
            "attach",
            None,
            {"container": container},
            self.attached,
            (name, container),
            self.because,
            REQUEST_TIMEOUT,
        )

    def attached(self, reply: Reply, where: tuple[str, str]) -> None:
        """Print the output of the container as it comes, or how to open its shell."""
        pod, container = where
        if not reply.ok:
            self.print_exec_refusal(reply)
        elif self.arguments.has("stdin") and reply.body["waitsForLines"]:
            self.output(exec_hint(pod, self.namespace, container, "sh"))
        else:
            if not self.arguments.has("quiet"):
                self.output(WARNING)
                self.flush()
            options = {"container": container, "follow": "true", "tailLines": "0"}
            Stream(self, Pod.plural, self.namespace, options, self.grown, log_of=pod)
        self.request_done()

    def grown(self, _: str, part: Document, stream: Stream) -> None:
        """Print the next lines."""
        for line in part["text"].split("\n")[:-1]:
            self.output(line)
