"""Interrupts a step of a cluster that computes for too long, and remembers the step in which a process died.

This is the last resort: the cost meter of the cluster ends too much work long before, and in the same way in
every replay.

While a cluster computes, a small file says which cluster it is, its last command, and since when. A step that
takes longer than STEP_SECONDS_MAX raises TooMuchWork. A single long call into a C library cannot be
interrupted; then another process marks the step as stuck (`stuck_step.py`), and `open` finds the mark after a
restart. A process that was killed in a step of normal length leaves no such mark, so no command is blamed for
that.

No Django, no asyncio.
"""

import atexit
import gc
import mmap
import os
import signal
import subprocess
import sys
import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager
from math import inf
from pathlib import Path
from types import FrameType
from typing import ClassVar, NamedTuple
from uuid import UUID

from k8sarch.cluster import cost
from k8sarch.sandbox import stuck_step
from k8sarch.sandbox.limits import STEP_SECONDS_MAX
from k8sarch.sandbox.stuck_step import MARK

REPORT_AFTER = 10.0  # real seconds in one step after which the process counts as stuck, should it then die

NO_MARK = bytes(MARK.size)
SAME_PLACE = 1_000_000  # two deaths within one second of cluster time (microseconds) have the same cause
AGAIN_AFTER = 0.01  # CPU seconds until a step is interrupted again, should it go on
HAS_TIMER = hasattr(signal, "setitimer")


class Place(NamedTuple):
    """A point in the history of a sandbox: the letter of its branch, how many commands were given, and the
    instant (microseconds)."""

    sandbox_id: UUID
    branch: str
    commands: int
    at: int


class StepFailed(Exception):
    """A step was not finished, so its cluster may be half changed. The last command at `place` is to blame;
    with None, no command is."""

    def __init__(self, place: Place | None) -> None:
        super().__init__(str(place))
        self.place = place


class TooMuchWork(StepFailed):
    """A step took longer than STEP_SECONDS_MAX."""


class Watchdog:
    """Knows the step that this process computes. There is one at a time. It can be interrupted only in the
    main thread, and after `open`."""

    awake: ClassVar["Watchdog | None"] = None  # the one that handles the timer's signal

    def __init__(self, seconds_max: float = STEP_SECONDS_MAX, report_after: float = REPORT_AFTER) -> None:
        self.seconds_max = seconds_max
        self.report_after = report_after
        self.place: Place | None = None  # None between two steps
        self._is_timed = False  # the step can be interrupted
        self._before_collection = 0.0  # CPU seconds of the step when the garbage collector started
        self._wakes_after = 0.0  # the limit for which the timer was started; 0 if it is not running
        self.begun = 0.0  # CPU time of this thread
        self._begun_at = 0.0  # monotonic
        # the mark of this process, then the mark of the last process that died in a step
        self.marks: mmap.mmap | None = None
        # runs stuck_step.py; ends when its standard input is closed
        self.marker: subprocess.Popen[bytes] | None = None

    @property
    def is_open(self) -> bool:
        return self.marks is not None

    def open(self, folder: Path) -> Place | None:
        """Start watching, with a file in `folder`. Returns the step in which the last process died, if a
        command is to blame."""
        file = folder / "running-step"
        gc.callbacks.append(self._exempt_collection)
        try:
            self.marks = _mapped(file, 2 * MARK.size)
        except OSError:  # the disk is full: steps are interrupted as usual, but a restart knows of none
            self.marks = mmap.mmap(-1, 2 * MARK.size)
            return None
        _begun, is_stuck = stuck_step.BEGUN.unpack_from(self.marks)
        died, died_before = (_place_of(self.marks[at : at + MARK.size]) for at in (0, MARK.size))
        is_again = (
            died is not None
            and died_before is not None
            and died[:3] == died_before[:3]
            and abs(died.at - died_before.at) < SAME_PLACE
        )
        is_to_blame = is_stuck or is_again
        if died is not None and not is_to_blame:
            self.marks[:] = NO_MARK + self.marks[: MARK.size]
        program = [sys.executable, "-I", stuck_step.__file__, str(file), str(self.report_after)]
        self.marker = subprocess.Popen(program, stdin=subprocess.PIPE, start_new_session=True)
        return died if is_to_blame else None  # the mark stays until the next step

    @contextmanager
    def step(self, sandbox_id: UUID, branch: str, commands: int, at: int) -> Iterator[None]:
        """Watch the block as a step of this sandbox. Raises TooMuchWork."""
        is_watched = self.begin(sandbox_id, branch, commands, at)
        try:
            yield
        finally:
            if is_watched:
                self.end()

    def begin(self, sandbox_id: UUID, branch: str, commands: int, at: int) -> bool:
        """Begin a step, unless this is part of another one. Returns whether `end` must be called."""
        if self.place is not None:
            return False
        self.place = Place(sandbox_id, branch, commands, at)
        if self.marks is None or threading.current_thread() is not threading.main_thread():
            return True
        if HAS_TIMER and Watchdog.awake is not self:
            signal.signal(signal.SIGPROF, self.interrupt)
            Watchdog.awake, self._wakes_after = self, 0.0
        self.begun, self._begun_at = time.thread_time(), time.monotonic()
        self._is_timed = True
        self.mark(self.place)
        if self._wakes_after != self.seconds_max:
            self._wakes_after = self.seconds_max
            _wake_after(self.seconds_max)
        return True

    def end(self) -> None:
        """End the step."""
        self.place = None
        if self._is_timed and self.marks is not None:
            self._is_timed = False
            self.marks[: MARK.size] = NO_MARK

    @contextmanager
    def exempt(self) -> Iterator[None]:
        """Do not count the time of the block against the step. For work that no command is to blame for, and
        that a limit on memory bounds."""
        if not self._is_timed or threading.current_thread() is not threading.main_thread():
            yield
            return
        spent, self.begun = time.thread_time() - self.begun, inf
        try:
            yield
        finally:
            self.begun = time.thread_time() - spent

    def _exempt_collection(self, phase: str, _info: dict[str, int]) -> None:
        """Called by Python when the garbage collector starts or ends."""
        if self._is_timed and threading.current_thread() is threading.main_thread():
            if phase == "start":
                self._before_collection, self.begun = time.thread_time() - self.begun, inf
            else:
                self.begun = time.thread_time() - self._before_collection

    def moved(self, branch: str, commands: int, at: int) -> None:
        """Note how far the step has come. Does nothing outside of a step."""
        place = self.place
        if place is None:
            return
        if commands != place.commands or branch != place.branch or abs(at - place.at) > SAME_PLACE // 10:
            self.place = place = Place(place.sandbox_id, branch, commands, at)
            if self._is_timed:
                self.mark(place)

    def mark(self, place: Place) -> None:
        """Write the place of this step into the file."""
        assert self.marks is not None, "the watchdog is open"
        name, branch, commands, at = place
        MARK.pack_into(self.marks, 0, self._begun_at, False, name.bytes, branch.encode(), commands, at)

    def interrupt(self, _signal: int, frame: FrameType | None) -> None:
        """Called when the process has computed for `seconds_max`, perhaps in several threads or steps."""
        if not self._is_timed:
            self._wakes_after = 0.0
            return
        left = self.seconds_max - (time.thread_time() - self.begun)
        _wake_after(min(max(left, AGAIN_AFTER), self.seconds_max))  # Python ignores errors in finalizers
        if left <= 0 and (frame is None or frame.f_globals is not globals()):  # never while a step ends
            self.begun += AGAIN_AFTER - left
            cost.end_budgets()
            raise TooMuchWork(self.place)


def _mapped(file: Path, size: int) -> mmap.mmap:
    """Map a file of that size, which is created if necessary. Raises OSError."""
    with open(os.open(file, os.O_RDWR | os.O_CREAT, 0o600), "r+b") as opened:
        # Write all of it: on a full disk, the first store into a hole of the file would end the process.
        content = opened.read(size).ljust(size, b"\0")
        opened.seek(0)
        opened.write(content)
        opened.flush()
        return mmap.mmap(opened.fileno(), size)


def _wake_after(seconds: float) -> None:
    """Send SIGPROF after that many CPU seconds of this process. Windows has no such timer."""
    if HAS_TIMER:
        signal.setitimer(signal.ITIMER_PROF, seconds)


def _place_of(mark: bytes) -> Place | None:
    """Return the place in a mark; None if the mark is empty."""
    if mark == NO_MARK:
        return None
    _begun, _is_stuck, sandbox_id, branch, commands, at = MARK.unpack(mark)
    return Place(UUID(bytes=sandbox_id), branch.decode(), commands, at)


watchdog = Watchdog()
# Python removes its signal handlers while it exits. After that, SIGPROF would kill the process.
atexit.register(_wake_after, 0)
