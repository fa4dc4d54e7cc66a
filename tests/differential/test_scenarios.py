"""The simulated cluster ends every scenario as a real control plane did, except for the known differences."""

import pytest

from tests.differential.fault_player import play_simulated
from tests.differential.scenarios import Recording, Scenario, load_scenarios

SCENARIOS = load_scenarios()


@pytest.mark.parametrize("scenario", SCENARIOS, ids=lambda scenario: scenario.name)
def test_outcome_is_that_of_a_real_control_plane(scenario: Scenario):
    recording, known = Recording(scenario.name), scenario.known_differences

    outcome = play_simulated(scenario)

    assert recording.plays, "record it: see docs/how-to/record-scenarios.md"
    differences = recording.differences(outcome, known) + recording.find_resolved(outcome, known)
    assert not differences, "\n".join(["`-`: only real, `+`: only simulated", *differences])
    if known:
        pytest.xfail("; ".join(f"step {difference.number}: {difference.reason}" for difference in known))
