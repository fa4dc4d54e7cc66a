"""Signs the approved certificate requests for the three signers that are built into Kubernetes.

Source: pkg/controller/certificates/signer/signer.go, pkg/apis/certificates/helpers.go.
"""

from collections.abc import Iterator

from ..api.document import replaced
from ..api.resources.certificatesigningrequest import (
    APPROVED,
    CLIENT,
    FAILED,
    KUBELET_CLIENT,
    KUBELET_SERVING,
    CertificateSigningRequest,
)
from ..api.x509 import CertificateRequest, parse_request, sign_request
from ..apiserver.authentication import NODE_PREFIX, NODES
from ..kernel.clock import days, seconds
from .controller import Cache, Controller, Watch, own_key
from .plan import Step, Update, Why

REQUESTS = CertificateSigningRequest.plural
LIFE_MAX = days(365)  # --cluster-signing-duration
KEY_USAGES = ("digital signature", "key encipherment")


class CertificateSigner(Controller):
    """The keys are CertificateSigningRequests."""

    name = "certificatesigningrequest-signing"
    watches = (Watch(REQUESTS, own_key),)

    def reconcile(self, key: str, cache: Cache) -> Iterator[Step]:
        view = CertificateSigningRequest(cache.find(REQUESTS, key) or {})
        if view.signer not in (CLIENT, KUBELET_CLIENT, KUBELET_SERVING):
            return
        if view.certificate or not view.condition(APPROVED) or view.condition(FAILED):
            return
        request = parse_request(view.request)
        if why := refusal(view.signer, request, view.usages):
            yield Why(f"Certificate request {key} is approved, but does not suit its signer: {why}")
            yield Update(
                REQUESTS, view.with_condition(FAILED, "SignerValidationFailure", why, cache.now), "status"
            )
            return
        life = min(LIFE_MAX, seconds(view.life) if view.life else LIFE_MAX)
        certificate = sign_request(request, view.usages, view.uid, cache.now, life)
        yield Why(f"Certificate request {key} is approved, so it is signed")
        yield Update(REQUESTS, replaced(view.document, "status.certificate", certificate), "status")


def refusal(signer: str, request: CertificateRequest, usages: list[str]) -> str:
    """Why a signer does not sign a request, or ""."""
    if signer == CLIENT:
        if wrong := [usage for usage in usages if usage not in (*KEY_USAGES, "client auth")]:
            return f"invalid usage for client certificate: {wrong[0]}"
        return "" if "client auth" in usages else "missing required usage for client certificate: client auth"
    if request.organizations != [NODES]:
        return "subject organization is not system:nodes"
    is_serving = signer == KUBELET_SERVING
    if is_serving and not request.names_of("DNS") and not request.names_of("IP"):
        return "DNS or IP subjectAltName is required"
    for type_ in ("Email", "URI") if is_serving else ("DNS", "Email", "IP", "URI"):
        if request.names_of(type_):
            return f"{type_.replace('Email', 'email')} subjectAltNames are not allowed"
    purpose = "server auth" if is_serving else "client auth"
    if {*usages} - {"key encipherment"} != {"digital signature", purpose}:
        return f"usages did not match [{' '.join(sorted((*KEY_USAGES, purpose)))}]"
    return (
        ""
        if request.common_name.startswith(NODE_PREFIX)
        else "subject common name does not begin with system:node:"
    )
