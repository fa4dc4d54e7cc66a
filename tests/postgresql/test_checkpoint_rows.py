from uuid import UUID

import pytest

from k8sarch.cluster import ClusterSpec
from k8sarch.sandbox.storage import checkpoint_rows, store


@pytest.mark.django_db(transaction=True)
def test_oldest_checkpoint_rows_are_removed_above_the_size_limit():
    names = [store.create(owner=owner, kind="own", name="a", spec=ClusterSpec()).id for owner in "abcd"]
    for name in (*names, names[0], UUID(int=1)):  # the last one has no sandbox
        checkpoint_rows.save(name, bytes(100))

    checkpoint_rows.remove_surplus(250)

    assert [len(checkpoint_rows.read(name)) for name in names] == [100, 0, 0, 100]
