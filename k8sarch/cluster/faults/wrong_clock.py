"""Sets the clock of a machine ten minutes ahead, or back by a day.

Its programs write wrong timestamps, and check certificates and tokens against the wrong time. Timers and
Leases keep working: whoever watches a Lease measures, with a monotonic clock, how long it has not changed.

Source: client-go `tools/leaderelection/leaderelection.go`; Go `crypto/x509/verify.go`, and the package time
("Monotonic Clocks").

Simplified: a wrong clock does not affect the times in logs, or the startTime of pods. Members of etcd ignore
it; real ones keep their leader too, but log a warning, and check each other's certificates against it. When a
clock jumps back, its node stays Ready; a real one can be Unknown for a moment, because its Lease seems older.
"""

from dataclasses import dataclass
from typing import ClassVar

from ..kernel.impairments import CLOCK_AHEAD, CLOCK_BEHIND
from .fault import Impairment


@dataclass(frozen=True, slots=True)
class ClockAhead(Impairment):
    """The machine's clock is ten minutes ahead."""

    name: ClassVar[str] = CLOCK_AHEAD
    label: ClassVar[str] = "Set its clock ahead"
    preview: ClassVar[str] = "By ten minutes."
    actions: ClassVar[tuple[str, str]] = ("You set the clock of {} ahead", "You corrected the clock of {}")


@dataclass(frozen=True, slots=True)
class ClockBehind(Impairment):
    """The machine's clock is a day behind."""

    name: ClassVar[str] = CLOCK_BEHIND
    label: ClassVar[str] = "Set its clock back"
    preview: ClassVar[str] = "By a day. Certificates fail."
    actions: ClassVar[tuple[str, str]] = ("You set the clock of {} back", "You corrected the clock of {}")
