"""One run of kubeadm: a list of steps, of which each call of the program takes one.

A step is a line to print, or a function that returns further steps. A generator cannot be pickled, so a step
is never suspended: after each answer to a request it begins again, and gets the earlier answers at once.
Therefore a step sends its requests before it changes anything.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping
from functools import partial
from typing import Any, NamedTuple

from ...api.document import Document
from ...apiserver.messages import Request
from ...client.client import Reply
from ...client.kubeconfig import load_endpoint
from ...installation.configuration import SYSTEM, ClusterConfiguration
from ...installation.node_files import write_tree
from ...installation.packages import installed
from ...installation.pki import ADMIN_CONF
from ...installation.versions import NEWEST
from ...kernel.clock import Duration, Instant, minutes, ms, seconds
from ...kernel.cost import charge
from ...kernel.files import FileFault
from ...kernel.tls import Endpoint
from ...shell.call import Call, Outcome, Pause
from ..host import host_of
from .exchange import ANSWER_TIMEOUT, Exchange

Step = str | Callable[["Run"], "Iterable[Step] | None"]
Steps = Iterator[Step]
Phases = Mapping[str, Step]  # by name, such as "certs/ca"

REQUEST_COST = 300
API_TIMEOUT = minutes(1)
STACK_TRACE_HINT = "To see the stack trace of this error execute with --v=5 or higher"


class KubeadmError(ValueError):
    """The command fails with this message."""


class NotYet(KubeadmError):
    """The step is repeated, and fails with this message after `timeout`."""

    def __init__(self, message: str, timeout: Duration = API_TIMEOUT) -> None:
        super().__init__(message)
        self.timeout = timeout


class Waiting(Exception):
    """The step has sent a request."""


class Command(NamedTuple):
    """`flags`: in the notation of `Syntax`."""

    summary: str
    start: Step
    flags: str = ""
    phases: Phases = {}


class Run:
    """`flags` also get the settings of a configuration file, and the secrets that kubeadm generates."""

    size = 100_000  # about how many bytes it holds

    def __init__(self, call: Call, command: Command, flags: dict[str, str], words: list[str]) -> None:
        self.call = call
        self.machine = host_of(call).machine
        self.node = self.machine.name
        self.files = call.files
        self.flags = flags
        self.words = words
        self.version = installed(call.files, "kubeadm") or NEWEST
        self.config = ClusterConfiguration(str(self.version), endpoint="", pod_subnet="")
        self.kubelet_config = ""
        self.endpoint: Endpoint | None = None  # without one, requests use the kubeconfig
        self.rollback: dict[str, str] = {}  # files to write if the command fails
        self.phase = ""
        self.steps = [command.start, *self.select(command.phases)]
        self.answers: list[Any] = []  # to the requests of the present step
        self.asked = self.attempts = 0
        self.since = self.machine.world.now

    def select(self, phases: Phases) -> Steps:
        """Yield the phases that the command line asks for."""
        wanted = ""
        if phases and self.words[:1] == ["phase"]:
            length = 2 if "".join(self.words[1:2]) in phases else 3
            wanted = self.flags["phase"] = "/".join(self.words[1:length]).removesuffix("/all") or '""'
            del self.words[:length]
        for name in filter(None, (wanted, *self.values("skip-phases"))):
            if not any(name in (phase, phase.partition("/")[0]) for phase in phases):
                raise KubeadmError(f"invalid phase name: {name}")
        for name, step in phases.items():
            if wanted in ("", name, name.partition("/")[0]):
                yield partial(Run.enter_phase, name=name, step=step)

    def enter_phase(self, name: str, step: Step) -> Steps:
        if not any(skipped in (name, name.partition("/")[0]) for skipped in self.values("skip-phases")):
            self.phase = name
            yield step

    def resume(self, call: Call) -> Outcome:
        """Take the next step."""
        self.call, self.asked, now = call, 0, self.machine.world.now
        if not self.machine.power:
            return 255
        while self.steps and isinstance(step := self.steps[0], str):
            call.print(f"{self.steps.pop(0)}\n")
        if not self.steps or isinstance(step, str):
            return 0
        next_steps: list[Step] = []
        try:
            next_steps.extend(step(self) or ())
        except Waiting:
            return Pause(ANSWER_TIMEOUT + seconds(1), self)
        except (ValueError, FileFault) as error:
            if isinstance(error, NotYet) and now < self.since + error.timeout:
                self.answers, self.attempts = [], self.attempts + 1
                return Pause(min(ms(250) * self.attempts, seconds(5)), self)
            call.print("".join(f"{line}\n" for line in next_steps if isinstance(line, str)))
            self.write(self.rollback)
            return fail(call, f"error execution phase {self.phase}: {error}" if self.phase else str(error))
        self.steps[:1] = next_steps
        self.answers, self.attempts, self.since = [], 0, now
        return Pause(ms(1), self)

    @property
    def clock(self) -> Instant:
        return self.machine.world.now + self.machine.clock_skew

    @property
    def waited(self) -> str:
        return f"{(self.machine.world.now - self.since) / seconds(1):g}s"

    def has(self, flag: str) -> bool:
        return self.flags.get(flag, "false") != "false"

    def values(self, flag: str, default: str = "") -> list[str]:
        return list(filter(None, self.flags.get(flag, default).split(",")))

    def write(self, tree: Mapping[str, str | None]) -> None:
        charge(sum(len(text or "") for text in tree.values()))  # for making them
        write_tree(self.files, tree)

    def warn(self, text: str) -> None:
        self.call.tasks.write(self.call.task, 2, f"{text}\n")

    def random_text(self, letters: str, length: int) -> str:
        return "".join(letters[self.call.host.random() % len(letters)] for _ in range(length))

    def ask(self, peer: Endpoint | str, message: object) -> Any:
        """Return the answer of an API server, or of the process at an address."""
        self.asked += 1
        if self.asked <= len(self.answers):
            return self.answers[self.asked - 1]
        charge(REQUEST_COST)
        Exchange(self.machine, self.answered).ask(peer, message)
        raise Waiting

    def answered(self, answer: object) -> None:
        self.answers.append(answer)
        host_of(self.call).wake(self.call.task)

    def request(
        self,
        verb: str,
        resource: str,
        name: str | None = None,
        body: Document | None = None,
        namespace: str | None = SYSTEM,
        unless: str = "",
        **options: Any,
    ) -> Document:
        """Return the body of the response, or {} for an error with the reason `unless`. Raises NotYet."""
        if self.endpoint is None:
            self.use_kubeconfig(self.call.path(self.flags.get("kubeconfig", ADMIN_CONF)))
        assert self.endpoint is not None
        options |= {"patchType": "merge"} if verb == "patch" else {}
        options |= {"token": self.endpoint.token} if self.endpoint.token else {}
        request = Request(0, verb, resource, namespace, name, None, body, options, "")
        reply: Reply = self.ask(self.endpoint, request)
        if not reply.ok and not (unless and reply.reason == unless):
            raise NotYet(reply.message)
        return reply.body if reply.ok else {}

    def use_kubeconfig(self, path: str) -> None:
        if not self.files.is_file(path):
            raise KubeadmError(f"failed to load admin kubeconfig: open {path}: no such file or directory")
        self.endpoint = load_endpoint(self.files, path)


def fail(call: Call, message: str) -> int:
    call.tasks.write(call.task, 2, f"error: {message}\n{STACK_TRACE_HINT}\n")
    return 1
