"""A tape: the spec of a cluster, and every command with its instant. Replaying it reproduces the cluster,
byte for byte.

The text form has one item per line: the spec as JSON, the release, the end of the recording and the digest of
the journal at that point (both optional), then the commands.

    cluster {"control_planes": 3, …}
    release 3f1a…
    end 150.000000s
    digest 9c02…
    @41.250000s fault power_off machine=worker-2

Only a line feed ends a line. Commands may contain any other character.
"""

from collections.abc import Iterator
from dataclasses import dataclass

import orjson

from .cluster import Cluster
from .commands import CommandError, parse_command
from .kernel.clock import Instant, format_instant, parse_duration
from .spec import ClusterSpec, SpecError, parse_spec

LINES_MAX = 10_000


class TapeError(ValueError):
    """The text is not a valid tape. The message has the line and the reason."""


@dataclass(frozen=True, slots=True)
class Tape:
    """A spec and its commands in order, as (instant, line). `end` is the end of the recording, and `digest`
    the digest of the journal at that point. They are 0 and empty when unknown."""

    spec: ClusterSpec
    lines: tuple[tuple[Instant, str], ...] = ()
    release: str = ""
    end: Instant = 0
    digest: str = ""

    def with_line(self, at: Instant, line: str) -> "Tape":
        """This tape with one more command, which must not be earlier than the last one."""
        assert not self.lines or at >= self.lines[-1][0], "a command cannot be given before the one before it"
        return Tape(self.spec, (*self.lines, (at, line)), self.release)

    def cut(self, at: Instant) -> "Tape":
        """The commands up to and including the instant `at`: the beginning of a new branch."""
        return Tape(self.spec, tuple(entry for entry in self.lines if entry[0] <= at), self.release)

    def play(self, until: Instant, cluster: Cluster | None = None) -> Cluster:
        """Replay the tape up to the instant `until`. `cluster` is an earlier state of the same tape to
        continue from."""
        cluster = cluster or Cluster(self.spec)
        for at, line in self.lines[cluster.command_count :]:
            if at > until:
                break
            cluster.run(at)
            cluster.execute(parse_command(line))
        cluster.run(until)
        return cluster

    def text(self) -> str:
        """Return the text form. The inverse is `parse_tape`."""
        return "".join(self.text_lines())

    def text_lines(self) -> Iterator[str]:
        """Yield the lines of `text()`. For a large tape, encoding them one by one is cheaper."""
        yield f"cluster {orjson.dumps(self.spec.plain()).decode()}\n"
        yield f"release {self.release}\n"
        if self.end:
            yield f"end {format_instant(self.end)}\n"
        if self.digest:
            yield f"digest {self.digest}\n"
        for at, line in self.lines:
            yield f"@{format_instant(at)} {line}\n"


def parse_tape(text: str) -> Tape:
    """Parse the text form. Raises TapeError."""
    spec = ClusterSpec()
    release = digest = ""
    end = 0
    lines: list[tuple[int, str]] = []
    for line_number, line in enumerate(text.split("\n"), start=1):
        try:
            keyword, _, rest = line.removesuffix("\r").partition(" ")
            if keyword == "cluster":
                spec = parse_spec(orjson.loads(rest))
            elif keyword == "release":
                release = rest.strip()
            elif keyword == "end":
                end = parse_duration(rest.strip())
            elif keyword == "digest":
                digest = rest.strip()
            elif keyword.startswith("@"):
                at = parse_duration(keyword[1:])
                if lines and at < lines[-1][0]:
                    raise TapeError(
                        f"{format_instant(at)} is before {format_instant(lines[-1][0])}, "
                        "the instant of the command above"
                    )
                lines.append((at, parse_command(rest).line()))
            elif line.strip() and not line.startswith("#"):
                raise TapeError("a line of a tape begins with cluster, release, end, digest or @")
        except (SpecError, CommandError, ValueError) as error:
            raise TapeError(f"line {line_number}: {error}") from error
        except RecursionError:  # orjson reads more levels than Python can describe in a message
            raise TapeError(f"line {line_number}: its values are nested too deeply") from None
        if len(lines) > LINES_MAX:
            raise TapeError(f"line {line_number}: a tape has at most {LINES_MAX} commands")
    if end and lines and end < lines[-1][0]:
        last = format_instant(lines[-1][0])
        raise TapeError(f"the tape ends at {format_instant(end)}, before its last command at {last}")
    return Tape(spec, tuple(lines), release, end, digest)
