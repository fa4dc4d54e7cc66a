"""A known difference excuses only its own lines, and only while they differ. fidelity.md counts them."""

from pathlib import Path

import pytest

from tests.differential.scenarios import FOLDER, Recording, Scenario, load_scenarios

REAL = {"1 kubectl a": ["refused", "hint", "exit code 1"], "2 kubectl b": ["done"]}


@pytest.fixture
def recording(tmp_path: Path) -> Recording:
    recording = Recording("example", tmp_path)
    recording.add(REAL)
    return recording


def test_known_difference_excuses_neither_the_exit_code_nor_another_step(recording: Recording):
    known = Scenario("example", [{"k": "a", "differs": "wording"}, {"k": "b"}]).known_differences

    differences = recording.differences({"1 kubectl a": ["denied"], "2 kubectl b": []}, known)

    assert differences == ["step 1 kubectl a", "    - exit code 1", "step 2 kubectl b", "    - done"]


def test_known_difference_is_resolved_when_its_lines_agree(recording: Recording):
    known = Scenario("example", [{"k": "a", "differs": "no hint", "lines": "^hint"}]).known_differences

    assert not recording.find_resolved({**REAL, "1 kubectl a": ["refused", "exit code 1"]}, known)
    assert recording.find_resolved({**REAL, "1 kubectl a": ["denied", "hint", "exit code 1"]}, known)


def test_documentation_has_the_true_counts():
    page = (FOLDER.parents[1] / "docs/explanation/fidelity.md").read_text(encoding="utf-8")
    counts = [len(scenario.known_differences) for scenario in load_scenarios()]
    identical = counts.count(0)

    assert (
        f"The test suite has {len(counts)} scenarios. {identical} end as the recording does. "
        f"The other {len(counts) - identical} have {sum(counts)} known differences"
    ) in " ".join(page.split())
