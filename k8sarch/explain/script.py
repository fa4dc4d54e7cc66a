"""The script language of stories, lessons, exercises, tours and experiments, and the runner that plays it.

    run 30s                             let time pass
    until pod_bound key=shop/web-*      let time pass until an event (see events.py) has these fields
    until *Unauthorized*                or until a line of output or the sentence of a change matches
    mark The zone fails                 label this instant; only experiments show it
    fault power_off machine=worker-2    execute a command, or a line of the shell, and go on at once
    $ kubectl get pods | wc -l          execute any line, and wait for its end

`docs/reference/scripts.md` describes the language for authors.
"""

import re
from collections import deque
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass
from fnmatch import fnmatchcase
from typing import Any

import orjson

from k8sarch.cluster import (
    Change,
    Cluster,
    Command,
    CommandError,
    CommandGiven,
    Fact,
    Interrupt,
    NotYaml,
    Script,
    Tape,
    TerminalPrinted,
    TerminalWrote,
    extract_typed_text,
    minutes,
    ms,
    parse_command,
    parse_duration,
    parse_typed_command,
    parse_yaml_documents,
    seconds,
)
from k8sarch.cluster.commands import StartFault
from k8sarch.cluster.terminal.typed import begins_program

from .events import EVENTS_BY_NAME
from .view import ClusterView

# Only these names, so that ${name}, awk's {print} and JSONPath's {end} stay as they are.
PLACEHOLDER = re.compile(
    r"(?<!\$)\{(that|cause|accident|revision|busiest-worker|etcd-follower|[a-z-]{1,20}-leader"
    r"|(?:pod|unready-pod|pod-on|node-of):[a-z:0-9-]{1,60})\}"
)
PROMPT = "$ "
HEAL_ALL = "heal"
TAPE_VERBS = (
    *("fault", "heal", "machine", "visitors", "move", "say"),
    *("solved", "shell", "interrupt", "api", "instructor"),
)
SHELL_LOOP = re.compile(r"[;\n] *do\s")  # tells the shell's `until` from ours
MACHINE_PATTERN = re.compile(r"^fault .*(?:[*\[]| zone=)")
FILE_FLAG = re.compile(r"\s(?:-f|--filename)(?:\s+|=)?(\S+)")

POLL_INTERVAL = ms(250)
COMMAND_TIMEOUT = minutes(10)
UNTIL_TIMEOUT = seconds(400)
UNMATCHED_MAX = 10_000  # changes that a later `until` can still match

Observer = Callable[[Change], object]


@dataclass(frozen=True, slots=True)
class Wait:
    """Let `duration` microseconds pass."""

    duration: int

    def __str__(self) -> str:
        whole_seconds, rest = divmod(self.duration, seconds(1))
        return f"run {self.duration}us" if rest else f"run {whole_seconds}s"


@dataclass(frozen=True, slots=True)
class WaitUntil:
    """Let time pass until a change matches `pattern`; see `matches_until`."""

    pattern: str

    def __str__(self) -> str:
        return f"until {self.pattern}"


@dataclass(frozen=True, slots=True)
class Mark:
    """Label the current instant."""

    label: str

    def __str__(self) -> str:
        return f"mark {self.label}"


@dataclass(frozen=True, slots=True)
class Execute:
    """Execute `line`, which can contain placeholders.

    If it `is_awaited`, time passes until it has ended. If it also `is_polled`, that time is rounded up to a
    multiple of POLL_INTERVAL, in which the first effects of the command happen.
    """

    line: str
    is_awaited: bool = False
    is_polled: bool = False

    def __str__(self) -> str:
        return f"{PROMPT}{self.line}" if self.is_awaited and not self.is_polled else self.line

    @property
    def depends_on_cluster(self) -> bool:
        """Whether only a running cluster can tell which commands the line stands for."""
        is_pattern = self.line == HEAL_ALL or MACHINE_PATTERN.match(self.line)
        return bool(is_pattern or PLACEHOLDER.search(self.line))

    def parse_command(self) -> Command:
        """Return the command, with any placeholders left as they are. Raises CommandError."""
        verb = self.line.partition(" ")[0]
        if verb == "kubectl":
            return parse_typed_command(self.line)
        if verb not in TAPE_VERBS and (self.is_awaited or begins_program(self.line)):
            return Script(self.line)
        return parse_command(self.line)

    def without_waiting(self) -> "Execute":
        """Return a step with the same command that is not awaited."""
        verb = self.line.partition(" ")[0]
        return Execute(self.line if verb in TAPE_VERBS else self.parse_command().line())


Step = Wait | WaitUntil | Mark | Execute


def parse_step(line: str, *, awaits: bool = False) -> Step:
    """Parse one line. `awaits`: poll for the end of a command without "$ ", as exercises do. Raises
    CommandError."""
    line = line.strip()
    keyword, _, argument = line.partition(" ")
    if keyword == "run":
        try:
            return Wait(parse_duration(argument.strip()))
        except ValueError as error:
            raise CommandError(str(error)) from error
    if keyword == "until" and not SHELL_LOOP.search(argument):
        return WaitUntil(argument)
    if keyword == "mark":
        return Mark(argument)
    if line.startswith(PROMPT):
        step = Execute(line.removeprefix(PROMPT), is_awaited=True)
    else:
        step = Execute(line, is_awaited=awaits, is_polled=awaits)
    if not step.depends_on_cluster:
        step.parse_command()
    return step


def parse_script(lines: Iterable[str], *, awaits: bool = False) -> tuple[Step, ...]:
    """Parse each line with `parse_step`. Raises CommandError."""
    return tuple(parse_step(line, awaits=awaits) for line in lines)


def find_typed_text(line: str) -> str:
    """Return what somebody types for the line of a script, or "" if it is no command of the terminal."""
    verb = line.partition(" ")[0]
    if verb == Script.verb:
        return extract_typed_text(line)
    return "" if verb in TAPE_VERBS else line


def sum_waits(steps: Iterable[Step]) -> int:
    """Return the microseconds that pass in the `run` steps."""
    return sum(step.duration for step in steps if isinstance(step, Wait))


def attach_documents(line: str, files: Mapping[str, str]) -> str:
    """Return a kubectl command with the objects of those `files` that it names. Raises CommandError."""
    documents: list[Any] = []
    for name in dict.fromkeys(FILE_FLAG.findall(line)):
        try:
            documents += parse_yaml_documents(files.get(name, ""))
        except NotYaml as error:
            raise CommandError(f"error: error parsing {name}: {error}") from error
    objects = [document for document in documents if document is not None]
    return f"{line} {orjson.dumps(objects).decode()}" if objects else line


def list_sentences(fact: Fact) -> list[str]:
    """Return the lines that the terminal printed, or else the sentence of the fact."""
    if isinstance(fact, TerminalPrinted | TerminalWrote) and fact.text:
        return [line.rstrip() for line in fact.text.splitlines() if line.strip()]
    return [fact.describe()]


def matches_until(pattern: str, change: Change) -> bool:
    """Whether a change ends `until PATTERN`. The pattern is the name of an event with FIELD=PATTERN for some
    of its fields, or else a pattern for one of the change's sentences."""
    name, _, fields = pattern.partition(" ")
    if event := EVENTS_BY_NAME.get(name):
        where = dict(field.partition("=")[::2] for field in fields.split())
        return any(event.select([change], where))
    return any(fnmatchcase(sentence, pattern) for sentence in list_sentences(change.fact))


class Runner:
    """Plays scripts and tapes in a cluster, and passes each change to the `observers`, in order.

    `files` has the manifests that commands can name, by file name. `placeholders` computes those that the
    cluster does not know, by name. `executed` lists the commands so far, with their instants.
    """

    events_per_batch = 1_000  # observers get the changes in batches, so that few of them are in memory

    def __init__(
        self,
        cluster: Cluster,
        *observers: Observer,
        files: Mapping[str, str] | None = None,
        placeholders: Mapping[str, Callable[[], str]] | None = None,
    ) -> None:
        self.cluster = cluster
        self.observers = observers
        self.files = files or {}
        self.placeholders = placeholders or {}
        self.executed: list[tuple[int, Command]] = []
        self._faults: list[StartFault] = []  # since the last "heal"
        self._last_value = ""  # of a placeholder
        self._unmatched: deque[Change] = deque(maxlen=UNMATCHED_MAX)

    def play_script(self, steps: Iterable[Step]) -> None:
        """Play all steps. Raises CommandError."""
        for step in steps:
            self.play(step)

    def play(self, step: Step, timeout: int = COMMAND_TIMEOUT) -> str:
        """Play one step, and return the output if it is an awaited command. After `timeout` microseconds,
        such a command is interrupted. Raises CommandError."""
        output = ""
        match step:
            case Wait():
                self.run_until(self.cluster.now + step.duration)
            case WaitUntil():
                self._wait_for_match(self.fill_placeholders(step.pattern))
            case Execute():
                self._unmatched.clear()
                for line in self._expand(step.line):
                    command = Execute(line, step.is_awaited).parse_command()
                    if step.is_awaited:
                        output += self.execute_and_wait(command, timeout, is_polled=step.is_polled)
                    else:
                        self.execute(command)
        return output

    def replay(self, tape: Tape, until: int) -> None:
        """Execute the commands of a tape that the cluster has not had yet, each at its instant, and then run
        up to the instant `until`. Raises CommandError, which names the line."""
        for at, line in tape.lines[self.cluster.command_count :]:
            self.run_until(at)
            try:
                self.execute(parse_command(line))
            except CommandError as error:
                raise CommandError(
                    f"At {at / seconds(1):.1f} s this release refuses {line[:80]!r}: {error}"
                ) from error
        self.run_until(until)

    def run_until(self, instant: int) -> None:
        """Let time pass up to `instant` (microseconds)."""
        while self.cluster.run(instant, self.events_per_batch) == self.events_per_batch:
            self.notify_observers()
        self.notify_observers()

    def execute(self, command: Command) -> list[Change]:
        """Execute a command now, and return the changes that it caused at once. Raises CommandError."""
        self.cluster.execute(command)
        self.executed.append((self.cluster.now, command))
        if isinstance(command, StartFault):
            self._faults.append(command)
        return self.notify_observers()

    def notify_observers(self) -> list[Change]:
        """Pass the new changes of the cluster to the observers, and return them."""
        changes = self.cluster.take_changes()
        for change in changes:
            for observer in self.observers:
                observer(change)
        return changes

    def fill_placeholders(self, text: str) -> str:
        """Replace the placeholders with their current values. Raises CommandError if one has none."""
        return PLACEHOLDER.sub(lambda match: self._resolve_placeholder(match[1]), text)

    def _resolve_placeholder(self, name: str) -> str:
        if name in self.placeholders:
            return self.placeholders[name]()
        if name != "that":
            try:
                self._last_value = ClusterView(self.cluster).word(name)
            except LookupError as error:
                raise CommandError(str(error)) from error
        elif not self._last_value:
            raise CommandError("{that} follows another placeholder, and there was none")
        return self._last_value

    def _expand(self, line: str) -> list[str]:
        """Return the lines of the commands for which a line of a script stands now."""
        if line == HEAL_ALL:
            faults, self._faults = self._faults, []
            return [f"heal {command.fault.line()}" for command in faults]
        line = self.fill_placeholders(line)
        if MACHINE_PATTERN.match(line):
            return self._expand_machine_pattern(line)
        return [attach_documents(line, self.files)]

    def _expand_machine_pattern(self, line: str) -> list[str]:
        """Return a fault for each node that is in the line's `zone` and matches its `machine`."""
        _verb, fault, *words = line.split()
        settings = dict(word.partition("=")[::2] for word in words)
        zone = settings.pop("zone", "*")
        name = settings.pop("machine", "*")
        other_settings = "".join(f" {key}={value}" for key, value in settings.items())
        return [
            f"fault {fault} machine={machine.name}{other_settings}"
            for machine in self.cluster.world.machines.values()
            if machine.role != "outside"
            and fnmatchcase(machine.zone, zone)
            and fnmatchcase(machine.name, name)
        ]

    def execute_and_wait(self, command: Command, timeout: int, *, is_polled: bool) -> str:
        """Execute a command, and return its output, or "" if it was interrupted after `timeout` microseconds
        or runs in the background. For `is_polled`, see `Execute`. Raises CommandError."""
        cluster, typed = self.cluster, extract_typed_text(command.line())
        deadline = cluster.now + timeout
        changes = self.execute(command)
        number = max(change.number for change in changes if isinstance(change.fact, CommandGiven))
        while True:
            if is_polled:
                cluster.run(cluster.now + POLL_INTERVAL)
                changes += self.notify_observers()
            self._unmatched.extend(changes)
            facts = (change.fact for change in changes if number in change.because)
            outputs = [
                fact.text for fact in facts if isinstance(fact, TerminalPrinted) and fact.line == typed
            ]
            if outputs or not typed or typed.endswith("&"):
                return "".join(outputs)
            if cluster.now >= deadline:
                self.execute(Interrupt(typed))
                self.run_until(cluster.now)
                return ""
            if not is_polled:
                cluster.run(deadline, events_max=1)
            changes = self.notify_observers()

    def _wait_for_match(self, pattern: str) -> None:
        """Run one event at a time, so that the clock stops right after the change that matches."""
        deadline = self.cluster.now + UNTIL_TIMEOUT
        first_sentences: list[str] = []
        while True:
            while self._unmatched:
                change = self._unmatched.popleft()
                if matches_until(pattern, change):
                    return
                if len(first_sentences) < 30:
                    first_sentences += list_sentences(change.fact)
            if not self.cluster.run(deadline, events_max=1):
                heading = f"Nothing matched {pattern!r} in {UNTIL_TIMEOUT // seconds(1)} s. This came first:"
                raise CommandError("\n".join([heading, *first_sentences]))
            self._unmatched.extend(self.notify_observers())
