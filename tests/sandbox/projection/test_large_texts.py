"""What a user writes is cut before it reaches a page, and what reads it is linear or metered."""

from uuid import UUID

import orjson
import pytest

from k8sarch.cluster import ApiCall, ClusterSpec, Say, Tape, cost, seconds
from k8sarch.explain.records.differences import differences
from k8sarch.sandbox.engine.core.frames import build_projection, describe_branches
from k8sarch.sandbox.engine.core.sandbox import Sandbox
from k8sarch.sandbox.engine.delivery.streams import Streams
from k8sarch.sandbox.engine.host.host import host
from k8sarch.sandbox.limits import ANSWER_COST_MAX, PRINTED_LENGTH_MAX
from k8sarch.sandbox.projection.projection import POD_KEY
from k8sarch.sandbox.protocol.messages import encode
from k8sarch.sandbox.protocol.requests import RequestError


@pytest.fixture
def sandbox() -> Sandbox:
    return host.worker.open(UUID(int=1), Tape(ClusterSpec(workers=2, zones=1)), 0)


def test_search_for_pod_names_is_linear():
    """In quadratic time this would take an hour."""
    assert POD_KEY.findall("a-" * 1_000_000 + " / shop/web-1.") == ["shop/web-1"]


def test_long_command_does_not_grow_the_projection(sandbox):
    before = len(encode(build_projection(sandbox))) + len(encode(describe_branches(sandbox)))

    host.worker.execute(sandbox, Say("x" * 30_000))

    assert len(encode(build_projection(sandbox))) + len(encode(describe_branches(sandbox))) < before + 3_000


def test_number_beyond_64_bits_is_sent():
    assert orjson.loads(encode({"grace": 2**62 * 1_000_000}))["grace"] == pytest.approx(2**62 * 1e6)


def test_kept_output_is_limited_by_size():
    streams = Streams()
    for _ in range(10):
        streams.numbered({"kind": "printed", "text": "x" * (PRINTED_LENGTH_MAX // 2)})

    assert len(streams.printed_since(0)) == 2


def test_comparison_of_huge_objects_is_refused(sandbox):
    old, new = ({"items": [number] * ANSWER_COST_MAX} for number in (1, 2))

    with pytest.raises(RequestError, match="too large"):
        host.worker.answer_within_budget(sandbox, list, differences(old, new))
    assert cost.units_left() > ANSWER_COST_MAX


def test_node_that_a_user_marks_as_unknown_is_a_turning_point(sandbox):
    status = {"status": {"conditions": [{"type": "Ready", "status": "Unknown"}]}}
    path = "/api/v1/nodes/worker-1/status"

    host.worker.execute(sandbox, ApiCall(1, "PATCH", path, status, "application/strategic-merge-patch+json"))
    host.worker.run_until(sandbox, sandbox.cluster.now + seconds(1))

    assert "worker-1 is now Unknown." in [
        row["message"] for row in sandbox.projection.turning_points.rows.values()
    ]
