"""Reads and plays stories and scenarios: texts with commands for a cluster and their expected results.

In a story, commands are not indented. Indented lines are their results, written by `pytest --rewrite`. Lines
with `must` are written by hand from upstream's rule and never rewritten. Facts about system pods are among
the results only if the cluster has `system_pods` (see scope.py); `must` always checks them.

    # rule: A leader that is cut off keeps its title until it hears of a later term.
    # source: Raft paper, section 5.1
    # shows: LeaderElected LeaderSteppedDown

    cluster control_planes=3 workers=1 zones=1 seed=7 app=none
    run 5s
    fault isolate machine={etcd-leader}
    run 3s
        etcd on cp-3 leads term 3 …
    must * leads term * within 3s
    why pod/{pod:web}
        410.3 s The scheduler bound shop/web-… to worker-3
    must why * You cut the power of worker-2
    must not Node * is Ready=Unknown
    heal isolate machine={that}

`must [not] [N times] PATTERN [within DURATION]` checks the changes since the last command. The pattern can
match the sentence of a fact or a line that kubectl printed. `{that}` is the value of the placeholder before
it. `why REFERENCE` (see causes/references.py) writes a chain of causes, and `must [not] why PATTERN` checks
the lines of the last chain. All other lines are those of a script (see script.py).

A scenario is YAML: `cluster`, `commands` (each "@INSTANT COMMAND"), `until`.
"""

import re
from dataclasses import dataclass, field
from fnmatch import fnmatchcase

import yaml

from k8sarch.cluster.cluster import Cluster
from k8sarch.cluster.commands import CommandError, parse_command
from k8sarch.cluster.kernel.clock import Duration, Instant, parse_duration
from k8sarch.cluster.kernel.facts import ProcessStarted
from k8sarch.cluster.kernel.journal import Change
from k8sarch.cluster.spec import WORKERS_HARD_MAX, SpecError, parse_spec
from k8sarch.cluster.tape import Tape, TapeError, parse_tape

from .causes import because, format_brief, named_by
from .script import Execute, Runner, list_sentences, parse_step
from .view import ClusterView

COUNTED = re.compile(r"(\d{1,6}) times (.+)")
TEXT_MAX = 1_000_000


class StoryError(ValueError):
    """The text is not a valid story or scenario, or cannot be played. The message names the line and the
    reason."""


@dataclass(slots=True)
class Line:
    """One line of a story, with the results that follow it."""

    number: int
    text: str
    results: list[str] = field(default_factory=list)


@dataclass(slots=True)
class Story:
    head: list[str]
    shows: tuple[str, ...]
    lines: list[Line]

    @property
    def musts(self) -> list[Line]:
        """The lines with `must`."""
        return [line for line in self.lines if line.text.startswith("must ")]


def parse_story(text: str) -> Story:
    """Parse a story. Raises StoryError."""
    head: list[str] = []
    shows: tuple[str, ...] = ()
    lines: list[Line] = []
    for number, raw in enumerate(text.splitlines(), start=1):
        if raw.startswith("#"):
            head.append(raw)
            if raw.startswith("# shows:"):
                shows = tuple(raw.removeprefix("# shows:").split())
        elif raw.startswith((" ", "\t")) and raw.strip():
            if not lines:
                raise StoryError(f"line {number}: nothing was done yet that this could follow")
            lines[-1].results.append(raw.strip())
        elif raw.strip():
            lines.append(Line(number, raw.strip()))
    if not lines or not lines[0].text.startswith("cluster"):
        raise StoryError("a story must begin with its cluster: cluster control_planes=3 workers=4 …")
    return Story(head, shows, lines)


class Player:
    """Plays the lines of a story in a cluster, and keeps what `must` checks."""

    def __init__(self, cluster: Cluster) -> None:
        self.cluster = cluster
        self.view = ClusterView(cluster)
        self.changes: list[Change] = []
        self.runner = Runner(cluster, self.changes.append)
        self.runner.notify_observers()
        self._command_index = 0  # in `changes`, of the first change since the last command
        self._command_at: Instant = cluster.now
        self._chain: list[str] = []  # the lines of the last `why`

    def play(self, line: str) -> list[Change]:
        """Play one line of a script, and return its changes. Raises CommandError."""
        step = parse_step(line)
        first_index = len(self.changes)
        if isinstance(step, Execute):
            self._command_index, self._command_at = first_index, self.cluster.now
        self.runner.play(step)
        return self.changes[first_index:]

    def explain(self, reference: str) -> list[str]:
        """Return the chain of causes of a thing. Raises CommandError and LookupError."""
        subject = named_by(self.cluster, self.runner.fill_placeholders(reference))
        self._chain = format_brief(because(self.cluster, subject))
        return self._chain

    def omits(self, change: Change) -> bool:
        """Whether a change is left out of the results: it is out of scope, or a component's first start."""
        is_first = isinstance(change.fact, ProcessStarted) and change.at < self.cluster.world.prepared_until
        return is_first or self.view.scope.omits(change.fact)

    def holds(self, claim: str) -> bool:
        """Whether the text after `must` holds for the changes since the last command. Raises ValueError."""
        is_negated = claim.startswith("not ")
        claim = claim.removeprefix("not ")
        if claim.startswith("why "):
            return any(fnmatchcase(line, claim.removeprefix("why ")) for line in self._chain) != is_negated
        changes = self.changes[self._command_index :]
        pattern = claim
        if " within " in claim:
            pattern, _, duration = claim.rpartition(" within ")
            deadline = self._command_at + parse_duration(duration)
            changes = [change for change in changes if change.at <= deadline]
        counted = COUNTED.fullmatch(pattern)
        if counted:
            pattern = counted[2]
        sentences = (sentence for change in changes for sentence in list_sentences(change.fact))
        count = sum(fnmatchcase(sentence, pattern) for sentence in sentences)
        return (count == int(counted[1]) if counted else count > 0) != is_negated


def create_player(story: Story) -> Player:
    """Create the cluster of a story's first line, and a player for it. Raises StoryError."""
    settings = dict(pair.split("=", 1) for pair in story.lines[0].text.split()[1:] if "=" in pair)
    try:
        return Player(Cluster(parse_spec(settings, WORKERS_HARD_MAX), WORKERS_HARD_MAX))
    except SpecError as error:
        raise StoryError(f"line {story.lines[0].number}: {error}") from error


def play_story(story: Story, player: Player | None = None) -> tuple[list[list[str]], list[str]]:
    """Play a story. Returns the results of each line, and the `must` lines that failed. Raises StoryError."""
    player = player or create_player(story)
    results: list[list[str]] = [[]]
    unmet: list[str] = []
    for line in story.lines[1:]:
        keyword, _, argument = line.text.partition(" ")
        results.append([])
        try:
            if keyword == "why":
                results[-1] = player.explain(argument.strip())
            elif keyword != "must":
                for change in player.play(line.text):
                    if type(change.fact).__name__ in story.shows and not player.omits(change):
                        results[-1] += list_sentences(change.fact)
            elif not player.holds(argument):
                unmet.append(f"line {line.number}: {line.text}")
        except (LookupError, ValueError) as error:
            raise StoryError(f"line {line.number}: {line.text!r}: {error}") from error
    return results, unmet


def format_story(story: Story, results: list[list[str]]) -> str:
    """Return the text of the story with the new results."""
    lines = [*story.head, ""]
    for line, sentences in zip(story.lines, results, strict=True):
        if not line.text.startswith("must ") and lines[-1].startswith(("    ", "must ")):
            lines.append("")
        lines.append(line.text)
        lines += [f"    {sentence}" for sentence in sentences]
    return "\n".join(lines) + "\n"


def parse_scenario(text: str) -> tuple[Tape, Duration]:
    """Return the tape and the end of a scenario. Raises StoryError."""
    if len(text) > TEXT_MAX:
        raise StoryError(f"a scenario has at most {TEXT_MAX} characters")
    depth = 0
    try:
        for event in yaml.parse(text, yaml.SafeLoader):
            if isinstance(event, yaml.AliasEvent):
                raise StoryError("aliases are not allowed")
            depth += isinstance(event, yaml.CollectionStartEvent) - isinstance(event, yaml.CollectionEndEvent)
            if depth > 64:
                raise StoryError("it is nested more than 64 deep")
        data = yaml.safe_load(text)
    except (yaml.YAMLError, RecursionError) as error:
        raise StoryError(f"this is not YAML: {error}") from error
    if not isinstance(data, dict) or set(data) - {"cluster", "commands", "until"}:
        raise StoryError("a scenario has the keys cluster, commands and until")
    try:
        spec = parse_spec(data.get("cluster") or {}, WORKERS_HARD_MAX)
        tape = Tape(spec)
        for entry in data.get("commands") or []:
            at, _, line = str(entry).partition(" ")
            if not at.startswith("@"):
                raise StoryError(
                    f"{str(entry)[:60]!r} does not begin with its instant, as in '@10s fault "
                    "power_off machine=worker-2'"
                )
            instant = parse_duration(at[1:])
            if tape.lines and instant < tape.lines[-1][0]:
                raise StoryError(f"{str(entry)[:60]!r} comes before the command above it")
            tape = tape.with_line(instant, parse_command(line).line())
        return tape, parse_duration(str(data.get("until", "10m")))
    except (SpecError, CommandError, ValueError) as error:
        raise StoryError(str(error)) from error


def parse_playable(text: str) -> tuple[Tape | Story, Duration | None]:
    """Parse a tape, a scenario or a story. Also returns its end, if it has one. Raises StoryError."""
    first = next((line for line in text.splitlines() if line.strip() and not line.startswith("#")), "")
    try:
        if first.startswith("cluster {"):
            tape = parse_tape(text)
            return tape, tape.end or None
    except TapeError as error:
        raise StoryError(str(error)) from error
    if first.startswith("cluster") and not first.startswith("cluster:"):
        return parse_story(text), None
    return parse_scenario(text)
