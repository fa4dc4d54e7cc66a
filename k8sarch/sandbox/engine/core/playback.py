"""How time passes in one cluster. Only this class changes the speed, the pause and the target of a cluster.

An instant is a number of microseconds of cluster time. Usually the clock runs at `speed` or is paused. With a
search, it runs as fast as the server can, up to an instant or until a condition holds. With an approach, it
runs quickly to the next turning point, shows the last second before it slowly, and stops there.

| Call           | Clock before    | Clock after                                                      |
|----------------|-----------------|------------------------------------------------------------------|
| `play`         | any             | runs                                                             |
| `pause`        | any             | paused                                                           |
| `run_until`    | any             | searches                                                         |
| `let_answer`   | paused          | searches for the output of kubectl, then paused again            |
| `run_to_turn`  | any             | searches for the learner's next turn in a role, then paused      |
| `run_to_next`  | any             | approaches the next turning point                                |
| `give_up`      | approaches      | paused, because no turning point follows                         |
| `finish`       | searches        | paused if the search asked for that, else as before it           |
| `jump`         | any             | as before, without a search                                      |
| `visit_past`   | any             | paused; a command given there resumes it if it ran before        |
| `leave_past`   | after a visit   | runs again if it ran before the visit                            |
"""

from dataclasses import dataclass, replace
from uuid import UUID

from k8sarch.sandbox.limits import PAUSED_READ_TIMEOUT, TURN_TIMEOUT
from k8sarch.sandbox.projection.conditions import Condition, has_printed, has_turn
from k8sarch.sandbox.timeline.look_ahead import SLOW_MOTION_SPAN, LookAhead
from k8sarch.sandbox.timeline.stretch import Stretch

BEHIND_MAX = 0.5  # real seconds of backlog after which the clock slows down instead of catching up
SLOW_SPEED = 2 / 3  # cluster seconds per real second
SLOWER_SPEED = 1 / 6


@dataclass(frozen=True, slots=True)
class Search:
    """Run as fast as possible until `condition` holds, at most up to the instant `last`. With `pauses`, the
    clock is paused then."""

    last: int
    condition: Condition | None = None
    pauses: bool = False


@dataclass(slots=True)
class Approach:
    """Run from `begun` to the turning point `to` in `seconds` real seconds, and the last SLOW_MOTION_SPAN
    before it at less than normal speed. Until `to` is known, the clock runs normally, but not past
    the look-ahead. With 0 seconds it jumps there."""

    begun: int
    seconds: float
    is_slower: bool = False
    look_ahead: LookAhead | None = None  # until it has found the stretch
    cache_key: UUID | None = None  # of that stretch, if it is for everybody
    stretch: Stretch | None = None

    @property
    def to(self) -> int | None:
        return None if self.stretch is None else self.stretch.end

    def speed(self, now: int) -> float:
        if self.to is None or not self.seconds:
            return 1.0
        if now >= self.slowly_from:
            return SLOWER_SPEED if self.is_slower else SLOW_SPEED
        return max(1.0, (self.slowly_from - self.begun) / 1_000_000 / self.seconds)

    @property
    def slowly_from(self) -> int:
        """The instant from which the way to the turning point is shown slowly."""
        assert self.to is not None, "the turning point is known"
        return self.to - SLOW_MOTION_SPAN

    def target(self, now: int, granted: int, real_seconds: float) -> int:
        """Return the instant to reach from `now` within `real_seconds`. A clock that has not reached the
        instant `granted` yet makes up for that."""
        if self.to is None:
            last = now if self.look_ahead is None else self.look_ahead.recorder.clear_until
        elif not self.seconds:
            return self.to
        else:
            last = self.slowly_from if now < self.slowly_from else self.to
        return max(now, min(max(now, granted) + int(real_seconds * 1_000_000 * self.speed(now)), last))


@dataclass(slots=True)
class Playback:
    """The clock of a cluster. `target` is the instant that the cluster may reach now."""

    target: int
    speed: float = 1
    is_paused: bool = False
    search: Search | None = None
    approach: Approach | None = None
    is_over: bool = False  # no turning point follows
    resumes: bool = False  # paused only because somebody views the past

    @property
    def is_steady(self) -> bool:
        """Whether the clock runs at most in real time, without a search or an approach."""
        return self.speed <= 1 and self.search is None and self.approach is None

    @property
    def is_search_granted(self) -> bool:
        """Whether `target` has been moved to the end of the search. That happens at the start of a tick."""
        assert self.search is not None, "there is no search"
        return self.target >= self.search.last

    def shown_speed(self, now: int) -> float:
        """Return the cluster seconds that pass in a real second."""
        return self.speed if self.approach is None else round(self.approach.speed(now), 2)

    def grant(self, now: int, real_seconds: float, *, is_moving: bool) -> None:
        """Let `real_seconds` pass for a cluster at the instant `now`. If the server is too slow, the clock
        slows down: a backlog of more than BEHIND_MAX seconds is dropped."""
        if self.search is not None:
            self.target = self.search.last
        elif self.is_paused or not is_moving:
            self.target = now
        elif self.approach is not None:
            self.target = self.approach.target(now, self.target, real_seconds)
        else:
            latest = now + int(max(BEHIND_MAX, real_seconds) * 1_000_000 * self.speed)
            self.target = min(self.target + int(real_seconds * 1_000_000 * self.speed), latest)

    def has_time(self, now: int) -> bool:
        """Whether a cluster at the instant `now` may continue. At the last instant of a search or an approach
        it may, because some events of that instant can still be waiting."""
        last = None
        if self.search is not None:
            last = self.search.last
        elif self.approach is not None:
            last = self.approach.to
        return now < self.target or (last is not None and now >= last)

    def set_speed(self, now: int, speed: float) -> None:
        """Continue from `now` at another speed. A search continues, an approach does not."""
        self.target, self.speed, self.approach = now, speed, None

    def play(self, now: int) -> None:
        self.jump(now)
        self.is_paused = self.resumes = False

    def pause(self, now: int) -> None:
        self.jump(now)
        self.is_paused, self.resumes = True, False

    def run_until(self, last: int, condition: Condition | None = None, *, pauses: bool = False) -> None:
        self.search, self.approach = Search(last, condition, pauses), None

    def run_to_next(self, now: int, seconds: float, *, is_slower: bool = False) -> None:
        """Go to the next turning point. The worker looks for it."""
        self.play(now)
        self.approach = Approach(now, seconds, is_slower)

    def give_up(self, now: int) -> None:
        """End the approach, because no turning point follows."""
        self.pause(now)
        self.is_over = True

    def start_again(self, now: int) -> None:
        """A command has changed what will happen."""
        self.is_over = False
        if self.approach is not None:
            self.approach = replace(self.approach, begun=now, look_ahead=None, cache_key=None, stretch=None)

    def let_answer(self, now: int) -> None:
        """If the clock is paused, let a few milliseconds pass in which kubectl can print its output. Without
        an API server there is no output within ANSWERED_WITHIN, and the clock is paused all the same."""
        if self.is_paused and self.search is None:
            self.run_until(now + PAUSED_READ_TIMEOUT, has_printed, pauses=True)

    def run_to_turn(self, now: int) -> None:
        """Run the clock after a move."""
        self.run_until(now + TURN_TIMEOUT, has_turn, pauses=True)

    def finish(self, now: int) -> None:
        """End the search: its condition holds."""
        is_over = self.search is not None and self.search.pauses
        self.jump(now)
        self.is_paused = self.is_paused or is_over

    def jump(self, now: int) -> None:
        """Continue from `now`, which may be another point in history."""
        self.target, self.search, self.approach, self.is_over = now, None, None, False

    def visit_past(self) -> None:
        self.resumes = self.resumes or not self.is_paused
        self.is_paused = True

    def leave_past(self) -> None:
        if self.resumes:
            self.is_paused = self.resumes = False
