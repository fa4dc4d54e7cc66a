"""A proof finds each kind of shortcut, and the check that it names refuses it."""

import pytest

from courses.catalogue import exercises
from courses.catalogue.proofs import SHORTCUTS, prove

WEAK = """
cluster: {workers: 1}
setup:
  - kubectl create deployment web --image=nginx; kubectl set env deployment/web MODE=fast
  - kubectl expose deployment web --port=80 --target-port=81
  - kubectl create quota team --hard=pods=9; kubectl create rolebinding kim --clusterrole=view --user=kim
goal: Change anything.
done: It has changed.
settle: 5
solution: [kubectl delete service web, kubectl expose deployment web --port=80]
checks:
  - say: Something has changed.
    check: recorded
    with: {fact: TerminalPrinted, where: {text: "*deleted*"}}
"""


def find_passing(text):
    results = prove(exercises.parse(text).variant(0), ["solution", SHORTCUTS])
    assert results[0].is_expected
    return [result.shortcut for result in results if not result.is_expected]


@pytest.mark.slow
def test_shortcuts_pass_weak_checks_and_fail_with_those_that_they_name():
    shortcuts = find_passing(WEAK)

    assert [shortcut.action for shortcut in shortcuts] == [
        "also let kim list all Secrets",
        "let the Service web lead to a decoy instead of the Deployment web",
        "delete the Deployment web, and create it again without its settings",
        "remove the ResourceQuota team",
    ]
    assert find_passing(WEAK + "".join(f"  - {shortcut.hint}\n" for shortcut in shortcuts)) == []


@pytest.mark.slow
def test_what_the_second_solution_does_is_no_shortcut():
    another = "another: [kubectl delete quota/team deployment/web rolebinding/kim]"

    assert find_passing(WEAK + another) == []
