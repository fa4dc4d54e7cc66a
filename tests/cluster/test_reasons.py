"""Every pod that is created or deleted in the swarm's tapes has a command as its cause, and does not come or
go at that instant without this command.

By default only a few pod events are replayed. `--seeds 24` is the whole measurement: 500 pod events, each
replayed without its command and, for comparison, without another line. See tests/support/reasons.py.
"""

from functools import partial

import pytest

from k8sarch.cluster.tape import Tape
from tests.support.reasons import PodEvent, another_line, draw_sample, outcome, pod_events_of, storm_of
from tests.support.sampling import sample
from tests.support.swarm import start_pool

pytestmark = pytest.mark.slow

DEFAULT_SEEDS = (6, 8)
DRAWS_PER_DEFAULT_SEED, DRAWS = 6, 500
GONE_LEAST = 0.98

# Pod events that stand without the command that their chain names, and why that is as it should be:
# (seed, number of the change): the explanation.
EXPLAINED: dict[tuple[int, int], str] = {}


def measured(seed: int) -> tuple[int, Tape, list[PodEvent]]:
    """One seed of the swarm: its tape and its pod events."""
    tape, changes, places = storm_of(seed)
    return seed, tape, pod_events_of(seed, changes, places)


def compared(event: PodEvent, tape: Tape, has_control: bool) -> tuple[PodEvent, tuple, tuple | None]:
    """What becomes of a pod event without its command and, if `has_control`, without another one."""
    other = another_line(event, tape) if has_control else None
    return (
        event,
        outcome(event, tape, event.line),
        None if other is None else outcome(event, tape, other),
    )


def test_pod_changes_disappear_without_the_command_named_as_their_cause(request, capsys):
    requested = request.config.getoption("--seeds")
    seeds = range(1, requested + 1) if requested else sample(DEFAULT_SEEDS, every=2)
    with start_pool(4 if requested else 1) as pool:
        runs = list(pool.map(measured, seeds))
        tapes = {seed: tape for seed, tape, _ in runs}
        events = [event for _, _, found in runs for event in found]
        if requested:
            drawn = draw_sample(events, DRAWS)
        else:
            drawn = [
                event for _, _, of_seed in runs for event in draw_sample(of_seed, DRAWS_PER_DEFAULT_SEED)
            ]
            drawn = sample(drawn, every=3, within=2)
        compare = partial(compared, has_control=bool(requested))  # the control is only printed
        results = list(pool.map(compare, drawn, [tapes[event.seed] for event in drawn], chunksize=2))

    without_command = [each for each in events if each.line == -2]
    late = [each for each in events if each.line == -1 and each.at > tapes[each.seed].lines[0][0]]
    standing = [event for event, (stands, _), _ in results if stands]
    near = [event for event, (_, is_near), _ in results if is_near]
    others = [outcome for _, _, outcome in results if outcome is not None]
    with capsys.disabled():
        print(
            f"\n{len(events)} pods came or went in {len(runs)} storms: "
            f"{sum(each.line >= 0 for each in events)} because of a line of the tape, "
            f"{sum(each.line == -1 for each in events)} because of the opening, {len(without_command)} of "
            f"neither.\n"
            f"Of {len(results)} played without the line that is named, {len(standing)} stand at the "
            f"very instant, {len(near)} within a second."
        )
        if others:
            print(
                f"Without another line, {sum(each[0] for each in others)} of {len(others)} stand at the very "
                f"instant, {sum(each[1] for each in others)} within a second."
            )
        for each in near:
            print(f"  stays near: seed {each.seed}, #{each.number}, {each.kind} {each.pod}: {each.end}")

    assert not without_command, f"{len(without_command)} reach no command: {without_command[:5]}"
    assert not late, f"{len(late)} name the opening long after it: {late[:5]}"
    unexplained = [each for each in standing if (each.seed, each.number) not in EXPLAINED]
    assert not unexplained, f"these happen without what is said to have caused them: {unexplained[:5]}"
    assert len(standing) <= (1 - GONE_LEAST) * len(results)
