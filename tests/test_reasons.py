"""The causes that are named are the causes: over the swarm's tapes, every pod that comes or goes has a
command behind it, and without that command it does not come or go then.

A few seeds and draws by default. `--seeds 24` is the whole measurement: 500 happenings, drawn by seed, each
played without its command, and each once more without another line of its tape, for comparison. What a
happening is, and when it stands without its command: tests/support/reasons.py.
"""

from concurrent.futures import ProcessPoolExecutor
from multiprocessing import get_context
from os import cpu_count

import pytest

from k8sarch.cluster.tape import Tape
from tests.support.reasons import Happening, another_line, drawn, happenings_of, outcome, storm_of

pytestmark = pytest.mark.slow

GATE = (6, 8)
GATE_DRAWS, DRAWS = 10, 500
GONE_LEAST = 0.98

# Happenings that stand without the command that their chain names, and why that is as it should be:
# (seed, number of the change): the explanation.
EXPLAINED: dict[tuple[int, int], str] = {}


def measured(seed: int) -> tuple[int, Tape, list[Happening]]:
    """One seed of the swarm: its tape and its happenings."""
    tape, changes, places = storm_of(seed)
    return seed, tape, happenings_of(seed, changes, places)


def compared(drawn_one: tuple[Happening, Tape]) -> tuple[Happening, tuple, tuple | None]:
    """What becomes of a happening without its command, and without another one."""
    happening, tape = drawn_one
    other = another_line(happening, tape)
    return (
        happening,
        outcome(happening, tape, happening.line),
        None if other is None else outcome(happening, tape, other),
    )


def test_pod_changes_disappear_without_the_command_named_as_their_cause(request, capsys):
    wished = request.config.getoption("--seeds")
    seeds = range(1, wished + 1) if wished else GATE
    with ProcessPoolExecutor(min(cpu_count() or 1, 4), get_context("spawn")) as pool:
        runs = list(pool.map(measured, seeds))
        tapes = {seed: tape for seed, tape, _ in runs}
        happenings = [happening for _, _, found in runs for happening in found]
        sample = drawn(happenings, DRAWS if wished else GATE_DRAWS)
        results = list(pool.map(compared, [(each, tapes[each.seed]) for each in sample], chunksize=2))

    homeless = [each for each in happenings if each.line == -2]
    late = [each for each in happenings if each.line == -1 and each.at > tapes[each.seed].lines[0][0]]
    standing = [happening for happening, (stands, _), _ in results if stands]
    near = [happening for happening, (_, is_near), _ in results if is_near]
    others = [outcome for _, _, outcome in results if outcome is not None]
    with capsys.disabled():
        print(
            f"\n{len(happenings)} pods came or went in {len(runs)} storms: "
            f"{sum(each.line >= 0 for each in happenings)} because of a line of the tape, "
            f"{sum(each.line == -1 for each in happenings)} because of the opening, {len(homeless)} of "
            f"neither.\n"
            f"Of {len(results)} played without the line that is named, {len(standing)} stand at the "
            f"very instant, {len(near)} within a second.\n"
            f"Without another line, {sum(each[0] for each in others)} of {len(others)} stand at the very "
            f"instant, {sum(each[1] for each in others)} within a second."
        )
        for each in near:
            print(f"  stays near: seed {each.seed}, #{each.number}, {each.kind} {each.pod}: {each.end}")

    assert not homeless, f"{len(homeless)} reach no command: {homeless[:5]}"
    assert not late, f"{len(late)} name the opening long after it: {late[:5]}"
    unexplained = [each for each in standing if (each.seed, each.number) not in EXPLAINED]
    assert not unexplained, f"these happen without what is said to have caused them: {unexplained[:5]}"
    assert len(standing) <= (1 - GONE_LEAST) * len(results)
