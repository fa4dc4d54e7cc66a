"""What a sandbox sends has the declared types. mypy cannot see that where a value is `Any`."""

import pytest

from k8sarch.cluster import ClusterSpec, parse_command, seconds
from k8sarch.explain import components, records
from k8sarch.explain.replies import Record, SequenceView
from k8sarch.sandbox.projection.timers import Timers
from k8sarch.sandbox.projection.turning_points import visible_stops
from k8sarch.sandbox.projection.why import explain_state, list_consequences
from k8sarch.sandbox.protocol.messages import MESSAGE_TYPES, BecauseMessage, CausedMessage
from k8sarch.sandbox.protocol.rows import Tables
from tests.support.protocol import find_mismatches
from tests.support.sandboxes import Viewer, cookie_of
from tests.support.workers import clone_warm_cluster

UNREQUESTED_KINDS = {"queue", "stopped", "beat"}  # a full server, a deleted sandbox, a silent one
REQUESTS_BY_REPLY = {
    "branches": {"do": "hello"},
    "printed": {"do": "kubectl", "id": "k1", "line": "get pods"},
    "frame": {"do": "inject", "fault": "power_off", "machine": "worker-2"},
    "because": {"do": "why", "of": "machines/worker-2"},
    "caused": {"do": "caused", "of": "change/1"},
    "scene": {"do": "scene", "name": "node", "focus": "pods/shop/web-*"},
    "component_view": {"do": "component_view", "level": "messages", "of": "components/cp-1/etcd"},
    "read": {"do": "read", "what": "timers", "of": "all"},
    "completions": {"do": "complete", "line": "kubectl get po"},
    "fields": {"do": "fields", "text": "kind: Pod\nspec:\n  "},
    "problems": {"do": "check", "text": "kind: Pod"},
    "moment": {"do": "moment"},
    "seek": {"do": "go", "at": 1_000_000},
    "done": {"do": "live", "id": "r1"},
    "error": {"do": "fly"},
}


@pytest.mark.slow
@pytest.mark.asyncio
@pytest.mark.django_db(transaction=True)
async def test_messages_of_a_socket_match_their_types():
    received = []
    async with Viewer("/ws/home/", await cookie_of("someone")) as viewer:
        for kind, request in REQUESTS_BY_REPLY.items():
            await viewer.send(request)
            received.append(await viewer.receive(*MESSAGE_TYPES))
            while received[-1]["kind"] != kind:
                received.append(await viewer.receive(*MESSAGE_TYPES))

    assert {message["kind"] for message in received} == MESSAGE_TYPES.keys() - UNREQUESTED_KINDS
    for message in received:
        assert find_mismatches(message, MESSAGE_TYPES[message["kind"]]) == []


def test_rows_and_causes_match_their_types():
    cluster, projection = clone_warm_cluster(ClusterSpec(seed=7))
    timers = Timers()
    for line in (
        "kubectl delete pod -l app=web -n shop",
        "fault power_off machine=worker-2",
        "fault power_off machine=cp-1",
        "fault switch_off process=scheduler",
    ):
        cluster.run(cluster.now + seconds(15))
        cluster.execute(parse_command(line))
        cluster.run(cluster.now + seconds(2))
        for change in cluster.take_changes():
            projection.fold(change)
        timers.look(cluster, projection)
        points = visible_stops(projection.turning_points.rows, (), cluster.now)
        tables = projection.tables | {"timers": timers.rows, "turning_points": points}
        assert find_mismatches(tables, Tables) == []
    causes = explain_state(cluster, projection, "machines/worker-2")

    assert all(tables.values()) and causes["links"]
    assert find_mismatches(causes, BecauseMessage) == []
    assert (
        find_mismatches(list_consequences(cluster, projection, f"change/{causes['command']}"), CausedMessage)
        == []
    )


def test_records_and_component_views_match_their_types():
    cluster, _projection = clone_warm_cluster(ClusterSpec(seed=7))
    cluster.world.wire = []
    cluster.execute(parse_command("fault isolate machine=cp-2"))
    cluster.run(cluster.now + seconds(2))
    messages, etcd = components.numbered(cluster.world.wire, {}), "components/cp-1/etcd"

    for what in records.RECORDS:
        record = records.read(cluster, what, "nodes/worker-1")
        assert "absent" not in record and find_mismatches(record, Record) == []
    assert find_mismatches(components.between(cluster, etcd, (), (), messages), SequenceView) == []


def test_renamed_field_is_a_mismatch():
    tables = {"switches": {"scheduler": {"program": "scheduler", "part": "", "change": None}}}

    assert [line for line in find_mismatches(tables, Tables) if line.startswith(".switches")] == [
        ".switches.*.change is None, not number",
        ".switches.*.process is missing",
        ".switches.*.program is not declared",
    ]
