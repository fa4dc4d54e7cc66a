"""`kubectl exec`: runs a command in a container.

Source: `k8s.io/kubectl/pkg/cmd/exec/exec.go`.
Simplified: the command gets its input only from a pipe or a file. For an interactive shell, the terminal of
the page runs each line as a command of its own.
"""

from ...api.document import Document, get
from ...api.pod_state import is_finished
from ..parser import UsageError
from ..pod_verb import PodVerb
from ..verb import is_shell

HINT = "\nSee 'kubectl exec -h' for help and examples"


class Exec(PodVerb):
    """Runs a command in a container."""

    usage = "kubectl exec POD|TYPE/NAME [-c CONTAINER] -- COMMAND [ARGUMENT…]"
    flags = ("container", "stdin", "tty", "quiet", "pod-running-timeout")
    takes_command = True

    def check(self) -> None:
        words, command = self.arguments.words, self.arguments.command
        if not words:
            raise UsageError(f"error: pod, type/name or --filename must be specified{HINT}")
        if len(words) > 1:
            raise UsageError(
                "error: exec [POD] [COMMAND] is not supported anymore. Use exec [POD] -- [COMMAND] instead"
                + HINT
            )
        if not command:
            raise UsageError("error: you must specify at least one command for the container")
        if self.arguments.has("stdin") and not self.arguments.stdin and is_shell(command):
            raise UsageError(
                f"error: this terminal cannot send input to {command[0]}. "
                f"Give the command in the line, for example: kubectl exec {words[0]} -- ls /"
            )
        self.set_pod(words[0])

    def use(self, pod: Document) -> None:
        """Run the command in the pod."""
        if is_finished(pod):
            phase = get(pod, "status.phase")
            self.print_error(
                f"error: cannot exec into a container in a completed pod; current phase is {phase}"
            )
            return
        container = self.choose_container(pod)
        if not container:
            return
        name, arguments = pod["metadata"]["name"], self.arguments
        self.exec(name, container, arguments.command, self.print_result, arguments.stdin)
