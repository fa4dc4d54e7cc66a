"""CertificateSigning: to write the status of a certificate request, a user needs the verb `sign` on its
signer.

Source: `plugin/pkg/admission/certificates/signing/admission.go`.
"""

from .attempt import Attempt, Objects
from .certificate_approval import check_signer

VERBS = ("update",)
RESOURCES = ("certificatesigningrequests/status",)


def validate(attempt: Attempt, objects: Objects) -> None:
    if attempt.document.get("status") != (attempt.old or {}).get("status"):
        check_signer("sign", attempt, objects)
