"""CertificateSubjectRestriction: nobody can request a client certificate for the group system:masters,
because its rights could never be taken away.

Source: `plugin/pkg/admission/certificates/subjectrestriction/admission.go`.
"""

from ...api.errors import Forbidden
from ...api.resources.certificatesigningrequest import CLIENT, CertificateSigningRequest
from ...api.x509 import parse_request
from ..authentication import MASTERS
from .attempt import Attempt, Objects

VERBS = ("create",)
RESOURCES = ("certificatesigningrequests",)


def validate(attempt: Attempt, objects: Objects) -> None:
    view = CertificateSigningRequest(attempt.document)
    if view.signer == CLIENT and MASTERS in parse_request(view.request).organizations:
        why = f"use of {CLIENT} signer with {MASTERS} group is not allowed"
        raise Forbidden(attempt.kind.qualified(), attempt.name, why)
