"""Plays an exercise without a browser and a database, for its author and for tests."""

from collections.abc import Iterable, Mapping
from functools import lru_cache
from typing import Any

import orjson

from k8sarch.cluster import Cluster, minutes, parse_spec, seconds
from k8sarch.explain import Scope
from k8sarch.sandbox.checks import Evidence
from k8sarch.sandbox.checks.exercises import SETUP_BEGINS, Copy, finish
from k8sarch.sandbox.projection.projection import Projection

COMMAND_TIMEOUT = minutes(10)


@lru_cache(maxsize=8)
def _booted(spec: bytes) -> Copy:
    """Return a cluster just before its setup. Exercises with the same machines share it."""
    cluster = Cluster(parse_spec(orjson.loads(spec)))
    booted = Copy(cluster, Projection(cluster.spec.shown_system_pods), Evidence({}, 0, scope=Scope("all")))
    finish(booted.run(seconds(SETUP_BEGINS) - 1))
    return booted


def prepared(spec: Mapping[str, Any]) -> Copy:
    """Return the cluster of an exercise when the learner arrives. Raises SpecError."""
    machines = {key: value for key, value in spec.items() if key not in ("past", "warm_up")}
    copy = played(_booted(orjson.dumps(machines, option=orjson.OPT_SORT_KEYS)), ())
    copy.cluster.adopt(parse_spec(dict(spec)))
    finish(copy.run(copy.cluster.spec.arrival - copy.cluster.now))
    return copy


def played(start: Copy, lines: Iterable[str]) -> Copy:
    """Return a copy of `start` after these commands. Raises CommandError."""
    copy = Copy.of(start.cluster, start.projection, start.evidence.changes)
    for line in lines:
        finish(copy.give(line, COMMAND_TIMEOUT))
    return copy
