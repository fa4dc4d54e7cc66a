"""Objects that Go clients send in protobuf become the documents that they would send as JSON."""

from base64 import b64encode
from contextlib import suppress

import pytest
from hypothesis import given
from hypothesis import strategies as st

from k8sarch.cluster import BadRequest, cost
from k8sarch.gateway.protobuf import MAGIC, UNKNOWN, decoded, kinds, parsed

# What kubectl 1.32.4 sends for `create deployment hi --image=shop/web:1.0 --replicas=0`.
RECORDED = bytes.fromhex(
    "6b3873000a150a07617070732f7631120a4465706c6f796d656e7412ac010a1d0a02686912001a0022002a00320038004200"
    "5a090a0361707012026869127d0800120b0a090a03617070120268691a640a1b0a0012001a0022002a003200380042005a09"
    "0a0361707012026869124512270a03776562120c73686f702f7765623a312e302a0042006a007200800100880100900100a2"
    "01001a00320042004a0052005800600068008201008a01009a0100c2010022020a00280038001a0c08001000180020002800"
    "38001a002200"
)


def body(api_version: str, kind: str, message) -> bytes:
    """`message` as the body of a request."""
    envelope = parsed(UNKNOWN, b"")
    envelope.typeMeta.apiVersion, envelope.typeMeta.kind = api_version, kind
    envelope.raw = message.SerializeToString()
    return MAGIC + envelope.SerializeToString()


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

    assert decoded(body("v1", "Secret", secret))["data"] == {"password": b64encode(b"\x00\xff").decode()}
    assert decoded(body("v1", "Secret", secret))["metadata"]["creationTimestamp"] == "2026-01-01T00:00:00Z"
    assert decoded(body("v1", "Pod", pod))["spec"]["containers"] == [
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

    assert decoded(body("policy/v1", "DeleteOptions", options))["gracePeriodSeconds"] == 0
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
        decoded(body("v1", "Unicorn", parsed(UNKNOWN, b"")))


def test_fields_are_counted_before_they_are_expanded():
    containers = b"\x12\x00" * 500_000
    envelope = parsed(UNKNOWN, b"")
    envelope.typeMeta.apiVersion, envelope.typeMeta.kind = "v1", "Pod"
    envelope.raw = b"\x12\xc0\x84\x3d" + containers  # the spec, with its length

    with pytest.raises(cost.TooExpensive), cost.budget(cost.EVENT_COST_MAX):
        decoded(MAGIC + envelope.SerializeToString())
