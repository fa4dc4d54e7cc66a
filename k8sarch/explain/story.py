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
the lines of the last chain.

A scenario is YAML: `cluster`, `commands` (each "@INSTANT COMMAND"), `until`.
"""

import re
from dataclasses import dataclass, field
from fnmatch import fnmatchcase

import yaml

from k8sarch.cluster.cluster import Cluster
from k8sarch.cluster.commands import CommandError, command_from
from k8sarch.cluster.kernel.clock import Duration, Instant, parse_duration
from k8sarch.cluster.kernel.facts import ProcessStarted, TerminalPrinted, TerminalWrote
from k8sarch.cluster.kernel.journal import Change, Fact
from k8sarch.cluster.spec import WORKERS_HARD_MAX, ClusterSpec, SpecError, parse_spec
from k8sarch.cluster.tape import Tape, TapeError, parse_tape

from .causes import because, in_brief, named_by
from .view import ClusterView

PLACEHOLDER = re.compile(r"\{([a-z:0-9-]{1,60})\}")
COUNTED = re.compile(r"(\d{1,6}) times (.+)")
TEXT_MAX = 1_000_000


class StoryError(ValueError):
    """The text is not a valid story or scenario, or cannot be played. The message names the line and the
    reason."""


@dataclass(slots=True)
class Line:
    """One line of a story, with the results that follow it."""

    place: int
    text: str
    seen: list[str] = field(default_factory=list)


@dataclass(slots=True)
class Story:
    head: list[str]
    shows: tuple[str, ...]
    lines: list[Line]

    @property
    def musts(self) -> list[Line]:
        """The lines with `must`."""
        return [line for line in self.lines if line.text.startswith("must ")]


def story_from(text: str) -> Story:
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
            lines[-1].seen.append(raw.strip())
        elif raw.strip():
            lines.append(Line(number, raw.strip()))
    if not lines or not lines[0].text.startswith("cluster"):
        raise StoryError("a story must begin with its cluster: cluster control_planes=3 workers=4 …")
    return Story(head, shows, lines)


class Player:
    """Plays the lines of a story, an answer or a scenario on one cluster, and keeps the results."""

    def __init__(self, cluster: Cluster) -> None:
        self.cluster = cluster
        self.view = ClusterView(cluster)
        self.since_act: list[Change] = []  # changes since the last command
        self.act_at: Instant = cluster.now
        self.heard: list[Change] = []  # all changes, unless the caller clears them
        self.that = ""  # the value of the last placeholder
        self.told: list[str] = []  # the lines of the last `why`

    def hear(self) -> list[Change]:
        """Take the new changes from the cluster."""
        fresh = self.cluster.take_changes()
        self.since_act += fresh
        self.heard += fresh
        return fresh

    def do(self, text: str) -> list[Change]:
        """Carry out one line: `run 10s`, or a command with placeholders. Raises StoryError."""
        fresh: list[Change] = []
        try:
            if text.startswith("run "):
                until = self.cluster.now + parse_duration(text.removeprefix("run ").strip())
                while self.cluster.run(until, events_max=20_000) == 20_000:
                    fresh += self.hear()
            else:
                command = command_from(PLACEHOLDER.sub(self.word, text))
                self.since_act, self.act_at = [], self.cluster.now
                self.cluster.execute(command)
        except (CommandError, LookupError, ValueError) as error:
            raise StoryError(f"{text!r}: {error}") from error
        return fresh + self.hear()

    def word(self, match: re.Match[str]) -> str:
        """Return the current value of a placeholder. Raises LookupError."""
        if match[1] != "that":
            self.that = self.view.word(match[1])
        elif not self.that:
            raise LookupError("{that} follows another placeholder, and there was none")
        return self.that

    def why(self, text: str) -> list[str]:
        """Return the chain of causes for a line `why REFERENCE`. Raises StoryError."""
        try:
            of = named_by(self.cluster, PLACEHOLDER.sub(self.word, text.removeprefix("why ").strip()))
        except LookupError as error:
            raise StoryError(f"{text!r}: {error}") from error
        self.told = in_brief(because(self.cluster, of))
        return self.told

    def omits(self, change: Change) -> bool:
        """Whether a change is left out of the results: it is out of scope, or a component's first start."""
        is_first = isinstance(change.fact, ProcessStarted) and change.at < self.cluster.world.prepared_until
        return is_first or self.view.scope.omits(change.fact)

    def holds(self, must: str) -> bool:
        """Whether a `must` line holds for the changes since the last command."""
        text = must.removeprefix("must ")
        absent = text.startswith("not ")
        if text.removeprefix("not ").startswith("why "):
            wanted = text.removeprefix("not ").removeprefix("why ")
            return any(fnmatchcase(line, wanted) for line in self.told) != absent
        pattern, within, limit = text.removeprefix("not ").rpartition(" within ")
        pattern, latest = (pattern, self.act_at + parse_duration(limit)) if within else (limit, None)
        counted = COUNTED.fullmatch(pattern)
        if counted:
            pattern = counted[2]
        found = sum(
            fnmatchcase(sentence, pattern)
            for change in self.since_act
            if latest is None or change.at <= latest
            for sentence in sentences(change.fact)
        )
        return (found == int(counted[1]) if counted else found > 0) != absent


def sentences(fact: Fact) -> list[str]:
    """Return what a fact says, or the lines that kubectl printed."""
    if isinstance(fact, TerminalPrinted | TerminalWrote) and fact.text:
        return [line.rstrip() for line in fact.text.splitlines() if line.strip()]
    return [fact.describe()]


def player_of(story: Story) -> Player:
    """Create the cluster of a story's first line, and a player for it. Raises StoryError."""
    settings = dict(pair.split("=", 1) for pair in story.lines[0].text.split()[1:] if "=" in pair)
    try:
        return Player(Cluster(parse_spec(settings, WORKERS_HARD_MAX), WORKERS_HARD_MAX))
    except SpecError as error:
        raise StoryError(f"line {story.lines[0].place}: {error}") from error


def play_story(story: Story, player: Player | None = None) -> tuple[list[list[str]], list[str]]:
    """Play a story. Returns the results of each line, and the `must` lines that failed."""
    player = player or player_of(story)
    player.hear()
    seen: list[list[str]] = [[]]
    unmet: list[str] = []
    for line in story.lines[1:]:
        seen.append([])
        if line.text.startswith("must "):
            try:
                if not player.holds(line.text):
                    unmet.append(f"line {line.place}: {line.text}")
            except ValueError as error:
                raise StoryError(f"line {line.place}: {error}") from error
            continue
        try:
            if line.text.startswith("why "):
                seen[-1] = player.why(line.text)
                continue
            fresh = player.do(line.text)
        except StoryError as error:
            raise StoryError(f"line {line.place}: {error}") from error
        shown = [each for each in fresh if type(each.fact).__name__ in story.shows and not player.omits(each)]
        seen[-1] = [sentence for each in shown for sentence in sentences(each.fact)]
    return seen, unmet


def text_with(story: Story, seen: list[list[str]]) -> str:
    """Return the text of the story with the new results."""
    lines = [*story.head, ""]
    for line, now_seen in zip(story.lines, seen, strict=True):
        if not line.text.startswith("must ") and lines[-1].startswith(("    ", "must ")):
            lines.append("")
        lines.append(line.text)
        lines += [f"    {sentence}" for sentence in now_seen]
    return "\n".join(lines) + "\n"


def scenario_from(text: str) -> tuple[Tape, Duration]:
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
            tape = tape.with_line(instant, command_from(line).line())
        return tape, parse_duration(str(data.get("until", "10m")))
    except (SpecError, CommandError, ValueError) as error:
        raise StoryError(str(error)) from error


def playable_from(text: str) -> tuple[Tape | Story, Duration | None]:
    """Parse a tape, a scenario or a story. Also returns its end, if it has one. Raises StoryError."""
    first = next((line for line in text.splitlines() if line.strip() and not line.startswith("#")), "")
    try:
        if first.startswith("cluster {"):
            tape = parse_tape(text)
            return tape, tape.end or None
    except TapeError as error:
        raise StoryError(str(error)) from error
    if first.startswith("cluster") and not first.startswith("cluster:"):
        return story_from(text), None
    return scenario_from(text)


__all__ = [
    "ClusterSpec",
    "Line",
    "Player",
    "Story",
    "StoryError",
    "play_story",
    "player_of",
    "playable_from",
    "text_with",
    "scenario_from",
    "story_from",
]
