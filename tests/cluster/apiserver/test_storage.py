"""Objects as etcd keeps them."""

from k8sarch.cluster.apiserver.storage import DECODE_CACHE, DECODE_CACHE_MAX, decode, encode
from k8sarch.cluster.apiserver.watch_cache import Cached
from k8sarch.cluster.etcd.messages import KeyValue

VALUE = {"kind": "Pod", "metadata": {"name": "a"}, "writtenBy": "me"}


def test_a_value_is_decoded_once_a_revision():
    first = decode(KeyValue("/registry/pods/shop/a", VALUE, 3, 7, 2))

    assert first == {"kind": "Pod", "metadata": {"name": "a", "resourceVersion": "7"}}
    assert decode(KeyValue("/registry/pods/shop/a", VALUE, 3, 7, 2)) is first
    assert decode(KeyValue("/registry/pods/shop/a", VALUE, 3, 7, 2), 9)["metadata"]["resourceVersion"] == "9"
    assert decode(KeyValue("/registry/pods/shop/a", {**VALUE, "kind": "Node"}, 3, 7, 2))["kind"] == "Node"


def test_a_value_shares_unchanged_metadata_with_the_one_before():
    before = Cached(decode(KeyValue("/registry/pods/shop/a", VALUE, 3, 7, 2)), (), VALUE)
    renamed = {**before.document, "metadata": {**before.document["metadata"], "name": "b"}}

    assert encode({**before.document, "status": {}}, "me", before)["metadata"] is VALUE["metadata"]
    assert encode(renamed, "me", before)["metadata"] == {"name": "b"}


def test_what_is_remembered_has_a_limit():
    for revision in range(2 * DECODE_CACHE_MAX):
        decode(KeyValue("/registry/pods/shop/a", VALUE, 3, revision + 1, 2))

    assert len(DECODE_CACHE) <= DECODE_CACHE_MAX
