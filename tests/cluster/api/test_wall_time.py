"""Timestamps of a cluster, as a client with a real clock gets them."""

import pytest

from k8sarch.cluster.api.wall_time import shift_body_timestamps, shift_object, shift_timestamps

YEAR = 365 * 24 * 3600
POD = {
    "kind": "Pod",
    "metadata": {
        "name": "2026-01-01T00:00:05Z",
        "creationTimestamp": "2026-01-01T00:00:05Z",
        "annotations": {"restartedAt": "2026-01-01T00:00:05Z"},
    },
    "spec": {"containers": [{"name": "web"}]},
    "status": {"conditions": [{"type": "Ready", "lastTransitionTime": "2026-01-01T00:00:09Z"}]},
}
LEASE = {"kind": "Lease", "metadata": {"name": "a"}, "spec": {"renewTime": "2026-01-01T00:00:41.250000Z"}}


def test_only_times_are_moved():
    pod = shift_timestamps(POD, YEAR)

    assert pod["metadata"] == {**POD["metadata"], "creationTimestamp": "2027-01-01T00:00:05Z"}
    assert pod["status"]["conditions"][0]["lastTransitionTime"] == "2027-01-01T00:00:09Z"
    assert pod["spec"] == POD["spec"]
    assert shift_timestamps(LEASE, YEAR)["spec"]["renewTime"] == "2027-01-01T00:00:41.250000Z"


def test_lists_and_tables_are_moved_object_by_object_and_back():
    part = {"kind": "PartialObjectMetadata", "metadata": POD["metadata"]}
    for whole in (
        {"kind": "PodList", "items": [POD]},
        {"kind": "Table", "columnDefinitions": [], "rows": [{"cells": [], "object": part}]},
    ):
        there = shift_timestamps(whole, YEAR)

        assert there != whole and shift_timestamps(there, -YEAR) == whole


def test_what_is_no_time_stays():
    wrong = {"kind": "Pod", "metadata": {"creationTimestamp": "yesterday"}, "status": None}

    assert shift_timestamps(wrong, YEAR) == wrong
    assert shift_timestamps({"kind": "Status", "code": 404}, YEAR) == {"kind": "Status", "code": 404}


@pytest.mark.parametrize(
    "wrong", [{"kind": {}}, {"kind": []}, {"metadata": 1}, {"timestamp": 5}, {"items": 5}]
)
def test_an_object_that_is_wrong_stays(wrong):
    assert shift_object(wrong, 10) == wrong


NEW, OLD = "2027-01-01T00:00:09Z", "2026-01-01T00:00:09Z"


@pytest.mark.parametrize(
    ("path", "patch"),
    [
        ("/api/v1/namespaces/a/pods/b/status", lambda time: {"status": {"startTime": time}}),
        (
            "/api/v1/namespaces/a/status",
            lambda time: {"status": {"conditions": [{"lastTransitionTime": time}]}},
        ),
        (
            "/api/v1/nodes/a",
            lambda time: [{"op": "add", "path": "/spec/taints/-", "value": {"timeAdded": time}}],
        ),
        (
            "/apis/coordination.k8s.io/v1/namespaces/a/leases/b",
            lambda time: [{"op": "test", "path": "/spec/renewTime", "value": time}, {"op": "remove"}, 5],
        ),
        ("/apis/example.com/v1/nodes/a", lambda time: {"metadata": {"creationTimestamp": time}, "spec": NEW}),
    ],
)
def test_the_times_in_a_patch_are_moved(path, patch):
    assert shift_body_timestamps(path, patch(NEW), -YEAR) == patch(OLD)
