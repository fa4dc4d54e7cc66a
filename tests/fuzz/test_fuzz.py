"""No input raises an exception, costs too much in one step, or needs too much memory.

This short run judges by the cost meter and by allocations. `manage.py bench hostile` also reads the clock,
and can run for as long as you like.
"""

import tracemalloc
from collections.abc import Callable
from contextlib import closing
from functools import partial
from random import Random

import pytest

from tests.support.sampling import sample

from .cases import CASES
from .entrances import ENTRANCES
from .target import STEP_COST_MAX, Target

pytestmark = pytest.mark.slow

BYTES_MAX = 200_000_000

SLOWEST_CASES = (
    "statefulset_with_two_billion_replicas",
    "endless_hooks_in_many_containers",
    "pod_and_many_large_selectors",
)
OTHER_CASES = [name for name in CASES if name not in SLOWEST_CASES]


def survives(attack: Callable[[Target], None]) -> None:
    with closing(Target()) as target:
        tracemalloc.start()
        try:
            attack(target)
            target.show()
            _, peak = tracemalloc.get_traced_memory()
        except Exception as error:
            error.add_note("\n".join(line[:300] for line in target.inputs))
            raise
        finally:
            tracemalloc.stop()

    assert target.costliest.cost <= STEP_COST_MAX, target.costliest.name
    assert peak <= BYTES_MAX


@pytest.mark.parametrize("name", [*OTHER_CASES, *sample(SLOWEST_CASES, every=3)])
def test_known_hostile_input_is_harmless(name):
    survives(CASES[name])


@pytest.mark.parametrize("name", ENTRANCES)
@pytest.mark.parametrize("seed", sample(range(5), every=5))
def test_mutated_input_is_harmless(name, seed):
    survives(partial(ENTRANCES[name], random=Random(seed)))
