"""`kubectl logs`: prints what containers have printed.

Source: `k8s.io/kubectl/pkg/cmd/logs/logs.go`, `pkg/polymorphichelpers/logsforobject.go`.
"""

from ...api.document import Document
from ...api.resources import Pod
from ...client.client import Reply
from ..parser import UsageError
from ..pod_verb import PodVerb, containers_of, pod_rank
from ..printers import OUTPUT_MAX
from ..stream import Stream
from ..verb import REQUEST_TIMEOUT, Reference

NO_POD = (
    "error: expected 'logs [-f] [-p] (POD | TYPE/NAME) [-c CONTAINER]'.\n"
    "POD or TYPE/NAME is a required argument for the logs command\n"
    "See 'kubectl logs -h' for help and examples"
)
LOGGED = (" (init)", "", " (ephem)")  # the order of --all-containers
SELECTED_TAIL = "10"  # lines of each pod, if a selector chooses them
FOLLOWED_MAX = 5  # the default of --max-log-requests
OPTIONS = {
    "previous": "previous",
    "timestamps": "timestamps",
    "tail": "tailLines",
    "since-time": "sinceTime",
    "limit-bytes": "limitBytes",
}


class Logs(PodVerb):
    """Prints the logs of containers."""

    usage = (
        "kubectl logs [-f] POD|TYPE/NAME|-l SELECTOR [-c CONTAINER | --all-containers] [-p] [--tail=N] "
        "[--since=5m] [--timestamps] [--prefix]"
    )
    flags = (
        *OPTIONS,
        "follow",
        "since",
        "container",
        "all-containers",
        "prefix",
        "selector",
        "all-pods",
        "ignore-errors",
        "max-log-requests",
        "pod-running-timeout",
    )

    def check(self) -> None:
        words, flags = self.arguments.words, self.arguments.flags
        selector = flags.get("selector")
        if selector is None and not words:
            raise UsageError(NO_POD)
        if selector is not None and words:
            raise UsageError("error: only a selector (-l) or a POD name is allowed")
        if "since" in flags and "since-time" in flags:
            raise UsageError("error: at most one of `sinceTime` or `sinceSeconds` may be specified")
        for flag in ("tail", "limit-bytes", "max-log-requests"):
            self.arguments.number(flag)
        self.options = {option: flags[flag] for flag, option in OPTIONS.items() if flag in flags}
        if self.options.get("tailLines") == "-1":
            del self.options["tailLines"]
        elif selector is not None:
            self.options.setdefault("tailLines", SELECTED_TAIL)
        if "since" in flags:
            self.options["sinceSeconds"] = str(max(self.arguments.duration("since") // 1_000_000, 1))
        if self.arguments.has("all-pods"):
            flags["prefix"] = "true"
        if words:
            self.set_pod(words[0])
            if len(words) > 1:
                flags.setdefault("container", words[1])

    def begin(self) -> None:
        self.texts: list[str] = []  # in the order in which they were asked for
        self.collected = 0  # their characters
        if "selector" in self.arguments.flags:
            self.list_pods(self.arguments.flags["selector"])
        else:
            super().begin()

    def target_read(self, reply: Reply, target: Reference) -> None:
        """Use the object. If it is missing, print the error that only `kubectl logs` has."""
        if reply.reason == "NotFound":
            self.print_error(
                f'error: error from server (NotFound): {reply.message} in namespace "{self.namespace}"'
            )
            self.request_done()
        else:
            super().target_read(reply, target)

    def pods_listed(self, reply: Reply, _: object) -> None:
        """Print the logs of the pods that a selector chooses, or that there are none."""
        if reply.ok and not reply.body["items"] and "selector" in self.arguments.flags:
            self.notice(f"No resources found in {self.namespace} namespace.")
            self.request_done()
        else:
            super().pods_listed(reply, _)

    def use_one_of(self, pods: list[Document]) -> None:
        """Print the logs of one pod; with a selector, of all."""
        if "selector" in self.arguments.flags or self.arguments.has("all-pods"):
            most = self.arguments.number("max-log-requests") or FOLLOWED_MAX
            if self.arguments.has("follow") and len(pods) > most:
                self.print_error(
                    f"error: you are attempting to follow {len(pods)} log streams, but maximum allowed "
                    f"concurrency is {most}, use --max-log-requests to increase the limit"
                )
                return
            for pod in pods:
                self.use(pod)
            return
        if len(pods) > 1:
            name = max(pods, key=pod_rank)["metadata"]["name"]
            self.notice(f"Found {len(pods)} pods, using pod/{name}")
        super().use_one_of(pods)

    def use(self, pod: Document) -> None:
        """Ask for the log of the container, or of all."""
        if self.arguments.has("all-containers"):
            names = [name for part in LOGGED for name, kind in containers_of(pod) if kind == part]
        else:
            names = [name for name in (self.choose_container(pod),) if name]
        for name in names:
            prefix = f"[pod/{pod['metadata']['name']}/{name}] " if self.arguments.has("prefix") else ""
            if self.arguments.has("follow"):
                options = {**self.options, "container": name, "follow": "true"}
                Stream(self, Pod.plural, self.namespace, options, self.grown, prefix, pod["metadata"]["name"])
                continue
            self.pending += 1
            self.client.call(
                "get",
                Pod.plural,
                self.namespace,
                pod["metadata"]["name"],
                "log",
                None,
                {**self.options, "container": name},
                self.answered,
                (len(self.texts), prefix),
                self.because,
                REQUEST_TIMEOUT,
            )
            self.texts.append("")

    def grown(self, _: str, part: Document, stream: Stream) -> None:
        """Print the next lines of a log that is followed."""
        for line in part["text"].split("\n")[:-1]:
            self.output(stream.argument + line)

    def answered(self, reply: Reply, asked: tuple[int, str]) -> None:
        """Keep one log. After the last one, print all."""
        place, prefix = asked
        if reply.ok and self.collected < OUTPUT_MAX:
            self.texts[place] = "".join(f"{prefix}{line}\n" for line in reply.body["text"].split("\n")[:-1])
            self.collected += len(self.texts[place])
        elif not reply.ok and self.arguments.has("ignore-errors"):
            self.texts[place] = f"error: {reply.message}\n"
        elif not reply.ok:
            self.print_refusal(reply)
        if self.pending == 1:
            text = "".join(self.texts)
            if text:
                self.output(text.removesuffix("\n"))
        self.request_done()
