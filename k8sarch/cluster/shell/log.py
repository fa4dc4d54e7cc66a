"""The log of a container. On a real node it is a file in /var/log/pods.

Simplified: a log keeps its last 32 KiB or 2,000 lines, and 8 KiB after its container has ended; a real
kubelet rotates files of 10 MiB.
"""

from collections import deque
from typing import NamedTuple

from ..kernel.binary import LogEntry, lines_of
from ..kernel.clock import Instant

LOG_BYTES_MAX = 32_768
LOG_LINES_MAX = 2_000
FILES_MAX = 5 * 10 * 1024**2  # containerLogMaxFiles, containerLogMaxSize
LINE_BYTES_MAX = 4_096  # longer lines are split, as containerd does at 16 KiB


class LogLine(NamedTuple):
    """One line without its line feed. `at`: when it was printed, by the clock of the machine."""

    at: Instant
    text: str


class Output(NamedTuple):
    """The output and exit code of a command. `took`: how long it ran. `waits`: the number of its task if that
    waits for more input or `is_unfinished`; it has no exit code then."""

    stdout: str
    stderr: str
    exit_code: int
    took: int = 0
    waits: int = 0
    is_unfinished: bool = False  # it has more work than fits into one event


class Log:
    """The last lines of one container, stored as two columns because snapshots copy them often."""

    __slots__ = ("instants", "texts", "size", "rest", "written")

    def __init__(self) -> None:
        self.instants: deque[Instant] = deque()
        self.texts: deque[str | LogEntry] = deque()
        self.size = 0
        self.rest = ""  # the current, unfinished line
        self.written = 0  # bytes since the container started

    def write(self, at: Instant, text: str) -> None:
        """Append `text`. As in containerd, readers see only complete lines."""
        self.written += len(text)
        *lines, self.rest = (self.rest + text[-2 * LOG_BYTES_MAX :]).split("\n")
        while len(self.rest) > LINE_BYTES_MAX:
            lines.append(self.rest[:LINE_BYTES_MAX])
            self.rest = self.rest[LINE_BYTES_MAX:]
        for line in lines[-LOG_LINES_MAX:]:
            self.instants.append(at)
            self.texts.append(line)
            self.size += len(line) + 1
        self.shrink(LOG_BYTES_MAX)

    def append(self, at: Instant, entry: LogEntry) -> None:
        """Append the lines of a component."""
        self.instants.append(at)
        self.texts.append(entry)
        self.size += entry.size
        self.shrink(LOG_BYTES_MAX)

    @property
    def used(self) -> int:
        """The bytes that its files need on a real disk."""
        return min(self.written, FILES_MAX)

    def shrink(self, size: int) -> None:
        """Drop the oldest lines beyond `size` bytes."""
        while self.size > size or len(self.texts) > LOG_LINES_MAX:
            self.instants.popleft()
            oldest = self.texts.popleft()
            self.size -= len(oldest) + 1 if isinstance(oldest, str) else oldest.size

    def close(self, at: Instant) -> None:
        """Complete the last line, because the container has ended."""
        if self.rest:
            self.write(at, "\n")

    def lines(self) -> tuple[LogLine, ...]:
        """Return the complete lines."""
        outputs = zip(self.instants, self.texts, strict=True)
        return tuple([LogLine(at, text) for at, output in outputs for text in lines_of(output)])
