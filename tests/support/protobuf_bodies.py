"""Request bodies in the protobuf encoding of Kubernetes."""

from k8sarch.gateway.protobuf import MAGIC, UNKNOWN, parsed

# What kubectl 1.32.4 sends for `create deployment hi --image=shop/web:1.0 --replicas=0`.
RECORDED = bytes.fromhex(
    "6b3873000a150a07617070732f7631120a4465706c6f796d656e7412ac010a1d0a02686912001a0022002a00320038004200"
    "5a090a0361707012026869127d0800120b0a090a03617070120268691a640a1b0a0012001a0022002a003200380042005a09"
    "0a0361707012026869124512270a03776562120c73686f702f7765623a312e302a0042006a007200800100880100900100a2"
    "01001a00320042004a0052005800600068008201008a01009a0100c2010022020a00280038001a0c08001000180020002800"
    "38001a002200"
)


def encode_body(api_version: str, kind: str, message) -> bytes:
    """`message` as the body of a request."""
    envelope = parsed(UNKNOWN, b"")
    envelope.typeMeta.apiVersion, envelope.typeMeta.kind = api_version, kind
    envelope.raw = message.SerializeToString()
    return MAGIC + envelope.SerializeToString()
