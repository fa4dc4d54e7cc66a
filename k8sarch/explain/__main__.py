"""`python -m k8sarch.explain FILE [--json] [--until 10m] [--why pod/web-7]`: plays a scenario, a story or a
tape as fast as possible, and can explain a thing at the end."""

import argparse
import sys
import time
from dataclasses import replace
from pathlib import Path

import orjson

from k8sarch.cluster.cluster import Cluster
from k8sarch.cluster.commands import CommandError
from k8sarch.cluster.kernel.clock import format_instant, minutes, parse_duration
from k8sarch.cluster.kernel.journal import Change
from k8sarch.cluster.spec import WORKERS_HARD_MAX
from k8sarch.cluster.tape import Tape

from .causes import UnknownReference, as_lines, because, named_by
from .script import Runner
from .story import Story, StoryError, create_player, parse_playable, play_story


def main(arguments: list[str]) -> int:
    """Return the exit code: 0 if the file was played, 1 if a `must` line of a story failed, 2 if the file
    cannot be played."""
    parser = argparse.ArgumentParser(
        prog="simulate", description="Play a scenario, a story or a tape on virtual time."
    )
    parser.add_argument("file", help="path of the file, or - for standard input")
    parser.add_argument(
        "--json", action="store_true", help="one line of JSON a change, and a summary as the last line"
    )
    parser.add_argument("--until", help="where to stop, such as 10m; else what the file says, or 10m")
    parser.add_argument(
        "--why",
        metavar="THING",
        help="at the end print the reasons behind a thing, with the evidence: "
        "pod/web-7 (or how its name begins), "
        "node/worker-2, change/812, waiting, field/nodes/worker-2/spec.taints, …",
    )
    options = parser.parse_args(arguments)
    try:
        text = sys.stdin.read() if options.file == "-" else Path(options.file).read_text()
        playable, end = parse_playable(text)
        if isinstance(playable, Story):
            return print_story(playable, options.why)
        until = parse_duration(options.until) if options.until else end or minutes(10)
        return play_tape(playable, until, options.json, options.why)
    except (OSError, UnicodeDecodeError, StoryError, CommandError, ValueError, UnknownReference) as error:
        print(f"{options.file} cannot be played: {error}", file=sys.stderr)
        return 2


def play_tape(tape: Tape, until: int, as_json: bool, why: str | None = None) -> int:
    """Play a tape, and print its changes and a summary. With `why`, print the reasons for that thing instead
    of the changes, or after them as JSON."""
    wall, cpu = time.perf_counter(), time.process_time()
    cluster = Cluster(tape.spec, WORKERS_HARD_MAX)

    def print_change(change: Change) -> None:
        if as_json:
            print(orjson.dumps(change.row(), default=tuple, option=orjson.OPT_NON_STR_KEYS).decode())
        elif why is None and not change.fact.routine:
            print(f"{format_instant(change.at):>14} #{change.number} {change.fact.describe()}")

    lines = tuple((at, line) for at, line in tape.lines if at <= until)
    Runner(cluster, print_change).replay(replace(tape, lines=lines), until)
    summary = {
        "virtual_s": cluster.now / 1_000_000,
        "wall_s": round(time.perf_counter() - wall, 3),
        "cpu_s": round(time.process_time() - cpu, 3),
        "changes": cluster.world.journal.count,
        "digest": cluster.digest,
    }
    if why is not None:
        print(*list_reasons(cluster, why, as_json), sep="\n")
    print(orjson.dumps(summary).decode() if as_json else summary)
    return 0


def list_reasons(cluster: Cluster, why: str, as_json: bool = False) -> list[str]:
    """Return lines that explain the state of a thing. Raises UnknownReference."""
    answer = because(cluster, named_by(cluster, why))
    return [orjson.dumps(answer).decode()] if as_json else as_lines(answer)


def print_story(story: Story, why: str | None = None) -> int:
    """Play a story, and print it with the results, and with the reasons for a thing at its end."""
    player = create_player(story)
    outputs, unmet = play_story(story, player)
    for line, sentences in zip(story.lines, outputs, strict=True):
        print(line.text)
        for sentence in sentences:
            print(f"    {sentence}")
    if why is not None:
        print("", *list_reasons(player.cluster, why), sep="\n")
    for demand in unmet:
        print(f"not met: {demand}", file=sys.stderr)
    return 1 if unmet else 0


if __name__ == "__main__":
    words = sys.argv[1:]
    sys.exit(main(words[1:] if words[:1] == ["play"] else words))
