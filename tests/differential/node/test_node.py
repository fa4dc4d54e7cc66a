"""The simulated worker ends every scenario as a real one did, except for the known differences."""

import pytest

from tests.differential.node.player import RECORDINGS, NodePlayer, SimulatedNode, load_node_scenarios
from tests.differential.scenarios import Recording, Scenario


@pytest.mark.parametrize("scenario", load_node_scenarios(), ids=lambda scenario: scenario.name)
def test_outcome_is_that_of_a_real_worker(scenario: Scenario):
    recording, known = Recording(scenario.name, RECORDINGS), scenario.known_differences

    outcome = NodePlayer(scenario, SimulatedNode()).play()

    assert recording.plays, "record it: see docs/how-to/record-scenarios.md"
    differences = recording.differences(outcome, known) + recording.find_resolved(outcome, known)
    assert not differences, "\n".join(["`-`: only real, `+`: only simulated", *differences])
    if known:
        pytest.xfail("; ".join(f"step {difference.number}: {difference.reason}" for difference in known))
