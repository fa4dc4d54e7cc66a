"""Printed drawings give a pod the same state as the stage. `stage.test.js` checks the same cases."""

import json
from pathlib import Path

import pytest

from k8sarch.sandbox.projection.pod_states import state_of

HERE = Path(__file__).parent
CASES = json.loads((HERE / "pod_states.json").read_text())
PODS = json.loads((HERE.parent / "browser" / "fixtures" / "healthy.json").read_text())["tables"]["pods"]


@pytest.mark.parametrize("case", CASES, ids=lambda case: case["state"])
def test_printed_pod_state_matches_the_stage(case):
    assert state_of(next(iter(PODS.values())) | case["fields"]) == case["state"]
