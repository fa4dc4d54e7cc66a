"""The declared types match what a sandbox sends."""

from typing import Any, get_type_hints

import orjson

from k8sarch.cluster import ClusterSpec, command_from, seconds
from k8sarch.sandbox.projection.timers import Timers
from k8sarch.sandbox.projection.turning_points import told
from k8sarch.sandbox.projection.why import because, caused
from k8sarch.sandbox.protocol.requests import PAGE_REQUESTS
from k8sarch.sandbox.protocol.rows import Tables
from k8sarch.sandbox.web.messages import ANSWERS, LESSON_REQUESTS, REQUESTS
from tests.support.protocol import SERVER_MESSAGES, mismatches
from tests.support.workers import clone_warm_cluster


def as_sent(value: Any) -> Any:
    return orjson.loads(orjson.dumps(value))


def test_server_messages_have_the_documented_keys():
    declared = {kind: get_type_hints(each).keys() - {"kind"} for kind, each in SERVER_MESSAGES.items()}

    assert declared == {kind: set(answer.keys) for kind, answer in ANSWERS.items()}


def test_documented_requests_match_their_types():
    examples = [each.example for group in (*REQUESTS.values(), LESSON_REQUESTS) for each in group]

    assert {example["do"] for example in examples} == PAGE_REQUESTS.keys()
    assert [line for each in examples for line in mismatches(each, PAGE_REQUESTS[each["do"]])] == []


def test_rows_and_causes_match_their_types():
    cluster, projection = clone_warm_cluster(ClusterSpec(seed=7))
    timers = Timers()
    found = set()
    for line in (
        "kubectl delete pod -l app=web -n shop",
        "fault power_off machine=worker-2",
        "fault power_off machine=cp-1",
        "fault switch_off process=scheduler",
    ):
        cluster.run(cluster.now + seconds(15))
        cluster.execute(command_from(line))
        cluster.run(cluster.now + seconds(2))
        for change in cluster.take_changes():
            projection.fold(change)
        timers.look(cluster, projection)
        points = told(projection.turning_points.rows, (), cluster.now)
        tables = projection.tables | {"timers": timers.rows, "turning_points": points}
        found.update(mismatches(as_sent(tables), Tables))
    causes = because(cluster, projection, "machines/worker-2")
    for message in (causes, caused(cluster, projection, f"change/{causes['command']}")):
        found.update(mismatches(as_sent(message), SERVER_MESSAGES[message["kind"]]))

    assert all(tables.values()) and causes["links"]
    assert found == set()


def test_renamed_field_is_a_mismatch():
    tables = {"switches": {"scheduler": {"program": "scheduler", "part": "", "change": None}}}

    assert sorted(mismatches(tables, Tables)) == [
        ".switches.*.change is None, not number",
        ".switches.*.process is missing",
        ".switches.*.program is not declared",
    ]
