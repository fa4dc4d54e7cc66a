"""Loading a sandbox from the database."""

import pytest

from k8sarch.cluster import ClusterSpec, seconds
from k8sarch.sandbox.storage import store

pytestmark = pytest.mark.django_db


@pytest.mark.parametrize(("saved_end", "expected"), [(40, 41), (50, 40)], ids=["live", "in the past"])
def test_stale_position_does_not_load_before_the_last_command(saved_end, expected):
    record = store.create(owner="a", kind="own", name="a", spec=ClusterSpec())
    place = store.SandboxPosition(
        record.attempt, "A", seconds(40), 1, False, {"A": store.BranchEnd(seconds(saved_end))}
    )
    store.append(record.id, store.load(record.id).branches["A"], seconds(41), "kubectl get pods")
    store.save_positions({record.id: place})

    assert store.load(record.id).position == seconds(expected)
