"""The component that executes the lines of the terminal, several at a time, and records their output.

Exactly one TerminalPrinted follows for each line. Its causes include the user's command. What a line prints
while it runs is also a TerminalWrote.

Simplified: commands that run at the same time share one connection, where each real kubectl opens its own.
They send no requests for discovery or schemas. A command prints at most 256 KiB and waits for at most an
hour, and one that needs too much work is refused.
"""

from hashlib import blake2b

from ..apiserver.definitions import kinds_defined_in
from ..apiserver.discovery import version_sort_key
from ..client.client import Client
from ..client.dialing import DIAL, certificate_error, resolve
from ..client.kubeconfig import Kubeconfig
from ..installation.pki import HOME_CONFIG
from ..kernel.clock import seconds
from ..kernel.component import Component
from ..kernel.cost import EVENT_COST_MAX, TooExpensive, budget
from ..kernel.facts import INTERRUPTED, TerminalPrinted, TerminalWrote
from ..kernel.files import Files
from ..kernel.journal import Causes, merge
from ..kernel.machine import Machine
from ..kernel.tls import Endpoint
from ..kubectl.command_client import CommandClient
from ..kubectl.kubeconfig import ConfigFiles
from ..kubectl.output import join_output
from ..kubectl.parser import DISCOVERED, Arguments, UsageError, parse
from ..kubectl.printers import PRINTED_MAX
from ..kubectl.raw_request import Raw
from ..kubectl.verb import TOO_LARGE, Verb
from ..kubectl.verbs import VERBS
from ..shell.task import Task
from .remote_lines import leaves_machines_unchanged, split_session_line
from .script import SCRIPTS_MAX, Script, Shell
from .tools.kubectl import Run
from .typed import extract_kubectl_commands, needs_shell

READ_ONLY_VERBS = (
    *("get", "describe", "explain", "logs", "top", "events", "wait"),
    *("auth can-i", "auth whoami", "rollout status", "rollout history", "apply view-last-applied"),
    *("version", "cluster-info", "api-resources", "api-versions"),
    *("attach", "diff", "port-forward", "proxy", "kustomize"),
)
DIAL_TIMEOUT = seconds(30)  # the time-out of net.Dialer in client-go
RUNNING_MAX = 64  # commands at the same time
NO_PROCESS = "bash: fork: retry: Resource temporarily unavailable"
READ_ONLY_CACHE_MAX = 20_000
read_only_cache: dict[
    bytes, bool
] = {}  # digest of a line → `changes_nothing`; the lines themselves can be long


def changes_nothing(line: str) -> bool:
    """Whether a line only reads, or is refused before kubectl sends anything."""
    digest = blake2b(line.encode(errors="replace"), digest_size=16).digest()
    answer = read_only_cache.get(digest)
    if answer is None:
        if len(read_only_cache) >= READ_ONLY_CACHE_MAX:
            read_only_cache.clear()
        answer = read_only_cache[digest] = only_reads(line)
    return answer


def only_reads(line: str) -> bool:
    if needs_shell(line) or not line.startswith("kubectl"):
        commands = extract_kubectl_commands(split_session_line(line)[1])
        return (
            commands is not None
            and all(map(is_read_only_kubectl, commands))
            and leaves_machines_unchanged(line, is_read_only_kubectl)
        )
    return is_read_only_kubectl(line)


def is_read_only_kubectl(line: str) -> bool:
    """Whether one kubectl command only reads."""
    try:
        arguments = parse(line, VERBS)
    except UsageError:
        return True
    if arguments.verb == "kustomize" and "output" in arguments.flags:  # it writes a file
        return False
    return arguments.verb in READ_ONLY_VERBS or arguments.path in READ_ONLY_VERBS


class Terminal(Component):
    """The terminal of the workstation, whose process is named kubectl.

    `kubeconfig`: the first content of ~/.kube/config.
    """

    def __init__(self, machine: Machine, name: str, kubeconfig: str = "") -> None:
        super().__init__(machine, name)
        self.client = Client(self, user="kubernetes-admin")
        self.running: list[Verb] = []
        self.scripts: list[Script] = []
        self.shell = Shell()
        self.begun = 0  # the number of commands so far
        if kubeconfig:
            self.shell.files.make_directory(HOME_CONFIG.rpartition("/")[0], with_parents=True)
            self.shell.files.write(HOME_CONFIG, kubeconfig)

    @property
    def files(self) -> Files:
        """The files of the workstation."""
        return self.shell.files

    @property
    def task(self) -> Task:
        """The shell that keeps the variables and the current directory from line to line."""
        return self.shell.task

    @property
    def config(self) -> Kubeconfig:
        """The kubeconfig of the workstation's shell. It is empty if it cannot be read."""
        try:
            return ConfigFiles(self.files, self.task).merged
        except UsageError:
            return Kubeconfig()

    def receive(self, message: object, sender: str) -> None:
        assert self.client.handle(message, sender), f"{self.address} cannot be sent {message!r}"

    def execute(self, line: str) -> None:
        """Execute a line ("kubectl get pods -n shop"). TerminalPrinted follows, immediately or later."""
        if needs_shell(line) or not line.startswith("kubectl"):
            self.execute_script(line)
            return
        try:
            self.begin(parse(line, VERBS))
        except UsageError as error:
            self.show(line, error.text, error.exit_code, self.world.because)

    def execute_script(self, line: str) -> None:
        """Execute a line with the shell."""
        if len(self.scripts) >= SCRIPTS_MAX:
            self.show(line, NO_PROCESS, 1, self.world.because)
            return
        script = Script(self, self.shell, line)
        self.scripts.append(script)
        script.start()

    def begin(self, arguments: Arguments, run: Run | None = None) -> None:
        """Begin a command. `run`: its place in a script. Raises UsageError."""
        if len(self.running) >= RUNNING_MAX:
            raise UsageError(NO_PROCESS)
        custom_kinds = kinds_defined_in(self.world)  # a name without a version means the first of these
        DISCOVERED.set(tuple(sorted(custom_kinds, key=lambda kind: version_sort_key(kind.api_version))))
        is_raw = arguments.flags.get("raw") and arguments.verb != "config"
        verb = (Raw if is_raw else VERBS[arguments.verb])(self, arguments)
        self.begun += 1
        verb.run, verb.number = run, self.begun
        with budget(EVENT_COST_MAX):
            try:
                verb.prepare()
                verb.check()
            except TooExpensive:
                raise UsageError(TOO_LARGE) from None
            for text in arguments.notices:
                verb.notice(text)
            if isinstance(verb_client := getattr(verb, "client", None), CommandClient):
                verb_client.error = self.connect(run, verb_client.config)
            self.running.append(verb)
            self.after(DIAL_TIMEOUT, self.dial_timed_out, verb.number, ())
            try:
                verb.begin()
            except TooExpensive:
                verb.hang_up()
                verb.fail(TOO_LARGE)

    def connect(self, run: Run | None, endpoint: Endpoint) -> str:
        """Open the shared connection, unless it is open. Returns why a command cannot use it, or ""."""
        client, origin = self.client, run.host.machine if run else self.machine
        if error := resolve(origin, endpoint)[1]:
            return error
        if client.is_stopped:
            client.origin, client.endpoint = origin, endpoint
            client.start()
        return certificate_error(origin, endpoint._replace(host=""), client.server) if client.server else ""

    def dial_timed_out(self, number: int) -> None:
        """Fail all waiting requests if a command has no connection after the dial time-out."""
        if self.client.server is None and any(verb.number == number for verb in self.running):
            assert self.client.endpoint is not None
            self.client.fail_calls(f"{DIAL} {self.client.endpoint.server}: i/o timeout")

    def ended(self, verb: Verb, text: str, exit_code: int) -> None:
        """Record the output of a finished command. After the last one, close the connection."""
        if verb not in self.running:
            return
        self.running.remove(verb)
        if verb.run is None:
            self.show(verb.arguments.line, text, exit_code, merge(verb.refusal_causes, verb.because))
        else:
            verb.run.ended(verb, exit_code)
        if not self.running:
            self.client.stop()

    def show(
        self, line: str, text: str, exit_code: int, because: Causes, directory: str | None = None
    ) -> None:
        """Record the output of a line."""
        if len(text) > PRINTED_MAX:
            text = f"{text[:PRINTED_MAX]}\n… (cut after {PRINTED_MAX} characters)"
        self.record(TerminalPrinted(line, text, exit_code, directory), because)

    def write(self, verb: Verb, texts: list[str]) -> None:
        """Show what a running command has printed."""
        if verb.run is not None:
            verb.run.write(texts)
            verb.printed, verb.shown, verb.size = [], 0, 0  # in a script, a watch can print without end
            return
        fact = TerminalWrote(verb.arguments.line, join_output(texts)[:PRINTED_MAX])
        self.record(fact, merge(verb.because, self.world.because))
        if verb.size > PRINTED_MAX:
            self.interrupt(verb.arguments.line)

    def interrupt(self, line: str) -> None:
        """End what runs for this line, as Ctrl-C does."""
        for script in [script for script in self.scripts if script.line == line]:
            script.interrupt()
        for verb in [verb for verb in self.running if verb.run is None and verb.arguments.line == line]:
            verb.hang_up()
            self.ended(verb, f"{join_output(verb.printed)}^C", INTERRUPTED)

    def drop(self, script: Script) -> None:
        """End the commands of a script whose process has ended."""
        is_over = script not in self.scripts
        ended = [
            verb
            for verb in self.running
            if isinstance(verb.run, Run)
            and verb.run.script is script
            and (is_over or verb.run.task.number not in verb.run.tasks.tasks)
        ]
        for verb in ended:
            verb.hang_up()
            self.running.remove(verb)
            if not self.running:
                self.client.stop()
