"""The rows of the scenes have their declared types, also where mypy sees only `Any`."""

from typing import get_type_hints

import pytest

from k8sarch.cluster import ClusterSpec
from k8sarch.explain.scenes import SCENES
from tests.support.protocol import find_mismatches
from tests.support.workers import clone_warm_cluster


@pytest.mark.parametrize("hides", [False, True])
def test_rows_match_their_types(hides):
    cluster, _ = clone_warm_cluster(ClusterSpec(seed=7))
    opened_parts = [("cluster", "api-server/load"), ("cluster", "caches"), ("network", "routes")]

    for scene, focus in [(name, "") for name in SCENES] + opened_parts:
        build_tables = SCENES[scene]
        tables = build_tables(cluster, focus, hides=hides)

        assert find_mismatches(tables, get_type_hints(build_tables)["return"]) == [], scene
