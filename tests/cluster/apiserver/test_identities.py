"""Bound tokens, signed certificates, and the default objects that all clusters share."""

from base64 import b64decode, b64encode

import pytest
from cryptography import x509
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.hashes import SHA256
from cryptography.hazmat.primitives.serialization import Encoding

from k8sarch.cluster import Cluster, ClusterSpec, seconds
from k8sarch.cluster.api.x509 import CERTIFICATE, parse_request, sign_request
from k8sarch.cluster.apiserver.bootstrap_policy import CONTROLLER_ACCOUNTS
from k8sarch.cluster.controllers import CONTROLLERS
from k8sarch.cluster.controllers.accounts import ACCOUNTS, WITHOUT_ACCOUNT
from tests.cluster.apiserver.worlds import Context, pod

ADD_ONS = (
    "cloud-load-balancer",
    "website-operator",
    "gateway",
    "ingress-",
    "local-path-",
    "network-disk-",
    "webhook-",
)


@pytest.fixture
def context():
    context = Context().open_shop()
    context.ask("create", "pods", "shop", body=pod())
    return context


def token_for(context, **spec):
    return context.ask("create", "serviceaccounts", "shop", "default", {"spec": spec}, "token")[1]["status"][
        "token"
    ]


def review(context, **spec):
    return context.ask("create", "tokenreviews", body={"spec": spec})[1]["status"]


def test_a_bound_token_ends_with_its_pod(context):
    token = token_for(context, boundObjectRef={"kind": "Pod", "name": "web-1"})
    assert review(context, token=token)["user"]["extra"]["authentication.kubernetes.io/pod-name"] == ["web-1"]

    context.ask("delete", "pods", "shop", "web-1")
    context.ask("create", "pods", "shop", body=pod())

    assert "has been invalidated" in review(context, token=token)["error"]
    assert context.ask("list", "pods", "shop", token=token)[0] == 401


def test_a_token_is_valid_only_for_its_audience(context):
    token = token_for(context, audiences=["vault"])

    assert context.ask("list", "pods", "shop", token=token)[0] == 401
    assert review(context, token=token, audiences=["vault", "other"])["audiences"] == ["vault"]


def test_a_certificate_is_real_and_always_the_same():
    key, subject = ec.generate_private_key(ec.SECP256R1()), x509.Name.from_rfc4514_string("CN=jane,O=dev")
    pem = x509.CertificateSigningRequestBuilder(subject).sign(key, SHA256()).public_bytes(Encoding.PEM)
    request = parse_request(b64encode(pem).decode())

    first, second = (sign_request(request, ["client auth"], "uid", 0, seconds(600)) for _ in range(2))

    certificate = x509.load_pem_x509_certificate(b64decode(first))
    certificate.verify_directly_issued_by(x509.load_pem_x509_certificate(CERTIFICATE.encode()))
    assert (certificate.subject, certificate.public_key()) == (subject, key.public_key())
    assert first == second


def test_every_controller_of_kubernetes_has_its_account():
    names = [each.name for each in CONTROLLERS if not each.name.startswith(ADD_ONS)]

    assert sorted(names) == sorted([*ACCOUNTS, *WITHOUT_ACCOUNT])
    # These two have a Role instead of a ClusterRole, and no ServiceAccount object.
    assert {*ACCOUNTS.values()} - {*CONTROLLER_ACCOUNTS} == {"bootstrap-signer", "token-cleaner"}


def test_a_checkpoint_refers_to_the_default_roles_and_does_not_contain_them():
    cluster = Cluster(ClusterSpec(control_planes=1, workers=1, zones=1, app="none"))
    cluster.run(seconds(10))
    checkpoint = cluster.checkpoint()

    caches = [
        each.world.process("cp-1/api-server").cache for each in (cluster, Cluster.from_checkpoint(checkpoint))
    ]

    assert caches[0].find("clusterroles", "admin") is caches[1].find("clusterroles", "admin")
    assert b"pods/portforward" not in checkpoint
