"""The simulated cluster ends every scenario as a real control plane did."""

import pytest

from tests.differential.player import Player
from tests.differential.scenarios import Recording, Scenario, load_scenarios
from tests.differential.targets import InProcess


@pytest.mark.parametrize("scenario", load_scenarios(), ids=lambda scenario: scenario.name)
def test_outcome_is_that_of_a_real_control_plane(scenario: Scenario):
    recording = Recording(scenario.name)

    differences = recording.differences(Player(scenario, InProcess()).play())

    assert recording.plays, "record it: see docs/how-to/record-scenarios.md"
    assert not differences, "\n".join(["`-`: only real, `+`: only simulated", *differences])
