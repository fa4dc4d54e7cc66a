"""A state machine test of `Playback`: its invariants hold after any sequence of requests."""

import pytest
from hypothesis import settings
from hypothesis import strategies as st
from hypothesis.stateful import RuleBasedStateMachine, precondition, rule

from k8sarch.sandbox.engine.core.playback import BEHIND_MAX, Playback
from k8sarch.sandbox.protocol.requests import SPEEDS
from k8sarch.sandbox.timeline.stretch import Stretch

SECOND = 1_000_000
INSTANTS = st.integers(1, 600).map(lambda seconds: seconds * SECOND)


class Clock(RuleBasedStateMachine):
    """A model cluster that always runs as far as its playback allows, live or in the past."""

    def __init__(self) -> None:
        super().__init__()
        self.playback = Playback(0)
        self.now = 0
        self.end = 0  # of its history
        self.is_past = False

    @rule(real_seconds=st.floats(0, 2), is_watched=st.booleans())
    def let_time_pass(self, real_seconds: float, is_watched: bool) -> None:
        playback, before = self.playback, self.now
        playback.grant(self.now, real_seconds, is_moving=is_watched)
        self.now = max(self.now, min(playback.target, self.end) if self.is_past else playback.target)
        self.end = max(self.end, self.now)

        is_standing = playback.search is None and (playback.is_paused or not is_watched)
        assert not is_standing or self.now == before
        approach = playback.approach
        if approach is not None and is_watched:
            assert approach.to is None or self.now <= approach.to, "it never passes its turning point"
            if self.now == approach.to:
                playback.pause(self.now)
        elif playback.search is None:
            assert self.now - before <= (max(BEHIND_MAX, real_seconds) + 0.001) * SECOND * playback.speed
        elif self.now >= playback.search.last:
            playback.finish(self.now)
        self.is_past = self.is_past and self.now < self.end

    @rule()
    def play(self) -> None:
        self.playback.play(self.now)
        assert not self.playback.is_paused

    @rule()
    def pause(self) -> None:
        self.playback.pause(self.now)
        assert self.playback.is_paused and self.playback.search is None

    @rule(speed=st.sampled_from(SPEEDS))
    def set_speed(self, speed: float) -> None:
        search = self.playback.search
        self.playback.set_speed(self.now, speed)
        assert (self.playback.speed, self.playback.search) == (speed, search)

    @rule(ahead=INSTANTS, pauses=st.booleans())
    def run_until(self, ahead: int, pauses: bool) -> None:
        self.playback.run_until(self.now + ahead, pauses=pauses)

    @rule(ahead=INSTANTS | st.none(), is_slower=st.booleans())
    def approach(self, ahead: int | None, is_slower: bool) -> None:
        self.playback.run_to_next(self.now, 4, is_slower=is_slower)
        assert self.playback.approach is not None and not self.playback.is_paused
        self.playback.approach.stretch = None if ahead is None else Stretch(0, self.now + ahead)

    @precondition(lambda self: self.playback.approach is not None)
    @rule()
    def find_no_turning_point(self) -> None:
        self.playback.give_up(self.now)
        assert self.playback.is_over and self.playback.is_paused and self.playback.approach is None

    @rule()
    def give_a_command(self) -> None:
        was_paused = self.playback.is_paused
        self.playback.start_again(self.now)
        assert self.playback.is_paused is was_paused and not self.playback.is_over

    @precondition(lambda self: self.end > SECOND)
    @rule(share=st.floats(0, 0.9))
    def visit_past(self, share: float) -> None:
        self.now, self.is_past = int(self.end * share), True
        self.playback.jump(self.now)
        self.playback.visit_past()
        assert self.playback.is_paused

    @precondition(lambda self: self.is_past)
    @rule()
    def fork(self) -> None:
        ran = self.playback.resumes
        self.playback.leave_past()
        self.is_past, self.end = False, self.now
        assert not (ran and self.playback.is_paused)


Clock.TestCase.settings = settings(max_examples=60, stateful_step_count=30)
test_playback_invariants = Clock.TestCase


@pytest.mark.parametrize("ran", [True, False])
def test_leaving_the_past_restores_the_previous_pause_state(ran: bool):
    playback = Playback(0, is_paused=not ran)
    playback.visit_past()
    playback.visit_past()
    playback.leave_past()

    assert playback.is_paused is not ran


def test_approach_makes_up_for_a_tick_in_which_its_sandbox_did_not_run():
    playback = Playback(0)
    playback.run_to_next(0, 4)
    playback.approach.stretch = Stretch(0, end=41_000_000)

    for _ in range(2):
        playback.grant(0, 1.0, is_moving=True)

    assert playback.target == 20_000_000
