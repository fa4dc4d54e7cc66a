"""CertificateApproval: to approve or deny a certificate request, a user needs the verb `approve` on its
signer.

Source: `plugin/pkg/admission/certificates/approval/admission.go`,
`plugin/pkg/admission/certificates/util.go`.
"""

from ...api.errors import Forbidden
from ...api.resources import CertificateSigningRequest
from .attempt import Attempt, Objects

VERBS = ("update",)
RESOURCES = ("certificatesigningrequests/approval",)


def validate(attempt: Attempt, objects: Objects) -> None:
    check_signer("approve", attempt, objects)


def check_signer(verb: str, attempt: Attempt, objects: Objects) -> None:
    """Raise Forbidden unless the user has the verb on the request's signer, or on all signers of its
    domain."""
    signer, group = CertificateSigningRequest.signer.of(attempt.document), attempt.kind.group()
    names = (signer, f"{signer.partition('/')[0]}/*")
    if not any(objects.allows(attempt.user, verb, group, "signers", name) for name in names):
        why = f'user not permitted to {verb} requests with signerName "{signer}"'
        raise Forbidden(attempt.kind.qualified(), attempt.name, why)
