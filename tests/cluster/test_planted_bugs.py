"""The invariants work: each planted bug is found by the check meant for it, and a run without one passes."""

import pytest

from tests.support.planted import BUGS
from tests.support.sampling import sample
from tests.support.swarm import run

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("bug", sample(BUGS, every=16), ids=lambda bug: bug.name)
def test_planted_bug_is_found(bug, monkeypatch):
    bug.plant(monkeypatch)

    found = next(
        (found for seed in bug.seeds if (found := run(seed, bug.storm, bug.recovery, bug.kinds).violations)),
        None,
    )

    assert found, f"{bug.plant.__doc__} No check failed."
    assert any(question in found[0] for question in bug.found_by), (
        f"it was found by another check: {found[0]}"
    )


@pytest.mark.parametrize(
    ("seed", "storm", "recovery"),
    sample(sorted({(bug.seeds[0], bug.storm, bug.recovery) for bug in BUGS if not bug.kinds}), every=3),
)
def test_run_without_a_planted_bug_has_no_violations(seed, storm, recovery):
    """The runs with workloads are among those of test_swarm.py."""
    assert run(seed, storm, recovery).violations == []
