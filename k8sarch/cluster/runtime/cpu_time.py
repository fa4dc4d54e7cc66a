"""The CPU time of a container, and its limit.

A limit is a budget for each period of 100 ms: with a limit of 200m, the program may work for 20 ms. Then it
stands still until the next period, however idle the machine is.

Source: kernel, Documentation/scheduler/sched-bwc.rst; pkg/kubelet/cm/helpers_linux.go (MilliCPUToQuota).

Simplified: a program works on one thing after the other, each on one CPU. Without a limit, nothing slows it
down, even if the machine is busy. Loops of the shell use no CPU time, and only `tail` needs memory
for /dev/zero; use `stress`. The memory that an image needs when idle does not count towards its limit.
"""

from dataclasses import dataclass

from ..kernel.clock import Duration, Instant, ms, seconds

PERIOD = ms(100)
BUDGET_MIN = ms(1)
BACKLOG_MAX = seconds(30)
WINDOW = seconds(15)  # in which CPU use is measured, as by metrics-server


@dataclass(slots=True)
class CpuTime:
    """What a container has used. `limit` and `constant` are in millicores; a limit of 0 means none."""

    limit: int = 0
    constant: int = 0  # used by programs that never rest
    total: Duration = 0
    # number of a time window, and the CPU time used in it and in the previous one
    window: tuple[int, Duration, Duration] = (0, 0, 0)
    period: int = -1  # the last period in which it worked
    spent: Duration = 0  # of the budget of that period
    periods: int = 0  # in which it worked
    throttled_periods: int = 0  # in which it used up its budget
    throttled: Duration = 0  # how long it stood still

    @property
    def budget(self) -> Duration:
        """The CPU time of each period."""
        return max(self.limit * PERIOD // 1_000, BUDGET_MIN)

    def is_overloaded(self, now: Instant) -> bool:
        """Whether new work would have to wait for more than 30 s."""
        return self.period * PERIOD - now > BACKLOG_MAX

    def work(self, now: Instant, needed: Duration) -> Duration:
        """Use CPU time. Returns how long that takes, with the pauses that the limit demands."""
        window_number, current, previous = self.window
        if now // WINDOW != window_number:
            current, previous = 0, current if now // WINDOW == window_number + 1 else 0
        self.window = now // WINDOW, current + needed, previous
        self.total += needed
        return self.throttle(now, needed) if self.limit and needed else needed

    def throttle(self, now: Instant, needed: Duration) -> Duration:
        """Spend the budgets of as many periods as necessary, beginning with what earlier work left."""
        at = max(now, self.period * PERIOD)
        while needed:
            if at // PERIOD != self.period:
                self.period, self.spent = at // PERIOD, 0
                self.periods += 1
            end = (self.period + 1) * PERIOD
            share = min(needed, max(self.budget - self.spent, 0), end - at)
            self.spent += share
            needed -= share
            at += share
            if needed:
                self.throttled_periods += at < end
                self.throttled += end - at
                at = end
                per_period = min(self.budget, PERIOD)  # what a whole period allows
                skipped = (needed - 1) // per_period
                needed -= skipped * per_period
                at += skipped * PERIOD
                self.periods += skipped
                self.throttled_periods += skipped * (per_period < PERIOD)
                self.throttled += skipped * (PERIOD - per_period)
        return at - now

    def usage(self, now: Instant) -> int:
        """Return the current use in millicores."""
        self.work(now, 0)
        used = self.window[2] * 1_000 // WINDOW + self.constant
        return min(used, self.limit or used)

    def statistics(self) -> str:
        """Return the content of the file cpu.stat of its control group."""
        numbers = {
            "usage_usec": self.total,
            "nr_periods": self.periods,
            "nr_throttled": self.throttled_periods,
            "throttled_usec": self.throttled,
        }
        return "".join(f"{name} {number}\n" for name, number in numbers.items())
