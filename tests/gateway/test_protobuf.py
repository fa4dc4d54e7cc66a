"""Objects that Go clients send in protobuf become the documents that they would send as JSON."""

from base64 import b64encode
from contextlib import suppress

import pytest
from hypothesis import given
from hypothesis import strategies as st

from k8sarch.cluster import BadRequest, cost
from k8sarch.gateway.protobuf import MAGIC, UNKNOWN, decoded, kinds, parsed
from tests.support.protobuf_bodies import RECORDED, encode_body


def test_recorded_request_keeps_only_explicit_zeros():
    assert decoded(RECORDED) == {
        "apiVersion": "apps/v1",
        "kind": "Deployment",
        "metadata": {"name": "hi", "labels": {"app": "hi"}},
        "spec": {
            "replicas": 0,
            "selector": {"matchLabels": {"app": "hi"}},
            "strategy": {},
            "template": {
                "metadata": {"labels": {"app": "hi"}},
                "spec": {"containers": [{"name": "web", "image": "shop/web:1.0", "resources": {}}]},
            },
        },
        "status": {},
    }


def test_values_are_converted_to_their_json_form():
    secret = parsed("k8s.io.api.core.v1.Secret", b"")
    secret.data.add(key="password", value=b"\x00\xff")
    secret.metadata.creationTimestamp.seconds = 1_767_225_600
    container = (pod := parsed("k8s.io.api.core.v1.Pod", b"")).spec.containers.add(name="web")
    container.resources.limits.add(key="cpu").value.string = "500m"
    container.livenessProbe.handler.httpGet.port.strVal = "http"
    container.livenessProbe.handler.httpGet.port.type = 1
    container.env.add(name="A").valueFrom.secretKeyRef.localObjectReference.name = "login"

    assert decoded(encode_body("v1", "Secret", secret))["data"] == {
        "password": b64encode(b"\x00\xff").decode()
    }
    assert (
        decoded(encode_body("v1", "Secret", secret))["metadata"]["creationTimestamp"]
        == "2026-01-01T00:00:00Z"
    )
    assert decoded(encode_body("v1", "Pod", pod))["spec"]["containers"] == [
        {
            "name": "web",
            "resources": {"limits": {"cpu": "500m"}},
            "livenessProbe": {"httpGet": {"port": "http"}},
            "env": [{"name": "A", "valueFrom": {"secretKeyRef": {"name": "login"}}}],
        }
    ]


def test_delete_options_decode_in_every_group():
    options = parsed("k8s.io.apimachinery.pkg.apis.meta.v1.DeleteOptions", b"")
    options.gracePeriodSeconds = 0

    assert decoded(encode_body("policy/v1", "DeleteOptions", options))["gracePeriodSeconds"] == 0
    assert ("policy", "v1", "DeleteOptions") not in kinds()


@given(st.binary(max_size=60))
def test_arbitrary_bytes_decode_or_raise_bad_request(rest):
    for data in (b"x" + rest, MAGIC + rest, MAGIC + RECORDED[4:20] + rest):
        with suppress(BadRequest):
            assert isinstance(decoded(data), dict)


def test_invalid_utf_8_is_a_bad_request():
    with pytest.raises(BadRequest):
        decoded(RECORDED.replace(b"v1", b"v\x88", 1))


def test_unknown_kind_is_a_bad_request():
    with pytest.raises(BadRequest):
        decoded(encode_body("v1", "Unicorn", parsed(UNKNOWN, b"")))


def test_fields_are_counted_before_they_are_expanded():
    containers = b"\x12\x00" * 500_000
    envelope = parsed(UNKNOWN, b"")
    envelope.typeMeta.apiVersion, envelope.typeMeta.kind = "v1", "Pod"
    envelope.raw = b"\x12\xc0\x84\x3d" + containers  # the spec, with its length

    with pytest.raises(cost.TooExpensive), cost.budget(cost.EVENT_COST_MAX):
        decoded(MAGIC + envelope.SerializeToString())
