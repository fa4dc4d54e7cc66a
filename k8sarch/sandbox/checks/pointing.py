"""Finds the thing in the picture that a question is about, in the history of the learner's own cluster."""

import re
from typing import NamedTuple

from k8sarch.cluster import Change
from k8sarch.explain.events import Patterns, find_event, read_field
from k8sarch.sandbox.checks.evidence import Evidence, Measured

FIELD = re.compile(r"\{([\w.]+)\}", re.ASCII)
PODS_MAX = 100


class Located(NamedTuple):
    """The reference of a `shape`, the instant of the fact that names it, and the pods that existed then."""

    shape: str
    at: int
    pods: list[str]


def locate(evidence: Evidence, fact: str, where: Patterns, shape: str) -> Located | None:
    """Fill in `shape` from the last such fact. Returns None if there is none."""
    changes = _find_since_arrival(evidence, fact, where)
    if not changes:
        return None
    last = changes[-1]
    verbs = {write.fact.key: write.fact.verb for write in evidence.stored("pods") if write.at <= last.at}
    pods = [f"pods/{key}" for key, verb in verbs.items() if verb != "deleted"]
    return Located(_fill_fields(shape, last), last.at, sorted(pods[-PODS_MAX:]))


def recorded_shape(
    evidence: Evidence, fact: str, shape: str, message: str, where: Patterns = ()
) -> Measured | None:
    """What the first such fact names. `shape` and `message` can contain its fields: machines/{node}."""
    for change in _find_since_arrival(evidence, fact, where):
        return Measured(
            _fill_fields(shape, change), change.at, change.at, change.number, _fill_fields(message, change)
        )
    return None


def _find_since_arrival(evidence: Evidence, fact: str, where: Patterns) -> list[Change]:
    return [change for change in evidence.find(find_event(fact), where) if change.at >= evidence.arrival]


def _fill_fields(text: str, change: Change) -> str:
    """Replace {node} with a field of the fact, and {.spec.nodeName} with one of the object that it stored."""
    return FIELD.sub(lambda field: read_field(change.fact, field[1]), text)
