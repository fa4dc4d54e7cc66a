"""`kubectl run`: creates a single pod without a controller.

With `--rm`, `--attach` or `-i`, it waits until the pod has finished and prints its log.
Source: `k8s.io/kubectl/pkg/cmd/run/run.go`.
Simplified: it does not attach to a shell. It prints the `kubectl exec` command that opens one, and the
terminal of the page runs that.
"""

from typing import Any

from ...api.document import Document, get
from ...api.pod_state import is_finished
from ...api.resources import Pod, Service
from ...client.client import OnReply, Reply
from ...kernel.clock import ms
from ..creating_verb import CREATE_FLAGS, OVERRIDE_FLAGS, CreatingVerb
from ..generators import pairs
from ..parser import UsageError
from ..verb import REQUEST_TIMEOUT, TIMEOUT_MAX, Reference, exec_hint, is_shell

POLL_PERIOD = ms(500)


class Run(CreatingVerb):
    """Creates a single pod."""

    usage = (
        "kubectl run NAME --image=IMAGE [--port=P] [--restart=Always|OnFailure|Never] [--env=NAME=VALUE] "
        "[--rm -i] [-- COMMAND [ARGUMENT…]]"
    )
    flags = (
        *("image", "port", "restart", "labels", "annotations", "env", "command", "privileged"),
        *("stdin", "tty", "rm", "attach", "quiet", "expose", "image-pull-policy", "pod-running-timeout"),
        *(*CREATE_FLAGS, *OVERRIDE_FLAGS),
    )
    takes_command = True

    def check(self) -> None:
        flags, words = self.arguments.flags, self.arguments.words
        if "image" not in flags:
            raise UsageError('error: required flag(s) "image" not set')
        if not words:
            raise UsageError("error: NAME is required for run\nSee 'kubectl run -h' for help and examples")
        image, port = flags["image"], self.arguments.number("port")
        if not image:
            raise UsageError("error: --image is required")
        self.command = words[1:] + self.arguments.command
        restart = self.arguments.flags.get("restart", "Always")
        if restart not in ("Always", "OnFailure", "Never"):
            raise self.arguments.mistake(f"invalid restart policy: {restart}")
        self.is_attached = any(self.arguments.has(flag) for flag in ("stdin", "attach"))
        if self.arguments.has("rm") and not self.is_attached:
            raise self.arguments.mistake("--rm should only be used for attached containers")
        if self.arguments.has("tty") and not self.arguments.has("stdin"):
            raise self.arguments.mistake("-i/--stdin is required for containers with -t/--tty=true")
        if self.is_attached and self.dry_run != "none":
            raise UsageError(
                "error: --dry-run=[server|client] can't be used with attached containers options "
                "(--attach, --stdin, or --tty)"
            )
        self.running_timeout = min(self.arguments.duration("pod-running-timeout", "1m"), TIMEOUT_MAX)
        self.has_shell = self.arguments.has("stdin") and (not self.command or is_shell(self.command))
        self.name = words[0]
        text = self.arguments.flags.get("labels", f"run={self.name}")
        self.labels = {key: value for key, _, value in (pair.partition("=") for pair in text.split(","))}
        container = self.container(image, port)
        if self.arguments.has("expose") and port is None:
            raise UsageError("error: --port must be set when exposing a service")
        spec = {"containers": [container], "dnsPolicy": "ClusterFirst", "restartPolicy": restart}
        metadata = {"name": self.name, "labels": self.labels}
        if annotations := pairs(self.arguments.values("annotations"), "annotation"):
            metadata["annotations"] = annotations
        self.document = self.apply_overrides(
            {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": spec}
        )

    def container(self, image: str, port: int | None) -> Document:
        """The container of the pod."""
        container: Document = {"name": self.name, "image": image}
        if self.has_shell:
            container |= {"stdin": True, "stdinOnce": True, "tty": self.arguments.has("tty")}
        if self.command:
            container["command" if self.arguments.has("command") else "args"] = self.command
        variables = [pair.partition("=") for pair in self.arguments.values("env")]
        if any(not equals or not name for name, equals, _ in variables):
            raise UsageError(f"error: invalid env: {self.arguments.flags['env']}")
        if variables:
            container["env"] = [{"name": name, "value": value} for name, _, value in variables]
        if port is not None:
            container["ports"] = [{"containerPort": port}]
        if "image-pull-policy" in self.arguments.flags:
            container["imagePullPolicy"] = self.arguments.flags["image-pull-policy"]
        if self.arguments.has("privileged"):
            container["securityContext"] = {"privileged": True}
        return container

    def begin(self) -> None:
        self.pending = 1
        if self.arguments.has("expose"):
            port = self.arguments.number("port")
            spec = {"selector": self.labels, "ports": [{"port": port, "protocol": "TCP", "targetPort": port}]}
            metadata = {"name": self.name}
            service = {"apiVersion": "v1", "kind": "Service", "metadata": metadata, "spec": spec}
            self.make(Service, service, "created")
            if self.dry_run == "client" and self.format.name == "yaml":
                self.output("---")  # kubectl prints this separator twice
        self.make(Pod, self.document, "created", self.created)
        self.request_done()

    def created(self, reply: Reply, asked: tuple[Reference, str]) -> None:
        """End, or wait for the pod."""
        if not reply.ok or not self.is_attached:
            self.written(reply, asked)
            return
        self.deadline = self.terminal.world.now + self.running_timeout
        self.poll(None)

    # Attached: until the pod has finished

    def ask(
        self, verb: str, subresource: str | None, then: OnReply, options: dict[str, Any] | None = None
    ) -> None:
        """Ask about the pod."""
        self.client.call(
            verb,
            Pod.plural,
            self.namespace,
            self.name,
            subresource,
            None,
            options,
            then,
            None,
            self.because,
            REQUEST_TIMEOUT,
        )

    def poll(self, _: object) -> None:
        """Check whether the pod has finished."""
        self.ask("get", None, self.on_pod_reply)

    def on_pod_reply(self, reply: Reply, _: object) -> None:
        """Print the log of a finished pod, or check again later."""
        if not reply.ok:
            self.print_refusal(reply)
            self.request_done()
        elif self.has_shell and get(reply.body, "status.phase") == "Running":
            shell = self.command[0] if self.command else "sh"
            self.output(exec_hint(self.name, self.namespace, self.name, shell))
            self.request_done()
        elif is_finished(reply.body):
            statuses = get(reply.body, "status.containerStatuses") or [{}]
            self.exit_code = get(statuses[0], "state.terminated.exitCode") or 0
            self.has_failed = bool(self.exit_code)
            self.ask("get", "log", self.on_log_reply)
        elif self.terminal.world.now < self.deadline:
            self.terminal.after(POLL_PERIOD, self.poll, None, self.because)
        else:
            self.print_error("error: timed out waiting for the condition")
            self.remove()

    def on_log_reply(self, reply: Reply, _: object) -> None:
        """Print the log."""
        if not reply.ok:
            self.print_refusal(reply)
        elif reply.body["text"]:
            self.output(reply.body["text"].removesuffix("\n"))
        self.remove()

    def remove(self) -> None:
        """With --rm, delete the pod."""
        if self.arguments.has("rm"):
            self.ask("delete", None, self.deleted)
        else:
            self.request_done()

    def deleted(self, reply: Reply, _: object) -> None:
        """The pod is deleted."""
        if not reply.ok:
            self.print_refusal(reply)
        elif not self.arguments.has("quiet"):
            self.output(f'pod "{self.name}" deleted from {self.namespace} namespace')
        self.request_done()
