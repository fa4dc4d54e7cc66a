"""How much work the shells of a machine may do, and when. All amounts are units of the cost meter.

A step is one instruction or one call of a command. It cannot be interrupted, so it has a budget. A slice is
the steps of one machine at one instant. A shell pays for them with its credit, which grows as cluster time
passes. Without credit, it waits for its turn on the processor of its machine. So a long loop takes cluster
time, and many endless loops on a machine cost no more than one.

Simplified: an endless loop without a pause runs about a hundred commands per second, and all such loops on a
machine share that speed. A single command that needs more than about 60 ms of the server's time ends with
"CPU time limit exceeded".
"""

from ..kernel.clock import Instant, ms, seconds
from ..kernel.cost import Cost

STEP_COST_MAX: Cost = 60_000
SLICE_COST: Cost = 20_000  # after this much, no further step begins at the same instant
BURST: Cost = 60_000  # the credit of a new container, and the most that it can save
CREDIT_PER_SECOND: Cost = 2_000  # the growth of a credit per second
SPEED: Cost = 5_000  # what a processor does per second, and what a shell gets in one turn
WAIT_MAX = seconds(60)  # for a turn
BETWEEN_SLICES = ms(20)


class Processor:
    """What the shells of one machine share."""

    __slots__ = ("busy_until", "instant", "slice")

    def __init__(self) -> None:
        self.busy_until: Instant = 0  # for the shells that have no credit
        self.instant: Instant = 0
        self.slice = SLICE_COST  # what is left at that instant

    def available(self, now: Instant) -> Cost:
        """Return what is left of the slice of this instant."""
        if now != self.instant:
            self.instant, self.slice = now, SLICE_COST
        return self.slice

    def reserve(self, now: Instant, units: Cost) -> Instant:
        """Join the queue. Returns when `units` are paid for."""
        self.busy_until = min(max(self.busy_until, now) + seconds(units) // SPEED, now + WAIT_MAX)
        return self.busy_until


class Credit:
    """What the processes of one container, or of one line in the terminal, may still spend."""

    __slots__ = ("processor", "burst", "units", "counted")

    def __init__(self, processor: Processor, now: Instant, burst: Cost = BURST) -> None:
        self.processor = processor
        self.burst = self.units = burst
        self.counted = now  # in the future while the shell waits

    def available(self, now: Instant) -> Cost:
        """Return what may be spent at this instant; nothing if it is not positive."""
        if self.counted > now + WAIT_MAX:  # the clock of the machine was set back
            self.counted = now
        if now < self.counted:
            return 0
        self.units = min(self.units + (now - self.counted) * CREDIT_PER_SECOND // seconds(1), self.burst)
        self.counted = now
        return min(self.units, self.processor.available(now))

    def spend(self, units: Cost) -> None:
        """Pay for work that was done. The last step of a slice can leave a debt."""
        self.units -= units
        self.processor.slice -= units

    def wait(self, now: Instant) -> Instant:
        """Return when more can be spent, after `available` was used up."""
        if now >= self.counted:
            self.counted = now + BETWEEN_SLICES
            if self.units <= 0:
                self.counted, self.units = self.processor.reserve(now, SPEED - self.units), SPEED
        return self.counted
