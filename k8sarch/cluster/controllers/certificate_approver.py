"""Approves requests for the client certificates of kubelets, if their senders have the right to get one.

Source: pkg/controller/certificates/approver/sarapprove.go.
"""

from collections.abc import Iterator
from dataclasses import dataclass, field

from ..api.document import Document
from ..api.resources.certificatesigningrequest import (
    APPROVED,
    DECISIONS,
    KUBELET_CLIENT,
    CertificateSigningRequest,
)
from ..api.x509 import parse_request
from ..kernel.clock import Duration, ms, seconds
from .certificate_signer import REQUESTS, refusal
from .controller import Cache, Controller, Watch, own_key
from .plan import Create, Requeue, Step, Update, Why

BACK_OFF_FIRST, BACK_OFF_MAX = ms(200), seconds(1000)
# subresource of the right → the certificate that it allows
RIGHTS = {"selfnodeclient": "self kubelet client certificate", "nodeclient": "kubelet client certificate"}


@dataclass(slots=True)
class Reviews:
    """The answers for one request by subresource, and how long to wait before asking again."""

    answers: dict[str, bool] = field(default_factory=dict)
    back_off: Duration = BACK_OFF_FIRST


class CertificateApprover(Controller):
    """The keys are CertificateSigningRequests."""

    name = "certificatesigningrequest-approving"
    workers = 1  # so that the answer to a review belongs to `self.asking`
    watches = (Watch(REQUESTS, own_key),)

    def __init__(self) -> None:
        self.reviews: dict[str, Reviews] = {}
        self.asking = Reviews()

    def reconcile(self, key: str, cache: Cache) -> Iterator[Step]:
        view = CertificateSigningRequest(cache.find(REQUESTS, key) or {})
        rights = rights_for(view)
        if not rights:
            self.reviews.pop(key, None)
            return
        reviews = self.asking = self.reviews.setdefault(key, Reviews())
        if not reviews.answers:
            yield from (Create("subjectaccessreviews", review(view, right)) for right in rights)
            yield Requeue(0, keeps_causes=True)
            return
        answers, reviews.answers = reviews.answers, {}
        if right := next((right for right in rights if answers.get(right)), None):
            message = f"Auto approving {RIGHTS[right]} after SubjectAccessReview."
            yield Why(f"{view.username} may get a {RIGHTS[right]}, so request {key} is approved")
            yield Update(
                REQUESTS, view.with_condition(APPROVED, "AutoApproved", message, cache.now), "approval"
            )
        else:
            yield Requeue(reviews.back_off, keeps_causes=True)
            reviews.back_off = min(reviews.back_off * 2, BACK_OFF_MAX)

    def on_success(self, step: Step, document: Document, cache: Cache) -> None:
        if isinstance(step, Create):
            right = document["spec"]["resourceAttributes"]["subresource"]
            self.asking.answers[right] = document["status"]["allowed"]


def rights_for(view: CertificateSigningRequest) -> list[str]:
    """The rights of which one is enough to approve a request; none if it is not for this controller."""
    if view.signer != KUBELET_CLIENT or view.certificate or any(map(view.condition, DECISIONS)):
        return []
    request = parse_request(view.request)
    if refusal(view.signer, request, view.usages):
        return []
    return [*RIGHTS] if request.common_name == view.username else ["nodeclient"]


def review(view: CertificateSigningRequest, right: str) -> Document:
    asked = {"verb": "create", "group": view.group(), "resource": REQUESTS, "subresource": right}
    return {
        "metadata": {},
        "spec": {"user": view.username, "groups": view.groups, "resourceAttributes": asked},
    }
