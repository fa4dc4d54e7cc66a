"""`kubectl debug`: adds a container with other tools to a running pod, or to a copy of the pod.

Source: `k8s.io/kubectl/pkg/cmd/debug/debug.go`.
Simplified: `kubectl debug` does not debug nodes. With -i, it opens a new shell in the container instead of
attaching to its first process.
"""

from ...api.document import Document, get
from ...api.resources import Pod
from ...client.client import Reply
from ...kernel.clock import ms
from ..generators import pairs
from ..parser import UsageError
from ..pod_verb import PodVerb
from ..verb import REQUEST_TIMEOUT, Reference, exec_hint, is_shell

POLL_PERIOD = ms(500)
POLLS_MAX = 120  # a minute
PROFILES: dict[str, Document] = {  # name → the security context of the new container
    "legacy": {},
    "baseline": {},
    "general": {"capabilities": {"add": ["SYS_PTRACE"]}},
    "netadmin": {"capabilities": {"add": ["NET_ADMIN", "NET_RAW"]}},
    "sysadmin": {"privileged": True},
    "restricted": {
        "runAsNonRoot": True,
        "allowPrivilegeEscalation": False,
        "capabilities": {"drop": ["ALL"]},
        "seccompProfile": {"type": "RuntimeDefault"},
    },
}
PROBES = ("liveness", "readiness", "startup")


class Debug(PodVerb):
    """Adds an ephemeral container to a pod, or creates a changed copy of it."""

    usage = (
        "kubectl debug POD --image=IMAGE [-c NAME] [--target=CONTAINER] [-- COMMAND [ARGUMENT…]]\n"
        "kubectl debug POD --copy-to=NAME [--image=IMAGE] [-c NAME] [--set-image=NAME=IMAGE] [-- COMMAND…]"
    )
    flags = (
        *("image", "image-pull-policy", "container", "target", "stdin", "tty", "quiet", "profile", "env"),
        *("arguments-only", "copy-to", "set-image", "same-node", "share-processes"),
        *(f"keep-{part}" for part in ("labels", "annotations", *PROBES)),
    )
    takes_command = True

    def check(self) -> None:
        words, flags = self.arguments.words, self.arguments.flags
        if "copy-to" not in flags:
            for flag in ("set-image", "same-node"):
                if flag in flags:
                    raise UsageError(f"error: --{flag} may only be used with --copy-to.")
            if "image" not in flags:
                raise UsageError("error: you must specify --image when not using --copy-to.")
        elif not ({"image", "set-image"} & flags.keys() or self.arguments.command):
            raise UsageError("error: you must specify --image, --set-image or command arguments.")
        elif "target" in flags:
            raise UsageError("error: --target is incompatible with --copy-to. Use --share-processes instead.")
        if flags.get("profile", "legacy") not in PROFILES:
            raise UsageError(f"error: unknown profile: {flags['profile']}")
        if len(words) != 1:
            raise UsageError("error: NAME is required for debug")
        if words[0].startswith(("node/", "nodes/", "no/")):
            raise UsageError("error: nodes cannot be debugged here: a container sees nothing of its machine")
        self.images = pairs(self.arguments.comma_values("set-image"), "--set-image")
        self.polls = 0
        self.set_pod(words[0].removeprefix("pod/").removeprefix("pods/").removeprefix("po/"))

    def use(self, pod: Document) -> None:
        """Add the container."""
        with self.printing():
            if "copy-to" in self.arguments.flags:
                self.copy(pod)
                return
            container = self.changed(self.new_container(pod["spec"].get("ephemeralContainers") or []))
            if "target" in self.arguments.flags:
                container["targetContainerName"] = self.arguments.flags["target"]
            target = Reference(Pod, pod["metadata"]["name"], self.namespace)
            patch, options = {"spec": {"ephemeralContainers": [container]}}, {"patchType": "strategic"}
            self.request(
                "patch", target, self.added, container["name"], patch, options, "ephemeralcontainers"
            )

    def new_container(self, existing: list[Document]) -> Document:
        name = self.arguments.flags.get("container")
        if not name:
            name = f"debugger-{len(existing) + 1}"
            if not self.arguments.has("quiet"):
                self.output(f"Defaulting debug container name to {name}.")
        return {"name": name, "imagePullPolicy": "IfNotPresent", "terminationMessagePolicy": "File"}

    def changed(self, container: Document) -> Document:
        """Return a container with what the flags say."""
        arguments, flags, result = self.arguments, self.arguments.flags, dict(container)
        for flag, field in (("image", "image"), ("image-pull-policy", "imagePullPolicy")):
            if flag in flags:
                result[field] = flags[flag]
        if arguments.command:
            result.pop("args", None)
            result["args" if arguments.has("arguments-only") else "command"] = arguments.command
        if variables := pairs(arguments.comma_values("env"), "--env"):
            result["env"] = [{"name": key, "value": value} for key, value in variables.items()]
        if context := PROFILES[flags.get("profile", "legacy")]:
            result["securityContext"] = context
        return result | {flag: True for flag in ("stdin", "tty") if arguments.has(flag)}

    def copy(self, pod: Document) -> None:
        """Create a copy. A debug container is in one without labels and probes. Raises UsageError."""
        has, flags = self.arguments.has, self.arguments.flags
        keeps_all = not {"container", "image"} & flags.keys()  # kubectl only changes images then
        kept_parts = [part for part in ("labels", "annotations", *PROBES) if keeps_all or has(f"keep-{part}")]
        dropped = [f"{probe}Probe" for probe in PROBES if probe not in kept_parts]
        containers = {
            container["name"]: {key: value for key, value in container.items() if key not in dropped}
            | {"image": self.images.get(container["name"]) or self.images.get("*") or container["image"]}
            for container in pod["spec"]["containers"]
        }
        spec = {key: value for key, value in pod["spec"].items() if key != "ephemeralContainers"}
        name = flags.get("container", "")
        if name not in containers and "image" in flags:
            added = self.new_container([])
            name, containers[added["name"]] = added["name"], added
            spec["shareProcessNamespace"] = flags.get("share-processes") != "false"
        if name in containers:
            containers[name] = self.changed(containers[name])
        elif self.arguments.command or name:
            raise UsageError(
                "error: you must specify an existing container or a new image when specifying args."
            )
        if not has("same-node"):
            spec.pop("nodeName", None)
        metadata = {part: value for part, value in pod["metadata"].items() if part in kept_parts}
        document = {
            "apiVersion": "v1",
            "kind": "Pod",
            "metadata": {**metadata, "name": flags["copy-to"]},
            "spec": {**spec, "containers": list(containers.values())},
        }
        self.request("create", Reference(Pod, flags["copy-to"], self.namespace), self.added, name, document)

    def added(self, reply: Reply, name: str) -> None:
        """With -i, wait until the container runs, and print the command that opens a shell in it."""
        if not reply.ok:
            self.print_refusal(reply)
        elif self.arguments.has("stdin") and name:
            pod, command = reply.body["metadata"]["name"], self.arguments.command
            field = "containerStatuses" if "copy-to" in self.arguments.flags else "ephemeralContainerStatuses"
            statuses = get(reply.body, ("status", field)) or []
            if any(status["name"] == name and get(status, "state.running") for status in statuses):
                shell = command[0] if is_shell(command) else "sh"
                self.output(exec_hint(pod, self.namespace, name, shell))
            elif self.polls < POLLS_MAX:
                self.polls += 1
                self.pending += 1
                self.terminal.after(POLL_PERIOD, self.poll, (pod, name), self.because)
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
