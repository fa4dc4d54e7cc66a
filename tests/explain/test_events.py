"""Events match facts by class, by transition and by patterns for their fields."""

import pytest

from k8sarch.cluster import Change, ObjectStored
from k8sarch.cluster.apiserver.change_descriptions import find_transitions
from k8sarch.explain.events import EVENTS_BY_NAME, find_event
from k8sarch.explain.script import matches_until

NO_EXECUTE = {"key": "a", "effect": "NoExecute"}
NO_SCHEDULE = {"key": "b", "effect": "NoSchedule"}


def make_node(taints=(), **conditions: str) -> dict:
    return {
        "kind": "Node",
        "metadata": {"name": "worker-1"},
        "spec": {"taints": list(taints)},
        "status": {"conditions": [{"type": name, "status": status} for name, status in conditions.items()]},
    }


def make_write(old: dict, new: dict) -> Change:
    transitions = find_transitions("nodes", old, new)
    fact = ObjectStored("updated", "nodes", None, "worker-1", "", 1, new, "", "", (), (), (), transitions)
    return Change(1, 0, (), fact)


@pytest.mark.parametrize(
    ("old", "new", "names"),
    [
        (make_node(Ready="True"), make_node(Ready="Unknown"), {"node_unknown"}),
        (make_node(Ready="True"), make_node(Ready="True", StorageReady="Unknown"), set()),
        (make_node(), make_node([NO_EXECUTE]), {"node_tainted"}),
        (make_node([NO_EXECUTE]), make_node([NO_SCHEDULE]), set()),
    ],
)
def test_write_of_a_node_is_the_event_of_its_transition(old, new, names):
    write = make_write(old, new)

    assert {name for name, event in EVENTS_BY_NAME.items() if event.matches(write)} == {
        "ObjectStored",
        *names,
    }


@pytest.mark.parametrize(
    ("pattern", "is_match"),
    [
        ("node_tainted", True),
        ("node_tainted name=worker-* .spec.taints[0].key=a", True),
        ("node_tainted name=worker-2", False),
        ("node_ready", False),
        ("The API server stored node worker-1*", True),
    ],
)
def test_until_takes_an_event_with_fields_or_a_sentence(pattern, is_match):
    assert matches_until(pattern, make_write(make_node(), make_node([NO_EXECUTE]))) is is_match


def test_unknown_event_never_happens():
    assert not find_event("NodeExploded").matches(make_write(make_node(), make_node()))
